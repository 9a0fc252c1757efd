description: 'The check reports ok: no node is overloaded compared with similar nodes.'
source: https://github.com/freelawproject/courtlistener/issues/3366
state: healthy
changes:
  expected:
    3:
      instance: prod/es/node4
      name: node4
      host: node4
      roles: [data, ingest, master]
  servers:
    0: {load: 1.05}
    1: {load: 0.3}
    2: {load: 0.3}
    3:
      instance: prod/es/node4
      name: node4
      master: node1
      disks:
      - {path: /data, total_bytes: 1000, available_bytes: 900}
      load: 0.3
  members:
    3:
      name: node4
      id: id-node4
      ephemeral_id: start-1-node4
      roles: [data, ingest, master]
  indices: []
  coordination:
    voting: {3: node4}
checks:
  ES_HOT_SPOT:
    severity: ok
    objects: []
    causes: [es.hot_spot.busy]
