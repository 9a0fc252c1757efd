description: 'The check reports critical: 1 shard unassigned (1 primary): 1 INDEX_CREATED.'
source: https://github.com/opensearch-project/security/pull/1153
state: healthy
changes:
  health: {status: red}
  shards:
  - index: .opendistro_security
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: INDEX_CREATED}
  explanations:
  - index: .opendistro_security
    shard: 0
    primary: true
    can_allocate: 'no'
    summary: ''
    decisions:
    - {node: node1, decider: filter, explanation: 'node matches cluster setting [cluster.routing.allocation.exclude._name]
        filters [_name:"node1 OR node2 OR node3"]'}
    - {node: node2, decider: filter, explanation: 'node matches cluster setting [cluster.routing.allocation.exclude._name]
        filters [_name:"node1 OR node2 OR node3"]'}
    - {node: node3, decider: filter, explanation: 'node matches cluster setting [cluster.routing.allocation.exclude._name]
        filters [_name:"node1 OR node2 OR node3"]'}
  indices:
  - {name: .opendistro_security, replicas: 0}
  settings:
    transient: {cluster.routing.allocation.exclude._name: 'node1,node2,node3'}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: critical
    objects: ['.opendistro_security[0] primary']
    causes: [es.unassigned.cluster_filter]
