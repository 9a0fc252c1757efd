description: 'The check reports warning: 50 pending tasks; the oldest has waited 5 ms: put-mapping.'
state: healthy
changes:
  cluster_uuid: $remove
  master: $remove
  members: $remove
  health: $remove
  coordination: $remove
  running_snapshots: $remove
  taken_at: '2027-01-10T02:38:59.753854Z'
  unread: {explanations: 'not requested, because the elected master is overloaded: 50 pending tasks, the oldest for 5
      ms', repositories: 'not requested, because the elected master is overloaded: 50 pending tasks, the oldest for 5
      ms', lifecycle: 'not requested, because the elected master is overloaded: 50 pending tasks, the oldest for 5 ms'}
  expected:
  - instance: prod/es/master
    name: master
    host: master
    roles: [data, master]
  - instance: prod/es/follower
    name: follower
    host: follower
    roles: [data, master]
  snapshot_policy: {}
  servers:
  - {instance: prod/es/master, name: master, master: master, cluster_uuid: u}
  - {instance: prod/es/follower, name: follower, master: master, cluster_uuid: u}
  shards:
  - index: logs-7
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 1
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 2
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 3
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 4
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 5
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 6
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 7
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 8
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 9
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 10
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 11
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 12
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 13
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 14
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 15
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 16
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 17
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 18
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 19
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 20
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 21
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 22
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 23
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 24
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 25
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 26
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 27
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 28
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: logs-7
    shard: 29
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  indices:
  - {name: logs-7}
  settings: {}
  pending_tasks:
    count: 50
    oldest:
    - {source: put-mapping, priority: HIGH, waited_ms: 5}
    - {source: put-mapping, priority: HIGH, waited_ms: 5}
    - {source: put-mapping, priority: HIGH, waited_ms: 5}
    - {source: put-mapping, priority: HIGH, waited_ms: 5}
    - {source: put-mapping, priority: HIGH, waited_ms: 5}
    - {source: put-mapping, priority: HIGH, waited_ms: 5}
    - {source: put-mapping, priority: HIGH, waited_ms: 5}
    - {source: put-mapping, priority: HIGH, waited_ms: 5}
    - {source: put-mapping, priority: HIGH, waited_ms: 5}
    - {source: put-mapping, priority: HIGH, waited_ms: 5}
    - {source: put-mapping, priority: HIGH, waited_ms: 5}
    - {source: put-mapping, priority: HIGH, waited_ms: 5}
    - {source: put-mapping, priority: HIGH, waited_ms: 5}
    - {source: put-mapping, priority: HIGH, waited_ms: 5}
    - {source: put-mapping, priority: HIGH, waited_ms: 5}
    - {source: put-mapping, priority: HIGH, waited_ms: 5}
    - {source: put-mapping, priority: HIGH, waited_ms: 5}
    - {source: put-mapping, priority: HIGH, waited_ms: 5}
    - {source: put-mapping, priority: HIGH, waited_ms: 5}
    - {source: put-mapping, priority: HIGH, waited_ms: 5}
checks:
  ES_PENDING_TASKS:
    severity: warning
    objects: [put-mapping]
    causes: [es.tasks.mapping_updates]
