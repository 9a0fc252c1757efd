description: 'all.adhoc: 1 query waits, up to 15 m; 1 running; the oldest is q1 of an unknown user, running for 3 m 20
  s.'
source: https://github.com/trinodb/trino/issues/21590
state: healthy_4
changes:
  queries:
    0: {memory_bytes: $remove, group: all.adhoc}
    1: {id: q2, state: QUEUED, group: all.adhoc, elapsed_s: 900.0}
checks:
  TRINO_QUEUED:
    severity: warning
    objects: [all.adhoc]
    causes: [trino.queue.limit_unknown]
