description: 'The check reports warning: 3 of 3 masters are required, although 2 are enough.'
source: https://github.com/hbz/lobid/issues/466
state: healthy
changes:
  expected:
    0: {instance: prod/es/m0, name: m0, host: m0}
    1: {instance: prod/es/m1, name: m1, host: m1}
    2: {instance: prod/es/m2, name: m2, host: m2}
  servers:
    0: {instance: prod/es/m0, name: m0, version: 5.6.16, master: m0}
    1: {instance: prod/es/m1, name: m1, version: 5.6.16, master: m0}
    2: {instance: prod/es/m2, name: m2, version: 5.6.16, master: m0}
  master: m0
  members:
    0: {name: m0, id: id-m0, ephemeral_id: start-1-m0}
    1: {name: m1, id: id-m1, ephemeral_id: start-1-m1}
    2: {name: m2, id: id-m2, ephemeral_id: start-1-m2}
  indices: []
  coordination:
    voting: [m0, m1, m2]
    minimum: 3
checks:
  ES_MASTER_QUORUM:
    severity: warning
    objects: [discovery.zen.minimum_master_nodes]
    causes: [es.quorum.minimum_too_high]
