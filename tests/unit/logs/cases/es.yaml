# Log excerpts, each with the IDs of the rules (or of the subsystem) that it must select.
# `source` says where a real excerpt was published. Host names, addresses, realms and users are replaced.
- rules: []
  log: 'pods "es-0" is forbidden: violates PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "es" must set securityContext.allowPrivilegeEscalation=false)'
- rules: []
  log: |-
    [2019-03-13T08:46:49,004][INFO ][o.e.n.Node               ] [z6teJSE] version[6.6.1], pid[178], build[default/tar/1fd8f69/2019-02-13T17:10:04.160291Z], OS[Linux/4.4.0-116-generic/amd64]
    [2019-03-13T08:46:49,004][INFO ][o.e.n.Node               ] [z6teJSE] JVM arguments [-Xms1g, -Xmx1g, -XX:+UseConcMarkSweepGC, -XX:+HeapDumpOnOutOfMemoryError, -XX:HeapDumpPath=data]
    INFO version[8.5.1], pid[73], build[docker/c1310c45fc534583afe2c1c03046491efba2bba2/2022-11-09T21:02:20.169855900Z], OS[Linux/6.0.8-300.fc37.x86_64/amd64]
    INFO JVM arguments [-Des.networkaddress.cache.ttl=60, -Djava.security.manager=allow, -XX:+HeapDumpOnOutOfMemoryError, -XX:+ExitOnOutOfMemoryError]
    INFO master node changed {previous [], current [{elasticsearch}{ebKRMA9TQhaCgCSsutcgjQ}]}, term: 1, version: 1, reason: Publication{term=1, version=1}
- rules: []
  log: |-
    [2020-09-27T02:43:19,188][ERROR][o.e.b.Bootstrap          ] [elk] node validation exception
    [1]: max virtual memory areas vm.max_map_count [65530] is too low, increase to at least [262144]
    [2019-03-13T08:46:49,004][INFO ][o.e.n.Node               ] [z6teJSE] version[6.6.1], pid[178], build[default/tar/1fd8f69/2019-02-13T17:10:04.160291Z], OS[Linux/4.4.0-116-generic/amd64]
    [2019-03-13T08:46:49,004][INFO ][o.e.n.Node               ] [z6teJSE] JVM arguments [-Xms1g, -Xmx1g, -XX:+UseConcMarkSweepGC, -XX:+HeapDumpOnOutOfMemoryError, -XX:HeapDumpPath=data]
    INFO version[8.5.1], pid[73], build[docker/c1310c45fc534583afe2c1c03046491efba2bba2/2022-11-09T21:02:20.169855900Z], OS[Linux/6.0.8-300.fc37.x86_64/amd64]
    INFO JVM arguments [-Des.networkaddress.cache.ttl=60, -Djava.security.manager=allow, -XX:+HeapDumpOnOutOfMemoryError, -XX:+ExitOnOutOfMemoryError]
    INFO master node changed {previous [], current [{elasticsearch}{ebKRMA9TQhaCgCSsutcgjQ}]}, term: 1, version: 1, reason: Publication{term=1, version=1}
- rules: []
  log: |-
    [2019-02-13T03:33:18,040][WARN ][o.e.c.c.ClusterFormationFailureHelper] [node2] master not discovered or elected yet, an election requires a node with id [node1], have discovered [] which is not a quorum; discovery will continue using [0.0.0.0:19] from hosts
    [2019-02-13T03:34:00,000][INFO ][o.e.c.s.ClusterApplierService] [n] master node changed {previous [], current [{n}]}
- rules: []
  log: |-
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
- rules: []
  log: 'IllegalArgumentException: can''t add node {d1}{idA}{e2}{192.0.2.1}{192.0.2.1:9300}{dim}, found existing node {d1}{idA}{e1}{192.0.2.1}{192.0.2.1:9300}{dim} with the same id but is a different node instance'
- rules: []
  log: |-
    [INFO ][o.e.n.Node] [d1] version[8.11.1], pid[7], build[tar]
    java.lang.IllegalStateException: failed to obtain node locks, tried [/data]
    [INFO ][o.e.n.Node] [d1] version[8.11.1], pid[7], build[tar]
- rules: []
  log: |-
    [INFO ][o.e.n.Node] [d1] version[8.11.1], pid[7], build[tar]
    java.lang.IllegalStateException: failed to obtain node locks, tried [/data]
    [INFO ][o.e.n.Node] [d1] version[8.11.1], pid[7], build[tar]
    [INFO ][o.e.c.s.ClusterApplierService] [d1] master node changed {previous [], current [{m1}{id}]}
- rules: []
  log: '[2021-04-15T10:22:31,203][INFO ][o.e.m.j.JvmGcMonitorService] [n] [gc][old][18216][301] duration [41.2s], collections [1]/[41.9s], total [41.2s]/[1.3h], memory [3.9gb]->[3.8gb]/[3.9gb]'
- rules: []
  log: |-
    [2019-08-13T14:46:32,200][INFO ][o.e.c.c.JoinHelper] [e2] failed to join {e0} with JoinRequest{x}
    [2019-08-13T14:46:42,200][INFO ][o.e.c.s.ClusterApplierService] [e2] master node changed {previous [], current [{e0}]}
- rules: []
  log: '[2017-01-17T22:41:30,100][INFO ][x] [n1] [readme] creating index, cause [api], templates []'
- rules: [es.access_denied]
  log: 'chown: /data: Operation not permitted'
- rules: [es.access_denied]
  log: |-
    [2020-02-11T08:01:12,300][WARN ][o.e.b.ElasticsearchUncaughtExceptionHandler] [] uncaught exception in thread [main]
    org.elasticsearch.bootstrap.StartupException: java.lang.IllegalStateException: Failed to create node environment
    Caused by: java.nio.file.AccessDeniedException: /usr/share/elasticsearch/data/nodes
- rules: [es.access_denied]
  source: https://github.com/elastic/ansible-elasticsearch/issues/802
  log: 'Exception in thread "main" java.nio.file.AccessDeniedException: /etc/es/elasticsearch.keystore'
- rules: [es.access_denied]
  source: https://github.com/StamusNetworks/Clear-NDR-ISO/issues/216
  log: |-
    uncaught exception in thread [main]
    org.elasticsearch.bootstrap.StartupException: x
    Caused by: java.nio.file.AccessDeniedException: /etc/elasticsearch/elastic-certificates.p12
- rules: [es.access_denied]
  log: '[ERROR] Unable to access ''path.data'' (/data/es)'
- rules: [es.access_denied]
  log: 'java.io.IOException: failed to test writes in data directory [/data/nodes/0/indices/x/0] write permission is required'
- rules: [es.action_auto_create_index]
  source: https://github.com/opensearch-project/OpenSearch/issues/1724
  log: "[2021-12-14T15:07:57,149][ERROR][o.o.s.a.s.InternalOpenSearchSink] [m-0] Unable to index audit log {\"audit_cluster_name\":\"c\"} \norg.opensearch.index.IndexNotFoundException: no such index [security-auditlog-2021.12.14]"
- rules: [es.action_auto_create_index]
  source: https://github.com/forem/forem/issues/6085
  log: '[404] {"error":{"root_cause":[{"type":"index_not_found_exception","reason":"no such index [tags_development] and [action.auto_create_index] is [false]","index":"tags_development"}],"status":404}}'
- rules: [es.all_shards_failed]
  source: https://github.com/Smile-SA/elasticsuite/issues/215
  log: No shard available for [org.elasticsearch.action.termvectors.TermVectorsRequest@7c51141e]
- rules: [es.all_shards_failed]
  log: 'SearchPhaseExecutionException: Search rejected due to missing shards [[logs][0]]. Consider using `allow_partial_search_results` setting to bypass this error.'
- rules: [es.allocation_disabled]
  log: 'explanation" : "replica allocations are forbidden due to cluster setting [cluster.routing.allocation.enable=primaries'
- rules: [es.allocation_filter]
  log: 'explanation" : "node does not match index setting [index.routing.allocation.require] filters [box_type:\"hot\'
- rules: [es.analysis_file_unreadable]
  log: 'java.lang.IllegalArgumentException: IOException while reading stopwords_path: /etc/elasticsearch/words.txt'
- rules: [es.analysis_plugin_missing]
  log: '{"type":"illegal_argument_exception","reason":"Unknown filter type [icu_folding] for [x]"}'
- rules: [es.analysis_plugin_missing]
  source: https://github.com/Smile-SA/elasticsuite/issues/697
  log: 'failure [IndexCreationException[failed to create index]; nested: IllegalArgumentException[Unknown TokenFilter type [phonetic] for [phonetic]]; ]'
- rules: [es.analysis_plugin_missing]
  source: https://github.com/elastic/elasticsearch/issues/27687
  log: 'reason": "Custom Analyzer [my_analyzer] failed to find tokenizer under name [icu_tokenizer'
- rules: [es.analysis_plugin_missing]
  source: https://github.com/infinilabs/analysis-ik/issues/8
  log: ElasticSearchIllegalArgumentException[failed to find analyzer type [ik] or tokenizer for [ik]]
- rules: [es.async_response_too_large]
  log: Can't store an async search response larger than [10485760] bytes. This limit can be set by changing the [search.max_async_search_response_size] setting.
- rules: [es.audit_logging_unavailable]
  log: '[2023-05-02T10:00:00,000][ERROR][o.o.s.a.s.WebhookSink] [n1] plugins.security.audit.config.webhook.url not provided, webhook audit log will not work'
- rules: [es.authentication_authorization_failure]
  source: https://github.com/opensearch-project/opensearch-java/issues/1535
  log: 'org.opensearch.client.opensearch._types.OpenSearchException: Request failed: [security_exception] authentication/authorization failure'
- rules: [es.auto_create_index_too_restrictive]
  source: https://github.com/Graylog2/graylog2-server/issues/6426
  log: |-
    [WARN ][o.e.b.ElasticsearchUncaughtExceptionHandler] [X] uncaught exception in thread [main]
    org.elasticsearch.bootstrap.StartupException: java.lang.IllegalStateException: failed to load plugin class [org.elasticsearch.xpack.watcher.Watcher]
    Caused by: java.lang.IllegalArgumentException: the [action.auto_create_index] setting value [false] is too restrictive. disable [action.auto_create_index] or set it to [.watches,.triggered_watches,.watcher-history-*]
- rules: [es.because_jna_not_available]
  log: '[WARN ][o.e.b.Natives] [n1] cannot install system call filter because JNA is not available'
- rules: [es.bootstrap_check_warning]
  source: https://github.com/elastic/elasticsearch/issues/93074
  log: '[2022-06-08T17:27:54,672][WARN ][o.e.b.BootstrapChecks] [node-1] Transport SSL must be enabled if security is enabled. Please set [xpack.security.transport.ssl.enabled] to [true]'
- rules: [es.bootstrap_check_warning]
  log: WARN Transport SSL must be enabled if security is enabled. Please set [xpack.security.transport.ssl.enabled] to [true] or disable security by setting [xpack.security.enabled] to [false]
- rules: [es.bootstrap_check_warning]
  log: '[2017-01-01T10:00:00,000][WARN ][o.e.b.JNANatives] [n1] This can result in part of the JVM being swapped out.'
- rules: [es.bucket_in_other_region]
  log: 'reason": "Please re-send this request to the specified temporary endpoint. (Service: S3, Status Code: 400, Request ID: X)'
- rules: [es.bucket_in_other_region]
  log: 'reason": "The bucket is in this region: eu-west-1. (Service: S3, Status Code: 400, Request ID: X)'
- rules: [es.bucket_in_other_region]
  log: 'RepositoryVerificationException[[r] path [r] is not accessible on master node]; nested: AmazonS3Exception[Error Code: PermanentRedirect]'
- rules: [es.bucket_in_other_region]
  log: '[2014-10-14 20:42:24,679][WARN ][snapshots] [r:s] failed to finalize snapshot; AuthorizationHeaderMalformed; the region ''us-east-1'' is wrong'
- rules: [es.bucket_in_other_region]
  log: 'AmazonS3Exception: The bucket you are attempting to access must be addressed using the specified endpoint. Please send all future requests to this endpoint. (Service: Amazon S3; Status Code: 301; Error Code: PermanentRedirect)'
- rules: [es.cannot_downgrade_node_version]
  log: |-
    [2021-10-02T14:48:42,219][ERROR][o.e.b.ElasticsearchUncaughtExceptionHandler] [node-0] uncaught exception in thread [main]
    org.elasticsearch.bootstrap.StartupException: ElasticsearchException[failed to bind service]; nested: FileSystemException[/data-0/nodes/0: Not a directory];
- rules: [es.cannot_downgrade_node_version]
  log: |-
    [2019-05-03T09:09:27,233][ERROR][o.e.b.ElasticsearchUncaughtExceptionHandler] [n1] uncaught exception in thread [main]
    org.elasticsearch.bootstrap.StartupException: ElasticsearchException[java.io.IOException: failed to read [id:37, file:/d/_state/global-37.st]]; nested: XContentParseException[[-1:35] [meta_data] unknown field]; nested: IllegalArgumentException[Unexpected
- rules: [es.cannot_downgrade_node_version]
  log: |-
    fatal exception while booting Elasticsearch org.elasticsearch.ElasticsearchException: failed to load metadata
    Caused by: org.elasticsearch.gateway.CorruptStateException: java.lang.IllegalArgumentException: Unexpected field [transport_version]
- rules: [es.cannot_start_transform]
  source: https://github.com/elastic/elasticsearch/issues/81252
  log: 'task encountered irrecoverable failure: org.elasticsearch.index.IndexNotFoundException: no such index [x]'
- rules: [es.cannot_start_transform]
  source: https://github.com/elastic/elasticsearch/issues/75693
  log: '[ERROR][o.e.x.t.t.TransformPersistentTasksExecutor] Failed to gather field mappings for destination index'
- rules: [es.cannot_start_transform]
  log: '[ERROR][o.o.i.t.TransformRunner] [n1] Failed to execute the transform job [daily] because of exception [all shards failed]'
- rules: [es.cannot_upgrade_node_version]
  log: |-
    [2024-06-10T15:30:23,169][ERROR][o.e.b.Elasticsearch      ] [node-0] fatal exception while booting Elasticsearch
    org.elasticsearch.ElasticsearchException: Failed to bind service
    Caused by: org.elasticsearch.gateway.CorruptStateException: Format version is not supported. Upgrading to [8.13.2] is only supported from version [7.17.0].
- rules: [es.certificate_file_unreadable]
  log: 'Likely root cause: java.lang.IllegalArgumentException: File does not contain valid private key: /usr/share/opensearch/config/node-key.pem'
- rules: [es.certificate_file_unreadable]
  log: 'Caused by: java.io.IOException: DerInputStream.getLength(): lengthTag=109, too big.'
- rules: [es.certificate_file_unreadable]
  log: 'Caused by: java.security.UnrecoverableKeyException: Cannot recover key'
- rules: [es.certificate_file_unreadable]
  log: 'Caused by: org.elasticsearch.common.ssl.SslConfigException: cannot read configured [PKCS12] keystore (as a truststore) [/etc/elasticsearch/elastic-certificates.p12] - this is usually caused by an incorrect password; (a keystore password was provided)'
- rules: [es.certificate_signed_unknown_authority]
  source: https://github.com/elastic/elasticsearch/issues/27267
  log: '{"type":"s_s_l_handshake_exception","reason":"sun.security.validator.ValidatorException: PKIX path building failed: unable to find valid certification path to requested target"}'
- rules: [es.cgroup_info_get_mount_point]
  source: https://github.com/elastic/elasticsearch/issues/45396
  log: |-
    [WARN ][o.e.b.ElasticsearchUncaughtExceptionHandler] [es7] uncaught exception in thread [main]
    org.elasticsearch.bootstrap.StartupException: java.lang.NullPointerException
    at org.elasticsearch.monitor.os.OsProbe.readSysFsCgroupCpuAcctCpuAcctUsage(OsProbe.java:274)
- rules: [es.circuit_breaker]
  log: 'org.elasticsearch.common.breaker.CircuitBreakingException: [parent] Data too large, data for [<http_request>] would be [1022127656/974.7mb], which is larger than the limit of [1020054732/972.7mb], real usage: [1022127656/974.7mb], new bytes reserved: [0/0b], usages [request=821127656/783mb, fielddata=0/0b, in_flight_requests=0/0b]'
- rules: [es.circuit_breaker]
  log: 'org.elasticsearch.common.breaker.CircuitBreakingException: [parent] Data too large, data for [<http_request>] would be [1022127656/974.7mb], which is larger than the limit of [1020054732/972.7mb], real usage: [1022127656/974.7mb], new bytes reserved:'
- rules: [es.class_missing]
  source: https://github.com/elastic/elasticsearch/issues/116748
  log: |-
    [2026-09-17T09:46:16,375][ERROR][o.e.b.ElasticsearchUncaughtExceptionHandler] [nodes-2] fatal error in thread [elasticsearch[nodes-2][masterService#updateTask][T#1320]], exiting
    java.util.ServiceConfigurationError: Error loading SPI class list from URL: jar:file:///usr/share/elasticsearch/modules/x-pack-security/x-pack-security-8.15.3.jar!/META-INF/services/org.elasticsearch.index.SlowLogFieldProvider
- rules: [es.client_closed_connection]
  source: https://github.com/opensearch-project/helm-charts/issues/457
  log: |-
    [2023-08-09T16:18:41,606][ERROR][o.o.s.s.h.n.SecuritySSLNettyHttpServerTransport] [elastic2] Exception during establishing a SSL connection: java.net.SocketException: Connection reset
    java.net.SocketException: Connection reset
- rules: [es.client_closed_connection]
  source: https://github.com/opensearch-project/OpenSearch/issues/15276
  log: '[2024-09-10T19:45:25,650][ERROR][o.o.h.n.s.SecureNetty4HttpServerTransport] [n1] Exception during establishing a SSL connection: java.net.SocketException: Connection reset'
- rules: [es.client_distrusts_ca]
  log: '[ERROR][c.a.o.s.s.h.n.OpenDistroSecuritySSLNettyHttpServerTransport] [n] SSL Problem Received fatal alert: certificate_unknown'
- rules: [es.client_distrusts_ca]
  log: client did not trust this server's certificate, closing connection Netty4HttpChannel{localAddress=/x:9200}
- rules: [es.cluster_info_update_job]
  source: https://github.com/elastic/elasticsearch/issues/107245
  log: '[2024-04-02T17:43:47,318][WARN ][o.e.c.InternalClusterInfoService] [node_2] failed to retrieve stats for node [zxt4RAOiRZy9Lol9IdIGfg]: [node_2][192.0.2.1:9300][cluster:monitor/nodes/stats[n]] request_id [7] timed out after [15016ms]'
- rules: [es.cluster_info_update_job]
  source: https://github.com/elastic/elasticsearch/issues/21109
  log: '[2016-09-12 17:30:53,296][WARN ][host1.example.com            ] [node_65173] [dpspingan_2016][0]: failed to list shard stores on node [7jN-W_HKSzOA-HCbqiAXUw]'
- rules: [es.cluster_info_update_job]
  log: '[WARN ][o.e.c.InternalClusterInfoService] [m1] Failed to update node information for ClusterInfoUpdateJob within 15s timeout'
- rules: [es.cluster_info_update_job]
  log: '[WARN ][o.e.g.GatewayAllocator$InternalPrimaryShardAllocator] [n1] [logs][0]: failed to list shard for shard_started on node [a]'
- rules: [es.cluster_state_update_slow]
  log: '[2022-04-13T09:57:21,100][WARN ][o.e.c.s.MasterService] [m1] took [31.2s], which is over [10s], to compute cluster state update for [put-mapping [a/b]]'
- rules: [es.cluster_state_update_slow]
  log: '[2022-04-13T09:57:21,100][WARN ][o.o.c.s.ClusterApplierService] [m1] cluster state applier task [ApplyCommitRequest] took [32s] which is above the warn threshold of [30s]: [x]'
- rules: [es.cluster_state_update_slow]
  log: '[WARN ][o.e.c.s.MasterService] [m1] took [12s/12001ms] to compute cluster state update for [shard-started], which exceeds the warn threshold of [10s]'
- rules: [es.concurrent_modification_index]
  log: '[WARN ][o.e.r.b.BlobStoreRepository] [n1] [backup] Failed to load repository data generation [12] because a concurrent operation moved the current generation to [13]'
- rules: [es.concurrent_modification_index]
  log: '[r] Could not read repository data because the contents of the repository do not match its expected state.'
- rules: [es.concurrent_snapshot_execution]
  source: https://github.com/elastic/elasticsearch/issues/32348
  log: |-
    [2018-07-25T00:57:32,749][WARN ][r.suppressed] path: /_snapshot/b/s
    Caused by: org.elasticsearch.snapshots.ConcurrentSnapshotExecutionException: [b:s] cannot delete - another snapshot is currently being deleted
- rules: [es.conflicting_settings]
  log: 'java.lang.IllegalArgumentException: setting [cluster.initial_master_nodes] is not allowed when [discovery.type] is set to [single-node]'
- rules: [es.could_not_index_event_elasticsearch]
  source: https://github.com/elastic/elasticsearch/issues/13371
  log: '{:timestamp=>"2015-09-07", :message=>"failed action with response of 400, dropping action: ["index", {:_id=>nil, :_index=>"logstash-2015.09.07"}]"}'
- rules: [es.could_not_load_codec]
  source: https://github.com/opensearch-project/OpenSearch/issues/6105
  log: |-
    [2026-09-17T09:47:49,123][ERROR][o.o.b.OpenSearchUncaughtExceptionHandler] [nodes-2] uncaught exception in thread [main]
    org.opensearch.bootstrap.StartupException: java.lang.IllegalArgumentException: indexCreatedVersionMajor is in the future: 10
- rules: [es.could_not_load_codec]
  source: https://github.com/opensearch-project/OpenSearch/issues/20133
  log: 'org.opensearch.bootstrap.StartupException: java.lang.IllegalArgumentException: Could not load codec ''Lucene103''.'
- rules: [es.could_not_load_codec]
  source: https://github.com/opensearch-project/helm-charts/issues/623
  log: |-
    [ERROR][o.e.b.ElasticsearchUncaughtExceptionHandler] [n1] uncaught exception in thread [main]
    Caused by: java.lang.IllegalArgumentException: Could not load codec 'Lucene912'.
- rules: [es.could_not_load_codec]
  source: https://github.com/opensearch-project/helm-charts/issues/284
  log: |-
    [2022-07-13T07:47:49,123][ERROR][o.o.b.OpenSearchUncaughtExceptionHandler] [m-2] uncaught exception in thread [main]
    org.opensearch.bootstrap.StartupException: java.lang.IllegalArgumentException: indexCreatedVersionMajor is in the future: 9
- rules: [es.could_not_load_codec]
  log: |-
    [2025-11-22T03:16:42,610][ERROR][o.e.b.Elasticsearch      ] [n] fatal exception while booting Elasticsearch
    java.lang.IllegalArgumentException: Could not load codec 'Lucene99'.
- rules: [es.could_not_process_bulk_request]
  source: https://github.com/apache/skywalking/issues/3156
  log: 2019-07-24 15:48:20,724 - ElasticSearchClient -2732693 [I/O dispatcher 1] WARN  [] - Bulk [1364] executed with failures
- rules: [es.could_not_process_bulk_request]
  source: https://github.com/jaegertracing/jaeger/issues/1605
  log: '{"level":"error","msg":"Elasticsearch could not process bulk request","request_count":8,"failed_count":0,"error":"invalid character ''o'' looking for beginning of value"'
- rules: [es.could_not_process_bulk_request]
  log: 'elasticsearch.helpers.errors.BulkIndexError: (''500 document(s) failed to index.'', [{''index'': {''_index'': ''x'', ''status'': 400}}])'
- rules: [es.could_not_process_bulk_request]
  log: '[error] [output:es:es.0] HTTP status=400 URI=/_bulk, response:'
- rules: [es.data_stream_needs_create]
  source: https://github.com/opsgenie/kubernetes-event-exporter/issues/164
  log: caused_by":{"type":"illegal_argument_exception","reason":"data stream timestamp field [@timestamp] is missing
- rules: [es.delay_recovery]
  log: 'org.elasticsearch.indices.recovery.DelayRecoveryException: source node does not have the shard listed in its state as allocated on the node'
- rules: [es.delay_recovery]
  log: 'explanation" : "reached the limit of incoming shard recoveries [2], cluster setting [cluster.routing.allocation.node_concurrent_incoming_recoveries=2'
- rules: [es.deprecation]
  source: https://github.com/apache/skywalking/issues/3589
  log: 'WARN  [] - request [HEAD http://c:9200/all_p90] returned 1 warnings: [299 Elasticsearch-6.7.0-8453f77 "[types removal] The parameter include_type_name should be explicitly specified'
- rules: [es.deprecation]
  log: '[WARN ][o.e.n.Node] [n1] Configuring multiple [path.data] paths is deprecated. Use RAID or other system level features for utilizing multiple disks.'
- rules: [es.deprecation]
  log: '[2021-11-30T10:45:10,645][DEPRECATION][o.e.d.c.m.IndexNameExpressionResolver] [e] this request accesses system indices: [.kibana_1], but in a future major version, direct access to system indices will be prevented by default'
- rules: [es.device_resource_busy]
  source: https://github.com/elastic/elasticsearch/issues/85463
  log: 'Exception in thread "main" java.nio.file.FileSystemException: /es/config/elasticsearch.yml.Occjcc.tmp -> /es/config/elasticsearch.yml: Device or resource busy'
- rules: [es.device_resource_busy]
  log: |-
    [2022-03-01T10:00:00,000][ERROR][o.e.b.Elasticsearch] [n] fatal exception while booting Elasticsearch
    java.nio.file.FileSystemException: /es/config/elasticsearch.keystore.tmp -> /es/config/elasticsearch.keystore: Device or resource busy
- rules: [es.direct_buffer_memory]
  log: 'io.netty.util.internal.OutOfDirectMemoryError: failed to allocate 16777216 byte(s) of direct memory (used: 1056964615, max: 1073741824)'
- rules: [es.disk_slow]
  log: '[WARN ][o.e.g.IncrementalClusterStateWriter] [n] writing cluster state took [45000ms] which is above the warn threshold of [10s]; wrote metadata for [1] indices'
- rules: [es.does_not_match_certificate_altnames]
  source: https://github.com/bitnami/charts/issues/12208
  log: '[ERROR][elasticsearch-service] Unable to retrieve version information from Elasticsearch nodes. Hostname/IP does not match certificate''s altnames: IP: "192.0.2.1" is not in the cert''s list:'
- rules: [es.duplicate_node_id]
  log: 'IllegalArgumentException: can''t add node {d2}{idA}{e2}{192.0.2.1}{192.0.2.1:9300}{dim}, found existing node {d1}{idA}{e1}{192.0.2.1}{192.0.2.1:9300}{dim} with the same id but is a different node instance'
- rules: [es.duplicate_node_id]
  log: IllegalArgumentException[can't add node {n2}, found existing node {n1} with the same id but is a different node instance]
- rules: [es.environment_not_locked]
  source: https://github.com/elastic/elasticsearch/issues/28620
  log: |-
    [2018-02-11T10:23:46,025][WARN ][o.e.c.s.ClusterService   ] [avatar] failed to notify ClusterStateListener
    java.lang.IllegalStateException: environment is not locked
- rules: [es.err_image_pull]
  log: 'Warning  Failed  2m  kubelet  Failed to pull image "docker.io/bitnami/elasticsearch:8.5.2": rpc error: code = NotFound desc = manifest unknown'
- rules: [es.error_code_kms]
  log: 'RepositoryVerificationException[[r] path [r] is not accessible on master node]; nested: AmazonS3Exception[Access Denied: not authorized to perform: kms:GenerateDataKey]'
- rules: [es.error_creating_alert_finding_indices]
  log: '[ERROR][o.o.a.AlertIndices] [n1] Error creating alert/finding indices. Alerts/Findings can''t be recorded until clustermanager node is restarted.'
- rules: [es.error_creating_alert_finding_indices]
  log: '[2026-07-23T17:16:38,460][ERROR][o.o.i.IndexManagementIndices] [node-8] Error trying to create <.opendistro-ism-managed-index-history-{now/d{yyyy.MM.dd}}-1>'
- rules: [es.exit_code_78]
  source: https://github.com/elastic/elasticsearch/issues/30124
  log: 'elasticsearch.service: main process exited, code=exited, status=78/n/a'
- rules: [es.exit_code_78]
  source: https://github.com/alexanderfefelov/docker-1c-server/issues/10
  log: '2023.09.11 19:40:32 WARN  app[][o.s.a.p.AbstractManagedProcess] Process exited with exit value [ElasticSearch]: 78'
- rules: [es.exit_without_reason]
  log: 'Exception in thread "main" java.lang.RuntimeException: starting java failed with [1]'
- rules: [es.exit_without_reason]
  log: 'ERROR: Elasticsearch exited unexpectedly, with exit code 1'
- rules: [es.exit_without_reason]
  log: 'elasticsearch.service: Start request repeated too quickly.'
- rules: [es.exit_without_reason]
  source: https://github.com/kubernetes/kubernetes/issues/97116
  log: Warning  BackOff  2m (x48 over 4h)  kubelet  Back-off restarting failed container
- rules: [es.exit_without_reason]
  source: https://github.com/wazuh/wazuh/issues/20865
  log: 'Main PID: 175761 (code=exited, status=1/FAILURE)'
- rules: [es.exit_without_reason]
  source: https://github.com/SonarSource/docker-sonarqube/issues/408
  log: '2020.11.25 WARN  app[][o.s.a.p.AbstractManagedProcess] Process exited with exit value [es]: 1'
- rules: [es.exit_without_reason]
  source: https://github.com/zammad/zammad/issues/1037
  log: 'elasticsearch.service: Failed with result ''exit-code''.'
- rules: [es.exit_without_reason]
  source: https://github.com/elastic/elasticsearch/issues/27499
  log: 'elasticsearch.service: PID file /run/elasticsearch/elasticsearch.pid not readable (yet?) after start: No such file or directory'
- rules: [es.exit_without_reason]
  source: https://github.com/watsoninfosec/ElasticXDR/issues/3
  log: Job for elasticsearch.service failed because the control process exited with error code.
- rules: [es.expired_token]
  log: 'The provided token has expired. (Service: Amazon S3; Status Code: 400; Error Code: ExpiredToken)'
- rules: [es.failed_apply_updated_cluster_state]
  log: '[WARN ][o.e.c.s.ClusterApplierService] [n1] failed to apply updated cluster state in [1s]:'
- rules: [es.failed_apply_updated_cluster_state]
  log: |-
    [2020-01-01T10:00:00,000][WARN ][o.e.c.s.ClusterApplierService] [n1] failed to notify ClusterStateListener
    java.lang.IllegalArgumentException: unknown
- rules: [es.failed_authenticate_service_account]
  log: failed to authenticate service account [elastic/kibana] with token name [es-kb]
- rules: [es.failed_authenticate_service_account]
  log: '[WARN] Authentication using apikey failed - api key [abc] is expired'
- rules: [es.failed_connect]
  source: https://github.com/elastic/cloud-on-k8s/issues/2919
  log: |-
    WARN failed to connect to {data-0}{IexI}{Iahn}{192.0.2.1}{192.0.2.1:9300}{dil}{xpack.installed=true} (tried [1] times)
    WARN failed to connect to {data-0}{IexI}{Iahn}{192.0.2.1}{192.0.2.1:9300}{dil}{xpack.installed=true} (tried [1] times)
    WARN failed to connect to {data-0}{IexI}{Iahn}{192.0.2.1}{192.0.2.1:9300}{dil}{xpack.installed=true} (tried [1] times)
- rules: [es.failed_connect]
  log: '{"type":"connect_transport_exception","reason":"[n2][192.0.2.1:9300] connect_exception"}'
- rules: [es.failed_create_repository]
  log: '{"error":{"type":"repository_exception","reason":"[backup] cannot create blob store"}}'
- rules: [es.failed_deploy_model]
  log: '[2024-01-23T00:13:14,981][ERROR][o.o.m.a.f.TransportForwardAction] [host1.example.com] deploy model failed on all nodes, model id: 786nM40BUDoVia3UznyW'
- rules: [es.failed_determine_health_cluster]
  source: https://github.com/elastic/elasticsearch/issues/43676
  log: Failed to determine the health of the cluster running at http://192.0.2.1:9200
- rules: [es.failed_determine_health_cluster]
  log: 'ERROR: Failed to reset password for the [elastic] user'
- rules: [es.failed_establish_trust_server]
  source: https://github.com/opensearch-project/helm-charts/issues/494
  log: |-
    [2023-11-01T05:57:49,137][WARN ][o.o.t.OutboundHandler    ] [n3] send message failed [channel: Netty4TcpChannel{localAddress=/192.0.2.1:44202, remoteAddress=m/192.0.2.2:9300}]
    javax.net.ssl.SSLHandshakeException: PKIX path validation failed: java.security.cert.CertPathValidatorException: Path does not chain with any of the trust anchors
- rules: [es.failed_establish_trust_server]
  log: '[2026-08-06T12:51:27,729][ERROR][o.o.t.n.s.SecureNetty4Transport] [n1] Exception during establishing a SSL connection: javax.net.ssl.SSLHandshakeException: PKIX path building failed: no path'
- rules: [es.failed_establish_trust_server]
  log: '[2023-04-06T04:39:14,775][WARN ][o.e.x.c.s.t.n.SecurityNetty4Transport] [n] client did not trust this server''s certificate, closing connection Netty4TcpChannel{localAddress=/192.0.2.1:9300}'
- rules: [es.failed_establish_trust_server]
  source: https://github.com/opensearch-project/security/issues/2839
  log: '[2023-06-06T12:00:03,000][ERROR][o.o.s.s.t.SecuritySSLNettyTransport] [os-1] Exception during establishing a SSL connection: javax.net.ssl.SSLHandshakeException: PKIX path validation failed: java.security.cert.CertPathValidatorException: Path does not chain'
- rules: [es.failed_finalize_snapshot]
  source: https://github.com/elastic/elasticsearch-cloud-aws/issues/123
  log: '[2014-10-14 20:42:24,679][WARN ][snapshots] [r:s] failed to finalize snapshot; AmazonS3Exception: Access Denied (Service: Amazon S3; Status Code: 403; Error Code: AccessDenied;'
- rules: [es.failed_finalize_snapshot]
  source: https://github.com/elastic/elasticsearch/issues/24192
  log: '[2014-10-14 20:42:24,679][WARN ][snapshots] [r:s] failed to finalize snapshot; [a][0] failed to create snapshot; SocketTimeoutException: Read timed out'
- rules: [es.failed_finalize_snapshot]
  source: https://github.com/xco-sk/eck-custom-resources/issues/41
  log: '[2014-10-14 20:42:24,679][WARN ][snapshots] [r:s] failed to finalize snapshot; path is not accessible on master node: Unable to find client with name [default]'
- rules: [es.failed_finalize_snapshot]
  log: '[2014-10-14 20:42:24,679][WARN ][snapshots] [r:s] failed to finalize snapshot; AccessDeniedException[/mnt/backup/index-12]'
- rules: [es.failed_flush_export]
  log: |-
    [WARN ][o.e.x.m.MonitoringService] [es_real_m02] monitoring execution failed
    org.elasticsearch.xpack.monitoring.exporter.ExportException: failed to add documents to export bulks
- rules: [es.failed_flush_export]
  source: https://github.com/elastic/elasticsearch/issues/22516
  log: |-
    [2017-01-10T12:03:32,508][ERROR][o.e.x.m.AgentService     ] [elastic-2] exception when exporting documents
    org.elasticsearch.xpack.monitoring.exporter.ExportException: failed to flush export bulks
- rules: [es.failed_flush_export]
  source: https://github.com/elastic/elasticsearch/issues/46270
  log: 'Caused by: org.elasticsearch.xpack.monitoring.exporter.ExportException: bulk [default_local] reports failures when exporting documents'
- rules: [es.failed_load_ssl_configuration]
  log: 'ElasticsearchSecurityException: failed to load SSL configuration [xpack.security.transport.ssl] - cannot read configured PEM certificate_authorities [/x/ca.crt] because the file does not exist'
- rules: [es.failed_map_segment_shared_object, es.because_jna_not_available]
  source: https://github.com/elastic/elasticsearch/issues/77053
  log: |-
    [WARN ][o.e.b.Natives] [n1] unable to load JNA native support library, native methods will be disabled.
    java.lang.UnsatisfiedLinkError: /tmp/es/jna1.tmp: failed to map segment from shared object
- rules: [es.failed_obtain_node_locks]
  log: |-
    ERROR fatal exception while booting Elasticsearch
    java.lang.IllegalStateException: failed to obtain node locks, tried [/usr/share/elasticsearch/data]; maybe these locations are not writable or multiple nodes were started on the same data path?
- rules: [es.failed_obtain_node_locks]
  source: https://github.com/infiniflow/ragflow/issues/7626
  log: |-
    ERROR fatal exception while booting Elasticsearch
    java.lang.IllegalStateException: failed to obtain node locks, tried [/data]
- rules: [es.failed_process_cluster_event]
  log: '[WARN ][o.e.c.s.MasterService] [m1] pending task queue has been nonempty for [5m/300123ms] which is longer than the warn threshold of [300000ms]; there are currently [12] pending tasks'
- rules: [es.failed_scheduling]
  log: 'Warning  FailedScheduling  1m  default-scheduler  0/3 nodes are available: 3 Insufficient memory.'
- rules: [es.failed_sync_translog]
  log: '[WARN ][o.e.i.IndexService] [n1] [logs] failed to run task org.elasticsearch.index.IndexService$AsyncTranslogFSync - suppressing re-occurring exceptions unless the exception changes'
- rules: [es.failed_update_mapping, es.relocation_failed]
  source: https://github.com/elastic/elasticsearch/issues/16716
  log: |-
    [2016-02-19 13:23:24,888][WARN ][cluster.action.shard] [n0] [shop][0] received shard failed for [shop][0], node[b], relocating [a], [P], v[14], s[INITIALIZING], message [failed to update mappings], failure [IllegalArgumentException[Mapper for [_all] conflicts
    java.lang.IllegalArgumentException: Mapper for [_all] conflicts with existing mapping in other types:
- rules: [es.failed_validate_incoming_join]
  log: |-
    [INFO ][o.e.c.c.JoinHelper] [n3] failed to join {m1}{a}{b}{192.0.2.1:9300} with JoinRequest{sourceNode={n3}}
    org.elasticsearch.transport.ConnectTransportException: [m1][192.0.2.1:9300] connect_timeout[30s]
- rules: [es.failing_shard]
  log: '[WARN ][o.e.c.a.s.ShardStateAction] [n1] unexpected failure while sending request [internal:cluster/shard/started] to [{m1}] for shard entry [x]'
- rules: [es.failing_shard]
  log: '[2026-09-22T17:27:38,658][WARN ][o.o.c.a.s.ShardStateAction] [node-1] unexpected failure while sending request [internal:cluster/shard/failure] to [{node-3}{a}]'
- rules: [es.failing_shard]
  log: '[2014-03-21 17:20:30,175][WARN ][indices.cluster          ] [es-i-c4866ae5] [units_index][4] master [[es-i-539f7372]] marked shard as started, but shard has not been created, mark shard as failed'
- rules: [es.field_type_change]
  log: '{"level":"error","msg":"Failed to save span","error":"Failed to create index: elastic: Error 400 (Bad Request): [logs] is defined as an object in mapping [span] but this name is already used for a field in other types [type=illegal_argument_exception]"}'
- rules: [es.field_type_change]
  source: https://github.com/wazuh/wazuh/issues/6395
  log: '[WARN ] Could not index event to Elasticsearch. xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx mapper [port] cannot be changed from type [long]'
- rules: [es.field_type_change]
  source: https://github.com/wazuh/wazuh/issues/6395
  log: '[WARN ] 2020-10-22 21:17:55.789 [[main]>worker4] elasticsearch - Could not index event to Elasticsearch. {:status=>400, :response=>{"index"=>{"error"=>{"type"=>"illegal_argument_exception", "reason"=>"mapper [decoder.name] cannot be changed from type'
- rules: [es.field_type_change]
  log: 'java.lang.IllegalArgumentException: mapper [Value] of different type, current_type [text], merged_type [float]'
- rules: [es.fielddata_disabled]
  log: '{"type":"illegal_argument_exception","reason":"Fielddata is disabled on [message] in [logs]. Text fields are not optimised for operations that require per-document field data like aggregations and sorting"}'
- rules: [es.file_limit_too_low]
  log: '[1]: max file descriptors [4096] for elasticsearch process is too low, increase to at least [65535]'
- rules: [es.forbidden_cluster_create_index_blocked]
  log: '[WARN ][o.o.c.r.a.DiskThresholdMonitor] [m1] Putting index create block on cluster as all nodes are breaching high disk watermark. Number of nodes above high watermark: 3.'
- rules: [es.forbidden_cluster_read_only]
  log: 'ClusterBlockException[blocked by: [FORBIDDEN/13/cluster read-only / allow delete (api)];]'
- rules: [es.forbidden_index_read_only]
  source: https://github.com/opensearch-project/OpenSearch/issues/20293
  log: '{"type": "cluster_block_exception", "reason": "index [logs-app] blocked by: [FORBIDDEN/5/index read-only (api)];"}'
- rules: [es.forbidden_index_write]
  source: https://jug.bg/category/post-mortem/
  log: 'ClusterBlockException[blocked by: [FORBIDDEN/8/index write (api)];]'
- rules: [es.gateway_auto_import_dangling_indices]
  log: '[ERROR][o.o.p.c.c.PluginSettings] [a] Loading config file /usr/share/opensearch/config/opensearch-performance-analyzer/performance-analyzer.properties failed'
- rules: [es.gateway_auto_import_dangling_indices]
  source: https://github.com/opensearch-project/OpenSearch/issues/21324
  log: '[WARN ][o.o.r.t.ResourceUsageCollectorService] [n] No resource usage stats available for node: n'
- rules: [es.gateway_auto_import_dangling_indices]
  source: https://github.com/wazuh/wazuh/issues/29485
  log: '[WARN ][o.o.g.r.GatewayAllocator] [n] Falling back to single shard assignment since batch mode disable or multiple custom allocators set'
- rules: [es.gateway_auto_import_dangling_indices]
  source: https://github.com/wazuh/wazuh-packages/issues/2402
  log: '[WARN ][o.o.g.DanglingIndicesState] [n] gateway.auto_import_dangling_indices is disabled, dangling indices will not be automatically detected or imported and must be managed manually'
- rules: [es.gateway_auto_import_dangling_indices]
  log: 13:08:35.100 [rca-controller] ERROR org.opensearch.performanceanalyzer.rca.RcaController - Error reading file /usr/share/opensearch/data/rca_enabled.conf
- rules: [es.gateway_auto_import_dangling_indices]
  log: '[WARN ][stderr                   ] [es1] SLF4J(W): No SLF4J providers were found.'
- rules: [es.gc_old]
  log: '[2021-04-15T10:22:31,203][WARN ][o.e.m.j.JvmGcMonitorService] [node-2] [gc][old][18216][301] duration [41.2s], collections [1]/[41.9s], total [41.2s]/[1.3h], memory [3.9gb]->[3.8gb]/[3.9gb]'
- rules: [es.gc_old]
  log: WARN [gc][old][18216][301] duration [41.2s], collections [1]/[41.9s], total [41.2s]/[1.3h], memory [3.9gb]->[3.8gb]/[3.9gb]
- rules: [es.gc_overhead]
  log: |-
    [2022-03-02T10:00:00,000][WARN ][o.e.m.j.JvmGcMonitorService] [n] [gc][12] overhead, spent [9s] collecting
    [2022-03-02T10:00:00,000][WARN ][o.e.m.j.JvmGcMonitorService] [n] [gc][12] overhead, spent [9s] collecting
    [2022-03-02T10:00:00,000][WARN ][o.e.m.j.JvmGcMonitorService] [n] [gc][12] overhead, spent [9s] collecting
    [2022-03-02T10:00:00,000][WARN ][o.e.m.j.JvmGcMonitorService] [n] [gc][12] overhead, spent [9s] collecting
    [2022-03-02T10:00:00,000][WARN ][o.e.m.j.JvmGcMonitorService] [n] [gc][12] overhead, spent [9s] collecting
- rules: [es.gcs_or_azure_denied]
  log: 'com.microsoft.azure.storage.StorageException: Server failed to authenticate the request. Make sure the value of Authorization header is formed correctly including the signature.'
- rules: [es.geoip_database_unavailable]
  log: 'tags": ["_geoip_database_unavailable_GeoLite2-City.mmdb'
- rules: [es.getaddrinfo_enotfound]
  log: 'dial tcp: lookup elasticsearch on 192.0.2.1:53: no such host'
- rules: [es.getaddrinfo_enotfound]
  log: '[WARN ][logstash.outputs.elasticsearch] Attempted to resurrect connection to dead ES instance, but got an error {:url=>"http://es:9200/", :exception=>LogStash::Outputs::ElasticSearch::HttpClient::Pool::HostUnreachableError, :message=>"Elasticsearch Unreachable: [http://es:9200/][Manticore::ResolutionFailure] es: Name or service not known"}'
- rules: [es.got_response_code_401]
  log: '[WARN ][logstash.outputs.elasticsearch] Attempted to resurrect connection to dead ES instance, but got an error {:url=>"http://es:9200/", :exception=>LogStash::Outputs::ElasticSearch::HttpClient::Pool::BadResponseCodeError, :message=>"Got response code ''401'''
- rules: [es.grok_mismatch]
  log: 'reason": "unable to parse date [02/Mar/2021'
- rules: [es.high_disk_watermark]
  log: '[WARN ][o.e.i.e.ThreadPoolMergeExecutorService] [n1] There are merge tasks enqueued but there''s insufficient disk space available to execute them (the smallest merge task requires [1] bytes, but the available disk space is only [0] bytes)'
- rules: [es.high_resource_consumption]
  log: '[WARN ][o.o.r.a.CpuBasedAdmissionController] [n1] CpuBasedAdmissionController limit reached as the current CPU usage [97] exceeds the allowed limit [95] for transport action [indices:data/write/bulk] in admissionControlMode [enforced]'
- rules: [es.http_line_larger]
  source: https://github.com/matchory/elasticsearch/issues/320
  log: '{"type":"too_long_http_line_exception","reason":"An HTTP line is larger than 4096 bytes."}'
- rules: [es.improperly_formatted_jvm]
  log: |-
    encountered [1] error parsing [/etc/elasticsearch/jvm.options]
    [1]: encountered improperly formatted JVM option in [/etc/elasticsearch/jvm.options] on line number [20]: [Xms4g]
- rules: [es.incompatible_nodes_cluster]
  source: https://github.com/elastic/kibana/issues/13700
  log: 'This version of Kibana requires Elasticsearch ^2.3.0 on all nodes. I found the following incompatible nodes in your cluster: Elasticsearch v5.5.2 @ undefined (127.0.0.1)'
- rules: [es.incompatible_version]
  log: |-
    [2019-09-04T09:24:26,301][INFO ][o.e.c.c.JoinHelper] [n2] failed to join {n1}{R}{l} with JoinRequest{sourceNode={n2}}
    Caused by: java.lang.IllegalStateException: Node lCYY is missing required features [mapper.x]
- rules: [es.index_named_like_alias]
  source: https://github.com/Graylog2/graylog2-server/issues/9595
  log: 'NoTargetIndexException: Couldn''t get newest index number for indices [a_deflector]'
- rules: [es.index_named_like_alias]
  log: InvalidAliasNameException[Invalid alias name [x], an index exists with the same name as the alias]
- rules: [es.index_named_like_alias]
  log: 'java.lang.IllegalStateException: index and alias names need to be unique, but the following duplicates were found [logs (alias of [[logs-1/x]])]'
- rules: [es.index_not_found]
  source: https://github.com/Graylog2/graylog2-server/issues/9588
  log: Elasticsearch exception [type=index_not_found_exception, reason=no such index []].
- rules: [es.index_too_old]
  source: https://github.com/opensearch-project/opensearch-k8s-operator/issues/1203
  log: 'org.opensearch.bootstrap.StartupException: java.lang.IllegalStateException: The index [[.opendistro_security/Fvr]] was created with version [1.3.6] but the minimum compatible version is [2.0.0]. It should be re-indexed in OpenSearch 2.x before upgrading to'
- rules: [es.index_too_old]
  source: https://github.com/opensearch-project/OpenSearch/issues/20499
  log: 'opensearch[1096212]: java.lang.IllegalArgumentException: Version id 7090199 must contain OpenSearch mask'
- rules: [es.index_too_old]
  log: 'java.lang.IllegalStateException: Cannot start this node because it holds metadata for indices with version [6.5.4] with which this node of version [8.18.3] is incompatible.'
- rules: [es.index_too_old]
  log: 'java.lang.IllegalStateException: The index [[foo/BOOM]] was created with version [2.4.0] but the minimum compatible version is [5.0.0].'
- rules: [es.initial_master_nodes_still_set]
  source: https://github.com/bitnami/charts/issues/31823
  log: '[2025-02-07T01:13:12,856][WARN ][o.e.c.c.ClusterBootstrapService] [master-0] this node is locked into cluster UUID [fwYDbBSaSFWlgOXhfv4Z0Q] but [cluster.initial_master_nodes] is set to [master-0, master-1, master-2]; remove this setting to avoid possible data'
- rules: [es.invalid_field_name]
  log: 'reason":"object field starting or ending with a [.] makes object resolution ambiguous: [app.'
- rules: [es.invalid_json]
  log: '{"type":"illegal_argument_exception","reason":"The bulk request must be terminated by a newline [\\n]"}'
- rules: [es.invalid_json]
  log: '{"type":"not_x_content_exception","reason":"Compressor detection can only be called on some xcontent bytes or compressed xcontent bytes"}'
- rules: [es.invalid_json]
  log: '{"type":"json_parse_exception","reason":"Unexpected character (''}'' (code 125)): was expecting double-quote to start field name"}'
- rules: [es.invalid_maximum_heap_size]
  log: |-
    Error: Could not create the Java Virtual Machine.
    Invalid maximum heap size: -Xmx32gb
- rules: [es.invalid_maximum_heap_size]
  log: Initial heap size set to a larger value than the maximum heap size
- rules: [es.invalid_role_definition]
  log: '[ERROR][o.e.x.s.a.f.FileUserPasswdStore] [n1] failed to parse users file [/etc/elasticsearch/users]. skipping/removing all users...'
- rules: [es.invalid_role_definition]
  log: '[ERROR][o.o.s.p.a.RoleBasedActionPrivileges] [n1] Error while evaluating index pattern of role x. Ignoring entry'
- rules: [es.invalid_setting_value]
  log: 'org.elasticsearch.bootstrap.StartupException: java.lang.IllegalArgumentException: failed to parse setting [indices.breaker.total.limit] with value [70] as a size in bytes: unit is missing or unrecognized'
- rules: [es.invalid_setting_value]
  log: 'Exception in thread "main" java.lang.IllegalArgumentException: Failed to parse value [yes] as only [true] or [false] are allowed.'
- rules: [es.ism_policy_failed]
  log: '[ERROR][o.o.i.i.s.s.AttemptMoveShardsStep] [n1] Shrink action failed to reset index settings on [logs-000004]'
- rules: [es.jvm_crashed]
  source: https://github.com/elastic/elasticsearch/issues/16780
  log: |-
    # A fatal error has been detected by the Java Runtime Environment:
    #  SIGSEGV (0xb) at pc=0x2b
- rules: [es.jvm_crashed]
  log: '# A fatal error has been detected by the Java Runtime Environment:'
- rules: [es.keytab_mismatch]
  log: '[ERROR][c.a.d.a.h.k.HTTPSpnegoAuthenticator] [n1] Unable to read keytab from /etc/x.keytab - Maybe the file does not exist or is not readable. Kerberos authentication will not work'
- rules: [es.keytab_mismatch]
  log: '[ERROR][o.o.s.a.h.k.HTTPSpnegoAuthenticator] [n1] Ticket validation not successful due to javax.security.auth.login.LoginException: null'
- rules: [es.kubernetes_labels]
  source: https://github.com/fluent/fluent-bit/issues/5145
  log: status":400,"error":{"type":"mapper_parsing_exception","reason":"Could not dynamically add mapping for field [app.kubernetes.io/instance]. Existing mapping for [kubernetes.labels.app] must be of type object but found [text].
- rules: [es.lagging_cluster_state_version]
  log: '[2018-04-15T10:25:02,811][INFO ][o.e.c.s.ClusterApplierService] [m1] removed {{d2}{a}{b}{192.0.2.1}{192.0.2.1:9300},}, reason: apply cluster state (from master [master {m1}{c}{d} committed version [9] source [zen-disco-node-failed({d2}{a}{b}), reason(failed to ping, tried [3] times, each with maximum [30s] timeout)]])'
- rules: [es.ldap_unreachable]
  log: '[WARN ][c.a.d.a.l.b.LDAPAuthorizationBackend] [n1] Unable to connect to ldapserver ldap.example.org:636 due to ConnectException. Try next.'
- rules: [es.legacy_template_ignored]
  log: '[WARN ][o.e.c.m.MetadataIndexTemplateService] [m1] index template [logs] has index patterns [logs-*] matching patterns from existing older templates [old] with patterns (old => [logs-*]); this template [logs] will take precedence during new index creation'
- rules: [es.listener_timeout_after_waiting]
  source: https://github.com/uken/fluent-plugin-elasticsearch/issues/742
  log: '[warn]: [elasticsearch] Could not push logs to Elasticsearch, resetting connection and trying again. read timeout reached'
- rules: [es.listener_timeout_after_waiting]
  source: https://github.com/elastic/elasticsearch/issues/31570
  log: 'java.io.IOException: listener timeout after waiting for [30000] ms'
- rules: [es.listener_timeout_after_waiting]
  source: https://github.com/elastic/kibana/issues/139447
  log: '[ERROR][savedobjects-service] [.kibana_task_manager] Action failed with ''Request timed out''. Retrying attempt 9 in 64 seconds.'
- rules: [es.listener_timeout_after_waiting]
  source: https://github.com/kubernetes/kubernetes/issues/39294
  log: '[warn]: Could not push logs to Elasticsearch, resetting connection and trying again. read timeout reached'
- rules: [es.listener_timeout_after_waiting]
  log: 'elastic_transport.ConnectionTimeout: Connection timed out'
- rules: [es.listener_timeout_after_waiting]
  log: 'java.net.SocketTimeoutException: 30,000 milliseconds timeout on connection http-outgoing-0 [ACTIVE]'
- rules: [es.local_state_unreadable]
  log: |-
    [2019-12-21T11:33:23,329][ERROR][o.e.g.GatewayMetaState ] [elasticsearch-2] failed to read local state, exiting...
    org.elasticsearch.ElasticsearchException: java.io.IOException: failed to read [id:80, file:/usr/share/elasticsearch/data/nodes/0/_state/global-80.st]
- rules: [es.local_state_unreadable]
  source: https://github.com/elastic/elasticsearch/issues/23466
  log: '[2017-03-02T14:56:34,734][ERROR][o.e.g.GatewayMetaState   ] [n] failed to read local state, exiting...'
- rules: [es.local_state_unreadable]
  source: https://github.com/elastic/elasticsearch/issues/47276
  log: |-
    [2022-07-13T07:47:49,123][ERROR][o.o.b.OpenSearchUncaughtExceptionHandler] [m-2] uncaught exception in thread [main]
    org.opensearch.bootstrap.StartupException: ElasticsearchException[failed to bind service]; nested: IOException[failed to find metadata for existing index fo-2019.06 [location: I33b, generation: 56]];
- rules: [es.local_state_unreadable]
  source: https://github.com/elastic/elasticsearch/issues/37286
  log: 'org.elasticsearch.ElasticsearchException: java.io.IOException: failed to read [id:0, file:/d/nodes/0/indices/r/_state/state-0.st]'
- rules: [es.log_dir_missing]
  source: https://github.com/wazuh/wazuh-indexer/issues/201
  log: '[0.000s][error][logging] Error opening log file ''/var/log/wazuh-indexer/gc.log'': No such file or directory'
- rules: [es.log_file_not_writable]
  source: https://github.com/deviantony/docker-elk/issues/174
  log: '2017-09-26 02:51:20,408 main ERROR Unable to create file /usr/share/elasticsearch/logs/docker-cluster_access.log java.io.IOException: Permission denied'
- rules: [es.log_file_not_writable]
  source: https://github.com/elastic/elasticsearch/issues/21300
  log: '2018-08-03 22:19:02,911 main ERROR Could not create plugin of type class org.apache.logging.log4j.core.appender.RollingFileAppender for element RollingFile: java.lang.IllegalStateException: ManagerFactory [x] unable to create manager for [/var/log/elasticsearch/logging-test_access.log]'
- rules: [es.log_file_not_writable]
  log: ERROR Could not define attribute view on path "/var/log/wazuh-indexer/wazuh-cluster.log" got access denied ("java.lang.RuntimePermission" "accessUserInformation")
- rules: [es.mapper_parsing]
  log: '{"type":"mapper_parsing_exception","reason":"object mapping for [host] tried to parse field [host] as object, but found a concrete value"}'
- rules: [es.mapper_parsing]
  log: '[WARN ][logstash.outputs.elasticsearch][main] Could not index event to Elasticsearch. {:status=>400, "error"=>{"type"=>"mapper_parsing_exception", "reason"=>"failed to parse field [a] of type [long]"}}'
- rules: [es.mapper_parsing]
  source: https://github.com/elastic/beats/issues/4816
  log: 'WARN Can not index event (status=400): {"type":"mapper_parsing_exception","reason":"failed to parse [error]","caused_by":{"type":"illegal_state_exception","reason":"Can''t get text on a START_OBJECT at 1:662"}}'
- rules: [es.mapper_parsing]
  source: https://github.com/amazon-archives/logstash-input-dynamodb/issues/23
  log: MapperParsingException[object mapping for [awsRegion] tried to parse field [awsRegion] as object, but found a concrete value]
- rules: [es.mapper_parsing]
  log: failed to parse date field [2020-13-01] with format [strict_date_optional_time||epoch_millis]
- rules: [es.mapping_types]
  log: '{"type":"illegal_argument_exception","reason":"Types cannot be provided in put mapping requests, unless the include_type_name parameter is set to true."}'
- rules: [es.mapping_types]
  source: https://github.com/ministryofjustice/cloud-platform/issues/1939
  log: 'java.lang.IllegalArgumentException: Rejecting mapping update to [logstash-2020.05.30] as the final mapping would have more than 1 type: [_doc, fluentd]'
- rules: [es.mapping_types]
  source: https://github.com/sematext/logsene-js/issues/42
  log: '{"type":"illegal_argument_exception","reason":"Action/metadata line [1] contains an unknown parameter [_type]"}'
- rules: [es.mapping_types]
  source: https://github.com/elastic/elasticsearch-ruby/issues/1129
  log: reason":"Malformed action/metadata line [1], expected START_OBJECT or END_OBJECT but found [VALUE_STRING
- rules: [es.mapping_types]
  source: https://github.com/elastic/elasticsearch/issues/86464
  log: 'illegal_argument_exception: request [/_bulk] contains unrecognized parameter: [waitForActiveShards]'
- rules: [es.mapping_types]
  source: https://github.com/elastic/apm-agent-python/pull/1642
  log: '{"type":"invalid_type_name_exception","reason":"Document mapping type name can''t start with ''_''"}'
- rules: [es.mark_copy_stale]
  log: '[2026-07-30T03:48:02,643][WARN ][o.o.c.r.a.AllocationService] [node-1] [.kibana_1][0] marking unavailable shards as stale: [abc]'
- rules: [es.master_cannot_connect_back]
  log: |-
    [INFO ][o.e.c.c.JoinHelper] [n3] failed to join {m1}{a}{b}{192.0.2.1:9300} with JoinRequest{sourceNode={n3}}
    org.elasticsearch.transport.RemoteTransportException: [m1][192.0.2.1:9300][internal:cluster/coordination/join]
    Caused by: org.elasticsearch.transport.ConnectTransportException: [n3][192.0.2.2:9302] connect_timeout[30s]
- rules: [es.master_checks_failed]
  log: '[2015-04-15 10:26:02,811][INFO ][discovery.zen            ] [d2] master_left [[m1][KY3x][m1][inet[/192.0.2.1:9300]]{master=true}], reason [failed to ping, tried [3] times, each with  maximum [30s] timeout]'
- rules: [es.max_map_count_too_low]
  log: |-
    [2020-09-27T02:43:19,188][ERROR][o.e.b.Bootstrap          ] [elk] node validation exception
    [1]: max virtual memory areas vm.max_map_count [65530] is too low, increase to at least [262144]
- rules: [es.max_map_count_too_low]
  log: |-
    [1]: max virtual memory areas vm.max_map_count [65530] is too low, increase to at least [262144]
    ERROR: OpenSearch did not exit normally - check the logs at /usr/share/opensearch/logs/opensearch-cluster.log
- rules: [es.max_map_count_too_low]
  log: |-
    ], pid[
    [2020-09-27T02:43:19,188][ERROR][o.e.b.Bootstrap          ] [elk] node validation exception
    [1]: max virtual memory areas vm.max_map_count [65530] is too low, increase to at least [262144]
- rules: [es.maximum_sequence_number, es.restore_failed]
  source: https://github.com/elastic/elasticsearch/issues/93389
  log: |-
    Caused by: org.elasticsearch.index.snapshots.IndexShardRestoreFailedException: restore failed
    Caused by: java.lang.IllegalStateException: Maximum sequence number [117122753] from last commit does not match global checkpoint [117122751]
- rules: [es.missing_rollover_alias]
  source: https://github.com/elastic/elasticsearch/issues/40235
  log: index.lifecycle.rollover_alias [apache] does not point to index [apache_logs-000001]
- rules: [es.missing_rollover_alias]
  source: https://github.com/opensearch-project/OpenSearch/issues/4300
  log: 'message": "Missing rollover_alias index setting [index=log-000001'
- rules: [es.monitor_run_failed]
  log: |-
    [ERROR][o.o.a.BucketLevelMonitorRunner] [n1] Error loading alerts for monitor: x7f
    org.opensearch.index.IndexNotFoundException: no such thing
- rules: [es.more_replicas_than_nodes]
  log: 'explanation" : "the shard cannot be allocated to the same node on which a copy of the shard already exists [[logs][0], node[x], [P], s[STARTED'
- rules: [es.moving_error_step]
  log: '[ERROR][o.e.d.l.DataStreamLifecycleService] [n1] Data stream lifecycle encountered an error trying to downsample index [a]. Data stream lifecycle will attempt to downsample the index on its next run.'
- rules: [es.must_read_only_resize_index]
  source: https://github.com/opensearch-project/index-management/issues/709
  log: 'message": "There are no available nodes to move to to execute a shrink. Delaying until node becomes available.'
- rules: [es.must_set_if_transport_ssl]
  log: 'OpenSearchException: Wrong Transport SSL configuration. One of Keystore and Truststore files or X.509 PEM certificates'
- rules: [es.nested_limit]
  log: The number of nested documents has exceeded the allowed limit of [10000]. This limit can be set by changing the [index.mapping.nested_objects.limit] index level setting.
- rules: [es.no_cipher_suites_common]
  log: 'javax.net.ssl.SSLHandshakeException: No available authentication scheme'
- rules: [es.no_cipher_suites_common]
  log: 'io.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException: The client supported protocol versions [TLSv1] are not accepted by server preferences [TLSv1.3, TLSv1.2]'
- rules: [es.no_cipher_suites_common]
  log: 'javax.net.ssl.SSLHandshakeException: Received fatal alert: handshake_failure'
- rules: [es.no_custom_admin_password_found]
  log: 'Password admin failed validation: "Weak password". Please re-try with a minimum 8 character password and must contain at least one uppercase letter'
- rules: [es.no_eligible_node]
  source: https://github.com/elastic/elasticsearch/issues/75943
  log: index has a preference for tiers [data_cold,data_warm,data_hot] and node does not meet the required [data_cold] tier
- rules: [es.no_handler_type]
  source: https://github.com/magento/magento2/issues/20462
  log: '{"error":"MapperParsingException[Wrong value for index [false] for field [country_of_manufacture]]","status":400}'
- rules: [es.no_handler_type]
  source: https://github.com/cuckoosandbox/cuckoo/issues/2017
  log: 'MapperParsingException: Failed to parse mapping [cuckoo]: Could not convert [procmemory.include_in_root] to boolean'
- rules: [es.no_longer_plugin_instead_module]
  log: '[repository-s3] is no longer a plugin but instead a module packaged with this distribution of Elasticsearch'
- rules: [es.no_mapping_found]
  log: '{"type":"query_shard_exception","reason":"No mapping found for [@timestamp] in order to sort on"}'
- rules: [es.no_master_quorum]
  log: '[2019-02-13T03:33:18,040][WARN ][o.e.c.c.ClusterFormationFailureHelper] [node2] master not discovered or elected yet, an election requires a node with id [node1], have discovered [] which is not a quorum; discovery will continue using [0.0.0.0:19] from hosts'
- rules: [es.no_master_quorum]
  log: |-
    [2019-02-13T03:34:00,000][INFO ][o.e.c.s.ClusterApplierService] [n] master node changed {previous [], current [{n}]}
    [2019-02-13T03:33:18,040][WARN ][o.e.c.c.ClusterFormationFailureHelper] [node2] master not discovered or elected yet, an election requires a node with id [node1], have discovered [] which is not a quorum; discovery will continue using [0.0.0.0:19] from hosts
- rules: [es.no_ml_node]
  log: '[2021-10-01T10:00:00,000][WARN ][o.e.x.m.a.TransportOpenJobAction] [n1] [rates] Could not open job because no suitable nodes were found, allocation explanation [Not opening job [rates] on node [n1], because this node isn''t a ml node.]'
- rules: [es.no_users]
  log: '[2026-02-12T22:08:16,947][WARN ][o.o.s.c.ConfigurationLoaderSecurity7] [wazuh-indexer-0] No data for actiongroups while retrieving configuration for [ACTIONGROUPS, ALLOWLIST, AUDIT, CONFIG, INTERNALUSERS, NODESDN, ROLES, ROLESMAPPING, TENANTS, WHITELIST] '
- rules: [es.no_write_index_defined_alias]
  source: https://github.com/elastic/elasticsearch/pull/32216
  log: no write index is defined for alias [logs]. The write index may be explicitly disabled using is_write_index=false or the alias points to multiple indices without one being designated as a write index
- rules: [es.node_closed_execution_action]
  log: '[WARN ][o.e.c.a.s.ShardStateAction] [n1] node closed while execution action [internal:cluster/shard/failure] for shard entry [x]'
- rules: [es.node_closed_execution_action]
  log: '[WARN ][o.e.i.s.RetentionLeaseBackgroundSyncAction] [n1] [logs][0] retention lease background sync failed'
- rules: [es.node_closed_execution_action]
  log: '{"type":"node_disconnected_exception","reason":"[n2][192.0.2.1:9300][indices:data/write/bulk[s]] disconnected"}'
- rules: [es.node_closed_execution_action]
  log: |-
    [2020-08-20T00:00:00,000][WARN ][o.e.t.TcpTransport] [i] exception caught on transport layer [Netty4TcpChannel{localAddress=/192.0.2.1:19249, remoteAddress=/192.0.2.2:47396}], closing connection
    java.lang.IllegalStateException: transport not ready yet to handle incoming requests
- rules: [es.node_closed_execution_action]
  log: '[2026-07-30T03:48:02,643][ERROR][o.o.c.c.Coordinator      ] [node-6] unexpected failure during [node-left]'
- rules: [es.node_closed_execution_action]
  log: '[WARN ][o.e.d.z.MasterFaultDetection] [n1] master failure notification was rejected, it''s highly likely the node is shutting down'
- rules: [es.none_configured_nodes_available]
  source: https://github.com/elastic/beats/issues/34676
  log: 'Failed to connect to backoff(elasticsearch(http://192.0.2.1:9200)): Get http://192.0.2.1:9200: EOF'
- rules: [es.none_configured_nodes_available]
  source: https://github.com/opensearch-project/OpenSearch-Dashboards/issues/326
  log: log [16:27:35.274] [error][savedobjects-service] Unable to retrieve version information from OpenSearch nodes.
- rules: [es.none_configured_nodes_available]
  source: https://github.com/elastic/cloud-on-k8s/issues/6973
  log: message":"Elasticsearch cannot be reached yet, re-queuing","service.version":"2.8.0+3940cf4d
- rules: [es.none_configured_nodes_available]
  source: https://github.com/Security-Onion-Solutions/securityonion/issues/10223
  log: 'Failed to connect to backoff(elasticsearch(http://localhost:9200)): Get "http://localhost:9200": dial tcp 127.0.0.1:9200: connect: connection refused'
- rules: [es.none_configured_nodes_available]
  source: https://github.com/fabric8io/fabric8/issues/6540
  log: 'Readiness probe failed: Get http://192.0.2.1:9200/_template/logstash: dial tcp 192.0.2.1:9200: getsockopt: connection refused'
- rules: [es.none_configured_nodes_available]
  source: https://github.com/zammad/zammad/issues/979
  log: '@error="#<Errno::ECONNREFUSED: Failed to open TCP connection to 127.0.0.1:9200 (Connection refused - connect(2) for "127.0.0.1" port 9200)>"'
- rules: [es.none_configured_nodes_available]
  source: https://github.com/apache/skywalking/issues/135
  log: |-
    DEBUG null - failed to connect to node [{#transport#-1}{tPZ}{127.0.0.1}{127.0.0.1:35000}], removed from nodes list
    org.elasticsearch.transport.ConnectTransportException: [][127.0.0.1:35000] connect_timeout[30s]
- rules: [es.none_configured_nodes_available]
  log: 'java.net.ConnectException: Connection refused: localhost/127.0.0.1:9200'
- rules: [es.none_configured_nodes_available]
  log: 'NoNodeAvailableException[None of the configured nodes are available: [{#transport#-1}{x}{127.0.0.1}{127.0.0.1:9300}]]'
- rules: [es.none_configured_nodes_available]
  log: 'ConnectionError: connect ECONNREFUSED 192.0.2.1:9200'
- rules: [es.none_configured_nodes_available]
  log: 'NoLivingConnectionsError: There are no living connections'
- rules: [es.not_a_node_certificate]
  source: https://github.com/opensearch-project/security/issues/4601
  log: |-
    [2024-07-26T03:02:58,137][WARN ][o.o.d.HandshakingTransportAddressConnector] [os01] handshake failed for [connectToRemoteMasterNode[192.0.2.1:9300]]
    org.opensearch.transport.RemoteTransportException: [os02][192.0.2.1:9300][internal:transport/handshake]
    Caused by: org.opensearch.OpenSearchException: Transport client authentication no longer supported.
- rules: [es.not_admin_user]
  log: Seems you use a client certificate but this one is not registered as admin_dn
- rules: [es.not_allowed_regular_user]
  log: '[WARN ][o.o.s.p.SecurityIndexAccessEvaluator] [n1] indices:admin/delete for ''[.opendistro_security]'' index/indices is not allowed for a regular user'
- rules: [es.not_enough_master_nodes]
  log: '[2017-06-29T04:00:36,654][WARN ][o.e.d.z.ZenDiscovery] [v] not enough master nodes (has [1], but needed [2]), current nodes: nodes:'
- rules: [es.not_enough_master_nodes]
  source: https://github.com/hbz/lobid/issues/466
  log: '[2021-06-17T09:11:02,123][WARN ][o.e.d.z.ZenDiscovery     ] [w5] not enough master nodes discovered during pinging (found [[Candidate{node={w3}{a}{b}, clusterStateVersion=120}, Candidate{node={w5}{c}{d}, clusterStateVersion=120}]], but needed [3]), pinging'
- rules: [es.not_found_saml_attributes]
  log: Authentication to realm saml1 failed - SAML Attribute [uid] for [xpack.security.authc.realms.saml.saml1.attributes.principal] not found in saml attributes [mail=a@b.c] or NameID [x]
- rules: [es.not_found_saml_attributes]
  log: '[WARN ][o.o.s.a.h.j.AbstractHTTPJwtAuthenticator] [n1] Failed to get roles from JWT claims with roles_key ''roles''. Check if this key is correct and available in the JWT payload.'
- rules: [es.null_pointer]
  log: '{"error":{"type":"null_pointer_exception","reason":null},"status":500}'
- rules: [es.number_target_shards]
  log: 'reason" : "the number of target shards [4] must be less that the number of source shards [2'
- rules: [es.oom_killed]
  source: https://github.com/Graylog2/docker-compose/issues/26
  log: |-
    ./entrypoint.sh: line 116:   101 Killed                  "$@"
    OpenSearch exited with code 137
- rules: [es.oom_killed]
  source: https://github.com/elastic/elasticsearch/issues/131973
  log: 'ERROR: Elasticsearch died while starting up, with exit code 137'
- rules: [es.oom_killed]
  log: '/usr/share/elasticsearch/bin/elasticsearch: line 198: 13950 Killed                  exec "$JAVA" $ES_JAVA_OPTS -Des.path.home="$ES_HOME"'
- rules: [es.own_publish_address_wrong]
  log: |-
    [INFO ][o.e.c.c.JoinHelper] [n3] failed to join {m1}{a}{b}{192.0.2.1:9300} with JoinRequest{sourceNode={n3}}
    org.elasticsearch.transport.RemoteTransportException: [m1][192.0.2.1:9300][internal:cluster/coordination/join]
    Caused by: org.elasticsearch.transport.ConnectTransportException: [n3][127.0.0.2:9300] handshake failed. unexpected remote node {m1}{a}
- rules: [es.pipeline_missing]
  source: https://github.com/10up/ElasticPress/issues/927
  log: 'type: illegal_argument_exception reason: pipeline with id [indexname-1] does not exist'
- rules: [es.pipeline_missing]
  source: https://github.com/gravitee-io/issues/issues/1126
  log: |-
    [2018-03-05T11:41:28,809][DEBUG][o.e.a.b.TransportBulkAction] [sPpBLgC] failed to execute pipeline [gravitee_pipeline] for document [gravitee-2018.03.05/request/7c3a]
    java.lang.IllegalArgumentException: pipeline with id [gravitee_pipeline] does not exist
- rules: [es.plugin_template_conflict]
  log: |-
    [2023-10-09T14:54:01,342][ERROR][o.o.b.Bootstrap          ] [localhost] Exception
    java.lang.IllegalArgumentException: index template [ss4o_metrics_template] has index patterns [ss4o_metrics-*-*] matching patterns from existing templates [ss4o_metric_template] that have the same priority [1], multiple index templates may not match during
- rules: [es.plugin_version_mismatch]
  log: 'Exception in thread "main" java.lang.IllegalStateException: failed to load plugin repository-cos due to jar hell'
- rules: [es.plugin_version_mismatch]
  log: 'Exception in thread "main" java.lang.IllegalArgumentException: plugin policy [/usr/share/elasticsearch/plugins/.installing-4/plugin-security.policy] contains illegal permission ("java.io.FilePermission" "<<ALL FILES>>" "read,write") in global grant'
- rules: [es.plugin_version_mismatch]
  source: https://github.com/elastic/elasticsearch/issues/32961
  log: |-
    [2018-08-17T13:09:02,941][ERROR][o.e.b.Bootstrap          ] Exception
    java.lang.IllegalArgumentException: Plugin [analysis-icu] was built for Elasticsearch version 7.17.3 but version 7.17.9 is running
- rules: [es.plugin_version_mismatch]
  log: 'java.lang.IllegalArgumentException: Plugin [tsdb] was built for OpenSearch version 3.5.0 but version 3.4.0 is running'
- rules: [es.port_in_use]
  log: 'Error response from daemon: driver failed programming external connectivity on endpoint es01: Bind for 0.0.0.0:9200 failed: port is already allocated'
- rules: [es.process_stopped_unexpectedly]
  log: '[ERROR][o.e.x.m.j.p.a.NativeAutodetectProcessFactory] [n1] Failed to launch autodetect for job job1'
- rules: [es.process_stopped_unexpectedly]
  log: '[ERROR][o.e.x.m.j.p.a.NativeAutodetectProcess] [n1] [rates] autodetect process stopped unexpectedly:'
- rules: [es.publication_waiting]
  log: '[2017-05-31 02:49:45,771][WARN ][discovery.zen.publish] [d1] timed out waiting for all nodes to process published state [159] (timeout [30s], pending nodes: [{d2}])'
- rules: [es.publication_waiting]
  log: '[WARN ][o.e.d.z.PublishClusterStateAction] [n1] publishing cluster state with version [120] failed for the following nodes: [[{n2}{a}]]'
- rules: [es.publish_address_unreachable]
  log: '[WARN ][o.e.d.HandshakingTransportAddressConnector] [n1] Successfully discovered master-eligible node [{m2}{a}{b}{192.0.2.1:9300}] at address [192.0.2.2:9300] but could not connect to it at its publish address of [192.0.2.1:9300]. Each node in a cluster must'
- rules: [es.publish_address_unreachable]
  log: completed handshake with [{es2}] at [192.0.2.1:9300] but followup connection to [192.0.2.2:9300] failed
- rules: [es.queue_full]
  log: EsRejectedExecutionException[rejected execution (queue capacity 50) on org.elasticsearch.action.support.replication.TransportShardReplicationOperationAction$PrimaryPhase$1@6ec548ff]
- rules: [es.read_only_file_system]
  source: https://github.com/elastic/elasticsearch/issues/23710
  log: |-
    [2026-11-24T23:54:48,901][WARN ][o.e.b.Handler] [node3] uncaught exception in thread [main]
    Caused by: java.io.IOException: failed to obtain lock on /var/lib/elasticsearch/nodes/49
    Caused by: java.io.IOException: Read-only file system
- rules: [es.readonly_repository]
  log: '{"error":{"type":"repository_exception","reason":"[backup] cannot run cleanup on readonly repository"}}'
- rules: [es.readonly_repository]
  log: RepositoryException[[backup] cannot create snapshot in a readonly repository]
- rules: [es.receive_timeout_transport]
  log: '[WARN ][o.e.t.TransportService] [n1] Transport response handler not found of id [12345]'
- rules: [es.receive_timeout_transport]
  log: '{"type":"receive_timeout_transport_exception","reason":"[n2][192.0.2.1:9300][cluster:monitor/nodes/stats[n]] request_id [1] timed out after [15000ms]"}'
- rules: [es.received_plaintext_http_traffic_https]
  log: |-
    [2019-05-02T10:11:12,130][WARN ][o.e.x.s.t.n.SecurityNetty4HttpServerTransport] [n1] caught exception while handling client http traffic, closing connection [id: 0x3]
    io.netty.handler.codec.DecoderException: io.netty.handler.ssl.NotSslRecordException: not an SSL/TLS record: 4745
- rules: [es.received_plaintext_http_traffic_https]
  log: received plaintext http traffic on an https channel, closing connection Netty4HttpChannel
- rules: [es.remote_cluster_key_rejected]
  log: 'Caused by: org.elasticsearch.ElasticsearchSecurityException: authentication expected API key type of [cross_cluster], but API key [agZX] has type [rest]'
- rules: [es.remote_cluster_key_rejected]
  log: 'Caused by: java.lang.IllegalArgumentException: Cross cluster requests through the dedicated remote cluster server port require transport header [_cross_cluster_access_credentials] but none found. Please make sure you have configured remote cluster credentials'
- rules: [es.remote_cluster_unreachable]
  log: '[2021-12-09T15:09:02,999][WARN ][o.e.t.SniffConnectionStrategy] [f2] fetching nodes from external cluster [leader] failed'
- rules: [es.reopened_transport_connection_node]
  log: '[WARN ][o.e.c.NodeConnectionsService  ] [node-1] reopened transport connection to node [{node-2}{g3}{192.0.2.1:9300}] which disconnected exceptionally [500ms] ago but did not restart, so the disconnection is unexpected'
- rules: [es.replication_auto_paused]
  log: '[ERROR][o.o.r.t.i.IndexReplicationTask] [n1] Going to initiate auto-pause of logs due to shard failures - failedShards=[[logs][0]]'
- rules: [es.replication_auto_paused]
  log: '[ERROR][o.o.r.r.RemoteClusterRepository] [n1] Restore of shard from remote cluster repository failed permanently after all retries due to org.opensearch.OpenSearchTimeoutException'
- rules: [es.repository_access_denied]
  log: 'reason": "The AWS Access Key Id you provided does not exist in our records. (Service: S3, Status Code: 400, Request ID: X)'
- rules: [es.repository_access_denied]
  log: 'reason": "The request signature we calculated does not match the signature you provided. (Service: S3, Status Code: 400, Request ID: X)'
- rules: [es.repository_access_denied]
  log: '{"type":"amazon_s3_exception","reason":"Access Denied (Service: Amazon S3; Status Code: 403)"}'
- rules: [es.repository_cleanup_failed]
  log: |-
    [WARN ][o.e.r.b.BlobStoreRepository] [n] [s/u] Failed to delete some blobs during snapshot delete
    java.io.IOException: Failed to delete blobs [ObjectIdentifier(Key=
- rules: [es.repository_data_corrupt]
  source: https://github.com/elastic/elasticsearch/issues/29052
  log: |-
    [WARN ][o.e.s.SnapshotsService] [node1] [r:s/id] failed to finalize snapshot
    ElasticsearchParseException: Detected a corrupted repository, index [a/x] references an unknown snapshot uuid
- rules: [es.repository_files_missing]
  log: |-
    [2026-02-18T10:00:00,000][WARN ][o.e.i.c.IndicesClusterStateService] [n3] [products][0] marking and sending shard failed due to [failed recovery]
    org.elasticsearch.indices.recovery.RecoveryFailedException: [products][0]: Recovery failed from {n1} into {n3}
    Caused by: java.nio.file.NoSuchFileException: Blob object [indices/x/0/snap-a.dat] not found
- rules: [es.repository_missing]
  log: '{"type":"repository_missing_exception","reason":"[backup] missing"}'
- rules: [es.repository_not_writable]
  log: 'IndexShardSnapshotFailedException[Failed to snapshot]; nested: ElasticsearchException[failed to create blob container]; nested: AccessDeniedException[/mount/backups/indices]'
- rules: [es.repository_verification]
  source: https://github.com/elastic/elasticsearch/issues/30568
  log: RepositoryVerificationException[[b] a file written by master to the store [s] cannot be accessed on the node
- rules: [es.repository_verification]
  source: https://github.com/elastic/elasticsearch/issues/9650
  log: RepositoryVerificationException[[b] store location [/b] is not shared between node [n2] and the master node]
- rules: [es.request_time_too_skewed]
  log: 'reason": "The difference between the request time and the current time is too large. (Service: S3, Status Code: 400, Request ID: X)'
- rules: [es.request_time_too_skewed]
  log: 'RepositoryVerificationException[[r] path [r] is not accessible on master node]; nested: AmazonS3Exception[Error Code: RequestTimeTooSkewed]'
- rules: [es.request_time_too_skewed]
  log: 'The difference between the request time and the current time is too large. (Service: Amazon S3; Status Code: 403; Error Code: RequestTimeTooSkewed)'
- rules: [es.request_too_large]
  log: '{"type":"illegal_argument_exception","reason":"Remote responded with a chunk that was too large. Use a smaller batch size."}'
- rules: [es.request_too_large]
  source: https://github.com/uken/fluent-plugin-elasticsearch/issues/990
  log: '[warn]: #0 [elasticsearch] failed to flush the buffer. retry_times=0 error_class=Fluent::Plugin::ElasticsearchOutput::RecoverableRequestFailure error="could not push logs to Elasticsearch cluster ({:host=>"192.0.2.1", :port=>9200}): [413] "'
- rules: [es.request_too_large]
  source: https://github.com/logstash-plugins/logstash-output-elasticsearch/issues/823
  log: '[ERROR][logstash.outputs.elasticsearch] Encountered a retryable error. Will Retry with exponential backoff  {:code=>413, :url=>"https://host1.example.com:443/_bulk"}'
- rules: [es.request_too_large]
  source: https://github.com/dadoonet/fscrawler/issues/345
  log: entity content is too long [134161442] for the configured buffer limit [104857600]
- rules: [es.resize_source_missing]
  log: '[WARN ][o.e.c.r.a.AllocationService] [node1] failing shard [failed shard on node [id-node1]: failed to create shard, failure IllegalArgumentException[not all required shards of index [r] are started yet]'
- rules: [es.restore_failed]
  log: '[2017-10-02T19:50:28,790][WARN ][o.e.c.a.s.ShardStateAction] failed recovery, failure RecoveryFailedException[[l][4]: Recovery failed on {d}]; nested: IndexShardRestoreFailedException[restore failed]; nested:'
- rules: [es.restore_failed]
  log: '[2017-10-02T19:50:28,790][WARN ][o.e.c.a.s.ShardStateAction] failed recovery, failure RecoveryFailedException[[l][4]: Recovery failed on {d}]; nested: IndexShardRestoreFailedException[restore failed]; nested: CorruptIndexException[checksum failed (hardware'
- rules: [es.restore_failed]
  log: |-
    [2024-01-01T00:00:00,000][WARN ][o.e.i.c.IndicesClusterStateService] [n] [l][0] failed to restore snapshot
    Caused by: org.apache.lucene.index.IndexFormatTooOldException: Format version is not supported
- rules: [es.restore_not_permitted]
  log: '[WARN ][o.o.s.p.SnapshotRestoreEvaluator] [n1] cluster:admin/snapshot/restore with ''include_global_state'' enabled is not allowed'
- rules: [es.restore_not_permitted]
  log: '[WARN ][o.o.s.p.SnapshotRestoreEvaluator] [n1] cluster:admin/snapshot/restore for ''.opendistro_security'' as source index is not allowed'
- rules: [es.restored_connection_es_instance]
  source: https://github.com/spujadas/elk-docker/issues/186
  log: '[WARN ][logstash.outputs.elasticsearch] Detected a 6.x and above cluster: the `type` event field won''t be used to determine the document _type {:es_version=>6}'
- rules: [es.restored_connection_es_instance]
  source: https://github.com/elastic/beats/issues/6954
  log: WARN beater/filebeat.go:115 Filebeat is unable to load the Ingest Node pipelines for the configured modules because the Elasticsearch output is not configured/enabled.
- rules: [es.result_window_too_large]
  source: https://github.com/apache/skywalking/issues/1954
  log: 'reason":"Result window is too large, from + size must be less than or equal to: [10000] but was [10800]. See the scroll api for a more efficient way to request large data sets.'
- rules: [es.retention_lease_expired]
  source: https://github.com/elastic/elasticsearch/pull/45681
  log: 'org.elasticsearch.ResourceNotFoundException: Operations are no longer available for replicating. Existing retention leases [x]; maybe increase the retention lease period setting [index.soft_deletes.retention_lease.period]?'
- rules: [es.retention_lease_expired]
  source: https://github.com/elastic/elasticsearch/issues/66035
  log: 'org.elasticsearch.index.seqno.RetentionLeaseNotFoundException: retention lease with ID [es2/green_replicated/bUhi-following-leader/green/vMKg] not found'
- rules: [es.saml_names_differ]
  log: 'org.elasticsearch.ElasticsearchSecurityException: Cannot find metadata for entity [your:entity.id] in [metadata.xml]'
- rules: [es.saml_names_differ]
  log: Authentication to realm saml1 failed - Provided SAML response is not valid for realm saml/saml1 (Caused by ElasticsearchSecurityException[Conditions [https://k.example.com/] do not match required audience [https://k.example.com]])
- rules: [es.script_type_disabled]
  log: '{"type":"script_exception","reason":"scripts of type [inline], operation [update] and lang [groovy] are disabled"}'
- rules: [es.search_parse]
  log: '{"type":"x_content_parse_exception","reason":"[1:193] [bool] failed to parse field [must]","caused_by":{"type":"illegal_argument_exception","reason":"field name is null or empty"}}'
- rules: [es.search_queue_full]
  source: https://github.com/elastic/elasticsearch/issues/103951
  log: rejected execution of TimedRunnable@790ac6ff on EsThreadPoolExecutor[name = n2/search, queue capacity = 1000, min
- rules: [es.security_config_unavailable]
  source: https://github.com/opensearch-project/OpenSearch/issues/17453
  log: 'TimeoutException: Timeout after 10SECONDS while retrieving configuration for [INTERNALUSERS](index=.opendistro_security)'
- rules: [es.security_config_unavailable]
  log: '[ERROR][o.o.s.c.ConfigurationLoaderSecurity7] [n1] Exception while retrieving configuration for [INTERNALUSERS, ACTIONGROUPS] (index=.opendistro_security)'
- rules: [es.security_disabled]
  log: '[WARN ][o.o.s.OpenSearchSecurityPlugin] [n1] OpenSearch Security plugin installed but disabled. This can expose your configuration (including passwords) to the public.'
- rules: [es.security_index_unavailable]
  source: https://github.com/deviantony/docker-elk/issues/852
  log: |-
    [2023-04-03T03:43:22,380][ERROR][o.e.x.s.a.e.ReservedRealm] [n] failed to retrieve password hash for reserved user [kibana_system]
    org.elasticsearch.action.UnavailableShardsException: at least one primary shard for the index [.security-7] is unavailable
- rules: [es.security_index_unavailable]
  log: '[ERROR][o.e.x.s.a.e.ReservedRealm] [es1] failed to retrieve password hash for reserved user [elastic]'
- rules: [es.seed_hosts_only_local]
  log: '[2025-04-04T06:38:48,212][WARN ][o.o.c.c.ClusterFormationFailureHelper] [os02] cluster-manager not discovered or elected yet, an election requires a node with id [9tukJ6SzSb6O5naDEQ0P6Q], have discovered [{os02}{XtQ51}{2-WQ}{os02}{192.0.2.1:9300}{dimr}{a=true}] which is not a quorum; discovery will continue using [127.0.0.1:9300, [::1]:9300, 127.0.1.1:9300] from hosts providers and [{os02}{XtQ51}{2-WQ}{os02}{192.0.2.1:9300}{dimr}{a=true}] from last-known cluster state; node term 9, last-accepted version 403 in term 9'
- rules: [es.seed_hosts_only_local]
  log: '[2025-04-04T06:38:48,212][WARN ][o.o.c.c.ClusterFormationFailureHelper] [os02] cluster-manager not discovered or elected yet, an election requires a node with id [9tukJ6SzSb6O5naDEQ0P6Q], have discovered [{os02}{XtQ51}{2-WQ}{os02}{192.0.2.1:9300}{dimr}{a=true}] which is not a quorum; discovery will continue using [127.0.0.1:9300, 127.0.0.1:9301, [::1]:9300] from hosts providers and [{os02}{XtQ51}{2-WQ}{os02}{192.0.2.1:9300}{dimr}{a=true}] from last-known cluster state; node term 9, last-accepted version 403 in term 9'
- rules: [es.segment_replication_failed]
  source: https://github.com/opensearch-project/OpenSearch/issues/16149
  log: '[2024-10-01T10:00:00,000][ERROR][o.o.i.r.SegmentReplicationTargetService] [d1] [shardId [l][0]] [replication id 3] Replication failed, timing data: {INIT=0}'
- rules: [es.send_message_failed_channel]
  log: |-
    [WARN ][o.e.t.TcpTransport] [n1] exception caught on transport layer [Netty4TcpChannel{localAddress=/192.0.2.1:9300, remoteAddress=/192.0.2.2:55000}], closing connection
    java.io.IOException: Connection reset by peer
- rules: [es.send_message_failed_channel]
  log: '[WARN ][o.e.a.s.ChannelActionListener] [n1] Failed to send error response for action [indices:data/read/search] and request [x]'
- rules: [es.server_not_elasticsearch]
  source: https://github.com/elastic/beats/pull/29723
  log: 'ERROR Connection marked as failed because the onConnect callback failed: Elasticsearch is too old. Please upgrade the instance. If you would like to connect to older instances set output.elasticsearch.allow_older_versions to true. ES=7.17.0, Beat=8.4.0'
- rules: [es.service_unavailable]
  source: https://github.com/KongZ/charts/issues/40
  log: 'ClusterBlockException: blocked by: [SERVICE_UNAVAILABLE/1/state not recovered / initialized];'
- rules: [es.service_unavailable]
  source: https://github.com/elastic/elasticsearch/issues/23199
  log: '[WARN ][o.e.c.a.s.ShardStateAction] [n2] [da][2] no master known for action [internal:cluster/shard/failure] for shard entry [shard id [[da][2]]]'
- rules: [es.shard_corrupt]
  source: https://github.com/elastic/elasticsearch/issues/16495
  log: '[2016-08-11 10:00:00,001][WARN ][indices.cluster] [n] [l][3] failed, failed to create engine; nested: NoSuchFileException[/data/nodes/0/indices/l/2/translog/translog-226.ckp];'
- rules: [es.shard_corrupt]
  source: https://github.com/elastic/elasticsearch/issues/12055
  log: '[2016-08-11 10:00:00,001][WARN ][indices.cluster] [n] [l][3] failed, nested: IllegalStateException[latest found translog has a lower generation that the excepcted uncommitted 14 > -1];'
- rules: [es.shard_corrupt]
  source: https://github.com/elastic/elasticsearch/issues/19938
  log: '[2016-08-11 10:00:00,001][WARN ][indices.cluster] [n] [l][3] failed, nested: IllegalStateException[Checkpoint file translog-3759.ckp already exists but has corrupted content expected: x]'
- rules: [es.shard_corrupt]
  source: https://github.com/elastic/elasticsearch/issues/11249
  log: 'Caused by: java.io.EOFException: read past EOF: MMapIndexInput(path=/d/_x.si)'
- rules: [es.shard_corrupt]
  source: https://github.com/elastic/helm-charts/issues/1536
  log: 'type" : "corrupt_index_exception" "reason": "read past EOF: NIOFSIndexInput(path=\"/x/index/_lpy_1.fnm\") buffer'
- rules: [es.shard_corrupt]
  log: '[WARN ][o.e.i.r.RecoverySourceHandler] [n1] [i1][0] Corrupted file detected name [_0.cfs], length [1] checksum mismatch'
- rules: [es.shard_corrupt]
  log: '{"type":"corrupt_index_exception","reason":"checksum failed (hardware problem?)"}'
- rules: [es.shard_lock_obtain_failed]
  log: '[WARN ][o.e.i.IndicesService] [n1] Repeated attempts to acquire shardLock for [logs][0]. Retrying again in 1m'
- rules: [es.shard_lock_obtain_failed]
  source: https://github.com/elastic/elasticsearch/issues/12011
  log: |-
    [2015-07-08 08:32:35,531][WARN ][indices.cluster] [n2] failed to create shard
    Caused by: org.apache.lucene.store.LockObtainFailedException: Can't lock shard [a][3], timed out after 5000ms
- rules: [es.shard_lock_obtain_failed]
  log: 'Caused by: org.elasticsearch.env.ShardLockObtainFailedException: [a][3]: obtaining shard lock for [starting shard] timed out after [5000ms], lock already held for [closing shard] with age [5100ms]'
- rules: [es.shard_lock_obtain_failed]
  log: '[WARN ][o.e.i.c.IndicesClusterStateService] [n1] [logs-1] failed to lock all shards for index - timed out after 30 seconds'
- rules: [es.shards_without_data_role]
  log: 'java.lang.IllegalStateException: node does not have the data role but has shard data: [/data/indices/x/0]. Use ''elasticsearch-node repurpose'' tool to clean up'
- rules: [es.shards_without_data_role]
  source: https://github.com/elastic/elasticsearch/issues/96376
  log: |-
    ERROR fatal exception while booting Elasticsearch
    java.lang.IllegalStateException: node does not have the data role but has shard data: [/usr/share/elasticsearch/data/indices/yl7n8CeDTqGmVBMRNMrCRQ/0]. Use 'elasticsearch-node repurpose' tool to clean up
- rules: [es.shipper_buffer_full]
  source: https://github.com/uken/fluent-plugin-elasticsearch/issues/609
  log: '2019-07-22 10:02:57 +0000 [warn]: #0 [elasticsearch] failed to write data into buffer by buffer overflow action=:block'
- rules: [es.shipper_buffer_full]
  source: https://github.com/elastic/beats/issues/6175
  log: '2018/01/25 09:48:33.292858 output.go:92: ERR Failed to publish events: temporary bulk send failure'
- rules: [es.shipper_buffer_full]
  source: https://github.com/logstash-plugins/logstash-output-elasticsearch/issues/806
  log: '[ERROR][logstash.outputs.elasticsearch] Encountered a retryable error. Will Retry with exponential backoff  {:code=>400, :url=>"http://192.0.2.1:9200/_bulk"}'
- rules: [es.snapshot_version_incompatible]
  log: |-
    [2024-01-01T00:00:00,000][WARN ][r.suppressed             ] [n1] path: /_snapshot/old/s1/_restore, params: {}
    org.elasticsearch.snapshots.SnapshotRestoreException: [old:s1/x] cannot restore index [[logs/y]] because it cannot be upgraded
    Caused by: java.lang.IllegalStateException: The index [[logs/y]] was created with version [5.6.1] but the minimum compatible version is [6.0.0-beta1]. It should be re-indexed in Elasticsearch 6.x before upgrading to 7.17.0.
- rules: [es.snapshot_version_incompatible]
  log: |-
    org.elasticsearch.snapshots.SnapshotRestoreException: [old:s1/x] cannot restore index [[logs/y]] because it cannot be upgraded
    Caused by: java.lang.IllegalStateException: unable to upgrade the mappings for the index [[logs/y]]
- rules: [es.snapshot_version_incompatible]
  log: '[backup:snap-1/x] the snapshot was created with Elasticsearch version [7.10.2] which is higher than the version of this node [7.9.1]'
- rules: [es.socket_hang_up]
  log: 'curl: (52) Empty reply from server'
- rules: [es.start_timed_out]
  log: 'elasticsearch.service: Start operation timed out. Terminating.'
- rules: [es.template_composition_invalid]
  log: reason":"index_template [logs] invalid, cause [index template [logs] specifies component templates [logs@custom] that do not exist
- rules: [es.template_priority_conflict]
  log: 'java.lang.IllegalArgumentException: index template [ss4o_metrics_template] has index patterns [ss4o_metrics-*-*] matching patterns from existing templates [ss4o_metric_template] that have the same priority [1], multiple index templates may not match during'
- rules: [es.token_already_refreshed]
  source: https://github.com/elastic/kibana/issues/27919
  log: 'org.elasticsearch.ElasticsearchSecurityException: invalid_grant Failure in [refresh token] for id [token_x] - [[token has already been refreshed]]'
- rules: [es.token_already_refreshed]
  source: https://github.com/opensearch-project/security/issues/440
  log: 'com.amazon.dlic.auth.http.jwt.keybyoidc.BadCredentialsException: The token has expired'
- rules: [es.too_many_clauses]
  log: '{"type":"illegal_argument_exception","reason":"field expansion for [*] matches too many fields, limit: 1024, got: 2041"}'
- rules: [es.too_many_clauses]
  source: https://github.com/Smile-SA/smile-magento-elasticsearch/issues/147
  log: '{"type":"too_many_clauses","reason":"too_many_clauses: maxClauseCount is set to 10240"}'
- rules: [es.too_many_clauses]
  source: https://github.com/elastic/kibana/issues/15863
  log: 'java.lang.IllegalArgumentException: field expansion matches too many fields, limit: 1024, got: 1050'
- rules: [es.too_many_clauses]
  log: reason":"The number of terms [70000] used in the Terms Query request has exceeded the allowed maximum of [65536].
- rules: [es.transport_disconnected]
  source: https://github.com/opensearch-project/OpenSearch/issues/4874
  log: |-
    [INFO ][o.o.c.s.MasterService] [n1] node-left[{d4}{192.0.2.1:9300}{dir} reason: disconnected], term: 3
    [INFO ][o.o.c.s.MasterService] [n1] node-left[{d4}{192.0.2.1:9300}{dir} reason: disconnected], term: 3
    [INFO ][o.o.c.s.MasterService] [n1] node-left[{d4}{192.0.2.1:9300}{dir} reason: disconnected], term: 3
    [INFO ][o.o.c.s.MasterService] [n1] node-left[{d4}{192.0.2.1:9300}{dir} reason: disconnected], term: 3
    [INFO ][o.o.c.s.MasterService] [n1] node-left[{d4}{192.0.2.1:9300}{dir} reason: disconnected], term: 3
    [INFO ][o.o.c.s.MasterService] [n1] node-left[{d4}{192.0.2.1:9300}{dir} reason: disconnected], term: 3
- rules: [es.transport_handling_slow]
  log: '[WARN ][o.e.c.n.ThreadWatchdog] [n1] the following threads are active but did not make progress in the preceding [5s]: [elasticsearch[n1][transport_worker][T#1]]'
- rules: [es.trying_create_too_many_buckets]
  source: https://github.com/opensearch-project/observability/issues/21
  log: 'org.elasticsearch.search.aggregations.MultiBucketConsumerService$TooManyBucketsException: Trying to create too many buckets. Must be less than or equal to: [10000] but was [10001]. This limit can be set by changing the [search.max_buckets] cluster level'
- rules: [es.unable_create_temporary_keystore]
  log: |-
    Exception in thread "main" BootstrapException: unable to create temporary keystore at [/etc/elasticsearch/elasticsearch.keystore.tmp]
    Likely root cause: java.nio.file.AccessDeniedException: /etc/elasticsearch/elasticsearch.keystore.tmp
- rules: [es.unable_create_temporary_keystore]
  source: https://github.com/swimlane/elk-tls-docker/issues/32
  log: 'Exception in thread "main" org.elasticsearch.bootstrap.BootstrapException: org.elasticsearch.cli.UserException: will not overwrite keystore at [/usr/share/elasticsearch/config/elasticsearch.keystore], because this incurs changing the file owner'
- rules: [es.unable_create_temporary_keystore]
  source: https://github.com/dokku/dokku-elasticsearch/issues/149
  log: 'ERROR: unable to create temporary keystore at [/usr/share/elasticsearch/config/elasticsearch.keystore.tmp], write permissions required for [/usr/share/elasticsearch/config] or run [elasticsearch-keystore upgrade]'
- rules: [es.unable_find_client_name]
  log: '{"error":{"type":"settings_exception","reason":"Invalid azure client settings with name [default]"}}'
- rules: [es.unable_find_client_name]
  log: '{"type" : "sdk_client_exception", "reason" : "sdk_client_exception: The requested metadata is not found at http://192.0.2.1/latest/meta-data/iam/security-credentials/"}'
- rules: [es.unable_send_audit_log]
  log: '[ERROR][o.o.s.a.s.ExternalOpenSearchSink] [n1] Unable to send audit log {"a":1} to one of these servers: [audit:9200]'
- rules: [es.unauthorized]
  source: https://github.com/logstash-plugins/logstash-output-elasticsearch/pull/571
  log: '[ERROR][logstash.outputs.elasticsearch] Got a bad response code from server, but this code is not considered retryable. Request will be dropped {:code=>403, :response_body=>"{\"error\":{\"root_cause\":[{\"type\":\"security_exception\",\"reason\":\"action [indices:data/write/bulk] is unauthorized for user [x]\"}]'
- rules: [es.unauthorized]
  source: https://github.com/opensearch-project/security/issues/186
  log: '[2019-12-20T12:10:08,754][INFO ][c.a.o.s.p.PrivilegesEvaluator] [opendistro-client] No index-level perm match for User [name=test, roles=[test], requestedTenant=null] Resolved [aliases=[*], indices=[*], allIndices=[*]] [Action [indices:monitor/settings/get]]'
- rules: [es.unauthorized]
  source: https://repost.aws/knowledge-center/opensearch-manual-snapshot-error
  log: 'reason": "no permissions for [cluster:admin/repository/put] and User [name=arn:aws:iam::012345678912:user/username, backend_roles=[], requestedTenant=null'
- rules: [es.underlying_file_changed_external]
  source: https://github.com/elastic/elasticsearch/issues/105619
  log: |-
    ERROR fatal exception while booting Elasticsearch
    org.apache.lucene.store.AlreadyClosedException: Underlying file changed by an external force at 2024-02-19T12:02:08Z, (lock=NativeFSLock(path=/data/elasticsearch/node.lock))
- rules: [es.underlying_file_changed_external]
  source: https://github.com/irods/contrib/issues/39
  log: '[2024-05-09T18:37:12,243][ERROR][o.e.b.Elasticsearch      ] [elk] fatal exception while booting Elasticsearchorg.apache.lucene.store.AlreadyClosedException: Underlying file changed by an external force at 2024-05-09T18:37:12Z,'
- rules: [es.underlying_file_changed_external]
  source: https://github.com/elastic/elasticsearch/issues/53553
  log: |-
    [2020-03-13T20:49:55,626][ERROR][o.e.b.ElasticsearchUncaughtExceptionHandler] [h2] fatal error in thread [elasticsearch[h2][refresh][T#2]], exiting
    java.lang.AssertionError: Unexpected AlreadyClosedException
    Caused by: org.apache.lucene.store.AlreadyClosedException: Underlying file changed by an external force at 2020-03-13T12:49:54Z
- rules: [es.unexplained_exit]
  source: https://github.com/opensearch-project/OpenSearch/issues/3962
  log: |-
    [2022-07-20T17:51:36,145][ERROR][o.o.b.OpenSearchUncaughtExceptionHandler] [m-3] fatal error in thread [opensearch[m-3][search][T#8]], exiting
    java.lang.AssertionError: unexpected higher total ops [15]
- rules: [es.unexplained_exit]
  log: |-
    [2022-07-13T07:47:49,123][ERROR][o.o.b.OpenSearchUncaughtExceptionHandler] [m-2] uncaught exception in thread [main]
    org.opensearch.bootstrap.StartupException: java.lang.IllegalStateException: nobody knows this one
- rules: [es.unknown_endpoint]
  source: https://github.com/apache/skywalking/issues/2282
  log: ERROR [] - Unable to parse response body for Response{requestLine=PUT /all_p75_hour?master_timeout=30s&timeout=30s HTTP/1.1, host=host1://127.0.0.1:9200, response=HTTP/1.1 200 OK}
- rules: [es.unknown_endpoint]
  source: https://github.com/Smile-SA/elasticsuite/issues/262
  log: No handler found for uri [/magento2_default_catalog_product_20161222_125729] and method [POST]
- rules: [es.unknown_repository_type]
  source: https://github.com/elastic/elasticsearch/issues/46766
  log: 'reason" : "[my_backup1] repository type [azure] does not exist'
- rules: [es.unknown_setting_at_start]
  source: https://github.com/elastic/cloud-on-k8s/issues/8632
  log: |-
    uncaught exception in thread [main]
    org.opensearch.bootstrap.StartupException: java.lang.IllegalArgumentException: unknown setting [readiness.port] please check
- rules: [es.unknown_setting_at_start]
  source: https://github.com/wazuh/wazuh-indexer/issues/505
  log: |-
    [ERROR][o.e.b.Elasticsearch] [n] fatal exception while booting Elasticsearch
    java.lang.IllegalArgumentException: unknown setting [OpenSearchnode.master] please check
- rules: [es.unknown_setting_at_start]
  log: |-
    [2025-11-22T03:16:42,610][ERROR][o.e.b.Elasticsearch      ] [n] fatal exception while booting Elasticsearch
    java.lang.IllegalArgumentException: unknown setting [xpack.x] please check that any required plugins are installed
- rules: [es.unsafe_memory_access_operation]
  log: |-
    [2022-07-20T17:51:36,145][ERROR][o.o.b.OpenSearchUncaughtExceptionHandler] [m-3] fatal error in thread [opensearch[m-3][search][T#8]], exiting
    java.lang.InternalError: a fault occurred in a recent unsafe memory access operation in compiled Java code
- rules: [es.unsupported_jvm]
  log: '[1]: JVM is using the serial collector but should not be for the best performance; either it''s the default for the VM [OpenJDK 64-Bit Server VM] or -XX:+UseSerialGC was explicitly specified'
- rules: [es.unsupported_jvm]
  log: '[1]: OnOutOfMemoryError [kill -9 %p] requires forking but is prevented by system call filters ([bootstrap.system_call_filter=true]); upgrade to at least Java 8u92 and use ExitOnOutOfMemoryError'
- rules: [es.unsupported_version]
  log: |-
    [2026-01-29T09:56:10,100][WARN ][o.o.t.TcpTransport       ] [n1] exception caught on transport layer [Netty4TcpChannel{localAddress=/192.0.2.1:9300, remoteAddress=/192.0.2.2:40112}], closing connection
    java.lang.IllegalArgumentException: Version id 7170099 must contain OpenSearch mask
- rules: [es.unsupported_version]
  source: https://github.com/elastic/elasticsearch/issues/26134
  log: |-
    [2017-06-27T17:08:18,336][WARN ][o.e.x.s.t.n.SecurityNetty4Transport] [n] exception caught on transport layer [[id: 0xa3, L:/127.0.0.1:9300 - R:/127.0.0.1:55950]], closing connection
    java.lang.IllegalStateException: Received message from unsupported version: [2.0.0] minimal compatible version is: [5.0.0]
- rules: [es.update_non_dynamic_settings]
  log: 'reason": "Can''t update non dynamic settings [[index.analysis.analyzer.a.type]] for open indices [[logs/x'
- rules: [es.violates_pod_security]
  log: 'pods "es-0" is forbidden: violates PodSecurity "baseline:latest": forbidden sysctls (vm.max_map_count)'
- rules: [es.violates_pod_security]
  log: 'create Pod es-master-0 in StatefulSet es-master failed error: pods "es-master-0" is forbidden: violates PodSecurity "restricted:latest": privileged (container "configure-sysctl" must not set securityContext.privileged=true)'
- rules: [es.violates_pod_security]
  log: 'pods "elasticsearch-master-0" is forbidden: unable to validate against any security context constraint: [spec.initContainers[0].securityContext.privileged: Invalid value: true: Privileged containers are not allowed]'
- rules: [es.volume_not_resizable]
  log: 'spec.nodeSet[0].volumeClaimTemplates: Invalid value: volume claim templates can only have their storage requests increased, if the storage class allows volume expansion. Any other change is forbidden'
- rules: [es.voting_config_exclusions_request]
  log: 'reason" : "timed out waiting for removal of nodes; if nodes should not be removed, set waitForRemoval to false. [{n1'
- rules: [es.waits_for_election, es.master_checks_failed, es.disk_slow]
  source: https://github.com/opensearch-project/OpenSearch/issues/11721
  log: |-
    [2023-12-30T16:08:47,486][WARN ][o.o.m.f.FsHealthService  ] [cold01] health check of [/usr/share/opensearch/data/nodes/0] took [11405ms] which is above the warn threshold of [5s]
    [2023-12-30T16:09:53,189][WARN ][o.o.m.f.FsHealthService  ] [cold01] health check of [/usr/share/opensearch/data/nodes/0] took [5803ms] which is above the warn threshold of [5s]
    [2023-12-30T16:10:12,859][INFO ][o.o.c.c.Coordinator      ] [cold01] cluster-manager node [{master03}{9jX}{Lza}{192.0.2.1}{192.0.2.1:9300}{mr}{a=true}] failed, restarting discovery
    org.opensearch.OpenSearchException: node [{master03}{9jX}{Lza}{192.0.2.1}{192.0.2.1:9300}{mr}{a=true}] failed [3] consecutive checks
    [2023-12-30T16:10:22,860][WARN ][o.o.c.c.ClusterFormationFailureHelper] [cold01] cluster-manager not discovered yet: have discovered [{cold01}{OBI}{-Mh}{192.0.2.2}{192.0.2.2:9300}{dr}{temp=cold}, {master03}{9jX}{x}{192.0.2.1}{192.0.2.1:9300}{mr}{a=true}];
- rules: [es.waits_for_initial_masters]
  log: '[2023-02-18T12:24:38,810][WARN ][o.o.c.c.ClusterFormationFailureHelper] [my-first-cluster-masters-0] cluster-manager not discovered yet, this node has not previously joined a bootstrapped cluster, and this node must discover cluster-manager-eligible nodes'
- rules: [es.wrong_password]
  source: https://github.com/elastic/kibana/issues/49061
  log: '[fatal][root] { [security_exception] failed to authenticate user [kibana], with { header={ WWW-Authenticate="Basic realm=\"security\"'
- rules: [es.wrong_password]
  log: unable to authenticate user [kibana_system] for REST request [/_nodes?filter_path=nodes.*.version]
- rules: [es.wrong_password]
  log: '[WARN ][o.e.x.s.a.RealmsAuthenticator] [es1] Authentication to realm default_native failed - Password authentication failed for app'
- rules: [jvm.full_gc]
  log: |-
    2027-01-08T13:06:14.872+0000: [Full GC (Allocation Failure)  40960K->38146K(40960K), 9.0056877 secs]
    2027-01-08T13:06:14.872+0000: [Full GC (Allocation Failure)  40960K->38146K(40960K), 9.0056877 secs]
    2027-01-08T13:06:14.872+0000: [Full GC (Allocation Failure)  40960K->38146K(40960K), 9.0056877 secs]
- rules: [jvm.full_gc]
  log: |-
    [Full GC (Ergonomics) [PSYoungGen: 1526K->0K(11776K)] [ParOldGen: 18784K->19950K(27648K)]
    [Full GC (Ergonomics) [PSYoungGen: 1526K->0K(11776K)] [ParOldGen: 18784K->19950K(27648K)]
    [Full GC (Ergonomics) [PSYoungGen: 1526K->0K(11776K)] [ParOldGen: 18784K->19950K(27648K)]
- rules: [jvm.heap_too_small]
  log: Too small maximum heap
- rules: [jvm.heap_unavailable]
  log: 'OpenJDK 64-Bit Server VM warning: INFO: os::commit_memory(0x00000000c5330000, 986513408, 0) failed; error=''Cannot allocate memory'' (errno=12)'
- rules: [jvm.wrong_java_version]
  log: '- RuntimeException[Java version: 1.7.0_51 suffers from critical bug https://host1.example.com/browse/JDK-8024830 which can cause data corruption.'
- rules: [jvm.wrong_java_version]
  log: could not find java in JAVA_HOME at /usr/lib/jvm/java-8/bin/java
- rules: [jvm.wrong_java_version]
  log: Unrecognized VM option 'UseConcMarkSweepGC'
- rules: [jvm.wrong_java_version]
  log: the minimum required Java version is 11; your Java version from [/usr/lib/jvm/java-8] does not meet this requirement
- rules: [object_store.bucket_missing]
  source: https://github.com/elastic/elasticsearch/issues/47270
  log: '[2014-10-14 20:42:24,679][WARN ][snapshots] [r:s] failed to finalize snapshot; storage_exception: The specified account does not exist.'
- rules: [object_store.bucket_missing]
  log: 'com.amazonaws.services.s3.model.AmazonS3Exception: The specified bucket does not exist (Service: Amazon S3; Status Code: 404; Error Code: NoSuchBucket; Request ID: x)'
- rules: [os.disk_full]
  log: 'ERROR java.io.IOException: No space left on device \d'
- rules: [os.disk_full]
  log: '{"level": "WARN", "message": "flood stage disk watermark [95%] exceeded on [n] java.io.IOException: No space left on device'
- rules: [os.killed]
  log: 'elasticsearch.service: Main process exited, code=killed, status=9/KILL'
- rules: [os.stopped]
  log: |-
    systemd[1]: elasticsearch.service: Main process exited, code=exited, status=143/n/a
    systemd[1]: elasticsearch.service: Failed with result 'exit-code'.
- rules: [os.too_many_open_files]
  log: 'java.nio.file.FileSystemException: /data/0/_2vr.fdx: Too many open files'
- rules: [tls.client_certificate_missing]
  log: 'io.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException: Empty client certificate chain'
