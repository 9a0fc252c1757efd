description: 'The check reports warning: 1 node rejecting requests, or about to: prod/es/node3.'
source: https://github.com/elastic/elasticsearch/issues/32230
state: healthy
changes:
  servers:
    0:
      queues:
        write: {waiting: 0, most: 10000}
    1:
      queues:
        write: {waiting: 0, most: 10000}
    2:
      queues:
        write: {waiting: 9800, most: 10000, refused: 250000}
  indices: []
checks:
  ES_QUEUES:
    severity: warning
    objects: [prod/es/node3]
    causes: [es.queues]
