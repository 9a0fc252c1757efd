description: 'The check reports warning: 1 node rejecting requests, or about to: prod/es/node1.'
source: https://github.com/Smile-SA/elasticsuite/issues/2174
state: healthy
changes:
  cluster_uuid: $remove
  master: $remove
  members: $remove
  health: $remove
  shards: $remove
  indices: $remove
  settings: $remove
  coordination: $remove
  running_snapshots: $remove
  taken_at: '2027-01-10T02:35:57.165024Z'
  unread: {disks/node1: 'GET /_nodes/_local/stats/fs failed: no handler found for uri [/_nodes/_local/stats/fs] (HTTP
      400) (http://127.0.0.1:45011) (a node asks the elected master before it tells)'}
  expected:
    1: $remove
    2: $remove
    0:
      roles: [data, master]
  snapshot_policy: {}
  servers:
    1: $remove
    2: $remove
    0:
      disks: $remove
      version: 7.17.0
      started_at: '1970-01-01T00:00:00.001000Z'
      heap_used_bytes: 1
      heap_max_bytes: 1000000000
      breakers:
        indexing: {used_bytes: 105000000, limit_bytes: 107374182, refused: 812}
      queues:
        write: {waiting: 0}
checks:
  ES_QUEUES:
    severity: warning
    objects: [prod/es/node1]
    causes: [es.queues.indexing_pressure]
