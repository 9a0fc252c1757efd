description: 'The check reports warning: 1 index cannot move to the required nodes: logs-1.'
source: https://github.com/opensearch-project/security/issues/834
state: healthy
changes:
  expected:
    0: {instance: prod/es/hot1, name: hot1, host: hot1}
    1: {instance: prod/es/hot2, name: hot2, host: hot2}
    2: {instance: prod/es/warm1, name: warm1, host: warm1}
  servers:
    0: {instance: prod/es/hot1, name: hot1, master: hot1}
    1: {instance: prod/es/hot2, name: hot2, master: hot1}
    2:
      instance: prod/es/warm1
      name: warm1
      master: hot1
      disks:
      - {path: /d, total_bytes: 107374182400, available_bytes: 12884901888}
  master: hot1
  members:
    0:
      name: hot1
      id: id-hot1
      ephemeral_id: start-1-hot1
      attributes: {temp: hot}
    1:
      name: hot2
      id: id-hot2
      ephemeral_id: start-1-hot2
      attributes: {temp: hot}
    2:
      name: warm1
      id: id-warm1
      ephemeral_id: start-1-warm1
      attributes: {temp: warm}
  shards:
  - {index: logs-1, shard: 0, primary: true, state: STARTED, node: hot1}
  indices:
  - name: logs-1
    replicas: 0
    allocation: {index.routing.allocation.require.temp: warm}
  coordination:
    voting: [hot1, hot2, warm1]
checks:
  ES_ALLOCATION_CONFLICT:
    severity: warning
    objects: [logs-1]
    causes: [es.conflict.targets_full]
