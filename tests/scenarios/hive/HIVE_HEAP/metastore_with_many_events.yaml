description: A metastore's heap is full while NOTIFICATION_LOG is huge.
source: https://github.com/apache/hive/pull/537
state: healthy
changes:
  processes:
  - name: prod/hive/node1/metastore
    heap: {uptime_s: 4000.0, gc_s: 900.0, old_max_bytes: 100, old_left_bytes: 99}
  database:
    where: db
    rows: {TXN_COMPONENTS: $remove, COMPLETED_TXN_COMPONENTS: $remove, TXN_TO_WRITE_ID: $remove, TXNS: 1, NOTIFICATION_LOG: 9000000}
checks:
  HIVE_HEAP:
    severity: critical
    objects: [prod/hive/node1/metastore]
    causes: [hive.heap.event_cleanup, hive.heap.metastore]
