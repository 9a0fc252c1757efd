description: 'The check reports warning: the trial license expires in 5 d 12 h, on 2026-12-01.'
state: healthy
changes:
  cluster_uuid: $remove
  master: $remove
  members: $remove
  health: $remove
  shards: $remove
  indices: $remove
  settings: $remove
  coordination: $remove
  running_snapshots: $remove
  taken_at: '2026-11-25T12:00:00Z'
  expected:
    0:
      roles: [data, master]
    1:
      roles: [data, master]
    2:
      roles: [data, master]
  servers:
    0: {disks: $remove, version: 8.19.2, heap_used_bytes: 4294967296, heap_max_bytes: 17179869184, open_files: 64000,
      most_files: 65535, load: 6.2}
    1: {disks: $remove, version: 8.19.2, heap_used_bytes: 4294967296, heap_max_bytes: 17179869184, open_files: 2100, most_files: 65535,
      load: 0.7}
    2: {disks: $remove, version: 8.17.0, heap_used_bytes: 4294967296, heap_max_bytes: 17179869184, open_files: 2000, most_files: 65535,
      load: 0.5}
  license: {type: trial, expires_at: '2026-12-01T00:00:00Z'}
checks:
  ES_LICENSE:
    severity: warning
    objects: [trial]
    causes: [es.license]
