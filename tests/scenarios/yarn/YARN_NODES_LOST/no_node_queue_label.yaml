description: No node has a queue's label.
state: healthy_2
changes:
  queues:
    0:
      labels:
      - {label: gpu, share_percent: 100.0}
checks:
  YARN_NODES_LOST:
    severity: ok
    objects: []
    causes: [yarn.label.no_nodes]
