description: The standby is in safe mode.
source: https://community.cloudera.com/t5/Support-Questions/Checkpoint-Status-on-name-node/td-p/19918/page/2
state: healthy_2
changes:
  namenodes:
    0: {checkpoint_at: '2026-11-22T12:00:00Z'}
    1: {safe_mode: true, checkpoint_at: '2026-11-22T12:00:00Z'}
checks:
  HDFS_CHECKPOINT_AGE:
    severity: critical
    objects: [prod/hdfs/node1/namenode]
    causes: [hdfs.checkpoint.standby_in_safe_mode]
