description: A compaction runs out of heap.
state: healthy
changes:
  compactions:
  - {table: shop.t, state: failed, failures: 1, error: 'java.lang.OutOfMemoryError: Java heap space'}
checks:
  HIVE_COMPACTION_FAILED:
    severity: warning
    objects: [shop.t]
    causes: [hive.compaction.out_of_memory, hive.compaction.retry]
