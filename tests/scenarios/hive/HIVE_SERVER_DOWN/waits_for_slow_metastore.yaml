description: The servers time out only because the metastores are slow.
state: healthy
changes:
  taken_at: '2027-01-08T12:49:13.621968Z'
  unread: {apart: no answer within 4 s}
  expected:
  - {name: prod/hive/node1/metastore, host: node1, rack: r1}
  - {name: prod/hive/node2/metastore, host: node2, rack: r1}
  - {name: prod/hive/node3/hiveserver2, host: node3, rack: r2}
  - {name: prod/hive/node4/hiveserver2, host: node4, rack: r2}
  servers:
    0:
      conf: $remove
      names: {0: '127.69.1.1:9083'}
      canary_ms: 4423.2
      conf_is_late: true
    1:
      conf: $remove
      names: {0: '127.69.2.1:9083'}
      canary_ms: 4423.2
      conf_is_late: true
    2:
      version: $remove
      canary_ms: $remove
      names: {0: '127.69.3.1:10000'}
      failure: silent
      error: no answer to GetSchemas within 6 s
      conf: {hive.server2.tez.initialize.default.sessions: 'true', hive.server2.tez.default.queues: default, hive.server2.idle.session.timeout: 4h,
        hive.query.timeout.seconds: 0s, hive.local.time.zone: LOCAL}
      metrics: {uptime_s: 327.307, old_used_bytes: 102474496, gc_s: 1.086, connections: 2, open_sessions: 2, failed: 0,
        succeeded: 8, open_files: 369, max_open_files: 20000, process: 14172@host 1799412220046}
      sessions:
        0: {id: f0d54a67-d718-4b1c-8e9f-17b6236bed90, user: root, age_s: 0.0, idle_s: 0.0}
        1: {id: 2c19f02d-6d61-4f7c-a976-6c51a807f583, user: root, address: 127.0.0.1, operations: 0, age_s: 92.0, idle_s: 0.0}
      queries: []
      history: []
    3:
      version: $remove
      canary_ms: $remove
      names: {0: '127.69.4.1:10000'}
      failure: silent
      error: no answer to GetSchemas within 6 s
      conf: {hive.compactor.worker.threads: '0', hive.txn.manager: org.apache.hadoop.hive.ql.lockmgr.DummyTxnManager,
        hive.server2.idle.session.timeout: 4h, hive.query.timeout.seconds: 0s, hive.local.time.zone: LOCAL}
      metrics: {uptime_s: 186.241, old_used_bytes: 667878360, old_max_bytes: 1073741824, gc_s: 1.439, open_sessions: 1,
        failed: 0, succeeded: 150, open_files: 365, max_open_files: 20000, process: 32370@host 1799412361158}
      sessions:
      - {id: 314de4db-57e1-4f5b-a84b-1d742f142256, user: root, address: 127.0.0.1, operations: 1, age_s: 0.0, idle_s: 0.0}
      history: []
  discovery:
    znodes: ['serverUri=node3:10000;version=4.0.1;sequence=0000000028', 'serverUri=node4:10000;version=4.0.1;sequence=0000000029']
  transactions: {open: $remove, oldest: $remove, newest_id: 864, aborted: 428}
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
    rows: {PARTITIONS: 50037, TBL_COL_PRIVS: 0, TBL_PRIVS: 68, PART_COL_STATS: 150, NOTIFICATION_LOG: 0, TXNS: 865, TXN_COMPONENTS: 0,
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
  - {name: MColumnDescriptor in SEQUENCE_TABLE, table: CDS, next_id: 101, taken: 1000000001}
  - {name: MSerDeInfo in SEQUENCE_TABLE, table: SERDES, next_id: 3011, taken: 1000000001}
  - {name: '"TXNS_TXN_ID_seq"', table: TXNS, next_id: 876}
checks:
  HIVE_SERVER_DOWN:
    severity: critical
    objects: [prod/hive/node3/hiveserver2, prod/hive/node4/hiveserver2]
    causes: [hive.server.waits_for_metastore]
gate:
  prod/hive/node1/metastore: [unknown, HIVE_UNKNOWN]
  prod/hive/node2/metastore: [unknown, HIVE_UNKNOWN]
  prod/hive/node3/hiveserver2: [unknown, HIVE_UNKNOWN]
  prod/hive/node4/hiveserver2: [unknown, HIVE_UNKNOWN]
  prod/hive/node1/metastore prod/hive/node2/metastore: [unknown, HIVE_LAST_METASTORE, HIVE_UNKNOWN]
  prod/hive/node3/hiveserver2 prod/hive/node4/hiveserver2: [unknown, HIVE_UNKNOWN]
