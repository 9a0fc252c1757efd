description: A minor compaction fails on files from LOAD DATA.
source: https://github.com/apache/hive/pull/3000
state: healthy
changes:
  compactions:
  - {id: 2, table: shop.t, state: failed, kind: minor, failures: 2, error: java.lang.NullPointerException}
checks:
  HIVE_COMPACTION_FAILED:
    severity: critical
    objects: [shop.t]
    causes: [hive.compaction.minor_on_original_files, hive.compaction.retry]
