description: An unlimited lifetime is no notice.
state: healthy_2
checks:
  YARN_APPS_STARVED:
    severity: ok
    objects: []
    causes: []
gate:
  prod/yarn/node1/resourcemanager: [ok]
  prod/yarn/node1/nodemanager: [ok]
  prod/yarn/node2/resourcemanager: [ok]
  prod/yarn/node2/nodemanager: [ok]
  prod/yarn/node3/nodemanager: [ok]
  prod/yarn/node4/nodemanager: [ok]
  prod/yarn/node1/resourcemanager prod/yarn/node1/nodemanager: [ok]
  prod/yarn/node3/nodemanager prod/yarn/node4/nodemanager: [ok]
