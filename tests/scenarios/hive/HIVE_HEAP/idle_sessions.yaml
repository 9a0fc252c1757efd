description: The heap is full and most sessions are idle.
state: healthy
changes:
  servers:
    3:
      metrics: {uptime_s: $remove, gc_s: $remove, connections: $remove, waiting_to_compile: $remove, failed: $remove,
        succeeded: $remove, old_used_bytes: 97, old_max_bytes: 100, open_sessions: 40}
      sessions:
      - {id: s0, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s1, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s2, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s3, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s4, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s5, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s6, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s7, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s8, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s9, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s10, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s11, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s12, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s13, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s14, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s15, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s16, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s17, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s18, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s19, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s20, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s21, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s22, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s23, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s24, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s25, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s26, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s27, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s28, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s29, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s30, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s31, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s32, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s33, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s34, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s35, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s36, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s37, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s38, user: app, address: 10.0.0.9, idle_s: 250000.0}
      - {id: s39, user: app, address: 10.0.0.9, idle_s: 250000.0}
checks:
  HIVE_HEAP:
    severity: critical
    objects: [prod/hive/node4/hiveserver2]
    causes: [hive.heap.idle_sessions]
