description: The servers have just started.
state: healthy
checks:
  YARN_NODES_LOST:
    severity: ok
    objects: []
    causes: [yarn.node.restarted]
  YARN_RM_DOWN:
    severity: ok
    objects: []
    causes: [yarn.rm.restarted]
  YARN_APPS_FAILING:
    severity: ok
    objects: []
    causes: [yarn.app.failed]
