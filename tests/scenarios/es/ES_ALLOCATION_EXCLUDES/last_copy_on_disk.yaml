description: 'The check reports warning: allocation filters or shutdown markers are set: cluster.routing.allocation.exclude._name:
  n3 (persistent) matches n3; 0 shards remaining.'
state: healthy
changes:
  expected:
    0: {instance: prod/es/n1, name: n1, host: n1}
    1: {instance: prod/es/n2, name: n2, host: n2}
    2: {instance: prod/es/n3, name: n3, host: n3}
  servers:
  - instance: prod/es/n1
    name: n1
    master: n1
    disks:
    - {path: /d, total_bytes: 1073741824000, available_bytes: 1073741824000}
  - instance: prod/es/n2
    name: n2
    master: n1
    disks:
    - {path: /d, total_bytes: 1073741824000, available_bytes: 1073741824000}
  - instance: prod/es/n3
    name: n3
    master: n1
    disks:
    - {path: /d, total_bytes: 1073741824000, available_bytes: 1073741824000}
  master: n1
  members:
    0: {name: n1, id: id-n1, ephemeral_id: start-1-n1}
    1: {name: n2, id: id-n2, ephemeral_id: start-1-n2}
    2: {name: n3, id: id-n3, ephemeral_id: start-1-n3}
  health: {status: red}
  shards:
  - index: logs
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  sizes: []
  indices:
  - {name: logs, replicas: 0}
  settings:
    persistent: {cluster.routing.allocation.exclude._name: n3}
    defaults: {cluster.routing.allocation.balance.shard: '0.45', cluster.routing.allocation.balance.index: '0.55', cluster.routing.allocation.balance.threshold: '1.0'}
  coordination:
    voting: [n1, n2, n3]
checks:
  ES_ALLOCATION_EXCLUDES:
    severity: warning
    objects: [cluster.routing.allocation.exclude._name]
    causes: [es.excludes.last_copy_on_disk]
