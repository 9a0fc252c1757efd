description: 'The check reports critical: no master is elected: no election has been won.'
source: https://github.com/opensearch-project/OpenSearch/issues/11685
state: healthy
changes:
  master: $remove
  members: $remove
  health: $remove
  shards: $remove
  indices: $remove
  settings: $remove
  coordination: $remove
  expected:
    0: {instance: prod/es/m0, name: m0, host: m0}
    1: {instance: prod/es/m1, name: m1, host: m1}
    2: {instance: prod/es/m2, name: m2, host: m2}
    3:
      instance: prod/es/m3
      name: m3
      host: m3
      roles: [data, ingest, master]
    4:
      instance: prod/es/m4
      name: m4
      host: m4
      roles: [data, ingest, master]
  servers:
    0: {master: $remove, disks: $remove, instance: prod/es/m0, name: m0, error: connection refused, error_kind: unreachable,
      refused: true}
    1: {instance: prod/es/m1, name: m1, version: 2.11.0, master: ''}
    2: {instance: prod/es/m2, name: m2, version: 2.11.0, master: ''}
    3:
      instance: prod/es/m3
      name: m3
      version: 2.11.0
      master: ''
      disks:
      - {path: /data, total_bytes: 1000, available_bytes: 900}
    4:
      instance: prod/es/m4
      name: m4
      version: 2.11.0
      master: ''
      disks:
      - {path: /data, total_bytes: 1000, available_bytes: 900}
  logs:
  - name: prod/es/m1
    lines: ['[INFO ][o.o.c.s.MasterService] term: 9, delta: cluster-manager node changed {previous [], current [{m2}]}',
      '[WARN ][o.o.c.s.MasterService] failing [elected]: failed to commit cluster state version [812]', 'FailedToCommitClusterStateException:
        node is no longer cluster-manager for term 9 while handling publication', '[INFO ][o.o.c.s.MasterService] term:
        9, delta: cluster-manager node changed {previous [], current [{m2}]}', '[WARN ][o.o.c.s.MasterService] failing
        [elected]: failed to commit cluster state version [812]', 'FailedToCommitClusterStateException: node is no longer
        cluster-manager for term 9 while handling publication', '[INFO ][o.o.c.s.MasterService] term: 9, delta: cluster-manager
        node changed {previous [], current [{m2}]}', '[WARN ][o.o.c.s.MasterService] failing [elected]: failed to commit
        cluster state version [812]', 'FailedToCommitClusterStateException: node is no longer cluster-manager for term
        9 while handling publication']
  - name: prod/es/m2
    lines: ['[INFO ][o.o.c.s.MasterService] term: 9, delta: cluster-manager node changed {previous [], current [{m2}]}',
      '[WARN ][o.o.c.s.MasterService] failing [elected]: failed to commit cluster state version [812]', 'FailedToCommitClusterStateException:
        node is no longer cluster-manager for term 9 while handling publication', '[INFO ][o.o.c.s.MasterService] term:
        9, delta: cluster-manager node changed {previous [], current [{m2}]}', '[WARN ][o.o.c.s.MasterService] failing
        [elected]: failed to commit cluster state version [812]', 'FailedToCommitClusterStateException: node is no longer
        cluster-manager for term 9 while handling publication', '[INFO ][o.o.c.s.MasterService] term: 9, delta: cluster-manager
        node changed {previous [], current [{m2}]}', '[WARN ][o.o.c.s.MasterService] failing [elected]: failed to commit
        cluster state version [812]', 'FailedToCommitClusterStateException: node is no longer cluster-manager for term
        9 while handling publication']
  - name: prod/es/m3
    lines: ['[INFO ][o.o.c.s.MasterService] term: 9, delta: cluster-manager node changed {previous [], current [{m2}]}',
      '[WARN ][o.o.c.s.MasterService] failing [elected]: failed to commit cluster state version [812]', 'FailedToCommitClusterStateException:
        node is no longer cluster-manager for term 9 while handling publication', '[INFO ][o.o.c.s.MasterService] term:
        9, delta: cluster-manager node changed {previous [], current [{m2}]}', '[WARN ][o.o.c.s.MasterService] failing
        [elected]: failed to commit cluster state version [812]', 'FailedToCommitClusterStateException: node is no longer
        cluster-manager for term 9 while handling publication', '[INFO ][o.o.c.s.MasterService] term: 9, delta: cluster-manager
        node changed {previous [], current [{m2}]}', '[WARN ][o.o.c.s.MasterService] failing [elected]: failed to commit
        cluster state version [812]', 'FailedToCommitClusterStateException: node is no longer cluster-manager for term
        9 while handling publication']
  - name: prod/es/m4
    lines: ['[INFO ][o.o.c.s.MasterService] term: 9, delta: cluster-manager node changed {previous [], current [{m2}]}',
      '[WARN ][o.o.c.s.MasterService] failing [elected]: failed to commit cluster state version [812]', 'FailedToCommitClusterStateException:
        node is no longer cluster-manager for term 9 while handling publication', '[INFO ][o.o.c.s.MasterService] term:
        9, delta: cluster-manager node changed {previous [], current [{m2}]}', '[WARN ][o.o.c.s.MasterService] failing
        [elected]: failed to commit cluster state version [812]', 'FailedToCommitClusterStateException: node is no longer
        cluster-manager for term 9 while handling publication', '[INFO ][o.o.c.s.MasterService] term: 9, delta: cluster-manager
        node changed {previous [], current [{m2}]}', '[WARN ][o.o.c.s.MasterService] failing [elected]: failed to commit
        cluster state version [812]', 'FailedToCommitClusterStateException: node is no longer cluster-manager for term
        9 while handling publication']
checks:
  ES_MASTER:
    severity: critical
    objects: [prod/es/m1, prod/es/m2, prod/es/m3, prod/es/m4]
    causes: [es.deposed]
