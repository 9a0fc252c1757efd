description: The include file lacks a working node.
state: healthy
changes:
  managers:
    1:
      settings: {yarn.resourcemanager.nodes.include-path: /etc/hadoop/include}
  included:
  - instance: prod/yarn/node2/resourcemanager
    names: [node1.lab.test, node2.lab.test]
checks:
  YARN_NODES_LOST:
    severity: ok
    objects: []
    causes: [yarn.node.not_included, yarn.node.restarted]
