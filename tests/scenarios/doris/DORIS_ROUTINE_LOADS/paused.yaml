description: 'shop.feed: paused: Broker: Offset out of range.'
state: healthy
changes:
  routine_loads:
  - {name: shop.feed, paused: true, reason: 'Broker: Offset out of range'}
  jobs: []
checks:
  DORIS_ROUTINE_LOADS:
    severity: warning
    objects: [shop.feed]
    causes: [doris.offset_out_range, doris.routine_load.paused]
