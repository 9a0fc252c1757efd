description: Slow fsyncs are counted without an uptime.
source: https://github.com/sitewhere/sitewhere/issues/966
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:24.721458Z'
  expected:
    0: {client_port: 40877}
    1: {client_port: 35125}
    2: {client_port: 43699}
  servers:
    0: {slow_syncs: 3}
    1: {slow_syncs: 3}
    2: {slow_syncs: 3}
checks:
  ZK_LATENCY:
    severity: ok
    objects: []
    causes: [zk.load.slow_fsyncs]
