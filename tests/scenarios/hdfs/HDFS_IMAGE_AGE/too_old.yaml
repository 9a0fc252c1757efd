description: The newest NameNode image is too old.
state: healthy_2
changes:
  images: {newest_at: '2026-11-20T00:00:00Z'}
checks:
  HDFS_IMAGE_AGE:
    severity: critical
    objects: [/mnt/backups]
    causes: [hdfs.image_age]
