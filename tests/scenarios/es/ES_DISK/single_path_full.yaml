description: 'The check reports warning: 1 data path over a disk watermark, on node1.'
source: https://github.com/elastic/elasticsearch/issues/17213
state: healthy
changes:
  expected: {2: $remove}
  servers:
    2: $remove
    0:
      disks:
      - {path: /d0, total_bytes: 1073741824000, available_bytes: 139586437120}
      - {path: /d1, total_bytes: 1073741824000, available_bytes: 751619276800}
      - {path: /d2, total_bytes: 1073741824000, available_bytes: 751619276800}
    1:
      disks:
      - {path: /d0, total_bytes: 1073741824000, available_bytes: 751619276800}
  members: {2: $remove}
  indices: []
  coordination:
    voting: {2: $remove}
checks:
  ES_DISK:
    severity: warning
    objects: ['node1:/d0']
    causes: [es.disk.single_path_full]
