description: Decommissioned DataNodes hold all replicas of an open file.
source: https://github.com/apache/hadoop/pull/7179
state: healthy
changes:
  backups: $remove
  images: $remove
  cluster: emr
  taken_at: '2024-12-05T16:30:00Z'
  nameservice: emr
  expected:
    0: {name: emr/hdfs/nn-0/namenode}
    1: {name: emr/hdfs/nn-0/zkfc}
    2: {name: emr/hdfs/nn-1/namenode}
    3: {name: emr/hdfs/nn-1/zkfc}
    4: {name: emr/hdfs/jn-0/journalnode}
    5: {name: emr/hdfs/jn-1/journalnode}
    6: {name: emr/hdfs/jn-2/journalnode}
    7: {name: emr/hdfs/dn-1/datanode}
    8: {name: emr/hdfs/dn-2/datanode}
    9: {name: emr/hdfs/dn-3/datanode}
    10: {name: emr/hdfs/dn-4/datanode}
    11: {name: emr/hdfs/dn-5/datanode}
    12: {name: emr/hdfs/dn-6/datanode}
  namenodes:
    0: {instance: emr/hdfs/nn-0/namenode, checkpoint_at: '2024-12-05T15:50:00Z', started_at: '2024-12-01T00:00:00Z', version: 3.3.6}
    1: {instance: emr/hdfs/nn-1/namenode, checkpoint_at: '2024-12-05T15:50:00Z', started_at: '2024-12-01T00:00:00Z', version: 3.3.6}
  zkfcs:
  - {instance: emr/hdfs/nn-0/zkfc}
  - {instance: emr/hdfs/nn-1/zkfc}
  journalnodes:
    0: {instance: emr/hdfs/jn-0/journalnode}
    1: {instance: emr/hdfs/jn-1/journalnode}
    2: {instance: emr/hdfs/jn-2/journalnode}
  datanodes:
    0: {volumes: $remove, uuid: u-dn-1, admin_state: decommissioned, capacity_bytes: 1073741824000, used_bytes: 322122547200,
      remaining_bytes: 644245094400, blocks: 2000, version: 3.3.6}
    1: {volumes: $remove, uuid: u-dn-2, admin_state: decommissioned, capacity_bytes: 1073741824000, used_bytes: 322122547200,
      remaining_bytes: 644245094400, blocks: 2000, version: 3.3.6}
    2: {volumes: $remove, uuid: u-dn-3, admin_state: decommissioned, capacity_bytes: 1073741824000, used_bytes: 322122547200,
      remaining_bytes: 644245094400, blocks: 2000, version: 3.3.6}
    3: {volumes: $remove, uuid: u-dn-4, capacity_bytes: 1073741824000, used_bytes: 322122547200, remaining_bytes: 644245094400,
      blocks: 2000, version: 3.3.6}
    4: {volumes: $remove, uuid: u-dn-5, capacity_bytes: 1073741824000, used_bytes: 322122547200, remaining_bytes: 644245094400,
      blocks: 2000, version: 3.3.6}
    5: {volumes: $remove, uuid: u-dn-6, capacity_bytes: 1073741824000, used_bytes: 322122547200, remaining_bytes: 644245094400,
      blocks: 2000, version: 3.3.6}
  replicated_blocks: {total: $remove}
  pending: {total_blocks: 4000}
  degraded_blocks: {scanned_files: 900}
  datanode_probes:
  - {instance: emr/hdfs/dn-1/datanode, uptime_s: 90000}
  - {instance: emr/hdfs/dn-2/datanode, uptime_s: 90000}
  - {instance: emr/hdfs/dn-3/datanode, uptime_s: 90000}
  - {instance: emr/hdfs/dn-4/datanode, uptime_s: 90000}
  - {instance: emr/hdfs/dn-5/datanode, uptime_s: 90000}
  - {instance: emr/hdfs/dn-6/datanode, uptime_s: 90000}
  survey:
    being_written:
    - file: /tmp/open
      block: blk_1073741825_1002
      length_bytes: 134217728
      wanted: 3
      live: 0
      leaving: 3
      locations: ['10.0.3.1:9866', '10.0.3.2:9866', '10.0.3.3:9866']
      racks: 1
      being_written: true
checks:
  HDFS_DATANODE_LEAVING:
    severity: warning
    objects: [emr/hdfs/dn-1/datanode, emr/hdfs/dn-2/datanode, emr/hdfs/dn-3/datanode]
    causes: [hdfs.leaving.decommissioned]
gate:
  emr/hdfs/nn-0/namenode: [ok]
  emr/hdfs/nn-0/zkfc: [ok]
  emr/hdfs/nn-1/namenode: [ok]
  emr/hdfs/nn-1/zkfc: [ok]
  emr/hdfs/jn-0/journalnode: [ok]
  emr/hdfs/jn-1/journalnode: [ok]
  emr/hdfs/jn-2/journalnode: [ok]
  emr/hdfs/dn-1/datanode: [ok]
  emr/hdfs/dn-2/datanode: [ok]
  emr/hdfs/nn-0/namenode emr/hdfs/nn-0/zkfc: [ok]
  emr/hdfs/dn-1/datanode emr/hdfs/dn-2/datanode: [ok]
