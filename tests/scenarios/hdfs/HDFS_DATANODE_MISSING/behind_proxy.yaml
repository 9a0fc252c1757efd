description: DataNodes behind one address replace each other.
source: https://github.com/Gradiant/bigdata-charts/issues/3
state: healthy_3
changes:
  backups: $remove
  images: $remove
  cluster: pods
  taken_at: '2020-03-20T10:45:00Z'
  nameservice: pods
  expected:
    10: $remove
    0: {name: pods/hdfs/nn-0/namenode}
    1: {name: pods/hdfs/nn-0/zkfc}
    2: {name: pods/hdfs/nn-1/namenode}
    3: {name: pods/hdfs/nn-1/zkfc}
    4: {name: pods/hdfs/jn-0/journalnode}
    5: {name: pods/hdfs/jn-1/journalnode}
    6: {name: pods/hdfs/jn-2/journalnode}
    7: {name: pods/hdfs/datanode-0/datanode, host: datanode-0, port: 50010}
    8: {name: pods/hdfs/datanode-1/datanode, host: datanode-1, port: 50010}
    9: {name: pods/hdfs/datanode-2/datanode, host: datanode-2, port: 50010}
  namenodes:
    0: {instance: pods/hdfs/nn-0/namenode, checkpoint_at: '2020-03-20T09:50:00Z', started_at: '2020-03-01T00:00:00Z',
      version: 2.7.7, live_datanodes: 1, reported_datanodes: 1}
    1: {instance: pods/hdfs/nn-1/namenode, checkpoint_at: '2020-03-20T09:50:00Z', started_at: '2020-03-01T00:00:00Z',
      version: 2.7.7, live_datanodes: 1, reported_datanodes: 1}
  zkfcs:
  - {instance: pods/hdfs/nn-0/zkfc}
  - {instance: pods/hdfs/nn-1/zkfc}
  journalnodes:
    0: {instance: pods/hdfs/jn-0/journalnode}
    1: {instance: pods/hdfs/jn-1/journalnode}
    2: {instance: pods/hdfs/jn-2/journalnode}
  datanodes:
    1: $remove
    2: $remove
    3: $remove
    0: {hostname: datanode-2.datanode.dev.svc.cluster.local, address: 10.1.96.1, port: 50010, uuid: u-datanode-2, capacity_bytes: 1073741824000,
      used_bytes: 322122547200, remaining_bytes: 644245094400, blocks: 2000, version: 2.7.7}
  replicated_blocks: {total: $remove}
  pending: {total_blocks: 0}
  datanode_probes:
  - {instance: pods/hdfs/datanode-0/datanode, uptime_s: 90000}
  - {instance: pods/hdfs/datanode-1/datanode, uptime_s: 90000}
  - {instance: pods/hdfs/datanode-2/datanode, uptime_s: 90000}
  survey: {lowest_copies: $remove, scanned_files: 0}
checks:
  HDFS_DATANODE_MISSING:
    severity: critical
    objects: [pods/hdfs/datanode-0/datanode, pods/hdfs/datanode-1/datanode]
    causes: [hdfs.inventory.wrong_address]
gate:
  pods/hdfs/nn-0/namenode: [wait, HDFS_DATANODE_UNHEARD]
  pods/hdfs/nn-0/zkfc: [wait, HDFS_DATANODE_UNHEARD]
  pods/hdfs/nn-1/namenode: [wait, HDFS_DATANODE_UNHEARD]
  pods/hdfs/nn-1/zkfc: [wait, HDFS_DATANODE_UNHEARD]
  pods/hdfs/jn-0/journalnode: [wait, HDFS_DATANODE_UNHEARD]
  pods/hdfs/jn-1/journalnode: [wait, HDFS_DATANODE_UNHEARD]
  pods/hdfs/jn-2/journalnode: [wait, HDFS_DATANODE_UNHEARD]
  pods/hdfs/datanode-0/datanode: [wait, HDFS_DATANODE_UNHEARD]
  pods/hdfs/datanode-1/datanode: [wait, HDFS_DATANODE_UNHEARD]
  pods/hdfs/nn-0/namenode pods/hdfs/nn-0/zkfc: [wait, HDFS_DATANODE_UNHEARD]
  pods/hdfs/datanode-0/datanode pods/hdfs/datanode-1/datanode: [wait, HDFS_DATANODE_UNHEARD]
