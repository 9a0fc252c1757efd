description: The standby's heap is full.
state: healthy_2
changes:
  managers:
    0: {heap_percent: 97.0}
checks:
  YARN_RM_LOAD:
    severity: critical
    objects: [node1/resourcemanager]
    causes: [yarn.rm_load]
