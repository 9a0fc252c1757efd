description: 'The check reports critical: mappings at their field limit: pv3.'
source: https://github.com/elastic/elasticsearch/issues/33269
state: healthy
changes:
  indices:
  - {name: pv3}
  fields: {pv3: 1000}
checks:
  ES_FIELDS:
    severity: critical
    objects: [pv3]
    causes: [es.fields]
