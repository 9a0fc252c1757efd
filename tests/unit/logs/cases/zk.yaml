# Log excerpts, each with the IDs of the rules (or of the subsystem) that it must select.
# `source` says where a real excerpt was published. Host names, addresses, realms and users are replaced.
- rules: []
  log: |-
    /conf/java.env: line 1: syntax error
    INFO Reading configuration from: /conf/zoo.cfg
    INFO Reading configuration from: /conf/zoo.cfg
- rules: []
  log: |-
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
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
- rules: [jvm.invalid_option]
  log: |-
    Invalid maximum heap size: -Xmx2gb
    Error: Could not create the Java Virtual Machine.
- rules: [os.disk_failed]
  log: 'java.io.IOException: Read-only file system'
- rules: [os.stopped]
  log: |-
    Reading configuration from
    systemd[1]: x.service: Main process exited, code=exited, status=143/n/a
    systemd[1]: x.service: Failed with result 'exit-code'.
- rules: [os.too_many_open_files]
  log: 'java.nio.file.FileSystemException: /data/0/_2vr.fdx: Too many open files'
- rules: [tls.certificate_expired, zk.unsuccessful_handshake_session]
  source: https://github.com/apache/pulsar-helm-chart/issues/285
  log: |-
    ERROR org.apache.zookeeper.server.NettyServerCnxnFactory - Unsuccessful handshake with session 0x0

    io.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException: Received fatal alert: certificate_expired
- rules: [tls.certificate_expired, zk.unsuccessful_handshake_session]
  log: |-
    ERROR org.apache.zookeeper.server.NettyServerCnxnFactory - Unsuccessful handshake with session 0x0
    io.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException: Received fatal alert: certificate_expired
- rules: [zk.application_session_expired]
  source: https://github.com/apache/spark/pull/26598
  log: 'ERROR Master: Leadership has been revoked -- master shutting down.'
- rules: [zk.application_session_expired, zk.hbase_paused]
  source: https://xgugeng.com/post/regionserver-stops-after-full-gc/
  log: |-
    WARN util.Sleeper: We slept 79874ms instead of 3000ms
    YouAreDeadException: Server REPORT rejected; currently processing node2,60020,1 as dead server
- rules: [zk.application_session_expired, zk.zk_client_disconnected]
  source: https://jianshu.com/p/471ffa9182b7
  log: |-
    ABORTING region server node2: regionserver:60020-0x35f received expired from ZooKeeper, aborting
    KeeperException$SessionExpiredException: KeeperErrorCode = Session expired
- rules: [zk.bookie_cookie_mismatch]
  source: https://github.com/apache/bookkeeper/issues/3306
  log: ERROR LegacyCookieValidation - Cookie for this bookie is not stored in metadata store. Bookie failing to come up
- rules: [zk.broker_id_registered]
  source: https://www.mail-archive.com/kafka-users@incubator.apache.org/msg00215.html
  log: 'INFO conflict in /brokers/ids/0 data: 192.0.2.1-1317681202194:192.0.2.1:9092 stored data: 192.0.2.1-1317268078266:192.0.2.1:9092'
- rules: [zk.broker_id_registered]
  log: KeeperErrorCode = NodeExists for /brokers/ids/1
- rules: [zk.clickhouse_metadata_missing]
  source: https://github.com/ClickHouse/ClickHouse/issues/50425
  log: 'Code: 242. Table is in readonly mode since table metadata was not found in zookeeper: replica_path=/clickhouse/a'
- rules: [zk.clickhouse_metadata_missing]
  source: https://github.com/ClickHouse/ClickHouse/issues/47879
  log: 'Couldn''t start replication (table will be in readonly mode): Transaction failed (No node): Op #0, path: /clickhouse/a/is_active.'
- rules: [zk.clickhouse_readonly]
  source: https://github.com/ClickHouse/ClickHouse/issues/43106
  log: 'DB::Exception: Table is in readonly mode (zookeeper path: /clickhouse/tables/02-03/t)'
- rules: [zk.client_connects_to_wildcard, zk.connection_refused]
  source: https://github.com/apache/curator/issues/904
  log: |-
    INFO o.a.zookeeper.ClientCnxn - Opening socket connection to server 0.0.0.0/0.0.0.0:22181
    WARN o.a.zookeeper.ClientCnxn - Session 0x15a1 for server null, unexpected error, closing socket connection and attempting reconnect
    java.net.ConnectException: Connection refused
- rules: [zk.client_sasl_misconfigured]
  source: https://github.com/coheigea/testcases/issues/15
  log: ERROR SASL authentication failed using login context 'Client'. (org.apache.zookeeper.client.ZooKeeperSaslClient)
- rules: [zk.client_tries_ipv6_address, zk.not_heard_server]
  source: https://github.com/apache/zookeeper/pull/448
  log: |-
    INFO  [main-SendThread(host1:2181):ClientCnxn$SendThread@1035] - Opening socket connection to server host1/2001:638:700:1062:0:0:1:60:2181.
    WARN  [main-SendThread(host1:2181):ClientCnxn$SendThread@1111] - Client session timed out, have not heard from server in 15011ms for sessionid 0x0
- rules: [zk.client_zxid_ahead]
  log: INFO Refusing session request for client /192.0.2.1:5 as it has seen zxid 0x900000091 our last is 0x1d
- rules: [zk.config_missing]
  source: https://github.com/wurstmeister/kafka-docker/issues/583
  log: |-
    sed: can't read /opt/zookeeper-3.4.13/conf/log4j.properties: No such file or directory
    Invalid config, exiting abnormally
- rules: [zk.connection_refused]
  log: '2020-01-01 10:00:00,000:1(0x7f):ZOO_ERROR@handle_socket_error_msg@1697: Socket [192.0.2.1:2181] zk retcode=-4, errno=111(Connection refused): server refused to accept the client'
- rules: [zk.connection_refused]
  source: https://github.com/tachiyomiorg/tachiyomi-extensions/issues/2364
  log: 'INFO Socket error occurred: 192.0.2.1/192.0.2.1:2181: Connection refused (org.apache.zookeeper.ClientCnxn)'
- rules: [zk.could_not_find_leader_id]
  log: WARN Ignoring notification for non-cluster member sid 4 from sid 2
- rules: [zk.data_corrupt]
  source: https://github.com/SigNoz/signoz/issues/9846
  log: 'IOException: Transaction log: /data/version-2/log.1 has invalid magic number 0 != 1514884167'
- rules: [zk.data_corrupt]
  log: |-
    ERROR Unexpected exception, exiting abnormally
    IOException: Not able to find valid snapshots in /d
- rules: [zk.data_corrupt]
  log: |-
    ERROR [main:ZooKeeperServerMain@83] - Unexpected exception, exiting abnormally
    java.io.IOException: CRC check failed
- rules: [zk.data_dir_missing]
  log: 'DatadirException: Missing data directory /d, automatic data directory creation is disabled'
- rules: [zk.data_dirs_swapped]
  source: https://github.com/31z4/zookeeper-docker/issues/32
  log: 'o.a.z.s.p.FileTxnSnapLog$SnapDirContentCheckException: Snapshot directory has log files.'
- rules: [zk.data_file_truncated]
  log: |-
    ERROR [main:ZooKeeperServerMain@83] - Unexpected exception, exiting abnormally
    java.io.EOFException
- rules: [zk.directories_not_writable]
  source: https://github.com/TOSIT-IO/tdp-collection/issues/957
  log: 'DatadirException: Cannot write to data directory /var/lib/zookeeper/version-2'
- rules: [zk.directories_not_writable]
  source: https://github.com/confluentinc/kafka-images/issues/127
  log: Command [/usr/local/bin/dub path /etc/kafka/ writable] FAILED !
- rules: [zk.directories_not_writable]
  source: https://github.com/bitnami/bitnami-docker-kafka/issues/59
  log: 'Error executing ''postInstallation'': EACCES: permission denied, open ''/bitnami/.restored'''
- rules: [zk.directories_not_writable]
  source: https://github.com/Altinity/clickhouse-operator/issues/1167
  log: failed to change ownership of '/conf/logback.xml' from 501 to zookeeper
- rules: [zk.directories_not_writable]
  log: 'java.nio.file.AccessDeniedException: /data/version-2/currentEpoch.tmp'
- rules: [zk.directories_not_writable, zk.no_quorum_defined_config]
  source: https://github.com/openshift/origin/issues/3920
  log: |-
    run.sh: line 7: /opt/zookeeper/conf/zoo.cfg: Permission denied
    INFO Reading configuration from: zoo.cfg
    WARN Either no config or no quorum defined in config, running
- rules: [zk.dynamic_config_missing]
  log: |-
    ERROR Invalid config, exiting abnormally
    FileNotFoundException: /c.dynamic.1 (No such file or directory)
- rules: [zk.election_port_refused]
  log: |-
    WARN Cannot open channel to 1 at election address /192.0.2.1:5888
    java.net.ConnectException: Connection refused
- rules: [zk.epoch_file_stale]
  log: 'java.io.IOException: Found null in /data/version-2/currentEpoch'
- rules: [zk.epoch_file_stale, zk.peer_unresolved]
  log: |-
    2026-09-25 09:20:00,096 [myid:] - ERROR [main:QuorumPeerMain@89] - IllegalArgumentException: myid file is missing
    2026-09-25 09:25:42,001 [myid:1] - INFO  [main:QuorumPeerConfig@117] - Reading configuration from: /conf/zoo.cfg
    2026-09-25 09:25:42,096 [myid:1] - WARN  [T-3:Quorum@401] - Cannot open channel to 2 at election address host1:3888
    java.net.UnknownHostException: host1
    2026-09-25 09:30:00,096 [myid:1] - ERROR [main:QuorumPeer@955] - Unable to load database on disk
    java.io.IOException: The current epoch, 4, is older than the last zxid, 21474836481
- rules: [zk.exec_format_error]
  log: 'exec /docker-entrypoint.sh: exec format error'
- rules: [zk.exit_without_reason]
  source: https://github.com/sleighzy/ansible-zookeeper/issues/23
  log: start request repeated too quickly for zookeeper.service
- rules: [zk.exit_without_reason]
  log: Starting zookeeper ... FAILED TO START
- rules: [zk.exit_without_reason]
  source: https://github.com/aleonsan/ansible-kafka/issues/4
  log: 'systemd[1]: Unit zookeeper.service entered failed state.'
- rules: [zk.exit_without_reason]
  source: https://github.com/deric/puppet-zookeeper/issues/53
  log: 'Execution of ''/sbin/start zookeeper'' returned 1: start: Job failed to start'
- rules: [zk.exit_without_reason]
  source: https://github.com/bitnami/vms/issues/930
  log: level=warning msg="zookeeper was unmonitored after 5 failed tries"
- rules: [zk.exit_without_reason]
  log: |-
    systemd[1]: zookeeper.service: Main process exited, code=exited, status=143/n/a
    systemd[1]: Starting Zookeeper...
    zkServer.sh[970]: Starting zookeeper ... FAILED TO START
- rules: [zk.exit_without_reason]
  log: |-
    zookeeper.service: Main process exited, code=exited, status=143/n/a
    Starting zookeeper ... FAILED TO START
- rules: [zk.exit_without_reason]
  log: |-
    zookeeper.service: Main process exited, code=exited, status=143/n/a
    zookeeper.service: Start request repeated too quickly.
- rules: [zk.failed_sasl_authenticate]
  log: WARN User 'kafka' not found in list of DIGEST-MD5 authenticateable users.
- rules: [zk.failed_sasl_authenticate]
  log: WARN Closing client connection due to server requires client SASL authenticaiton,but client SASL authentication has failed
- rules: [zk.fatal_alert_handshake_failure]
  log: 'io.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException: Received fatal alert: handshake_failure'
- rules: [zk.fatal_alert_handshake_failure, zk.received_fatal_alert]
  log: |-
    io.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException: Received fatal alert: protocol_version
    io.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException: Received fatal alert: unknown_ca
    io.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException: Received fatal alert: protocol_version
    io.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException: Received fatal alert: unknown_ca
- rules: [zk.follower_timed_out]
  log: "ERROR Unexpected exception in LearnerHandler: \njava.net.SocketTimeoutException: Read timed out"
- rules: [zk.got_user_level_keeper]
  log: INFO Got user-level KeeperException when processing sessionid:0x1 type:create Error:KeeperErrorCode = NoNode for /a
- rules: [zk.hbase_embedded_port_in_use]
  log: 'java.io.IOException: Could not start ZK at requested port of 2181.  ZK was started at port: 2182.'
- rules: [zk.hbase_znode_missing]
  log: ERROR The node /hbase is not in ZooKeeper. It should have been written by the master. Check the value configured in 'zookeeper.znode.parent'.
- rules: [zk.hbase_znode_missing]
  source: https://github.com/hortonworks-spark/shc/issues/150
  log: 'ERROR ConnectionManager$HConnectionImplementation: The node /hbase is not in ZooKeeper. It should have been written by the master.'
- rules: [zk.hbase_znode_missing]
  source: https://github.com/apache/hugegraph/issues/1010
  log: 'KeeperException$NoNodeException: KeeperErrorCode = NoNode for /hbsae/hbaseid'
- rules: [zk.hbase_znode_missing]
  source: https://github.com/kairosdb/kairosdb/issues/48
  log: ERROR [HBaseClient.java:2860] - The znode for the -ROOT- region doesn't exist!
- rules: [zk.invalid_config]
  source: https://github.com/evertrue/zookeeper-cookbook/issues/171
  log: |-
    ERROR Invalid config, exiting abnormally
    ConfigException: Error processing /conf/zoo.cfg
    Caused by: java.lang.IllegalArgumentException: initLimit is not set
    Invalid config, exiting abnormally
- rules: [zk.invalid_config]
  source: https://github.com/confluentinc/cp-docker-images/issues/142
  log: |-
    ERROR Invalid config, exiting abnormally
    ConfigException: Error processing /conf/zoo.cfg
    Caused by: java.lang.NumberFormatException: For input string: "5)"
    Invalid config, exiting abnormally
- rules: [zk.invalid_config]
  source: https://github.com/pravega/zookeeper-operator/issues/548
  log: |-
    ERROR Invalid config, exiting abnormally
    ConfigException: Error processing /conf/zoo.cfg
    Caused by: java.lang.IllegalArgumentException: standaloneEnabled = false then number of participants
- rules: [zk.jaas_file_invalid]
  log: ERROR No JAAS configuration section named 'Server' was found in '/conf/jaas.conf'.
- rules: [zk.keeper_error_code_directory_not_empty]
  log: KeeperErrorCode = Directory not empty for /app
- rules: [zk.keeper_error_code_invalid_acl]
  log: 'KeeperException$InvalidACLException: KeeperErrorCode = InvalidACL for /config'
- rules: [zk.keeper_error_code_no_auth]
  log: 'panic: zk: not authenticated'
- rules: [zk.keeper_error_code_no_auth]
  source: https://github.com/apache/zookeeper/pull/1404
  log: 'Authentication is not valid : /node_01'
- rules: [zk.keeper_error_code_no_auth]
  log: 'KeeperException$NoAuthException: KeeperErrorCode = NoAuth for /stats'
- rules: [zk.keeper_error_code_no_children_ephemerals]
  log: KeeperErrorCode = NoChildrenForEphemerals for /app/a
- rules: [zk.keeper_error_code_node_exists]
  log: kazoo.exceptions.NodeExistsError
- rules: [zk.keeper_error_code_session_moved]
  log: 'Coordination::Exception: Session moved to another server, so operation is ignored'
- rules: [zk.kerberos_server_unknown]
  source: https://blog.gitcode.com/4625361db28e510463ce53316ac55b81.html
  log: 'SASL(-1): Server zookeeper/192.0.2.1@EXAMPLE.COM not found in Kerberos database'
- rules: [zk.leader_bind_failed]
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/9217
  log: |-
    Couldn't bind to host1.example.com/<unresolved>:2888
    SocketException: Unresolved address
- rules: [zk.leader_bind_failed]
  source: https://github.com/pravega/zookeeper-operator/issues/251
  log: 'java.io.IOException: Leader failed to initialize any of the following sockets: [a:2888]'
- rules: [zk.leader_port_unreachable]
  log: |-
    WARN Unexpected exception, tries=3, remaining init limit=16995, connecting to zk-1/192.0.2.1:2888
    java.net.ConnectException: Connection refused
- rules: [zk.less_than_accepted_epoch]
  log: |-
    FATAL Exception when following the leader
    java.io.IOException: Error: Epoch of leader is lower
- rules: [zk.likely_server_closed_socket]
  log: INFO Unable to read additional data from server sessionid 0x0, likely server has closed socket
- rules: [zk.likely_server_closed_socket]
  source: https://github.com/ClickHouse/ClickHouse/issues/18227
  log: 'Code: 33, e.displayText() = DB::Exception: Cannot read all data. Bytes read: 0. Bytes expected: 4.: while receiving handshake from ZooKeeper'
- rules: [zk.likely_server_closed_socket]
  source: https://github.com/ClickHouse/ClickHouse/issues/60848
  log: 'Keeper server rejected the connection during the handshake. Possibly it''s overloaded: while receiving handshake from ZooKeeper.'
- rules: [zk.likely_server_closed_socket]
  source: https://github.com/TencentBlueKing/bk-cmdb/issues/1147
  log: 'Authentication failed: read tcp 127.0.0.1:46764->127.0.0.1:2181: read: connection reset by peer'
- rules: [zk.likely_server_closed_socket, zk.no_server_reachable]
  source: https://github.com/ClickHouse/ClickHouse/issues/18227
  log: |-
    Coordination::Exception: All connection tries failed while connecting to ZooKeeper. nodes: 192.0.2.1:2181
    Code: 33 Cannot read all data. Bytes read: 0. Bytes expected: 4.: while receiving handshake from ZooKeeper
- rules: [zk.likely_server_closed_socket, zk.no_server_reachable]
  source: https://github.com/ClickHouse/ClickHouse/issues/3824
  log: |-
    Coordination::Exception: All connection tries failed while connecting to ZooKeeper. Addresses: 192.0.2.1:2181
    Code: 210 Connection reset by peer: while reading from socket (192.0.2.1:2181): while receiving handshake from ZooKeeper
- rules: [zk.malformed_connection_url]
  log: 'java.lang.IllegalArgumentException: A HostProvider may not be empty!'
- rules: [zk.malformed_connection_url, zk.no_server_reachable]
  source: https://github.com/rayokota/hgraphdb/issues/6
  log: |-
    WARN Possibly transient ZooKeeper, exception=KeeperErrorCode = OperationTimeout

    java.net.UnknownHostException: [192.0.2.1: invalid IPv6 address
- rules: [zk.malformed_connection_url, zk.no_server_reachable]
  log: |-
    WARN Possibly transient ZooKeeper, exception=KeeperErrorCode = OperationTimeout
    java.net.UnknownHostException: [192.0.2.1: invalid IPv6 address
- rules: [zk.new_config_event_received]
  log: 'INFO New config event received: {server.1=zk-0.zk:2888:3888:participant;0.0.0.0:2181, version=0}'
- rules: [zk.no_node]
  log: 'KeeperException$NoNodeException: KeeperErrorCode = NoNode for /kafka/brokers/ids'
- rules: [zk.no_node]
  log: 'kazoo.exceptions.NoNodeError: ((), {})'
- rules: [zk.no_node]
  source: https://github.com/alibaba/canal/issues/1327
  log: NoNode for /otter/canal/destinations/test/cluster
- rules: [zk.no_node]
  source: https://github.com/enigmo/rsolr-cloud/issues/5
  log: 'ZK::Exceptions::NoNode: inputs: {:path=>"/live_nodes"}'
- rules: [zk.no_server_reachable]
  source: https://github.com/jcustenborder/kafka-connect-solr/issues/33
  log: 'SolrException: java.util.concurrent.TimeoutException: Could not connect to ZooKeeper zk:2181/author within 15000 ms'
- rules: [zk.no_server_reachable]
  source: https://github.com/ClickHouse/ClickHouse/issues/13074
  log: 'Coordination::Exception: All connection tries failed while connecting to ZooKeeper. Addresses: 192.0.2.1:2181'
- rules: [zk.no_server_reachable]
  source: https://github.com/apache/dubbo/issues/8709
  log: 'java.lang.IllegalStateException: zookeeper not connected'
- rules: [zk.no_server_reachable]
  source: https://github.com/apache/dubbo/issues/12552
  log: 'java.lang.IllegalStateException: failed to connect to zookeeper server'
- rules: [zk.no_server_reachable]
  source: https://github.com/pinpoint-apm/pinpoint/issues/6568
  log: 'ERROR zookeeper.RecoverableZooKeeper: ZooKeeper exists failed after 4 attempts'
- rules: [zk.no_server_reachable]
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/1392
  log: 'ZooKeeperClientTimeoutException: Timed out waiting for connection while in state: CONNECTING'
- rules: [zk.no_server_reachable]
  source: https://github.com/apache/pinot/issues/10378
  log: 'ZkTimeoutException: Unable to connect to zookeeper server within timeout: 60000'
- rules: [zk.no_server_reachable]
  source: https://github.com/apache/helix/issues/3101
  log: 'ZkTimeoutException: Waiting to be connected to ZK server has timed out.'
- rules: [zk.no_server_reachable]
  source: https://github.com/apache/shardingsphere-elasticjob/issues/1779
  log: 'KeeperException$OperationTimeoutException: KeeperErrorCode = OperationTimeout'
- rules: [zk.no_server_reachable]
  source: https://support.clockspring.net/support/solutions/articles/150000228481
  log: WARN CuratorLeaderElectionManager Unable to determine the Elected Leader for role 'Cluster Coordinator'; assuming no leader has been elected
- rules: [zk.no_server_reachable]
  source: https://github.com/ClickHouse/ClickHouse/issues/18227
  log: 'DB::Exception: Cannot use any of provided ZooKeeper nodes. (KEEPER_EXCEPTION)'
- rules: [zk.not_attempt_authenticate_using_sasl]
  log: 'No JAAS configuration section named ''Client'' was found in specified JAAS configuration file: ''x'''
- rules: [zk.not_heard_server]
  source: https://github.com/ClickHouse/ClickHouse/issues/71326
  log: 'Code: 999. Coordination::Exception: Coordination error: Operation timeout. (KEEPER_EXCEPTION)'
- rules: [zk.not_heard_server]
  source: https://github.com/xogoodnow/Clickhouse_Cluster/issues/4
  log: 'Code: 209. Timeout exceeded while reading from socket (192.0.2.1:9281, 10000 ms): while receiving handshake from ZooKeeper.'
- rules: [zk.not_heard_server]
  log: WARN Client session timed out, have not heard from server in 34816ms
- rules: [zk.not_ssl_tls_record, zk.unsuccessful_handshake_session]
  source: https://github.com/cruise-control-for-kafka/cruise-control/issues/1741
  log: |-
    ERROR Unsuccessful handshake with session 0x0 (org.apache.zookeeper.server.NettyServerCnxnFactory) [nioEventLoopGroup-7-2]
    io.netty.handler.codec.DecoderException: io.netty.handler.ssl.NotSslRecordException: not an SSL/TLS record: 0000002d00
- rules: [zk.notification_time_out]
  source: https://github.com/bitnami/bitnami-docker-zookeeper/issues/29
  log: |-
    INFO Notification time out: 6400
    INFO Notification time out: 12800
- rules: [zk.peer_disconnected]
  source: https://github.com/bitnami/charts/issues/8538
  log: "ERROR Unexpected exception in LearnerHandler: \njava.io.EOFException"
- rules: [zk.peer_disconnected]
  log: |-
    WARN [RecvWorker:2:QuorumCnxManager$RecvWorker@1402] - Connection broken for id 2, my id = 0
    java.io.EOFException: null
    WARN [QuorumPeer[myid=0]:Follower@128] - Exception when following the leader
    java.io.EOFException: null
- rules: [zk.peer_disconnected]
  source: https://github.com/istio/istio/issues/19280
  log: |-
    2019-11-27 15:23:31,970 [myid:2] - WARN  [RecvWorker:1:QuorumCnxManager$RecvWorker@1148] - Connection broken for id 1, my id = 2, error =
    java.io.EOFException
- rules: [zk.peer_disconnected]
  log: |-
    WARN Interrupting SendWorker thread from RecvWorker. sid: 2. myId: 3
    WARN Interrupted while waiting for message on queue
    java.lang.InterruptedException: null
    WARN Send worker leaving thread id 2 my id = 3
- rules: [zk.peer_hostname_mismatch]
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/3441
  log: |-
    ERROR Failed to verify hostname: host1.example.com (ZKTrustManager) [zk-1:3888]
    javax.net.ssl.SSLHandshakeException: java.security.cert.CertificateException: Failed to verify both host address and host name
- rules: [zk.peer_hostname_mismatch]
  log: |-
    WARN Cannot open channel to 2 at election address zk-2/192.0.2.1:3888
    javax.net.ssl.SSLHandshakeException: No subject alternative DNS name matching zk-2 found.
    	at java.base/sun.security.ssl.Alert.createSSLException(Alert.java:131)
- rules: [zk.peer_hostname_mismatch]
  source: https://github.com/116davinder/zookeeper-cluster-ansible/pull/10
  log: 'SSLPeerUnverifiedException: Certificate for <192.0.2.1> doesn''t match any of the subject alternative names'
- rules: [zk.peer_hostname_mismatch]
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/3099
  log: |-
    WARN Exception reading or writing challenge: {} (org.apache.zookeeper.server.quorum.QuorumCnxManager)
    javax.net.ssl.SSLException: Connection has been shutdown: javax.net.ssl.SSLHandshakeException: java.security.cert.CertificateException: Failed to verify both host address and host name
- rules: [zk.probe_on_quorum_port]
  log: ERROR Initial message parsing error! (org.apache.zookeeper.server.quorum.QuorumCnxManager)
- rules: [zk.problem_starting_admin_server]
  log: |-
    WARN Problem starting AdminServer
    org.apache.zookeeper.server.admin.AdminServer$AdminServerException: Problem starting AdminServer on address 0.0.0.0, port 8080 and command URL /commands
- rules: [zk.problem_starting_admin_server]
  log: |-
    WARN org.apache.zookeeper.server.quorum.QuorumPeer - Problem starting AdminServer
    org.apache.zookeeper.server.admin.AdminServer$AdminServerException: Problem starting AdminServer on address 0.0.0.0, port 8080 and command URL /commands
    Caused by: java.net.BindException: Address already in use
- rules: [zk.problem_starting_admin_server]
  source: https://github.com/diennea/herddb/issues/535
  log: |-
    WARN Problem starting AdminServer
    AdminServer$AdminServerException: Problem starting AdminServer on address 0.0.0.0, port 8080 and command URL /commands
    Caused by: java.net.BindException: Address already in use
- rules: [zk.pthread_create_failed_eperm]
  log: '[warning][os,thread] Failed to start thread "GC Thread#0" - pthread_create failed (EPERM)'
- rules: [zk.received_fatal_alert]
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/8319
  log: |-
    io.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException: Received fatal alert: certificate_unknown
    	at java.base/sun.security.ssl.Alert.createSSLException(Alert.java:131)
    Caused by: javax.net.ssl.SSLHandshakeException: Received fatal alert: certificate_unknown
    	at java.base/sun.security.ssl.Alert.createSSLException(Alert.java:131)
- rules: [zk.response_too_large]
  log: 'IOException: Packet len4194310 is out of range!'
- rules: [zk.response_too_large]
  source: https://github.com/elkozmon/zoonavigator/issues/88
  log: |-
    java.io.IOException: Unreasonable length = 1972502
    	at org.apache.zookeeper.ClientCnxn$SendThread.readResponse(ClientCnxn.java:840)
- rules: [zk.response_too_large]
  log: 'java.io.IOException: Packet len4194378 is out of range!'
- rules: [zk.sasl_token_null]
  source: https://github.com/shafiquejamal/kafka-zookeeper-kerberos/issues/1
  log: 'SaslException: Error in authenticating: the quorum member''s saslToken is null.'
- rules: [zk.snapshot_incomplete]
  log: |-
    WARN problem reading snap file snapshot.1
    IOException: CRC corruption
- rules: [zk.snapshot_missing]
  source: https://github.com/OpenBMP/obmp-docker/issues/13
  log: |-
    Unexpected exception, exiting abnormally
    IOException: No snapshot found, but there are log entries.
- rules: [zk.solr_configset_missing]
  log: 'ERROR Specified config does not exist in ZooKeeper: techproducts'
- rules: [zk.solr_status_not_whitelisted]
  log: Could not execute mntr towards ZK host zk1:2181. Add this line to the 'zoo.cfg' configuration file on each zookeeper node
- rules: [zk.solr_updates_disabled]
  log: 'SolrException: Cannot talk to ZooKeeper - Updates are disabled.'
- rules: [zk.tls_on_plaintext_port]
  log: 'IOException: Len error. A message from /192.0.2.1:5 with advertised length of 369296128 is'
- rules: [zk.unable_read_additional_data_client]
  source: https://github.com/rawmind0/alpine-zk/issues/3
  log: 'EndOfStreamException: Unable to read additional data from client sessionid 0x0'
- rules: [zk.unable_read_additional_data_client]
  log: |-
    WARN Close of session 0x100002
    java.io.IOException: Connection reset by peer
- rules: [zk.unable_read_additional_data_client, zk.old_client_protocol]
  log: |-
    WARN Connection request from old client /127.0.0.1:54934; will be dropped if server is in r-o mode
    WARN Unable to read additional data from client sessionid 0x0, likely client has closed socket
- rules: [zk.unable_resolve_address]
  log: 'ERROR Unable to resolve address: host1.example.com:2181'
- rules: [zk.unable_resolve_address]
  source: https://github.com/helm/charts/issues/9701
  log: |-
    [main] ERROR io.confluent.admin.utils.ClusterStatus - Error while waiting for Zookeeper client to connect to the server [host1:2181].
    java.net.UnknownHostException: host1: Name or service not known
- rules: [zk.unable_resolve_address]
  log: 'ZOO_ERROR@resolve_hosts@700: could not resolve zk-1.zk'
- rules: [zk.unable_resolve_address]
  source: https://github.com/confluentinc/confluent-kubernetes-examples/issues/132
  log: 'java.lang.IllegalArgumentException: Unable to canonicalize address host1.example.com:2181 because it''s not resolvable'
- rules: [zk.unable_resolve_address]
  log: '2020/01/01 10:00:00 Failed to connect to zk-1:2181: dial tcp: lookup zk-1 on 192.0.2.1:53: no such host'
- rules: [zk.unexplained_exit]
  source: https://github.com/apache/zookeeper/pull/1774
  log: |-
    ERROR Severe unrecoverable error, from thread : SyncThread:2
    NullPointerException
- rules: [zk.unexplained_exit]
  log: |-
    ERROR Severe unrecoverable error, from thread : SyncThread:1
    java.lang.IllegalStateException: x
- rules: [zk.unexplained_exit]
  source: https://github.com/evertrue/zookeeper-cookbook/issues/171
  log: |-
    ERROR Unexpected exception, exiting abnormally
    ConfigException: Error processing /conf/zoo.cfg
    Caused by: java.lang.IllegalArgumentException: initLimit is not set
    Unexpected exception, exiting abnormally
- rules: [zk.unexplained_exit]
  source: https://github.com/confluentinc/cp-docker-images/issues/142
  log: |-
    ERROR Unexpected exception, exiting abnormally
    ConfigException: Error processing /conf/zoo.cfg
    Caused by: java.lang.NumberFormatException: For input string: "5)"
    Unexpected exception, exiting abnormally
- rules: [zk.unit_invalid]
  source: https://github.com/GoogleCloudDataproc/initialization-actions/issues/285
  log: Job for zookeeper-server.service failed because of unavailable resources or another system error.
- rules: [zk.zk_client_disconnected]
  source: https://github.com/dCache/dcache/issues/7564
  log: |-
    Session 0x10041c40b758d24 for server zk1/192.0.2.1:2181, Closing socket connection. Attempting reconnect except it is a SessionExpiredException.
    org.apache.zookeeper.ClientCnxn$SessionExpiredException: Unable to reconnect to ZooKeeper service, session 0x10041c40b758d24 has expired
- rules: [zk.zk_client_disconnected]
  log: '2020/01/01 10:00:00 zk: could not connect to a server'
- rules: [zk.zk_client_disconnected]
  log: 'WARNING:kazoo.client:Connection dropped: socket connection broken'
- rules: [zk.zk_client_disconnected]
  log: WARN This client just lost it's session with ZooKeeper, closing it.
- rules: [zk.zk_client_disconnected]
  source: https://github.com/ClickHouse/ClickHouse/issues/904
  log: 'zkutil::KeeperException: invalid zhandle state, path: /clickhouse/tables/1/a/replicas/1/log_pointer'
- rules: [zk.zk_client_disconnected]
  source: https://github.com/cetic/helm-nifi/issues/2
  log: Failed to obtain value from ZooKeeper for component with ID b440 with exception code CONNECTIONLOSS
- rules: [zk.zk_client_disconnected]
  source: https://github.com/apache/pulsar/issues/16140
  log: |-
    WARN AbstractZkLedgerManager - Conditional update ledger metadata failed: SESSIONEXPIRED
    BKException$ZKException: Error while using ZooKeeper
- rules: [zk.zk_client_disconnected]
  source: https://github.com/apache/pulsar/issues/24487
  log: ERROR metadata.impl.ZKSessionWatcher - ZooKeeper session expired
- rules: [zk.zk_client_disconnected]
  source: https://github.com/apache/pulsar/pull/17909
  log: WARN ZKSessionWatcher - ZooKeeper client is disconnected. Waiting to reconnect, time remaining = 22.245 seconds
- rules: [zk.zk_client_disconnected]
  source: https://github.com/apache/flink/pull/9158
  log: WARN ZooKeeperLeaderElectionService - Connection to ZooKeeper suspended. The contender no longer participates in the leader election.
- rules: [zk.zk_client_disconnected]
  source: https://github.com/apache/helix/issues/2951
  log: 'WARN [ZKHelixManager] KeeperState:Expired, SessionId: 10071459e8408e9'
- rules: [zk.zk_client_disconnected]
  source: https://github.com/apache/accumulo/issues/1994
  log: 'WARN : Saw (possibly) transient exception communicating with ZooKeeper'
- rules: [zk.zk_client_disconnected]
  source: https://github.com/apache/curator/issues/827
  log: 'IllegalMonitorStateException: You do not own the lock: /clusters/a'
- rules: [zk.zk_client_disconnected]
  log: INFO [ZooKeeperClient Kafka server] Session expired. (kafka.zookeeper.ZooKeeperClient)
- rules: [zk.zk_client_disconnected]
  source: https://github.com/samuel/go-zookeeper/issues/121
  log: 'Authentication failed: read tcp 192.0.2.1:43854->192.0.2.2:2181: i/o timeout'
- rules: [zk.zk_client_disconnected]
  source: https://github.com/hybox/aws/issues/166
  log: root-error-class=org.apache.zookeeper.KeeperException$ConnectionLossException},msg=Could not load collection from ZK
- rules: [zk.zk_client_disconnected]
  source: https://github.com/dotnet/orleans/issues/1917
  log: Exception of type 'org.apache.zookeeper.KeeperException+ConnectionLossException' was thrown.
- rules: [zk.zk_client_disconnected]
  source: https://github.com/apache/pulsar/issues/16140
  log: 'WARN  org.apache.bookkeeper.meta.AbstractZkLedgerManager - Conditional update ledger metadata failed: SESSIONEXPIRED'
- rules: [zk.zk_client_disconnected]
  source: https://github.com/apache/pulsar/pull/17909
  log: WARN  org.apache.pulsar.metadata.impl.ZKSessionWatcher - ZooKeeper client is disconnected. Waiting to reconnect, time remaining = 22.2 seconds
- rules: [zk.zk_client_disconnected]
  log: 'INFO ZKRMStateStore: Maxed out ZK retries. Giving up!'
- rules: [zk.zookeeper_server_not_running]
  source: https://github.com/streamnative/pulsar/issues/2699
  log: |-
    java.lang.NullPointerException: null
    	at org.apache.zookeeper.server.NettyServerCnxnFactory$CnxnChannelHandler.channelActive(N.java:258)
