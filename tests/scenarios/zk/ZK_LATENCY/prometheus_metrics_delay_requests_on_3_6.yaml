description: Prometheus metrics delay requests on 3.6.
source: https://github.com/apache/zookeeper/pull/1698
state: healthy
changes:
  taken_at: '2027-01-10T02:37:30.023491Z'
  expected:
    1: $remove
    2: $remove
    0: {client_port: 36245}
  servers:
    1: $remove
    2: $remove
    0: {members: $remove, config_version: $remove, weighted: $remove, mode: standalone, version: 3.6.3, myid: 0, latency_avg_ms: 350.0,
      latency_max_ms: 900.0}
  files:
  - {name: meta/zk/node1, config: /conf/zoo.cfg, changed: false, uptime_s: 1000.0, purge_interval_h: 0, purge_keeps: 3,
    syncs: true, write_limit_bytes: 1048575, prometheus: true}
checks:
  ZK_LATENCY:
    severity: warning
    objects: [node1]
    causes: [zk.load.prometheus]
