description: 'coordinators: http://10.0.0.0:8080, http://10.0.0.9:8080 are in one cluster.'
source: https://github.com/trinodb/trino/issues/641
state: healthy_4
changes:
  nodes:
    3: {id: id9, uri: 'http://10.0.0.9:8080', version: '476', coordinator: true}
  queries: []
checks:
  TRINO_COORDINATOR:
    severity: warning
    objects: [coordinators]
    causes: [trino.coordinator.several]
