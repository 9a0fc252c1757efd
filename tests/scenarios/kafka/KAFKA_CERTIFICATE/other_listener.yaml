description: The certificate of a listener that bdops does not use has expired.
state: healthy
changes:
  certificates:
  - {instance: prod/kafka/node2, listener: INTERNAL, expires_at: '2020-01-01T00:00:00Z', serial: 1F}
checks:
  KAFKA_CERTIFICATE:
    severity: critical
    objects: ['prod/kafka/node2:INTERNAL']
    causes: [kafka.certificate]
