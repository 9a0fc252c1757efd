description: Both NameNodes are still loading their edits.
source: https://discuss.pivotal.io/hc/en-us/articles/201298766-Namenode-busy-replaying-edit-logs-HDFS-cluster-is-unavailable-What-next
state: healthy_2
changes:
  journal_streams: $remove
  replicated_blocks: $remove
  ec_groups: $remove
  pending: $remove
  corrupt_files: $remove
  degraded_blocks: $remove
  survey: $remove
  rolling_upgrade: $remove
  backups: $remove
  namenodes:
  - {instance: prod/hdfs/node1/namenode, state: initializing, ready: false, not_ready_reason: it loads its image (43%
      done), heap_used_bytes: 8589934592, heap_max_bytes: 17179869184}
  - {instance: prod/hdfs/node2/namenode, state: initializing, ready: false, not_ready_reason: it loads its image (43%
      done), heap_used_bytes: 8589934592, heap_max_bytes: 17179869184}
checks:
  HDFS_ACTIVE_NAMENODE:
    severity: critical
    objects: [prod/hdfs/node1/namenode, prod/hdfs/node2/namenode]
    causes: [hdfs.active.loading]
  HDFS_NAMENODE_DOWN:
    severity: warning
    objects: [prod/hdfs/node1/namenode, prod/hdfs/node2/namenode]
    causes: [hdfs.namenode.starting]
