description: Statements wait for a Tez session, and housekeeping is off.
state: healthy
changes:
  taken_at: '2027-01-08T19:52:37.326719Z'
  expected:
  - {name: prod/hive/node1/metastore, host: node1, rack: r1}
  - {name: prod/hive/node2/metastore, host: node2, rack: r1}
  - {name: prod/hive/node3/hiveserver2, host: node3, rack: r2}
  - {name: prod/hive/node4/hiveserver2, host: node4, rack: r2}
  servers:
    0:
      names: {0: '127.69.1.1:9083'}
      canary_ms: 7.8
      conf: {metastore.housekeeping.threads.on: 'false', hive.txn.timeout: 300s, hive.metastore.schema.verification: 'true'}
      queries: []
    1:
      names: {0: '127.69.2.1:9083'}
      canary_ms: 6.8
      conf: {metastore.housekeeping.threads.on: 'false', hive.txn.timeout: 300s, hive.metastore.schema.verification: 'true'}
      queries: []
    2:
      names: {0: '127.69.3.1:10000'}
      canary_ms: 42.7
      conf: {hive.server2.tez.initialize.default.sessions: 'true', hive.server2.tez.default.queues: default, hive.server2.idle.session.timeout: 4h,
        hive.query.timeout.seconds: 0s, hive.local.time.zone: LOCAL}
      metrics: {uptime_s: 76.52, old_used_bytes: 96066128, gc_s: 0.793, connections: 4, open_sessions: 3, failed: 0, succeeded: 0,
        open_files: 383, max_open_files: 20000, process: 23003@host 1799412680297}
      sessions:
        0: {id: b3a53e71-5e9a-4eaa-9de7-20b04734fff8, user: root, age_s: 70.0, idle_s: 68.0}
        1: {id: cc9cfe10-ea49-4f6d-b72b-731b37424cfd, user: root, address: 127.0.0.1, operations: 1, age_s: 66.0, idle_s: 65.0}
        2: {id: 19a73867-ba5e-4c00-94c3-54aaa77f0f21, user: root, address: 127.0.0.1, operations: 1, age_s: 66.0, idle_s: 65.0}
      queries:
        0: {id: root_20270108125126_e5cdf80e-2555-4ea0-98c7-13425fefdf6d, user: root, sql: 'select max(reflect(''java.lang.Thread'',''sleep'',a*450))
            from ck.p where d=''x''', elapsed_s: 25270.019, session: b3a53e71-5e9a-4eaa-9de7-20b04734fff8, operation: 57f3072a-4cfe-4eaa-bdae-bb1a569d99b8}
        1: {id: root_20270108125130_0f8a2020-b195-467b-a87d-d3b89bd664e2, state: RUNNING, user: root, sql: 'select a+2,count(*)
            from ck.p group by a', elapsed_s: 25266.208, session: cc9cfe10-ea49-4f6d-b72b-731b37424cfd, operation: ee0076d5-ca33-44e2-a90d-7f2ebeac2595}
        2: {id: root_20270108125130_7257696d-9ad6-40a6-bac0-f9b35635ef3a, state: RUNNING, user: root, sql: 'select a+1,count(*)
            from ck.p group by a', elapsed_s: 25266.205, session: 19a73867-ba5e-4c00-94c3-54aaa77f0f21, operation: cf92783c-196f-47ab-b645-c48807b5d042}
      history: []
    3:
      names: {0: '127.69.4.1:10000'}
      canary_ms: 19.2
      conf: {hive.compactor.worker.threads: '0', hive.txn.manager: org.apache.hadoop.hive.ql.lockmgr.DummyTxnManager,
        hive.server2.idle.session.timeout: 4h, hive.query.timeout.seconds: 0s, hive.local.time.zone: LOCAL}
      metrics: {uptime_s: 395.662, old_used_bytes: 669187320, old_max_bytes: 1073741824, gc_s: 1.466, failed: 0, succeeded: 157,
        open_files: 377, max_open_files: 20000, process: 32370@host 1799412361158}
      history: []
  discovery:
    znodes: ['serverUri=node3:10000;version=4.0.1;sequence=0000000030', 'serverUri=node4:10000;version=4.0.1;sequence=0000000029']
  transactions:
    newest_id: 881
    open: 4
    aborted: 430
    oldest:
    - {id: 876, user: root, host: client1, started_at: '2027-01-08T12:50:27.290000Z', heard_at: '2027-01-08T12:50:31.748000Z'}
    - {id: 879, user: root, host: client1, started_at: '2027-01-08T12:51:27.443000Z', heard_at: '2027-01-08T12:51:46.455000Z'}
    - {id: 880, user: root, host: client1, started_at: '2027-01-08T12:51:30.697000Z', heard_at: '2027-01-08T12:51:30.697000Z'}
    - {id: 881, user: root, host: client1, started_at: '2027-01-08T12:51:31.015000Z', heard_at: '2027-01-08T12:51:31.015000Z'}
  zookeeper_locks: []
  compactions:
  - {id: 18, table: ck.b, partition: d=1, state: succeeded, queued_at: '2027-01-08T10:43:25.384000Z', started_at: '2027-01-08T12:44:49.686000Z',
    kind: major}
  - {id: 17, table: ck.a, partition: d=1, state: succeeded, queued_at: '2027-01-07T11:42:49.388000Z', started_at: '2027-01-07T11:42:50.257000Z',
    kind: major}
  - {id: 15, table: ck.w, partition: d=1, state: succeeded, queued_at: '2027-01-07T07:39:38.468000Z', started_at: '2027-01-07T11:40:32.712000Z',
    kind: major}
  - {id: 14, table: ck.h, partition: d=1, state: succeeded, queued_at: '2027-01-07T07:39:24.390000Z', started_at: '2027-01-07T11:40:27.225000Z',
    kind: major}
  - {id: 13, table: ck.f, partition: d=1, state: succeeded, queued_at: '2027-01-08T12:38:45.061000Z', started_at: '2027-01-08T12:38:47.226000Z',
    kind: major}
  database:
    where: 127.69.1.1:5433/metastore
    user: hive
    rows: {PARTITIONS: 50037, TBL_COL_PRIVS: 0, TBL_PRIVS: 68, PART_COL_STATS: 150, NOTIFICATION_LOG: 0, TXNS: 871, TXN_COMPONENTS: 0,
      COMPLETED_TXN_COMPONENTS: 8, TXN_TO_WRITE_ID: 22}
    schemas: {public: true}
  schema_versions: [4.0.0]
  counters:
  - {name: NEXT_LOCK_ID, table: HIVE_LOCKS, next_id: 229}
  - {name: NEXT_COMPACTION_QUEUE_ID, table: COMPACTION_QUEUE, next_id: 19}
  - {name: MDatabase in SEQUENCE_TABLE, table: DBS, next_id: 31}
  - {name: MTable in SEQUENCE_TABLE, table: TBLS, next_id: 101, taken: 1000000001}
  - {name: MPartition in SEQUENCE_TABLE, table: PARTITIONS, next_id: 2971, taken: 2000100001}
  - {name: MStorageDescriptor in SEQUENCE_TABLE, table: SDS, next_id: 3011, taken: 1000000001}
  - {name: MColumnDescriptor in SEQUENCE_TABLE, table: CDS, next_id: 111, taken: 1000000001}
  - {name: MSerDeInfo in SEQUENCE_TABLE, table: SERDES, next_id: 3011, taken: 1000000001}
  - {name: '"TXNS_TXN_ID_seq"', table: TXNS, next_id: 882}
  apart: []
checks:
  HIVE_OPEN_TXN_AGE:
    severity: ok
    objects: []
    causes: [hive.txn.long_open, hive.txn.no_heartbeat, hive.txn.housekeeping_off]
  HIVE_QUERY_AGE:
    severity: warning
    objects: [root_20270108125126_e5cdf80e-2555-4ea0-98c7-13425fefdf6d, root_20270108125130_0f8a2020-b195-467b-a87d-d3b89bd664e2,
      root_20270108125130_7257696d-9ad6-40a6-bac0-f9b35635ef3a]
    causes: [hive.query.tez_pool]
