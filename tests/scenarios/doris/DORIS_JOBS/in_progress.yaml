description: The restore of shop.orders is DOWNLOADING.
state: healthy_2
checks:
  DORIS_JOBS:
    severity: ok
    objects: []
    causes: [doris.jobs.in_progress]
