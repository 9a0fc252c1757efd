description: A file with one replica is being written.
source: https://github.com/confluentinc/kafka-connect-hdfs/issues/431
state: healthy_3
changes:
  expected: {10: $remove}
  namenodes:
    0: {live_datanodes: 3, reported_datanodes: 3}
    1: {live_datanodes: 3, reported_datanodes: 3}
  datanodes: {3: $remove}
  pending: {total_blocks: 90000}
  datanode_probes: {3: $remove}
  survey:
    single:
    - address: 10.0.3.1:9866
      blocks: 2
      files: [/logs/6/log]
      being_written: 1
checks:
  HDFS_UNDER_REPLICATED:
    severity: ok
    objects: []
    causes: []
gate:
  batch/hdfs/nn-0/namenode: [ok]
  batch/hdfs/nn-0/zkfc: [ok]
  batch/hdfs/nn-1/namenode: [ok]
  batch/hdfs/nn-1/zkfc: [ok]
  batch/hdfs/jn-0/journalnode: [ok]
  batch/hdfs/jn-1/journalnode: [ok]
  batch/hdfs/jn-2/journalnode: [ok]
  batch/hdfs/dn-1/datanode: [refuse, HDFS_SINGLE_COPY]
  batch/hdfs/dn-2/datanode: [ok]
  batch/hdfs/nn-0/namenode batch/hdfs/nn-0/zkfc: [ok]
  batch/hdfs/dn-1/datanode batch/hdfs/dn-2/datanode: [refuse, HDFS_SINGLE_COPY, HDFS_WRITERS]
