description: The only good replica is on a leaving DataNode.
source: https://github.com/apache/hadoop/pull/4410
state: healthy_3
changes:
  backups: $remove
  images: $remove
  cluster: simple
  taken_at: '2022-06-06T17:00:00Z'
  nameservice: simple
  expected:
    10: $remove
    0: {name: simple/hdfs/nn-0/namenode, address: 100.64.1.1}
    1: {name: simple/hdfs/nn-0/zkfc, address: 100.64.1.1}
    2: {name: simple/hdfs/nn-1/namenode, address: 100.64.1.2}
    3: {name: simple/hdfs/nn-1/zkfc, address: 100.64.1.2}
    4: {name: simple/hdfs/jn-0/journalnode, address: 100.64.2.1}
    5: {name: simple/hdfs/jn-1/journalnode, address: 100.64.2.2}
    6: {name: simple/hdfs/jn-2/journalnode, address: 100.64.2.3}
    7: {name: simple/hdfs/dn-0/datanode, host: dn-0, address: 100.64.13.116}
    8: {name: simple/hdfs/dn-1/datanode, host: dn-1, address: 100.64.13.117}
    9: {name: simple/hdfs/dn-2/datanode, host: dn-2, address: 100.64.13.118}
  namenodes:
    0: {instance: simple/hdfs/nn-0/namenode, checkpoint_at: '2022-06-06T16:30:00Z', started_at: '2022-06-01T00:00:00Z',
      version: 3.3.3, live_datanodes: 3, reported_datanodes: 3}
    1: {instance: simple/hdfs/nn-1/namenode, checkpoint_at: '2022-06-06T16:30:00Z', started_at: '2022-06-01T00:00:00Z',
      version: 3.3.3, live_datanodes: 3, reported_datanodes: 3}
  zkfcs:
  - {instance: simple/hdfs/nn-0/zkfc}
  - {instance: simple/hdfs/nn-1/zkfc}
  journalnodes:
    0: {txns_written: $remove, instance: simple/hdfs/jn-0/journalnode}
    1: {txns_written: $remove, instance: simple/hdfs/jn-1/journalnode}
    2: {txns_written: $remove, instance: simple/hdfs/jn-2/journalnode}
  journal_streams:
    0: {address: '100.64.2.1:8485'}
    1: {address: '100.64.2.2:8485'}
    2: {address: '100.64.2.3:8485'}
  datanodes:
    3: $remove
    0: {hostname: dn-0, address: 100.64.13.116, uuid: a, admin_state: decommissioning, capacity_bytes: 214643507200, used_bytes: 9494528,
      remaining_bytes: 212431516672, blocks: 40, version: 3.3.4}
    1: {hostname: dn-1, address: 100.64.13.117, uuid: b, capacity_bytes: 214643507200, used_bytes: 9494528, remaining_bytes: 212431516672,
      blocks: 40, version: 3.3.4}
    2: {hostname: dn-2, address: 100.64.13.118, uuid: c, capacity_bytes: 214643507200, used_bytes: 9494528, remaining_bytes: 212431516672,
      blocks: 40, version: 3.3.4}
  replicated_blocks: {total: $remove, low_redundancy: 1, corrupt: 1, highest_priority: 1}
  pending: {total_blocks: 40}
  degraded_blocks:
    blocks:
    - file: /hbase/WALs/log1
      block: blk_1073741825
      length_bytes: 134217728
      wanted: 3
      live: 0
      leaving: 1
      locations: ['100.64.13.116:9866', '100.64.13.117:9866', '100.64.13.118:9866']
      corrupt_on: ['100.64.13.117:9866', '100.64.13.118:9866']
      racks: 1
    scanned_files: 40
  datanode_probes: []
  survey:
    scanned_files: 40
    degraded:
    - file: /hbase/WALs/log1
      block: blk_1073741825
      length_bytes: 134217728
      wanted: 3
      live: 0
      leaving: 1
      locations: ['100.64.13.116:9866', '100.64.13.117:9866', '100.64.13.118:9866']
      corrupt_on: ['100.64.13.117:9866', '100.64.13.118:9866']
      racks: 1
checks:
  HDFS_UNDER_REPLICATED:
    severity: critical
    objects: [/hbase/WALs/log1]
    causes: [hdfs.under_replicated.too_few_datanodes]
gate:
  simple/hdfs/nn-0/namenode: [wait, HDFS_CORRUPT]
  simple/hdfs/nn-0/zkfc: [wait, HDFS_CORRUPT]
  simple/hdfs/nn-1/namenode: [wait, HDFS_CORRUPT]
  simple/hdfs/nn-1/zkfc: [wait, HDFS_CORRUPT]
  simple/hdfs/jn-0/journalnode: [wait, HDFS_CORRUPT]
  simple/hdfs/jn-1/journalnode: [wait, HDFS_CORRUPT]
  simple/hdfs/jn-2/journalnode: [wait, HDFS_CORRUPT]
  simple/hdfs/dn-0/datanode: [refuse, HDFS_BLOCK, HDFS_CORRUPT, HDFS_DRAIN]
  simple/hdfs/dn-1/datanode: [refuse, HDFS_CORRUPT, HDFS_DRAIN]
  simple/hdfs/nn-0/namenode simple/hdfs/nn-0/zkfc: [wait, HDFS_CORRUPT]
  simple/hdfs/dn-0/datanode simple/hdfs/dn-1/datanode: [refuse, HDFS_BLOCK, HDFS_CORRUPT, HDFS_DRAIN, HDFS_WRITERS]
