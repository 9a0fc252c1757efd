description: Blocks have one replica left.
source: https://github.com/apache/hadoop/pull/4170
state: healthy_3
changes:
  datanodes:
    0: {address: 10.0.9.9}
  replicated_blocks: {low_redundancy: 1, highest_priority: 1}
  degraded_blocks:
    blocks:
    - file: /b
      block: blk_1_1
      length_bytes: 1
      wanted: 3
      live: 1
      locations: ['10.0.9.9:9866']
    scanned_files: 900
  survey:
    degraded:
    - file: /b
      block: blk_1_1
      length_bytes: 1
      wanted: 3
      live: 1
      locations: ['10.0.9.9:9866']
checks:
  HDFS_UNDER_REPLICATED:
    severity: critical
    objects: [/b]
    causes: [hdfs.under_replicated.no_datanode_down]
gate:
  batch/hdfs/nn-0/namenode: [ok]
  batch/hdfs/nn-0/zkfc: [ok]
  batch/hdfs/nn-1/namenode: [ok]
  batch/hdfs/nn-1/zkfc: [ok]
  batch/hdfs/jn-0/journalnode: [ok]
  batch/hdfs/jn-1/journalnode: [ok]
  batch/hdfs/jn-2/journalnode: [ok]
  batch/hdfs/dn-1/datanode: [refuse, HDFS_BLOCK]
  batch/hdfs/dn-2/datanode: [ok]
  batch/hdfs/nn-0/namenode batch/hdfs/nn-0/zkfc: [ok]
  batch/hdfs/dn-1/datanode batch/hdfs/dn-2/datanode: [refuse, HDFS_BLOCK]
