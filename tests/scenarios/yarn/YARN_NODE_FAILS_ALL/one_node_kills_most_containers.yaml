description: One node kills most containers.
state: healthy_2
changes:
  nodemanagers:
    2: {completed: 5, killed: 900}
checks:
  YARN_NODE_FAILS_ALL:
    severity: ok
    objects: []
    causes: [yarn.node.kills_containers]
