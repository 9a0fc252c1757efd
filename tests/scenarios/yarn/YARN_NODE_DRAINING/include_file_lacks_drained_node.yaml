description: The include file lacks a drained node.
state: healthy
changes:
  managers:
    1:
      settings: {yarn.resourcemanager.nodes.include-path: /etc/hadoop/include}
  nodes:
    3: {state: DECOMMISSIONED}
  included:
  - instance: prod/yarn/node2/resourcemanager
    names: [node1.lab.test, node2.lab.test, node3.lab.test]
checks:
  YARN_NODE_DRAINING:
    severity: warning
    objects: [node4]
    causes: [yarn.node.not_included, yarn.node.out_of_service]
