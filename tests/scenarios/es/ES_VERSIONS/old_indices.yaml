description: 'The check reports ok: all nodes run 7.17.3.'
source: https://github.com/elastic/cloud-on-k8s/issues/1993
state: healthy
changes:
  servers:
    0: {version: 7.17.3}
    1: {version: 7.17.3}
    2: {version: 7.17.3}
  indices:
  - {name: old, created_by: 6.8.2}
checks:
  ES_VERSIONS:
    severity: ok
    objects: []
    causes: [es.versions.old_indices]
