description: The standby has a failed name directory.
source: https://www.alibabacloud.com/help/en/emr/emr-on-ecs/user-guide/handle-the-issue-that-a-large-amount-of-disk-space-is-occupied-by-the-editlog-directory-of-the-namenode-or-journalnode
state: healthy_2
changes:
  namenodes:
    0: {checkpoint_at: '2026-11-20T12:00:00Z'}
    1:
      checkpoint_at: '2026-11-20T12:00:00Z'
      failed_name_dirs: [/mnt/disk1/hdfs/name]
checks:
  HDFS_CHECKPOINT_AGE:
    severity: critical
    objects: [prod/hdfs/node1/namenode]
    causes: [hdfs.checkpoint.failed_name_dirs]
  HDFS_NAME_DIR_FAILED:
    severity: critical
    objects: [prod/hdfs/node2/namenode /mnt/disk1/hdfs/name]
    causes: [hdfs.name_dir_failed]
