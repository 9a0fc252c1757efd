description: A listener that bdops cannot reach is a notice.
state: healthy
changes:
  unread: {'certificates/prod/kafka/node2:INTERNAL': no connection}
  servers:
    0: {certificate_until: '2040-01-01T00:00:00Z'}
checks:
  KAFKA_CERTIFICATE:
    severity: ok
    objects: []
    causes: [kafka.certificate.unseen]
