description: 'q1: of an unknown user, finishing for 25 m, CPU 2 h 30 m; it has been committing for 23 m 20 s.'
state: healthy_3
changes:
  queries:
  - {id: q1, state: FINISHING, kind: INSERT, elapsed_s: 1500.0, cpu_s: 9000.0, finishing_s: 1400.0}
checks:
  TRINO_QUERY_RUNAWAY:
    severity: warning
    objects: [q1]
    causes: [trino.query.commit_hangs]
