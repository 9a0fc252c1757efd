description: 'The check reports critical: 1 of 3 nodes down or not in the cluster: prod/es/node3.'
state: healthy
changes:
  servers:
    2: {master: $remove, disks: $remove, error: connection refused, error_kind: unreachable, refused: true}
  members: {2: $remove}
  indices: []
  logs:
  - name: prod/es/node3
    lines: ['[2020-09-27T02:43:19,188][ERROR][o.e.b.Bootstrap          ] [elk] node validation exception', '[1]: max virtual
        memory areas vm.max_map_count [65530] is too low, increase to at least [262144]']
checks:
  ES_NODES:
    severity: critical
    objects: [prod/es/node3]
    causes: [es.max_map_count_too_low]
