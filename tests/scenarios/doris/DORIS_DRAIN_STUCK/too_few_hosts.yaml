description: 'be1/be: 240 tablets left: 2 hosts will remain for the 3 replicas of shop.orders.'
state: healthy
changes:
  backends:
    3: $remove
    0: {draining: true}
  repairs:
  - {tablet: 5, state: PENDING, error: unable to find dest path for new replica}
  jobs: []
checks:
  DORIS_DRAIN_STUCK:
    severity: warning
    objects: [be1/be]
    causes: [doris.scheduler.too_few_hosts]
