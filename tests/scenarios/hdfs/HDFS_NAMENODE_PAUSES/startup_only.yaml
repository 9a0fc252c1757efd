description: A NameNode paused only while it started.
source: https://phabricator.wikimedia.org/T193257
state: healthy_2
changes:
  namenodes:
    0: {started_at: '2026-11-23T11:00:00Z', long_pauses: 4}
checks:
  HDFS_NAMENODE_PAUSES:
    severity: ok
    objects: []
    causes: []
