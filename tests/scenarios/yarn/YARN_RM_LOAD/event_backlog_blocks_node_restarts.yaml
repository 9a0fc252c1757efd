description: An event backlog blocks node restarts.
source: https://github.com/apache/hadoop/pull/7861
state: healthy
changes:
  totals: {events: 400000}
checks:
  YARN_RM_LOAD:
    severity: critical
    objects: [node2/resourcemanager]
    causes: [yarn.rm.event_backlog]
gate:
  prod/yarn/node1/resourcemanager: [ok]
  prod/yarn/node1/nodemanager: [wait, YARN_RM_BEHIND]
  prod/yarn/node2/resourcemanager: [ok]
  prod/yarn/node2/nodemanager: [wait, YARN_RM_BEHIND]
  prod/yarn/node3/nodemanager: [wait, YARN_RM_BEHIND]
  prod/yarn/node4/nodemanager: [wait, YARN_RM_BEHIND]
  prod/yarn/node1/resourcemanager prod/yarn/node1/nodemanager: [wait, YARN_RM_BEHIND]
  prod/yarn/node3/nodemanager prod/yarn/node4/nodemanager: [wait, YARN_RM_BEHIND]
