description: 'The check reports ok: no known error in the logs of 1 unavailable server.'
state: healthy
changes:
  servers:
    2: {master: ''}
  members: {2: $remove}
  indices: []
  logs:
  - name: prod/es/node3
    lines: ['java.lang.OutOfMemoryError: Java heap space']
checks:
  ES_SERVER_LOG:
    severity: ok
    objects: []
    causes: []
