description: A directory has used up its quota.
source: https://hadoop.apache.org/docs/r2.7.6/hadoop-project-dist/hadoop-hdfs/HdfsQuotaAdminGuide.html
state: healthy_3
changes:
  quotas:
  - {path: /data/etl, names: 12, space_bytes: 108851651149824, space_quota_bytes: 109951162777600}
checks:
  HDFS_QUOTA:
    severity: critical
    objects: [/data/etl]
    causes: [hdfs.quota]
