description: 'The check reports critical: no master is elected: no election has been won.'
source: https://github.com/elastic/cloud-on-k8s/issues/4442
state: healthy
changes:
  cluster_uuid: $remove
  master: $remove
  members: $remove
  expected:
    0: {instance: prod/es/m1, name: m1, host: m1}
    1: {instance: prod/es/m2, name: m2, host: m2}
    2: {instance: prod/es/m3, name: m3, host: m3}
    3:
      instance: prod/es/d1
      name: d1
      host: d1
      roles: [data]
  servers:
    0: {instance: prod/es/m1, name: m1, master: ''}
    1: {instance: prod/es/m2, name: m2, master: ''}
    2: {instance: prod/es/m3, name: m3, master: ''}
    3:
      instance: prod/es/d1
      name: d1
      master: ''
      cluster_uuid: u1
      disks:
      - {path: /data, total_bytes: 1000, available_bytes: 900}
  indices: []
  coordination:
    voting: [m1, m2, m3]
checks:
  ES_MASTER:
    severity: critical
    objects: [prod/es/d1, prod/es/m1, prod/es/m2, prod/es/m3]
    causes: [es.master.empty_disks]
