description: One client's sessions use almost all worker threads.
state: healthy
changes:
  servers:
    3:
      metrics: {uptime_s: $remove, old_used_bytes: $remove, old_max_bytes: $remove, gc_s: $remove, waiting_to_compile: $remove,
        failed: $remove, succeeded: $remove, connections: 28, open_sessions: 28}
      sessions:
      - {id: s0, user: bi, address: 10.0.0.1}
      - {id: s1, user: bi, address: 10.0.0.1}
      - {id: s2, user: bi, address: 10.0.0.1}
      - {id: s3, user: bi, address: 10.0.0.1}
      - {id: s4, user: bi, address: 10.0.0.1}
      - {id: s5, user: bi, address: 10.0.0.1}
      - {id: s6, user: bi, address: 10.0.0.1}
      - {id: s7, user: bi, address: 10.0.0.1}
      - {id: s8, user: bi, address: 10.0.0.1}
      - {id: s9, user: bi, address: 10.0.0.1}
      - {id: s10, user: bi, address: 10.0.0.1}
      - {id: s11, user: bi, address: 10.0.0.1}
      - {id: s12, user: bi, address: 10.0.0.1}
      - {id: s13, user: bi, address: 10.0.0.1}
      - {id: s14, user: bi, address: 10.0.0.1}
      - {id: s15, user: bi, address: 10.0.0.1}
      - {id: s16, user: bi, address: 10.0.0.1}
      - {id: s17, user: bi, address: 10.0.0.1}
      - {id: s18, user: bi, address: 10.0.0.1}
      - {id: s19, user: bi, address: 10.0.0.1}
      - {id: s20, user: bi, address: 10.0.0.1}
      - {id: s21, user: bi, address: 10.0.0.1}
      - {id: s22, user: bi, address: 10.0.0.1}
      - {id: s23, user: bi, address: 10.0.0.1}
      - {id: s24, user: bi, address: 10.0.0.1}
      - {id: s25, user: bi, address: 10.0.0.1}
      - {id: s26, user: bi, address: 10.0.0.1}
      - {id: s27, user: bi, address: 10.0.0.1}
checks:
  HIVE_SESSIONS:
    severity: critical
    objects: [prod/hive/node4/hiveserver2]
    causes: [hive.sessions]
