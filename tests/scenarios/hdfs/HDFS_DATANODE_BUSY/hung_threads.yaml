description: One DataNode has far more threads than the others.
source: https://community.cloudera.com/t5/Support-Questions/DataXceiver-threads-stuck-with-high-CPU-usage/m-p/412112/highlight/true
state: healthy_3
changes:
  datanodes:
    0: {transfers: 12}
    1: {version: 3.1.1, transfers: 700}
    2: {transfers: 9}
    3: {transfers: 20}
checks:
  HDFS_DATANODE_BUSY:
    severity: warning
    objects: [batch/hdfs/dn-2/datanode]
    causes: [hdfs.busy.slows_with_uptime]
