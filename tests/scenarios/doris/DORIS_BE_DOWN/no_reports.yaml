description: 'be1/be: alive, but has sent no tablet report for 1 d, so loads may hang.'
source: https://github.com/apache/doris/issues/5517
state: healthy
changes:
  backends:
    0: {has_reported: false}
  jobs: []
checks:
  DORIS_BE_DOWN:
    severity: warning
    objects: [be1/be]
    causes: [doris.be_down.no_reports]
