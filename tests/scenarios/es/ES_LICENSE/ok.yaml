description: 'The check reports ok: the basic license does not expire.'
source: https://github.com/deviantony/docker-elk/issues/1030
state: healthy
changes:
  indices: []
  license: {type: basic}
checks:
  ES_LICENSE:
    severity: ok
    objects: []
    causes: []
