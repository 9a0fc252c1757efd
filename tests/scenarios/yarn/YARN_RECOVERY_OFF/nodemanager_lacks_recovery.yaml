description: A NodeManager lacks recovery.
source: https://github.com/Sunbird-Obsrv/sunbird-data-pipeline/pull/58
state: healthy
changes:
  nodemanagers:
    2:
      settings: {yarn.nodemanager.recovery.enabled: 'false'}
checks:
  YARN_RECOVERY_OFF:
    severity: warning
    objects: [node3/nodemanager]
    causes: [yarn.recovery_off]
gate:
  prod/yarn/node1/resourcemanager: [ok]
  prod/yarn/node1/nodemanager: [ok]
  prod/yarn/node2/resourcemanager: [ok]
  prod/yarn/node2/nodemanager: [ok]
  prod/yarn/node3/nodemanager: [ok]
  prod/yarn/node4/nodemanager: [ok]
  prod/yarn/node1/resourcemanager prod/yarn/node1/nodemanager: [ok]
  prod/yarn/node3/nodemanager prod/yarn/node4/nodemanager: [ok]
