description: One job opens a metastore connection for each input line.
source: https://github.com/airbnb/reair/issues/36
state: healthy
changes:
  processes:
  - name: prod/hive/node1/metastore
    connections: 940
    clients: {10.0.0.7: 900}
checks:
  HIVE_SESSIONS:
    severity: critical
    objects: [prod/hive/node1/metastore]
    causes: [hive.sessions.metastore_one_client]
