description: The newest snapshot is too old.
state: healthy_2
changes:
  backups:
    0: {newest_at: '2026-11-22T00:00:00Z'}
checks:
  HDFS_BACKUP_AGE:
    severity: warning
    objects: [/data]
    causes: [hdfs.backup_age]
