description: 'The check reports warning: 1 data path over a disk watermark, on n.'
state: healthy
changes:
  expected:
  - instance: prod/es/n
    name: n
    host: n
    roles: [ingest]
  servers:
  - instance: prod/es/n
    name: n
    master: n
    disks:
    - {path: /d, total_bytes: 1000, available_bytes: 20}
  master: n
  members:
  - name: n
    id: id-n
    ephemeral_id: start-1-n
    roles: [ingest]
  indices: []
  coordination:
    voting: []
checks:
  ES_DISK:
    severity: warning
    objects: ['n:/d']
    causes: [es.disk.no_data_role]
