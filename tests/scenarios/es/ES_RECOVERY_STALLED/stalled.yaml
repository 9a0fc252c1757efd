description: 'The check reports warning: stalled recoveries: .kibana_1[0] to node2.'
source: https://github.com/opensearch-project/OpenSearch/issues/11951
state: healthy
changes:
  expected: {2: $remove}
  servers: {2: $remove}
  members: {2: $remove}
  health: {status: yellow}
  shards:
  - {index: .kibana_1, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: .kibana_1, shard: 0, primary: false, state: INITIALIZING, node: node2}
  recoveries:
  - {index: .kibana_1, shard: 0, node: node2, stage: INIT, running_s: 318.0, still_s: 5.0}
  indices:
  - {name: .kibana_1}
  coordination:
    voting: {2: $remove}
checks:
  ES_RECOVERY_STALLED:
    severity: warning
    objects: ['.kibana_1[0] to node2']
    causes: [es.recovery.stalled]
