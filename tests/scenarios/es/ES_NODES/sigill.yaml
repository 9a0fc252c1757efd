description: 'The check reports critical: 1 of 3 nodes down or not in the cluster: prod/es/node3.'
state: healthy
changes:
  servers:
    2: {master: $remove, disks: $remove, error: connection refused, error_kind: unreachable, refused: true}
  members: {2: $remove}
  indices: []
  logs:
  - name: prod/es/node3
    lines: ['# A fatal error has been detected by the Java Runtime Environment:', '#  SIGILL (0x4) at pc=0xf']
checks:
  ES_NODES:
    severity: critical
    objects: [prod/es/node3]
    causes: [es.sigill]
