description: No queue may use a label.
state: healthy_2
changes:
  totals: {used_mb: 49152}
  nodes:
    3:
      labels: [gpu]
      containers: 0
      used_mb: 0
      free_mb: 65536
      free_cores: 16
      used_cores: 0
  queues:
    0:
      used_percent: 18.75
      labels:
      - {label: gpu, share_percent: 0.0}
checks:
  YARN_NODES_LOST:
    severity: ok
    objects: []
    causes: [yarn.label.no_capacity]
