description: Most recent statements failed.
source: https://community.cloudera.com/t5/Community-Articles/Hiveserver2-Hung-issues-in-Compilation-Phase/ta-p/248566
state: healthy
changes:
  servers:
    3: {sessions: $remove, queries: $remove, history: $remove, failure: silent}
checks:
  HIVE_QUERIES_FAILING:
    severity: critical
    objects: [prod/hive/node4/hiveserver2]
    causes: [hive.queries_failing]
