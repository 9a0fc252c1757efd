description: 'The check reports warning: excluded from voting: node3; master-eligible in the inventory, but not voting:
  node2, node3.'
state: healthy
changes:
  cluster_uuid: $remove
  servers: $remove
  master: $remove
  health: $remove
  shards: $remove
  indices: $remove
  settings: $remove
  running_snapshots: $remove
  taken_at: '2026-11-23T12:00:00Z'
  expected:
    0:
      rack: r1
      roles: [data, master]
    1:
      rack: r1
      roles: [data, master]
    2:
      rack: r2
      roles: [data, master]
  members:
  - name: node1
    address: 10.0.0.1:9300
    roles: [data, master]
    attributes: {rack: r1}
  - name: node2
    address: 10.0.0.2:9300
    roles: [data, master]
    attributes: {rack: r1}
  - name: node3
    address: 10.0.0.3:9300
    roles: [data, master]
    attributes: {rack: r2}
  coordination:
    voting: [node1]
    exclusions: [node3]
checks:
  ES_MASTER_QUORUM:
    severity: warning
    objects: [voting configuration, voting exclusions]
    causes: [es.quorum.exclusions, es.quorum.not_voting]
