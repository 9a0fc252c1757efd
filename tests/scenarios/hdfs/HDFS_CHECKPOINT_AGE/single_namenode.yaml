description: Nothing makes checkpoints for a single NameNode.
source: https://sidgarg-exp.medium.com/how-to-solve-the-issue-of-full-disk-utilization-in-hdfs-namenode-c8d7dc02d3da
state: healthy_3
changes:
  namenodes:
    1: $remove
    0: {last_txid: 400000000, checkpoint_txid: 0, checkpoint_at: '2020-08-12T09:00:00Z'}
checks:
  HDFS_CHECKPOINT_AGE:
    severity: critical
    objects: [batch/hdfs/nn-0/namenode]
    causes: [hdfs.checkpoint.secondary_namenode]
