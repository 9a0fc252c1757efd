description: 'The check reports critical: certificate node1:certs/http.p12 expires in 2 d, on 2026-11-25.'
state: healthy
changes:
  health: $remove
  shards: $remove
  indices: $remove
  settings: $remove
  coordination: $remove
  running_snapshots: $remove
  taken_at: '2026-11-23T12:00:00Z'
  expected:
    0:
      rack: r1
      roles: [data, master]
    1:
      rack: r1
      roles: [data, master]
    2:
      rack: r2
      roles: [data, master]
  snapshot_policy:
    repositories: [s3]
  servers:
    0:
      version: 8.19.21
      started_at: '2026-11-20T08:00:00Z'
      heap_used_bytes: 4294967296
      heap_max_bytes: 8589934592
      disks:
      - {path: /data/1, total_bytes: 1073741824000, available_bytes: 644245094400}
      certificates:
      - {path: certs/http.p12, expires_at: '2026-11-25T12:00:00Z'}
      contexts: {scroll: 500}
    1:
      version: 8.19.21
      started_at: '2026-11-20T08:00:00Z'
      heap_used_bytes: 4294967296
      heap_max_bytes: 8589934592
      disks:
      - {path: /data/1, total_bytes: 1073741824000, available_bytes: 644245094400}
      certificates:
      - {path: certs/http.p12, expires_at: '2028-11-25T12:00:00Z'}
    2:
      version: 8.19.21
      started_at: '2026-11-20T08:00:00Z'
      heap_used_bytes: 4294967296
      heap_max_bytes: 8589934592
      disks:
      - {path: /data/1, total_bytes: 1073741824000, available_bytes: 644245094400}
      queues:
        write: {waiting: 9900, most: 10000, refused: 12}
  members:
  - name: node1
    address: 10.0.0.1:9300
    roles: [data, master]
    attributes: {rack: r1}
  - name: node2
    address: 10.0.0.2:9300
    roles: [data, master]
    attributes: {rack: r1}
  - name: node3
    address: 10.0.0.3:9300
    roles: [data, master]
    attributes: {rack: r2}
checks:
  ES_CERTIFICATES:
    severity: critical
    objects: ['node1:certs/http.p12']
    causes: [es.certificates]
