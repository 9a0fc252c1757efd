description: DataNodes run, but their heartbeats do not arrive.
source: https://github.com/apache-spark-on-k8s/kubernetes-HDFS/issues/48
state: healthy_3
changes:
  expected: {10: $remove}
  namenodes:
    0: {live_datanodes: 3, reported_datanodes: 3}
    1: {live_datanodes: 3, reported_datanodes: 3}
  datanodes:
    3: $remove
    0: {live: false, contact_age_s: 900.0, probe: it runs (up for 900000 s)}
    1: {live: false, contact_age_s: 900.0, probe: it runs (up for 900000 s)}
  pending: {total_blocks: 90000}
  datanode_probes: {3: $remove}
checks:
  HDFS_DATANODE_DEAD:
    severity: critical
    objects: [batch/hdfs/dn-1/datanode, batch/hdfs/dn-2/datanode]
    causes: [hdfs.datanode.running_but_dead]
