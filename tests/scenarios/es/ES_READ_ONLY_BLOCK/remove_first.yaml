description: 'The check reports warning: read-only or blocked: a.'
source: https://github.com/elastic/elasticsearch/issues/11593
state: healthy
changes:
  indices:
  - name: a
    blocks: [index.blocks.read_only, index.blocks.write]
checks:
  ES_READ_ONLY_BLOCK:
    severity: warning
    objects: [a]
    causes: [es.blocks.set_manually, es.blocks.remove_first]
