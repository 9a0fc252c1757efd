description: A server hangs during a long compilation.
source: https://github.com/ExpediaGroup/waggle-dance/issues/126
state: healthy
changes:
  servers:
    2:
      failure: silent
      queries:
        0: {id: q1, user: ann, sql: SELECT * FROM wide, elapsed_s: 900.0, stage: compiling}
checks:
  HIVE_SERVER_DOWN:
    severity: critical
    objects: [prod/hive/node3/hiveserver2]
    causes: [hive.server.hangs_compiling]
