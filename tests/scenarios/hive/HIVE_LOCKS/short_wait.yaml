description: A statement's user waits briefly behind another lock.
state: healthy
changes:
  servers:
    3:
      queries:
      - {id: q7, state: RUNNING, user: ann, sql: DROP TABLE shop.t, elapsed_s: 3000.0}
  locks:
  - {id: 1, table: shop.t, user: bob}
  - {id: 2, table: shop.t, waits: true, user: ann}
checks:
  HIVE_LOCKS:
    severity: ok
    objects: []
    causes: [hive.locks.waiting_behind]
  HIVE_QUERY_AGE:
    severity: ok
    objects: []
    causes: [hive.query.long_running, hive.query.user_waits_for_lock]
