description: Every DataNode has a replica, so the corrupt one stays.
source: https://github.com/apache/hadoop/pull/7749
state: healthy_3
changes:
  expected: {10: $remove}
  namenodes:
    0: {live_datanodes: 3, reported_datanodes: 3}
    1: {live_datanodes: 3, reported_datanodes: 3}
  datanodes: {3: $remove}
  replicated_blocks: {low_redundancy: 1, corrupt: 1}
  pending: {total_blocks: 90000}
  degraded_blocks:
    blocks:
    - file: /f
      block: b
      length_bytes: 1
      wanted: 3
      live: 2
      locations: ['10.0.3.1:9866', '10.0.3.2:9866']
      corrupt_on: ['10.0.3.3:9866']
    scanned_files: 900
  datanode_probes: {3: $remove}
  survey:
    degraded:
    - file: /f
      block: b
      length_bytes: 1
      wanted: 3
      live: 2
      locations: ['10.0.3.1:9866', '10.0.3.2:9866']
      corrupt_on: ['10.0.3.3:9866']
checks:
  HDFS_CORRUPT_REPLICAS:
    severity: warning
    objects: [/f]
    causes: [hdfs.corrupt.no_target]
  HDFS_UNDER_REPLICATED:
    severity: warning
    objects: [/f]
    causes: [hdfs.under_replicated.corrupt_replicas]
gate:
  batch/hdfs/nn-0/namenode: [wait, HDFS_CORRUPT]
  batch/hdfs/nn-0/zkfc: [wait, HDFS_CORRUPT]
  batch/hdfs/nn-1/namenode: [wait, HDFS_CORRUPT]
  batch/hdfs/nn-1/zkfc: [wait, HDFS_CORRUPT]
  batch/hdfs/jn-0/journalnode: [wait, HDFS_CORRUPT]
  batch/hdfs/jn-1/journalnode: [wait, HDFS_CORRUPT]
  batch/hdfs/jn-2/journalnode: [wait, HDFS_CORRUPT]
  batch/hdfs/dn-1/datanode: [wait, HDFS_CORRUPT]
  batch/hdfs/dn-2/datanode: [wait, HDFS_CORRUPT]
  batch/hdfs/nn-0/namenode batch/hdfs/nn-0/zkfc: [wait, HDFS_CORRUPT]
  batch/hdfs/dn-1/datanode batch/hdfs/dn-2/datanode: [refuse, HDFS_BLOCK, HDFS_CORRUPT, HDFS_WRITERS]
