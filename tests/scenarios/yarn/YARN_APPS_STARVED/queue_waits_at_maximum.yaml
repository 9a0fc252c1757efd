description: A queue waits at its maximum.
state: healthy
changes:
  queues:
    2: {most_percent: 18.8, pending: 70}
checks:
  YARN_APPS_STARVED:
    severity: ok
    objects: []
    causes: [yarn.queue.at_limit]
