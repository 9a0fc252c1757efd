description: 'orders: the server does not report it.'
state: healthy
changes:
  jobs:
    0: {pressure: $remove}
checks:
  FLINK_BACKPRESSURE:
    severity: unknown
    objects: [orders]
    causes: [flink.jobs.unread]
