description: 'The check reports critical: 1 of 2 voters down (node3), 2 needed: no quorum.'
state: healthy
changes:
  expected:
    2: $remove
    1: {instance: prod/es/node3, name: node3, host: node3}
  servers:
    2: $remove
    0:
      disks:
        0: {total_bytes: 107374182400, available_bytes: 8589934592}
    1: {instance: prod/es/node3, name: node3, master: ''}
  members: {1: $remove, 2: $remove}
  indices: []
  coordination:
    voting: [node1, node3]
  logs:
  - name: prod/es/node3
    lines: []
checks:
  ES_MASTER_QUORUM:
    severity: critical
    objects: [voting configuration]
    causes: [es.master_quorum]
