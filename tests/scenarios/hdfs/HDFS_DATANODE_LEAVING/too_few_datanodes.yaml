description: Fewer DataNodes would stay than files have replicas.
source: https://docs.cloudera.com/documentation/enterprise/5-2-x/topics/cm_mc_decomm_host.html
state: healthy_3
changes:
  expected: {10: $remove}
  namenodes:
    0: {live_datanodes: 3, reported_datanodes: 3}
    1: {live_datanodes: 3, reported_datanodes: 3}
  datanodes:
    3: $remove
    2:
      admin_state: decommissioning
      leaving: {low_redundancy: 90000, only_copies: 0, for_s: 7200.0}
  pending: {total_blocks: 90000}
  datanode_probes: {3: $remove}
checks:
  HDFS_DATANODE_LEAVING:
    severity: warning
    objects: [batch/hdfs/dn-3/datanode]
    causes: [hdfs.leaving.too_few_datanodes]
