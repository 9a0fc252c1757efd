description: A znode nears jute.maxbuffer.
source: https://github.com/apache/fluss/issues/4335
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:29.041245Z'
  expected:
    1: $remove
    2: $remove
    0: {client_port: 42907}
  servers:
    1: $remove
    2: $remove
    0: {closed: $remove, read_only: $remove, members: $remove, config_version: $remove, weighted: $remove, latency_max_ms: $remove,
      mode: standalone, version: 3.5.6, myid: 0, connections_limit: 60, latency_avg_ms: 0.0, watches: 3, largest_write_bytes: 1048318,
      write_limit_bytes: 1048575}
checks:
  ZK_LARGE_WRITES:
    severity: warning
    objects: [node1]
    causes: [zk.large_writes]
