description: 'The check reports warning: allocation awareness is violated by logs[0].'
source: https://github.com/elastic/elasticsearch/issues/13667
state: healthy
changes:
  expected:
    0: {instance: prod/es/a, name: a, host: a}
    1: {instance: prod/es/b, name: b, host: b}
    2: {instance: prod/es/spot1, name: spot1, host: spot1}
    3:
      instance: prod/es/spot2
      name: spot2
      host: spot2
      roles: [data, ingest, master]
  servers:
  - instance: prod/es/a
    name: a
    master: a
    disks:
    - {path: /d, total_bytes: 1073741824000, available_bytes: 1063004405760}
  - instance: prod/es/b
    name: b
    master: a
    disks:
    - {path: /d, total_bytes: 1073741824000, available_bytes: 1073741824000}
  - instance: prod/es/spot1
    name: spot1
    master: a
    disks:
    - {path: /d, total_bytes: 1073741824000, available_bytes: 1063004405760}
  - instance: prod/es/spot2
    name: spot2
    master: a
    disks:
    - {path: /d, total_bytes: 1073741824000, available_bytes: 1063004405760}
  master: a
  members:
    0:
      name: a
      id: id-a
      ephemeral_id: start-1-a
      attributes: {zone: a}
    1:
      name: b
      id: id-b
      ephemeral_id: start-1-b
      attributes: {zone: b}
    2:
      name: spot1
      id: id-spot1
      ephemeral_id: start-1-spot1
      attributes: {zone: spot}
    3:
      name: spot2
      id: id-spot2
      ephemeral_id: start-1-spot2
      roles: [data, ingest, master]
      attributes: {zone: spot}
  shards:
  - {index: logs, shard: 0, primary: true, state: STARTED, node: a}
  - {index: logs, shard: 0, primary: false, state: STARTED, node: spot1}
  - {index: logs, shard: 0, primary: false, state: STARTED, node: spot2}
  sizes:
  - {index: logs, shard: 0, node: a, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 0, node: spot1, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 0, node: spot2, docs: 1, store_bytes: 10737418240}
  indices:
  - {name: logs, replicas: 2}
  settings:
    transient: {cluster.routing.allocation.awareness.attributes: zone}
    defaults: {cluster.routing.allocation.balance.shard: '0.45', cluster.routing.allocation.balance.index: '0.55', cluster.routing.allocation.balance.threshold: '1.0'}
  coordination:
    voting: [a, b, spot1, spot2]
checks:
  ES_SHARD_SKEW:
    severity: warning
    objects: ['logs[0]']
    causes: [es.skew.awareness_violated]
