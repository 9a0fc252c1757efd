description: The include file is unreadable.
state: healthy
changes:
  managers:
    1:
      settings: {yarn.resourcemanager.nodes.include-path: /etc/hadoop/include}
gate:
  prod/yarn/node1/resourcemanager: [unknown, YARN_EXCLUDE_DIFFERS]
  prod/yarn/node1/nodemanager: [ok]
  prod/yarn/node2/resourcemanager: [unknown, YARN_EXCLUDE_DIFFERS]
  prod/yarn/node2/nodemanager: [ok]
  prod/yarn/node3/nodemanager: [ok]
  prod/yarn/node4/nodemanager: [ok]
  prod/yarn/node1/resourcemanager prod/yarn/node1/nodemanager: [unknown, YARN_EXCLUDE_DIFFERS]
  prod/yarn/node3/nodemanager prod/yarn/node4/nodemanager: [ok]
