description: Writers would find no replacement DataNode.
source: https://github.com/microsoft/pai/pull/2895
state: healthy_3
changes:
  open_blocks: $remove
  backups: $remove
  images: $remove
  cluster: simple
  taken_at: '2019-06-04T04:18:00Z'
  nameservice: simple
  expected:
    10: $remove
    0: {name: simple/hdfs/nn-0/namenode}
    1: {name: simple/hdfs/nn-0/zkfc}
    2: {name: simple/hdfs/nn-1/namenode}
    3: {name: simple/hdfs/nn-1/zkfc}
    4: {name: simple/hdfs/jn-0/journalnode, address: 100.64.2.1}
    5: {name: simple/hdfs/jn-1/journalnode, address: 100.64.2.2}
    6: {name: simple/hdfs/jn-2/journalnode, address: 100.64.2.3}
    7: {name: simple/hdfs/dn-0/datanode, host: dn-0, address: 10.0.0.11, port: 5010}
    8: {name: simple/hdfs/dn-1/datanode, host: dn-1, address: 10.0.0.17, port: 5010}
    9: {name: simple/hdfs/dn-2/datanode, host: dn-2, address: 10.0.0.20, port: 5010}
  namenodes:
    0: {instance: simple/hdfs/nn-0/namenode, checkpoint_at: '2019-06-04T04:00:00Z', started_at: '2019-05-01T00:00:00Z',
      version: 2.9.0, live_datanodes: 3, reported_datanodes: 3}
    1: {instance: simple/hdfs/nn-1/namenode, checkpoint_at: '2019-06-04T04:00:00Z', started_at: '2019-05-01T00:00:00Z',
      version: 2.9.0, live_datanodes: 3, reported_datanodes: 3}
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
    0: {hostname: dn-0, address: 10.0.0.11, port: 5010, uuid: u0, capacity_bytes: 214643507200, used_bytes: 9494528, remaining_bytes: 212431516672,
      blocks: 40, version: 3.3.4}
    1: {hostname: dn-1, address: 10.0.0.17, port: 5010, uuid: u1, capacity_bytes: 214643507200, used_bytes: 9494528, remaining_bytes: 212431516672,
      blocks: 40, version: 3.3.4}
    2: {hostname: dn-2, address: 10.0.0.20, port: 5010, uuid: u2, capacity_bytes: 214643507200, used_bytes: 9494528, remaining_bytes: 212431516672,
      blocks: 40, version: 3.3.4}
  replicated_blocks: {total: $remove}
  pending: {total_blocks: 40}
  datanode_probes: []
  survey:
    scanned_files: 40
    being_written:
    - file: /logs/train.log
      block: blk_1075798010
      length_bytes: 1048576
      wanted: 3
      live: 3
      locations: ['10.0.0.11:5010', '10.0.0.17:5010', '10.0.0.20:5010']
      racks: 1
      being_written: true
checks:
  HDFS_UNDER_REPLICATED:
    severity: ok
    objects: []
    causes: []
gate:
  simple/hdfs/nn-0/namenode: [ok]
  simple/hdfs/nn-0/zkfc: [ok]
  simple/hdfs/nn-1/namenode: [ok]
  simple/hdfs/nn-1/zkfc: [ok]
  simple/hdfs/jn-0/journalnode: [ok]
  simple/hdfs/jn-1/journalnode: [ok]
  simple/hdfs/jn-2/journalnode: [ok]
  simple/hdfs/dn-0/datanode: [ok]
  simple/hdfs/dn-1/datanode: [ok]
  simple/hdfs/nn-0/namenode simple/hdfs/nn-0/zkfc: [ok]
  simple/hdfs/dn-0/datanode simple/hdfs/dn-1/datanode: [refuse, HDFS_WRITERS]
