description: 'The check reports warning: 2 shards unassigned (0 primaries): 2 INDEX_CREATED.'
source: https://github.com/opensearch-project/OpenSearch/issues/2984
state: healthy
changes:
  expected:
    3:
      instance: prod/es/node4
      name: node4
      host: node4
      roles: [data, ingest, master]
    4:
      instance: prod/es/node5
      name: node5
      host: node5
      roles: [data, ingest, master]
    5:
      instance: prod/es/node6
      name: node6
      host: node6
      roles: [data, ingest, master]
    6:
      instance: prod/es/node7
      name: node7
      host: node7
      roles: [data, ingest, master]
    7:
      instance: prod/es/node8
      name: node8
      host: node8
      roles: [data, ingest, master]
    8:
      instance: prod/es/node9
      name: node9
      host: node9
      roles: [data, ingest, master]
  servers:
    3:
      instance: prod/es/node4
      name: node4
      master: node1
      disks:
      - {path: /data, total_bytes: 1000, available_bytes: 900}
    4:
      instance: prod/es/node5
      name: node5
      master: node1
      disks:
      - {path: /data, total_bytes: 1000, available_bytes: 900}
    5:
      instance: prod/es/node6
      name: node6
      master: node1
      disks:
      - {path: /data, total_bytes: 1000, available_bytes: 900}
    6:
      instance: prod/es/node7
      name: node7
      master: node1
      disks:
      - {path: /data, total_bytes: 1000, available_bytes: 900}
    7:
      instance: prod/es/node8
      name: node8
      master: node1
      disks:
      - {path: /data, total_bytes: 1000, available_bytes: 900}
    8:
      instance: prod/es/node9
      name: node9
      master: node1
      disks:
      - {path: /data, total_bytes: 1000, available_bytes: 900}
  members:
    0:
      attributes: {zone: a}
    1:
      attributes: {zone: a}
    2:
      attributes: {zone: a}
    3:
      name: node4
      id: id-node4
      ephemeral_id: start-1-node4
      roles: [data, ingest, master]
      attributes: {zone: a}
    4:
      name: node5
      id: id-node5
      ephemeral_id: start-1-node5
      roles: [data, ingest, master]
      attributes: {zone: a}
    5:
      name: node6
      id: id-node6
      ephemeral_id: start-1-node6
      roles: [data, ingest, master]
      attributes: {zone: b}
    6:
      name: node7
      id: id-node7
      ephemeral_id: start-1-node7
      roles: [data, ingest, master]
      attributes: {zone: b}
    7:
      name: node8
      id: id-node8
      ephemeral_id: start-1-node8
      roles: [data, ingest, master]
      attributes: {zone: c}
    8:
      name: node9
      id: id-node9
      ephemeral_id: start-1-node9
      roles: [data, ingest, master]
      attributes: {zone: c}
  health: {status: yellow}
  shards:
  - {index: .opendistro_security, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: .opendistro_security, shard: 0, primary: false, state: STARTED, node: node2}
  - {index: .opendistro_security, shard: 0, primary: false, state: STARTED, node: node3}
  - {index: .opendistro_security, shard: 0, primary: false, state: STARTED, node: node6}
  - {index: .opendistro_security, shard: 0, primary: false, state: STARTED, node: node7}
  - {index: .opendistro_security, shard: 0, primary: false, state: STARTED, node: node8}
  - {index: .opendistro_security, shard: 0, primary: false, state: STARTED, node: node9}
  - index: .opendistro_security
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: INDEX_CREATED}
  - index: .opendistro_security
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: INDEX_CREATED}
  explanations:
  - index: .opendistro_security
    shard: 0
    primary: false
    can_allocate: 'no'
    summary: no node
    decisions:
    - {node: node4, decider: awareness, explanation: not on this node}
  indices:
  - {name: .opendistro_security, replicas: 8, auto_expand: 1-20}
  settings:
    persistent: {cluster.routing.allocation.awareness.attributes: zone}
  coordination:
    voting: [node1, node2, node3, node4, node5, node6, node7, node8, node9]
checks:
  ES_UNASSIGNED_SHARDS:
    severity: warning
    objects: ['.opendistro_security[0] replica']
    causes: [es.awareness.too_few_nodes, es.awareness.auto_expand]
