description: A snapshot was deleted outside bdops.
state: healthy_2
changes:
  backups:
    0:
      gone: [nightly-1]
checks:
  HDFS_BACKUP_FAILED:
    severity: warning
    objects: [/data/.snapshot/nightly-1]
    causes: [hdfs.backup_failed]
