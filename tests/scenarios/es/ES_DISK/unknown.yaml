description: 'The check reports unknown: prod/es/node2: disk usage unknown: no answer within 10 s.'
state: healthy
changes:
  servers:
    1: {master: $remove, disks: $remove, error: no answer within 10 s, error_kind: unreachable}
  indices: []
checks:
  ES_DISK:
    severity: unknown
    objects: [prod/es/node2]
    causes: [check.query_failed]
