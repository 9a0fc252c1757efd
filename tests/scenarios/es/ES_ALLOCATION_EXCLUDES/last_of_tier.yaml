description: 'The check reports warning: allocation filters or shutdown markers are set: warm1: marked for REMOVE (no
  reason given, ID id-warm1).'
source: https://github.com/elastic/elasticsearch/issues/97207
state: healthy
changes:
  expected:
  - instance: prod/es/hot1
    name: hot1
    host: hot1
    roles: [data_hot, data_content, master]
  - instance: prod/es/hot2
    name: hot2
    host: hot2
    roles: [data_hot, data_content, master]
  - instance: prod/es/warm1
    name: warm1
    host: warm1
    roles: [data_warm]
  - instance: prod/es/warm2
    name: warm2
    host: warm2
    roles: [data_warm]
  servers:
  - instance: prod/es/hot1
    name: hot1
    master: hot1
    disks:
    - {path: /d, total_bytes: 1073741824000, available_bytes: 1073741824000}
  - instance: prod/es/hot2
    name: hot2
    master: hot1
    disks:
    - {path: /d, total_bytes: 1073741824000, available_bytes: 1073741824000}
  - instance: prod/es/warm1
    name: warm1
    master: hot1
    disks:
    - {path: /d, total_bytes: 1073741824000, available_bytes: 1063004405760}
  - instance: prod/es/warm2
    name: warm2
    master: hot1
    disks:
    - {path: /d, total_bytes: 1073741824000, available_bytes: 1063004405760}
  master: hot1
  members:
  - name: hot1
    id: id-hot1
    ephemeral_id: start-1-hot1
    roles: [data_hot, data_content, master]
  - name: hot2
    id: id-hot2
    ephemeral_id: start-1-hot2
    roles: [data_hot, data_content, master]
  - name: warm1
    id: id-warm1
    ephemeral_id: start-1-warm1
    roles: [data_warm]
  - name: warm2
    id: id-warm2
    ephemeral_id: start-1-warm2
    roles: [data_warm]
  shards:
  - {index: tweets, shard: 0, primary: true, state: STARTED, node: warm1}
  - {index: tweets, shard: 0, primary: false, state: STARTED, node: warm2}
  sizes:
  - {index: tweets, shard: 0, node: warm1, docs: 1, store_bytes: 10737418240}
  - {index: tweets, shard: 0, node: warm2, docs: 1, store_bytes: 10737418240}
  indices:
  - name: tweets
    tiers: [data_warm, data_hot]
  settings:
    defaults: {cluster.routing.allocation.balance.shard: '0.45', cluster.routing.allocation.balance.index: '0.55', cluster.routing.allocation.balance.threshold: '1.0'}
  coordination:
    voting: [hot1, hot2]
  shutdowns:
  - {node: warm1, id: id-warm1, type: REMOVE}
  - {node: warm2, id: id-warm2, type: REMOVE}
checks:
  ES_ALLOCATION_EXCLUDES:
    severity: warning
    objects: [warm1, warm2]
    causes: [es.excludes.last_of_tier, es.excludes.drain_blocked]
