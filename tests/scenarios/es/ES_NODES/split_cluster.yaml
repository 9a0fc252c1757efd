description: 'The check reports critical: 1 of 3 nodes down or not in the cluster: prod/es/node3.'
source: https://github.com/elastic/elasticsearch/issues/44650
state: healthy
changes:
  servers:
    2: {master: node3, cluster_uuid: u2}
  members: {2: $remove}
  shards:
  - {index: orders, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: orders, shard: 0, primary: false, state: STARTED, node: node2}
  indices:
  - {name: orders}
checks:
  ES_NODES:
    severity: critical
    objects: [prod/es/node3]
    causes: [es.nodes.split_cluster]
