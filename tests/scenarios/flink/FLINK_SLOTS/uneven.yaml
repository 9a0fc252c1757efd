description: One TaskManager uses 6 slots and another 0.
source: https://github.com/TouK/nussknacker/issues/8558
state: healthy
changes:
  taskmanagers:
    0: {jobs: $remove, slots: 6}
    1: {jobs: $remove, slots: 6, free_slots: 4}
    2: {jobs: $remove, slots: 6, free_slots: 6}
checks:
  FLINK_SLOTS:
    severity: ok
    objects: []
    causes: [flink.slots.uneven]
