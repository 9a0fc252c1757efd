description: 'The check reports ok: all nodes run 8.18.0.'
source: https://github.com/elastic/elasticsearch/pull/92638
state: healthy
changes:
  members:
    0: {version: 8.18.0}
    1: {version: 8.18.0}
    2: {version: 8.18.0}
  indices: []
  followers: []
checks:
  ES_VERSIONS:
    severity: ok
    objects: []
    causes: []
