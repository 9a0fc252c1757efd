description: Statements have waited for a metastore lock for over ten minutes.
state: healthy
changes:
  transactions: $remove
  taken_at: '2027-01-08T12:36:23.422956Z'
  expected:
  - {name: prod/hive/node1/metastore, host: node1, rack: r1}
  - {name: prod/hive/node2/metastore, host: node2, rack: r1}
  - {name: prod/hive/node3/hiveserver2, host: node3, rack: r2}
  - {name: prod/hive/node4/hiveserver2, host: node4, rack: r2}
  servers:
    0:
      names: {0: '127.69.1.1:9083'}
      canary_ms: 7.6
      conf: {metastore.housekeeping.threads.on: 'false', hive.txn.timeout: 300s, hive.metastore.schema.verification: 'true'}
      queries: []
    1:
      names: {0: '127.69.2.1:9083'}
      canary_ms: 14.5
      conf: {metastore.housekeeping.threads.on: 'false', hive.txn.timeout: 300s, hive.metastore.schema.verification: 'true'}
      queries: []
    2:
      names: {0: '127.69.3.1:10000'}
      canary_ms: 71.1
      conf: {hive.server2.tez.initialize.default.sessions: 'true', hive.server2.tez.default.queues: default, hive.server2.idle.session.timeout: 4h,
        hive.query.timeout.seconds: 0s, hive.local.time.zone: LOCAL}
      metrics: {uptime_s: 74.046, old_used_bytes: 98345328, gc_s: 1.123, connections: 6, open_sessions: 5, failed: 0,
        succeeded: 6, open_files: 387, max_open_files: 20000, process: 24554@host 1799411009047}
      sessions:
        0: {id: 3cd0f554-90ca-4a28-b36d-5daf7a4a59eb, user: root, age_s: 28.0, idle_s: 27.0}
        1: {id: 13728ed3-dd2a-4d13-b13c-aa071b72679b, user: root, address: 127.0.0.1, operations: 1, age_s: 21.0, idle_s: 20.0}
        2: {id: fcdf763c-8c85-4383-854f-d53fc91d18ae, user: root, address: 127.0.0.1, operations: 1, age_s: 23.0, idle_s: 23.0}
        3: {id: ec813877-5559-4a8e-a8c5-5ed37116a878, user: root, address: 127.0.0.1, operations: 1, age_s: 25.0, idle_s: 25.0}
        4: {id: 0f798e88-04e5-48f4-b3b8-5d72ccc25ff2, user: root, address: 127.0.0.1, operations: 0, age_s: 34.0, idle_s: 28.0}
      queries:
      - {id: root_20270108122415_45d830a0-23bb-4319-97ce-dec7af237e3c, state: RUNNING, user: root, sql: 'select reflect(''java.lang.Thread'',''sleep'',a*1)
          from ck.l', elapsed_s: 728.114, session: 3cd0f554-90ca-4a28-b36d-5daf7a4a59eb, operation: f898eb37-b087-439d-a7d4-f2214d64807f}
      - {id: root_20270108122418_16d8606a-f168-4354-b22a-f0207cd39463, state: RUNNING, user: root, sql: alter table ck.l
          add columns (b int), elapsed_s: 725.099, session: ec813877-5559-4a8e-a8c5-5ed37116a878, operation: 99f2cd47-8d80-4b5f-9574-0c7ecdb9e2da}
      - {id: root_20270108122420_be91e7af-a0d8-487a-aecf-521410f3cb9a, state: RUNNING, user: root, sql: drop table ck.l,
        elapsed_s: 723.085, session: fcdf763c-8c85-4383-854f-d53fc91d18ae, operation: a0866ad4-4353-4a1a-80e5-a41f23704411}
      - {id: root_20270108122422_1a5cad5d-9f88-4cc9-886c-a7f903ba09fc, state: RUNNING, user: root, sql: select * from
          ck.l, elapsed_s: 721.076, session: 13728ed3-dd2a-4d13-b13c-aa071b72679b, operation: 66281f0c-80c4-4a86-be17-7d9a334a3571}
      history: []
    3:
      names: {0: '127.69.4.1:10000'}
      canary_ms: 46.4
      conf: {hive.compactor.worker.threads: '0', hive.txn.manager: org.apache.hadoop.hive.ql.lockmgr.DummyTxnManager,
        hive.server2.idle.session.timeout: 4h, hive.query.timeout.seconds: 0s, hive.local.time.zone: LOCAL}
      metrics: {uptime_s: 73.926, old_used_bytes: 82046864, gc_s: 0.963, connections: 0, failed: 0, succeeded: 0, open_files: 361,
        max_open_files: 20000, process: 24576@host 1799411009118}
      history: []
  discovery:
    znodes: ['serverUri=node3:10000;version=4.0.1;sequence=0000000018', 'serverUri=node4:10000;version=4.0.1;sequence=0000000017']
  locks:
  - {id: 83, table: ck.l, only_reads: true, user: root, host: client1, transaction: 538, acquired_at: '2027-01-08T12:24:15.678000Z',
    query: root_20270108122415_45d830a0-23bb-4319-97ce-dec7af237e3c}
  - {id: 84, table: ck.l, waits: true, user: root, host: client1, transaction: 539, blocked_by: 83, query: root_20270108122418_16d8606a-f168-4354-b22a-f0207cd39463}
  - {id: 85, table: ck, waits: true, only_reads: true, user: root, host: client1, transaction: 540, query: root_20270108122420_be91e7af-a0d8-487a-aecf-521410f3cb9a}
  - {id: 85, table: ck.l, waits: true, user: root, host: client1, transaction: 540, blocked_by: 83, query: root_20270108122420_be91e7af-a0d8-487a-aecf-521410f3cb9a}
  - {id: 86, table: ck.l, waits: true, only_reads: true, user: root, host: client1, transaction: 541, blocked_by: 84,
    query: root_20270108122422_1a5cad5d-9f88-4cc9-886c-a7f903ba09fc}
  zookeeper_locks: []
  compactions: []
  database:
    where: 127.69.1.1:5433/metastore
    user: hive
    rows: {PARTITIONS: 50032, TBL_COL_PRIVS: 0, TBL_PRIVS: 48, PART_COL_STATS: 150, NOTIFICATION_LOG: 0, TXNS: 545, TXN_COMPONENTS: 0,
      COMPLETED_TXN_COMPONENTS: 10, TXN_TO_WRITE_ID: 10}
    schemas: {public: true}
  schema_versions: [4.0.0]
  counters:
  - {name: NEXT_LOCK_ID, table: HIVE_LOCKS, next_id: 87}
  - {name: NEXT_COMPACTION_QUEUE_ID, table: COMPACTION_QUEUE, next_id: 1}
  - {name: MDatabase in SEQUENCE_TABLE, table: DBS, next_id: 31}
  - {name: MTable in SEQUENCE_TABLE, table: TBLS, next_id: 71, taken: 1000000001}
  - {name: MPartition in SEQUENCE_TABLE, table: PARTITIONS, next_id: 2941, taken: 2000100001}
  - {name: MStorageDescriptor in SEQUENCE_TABLE, table: SDS, next_id: 2981, taken: 1000000001}
  - {name: MColumnDescriptor in SEQUENCE_TABLE, table: CDS, next_id: 71, taken: 1000000001}
  - {name: MSerDeInfo in SEQUENCE_TABLE, table: SERDES, next_id: 2981, taken: 1000000001}
  - {name: '"TXNS_TXN_ID_seq"', table: TXNS, next_id: 542}
  apart: []
checks:
  HIVE_QUERY_AGE:
    severity: warning
    objects: [root_20270108122418_16d8606a-f168-4354-b22a-f0207cd39463, root_20270108122420_be91e7af-a0d8-487a-aecf-521410f3cb9a,
      root_20270108122422_1a5cad5d-9f88-4cc9-886c-a7f903ba09fc]
    causes: [hive.query.waits_for_lock_holder]
  HIVE_LOCKS:
    severity: warning
    objects: [ck.l]
    causes: [hive.locks.blocked]
