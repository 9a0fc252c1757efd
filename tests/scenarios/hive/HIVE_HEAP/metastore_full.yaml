description: The calls of one job fill a metastore's heap.
source: https://blog.verysu.com/aritcle/java/2193
state: healthy
changes:
  processes:
  - name: prod/hive/node1/metastore
    pid: 7
    heap: {uptime_s: 200000.0, gc_s: 900.0, old_max_bytes: 34359738368, old_left_bytes: 33285996544}
checks:
  HIVE_HEAP:
    severity: critical
    objects: [prod/hive/node1/metastore]
    causes: [hive.heap.metastore]
