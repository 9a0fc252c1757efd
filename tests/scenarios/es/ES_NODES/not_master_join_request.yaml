description: 'The check reports unknown: state unknown: prod/es/node1, prod/es/node2, prod/es/node3.'
source: https://github.com/elastic/elasticsearch/issues/25305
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
  servers:
    0: {master: ''}
    1: {master: ''}
    2: {master: ''}
  logs:
  - name: prod/es/node1
    lines: ['[2026-11-24T23:59:33,811][INFO ][o.e.d.z.ZenDiscovery     ] [node1] failed to send join request to master
        [{node2}{one-id}{start2}{10.0.0.2}{10.0.0.2:9300}], reason [RemoteTransportException[[node2][10.0.0.2:9300][internal:discovery/zen/join]];
        nested: NotMasterException[Node [{node2}{one-id}{start2}{10.0.0.2}{10.0.0.2:9300}] not master for join request];
        ], tried [3] times']
  - name: prod/es/node2
    lines: ['[2026-11-24T23:59:33,811][INFO ][o.e.d.z.ZenDiscovery     ] [node2] failed to send join request to master
        [{node3}{one-id}{start3}{10.0.0.3}{10.0.0.3:9300}], reason [RemoteTransportException[[node3][10.0.0.3:9300][internal:discovery/zen/join]];
        nested: NotMasterException[Node [{node3}{one-id}{start3}{10.0.0.3}{10.0.0.3:9300}] not master for join request];
        ], tried [3] times']
  - name: prod/es/node3
    lines: ['[2026-11-24T23:59:33,811][INFO ][o.e.d.z.ZenDiscovery     ] [node3] failed to send join request to master
        [{node1}{one-id}{start1}{10.0.0.1}{10.0.0.1:9300}], reason [RemoteTransportException[[node1][10.0.0.1:9300][internal:discovery/zen/join]];
        nested: NotMasterException[Node [{node1}{one-id}{start1}{10.0.0.1}{10.0.0.1:9300}] not master for join request];
        ], tried [3] times']
checks:
  ES_NODES:
    severity: unknown
    objects: [prod/es/node1, prod/es/node2, prod/es/node3]
    causes: [es.not_master_join_request]
