description: The ResourceManager hangs.
source: https://github.com/microsoft/pai/issues/2364
state: healthy
changes:
  managers:
    1: $remove
    0:
      ha_state: $remove
      instance: prod/yarn/node2/resourcemanager
      error: timed out
      error_kind: silent
      started_at: '2026-12-26T02:57:45.690000Z'
      settings: {yarn.resourcemanager.nodes.exclude-path: /srv/node2/yarn/conf/exclude}
      heap_percent: 24.043697118759155
      gc_s_per_min: 0.4034
checks:
  YARN_RM_DOWN:
    severity: critical
    objects: [node2/resourcemanager]
    causes: [yarn.rm.not_responding]
  YARN_RM_ACTIVE:
    severity: critical
    objects: [prod/yarn]
    causes: [yarn.rm.not_responding]
