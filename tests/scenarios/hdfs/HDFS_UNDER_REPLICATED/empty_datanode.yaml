description: A DataNode came back empty.
source: https://github.com/Comcast/kube-yarn/issues/14
state: healthy_3
changes:
  expected: {10: $remove}
  namenodes:
    0: {live_datanodes: 3, reported_datanodes: 3}
    1: {live_datanodes: 3, reported_datanodes: 3}
  datanodes:
    3: $remove
    0: {used_bytes: $remove, blocks: $remove, uuid: new, block_report_age_s: 5.0}
  replicated_blocks: {low_redundancy: 90000}
  pending: {total_blocks: 90000}
  datanode_probes:
    3: $remove
    0: {uptime_s: 20}
checks:
  HDFS_UNDER_REPLICATED:
    severity: warning
    objects: []
    causes: [hdfs.under_replicated.empty_datanodes]
gate:
  batch/hdfs/nn-0/namenode: [ok]
  batch/hdfs/nn-0/zkfc: [ok]
  batch/hdfs/nn-1/namenode: [ok]
  batch/hdfs/nn-1/zkfc: [ok]
  batch/hdfs/jn-0/journalnode: [ok]
  batch/hdfs/jn-1/journalnode: [ok]
  batch/hdfs/jn-2/journalnode: [ok]
  batch/hdfs/dn-1/datanode: [ok]
  batch/hdfs/dn-2/datanode: [ok]
  batch/hdfs/nn-0/namenode batch/hdfs/nn-0/zkfc: [ok]
  batch/hdfs/dn-1/datanode batch/hdfs/dn-2/datanode: [refuse, HDFS_BLOCKS_UNNAMED, HDFS_WRITERS]
