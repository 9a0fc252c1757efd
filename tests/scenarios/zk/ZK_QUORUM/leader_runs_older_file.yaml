description: The leader runs with an older file.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:14.378147Z'
  expected:
    0: {client_port: 37423}
    1: {client_port: 46779}
    2: {client_port: 38271}
  servers:
    0: {version: 3.4.13}
    1: {members: $remove, config_version: $remove, weighted: $remove, words_error: '/conf/zoo.cfg was changed after the
        server''s start, so that it may not be what runs', version: 3.4.13, changed_file: /conf/zoo.cfg}
    2: {members: $remove, config_version: $remove, weighted: $remove, words_error: '/conf/zoo.cfg was changed after the
        server''s start, so that it may not be what runs', version: 3.4.13, changed_file: /conf/zoo.cfg}
checks:
  ZK_QUORUM:
    severity: unknown
    objects: []
    causes: [zk.config.file_changed]
  ZK_CONFIG:
    severity: unknown
    objects: [node2, node3]
    causes: [zk.config.file_changed]
