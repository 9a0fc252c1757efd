# Log excerpts, each with the IDs of the rules (or of the subsystem) that it must select.
# `source` says where a real excerpt was published. Host names, addresses, realms and users are replaced.
- rules: []
  log: |-
    [2022-03-11 10:54:15,355] INFO Registered kafka:type=kafka.Log4jController MBean (kafka.utils.Log4jControllerRegistration$)
    [2022-03-11 10:54:17,449] INFO Attempting recovery for all logs in /bitnami/kafka/data since no clean shutdown file was found (kafka.log.LogManager)
    [2022-03-11 10:54:17,462] INFO Starting log cleanup with a period of 300000 ms. (kafka.log.LogManager)
    [2022-03-11 10:54:17,653] INFO [kafka-log-cleaner-thread-0]: Starting (kafka.log.LogCleaner)
    [2022-03-11 10:54:18,426] INFO [TransactionCoordinator id=0] Starting up. (kafka.coordinator.transaction.TransactionCoordinator)
    [2022-03-11 10:54:18,900] INFO [KafkaServer id=0] started (kafka.server.KafkaServer)
- rules: []
  log: |-
    [2022-03-11 10:54:15,355] INFO Registered kafka:type=kafka.Log4jController MBean (kafka.utils.Log4jControllerRegistration$)
    [2022-03-11 10:54:17,449] INFO Attempting recovery for all logs in /bitnami/kafka/data since no clean shutdown file was found (kafka.log.LogManager)
    [2022-03-11 10:54:17,462] INFO Starting log cleanup with a period of 300000 ms. (kafka.log.LogManager)
    [2022-03-11 10:54:17,653] INFO [kafka-log-cleaner-thread-0]: Starting (kafka.log.LogCleaner)
    [2023-08-07 13:06:13,542] INFO [MetadataLoader 0] initializeNewPublishers: the loader is still catching up because we still don't know the high water mark yet. (org.apache.kafka.image.loader.MetadataLoader)
    [2023-05-16 09:37:06,100] INFO [KafkaRaftServer nodeId=0] Kafka Server started (kafka.server.KafkaRaftServer)
- rules: []
  log: INFO kafka:type=kafka.Log4jController
- rules: []
  log: kafka:type=kafka.Log4jController
- rules: []
  log: |-
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
- rules: []
  log: |-
    INFO Registered kafka:type=kafka.Log4jController MBean
    INFO Terminating process due to signal SIGTERM
    INFO Registered kafka:type=kafka.Log4jController MBean
- rules: []
  log: |-
    INFO Registered kafka:type=kafka.Log4jController MBean
    java.net.BindException: Address already in use
    INFO Registered kafka:type=kafka.Log4jController MBean
- rules: []
  log: 'INFO [QuorumController id=2] x: NotControllerException. The active controller appears to be node 1.'
- rules: []
  log: |-
    INFO Creating topic __consumer_offsets with configuration {cleanup.policy=compact}
    INFO Creating topic __consumer_offsets with configuration {cleanup.policy=compact}
- rules: []
  log: INFO Finished loading offsets and group metadata from __consumer_offsets-1 in 59999 milliseconds for epoch 6
- rules: []
  log: 'java.nio.file.NoSuchFileException: /data/t-0.49834f-delete/leader-epoch-checkpoint.tmp'
- rules: []
  log: 'java.nio.file.NoSuchFileException: /data/__cluster_metadata-0/00000000000000000001-0000000001.checkpoint'
- rules: []
  log: 'java.net.SocketException: Transport endpoint is not connected'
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
- rules: [jvm.out_of_memory]
  log: 'FATAL java.lang.OutOfMemoryError: Java heap space'
- rules: [kafka.advertised_address_unreachable]
  source: https://github.com/confluentinc/kafka-images/issues/191
  log: '%3|FAIL|rdkafka#consumer-1| host1.example.com:9092/0: Failed to resolve ''host1.example.com:9092'': No such host is known.'
- rules: [kafka.append_rejected]
  log: |-
    ERROR [ReplicaManager broker=1] Error processing append operation on partition t-0 (kafka.server.ReplicaManager)
    org.apache.kafka.common.errors.CorruptRecordException: Record is corrupt (stored crc = 1) in topic partition t-0.
- rules: [kafka.authorizer_class_invalid]
  log: |-
    ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)
    java.lang.ClassNotFoundException: kafka.security.auth.SimpleAclAuthorizer
- rules: [kafka.authorizer_not_ready]
  log: org.apache.kafka.common.errors.AuthorizerNotReadyException
- rules: [kafka.below_high_watermark]
  log: WARN [ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Truncating t-0 to offset 2051 below high watermark 2391
- rules: [kafka.below_high_watermark]
  log: 'WARN [OfflinePartitionLeaderSelector]: No broker in ISR is alive for [t,0]. Elect leader 1 from live brokers 1. There''s potential data loss.'
- rules: [kafka.bootstrap_unreachable]
  log: 'WARN [Consumer clientId=x] Bootstrap broker kafka:9092 (id: -1 rack: null) disconnected (NetworkClient)'
- rules: [kafka.bootstrap_unreachable]
  log: '[main] ERROR ClusterStatus - Expected 1 brokers but found only 0. Trying to query Kafka for metadata again ...'
- rules: [kafka.broker_id_registered]
  source: https://github.com/wurstmeister/kafka-docker/issues/660
  log: |-
    ERROR Error while creating ephemeral at /brokers/ids/0, node already exists and owner '72058047193481216' does not match current session '72058053053317120' (kafka.zk.KafkaZkClient$CheckedEphemeral)
    [2023-04-12 10:40:29,818] ERROR [KafkaServer id=2] Fatal error during KafkaServer startup. Prepare to shutdown (kafka.server.KafkaServer)
    org.apache.zookeeper.KeeperException$NodeExistsException: KeeperErrorCode = NodeExists
- rules: [kafka.brokers_down]
  source: https://github.com/confluentinc/librdkafka/issues/3090
  log: '%7 2020/09/24 18:20:12 (Local: All broker connections are down): 3/3 brokers are down'
- rules: [kafka.cleaner_buffer_too_small]
  log: |-
    ERROR [kafka-log-cleaner-thread-0], Error due to  (kafka.log.LogCleaner)
    java.lang.IllegalArgumentException: requirement failed: Attempt to append to a full offset map.
- rules: [kafka.client_skips_sasl]
  source: https://github.com/testcontainers/testcontainers-java/issues/6423
  log: |-
    [2022-03-11 10:54:15,355] INFO Registered kafka:type=kafka.Log4jController MBean (kafka.utils.Log4jControllerRegistration$)
    [2022-03-11 10:54:17,449] INFO Attempting recovery for all logs in /bitnami/kafka/data since no clean shutdown file was found (kafka.log.LogManager)
    [2022-03-11 10:54:17,462] INFO Starting log cleanup with a period of 300000 ms. (kafka.log.LogManager)
    [2022-03-11 10:54:17,653] INFO [kafka-log-cleaner-thread-0]: Starting (kafka.log.LogCleaner)
    [2023-08-07 13:06:13,542] INFO [MetadataLoader 0] initializeNewPublishers: the loader is still catching up because we still don't know the high water mark yet. (org.apache.kafka.image.loader.MetadataLoader)
    [2023-05-16 09:37:06,100] INFO [KafkaRaftServer nodeId=0] Kafka Server started (kafka.server.KafkaRaftServer)
    INFO [SocketServer listenerType=ZK_BROKER, nodeId=1] Failed authentication with /192.0.2.1 (Unexpected Kafka request of type METADATA during SASL handshake.) (org.apache.kafka.common.network.Selector)
- rules: [kafka.client_too_new]
  log: 'org.apache.kafka.common.errors.InvalidRequestException: Error getting request for apiKey: METADATA, apiVersion: 9'
- rules: [kafka.closing_socket_connection]
  source: https://github.com/AutoMQ/automq/issues/2303
  log: 'java.lang.IllegalStateException: Attempt to retrieve channel for which there is no connection.'
- rules: [kafka.corrupt_record]
  source: https://keren.link/2020/10/30/kafka-nightmare-replication-issues-on-freebsd-2018/
  log: ERROR [ReplicaFetcherThread-0-1], Found invalid messages during fetch for partition [telemetry,0] offset 100 error Record is corrupt (stored crc = 3580880396, computed crc = 1701403171)
- rules: [kafka.corrupt_record]
  log: |-
    ERROR [ReplicaFetcher replicaId=1, leaderId=2, fetcherId=0] Found invalid messages during fetch for partition t-0 offset 100 (kafka.server.ReplicaFetcherThread)
    org.apache.kafka.common.errors.CorruptRecordException: Record size 0 is less than the minimum
- rules: [kafka.corrupt_record]
  log: 'org.apache.kafka.common.KafkaException: Received exception when fetching the next record from t-0. If needed, please seek past the record to continue consumption.'
- rules: [kafka.decompression_failed]
  log: |-
    ERROR [ReplicaManager broker=1] Error processing append operation on partition t-0 (kafka.server.ReplicaManager)
    org.apache.kafka.common.KafkaException: Failed to decompress record stream
- rules: [kafka.error_during_controlled_shutdown]
  log: ERROR [BrokerServer id=1] Timed out waiting for the controller to approve controlled shutdown
- rules: [kafka.invalid_config]
  source: https://github.com/bitnami/charts/issues/9782
  log: |-
    [2024-06-17 04:55:46,504] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)
    org.apache.kafka.common.config.ConfigException: Missing required configuration `zookeeper.connect` which has no default value.
- rules: [kafka.invalid_receive_size]
  log: |-
    [2022-03-11 10:54:15,355] INFO Registered kafka:type=kafka.Log4jController MBean (kafka.utils.Log4jControllerRegistration$)
    [2022-03-11 10:54:17,449] INFO Attempting recovery for all logs in /bitnami/kafka/data since no clean shutdown file was found (kafka.log.LogManager)
    [2022-03-11 10:54:17,462] INFO Starting log cleanup with a period of 300000 ms. (kafka.log.LogManager)
    [2022-03-11 10:54:17,653] INFO [kafka-log-cleaner-thread-0]: Starting (kafka.log.LogCleaner)
    [2023-08-07 13:06:13,542] INFO [MetadataLoader 0] initializeNewPublishers: the loader is still catching up because we still don't know the high water mark yet. (org.apache.kafka.image.loader.MetadataLoader)
    [2023-05-16 09:37:06,100] INFO [KafkaRaftServer nodeId=0] Kafka Server started (kafka.server.KafkaRaftServer)
    WARN [SocketServer brokerId=0] Unexpected error from /192.0.2.1; closing connection (Selector)
    org.apache.kafka.common.network.InvalidReceiveException: Invalid receive (size = 369295616 larger than 104857600)
- rules: [kafka.javaagent_failed]
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/7443
  log: |-
    Exception in thread "main" java.lang.reflect.InvocationTargetException
    Caused by: java.lang.NullPointerException
    *** java.lang.instrument ASSERTION FAILED ***: "!errorOutstanding"
- rules: [kafka.log_dir_failed]
  log: |-
    [2022-03-11 10:54:15,355] INFO Registered kafka:type=kafka.Log4jController MBean (kafka.utils.Log4jControllerRegistration$)
    [2022-03-11 10:54:17,449] INFO Attempting recovery for all logs in /bitnami/kafka/data since no clean shutdown file was found (kafka.log.LogManager)
    [2022-03-11 10:54:17,462] INFO Starting log cleanup with a period of 300000 ms. (kafka.log.LogManager)
    [2022-03-11 10:54:17,653] INFO [kafka-log-cleaner-thread-0]: Starting (kafka.log.LogCleaner)
    [2023-08-07 13:06:13,542] INFO [MetadataLoader 0] initializeNewPublishers: the loader is still catching up because we still don't know the high water mark yet. (org.apache.kafka.image.loader.MetadataLoader)
    [2023-05-16 09:37:06,100] INFO [KafkaRaftServer nodeId=0] Kafka Server started (kafka.server.KafkaRaftServer)
    WARN Stopping serving logs in dir /data2 (kafka.log.LogManager)
- rules: [kafka.log_truncation_not_allowed]
  log: FATAL [ReplicaFetcherThread-0-1], Halting because log truncation is not allowed for topic t, Current leader 1's latest offset 5 is less than replica 2's latest offset 9
- rules: [kafka.log_truncation_not_allowed]
  log: FATAL Exiting because log truncation is not allowed for partition t-0
- rules: [kafka.map_failed]
  source: https://github.com/jcustenborder/kafka-connect-transform-xml/issues/48
  log: |-
    Error while appending records to LoadTestingTopic in dir /broder/log (LogDirFailureChannel) kafka-1  | java.io.IOException: Map failed
    	at java.base/sun.nio.ch.FileChannelImpl.map(FileChannelImpl.java:1016) kafka-1  | Caused by: java.lang.OutOfMemoryError: Map failed
- rules: [kafka.mapped_write_failed]
  log: |-
    # A fatal error has been detected by the Java Runtime Environment:
    #
    #  SIGBUS (0x7) at pc=0x00007f, pid=1, tid=9
- rules: [kafka.meta_properties_inconsistent]
  log: 'Exception in thread "main" java.lang.RuntimeException: Duplicate directory ID x found. It was the ID of /a, but also of /b'
- rules: [kafka.metadata_log_corrupt]
  source: https://github.com/bitnami/charts/issues/29167
  log: |-
    ERROR Encountered fatal fault: Unable to apply TopicRecord record at offset 163 on standby controller (org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)
    java.lang.RuntimeException: Found duplicate TopicRecord for __consumer_offsets with a different ID than before.
- rules: [kafka.newer_broker_protocol]
  log: 'org.apache.kafka.common.errors.UnsupportedVersionException: Received request api key FETCH with version 17 which is not enabled'
- rules: [kafka.no_cipher_suites_common, kafka.tls_handshake_failed]
  log: |-
    ERROR [Controller id=1] Connection to node 1 (c1/192.0.2.1:9093) failed authentication due to: SSL handshake failed
    SSLException: no cipher suites in common
- rules: [kafka.no_entry_found_connection]
  source: https://github.com/Yolean/kubernetes-kafka/issues/238
  log: |-
    java.lang.IllegalStateException: No entry found for connection 0

    java.lang.IllegalStateException: No entry found for connection 0

    java.lang.IllegalStateException: No entry found for connection 0
- rules: [kafka.node_id_mismatch]
  source: https://github.com/Yolean/kubernetes-kafka/issues/212
  log: |-
    [2023-04-12 10:40:29,818] ERROR [KafkaServer id=2] Fatal error during KafkaServer startup. Prepare to shutdown (kafka.server.KafkaServer)
    kafka.common.InconsistentBrokerIdException: Configured broker.id 1 doesn't match stored broker.id 0 in meta.properties. If you intend to create a new broker, you should remove all data
- rules: [kafka.node_id_mismatch]
  log: |-
    [2024-06-17 04:55:46,504] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)
    java.lang.RuntimeException: Stored node id 3 doesn't match previous node id 2 in /data/meta.properties. If you moved your data
- rules: [kafka.not_coordinator]
  source: https://github.com/confluentinc/librdkafka/issues/2944
  log: '%7|1592858385.754|JOINGROUP|rdkafka#consumer-1| [thrd:main]: JoinGroup response: GenerationId -1, 0 members in group: Broker: Not coordinator'
- rules: [kafka.not_formatted]
  source: https://github.com/itboon/kafka-helm/issues/13
  log: '[2024-06-17 04:55:46,504] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$) kafka-1  | java.lang.RuntimeException: No readable meta.properties files found.'
- rules: [kafka.not_formatted]
  log: 'RuntimeException: No readable meta.properties files found.'
- rules: [kafka.offset_out_of_range]
  source: https://github.com/Aiven-Open/tiered-storage-for-apache-kafka/issues/663
  log: INFO [Consumer clientId=c] Fetch position FetchPosition{offset=5} is out of range for partition t-0, resetting offset
- rules: [kafka.offset_out_of_range]
  source: https://github.com/LGouellec/streamiz/issues/215
  log: 'meta-topic [0]: offset reset (at offset 2, broker 1001) to BEGINNING: fetch failed: Broker: Offset out of range'
- rules: [kafka.offset_out_of_range]
  source: https://github.com/bsm/sarama-cluster/issues/270
  log: 'kafka server: The requested offset is outside the range of offsets maintained by the server for the given topic'
- rules: [kafka.offsets_topic_recreated]
  log: |-
    INFO [QuorumController id=3] CreateTopics result(s): CreatableTopic(name='__consumer_offsets', numPartitions=50): SUCCESS
    INFO [QuorumController id=3] CreateTopics result(s): CreatableTopic(name='__consumer_offsets', numPartitions=50): SUCCESS
    INFO [QuorumController id=3] CreateTopics result(s): CreatableTopic(name='__consumer_offsets', numPartitions=50): SUCCESS
- rules: [kafka.partition_uncleanable]
  log: |-
    ERROR [kafka-log-cleaner-thread-0], Error due to  (kafka.log.LogCleaner)
    java.lang.IllegalStateException: Compaction failed
- rules: [kafka.peer_unavailable]
  log: WARN [RaftManager id=4] Connection to node -2 (host1/192.0.2.1:9093) could not be established. Node may not be available.
- rules: [kafka.peer_unavailable]
  log: 'java.io.IOException: Connection to host1.example.com:9092 (id: 1 rack: eu-1a) failed.'
- rules: [kafka.peer_unavailable]
  log: 'java.io.IOException: Connection to kafka-1:9092 (id: 1 rack: null isFenced: false) failed.'
- rules: [kafka.peer_unavailable]
  log: WARN Connection to node 1 (kafka-1/192.0.2.1:9092) could not be established. Node may not be available.
- rules: [kafka.peer_unresolved]
  log: |-
    [2022-03-11 10:54:15,355] INFO Registered kafka:type=kafka.Log4jController MBean (kafka.utils.Log4jControllerRegistration$)
    [2022-03-11 10:54:17,449] INFO Attempting recovery for all logs in /bitnami/kafka/data since no clean shutdown file was found (kafka.log.LogManager)
    [2022-03-11 10:54:17,462] INFO Starting log cleanup with a period of 300000 ms. (kafka.log.LogManager)
    [2022-03-11 10:54:17,653] INFO [kafka-log-cleaner-thread-0]: Starting (kafka.log.LogCleaner)
    [2023-08-07 13:06:13,542] INFO [MetadataLoader 0] initializeNewPublishers: the loader is still catching up because we still don't know the high water mark yet. (org.apache.kafka.image.loader.MetadataLoader)
    [2023-05-16 09:37:06,100] INFO [KafkaRaftServer nodeId=0] Kafka Server started (kafka.server.KafkaRaftServer)
    WARN [RaftManager id=0] Error connecting to node host1:9093 (id: 1 rack: null) (NetworkClient)
    java.net.UnknownHostException: host1
- rules: [kafka.permission_denied]
  log: Command [/usr/local/bin/dub path /var/lib/kafka/data writable] FAILED !
- rules: [kafka.rebuilding_index]
  log: |-
    WARN Found a corrupted index file due to requirement failed: Corrupt index found, rebuilding index...
    INFO Starting log cleanup with a period of 300000 ms.
- rules: [kafka.release_older_than_metadata]
  source: https://github.com/bitnami/charts/issues/18004
  log: '[2024-06-17 04:55:46,504] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$) kafka-1  | java.lang.IllegalArgumentException: No MetadataVersion with metadata version 11'
- rules: [kafka.release_older_than_metadata]
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/10735
  log: |-
    ERROR Encountered fatal fault: Unable to apply FeatureLevelRecord record at offset 1609 on standby controller (org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)
    java.lang.RuntimeException: Tried to apply FeatureLevelRecord FeatureLevelRecord(name='metadata.version', featureLevel=20), but this controller only supports versions 1-19
- rules: [kafka.repeated_elections]
  source: https://github.com/sentry-kubernetes/charts/issues/1714
  log: INFO [RaftManager id=1] Election has timed out, backing off for 1000ms before becoming a candidate again
- rules: [kafka.repeated_elections]
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/11605
  log: INFO [RaftManager id=4] Election timed out before receiving sufficient vote responses to become candidate.
- rules: [kafka.repeated_elections]
  log: |-
    INFO [KafkaRaftServer nodeId=0] Kafka Server started (kafka.server.KafkaRaftServer)
    INFO [RaftManager id=0] Completed transition to Unattached(epoch=0, voters=[0, 1, 2]) (QuorumState)
    INFO [RaftManager id=0] Completed transition to Unattached(epoch=1, voters=[0, 1, 2]) (QuorumState)
    INFO [RaftManager id=0] Completed transition to Unattached(epoch=2, voters=[0, 1, 2]) (QuorumState)
    INFO [RaftManager id=0] Completed transition to Unattached(epoch=3, voters=[0, 1, 2]) (QuorumState)
- rules: [kafka.replica_fetcher_failed]
  log: |-
    ERROR [ReplicaFetcherThread-0-2], Error due to  (kafka.server.ReplicaFetcherThread)
    kafka.common.KafkaException: error processing data for partition [t,0] offset 5
- rules: [kafka.replica_fetcher_failed]
  log: |-
    ERROR [ReplicaFetcherThread-0-1], Error due to  (kafka.server.ReplicaFetcherThread)
    java.lang.NullPointerException
- rules: [kafka.replica_fetcher_failed]
  source: https://github.com/apache/kafka/pull/11294
  log: |-
    [2022-03-11 10:54:15,355] INFO Registered kafka:type=kafka.Log4jController MBean (kafka.utils.Log4jControllerRegistration$)
    [2022-03-11 10:54:17,449] INFO Attempting recovery for all logs in /bitnami/kafka/data since no clean shutdown file was found (kafka.log.LogManager)
    [2022-03-11 10:54:17,462] INFO Starting log cleanup with a period of 300000 ms. (kafka.log.LogManager)
    [2022-03-11 10:54:17,653] INFO [kafka-log-cleaner-thread-0]: Starting (kafka.log.LogCleaner)
    [2023-08-07 13:06:13,542] INFO [MetadataLoader 0] initializeNewPublishers: the loader is still catching up because we still don't know the high water mark yet. (org.apache.kafka.image.loader.MetadataLoader)
    [2023-05-16 09:37:06,100] INFO [KafkaRaftServer nodeId=0] Kafka Server started (kafka.server.KafkaRaftServer)
    ERROR [ReplicaFetcher replicaId=1, leaderId=2, fetcherId=0] Unexpected error occurred while processing data for partition __consumer_offsets-1 at offset 31727 (kafka.server.ReplicaFetcherThread)
- rules: [kafka.request_timeout]
  log: '%5|1598.1|REQTMOUT|rdkafka#producer-1| [thrd:k1:9092/1]: host1:9092/1: Timed out ProduceRequest in flight (after 60000ms)'
- rules: [kafka.segment_files_missing]
  log: |-
    java.nio.file.NoSuchFileException: /data/t-0/00000000000000000000.log
    INFO Stopping serving logs in dir /data (kafka.log.LogManager)
    ERROR Shutdown broker because all log dirs in /data have failed
- rules: [kafka.slow_coordinator_load]
  log: INFO [GroupCoordinator id=1] Finished loading of metadata from __consumer_offsets-0 with epoch 5 in 61000ms where 2ms was spent in the scheduler.
- rules: [kafka.stale_file_handle]
  log: |-
    java.nio.file.DirectoryNotEmptyException: /data/t-0.49834f-delete/.nfs0000001
    INFO Stopping serving logs in dir /data (kafka.log.LogManager)
    ERROR Shutdown broker because all log dirs in /data have failed
- rules: [kafka.stale_file_handle]
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/3794
  log: 'ERROR Disk error while locking directory /var/lib/kafka/data-0/kafka-log0 (kafka.server.LogDirFailureChannel) kafka-1  | java.io.IOException: No locks available'
- rules: [kafka.stale_group_coordinator]
  log: |-
    java.lang.IllegalArgumentException: Message format version for partition 0 not found
    java.lang.IllegalArgumentException: Message format version for partition 0 not found
    java.lang.IllegalArgumentException: Message format version for partition 0 not found
    java.lang.IllegalArgumentException: Message format version for partition 0 not found
    java.lang.IllegalArgumentException: Message format version for partition 0 not found
- rules: [kafka.stopped_during_startup]
  source: https://github.com/sentry-kubernetes/charts/issues/907
  log: '[2023-06-14 04:29:49,730] ERROR [KafkaServer id=2] Fatal error during KafkaServer shutdown. (kafka.server.KafkaServer) kafka-1  | java.lang.IllegalStateException: Kafka server is still starting up, cannot shut down!'
- rules: [kafka.tls_handshake_failed]
  log: 'ERROR [Controller id=1, targetBrokerId=1] Connection to node 1 (c1/192.0.2.1:9093) failed authentication due to: SSL handshake failed'
- rules: [kafka.tls_handshake_failed]
  log: |-
    [2022-03-11 10:54:15,355] INFO Registered kafka:type=kafka.Log4jController MBean (kafka.utils.Log4jControllerRegistration$)
    [2022-03-11 10:54:17,449] INFO Attempting recovery for all logs in /bitnami/kafka/data since no clean shutdown file was found (kafka.log.LogManager)
    [2022-03-11 10:54:17,462] INFO Starting log cleanup with a period of 300000 ms. (kafka.log.LogManager)
    [2022-03-11 10:54:17,653] INFO [kafka-log-cleaner-thread-0]: Starting (kafka.log.LogCleaner)
    [2023-08-07 13:06:13,542] INFO [MetadataLoader 0] initializeNewPublishers: the loader is still catching up because we still don't know the high water mark yet. (org.apache.kafka.image.loader.MetadataLoader)
    [2023-05-16 09:37:06,100] INFO [KafkaRaftServer nodeId=0] Kafka Server started (kafka.server.KafkaRaftServer)
    INFO [SocketServer brokerId=0] Failed authentication with /192.0.2.1 (SSL handshake failed) (Selector)
- rules: [kafka.too_few_brokers]
  log: |-
    [2022-03-11 10:54:15,355] INFO Registered kafka:type=kafka.Log4jController MBean (kafka.utils.Log4jControllerRegistration$)
    [2022-03-11 10:54:17,449] INFO Attempting recovery for all logs in /bitnami/kafka/data since no clean shutdown file was found (kafka.log.LogManager)
    [2022-03-11 10:54:17,462] INFO Starting log cleanup with a period of 300000 ms. (kafka.log.LogManager)
    [2022-03-11 10:54:17,653] INFO [kafka-log-cleaner-thread-0]: Starting (kafka.log.LogCleaner)
    [2023-08-07 13:06:13,542] INFO [MetadataLoader 0] initializeNewPublishers: the loader is still catching up because we still don't know the high water mark yet. (org.apache.kafka.image.loader.MetadataLoader)
    [2023-05-16 09:37:06,100] INFO [KafkaRaftServer nodeId=0] Kafka Server started (kafka.server.KafkaRaftServer)
    ERROR [KafkaApi-1] Number of alive brokers '1' does not meet the required replication factor '3' for the offsets topic (configured via 'offsets.topic.replication.factor').
- rules: [kafka.under_min_isr]
  log: |-
    [2022-03-11 10:54:15,355] INFO Registered kafka:type=kafka.Log4jController MBean (kafka.utils.Log4jControllerRegistration$)
    [2022-03-11 10:54:17,449] INFO Attempting recovery for all logs in /bitnami/kafka/data since no clean shutdown file was found (kafka.log.LogManager)
    [2022-03-11 10:54:17,462] INFO Starting log cleanup with a period of 300000 ms. (kafka.log.LogManager)
    [2022-03-11 10:54:17,653] INFO [kafka-log-cleaner-thread-0]: Starting (kafka.log.LogCleaner)
    [2023-08-07 13:06:13,542] INFO [MetadataLoader 0] initializeNewPublishers: the loader is still catching up because we still don't know the high water mark yet. (org.apache.kafka.image.loader.MetadataLoader)
    [2023-05-16 09:37:06,100] INFO [KafkaRaftServer nodeId=0] Kafka Server started (kafka.server.KafkaRaftServer)
    org.apache.kafka.common.errors.NotEnoughReplicasException: The size of the current ISR Set(1) is insufficient to satisfy the min.isr requirement of 2 for partition orders-3
- rules: [kafka.unknown_topic_partition]
  log: 'org.apache.kafka.common.errors.NotLeaderForPartitionException: This server is not the leader for that topic-partition.'
- rules: [kafka.unstable_offsets]
  source: https://github.com/twmb/franz-go/issues/581
  log: |-
    UNSTABLE_OFFSET_COMMIT: offsets are not stable
    UNSTABLE_OFFSET_COMMIT: offsets are not stable
    UNSTABLE_OFFSET_COMMIT: offsets are not stable
    UNSTABLE_OFFSET_COMMIT: offsets are not stable
    UNSTABLE_OFFSET_COMMIT: offsets are not stable
- rules: [kafka.unstable_offsets]
  source: https://github.com/redpanda-data/redpanda/issues/6423
  log: |-
    OffsetFetchResponse: pending [0] offset -1, metadata 0 byte(s): UNSTABLE_OFFSET_COMMIT
    OffsetFetchResponse: pending [0] offset -1, metadata 0 byte(s): UNSTABLE_OFFSET_COMMIT
    OffsetFetchResponse: pending [0] offset -1, metadata 0 byte(s): UNSTABLE_OFFSET_COMMIT
    OffsetFetchResponse: pending [0] offset -1, metadata 0 byte(s): UNSTABLE_OFFSET_COMMIT
    OffsetFetchResponse: pending [0] offset -1, metadata 0 byte(s): UNSTABLE_OFFSET_COMMIT
- rules: [kafka.windows_file_locked]
  log: 'java.nio.file.FileSystemException: C:\kafka\t-1\0.timeindex.cleaned: The process cannot access the file because it is being used by another process.'
- rules: [kafka.zookeeper_timeout]
  log: |-
    WARN Session 0x0 for server null, unexpected error, closing socket connection and attempting reconnect
    java.net.ConnectException: Connection refused
- rules: [kafka.zookeeper_timeout]
  source: https://devopsaitoolkit.com/blog/kafka-error-zookeeper-connectionloss/
  log: |-
    ERROR Error while creating ephemeral at /brokers/ids/3 (kafka.zk.KafkaZkClient)
    org.apache.zookeeper.KeeperException$ConnectionLossException: KeeperErrorCode = ConnectionLoss for /brokers/ids
- rules: [kafka.zookeeper_timeout, kafka.closing_socket_connection]
  log: |-
    INFO Client session timed out, have not heard from server in 7613ms for sessionid 0x20d9c3d684a0030
    WARN Attempting to send response via channel for which there is no open connection, connection id x
    WARN Attempting to send response via channel for which there is no open connection, connection id x
    WARN Attempting to send response via channel for which there is no open connection, connection id x
    WARN Attempting to send response via channel for which there is no open connection, connection id x
    WARN Attempting to send response via channel for which there is no open connection, connection id x
    WARN Attempting to send response via channel for which there is no open connection, connection id x
    WARN Attempting to send response via channel for which there is no open connection, connection id x
- rules: [kafka.zookeeper_unreachable]
  log: |-
    [2023-04-12 10:40:29,818] ERROR [KafkaServer id=2] Fatal error during KafkaServer startup. Prepare to shutdown (kafka.server.KafkaServer)
    kafka.zookeeper.ZooKeeperClientTimeoutException: Timed out waiting for connection while in state: CONNECTING
- rules: [kafka.zookeeper_unreachable]
  source: https://github.com/strimzi/strimzi-kafka-operator/issues/3703
  log: |-
    kafka.zookeeper.ZooKeeperClientTimeoutException: Timed out waiting for connection while in state: CONNECTING
    kafka.zookeeper.ZooKeeperClientTimeoutException: Timed out waiting for connection while in state: CONNECTING
    kafka.zookeeper.ZooKeeperClientTimeoutException: Timed out waiting for connection while in state: CONNECTING
    kafka.zookeeper.ZooKeeperClientTimeoutException: Timed out waiting for connection while in state: CONNECTING
    kafka.zookeeper.ZooKeeperClientTimeoutException: Timed out waiting for connection while in state: CONNECTING
- rules: [os.disk_full]
  log: 'java.io.IOException: There is not enough space on the disk'
- rules: [os.disk_full]
  source: https://github.com/getsentry/self-hosted/issues/3133
  log: |-
    java.io.IOException: No space left on device
    ERROR Shutdown broker because all log dirs in /var/lib/kafka/data have failed (kafka.log.LogManager)
- rules: [os.disk_full]
  source: https://github.com/getsentry/self-hosted/issues/3133
  log: |-
    ERROR Error while appending records to events-0 in dir /var/lib/kafka/data (LogDirFailureChannel) kafka-1  | java.io.IOException: No space left on device
    ERROR Shutdown broker because all log dirs in /var/lib/kafka/data have failed (kafka.log.LogManager)
- rules: [os.disk_full]
  log: 'java.io.IOException: No space left on device'
- rules: [os.killed]
  log: 'kafka.service: Main process exited, code=killed, status=9/KILL'
- rules: [os.killed]
  log: "      Reason: OOMKilled\n      Exit Code:    137"
- rules: [os.too_many_open_files]
  source: https://github.com/dCache/dcache/pull/4233
  log: 'ERROR Error while accepting connection (kafka.network.Acceptor) kafka-1  | java.io.IOException: Too many open files'
- rules: [os.too_many_open_files]
  log: 'java.nio.file.FileSystemException: /data/0/_2vr.fdx: Too many open files'
- rules: [tls.certificate_expired]
  log: |-
    ERROR [Controller id=1] Connection to node 1 (c1/192.0.2.1:9093) failed authentication due to: SSL handshake failed
    SSLException: PKIX path validation failed: java.security.cert.CertPathValidatorException: validity check failed
- rules: [tls.client_certificate_missing, kafka.tls_handshake_failed]
  log: |-
    ERROR [Controller id=1] Connection to node 1 (c1/192.0.2.1:9093) failed authentication due to: SSL handshake failed
    SSLException: Empty client certificate chain
