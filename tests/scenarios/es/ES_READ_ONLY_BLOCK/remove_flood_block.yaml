description: 'The check reports critical: read-only or blocked: graylog_110.'
source: https://github.com/Graylog2/graylog2-server/issues/5812
state: healthy
changes:
  indices:
  - name: graylog_110
    blocks: [index.blocks.read_only_allow_delete]
checks:
  ES_READ_ONLY_BLOCK:
    severity: critical
    objects: [graylog_110]
    causes: [es.blocks.remove_flood_block]
