description: 'global: 1 query waits, up to 25 m; global uses 30.0 GiB of 13.0 GiB (`softMemoryLimit`); 1 running; the
  oldest is q1 of an unknown user, running for 25 m, CPU 20 s.'
source: https://github.com/trinodb/trino/issues/25226
state: healthy_3
changes:
  queries:
  - {id: q1, state: RUNNING, group: global, kind: SELECT, elapsed_s: 1500.0, cpu_s: 20.0}
  - {id: q2, state: QUEUED, group: global, kind: SELECT, elapsed_s: 1500.0, queued_s: 1500.0, cpu_s: 20.0}
  groups:
  - {name: global, admits: false, running: 1, most_running: 100, memory_bytes: 32212254720, most_memory_bytes: 13958643712}
checks:
  TRINO_QUEUED:
    severity: warning
    objects: [global]
    causes: [trino.queue.memory_limit]
