description: One long compilation blocks another statement.
state: healthy
changes:
  servers:
    3:
      metrics: {waiting_to_compile: 1}
      queries:
      - {id: q1, state: RUNNING, sql: SELECT 1, elapsed_s: 400.0, stage: compiling}
      - {id: op2, state: RUNNING, elapsed_s: 70.0, operation: op2}
checks:
  HIVE_COMPILE_QUEUE:
    severity: warning
    objects: [prod/hive/node4/hiveserver2]
    causes: [hive.compile.blocked, hive.compile.serial]
