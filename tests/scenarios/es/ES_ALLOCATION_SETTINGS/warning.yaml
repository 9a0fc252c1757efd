description: 'The check reports warning: cluster.routing.allocation.enable is primaries (persistent).'
source: https://github.com/osism/testbed/issues/2883
state: healthy
changes:
  indices: []
  settings:
    persistent: {cluster.routing.allocation.enable: primaries}
checks:
  ES_ALLOCATION_SETTINGS:
    severity: warning
    objects: [cluster.routing.allocation.enable]
    causes: [es.allocation_settings]
