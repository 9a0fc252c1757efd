description: 'The check reports warning: graylog_deflector is an index where Graylog needs an alias, so it is never rotated.'
source: https://github.com/Graylog2/graylog2-server/issues/9595
state: healthy
changes:
  indices:
  - {name: gl-events_0}
  - {name: graylog_deflector}
  lifecycle: {}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [graylog_deflector]
    causes: [es.lifecycle.graylog_deflector]
