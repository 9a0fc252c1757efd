description: A recent upgrade may stay unfinalized.
state: healthy_3
changes:
  namenodes:
    0: {started_at: '2021-06-08T08:00:00Z', upgrade_finalized: false}
checks:
  HDFS_UPGRADE:
    severity: ok
    objects: []
    causes: []
