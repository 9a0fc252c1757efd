description: No edits were written while no NameNode was active.
state: healthy_2
changes:
  namenodes:
    0: {last_txid: 9000000, state_since: '2026-11-23T11:59:00Z'}
    1: {last_txid: 8999997, edits_age_s: 86400.0}
checks:
  HDFS_STANDBY_LAG:
    severity: warning
    objects: [prod/hdfs/node2/namenode]
    causes: [hdfs.standby.not_tailing]
gate:
  prod/hdfs/node1/namenode: [wait, HDFS_STANDBY]
  prod/hdfs/node1/zkfc: [wait, HDFS_STANDBY]
  prod/hdfs/node1/journalnode: [ok]
  prod/hdfs/node1/datanode: [ok]
  prod/hdfs/node2/namenode: [ok]
  prod/hdfs/node2/zkfc: [ok]
  prod/hdfs/node2/journalnode: [ok]
  prod/hdfs/node2/datanode: [ok]
  prod/hdfs/node3/journalnode: [ok]
  prod/hdfs/node1/namenode prod/hdfs/node1/zkfc: [wait, HDFS_STANDBY]
  prod/hdfs/node2/datanode prod/hdfs/node3/journalnode: [ok]
