description: 'The check reports critical: the log shows why a server is unavailable: node3.'
source: https://github.com/lanlin/notes/issues/88
state: healthy
changes:
  servers:
    2: {master: '', cluster_uuid: u0}
  members: {2: $remove}
  shards:
  - {index: a, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: a, shard: 0, primary: false, state: STARTED, node: node2}
  indices:
  - {name: a}
  logs:
  - name: prod/es/node3
    lines: ['[2026-11-24T23:59:44,584][INFO ][o.e.c.c.JoinHelper] [node3] failed to join {node1}{a}{b}{10.0.0.1}{10.0.0.1:9300}',
      'Caused by: java.lang.IllegalStateException: failure when sending a validation request to node', 'Caused by: org.elasticsearch.cluster.coordination.CoordinationStateRejectedException:
        join validation on cluster state with a different cluster uuid u1 than local cluster uuid u0, rejecting']
checks:
  ES_SERVER_LOG:
    severity: critical
    objects: [node3]
    causes: [es.different_cluster_uuid]
