description: 'The check reports warning: mappings at their field limit: pv3.'
source: https://github.com/elastic/elasticsearch/issues/33269
state: healthy
changes:
  indices:
  - {name: pv3, drops_fields: true}
  fields: {pv3: 1000}
checks:
  ES_FIELDS:
    severity: warning
    objects: [pv3]
    causes: [es.fields]
