description: The quotas could not be read.
state: healthy_3
changes:
  unread: {quotas: no NameNode is active}
checks:
  HDFS_QUOTA:
    severity: unknown
    objects: []
    causes: [check.query_failed]
