description: node0 started 4 m ago, so earlier queries have failed.
state: healthy_2
changes:
  servers:
    0: {uptime_s: 240.0}
    1: {cpu_percent: 30.0}
    2: {cpu_percent: 30.0}
    3: {cpu_percent: 30.0}
    4: {cpu_percent: 30.0}
  queries: []
checks:
  TRINO_COORDINATOR:
    severity: ok
    objects: []
    causes: [trino.coordinator.restarted]
