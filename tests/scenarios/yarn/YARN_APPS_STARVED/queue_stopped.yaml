description: A queue is stopped.
state: healthy
changes:
  queues:
    2: {state: STOPPED}
checks:
  YARN_APPS_STARVED:
    severity: ok
    objects: []
    causes: [yarn.queue.stopped]
