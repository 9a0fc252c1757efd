description: One client has hundreds of metastore connections, below the threshold.
source: https://github.com/apache/drill/pull/543
state: healthy
changes:
  processes:
  - name: prod/hive/node1/metastore
    pid: 7
    connections: 700
    clients: {10.0.0.7: 690, 10.0.0.8: 10}
checks:
  HIVE_SESSIONS:
    severity: ok
    objects: []
    causes: [hive.sessions.metastore_one_client]
