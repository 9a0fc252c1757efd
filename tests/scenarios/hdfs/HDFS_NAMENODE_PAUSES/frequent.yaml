description: A NameNode pauses several times a week.
source: https://phabricator.wikimedia.org/T193257
state: healthy_2
changes:
  namenodes:
    0: {started_at: '2026-10-24T12:00:00Z', long_pauses: 19}
checks:
  HDFS_NAMENODE_PAUSES:
    severity: warning
    objects: [prod/hdfs/node1/namenode]
    causes: [hdfs.namenode_pauses]
