# Log excerpts, each with the IDs of the rules (or of the subsystem) that it must select.
# `source` says where a real excerpt was published. Host names, addresses, realms and users are replaced.
- rules: []
  log: 'INFO wait catalog to be ready. FE type: FOLLOWER. is ready: false'
- rules: []
  log: publish version successfully, txn_id=-2350
- rules: []
  log: |-
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
    [0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms
- rules: []
  log: 'INFO stream load tasks are committed successfully. txns: 7. time cost: 2 ms. data will be visible later.'
- rules: []
  log: 'INFO Table orders already exists but with different schema, will force replace, local table: a'
- rules: []
  log: I0101 01:01:01.1 1 thrift_rpc_helper.cpp:1] retrying call frontend service with new address=a
- rules: []
  log: 'W0101 01:01:01.1 1 status.h:1] meet error status: [E-6007]'
- rules: []
  log: W0301 10:00:00.1 7 tablet.cpp:1] pick rowsets failed. res=-2000
- rules: []
  log: I0101 01:01:01.1 1 daemon.cpp:1] process memory used 2 GB, limit 56 GB. sys available memory 58 GB
- rules: []
  log: INFO (replayer|80) [EditLog.loadJournal():170] replay add partition
- rules: []
  log: '< HTTP/1.1 307 Temporary Redirect'
- rules: []
  log: W0101 01:01:01.1 1 tablet.cpp:1] failed to do cumulative compaction. res=[E-2000]no suitable versions
- rules: []
  log: 'W0101 01:01:01.1 1 status.h:1] meet error status: [E-808]'
- rules: []
  log: I0101 01:01:01.1 1 tablet.cpp:1] add rowset [2-235], version [236-238], label=load-214-233
- rules: []
  log: 'INFO abort transaction: reason: all partitions have no load data'
- rules: []
  log: INFO (stateListener|80) [Env.loadImage():1700] start load image from /meta/image/image.9
- rules: []
  log: INFO (thrift-server-pool-1|9) redirect load action to destination=192.0.2.1:8040
- rules: []
  log: max_running_txn_num_per_db=1000 streaming_load_max_mb=10240
- rules: []
  log: memory_limitation_per_thread_for_schema_change_bytes=2147483648
- rules: []
  log: 'KeyNotFoundException: The given key was not present in the dictionary.'
- rules: []
  log: |-
    INFO notify new FE type transfer: UNKNOWN
    2024-12-07 09:32:37,370 INFO (main|1) [Env.waitForReady():1102] wait catalog to be ready. feType:UNKNOWN isReady:false, counter:101 reason:
    INFO notify new FE type transfer: FOLLOWER
    INFO catalog is ready. FE type: FOLLOWER
- rules: []
  log: '#5  0x000055a5e1be426b in doris::OlapScanNode::transfer_thread (this=0x7f12f411bdff) at a.cpp:12'
- rules: []
  log: E20250301 10:00:00.123456 4711 fs_file_cache_storage.cpp:120] Failed to list dir abc, err=Permission denied
- rules: []
  log: "    \"Status\": \"Success\",\n    \"Message\": \"OK\","
- rules: []
  log: 'ERROR (a|1) odd: http_port:8040 export:9060'
- rules: []
  log: |-
    I0107 20:26:00.8 35 data_dir.cpp:675] begin loading tablet from meta
    I0107 20:40:53.2 35 data_dir.cpp:714] load tablet from meta finished, loaded tablet: 2400, error tablet: 0
- rules: []
  log: 2026-01-05 10:00:00,000 WARN (main|1) [FrontendOptions.init():90] ip address range configured for priority_networks does not include the current IP address
- rules: []
  log: |-
    kernel: traps: python3[7] trap invalid opcode ip:5622 sp:7ffd error:0
    kernel: traps: python3[7] trap invalid opcode ip:5622 sp:7ffd error:0
    kernel: traps: python3[7] trap invalid opcode ip:5622 sp:7ffd error:0
    kernel: traps: python3[7] trap invalid opcode ip:5622 sp:7ffd error:0
    kernel: traps: python3[7] trap invalid opcode ip:5622 sp:7ffd error:0
- rules: []
  source: https://github.com/apache/doris/issues/9066
  log: 'I0417 18:57:55.6674 12664 data_consumer.h:86] kafka error: Local: Broker transport failure, event: host1:9092/1: Disconnected (after 600012ms in state UP)'
- rules: []
  log: |-
    [2024-05-20 13:02:15] notify new FE type transfer: UNKNOWN
    [2024-05-20 13:02:15] notify new FE type transfer: MASTER
- rules: []
  log: |-
    [2024-05-20 13:02:15] notify new FE type transfer: UNKNOWN
    [2024-05-20 13:02:15] notify new FE type transfer: FOLLOWER
- rules: []
  log: |-
    [2024-05-20 13:02:15] notify new FE type transfer: UNKNOWN
    [2024-05-20 13:02:15] notify new FE type transfer: OBSERVER
- rules: []
  log: '2023-03-02 11:07:50,050 ERROR (thrift-server-pool-3|65) [EditLog.logEdit():872] Fatal Error : write stream Exception'
- rules: []
  log: |-
    /opt/fe/bin/start_fe.sh: line 265:   162 Killed    "${JAVA}" -XX:OnOutOfMemoryError="kill -9 %p" DorisFE
    start time: Tue Jan 5 09:49:16 CST 2021
- rules: [doris.actual_backend_local_ip]
  log: E20240506 15:19:57.553396 266457 backend ip saved in master does not equal to backend local ip192.0.2.1 vs. 192.0.2.2
- rules: [doris.add_batch_unknown_id]
  log: type:LOAD_RUN_FAIL; msg:TabletWriter add batch with unknown id
- rules: [doris.alive_replica_num]
  log: Tablet [33] success replica num 0 is less than quorum replica num 1
- rules: [doris.alive_replica_num]
  source: http://www.nshx.cn/Thetrip/6374.html
  log: tablet 9 succ replica num 1 < load required replica num 2. 2 replicas write data succ but miss previous
- rules: [doris.alive_replica_num]
  log: 'tablet 110 has few replicas: 1, alive backends: [10003]'
- rules: [doris.alive_replica_num]
  log: tablet 100 alive replica num 1 < load required replica num 2
- rules: [doris.alive_replica_num]
  source: https://github.com/apache/doris/issues/51416
  log: tablet 300274170 alive replica num 1 < quorum replica num 2
- rules: [doris.alive_replica_num]
  log: Failed to commit txn 4, cause tablet 7 succ replica num 0 < load required replica num 1
- rules: [doris.alive_replica_num]
  source: https://github.com/apache/doris/issues/5215
  log: Tablet [3332602] success replica num 0 is less then quorum replica num 1 while error backends 10007
- rules: [doris.alive_replica_num]
  source: https://github.com/apache/doris/issues/27854
  log: detailMessage = tablet 3027199 alive replica num 0 < quorum replica num 1
- rules: [doris.already_stopped_skip_waiting_close]
  log: "    \"Status\": \"Fail\",\n    \"Message\": \"already stopped, skip waiting for close. cancelled/!eos: : 1/0\","
- rules: [doris.already_stopped_skip_waiting_close]
  log: "    \"Status\": \"Fail\",\n    \"Message\": \"already stopped, can't add row. cancelled/eos: : 1/0\","
- rules: [doris.backends_policy]
  source: https://github.com/apache/doris/pull/20996
  log: 'errCode = 2, detailMessage = Failed to find 3 backends for policy: medium: default_cluster|SSD'
- rules: [doris.backends_policy]
  log: Failed to find enough backend, please check the replication num
- rules: [doris.backends_policy]
  source: https://github.com/apache/doris/issues/26253
  log: errCode = 2, detailMessage = Failed to find enough backend, please check the replication num,replication tag and storage medium.
- rules: [doris.backends_policy]
  source: https://github.com/apache/doris/issues/220
  log: 'ERROR 1050 (42S01): Failed to find enough host in all backends. need: 3'
- rules: [doris.backends_policy]
  source: https://github.com/apache/doris/issues/10387
  log: 'Failed to find enough host with storage medium and tag in all backends. need: 3'
- rules: [doris.backends_policy]
  source: https://github.com/apache/doris-website/issues/3304
  log: replication num should be less than the number of available backends.
- rules: [doris.backends_policy]
  source: https://github.com/apache/doris/issues/17423
  log: 'detailMessage = Failed to find 3 backends for policy: cluster|query|load'
- rules: [doris.backup_release_restore_cannot_read]
  log: '[COMMON_ERROR, msg: Could not set meta version to 97 since it is lower than minimum required version 100]'
- rules: [doris.backup_release_restore_cannot_read]
  log: '[COMMON_ERROR, msg: Could not set meta version to 97 since it is lower than 100]'
- rules: [doris.beta_rowset_load_segments]
  log: W0709 10:00:00.1 7 beta_rowset.cpp:55] failed to open segment. /d/data/0/12/1/02_0.dat under rowset 02
- rules: [doris.beta_rowset_load_segments]
  log: failed to initialize storage reader. tablet=12.1.a-b, res=-3109, backend=192.0.2.1
- rules: [doris.broken_disk_found]
  log: E20260101 01:01:01.1 1 doris_main.cpp:1] a broken disk is found /data/1
- rules: [doris.can_not_change]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = Can not change VARCHAR to DECIMAL64'
- rules: [doris.cannot_read_tablet]
  log: failed to initialize storage reader. tablet=22.12.de41-e1cf, res=[NOT_IMPLEMENTED_ERROR], backend=192.0.2.1
- rules: [doris.cannot_read_tablet]
  source: https://github.com/apache/doris/issues/3450
  log: failed to initialize storage reader. tablet=11.22.ab-cd, res=-702
- rules: [doris.cannot_read_tablet]
  log: failed to initialize storage reader. tablet=12.1.a-b, res=[E-3110], backend=192.0.2.1
- rules: [doris.cannot_read_tablet]
  log: failed to initialize storage reader. tablet=12.1.a-b, res=-3111, backend=192.0.2.1
- rules: [doris.check_failed]
  log: |-
    *** SIGSEGV received
        @ 0xf2eee5  doris::BaseCompaction::compact()
    *** Check failure stack trace: ***
- rules: [doris.conflicts_socket_already_used]
  log: 'NodeConflictException: New or moved node:a_9010_2. It conflicts with the socket already used by the member: a'
- rules: [doris.connection_not_available_request_timed_out]
  log: 'org.springframework.jdbc.CannotGetJdbcConnectionException: Failed to obtain JDBC Connection; nested exception is java.sql.SQLTransientConnectionException: HikariPool-1 - Connection is not available, request timed out after 30000ms.'
- rules: [doris.could_not_resolve_host]
  log: 'WARN (heartbeat mgr|25) [HeartbeatMgr.runAfterCatalogReady():139] get bad heartbeat response: type: BACKEND, status: BAD, msg: java.net.UnknownHostException: be-3, beId: 10003'
- rules: [doris.could_not_resolve_host]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = java.net.UnknownHostException: nameservice1'
- rules: [doris.could_not_resolve_host]
  log: '2025-01-01 10:00:00,000 WARN (main|1) [Env.run():100] get bad heartbeat response: type: BACKEND, status: BAD, msg: java.net.UnknownHostException: host1.example.com'
- rules: [doris.crashed_compaction]
  log: |-
    *** Query id: 0-0 ***
    *** SIGSEGV address not mapped to object (@0x0) received by PID 7
     0# handler
     5# doris::Compaction::do_compaction(long) at compaction.cpp:1
- rules: [doris.data_size_exceeds_quota]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = Database shop create table t increasing 9600 of replica exceeds quota[10000]'
- rules: [doris.did_not_find_tablet_load]
  log: tablet writer write failed, tablet_id=2, txn_id=3, err=-215
- rules: [doris.did_not_start_correctly]
  log: 'java.io.IOException: port 8030 already in use'
- rules: [doris.did_not_start_correctly]
  log: |-
    Doris BE server did not start correctly, exiting
    *** Query id: 0-0 ***
- rules: [doris.did_not_start_correctly]
  source: https://github.com/apache/doris/issues/5922
  log: E0527 12:27:45.1 1 main.cpp:217] Doris Be http service did not start correctly, exiting
- rules: [doris.disk_limit]
  log: '2024-12-07 09:32:37,370 INFO (main|1) [Env.waitForReady():1102] wait catalog to be ready. feType:UNKNOWN isReady:false, counter:201 reason: Disk usage is not within je.maxDisk or je.freeDisk limits and write operations are prohibited: maxDiskLimit=0'
- rules: [doris.disk_limit]
  log: 'com.sleepycat.je.DiskLimitException: (JE 18.3.12) Disk usage is not within je.maxDisk or je.freeDisk limits and write operations are prohibited'
- rules: [doris.doris_does_not_let_user]
  log: 'ERROR 1045 (28000): Access denied for user ''app@192.0.2.1'' (using password: YES)'
- rules: [doris.doris_schema_change]
  log: |-
    *** Query id: 0-0 ***
    *** SIGSEGV address not mapped to object (@0x0) received by PID 7
     0# handler
     5# doris::Compaction::do_compaction(long) at compaction.cpp:1
    *** Query id: 0-0 ***
    *** SIGSEGV address not mapped to object (@0x0) received by PID 7
     0# handler
     4# doris::VSchemaChangeDirectly::_inner_process
- rules: [doris.doris_transaction]
  log: |-
    2021-03-02 11:07:50,050 ERROR (worker|32) [Daemon.run():118] daemon thread got exception. name: worker
    java.lang.IllegalStateException: 10023
    	at org.apache.doris.transaction.DatabaseTransactionMgr.commit(Some.java:700)
- rules: [doris.edit_log_load_journal]
  log: |-
    2024-09-11 20:04:00,001 WARN (replayer|105) [INCONSISTENT META] replay failed
    org.apache.doris.common.MetaNotFoundException: unknown table
    	at org.apache.doris.persist.EditLog.loadJournal(EditLog.java:717)

    java.lang.NullPointerException
    	at org.apache.doris.persist.EditLog.loadJournal(EditLog.java:717)
- rules: [doris.edit_log_load_journal, doris.could_not_transform]
  log: |-
    DdlException: Could not transform PAUSED to PAUSED
    	at org.apache.doris.persist.EditLog.loadJournal(EditLog.java:717)

    java.lang.NullPointerException
    	at org.apache.doris.persist.EditLog.loadJournal(EditLog.java:717)
- rules: [doris.ended_query_put_over_gb]
  source: https://github.com/apache/doris/issues/19919
  log: 'F0519 22:01:45.518649 71394 column_string.h:66] string column length is too large: total_length=4297083314 *** Check failure stack trace: ***'
- rules: [doris.err_code]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = Analyze view is not allowed'
- rules: [doris.err_code]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = Unknown partition: p2024'
- rules: [doris.err_code]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = Config ''http_port'' does not exist'
- rules: [doris.err_code]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = Broker read failed. path=hdfs://ns/a, msg=errors'
- rules: [doris.err_code]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = failed to get dictionary status from backend[10002]'
- rules: [doris.err_code]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = tablet 10231 is in an odd condition'
- rules: [doris.err_code]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = Can not connect to jdbc due to error: Access denied for user ''app''@''fe1'''
- rules: [doris.err_code]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = (192.0.2.1)[THRIFT_RPC_ERROR]failed to get rowset meta: [E1008]Reached timeout=10000ms'
- rules: [doris.err_code]
  log: '[HY000][1105] errCode = 2, detailMessage = Batch delete only supported in unique tables.'
- rules: [doris.err_code]
  log: 'java.sql.SQLException: errCode = 2, detailMessage = Failed to open input stream for file: s3://b/t'
- rules: [doris.err_code]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = Duplicate column: backup'
- rules: [doris.err_code]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = Failed to alter Table[hive] in database kafka'
- rules: [doris.errors_publish_version_all_backends]
  source: https://github.com/apache/doris/issues/35455
  log: ERROR (PUBLISH_VERSION|32) [PublishVersionDaemon.runAfterCatalogReady():66] errors while publish version to all backends
- rules: [doris.errors_publish_version_all_backends]
  log: ERROR (PUBLISH_VERSION|33) errors while publish version to all backends
- rules: [doris.exceeds_max_permissible_delta]
  log: 'Clock delta: 28667 ms. between Feeder: a and this Replica exceeds max permissible delta: 5000 ms.'
- rules: [doris.fail_do]
  log: W0101 01:01:01.1 1 tablet.cpp:1] failed to do base compaction. res=[E-3110], tablet=7
- rules: [doris.fail_do]
  log: |-
    W20250101 10:00:00.000000 1234 status.h:100] failed to do cumulative compaction. res=[INTERNAL_ERROR] tablet=10023
    W20250101 10:00:00.000000 1234 status.h:100] failed to do cumulative compaction. res=[INTERNAL_ERROR] tablet=10023
    W20250101 10:00:00.000000 1234 status.h:100] failed to do cumulative compaction. res=[INTERNAL_ERROR] tablet=10023
- rules: [doris.fail_do]
  log: |-
    W1115 10:01:02.1 12 tablet.cpp:9] failed to do cumulative compaction, tablet=7 : [E-6003]inverted index path
    W1115 10:01:02.1 12 tablet.cpp:9] failed to do cumulative compaction, tablet=7 : [E-6003]inverted index path
    W1115 10:01:02.1 12 tablet.cpp:9] failed to do cumulative compaction, tablet=7 : [E-6003]inverted index path
    W1115 10:01:02.1 12 tablet.cpp:9] failed to do cumulative compaction, tablet=7 : [E-6003]inverted index path
    W1115 10:01:02.1 12 tablet.cpp:9] failed to do cumulative compaction, tablet=7 : [E-6003]inverted index path
- rules: [doris.fail_get_journal_cursor_exit]
  log: |-
    ERROR (leaderCheckpointer|1) Can not find the key:81, fail to get journal cursor. will exit.
    ERROR (stateListener|2) fencing failed. will exit.
- rules: [doris.fail_offer_request_work_pool]
  log: '[TOO_MANY_TASKS]no room for a fragment'
- rules: [doris.failed_create_partition]
  log: Failed to create partition[p1]. Timeout:10 seconds.
- rules: [doris.failed_create_partition]
  source: https://github.com/apache/doris/issues/80
  log: 'Failed to create partition[t]. Timeout. unfinished marks: 10000=10017'
- rules: [doris.failed_get_all_partitions_kafka_topic]
  log: 'Failed to get all partitions of kafka topic: clicks'
- rules: [doris.failed_get_all_partitions_kafka_topic]
  log: 'I1117 05:05:55.118296 23348 data_consumer.h:94] kafka log-3-FAIL, event: [thrd:b:9092/bootstrap]: Connect to ipv4#127.0.0.1:9092 failed: Connection refused'
- rules: [doris.failed_get_all_partitions_kafka_topic]
  log: 'I1117 05:05:55.118296 23348 data_consumer.h:94] kafka log-3-FAIL, event: [thrd:b:9092/bootstrap]: Connection setup timed out in state CONNECT'
- rules: [doris.failed_get_all_partitions_kafka_topic]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = failed to get latest offset'
- rules: [doris.failed_get_all_partitions_kafka_topic]
  log: 'failed to get latest offset for partition: 0, err: Local: Timed out'
- rules: [doris.failed_get_fe_node_type_helper]
  source: https://github.com/apache/doris/issues/27421
  log: 'failed to get fe node type from helper node: HostInfo{host=''hadoop102'', port=9010}.'
- rules: [doris.failed_get_fe_node_type_helper]
  source: https://github.com/apache/doris/issues/2158
  log: 'WARN failed to get fe node type from helper node: 192.0.2.1:9010.'
- rules: [doris.failed_get_fe_node_type_helper]
  source: https://github.com/apache/doris/issues/26377
  log: |-
    failed to get fe node type from helper node: fe1:9010.
    java.net.ConnectException: Connection refused
- rules: [doris.failed_get_fe_node_type_helper]
  source: https://github.com/apache/doris/issues/61536
  log: 'WARN failed to get fe node type from helper node: HostInfo{host=''a'', port=9010}.'
- rules: [doris.failed_get_tablet]
  log: errCode = 2, detailMessage = failed to get tablet. tablet_id=22, reason=tablet does not exist
- rules: [doris.failed_obtain_schema_change_lock, doris.schema_change_task_failed]
  source: https://github.com/apache/doris/issues/16623
  log: |-
    W0206 17:32:49.308645 1579747 schema_change.cpp:1751] failed to obtain schema change lock. base_tablet=12198
    W0206 17:32:49.354110 1579747 task_worker_pool.cpp:558] failed to alter tablet|signature=12450|base_tablet_id=12198|new_tablet_id=12450|error=Internal error(error -216)
- rules: [doris.failed_transfer_master]
  log: '2024-12-07 09:32:37,370 ERROR (main|1) failed to transfer to master. progress: replay journal'
- rules: [doris.failed_transfer_master]
  log: |-
    2025-01-06 10:00:00,000 ERROR (stateListener|29) [Env.transferToMaster():17] failed to transfer to master.
    com.sleepycat.je.rep.UnknownMasterException: Could not determine master from helpers
- rules: [doris.fails_again_replay_group]
  log: |-
    W20250701 15:06:52.9 38 wal_table.cpp:106] failed to replay wal=/data/wal/1/2/1_3_4_group_commit_f2_58, st=[INTERNAL_ERROR]no cause that is known
    W20250701 15:06:52.9 38 wal_table.cpp:106] failed to replay wal=/data/wal/1/2/1_3_4_group_commit_f2_58, st=[INTERNAL_ERROR]no cause that is known
    W20250701 15:06:52.9 38 wal_table.cpp:106] failed to replay wal=/data/wal/1/2/1_3_4_group_commit_f2_58, st=[INTERNAL_ERROR]no cause that is known
- rules: [doris.fe_call_broker_broke_off]
  log: 'type:ETL_RUN_FAIL; msg:org.apache.thrift.transport.TTransportException: java.net.SocketException: Broken pipe (Write failed)'
- rules: [doris.fe_finds_no_master]
  log: 'INFO wait catalog to be ready. FE type: UNKNOWN. is ready: false'
- rules: [doris.fe_finds_no_master]
  log: "INFO notify new FE type transfer: UNKNOWN\n2024-12-07 09:32:37,370 INFO (main|1) [Env.waitForReady():1102] wait catalog to be ready. feType:UNKNOWN isReady:false, counter:101 reason: "
- rules: [doris.fe_finds_no_master]
  log: |-
    2025-01-01 10:00:00,000 WARN (main|1) [Env.run():100] wait catalog to be ready. FE type: UNKNOWN. is ready: false
    2025-01-01 10:00:00,000 WARN (main|1) [Env.run():100] wait catalog to be ready. FE type: UNKNOWN. is ready: false
    2025-01-01 10:00:00,000 WARN (main|1) [Env.run():100] wait catalog to be ready. FE type: UNKNOWN. is ready: false
    2025-01-01 10:00:00,000 WARN (main|1) [Env.run():100] wait catalog to be ready. FE type: UNKNOWN. is ready: false
    2025-01-01 10:00:00,000 WARN (main|1) [Env.run():100] wait catalog to be ready. FE type: UNKNOWN. is ready: false
- rules: [doris.fe_found_no_master_journal]
  log: 'com.sleepycat.je.rep.ReplicaWriteException: (JE 18.3.12) Problem closing transaction 20. The current state is:UNKNOWN.'
- rules: [doris.fe_journal_failed_cause_host, os.disk_full]
  log: |-
    com.sleepycat.je.EnvironmentFailureException: LOG_WRITE
    Caused by: java.io.IOException: No space left on device
- rules: [doris.fe_journal_failed_cause_host, os.too_many_open_files]
  log: |-
    com.sleepycat.je.EnvironmentFailureException: LOG_WRITE
    Caused by: java.io.IOException: Too many open files
- rules: [doris.fe_not_ready_yet_most]
  log: '2024-12-07 09:32:37,370 INFO (main|1) [Env.waitForReady():1102] wait catalog to be ready. feType:INIT isReady:false, counter:6001 reason: '
- rules: [doris.few_healthy_replicas]
  log: 'rollup tablet 17 has few healthy replicas: [], rollup job: 9'
- rules: [doris.file_descriptors_limit_too_small]
  log: Set max number of open file descriptors to a value greater than 60000.
- rules: [doris.file_descriptors_limit_too_small]
  log: W20250101 10:00:00.000000 1234 status.h:100] File descriptor number is less than 60000. Please use (ulimit -n) to set a value equal or greater than 60000
- rules: [doris.fragment_mgr_cancel_worker_going]
  log: I1114 12:41:32.4 83 fragment_mgr.cpp:516] FragmentMgr cancel worker going to cancel timeout fragment b2-78
- rules: [doris.generate_new_image_file]
  log: Exception when pushing image file. url = http://fe1:8030/put?version=5
- rules: [doris.get_client_cache_failed]
  log: 'master client, get client from cache failed.host: fe1, port: 9020, code: 7'
- rules: [doris.get_client_cache_failed]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = failed to call frontend service'
- rules: [doris.get_client_cache_failed]
  source: https://github.com/apache/doris/issues/230
  log: |-
    W0919 utils.cpp:183] master client, get client from cache failed.host: 192.0.2.1, port: 9020, code: 7
    W0919 utils.cpp:183] master client, get client from cache failed.host: 192.0.2.1, port: 9020, code: 7
- rules: [doris.get_client_cache_failed]
  log: 'W0911 10:59:53.2 1 utils.cpp:136] master client, get client from cache failed.host: 192.0.2.1'
- rules: [doris.here_no_scan_node_backend]
  source: https://github.com/dataease/dataease/issues/5869
  log: 'There is no scanNode Backend available.[10003: not alive]'
- rules: [doris.here_no_scan_node_backend]
  log: 'There is no scanNode Backend available.[10227: in black list(timeout)]'
- rules: [doris.illegal_instruction]
  log: './start_be.sh: 行 353: 102898 非法指令 ${LIMIT:+${LIMIT}}'
- rules: [doris.illegal_instruction]
  log: 'start_be.sh: line 245: 12 Illegal instruction (core dumped) doris_be'
- rules: [doris.illegal_instruction]
  log: |-
    *** Query id: 66dc-b45c ***
    *** SIGILL illegal operand (@0x55) received by PID 12
- rules: [doris.illegal_instruction]
  log: 'kernel: traps: doris_be[14201] trap invalid opcode ip:5622 sp:7ffd error:0 in doris_be'
- rules: [doris.illegal_instruction]
  source: https://github.com/dromara/CloudEon/issues/22
  log: 'start_be.sh: line 245: 3121 Illegal instruction (core dumped) doris_be'
- rules: [doris.illegal_instruction]
  source: https://github.com/apache/doris/issues/6251
  log: './start_be.sh: line 119: 27813 Illegal instruction     $LIMIT ${DORIS_HOME}/lib/palo_be'
- rules: [doris.incorrect_security_protocol_configuration]
  log: 'I1117 05:05:55.118296 23348 data_consumer.h:94] kafka log-3-FAIL, event: [thrd:b:9092/bootstrap]: SASL PLAIN mechanism handshake failed: Broker: Unsupported SASL mechanism'
- rules: [doris.insufficient_log]
  source: https://github.com/apache/doris/issues/18766
  log: at com.sleepycat.je.rep.InsufficientLogException.initRepImpl(Unknown Source)
- rules: [doris.insufficient_log]
  source: https://github.com/apache/doris/issues/12256
  log: 'com.sleepycat.je.rep.InsufficientLogException: INSUFFICIENT_LOG: Log files are obsolete'
- rules: [doris.insufficient_replicas]
  log: 'com.sleepycat.je.rep.InsufficientAcksException: (JE 18.3.12) Transaction: -12 VLSN: 100, initiated at: 10:00:00. Insufficient acks for policy:SIMPLE_MAJORITY.'
- rules: [doris.insufficient_replicas]
  log: 'InsufficientReplicasException: (JE 18.3.12) Commit policy: SIMPLE_MAJORITY required 1 replica.'
- rules: [doris.insufficient_replicas]
  source: https://github.com/apache/doris/issues/10403
  log: 'com.sleepycat.je.rep.InsufficientAcksException: Insufficient acks for policy:SIMPLE_MAJORITY.'
- rules: [doris.internal_error]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = (192.0.2.1)[IO_ERROR]Out-of-bounds access in parquet data decoder'
- rules: [doris.internal_error]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = (192.0.2.1)[INTERNAL_ERROR]RowIDFetcher failed to init rpc client, host=192.0.2.2, port=8060'
- rules: [doris.internal_error]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = (192.0.2.1)[INVALID_ARGUMENT]Invalid value in row 7'
- rules: [doris.internal_error]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = (192.0.2.1)[INTERNAL_ERROR]Failed to connect to ES server es1:9020'
- rules: [doris.isable_swap_memory]
  log: Disable swap memory before starting be
- rules: [doris.jdbc_catalog_lost_connection_my]
  log: |-
    ERROR 1105 (HY000): errCode = 2, detailMessage = [INTERNAL_ERROR]UdfRuntimeException: JDBC executor sql has error:
    CAUSED BY: CommunicationsException: Communications link failure
- rules: [doris.jdbc_catalog_lost_connection_my]
  log: |-
    ERROR 1105 (HY000): errCode = 2, detailMessage = JDBC executor sql has error:
    CAUSED BY: CommunicationsException: Communications link failure
- rules: [doris.kafka_offset_fallback]
  log: '2024-07-29 15:57:28,122 WARN (scheduler|55) Kafka offset fallback. partition: 0, cache offset: 5'
- rules: [doris.kafka_offset_fallback]
  log: 'Kafka offset fallback. partition: 0'
- rules: [doris.kerberos_ticket_refresh_failed]
  log: 'I1117 05:05:55.118296 23348 data_consumer.h:94] kafka log-3-FAIL, event: [thrd:b:9092/bootstrap]: Failed to initialize SASL authentication: SASL(-1): generic failure: GSSAPI Error'
- rules: [doris.keyword_maybe, doris.detail_message_syntax_error_line]
  log: |-
    ERROR 1105 (HY000): errCode = 2, detailMessage = Syntax error in line 1:
    Expected: RANK is keyword, maybe `RANK`
- rules: [doris.label_already_exists]
  log: Label [job_0_1] has already been used, relate to txn [19650]
- rules: [doris.label_already_exists]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = Label [daily] has already been used, relate to txn [1234]'
- rules: [doris.load_image_failed]
  log: |-
    java.io.EOFException
    	at org.apache.doris.catalog.Env.loadImage(Env.java:1)
- rules: [doris.local_bad_message_format]
  log: 'failed to get latest offset for partition: 0, err: Local: Bad message format'
- rules: [doris.local_bad_message_format]
  log: 'failed to get latest offset for partition: 0, err: Local: Required feature not supported by broker'
- rules: [doris.location_failed]
  log: 'I1117 05:05:55.118296 23348 data_consumer.h:94] kafka log-3-FAIL, event: [thrd:b:9092/bootstrap]: ssl.ca.location failed: No such file or directory'
- rules: [doris.log_checksum]
  log: 'com.sleepycat.je.EnvironmentFailureException: (JE 7.3.7) LOG_FILE_NOT_FOUND: Log file missing'
- rules: [doris.log_checksum]
  log: 'java.io.FileNotFoundException: doris-meta/bdb/0000014d.jdb (No such file or directory)'
- rules: [doris.lost_connection_my_sql_server]
  log: 'PoolInitializationException: Failed to initialize pool: Communications link failure'
- rules: [doris.lost_connection_my_sql_server]
  log: 'ERROR 2003 (HY000): Can''t connect to MySQL server on ''192.0.2.1:9030'' (111)'
- rules: [doris.merge_delete_only_supported]
  log: 'org.apache.doris.flink.exception.DorisRuntimeException: stream load error: [ANALYSIS_ERROR]errCode = 2, detailMessage = load by MERGE or DELETE is only supported in unique tables.'
- rules: [doris.meta_data_version_out_date]
  log: 'ERROR meta data version is out of date, image: 129. meta: 114.'
- rules: [doris.meta_data_version_out_date]
  log: |-
    2021-04-27 20:05:02,233 ERROR (replayer|80) [BDBJournalCursor.next():117] fail to read journal entity key=34, will exit
    java.io.IOException: UNKNOWN Operation Type 999
    	at org.apache.doris.journal.JournalEntity.readFields(JournalEntity.java:525)
- rules: [doris.missed_version]
  log: failed to initialize storage reader. tablet=22.12.de41-e1cf, res=-214, backend=192.0.2.1
- rules: [doris.missed_version]
  source: https://github.com/apache/doris/issues/2714
  log: W0108 20:37:14.6 19 rowset_graph.cpp:194] fail to find path in version_graph.
- rules: [doris.missed_version]
  source: https://github.com/apache/doris/issues/66301
  log: 'fail to find path in version_graph. spec_version: 0-51946'
- rules: [doris.missed_version]
  source: https://github.com/apache/doris/issues/779
  log: W0320 10:22:42.038939 31688 olap_scanner.cpp:121] fail to init reader.[res=-214]
- rules: [doris.need_set_doris_home]
  log: you need set DORIS_HOME environment variable.
- rules: [doris.need_specify_sequence_column]
  log: 'Message": "[ANALYSIS_ERROR]TStatus: errCode = 2, detailMessage = Table orders has sequence column, need to specify the sequence column'
- rules: [doris.need_specify_sequence_column]
  log: 'ErrorReason{code=errCode = 104, msg=''failed to create task: errCode = 2, detailMessage = Column has no default value. column: region''}'
- rules: [doris.no_available_disk_capacity]
  log: 'DdlException: errCode = 2, detailMessage = System has no available disk capacity or no available BE nodes'
- rules: [doris.no_doris_fe_available]
  log: 'org.apache.doris.spark.exception.ConnectedFailedException: Connect to http://192.0.2.1:9030/api/shop/orders/_schemafailed, status code is -1.'
- rules: [doris.no_doris_fe_available]
  log: 'org.apache.doris.flink.exception.DorisRuntimeException: No Doris FE is available, please check configuration'
- rules: [doris.no_matched_version_fetch]
  log: |-
    W1130 12:14:24.8 39 tablet.cpp:1812] failed to do single replica compaction. res=[ABORTED]no matched version to fetch
    W1130 12:14:24.8 39 tablet.cpp:1812] failed to do single replica compaction. res=[ABORTED]no matched version to fetch
    W1130 12:14:24.8 39 tablet.cpp:1812] failed to do single replica compaction. res=[ABORTED]no matched version to fetch
    W1130 12:14:24.8 39 tablet.cpp:1812] failed to do single replica compaction. res=[ABORTED]no matched version to fetch
    W1130 12:14:24.8 39 tablet.cpp:1812] failed to do single replica compaction. res=[ABORTED]no matched version to fetch
- rules: [doris.no_partition_tuple]
  source: https://github.com/dataease/dataease/issues/17747
  log: 'Reason: no partition for this tuple. tuple=2020-01-01'
- rules: [doris.no_queryable_replica]
  log: 'errCode = 2, detailMessage = tablet 10031 has no queryable replicas. err: ...'
- rules: [doris.no_queryable_replica]
  source: https://github.com/apache/doris/issues/10909
  log: '15605 have no queryable replicas. err: 15606''s backend 10002 does not exist or not alive'
- rules: [doris.no_queryable_replica]
  log: 'Failed to get scan range, no queryable replica found in tablet: 5. backendAlive=true, lastFailedVersion=9'
- rules: [doris.no_queryable_replica]
  source: https://github.com/apache/doris/issues/15081
  log: '7 have no queryable replicas. err: 8''s backend 11001 does not exist or not alive'
- rules: [doris.no_queryable_replica]
  log: 'tablet 7 has no queryable replicas. err: replica 8''s version is too low'
- rules: [doris.no_queryable_replica]
  source: https://github.com/apache/doris/issues/8160
  log: 'Failed to get scan range, no queryable replica found in tablet: 44605'
- rules: [doris.no_such_configuration_property]
  log: 'I1117 05:05:55.118296 23348 data_consumer.h:94] kafka log-3-FAIL, event: [thrd:b:9092/bootstrap]: Invalid value "SASL" for configuration property "security.protocol"'
- rules: [doris.no_such_file]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = [NOT_FOUND]failed to open /s/data/12/10015/77/0200ab_0.dat'
- rules: [doris.no_such_file]
  source: https://github.com/apache/doris/issues/681
  log: W0301 16:48:13.122440 37889 file_helper.cpp:61] failed to open file. [err=No such file or directory, file_name='/ssd1/data/859/4815637/563692984/4815637_0_0.idx' flag=0]
- rules: [doris.not_added_cluster]
  log: 2025-01-01 10:00:00,000 WARN (main|1) [Env.run():100] current node 192.0.2.1:9010 is not added to the cluster, will exit.
- rules: [doris.not_added_group]
  log: 2024-12-07 09:32:37,370 ERROR (main|1) current node HostInfo{host='192.0.2.1', port=9010} is not added to the group. please add it first.
- rules: [doris.not_added_group]
  log: 2024-12-07 09:32:37,370 ERROR (main|1) frontend HostInfo{host='192.0.2.1', port=9010} is not added to cluster yet. role UNKNOWN
- rules: [doris.not_connected]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = Not connected to 192.0.2.1:8060 yet, server_id=384'
- rules: [doris.not_found]
  log: errCode = 2, detailMessage = transaction [19650] not found
- rules: [doris.not_found]
  source: https://github.com/apache/doris/issues/13341
  log: '    "msg": "errCode = 2, detailMessage = transaction [19650] not found" }'
- rules: [doris.not_key_column_storage_model]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = Column[amount] is not key column or storage model is not duplicate or column type is float or double.'
- rules: [doris.not_normal]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = Table[orders]''s state is not NORMAL. Do not allow doing ALTER ops'
- rules: [doris.number_filtered_rows, doris.cancelled_closed]
  source: https://github.com/apache/doris/issues/29520
  log: |-
    Message": "[INTERNAL_ERROR]cancelled: closed
    NumberFilteredRows": 52
- rules: [doris.only_unique_table_could_updated]
  log: 'Message": "[ANALYSIS_ERROR]TStatus: errCode = 2, detailMessage = Only unique key merge on write support partial update'
- rules: [doris.open_failed]
  log: E20240506 15:19:57.553396 266457 VNodeChannel[1-2], node=192.0.2.1:8061 open failed, RPC call is timed out, [E1008]Reached timeout=60000ms
- rules: [doris.open_transport]
  log: Couldn't open transport for :0 (Could not resolve host for client socket.)
- rules: [doris.open_transport]
  log: W0101 10:00:00.1 7 stream_load.cpp:1] load failed, errmsg=Have not get FE Master heartbeat yet
- rules: [doris.opendir_failed_path]
  log: E20240506 15:19:57.553396 266457 Fail to open StorageEngine, res=[INTERNAL_ERROR]init path failed, error=[IO_ERROR]failed to create /d/data;
- rules: [doris.opendir_failed_path]
  source: https://github.com/apache/doris/issues/2754
  log: |-
    W0108 11:58:00.975823 42841 storage_engine.cpp:95] Store load failed, path=/data10/olap
    W0108 11:58:00.975823 42841 storage_engine.cpp:95] engine open failed, res=-222
- rules: [doris.operation_type]
  log: 'ERROR (replayer|87) [EditLog.loadJournal():1231] replay Operation Type 15, log id: 77'
- rules: [doris.opts_jdk_not_set]
  log: JAVA_OPTS_FOR_JDK_17 is not set in fe.conf
- rules: [doris.out_memory_error]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = [INTERNAL_ERROR]UdfRuntimeException: JDBC executor sql has error: OutOfMemoryError: Java heap space'
- rules: [doris.out_memory_error]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = (192.0.2.1)[INTERNAL_ERROR]OutOfMemoryError: Java heap space'
- rules: [doris.parse_config_file_cache_path_failed]
  log: 'E20240506 15:19:57.553396 266457 failed to init file cache, err: [IO_ERROR]failed to create /cache'
- rules: [doris.parse_config_spill_storage_path_failed]
  log: E20240506 15:19:57.553396 266457 parse config spill storage path failed, path=/spill
- rules: [doris.parse_config_storage_path_failed]
  log: W0301 10:00:00.1 22 options.cpp:69] path can not be canonicalized. may be not exist. path=/data/doris/storage
- rules: [doris.parse_config_storage_path_failed]
  log: E20240506 15:19:57.553396 266457 a duplicated path is found /data1
- rules: [doris.parse_config_storage_path_failed]
  log: W20250101 10:00:00.000000 1234 status.h:100] parse config storage path failed, path=/data/doris
- rules: [doris.port_8040]
  log: 'curl: (7) Failed connect to 127.0.0.1:8040; Connection refused'
- rules: [doris.port_8040]
  log: 'requests.exceptions.ConnectionError: HTTPConnectionPool(host=''192.0.2.1'', port=8040): Max retries exceeded with url: /api/shop/orders/_stream_load'
- rules: [doris.port_8040]
  log: 'HttpHostConnectException: Connect to 192.0.2.1:8040 [/192.0.2.1] failed: timed out'
- rules: [doris.port_8040]
  log: 'Failed to connect to backend: http://127.0.0.1:8040'
- rules: [doris.port_8040]
  source: https://github.com/apache/doris-flink-connector/issues/74
  log: 'Streamload Response:{"respMsg":"Connect to 192.0.2.1:8040 [/192.0.2.1] failed: Connection refused"}'
- rules: [doris.problem_ssl_ca_cert]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = SQLServerException: The driver could not establish a secure connection to SQL Server: unable to find valid certification path'
- rules: [doris.query_id]
  log: |-
    *** Query id: 1a-2b ***
    *** SIGSEGV address not mapped to object
- rules: [doris.query_id]
  log: '*** Query id: 66dcfbe890a240d8-b45c17c9fa19c124 ***'
- rules: [doris.reach_capacity_limit]
  log: (be0)[E-232]disk 10878111130781813261 exceed capacity limit.
- rules: [doris.reach_capacity_limit]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = disk 123 on backend 10003 exceed limit usage'
- rules: [doris.reach_capacity_limit]
  log: disk 4711 on backend 10003 exceed limit usage
- rules: [doris.reach_capacity_limit]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = disk 6189 on backend 11001 exceed limit usage'
- rules: [doris.recovery_tracker_should_overlap_follow_disk]
  source: https://github.com/apache/doris/issues/10436
  log: 'recoveryTracker should overlap or follow on disk last VLSN of 488,692 recoveryFirst= 488,694 UNEXPECTED_STATE_FATAL: Unexpected internal state, unable to continue. Enviro'
- rules: [doris.remove_dropped_frontends_env]
  log: |-
    2025-01-06 10:00:00,000 ERROR (stateListener|29) [Env.transferToMaster():17] failed to transfer to master.
    com.sleepycat.je.rep.MasterStateException: (JE 18.3.12) Cannot remove an active master
    	at org.apache.doris.catalog.Env.removeDroppedFrontends(Env.java:3184)
- rules: [doris.rep_rollback]
  source: https://github.com/apache/doris/pull/6582
  log: 'com.sleepycat.je.rep.RollbackException: (JE 18.1.11) Environment must be closed, caused by: com.sleepycat.je.rep.RollbackException: Environment invalid because of previou'
- rules: [doris.replicas_failed_error]
  log: '[COMMON_ERROR, msg: Failed to create replicas for restore. unfinished marks: [10002=1521, 10002=1525]]'
- rules: [doris.replicas_failed_error]
  log: 'Create rollup replicas failed. Error: Error replicas:(backendId = 1, tabletId = 2)'
- rules: [doris.restoring_table_temp_partitions]
  log: '[COMMON_ERROR, msg: Not support to restore to local table orders with colocate group.]'
- rules: [doris.rocess_memory_not_enough]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = Memory limit exceeded:<consuming tracker:<Query#Id=a-b>, process memory used 52.68 GB exceed limit 50.47 GB or sys mem available 1.2 GB less than low water mark 1.60 GB, failed alloc size 2 MB>, executing'
- rules: [doris.rocess_memory_not_enough]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = [MEM_LIMIT_EXCEEDED]Process memory not enough, cancel top memory used query'
- rules: [doris.rocks_db_open_failed]
  log: failed to init doris storage engine, res=[IO_ERROR]open StreamLoadRecorder rocksdb failed, path=/data1
- rules: [doris.row_num_does_not_match_between]
  source: https://github.com/apache/doris/issues/9604
  log: row_num does not match between cumulative input and output! input_row_num=18742298, merged_row_num=0, filtered_row_num=0, output_row_num=0
- rules: [doris.segmentation_fault]
  log: '*** SIGSEGV address not mapped to object (@0x0) received by PID 7'
- rules: [doris.segmentation_fault]
  log: |-
    start_be.sh: line 3: doris_be: Permission denied
    start time: Mon
    *** SIGSEGV
- rules: [doris.segmentation_fault]
  log: |-
    *** Query id: 0-0 ***
    *** tablet id: 0 ***
    *** SIGABRT unknown detail explain received by PID 8
- rules: [doris.segmentation_fault]
  log: |-
    *** Query id: 0-0 ***
    *** tablet id: 34414 ***
    *** SIGABRT unknown detail explain received by PID 8
    *** Query id: 0-0 ***
    *** tablet id: 0 ***
    *** SIGABRT unknown detail explain received by PID 8
- rules: [doris.sender_gone]
  log: 'java.net.SocketException: Broken pipe (Write failed)'
- rules: [doris.sender_gone]
  source: https://github.com/apache/doris-website/pull/3598
  log: 'I/O exception (java.net.SocketException) caught when processing request to {}->http://be1:8040: Broken pipe'
- rules: [doris.sender_gone]
  source: https://github.com/apache/doris-website/pull/3598
  log: 'I/O exception (java.net.SocketException) caught when processing request to {}->http://be1:8040: Broken pipe (Write failed)'
- rules: [doris.sender_gone]
  source: https://github.com/apache/doris-website/pull/3598
  log: 'I/O exception (java.net.SocketException) caught when processing request to {}->http://be1:8040: Connection reset by peer'
- rules: [doris.status_fail]
  log: 'Message": "[DATA_QUALITY_ERROR]schema version not match. Please retry this load'
- rules: [doris.status_fail]
  log: 'Message": "[CORRUPTION]segment num mismatch in tablet 12, expected: 2, actual: 1'
- subsystem: doris.subsystem.cache_remote_files
  log: E20250301 10:00:00.123456 4711 fs_file_cache_storage.cpp:120] Failed to list dir abc, err=Permission denied
- subsystem: doris.subsystem.call_between_servers
  log: W20250301 10:00:00.123456 4711 client_cache.cpp:120] Couldn't open transport for 192.0.2.1:9020 (Connection refused)
- subsystem: doris.subsystem.compaction
  log: W0101 01:01:01.1 1 tablet.cpp:1] failed to do cumulative compaction. res=[E-2000]no suitable versions
- subsystem: doris.subsystem.dictionary
  log: 'KeyNotFoundException: The given key was not present in the dictionary.'
- subsystem: doris.subsystem.export
  log: 'ERROR (a|1) odd: http_port:8040 export:9060'
- subsystem: doris.subsystem.fe_metadata_journal
  log: '2023-03-02 11:07:50,050 ERROR (thrift-server-pool-3|65) [EditLog.logEdit():872] Fatal Error : write stream Exception'
- subsystem: doris.subsystem.start
  log: E20250301 10:00:00.123456 4711 doris_main.cpp:120] failed to init doris storage engine, res=[IO_ERROR]x
- rules: [doris.tablet_already_specified]
  log: WARN (pool-1|8) finish task reports bad. TFinishTaskRequest(backend:TBackend(host:192.0.2.1, be_port:9060, http_port:8040), task_type:STORAGE_MEDIUM_MIGRATE, error_msgs:[tablet is already on specified storage medium 1])
- rules: [doris.task_type_storage_medium_migrate]
  log: |-
    WARN (pool-1|8) finish task reports bad. TFinishTaskRequest(backend:TBackend(host:192.0.2.1, be_port:9060, http_port:8040), task_type:STORAGE_MEDIUM_MIGRATE, error_msgs:[could not migration because has unfinished txns])
    WARN (pool-1|8) finish task reports bad. TFinishTaskRequest(backend:TBackend(host:192.0.2.1, be_port:9060, http_port:8040), task_type:STORAGE_MEDIUM_MIGRATE, error_msgs:[could not migration because has unfinished txns])
    WARN (pool-1|8) finish task reports bad. TFinishTaskRequest(backend:TBackend(host:192.0.2.1, be_port:9060, http_port:8040), task_type:STORAGE_MEDIUM_MIGRATE, error_msgs:[could not migration because has unfinished txns])
- rules: [doris.timeout_txn_manager]
  log: coordinate BE is down
- rules: [doris.timeout_txn_manager]
  source: https://github.com/apache/doris-flink-connector/issues/510
  log: 'errCode = 2, detailMessage = transaction [243259] is already aborted. abort reason: timeout by txn manager'
- rules: [doris.timeout_txn_manager]
  source: https://github.com/apache/doris/issues/4947
  log: 'Message": "errCode = 2, detailMessage = timeout by txn manager'
- rules: [doris.timeout_waiting_send_fragment]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = timeout when waiting for send fragments rpc, query timeout:300'
- rules: [doris.too_many_filtered_rows]
  log: current error rows is more than max error num
- rules: [doris.too_many_filtered_rows]
  log: 'Message": "[CANCELLED][DATA_QUALITY_ERROR]Encountered unqualified data, stop processing'
- rules: [doris.transfer_fe_type_master]
  log: ERROR 65 [Catalog$4.runOneCycle():2252] transfer FE type from MASTER to FOLLOWER. exit
- rules: [doris.try_get_fqdn]
  log: 2024-12-07 09:32:37,370 ERROR (main|1) Fail to find right address to start fe by using fqdn
- rules: [doris.try_get_fqdn]
  log: 2024-12-07 09:32:37,370 ERROR (main|1) The FQDN of the parsed address [a] is not the same as the FQDN obtained from the host [b]
- rules: [doris.type_load_run_fail]
  log: 'ErrorMsg: type:LOAD_RUN_FAIL; msg:errCode = 2, detailMessage = partition id 10233 not found'
- rules: [doris.type_load_run_fail]
  log: type:LOAD_RUN_FAIL; msg:the broker dislikes hdfs://ns1/a.orc
- rules: [doris.type_load_run_fail]
  log: 'type:LOAD_RUN_FAIL; msg:LeaseExpiredException: No lease on /a'
- rules: [doris.unable_find_dest_path]
  log: |-
    2025-01-01 10:00:00,000 WARN (main|1) [Env.run():100] unable to find dest path for new replica
    2025-01-01 10:00:00,000 WARN (main|1) [Env.run():100] unable to find dest path for new replica
    2025-01-01 10:00:00,000 WARN (main|1) [Env.run():100] unable to find dest path for new replica
    2025-01-01 10:00:00,000 WARN (main|1) [Env.run():100] unable to find dest path for new replica
    2025-01-01 10:00:00,000 WARN (main|1) [Env.run():100] unable to find dest path for new replica
- rules: [doris.unrecognized_doris_type]
  log: 'java.lang.IllegalArgumentException: FLINK type is DATEV2, but arrow type is DATEDAY.'
- rules: [doris.version_already_merged]
  log: failed to initialize storage reader. tablet=22.12.de41-e1cf, res=-230, backend=192.0.2.1
- rules: [doris.version_already_merged, doris.missed_version]
  source: https://github.com/apache/doris/issues/42021
  log: |-
    fail to find path in version_graph. spec_version: 0-44
    missed_versions is empty, spec_version 44, max_version 68
- rules: [doris.version_already_merged, doris.missed_version]
  source: https://github.com/apache/doris/issues/42021
  log: |-
    fail to find path in version_graph. spec_version: 0-44
    version already has been merged
- rules: [doris.version_count]
  log: '[E-235]failed to init rowset builder. version count: 2001, exceed limit: 2000'
- rules: [doris.version_count]
  log: tablet writer write failed, tablet_id=1539539, txn_id=38873401, err=-235
- rules: [doris.version_count]
  log: '[E-235]failed to init rowset builder. version count: 4003, exceed limit: 4000, tablet: 17'
- rules: [doris.version_count]
  source: https://github.com/apache/doris/issues/10056
  log: tablet writer write failed, tablet_id=10020, txn_id=8812, err=-235
- rules: [doris.vm_max_map_count]
  log: Please set vm.max_map_count to be 2000000 under root using 'sysctl -w vm.max_map_count=2000000'.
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
    Unrecognized VM option 'UseParNewGC'
    Error: Could not create the Java Virtual Machine.
- rules: [jvm.out_of_memory]
  log: |-
    java.lang.OutOfMemoryError: Java heap space
    	at org.apache.doris.catalog.Env.loadImage(Env.java:1)
- rules: [jvm.wrong_java_version]
  log: 'java.lang.UnsupportedClassVersionError: org/apache/doris/DorisFE'
- rules: [kerberos.authentication_failed]
  log: 'ERROR 1105 (HY000): errCode = 2, detailMessage = failed to init reader: GSS initiate failed'
- rules: [os.too_many_open_files]
  log: 'W0709 10:00:00.1 7 beta_rowset.cpp:55] failed to open segment. /d/data/0/12/1/02_0.dat under rowset 02 : Too many open files'
