description: Both NameNodes are standby although their failover controllers run.
source: https://support.huaweicloud.com/intl/en-us/cmpntguide-mrs/mrs_01_1706.html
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
    0: {state: standby}
checks:
  HDFS_ACTIVE_NAMENODE:
    severity: critical
    objects: [prod/hdfs/node1/namenode, prod/hdfs/node2/namenode]
    causes: [hdfs.active.no_election]
gate:
  prod/hdfs/node1/namenode: [wait, HDFS_ACTIVE]
  prod/hdfs/node1/zkfc: [ok]
  prod/hdfs/node1/journalnode: [wait, HDFS_ACTIVE]
  prod/hdfs/node1/datanode: [wait, HDFS_ACTIVE]
  prod/hdfs/node2/namenode: [wait, HDFS_ACTIVE]
  prod/hdfs/node2/zkfc: [ok]
  prod/hdfs/node2/journalnode: [wait, HDFS_ACTIVE]
  prod/hdfs/node2/datanode: [wait, HDFS_ACTIVE]
  prod/hdfs/node3/journalnode: [wait, HDFS_ACTIVE]
  prod/hdfs/node1/namenode prod/hdfs/node1/zkfc: [wait, HDFS_ACTIVE]
  prod/hdfs/node2/datanode prod/hdfs/node3/journalnode: [wait, HDFS_ACTIVE]
