description: 'The check reports warning: 1 data path over a disk watermark, on node3.'
state: healthy
changes:
  servers:
    2:
      master: ''
      disks:
        0: {total_bytes: 107374182400, available_bytes: 8589934592}
  members: {2: $remove}
  indices: []
  logs:
  - name: prod/es/node3
    lines: []
checks:
  ES_DISK:
    severity: warning
    objects: ['node3:/data']
    causes: [es.disk.node_not_joined]
