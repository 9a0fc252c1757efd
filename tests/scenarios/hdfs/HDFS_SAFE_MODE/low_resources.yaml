description: Safe mode outlasts a full disk.
source: https://github.com/apache/hadoop/pull/6207
state: healthy_3
changes:
  backups: $remove
  images: $remove
  cluster: ha
  taken_at: '2023-10-20T09:00:00Z'
  nameservice: ha
  expected:
    0: {name: ha/hdfs/nn-0/namenode}
    1: {name: ha/hdfs/nn-0/zkfc}
    2: {name: ha/hdfs/nn-1/namenode}
    3: {name: ha/hdfs/nn-1/zkfc}
    4: {name: ha/hdfs/jn-0/journalnode}
    5: {name: ha/hdfs/jn-1/journalnode}
    6: {name: ha/hdfs/jn-2/journalnode}
    7: {name: ha/hdfs/dn-1/datanode}
    8: {name: ha/hdfs/dn-2/datanode}
    9: {name: ha/hdfs/dn-3/datanode}
    10: {name: ha/hdfs/dn-4/datanode}
  namenodes:
    0: {instance: ha/hdfs/nn-0/namenode, safe_mode: true, safe_mode_reason: 'Safe mode is ON. Resources are low on NN.
        Please add or free up more resourcesthen turn off safe mode manually. NOTE:  If you turn off safe mode before
        adding resources, the NN will immediately return to safe mode. Use "hdfs dfsadmin -safemode leave" to turn safe
        mode off.', checkpoint_at: '2023-10-20T08:50:00Z', started_at: '2023-10-01T00:00:00Z', version: 3.3.6}
    1: {instance: ha/hdfs/nn-1/namenode, checkpoint_at: '2023-10-20T08:50:00Z', started_at: '2023-10-01T00:00:00Z', version: 3.3.6}
  zkfcs:
  - {instance: ha/hdfs/nn-0/zkfc}
  - {instance: ha/hdfs/nn-1/zkfc}
  journalnodes:
    0: {instance: ha/hdfs/jn-0/journalnode}
    1: {instance: ha/hdfs/jn-1/journalnode}
    2: {instance: ha/hdfs/jn-2/journalnode}
  datanodes:
    0: {uuid: u-dn-1, capacity_bytes: 1073741824000, used_bytes: 322122547200, remaining_bytes: 644245094400, blocks: 2000,
      version: 3.3.6}
    1: {uuid: u-dn-2, capacity_bytes: 1073741824000, used_bytes: 322122547200, remaining_bytes: 644245094400, blocks: 2000,
      version: 3.3.6}
    2: {uuid: u-dn-3, capacity_bytes: 1073741824000, used_bytes: 322122547200, remaining_bytes: 644245094400, blocks: 2000,
      version: 3.3.6}
    3: {uuid: u-dn-4, capacity_bytes: 1073741824000, used_bytes: 322122547200, remaining_bytes: 644245094400, blocks: 2000,
      version: 3.3.6}
  replicated_blocks: {total: $remove}
  pending: {total_blocks: 4000}
  degraded_blocks: {scanned_files: 900}
  datanode_probes:
  - {instance: ha/hdfs/dn-1/datanode, uptime_s: 90000}
  - {instance: ha/hdfs/dn-2/datanode, uptime_s: 90000}
  - {instance: ha/hdfs/dn-3/datanode, uptime_s: 90000}
  - {instance: ha/hdfs/dn-4/datanode, uptime_s: 90000}
checks:
  HDFS_SAFE_MODE:
    severity: critical
    objects: [ha/hdfs/nn-0/namenode]
    causes: [hdfs.safe_mode.low_resources]
gate:
  ha/hdfs/nn-0/namenode: [refuse, HDFS_SAFE_MODE]
  ha/hdfs/nn-0/zkfc: [refuse, HDFS_SAFE_MODE]
  ha/hdfs/nn-1/namenode: [refuse, HDFS_SAFE_MODE]
  ha/hdfs/nn-1/zkfc: [refuse, HDFS_SAFE_MODE]
  ha/hdfs/jn-0/journalnode: [refuse, HDFS_SAFE_MODE]
  ha/hdfs/jn-1/journalnode: [refuse, HDFS_SAFE_MODE]
  ha/hdfs/jn-2/journalnode: [refuse, HDFS_SAFE_MODE]
  ha/hdfs/dn-1/datanode: [refuse, HDFS_SAFE_MODE]
  ha/hdfs/dn-2/datanode: [refuse, HDFS_SAFE_MODE]
  ha/hdfs/nn-0/namenode ha/hdfs/nn-0/zkfc: [refuse, HDFS_SAFE_MODE]
  ha/hdfs/dn-1/datanode ha/hdfs/dn-2/datanode: [refuse, HDFS_SAFE_MODE]
