description: The DataNodes that hold the blocks are dead.
source: https://github.com/uwescience/myria/issues/681
state: healthy
changes:
  datanodes:
    0: {volumes: $remove, live: false, contact_age_s: 900000.0}
    1: {volumes: $remove, live: false, contact_age_s: 900000.0}
    2: {volumes: $remove, live: false, contact_age_s: 900000.0}
    3: {volumes: $remove, live: false, contact_age_s: 900000.0}
    4: {volumes: $remove}
    5: {volumes: $remove}
  replicated_blocks: {total: $remove, low_redundancy: 66863, missing: 66863, missing_rf1: 66863}
  corrupt_files:
    paths: [/datasets/a]
    complete: false
checks:
  HDFS_MISSING_BLOCKS:
    severity: critical
    objects: [/datasets/a]
    causes: [hdfs.missing_blocks]
  HDFS_DATANODE_DEAD:
    severity: critical
    objects: [batch/hdfs/dn-1/datanode, batch/hdfs/dn-2/datanode, batch/hdfs/dn-3/datanode, batch/hdfs/dn-4/datanode]
    causes: [hdfs.datanode.dead]
gate:
  batch/hdfs/nn-0/namenode: [refuse, HDFS_DATANODE_UNHEARD, HDFS_MISSING]
  batch/hdfs/nn-0/zkfc: [refuse, HDFS_DATANODE_UNHEARD, HDFS_MISSING]
  batch/hdfs/nn-1/namenode: [refuse, HDFS_DATANODE_UNHEARD, HDFS_MISSING]
  batch/hdfs/nn-1/zkfc: [refuse, HDFS_DATANODE_UNHEARD, HDFS_MISSING]
  batch/hdfs/jn-0/journalnode: [refuse, HDFS_DATANODE_UNHEARD, HDFS_MISSING]
  batch/hdfs/jn-1/journalnode: [refuse, HDFS_DATANODE_UNHEARD, HDFS_MISSING]
  batch/hdfs/jn-2/journalnode: [refuse, HDFS_DATANODE_UNHEARD, HDFS_MISSING]
  batch/hdfs/dn-1/datanode: [refuse, HDFS_DATANODE_UNHEARD, HDFS_MISSING]
  batch/hdfs/dn-2/datanode: [refuse, HDFS_DATANODE_UNHEARD, HDFS_MISSING]
  batch/hdfs/nn-0/namenode batch/hdfs/nn-0/zkfc: [refuse, HDFS_DATANODE_UNHEARD, HDFS_MISSING]
  batch/hdfs/dn-1/datanode batch/hdfs/dn-2/datanode: [refuse, HDFS_DATANODE_UNHEARD, HDFS_MISSING]
