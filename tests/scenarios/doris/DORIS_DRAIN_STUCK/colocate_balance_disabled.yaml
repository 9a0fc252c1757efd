description: 'be1/be: 5 tablets left: disable_colocate_balance is on.'
state: healthy
changes:
  servers:
    0:
      settings: {disable_colocate_balance: 'true'}
    1:
      settings: {disable_colocate_balance: 'true'}
    2:
      settings: {disable_colocate_balance: 'true'}
    3:
      settings: {disable_colocate_balance: 'true'}
    4:
      settings: {disable_colocate_balance: 'true'}
    5:
      settings: {disable_colocate_balance: 'true'}
    6:
      settings: {disable_colocate_balance: 'true'}
  backends:
    0: {draining: true, tablets: 5}
  jobs: []
checks:
  DORIS_DRAIN_STUCK:
    severity: warning
    objects: [be1/be]
    causes: [doris.drain.colocate_balance_disabled]
