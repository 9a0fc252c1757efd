description: Hung compactions occupy all workers while others queue.
source: https://github.com/apache/hive/pull/1979
state: healthy
changes:
  compactions:
  - {table: a.mm0, state: working, started_at: '2026-12-24T11:26:16.890572Z'}
  - {table: a.mm1, state: working, started_at: '2026-12-24T11:26:16.890572Z'}
  - {table: a.t0, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t1, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t2, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t3, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t4, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t5, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t6, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t7, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t8, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t9, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t10, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t11, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t12, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t13, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t14, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t15, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t16, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t17, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t18, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t19, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t20, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t21, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t22, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t23, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t24, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t25, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t26, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t27, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t28, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
  - {table: a.t29, state: initiated, queued_at: '2026-12-24T15:26:16.890572Z'}
checks:
  HIVE_COMPACTION_AGE:
    severity: critical
    objects: [a.t0, a.t1, a.t10, a.t11, a.t12, a.t13, a.t14, a.t15, a.t16, a.t17, a.t18, a.t19, a.t2, a.t20, a.t21, a.t22,
      a.t23, a.t24, a.t25, a.t26, a.t27, a.t28, a.t29, a.t3, a.t4, a.t5, a.t6, a.t7, a.t8, a.t9]
    causes: [hive.compaction.workers_blocked]
