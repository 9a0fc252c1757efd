description: Some servers still run the old version.
state: healthy_3
changes:
  datanodes:
    2: {version: 2.10.2}
  rolling_upgrade: {under_way: true, rollback_image: true, started_at: '2021-05-19T09:00:00Z'}
checks:
  HDFS_ROLLING_UPGRADE:
    severity: warning
    objects: []
    causes: [hdfs.upgrade.mixed_versions]
