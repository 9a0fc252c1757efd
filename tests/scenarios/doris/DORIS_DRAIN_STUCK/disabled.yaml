description: 'be1/be: 5 tablets left: disable_tablet_scheduler is on.'
state: healthy
changes:
  servers:
    0:
      settings: {disable_tablet_scheduler: 'true'}
    1:
      settings: {disable_tablet_scheduler: 'true'}
    2:
      settings: {disable_tablet_scheduler: 'true'}
    3:
      settings: {disable_tablet_scheduler: 'true'}
    4:
      settings: {disable_tablet_scheduler: 'true'}
    5:
      settings: {disable_tablet_scheduler: 'true'}
    6:
      settings: {disable_tablet_scheduler: 'true'}
  backends:
    0: {draining: true, tablets: 5}
  databases:
    0:
      counts: {ReplicaRelocating: 5}
  spreads: []
  jobs: []
checks:
  DORIS_DRAIN_STUCK:
    severity: warning
    objects: [be1/be]
    causes: [doris.scheduler.disabled]
