description: 'The check reports critical: an attacker may have deleted indices and left a ransom note: read_me.'
state: healthy
changes:
  expected: {1: $remove, 2: $remove}
  servers: {1: $remove, 2: $remove}
  members: {1: $remove, 2: $remove}
  shards:
  - {index: read_me, shard: 0, primary: true, state: STARTED, node: node1}
  sizes:
  - {index: read_me, shard: 0, node: node1, docs: 1, store_bytes: 5000}
  indices:
  - {name: read_me, replicas: 0}
  coordination:
    voting: [node1]
checks:
  ES_INTRUDER:
    severity: critical
    objects: [read_me]
    causes: [es.intruder]
