description: 'adhoc: 1 query waits, up to 30 m; adhoc has used up a quota; 0 running.'
source: https://github.com/prestodb/presto/issues/11848
state: healthy_3
changes:
  queries:
  - {id: q1, state: QUEUED, group: adhoc, elapsed_s: 1800.0, queued_s: 1800.0}
  groups:
  - {name: adhoc, admits: false, running: 0, most_running: 10, memory_bytes: 0, most_memory_bytes: 1073741824}
checks:
  TRINO_QUEUED:
    severity: warning
    objects: [adhoc]
    causes: [trino.queue.quota]
