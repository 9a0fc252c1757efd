description: A drain blocks a failover.
state: healthy_2
changes:
  nodes:
    3: {state: DECOMMISSIONING}
checks:
  YARN_NODE_DRAINING:
    severity: warning
    objects: [node4]
    causes: [yarn.node.out_of_service, yarn.node.draining]
gate:
  prod/yarn/node1/resourcemanager: [refuse, YARN_DRAIN_RUNS, YARN_EXCLUDE_DIFFERS]
  prod/yarn/node1/nodemanager: [ok]
  prod/yarn/node2/resourcemanager: [refuse, YARN_DRAIN_RUNS, YARN_EXCLUDE_DIFFERS]
  prod/yarn/node2/nodemanager: [ok]
  prod/yarn/node3/nodemanager: [ok]
  prod/yarn/node4/nodemanager: [ok]
  prod/yarn/node1/resourcemanager prod/yarn/node1/nodemanager: [refuse, YARN_DRAIN_RUNS, YARN_EXCLUDE_DIFFERS]
  prod/yarn/node3/nodemanager prod/yarn/node4/nodemanager: [ok]
