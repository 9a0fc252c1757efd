description: 'The check reports unknown: state unknown: prod/es/node1, prod/es/node2, prod/es/node3.'
source: https://github.com/pires/kubernetes-elasticsearch-cluster/issues/106
state: healthy
changes:
  master: $remove
  members: $remove
  servers:
    0: {master: ''}
    1: {master: ''}
    2: {master: ''}
  indices: []
  logs:
  - name: prod/es/node3
    lines: ['[2026-11-23T11:58:00,210][WARN ][o.e.d.z.UnicastZenPing] [node3] failed to resolve host [discovery]', '[2026-11-23T11:58:01,210][WARN
        ][o.e.d.z.UnicastZenPing] [node3] failed to resolve host [discovery]', '[2026-11-23T11:58:02,210][WARN ][o.e.d.z.UnicastZenPing]
        [node3] failed to resolve host [discovery]']
checks:
  ES_NODES:
    severity: unknown
    objects: [prod/es/node1, prod/es/node2, prod/es/node3]
    causes: [es.failed_resolve_host]
