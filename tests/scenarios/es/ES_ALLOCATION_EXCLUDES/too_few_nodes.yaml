description: 'The check reports warning: allocation filters or shutdown markers are set: cluster.routing.allocation.exclude._name.'
source: https://github.com/zalando-incubator/es-operator/issues/260
state: healthy
changes:
  expected:
    2: $remove
    0: {instance: prod/es/n1, name: n1, host: n1}
    1: {instance: prod/es/n2, name: n2, host: n2}
  servers:
    2: $remove
    0: {instance: prod/es/n1, name: n1, master: n1}
    1:
      instance: prod/es/n2
      name: n2
      master: n1
      disks:
        0: {available_bytes: 120}
  master: n1
  members:
    2: $remove
    0: {name: n1, id: id-n1, ephemeral_id: start-1-n1}
    1: {name: n2, id: id-n2, ephemeral_id: start-1-n2}
  shards:
  - {index: a, shard: 0, primary: true, state: STARTED, node: n1}
  - {index: a, shard: 0, primary: false, state: STARTED, node: n2}
  indices:
  - {name: a}
  settings:
    persistent: {cluster.routing.allocation.enable: all, cluster.routing.allocation.disk.watermark.low: 85%, cluster.routing.allocation.disk.watermark.high: 90%,
      cluster.routing.allocation.disk.watermark.flood_stage: 95%, cluster.routing.allocation.exclude._name: n1}
  coordination:
    voting: [n1, n2]
checks:
  ES_ALLOCATION_EXCLUDES:
    severity: warning
    objects: [cluster.routing.allocation.exclude._name]
    causes: [es.excludes.too_few_nodes, es.excludes.drain_blocked]
