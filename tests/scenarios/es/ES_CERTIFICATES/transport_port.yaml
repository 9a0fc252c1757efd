description: The nodes do not list their certificates, and the one on a transport port expires in two days.
state: healthy
changes:
  certificates:
  - {instance: prod/es/node1, listener: http, expires_at: '2027-11-25T00:00:00Z'}
  - {instance: prod/es/node1, listener: transport, expires_at: '2026-11-27T00:00:00Z'}
checks:
  ES_CERTIFICATES: {severity: critical, objects: ['node1:transport'], causes: [es.certificates]}
