description: The start of the rolling upgrade is not reported.
state: healthy_2
changes:
  rolling_upgrade: {under_way: true, rollback_image: true}
checks:
  HDFS_ROLLING_UPGRADE:
    severity: unknown
    objects: []
    causes: [hdfs.upgrade.start_unknown]
