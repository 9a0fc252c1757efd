description: The standby's include file blocks a failover.
state: healthy
changes:
  managers:
    0:
      settings: {yarn.resourcemanager.nodes.include-path: /etc/hadoop/include}
  included:
  - instance: prod/yarn/node1/resourcemanager
    names: [node2.lab.test, node3.lab.test, node4.lab.test]
gate:
  prod/yarn/node1/resourcemanager: [refuse, YARN_EXCLUDE_DIFFERS]
  prod/yarn/node1/nodemanager: [ok]
  prod/yarn/node2/resourcemanager: [refuse, YARN_EXCLUDE_DIFFERS]
  prod/yarn/node2/nodemanager: [ok]
  prod/yarn/node3/nodemanager: [ok]
  prod/yarn/node4/nodemanager: [ok]
  prod/yarn/node1/resourcemanager prod/yarn/node1/nodemanager: [refuse, YARN_EXCLUDE_DIFFERS]
  prod/yarn/node3/nodemanager prod/yarn/node4/nodemanager: [ok]
