description: 'The check reports critical: the trial license is expired: health, statistics and paid features are refused.'
source: https://github.com/deviantony/docker-elk/issues/1030
state: healthy
changes:
  indices: []
  license: {type: trial, status: expired, expires_at: '2023-11-14T22:13:20Z'}
checks:
  ES_LICENSE:
    severity: critical
    objects: [trial]
    causes: [es.license]
