description: 'The check reports warning: allocation filters or shutdown markers are set: cluster.routing.allocation.exclude._name.'
source: https://github.com/apecloud/kubeblocks-addons/issues/2563
state: healthy
changes:
  expected:
    0: {instance: prod/es/data-0, name: data-0, host: data-0}
    1: {instance: prod/es/data-1, name: data-1, host: data-1}
    2: {instance: prod/es/data-2, name: data-2, host: data-2}
  servers:
    0: {instance: prod/es/data-0, name: data-0, master: data-0}
    1: {instance: prod/es/data-1, name: data-1, master: data-0}
    2: {instance: prod/es/data-2, name: data-2, master: data-0}
  master: data-0
  members:
    0:
      name: data-0
      id: id-data-0
      ephemeral_id: start-1-data-0
      attributes: {machine: A}
    1:
      name: data-1
      id: id-data-1
      ephemeral_id: start-1-data-1
      attributes: {machine: A}
    2:
      name: data-2
      id: id-data-2
      ephemeral_id: start-1-data-2
      attributes: {machine: B}
  shards:
  - {index: a, shard: 0, primary: true, state: STARTED, node: data-1}
  - {index: a, shard: 0, primary: false, state: STARTED, node: data-2}
  indices:
  - {name: a}
  settings:
    transient: {cluster.routing.allocation.exclude._name: data-2}
    defaults: {cluster.routing.allocation.awareness.attributes: machine}
  coordination:
    voting: [data-0, data-1, data-2]
checks:
  ES_ALLOCATION_EXCLUDES:
    severity: warning
    objects: [cluster.routing.allocation.exclude._name]
    causes: [es.decider.awareness, es.excludes.drain_blocked]
