description: 'be1:9050: alive, but has sent no tablet report for 1 d, so loads may hang.'
state: healthy
changes:
  backends:
    0: {instance: $remove, started_at: '2026-12-25T03:02:10.277372Z', has_reported: true, reported_at: '2026-12-25T03:02:10.277372Z'}
  jobs: []
checks:
  DORIS_BE_DOWN:
    severity: warning
    objects: [be1/be, 'be1:9050']
    causes: [doris.be_down.no_reports, doris.member.other_address]
