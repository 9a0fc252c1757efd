description: The last restore test is too old.
state: healthy_2
changes:
  backups:
    0: {newest: $remove, newest_at: $remove, proved_at: $remove}
checks:
  HDFS_BACKUP_PROVED_AGE:
    severity: warning
    objects: [/data]
    causes: [hdfs.backup_proved_age]
