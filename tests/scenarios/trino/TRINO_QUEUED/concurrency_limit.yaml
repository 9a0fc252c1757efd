description: 'all.adhoc: 1 query waits, up to 15 m; all.adhoc runs 5 of 5 (`hardConcurrencyLimit`); 1 running; the oldest
  is q1 of an unknown user, running for 3 m 20 s.'
state: healthy_4
changes:
  queries:
    0: {memory_bytes: $remove, group: all.adhoc}
    1: {id: q2, state: QUEUED, group: all.adhoc, elapsed_s: 900.0}
  groups:
  - {name: all, admits: true, running: 1, most_running: 5, memory_bytes: 1073741824, most_memory_bytes: 10737418240}
  - {name: all.adhoc, admits: false, running: 5, most_running: 5, memory_bytes: 1073741824, most_memory_bytes: 10737418240}
checks:
  TRINO_QUEUED:
    severity: warning
    objects: [all.adhoc]
    causes: [trino.queue.concurrency_limit]
