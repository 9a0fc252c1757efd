description: All slots are in use.
state: healthy
changes:
  taskmanagers:
    0: {free_slots: 0}
    1: {free_slots: 0}
    2: {free_slots: 0}
checks:
  FLINK_SLOTS:
    severity: warning
    objects: [slots]
    causes: [flink.slots.no_spare]
