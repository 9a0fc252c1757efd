description: 'The check reports unknown: unknown: members: not in the state file.'
source: https://github.com/elastic/helm-charts/issues/1654
state: healthy
changes:
  master: $remove
  members: $remove
  servers:
    0: {master: ''}
    1: {master: ''}
    2: {master: ''}
  indices: []
  stability: {status: red, symptom: No master}
checks:
  ES_SHARD_LIMIT:
    severity: unknown
    objects: []
    causes: [check.no_leader]
