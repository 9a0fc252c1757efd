description: A live DataNode is also listed under former identities.
source: https://github.com/stackabletech/hdfs-operator/issues/285
state: healthy_3
changes:
  open_blocks: $remove
  backups: $remove
  images: $remove
  cluster: simple
  taken_at: '2022-12-13T12:00:00Z'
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
    0: {instance: simple/hdfs/nn-0/namenode, checkpoint_at: '2022-12-13T11:30:00Z', started_at: '2022-12-01T00:00:00Z',
      version: 3.3.4, live_datanodes: 3, reported_datanodes: 3}
    1: {instance: simple/hdfs/nn-1/namenode, checkpoint_at: '2022-12-13T11:30:00Z', started_at: '2022-12-01T00:00:00Z',
      version: 3.3.4, live_datanodes: 3, reported_datanodes: 3}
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
    0: {block_report_age_s: $remove, used_bytes: $remove, blocks: $remove, hostname: dn-0, address: 100.64.13.90, live: false,
      uuid: old-1, contact_age_s: 90000.0, capacity_bytes: 214643507200, remaining_bytes: 212431516672, version: 3.3.4}
    1: {block_report_age_s: $remove, used_bytes: $remove, blocks: $remove, hostname: dn-0, address: 100.64.13.101, live: false,
      uuid: old-2, contact_age_s: 80000.0, capacity_bytes: 214643507200, remaining_bytes: 212431516672, version: 3.3.4}
    2: {hostname: dn-0, address: 100.64.13.116, uuid: new, capacity_bytes: 214643507200, used_bytes: 9494528, remaining_bytes: 212431516672,
      blocks: 40, version: 3.3.4}
    3: {hostname: dn-1, address: 100.64.13.117, uuid: b, capacity_bytes: 214643507200, used_bytes: 9494528, remaining_bytes: 212431516672,
      blocks: 40, version: 3.3.4}
    4: {hostname: dn-2, address: 100.64.13.118, port: 9866, live: true, uuid: c, rack: /default-rack, contact_age_s: 1.0,
      block_report_age_s: 3000.0, capacity_bytes: 214643507200, used_bytes: 9494528, remaining_bytes: 212431516672, blocks: 40,
      version: 3.3.4}
  replicated_blocks: {total: $remove}
  pending: {total_blocks: 40}
  datanode_probes: []
  survey: {scanned_files: 40}
checks:
  HDFS_DATANODE_DEAD:
    severity: ok
    objects: []
    causes: []
