description: Some block reports never arrive.
source: https://github.com/d2iq-archive/dcos-commons/pull/2521
state: healthy
changes:
  backups: $remove
  images: $remove
  cluster: many
  taken_at: '2018-06-06T09:00:00Z'
  nameservice: many
  expected:
    0: {name: many/hdfs/nn-0/namenode}
    1: {name: many/hdfs/nn-0/zkfc}
    2: {name: many/hdfs/nn-1/namenode}
    3: {name: many/hdfs/nn-1/zkfc}
    4: {name: many/hdfs/jn-0/journalnode}
    5: {name: many/hdfs/jn-1/journalnode}
    6: {name: many/hdfs/jn-2/journalnode}
    7: {name: many/hdfs/dn-1/datanode}
    8: {name: many/hdfs/dn-2/datanode}
    9: {name: many/hdfs/dn-3/datanode}
    10: {name: many/hdfs/dn-4/datanode}
    11: {name: many/hdfs/dn-5/datanode}
    12: {name: many/hdfs/dn-6/datanode}
  namenodes:
    0: {instance: many/hdfs/nn-0/namenode, safe_mode: true, safe_mode_reason: Safe mode is ON. The reported blocks 9000000
        needs additional 2990000 blocks to reach the threshold 0.9990 of total blocks 12002002. The number of live datanodes
        6 has reached the minimum number 0. Safe mode will be turned off automatically once the thresholds have been reached.,
      checkpoint_at: '2018-06-06T08:50:00Z', started_at: '2018-06-06T03:00:00Z', version: 2.10.1, reported_datanodes: 3}
    1: {instance: many/hdfs/nn-1/namenode, checkpoint_at: '2018-06-06T08:50:00Z', started_at: '2018-06-06T03:00:00Z',
      version: 2.10.1, reported_datanodes: 3}
  zkfcs:
  - {instance: many/hdfs/nn-0/zkfc}
  - {instance: many/hdfs/nn-1/zkfc}
  journalnodes:
    0: {instance: many/hdfs/jn-0/journalnode}
    1: {instance: many/hdfs/jn-1/journalnode}
    2: {instance: many/hdfs/jn-2/journalnode}
  datanodes:
    0: {volumes: $remove, uuid: u-dn-1, capacity_bytes: 1073741824000, used_bytes: 322122547200, remaining_bytes: 644245094400,
      blocks: 2000, version: 2.10.1}
    1: {volumes: $remove, uuid: u-dn-2, capacity_bytes: 1073741824000, used_bytes: 322122547200, remaining_bytes: 644245094400,
      blocks: 2000, version: 2.10.1}
    2: {volumes: $remove, uuid: u-dn-3, capacity_bytes: 1073741824000, used_bytes: 322122547200, remaining_bytes: 644245094400,
      blocks: 2000, version: 2.10.1}
    3: {block_report_age_s: $remove, blocks: $remove, volumes: $remove, uuid: u-dn-4, capacity_bytes: 1073741824000, used_bytes: 322122547200,
      remaining_bytes: 644245094400, version: 2.10.1}
    4: {block_report_age_s: $remove, blocks: $remove, volumes: $remove, uuid: u-dn-5, capacity_bytes: 1073741824000, used_bytes: 322122547200,
      remaining_bytes: 644245094400, version: 2.10.1}
    5: {block_report_age_s: $remove, blocks: $remove, volumes: $remove, uuid: u-dn-6, capacity_bytes: 1073741824000, used_bytes: 322122547200,
      remaining_bytes: 644245094400, version: 2.10.1}
  replicated_blocks: {total: $remove}
  pending: {total_blocks: 12002002}
  degraded_blocks: {scanned_files: 900}
  datanode_probes:
  - {instance: many/hdfs/dn-1/datanode, uptime_s: 90000}
  - {instance: many/hdfs/dn-2/datanode, uptime_s: 90000}
  - {instance: many/hdfs/dn-3/datanode, uptime_s: 90000}
  - {instance: many/hdfs/dn-4/datanode, uptime_s: 90000}
  - {instance: many/hdfs/dn-5/datanode, uptime_s: 90000}
  - {instance: many/hdfs/dn-6/datanode, uptime_s: 90000}
checks:
  HDFS_SAFE_MODE:
    severity: critical
    objects: [many/hdfs/nn-0/namenode]
    causes: [hdfs.safe_mode.block_reports_pending]
