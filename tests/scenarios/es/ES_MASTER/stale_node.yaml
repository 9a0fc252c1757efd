description: 'The check reports critical: no master is elected: have discovered [{c1}, {c2}, {c3}, {c4}, {c5}] which is
  a quorum.'
source: https://wikitech.wikimedia.org/wiki/Incidents/2025-07-21_Cirrussearch_outage
state: healthy
changes:
  master: $remove
  expected:
    0: {instance: prod/es/c1, name: c1, host: c1}
    1: {instance: prod/es/c2, name: c2, host: c2}
    2: {instance: prod/es/c3, name: c3, host: c3}
    3:
      instance: prod/es/c4
      name: c4
      host: c4
      roles: [data, ingest, master]
    4:
      instance: prod/es/c5
      name: c5
      host: c5
      roles: [data, ingest, master]
  servers:
    0: {instance: prod/es/c1, name: c1, started_at: '2026-11-24T23:40:00Z', master: ''}
    1: {instance: prod/es/c2, name: c2, started_at: '2026-10-16T00:00:00Z', master: ''}
    2: {instance: prod/es/c3, name: c3, started_at: '2026-10-15T23:00:00Z', master: ''}
    3:
      instance: prod/es/c4
      name: c4
      started_at: '2026-10-15T22:00:00Z'
      master: ''
      disks:
      - {path: /data, total_bytes: 1000, available_bytes: 900}
    4:
      instance: prod/es/c5
      name: c5
      started_at: '2026-10-15T21:00:00Z'
      master: ''
      disks:
      - {path: /data, total_bytes: 1000, available_bytes: 900}
  members:
    0: {name: c1, id: id-c1, ephemeral_id: start-1-c1}
    1: {name: c2, id: id-c2, ephemeral_id: start-1-c2}
    2: {name: c3, id: id-c3, ephemeral_id: start-1-c3}
    3:
      name: c4
      id: id-c4
      ephemeral_id: start-1-c4
      roles: [data, ingest, master]
    4:
      name: c5
      id: id-c5
      ephemeral_id: start-1-c5
      roles: [data, ingest, master]
  indices: []
  coordination:
    voting: [c1, c2, c3, c4, c5]
  stability: {status: red, waits_for: 'have discovered [{c1}, {c2}, {c3}, {c4}, {c5}] which is a quorum'}
checks:
  ES_MASTER:
    severity: critical
    objects: [master stability, prod/es/c1, prod/es/c2, prod/es/c3, prod/es/c4, prod/es/c5]
    causes: [es.master.stale_node]
