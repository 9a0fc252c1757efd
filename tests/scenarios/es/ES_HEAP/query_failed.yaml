description: 'The check reports unknown: heap usage unknown on prod/es/node1, prod/es/node2, prod/es/node3.'
state: healthy
checks:
  ES_HEAP:
    severity: unknown
    objects: [prod/es/node1, prod/es/node2, prod/es/node3]
    causes: [check.query_failed]
