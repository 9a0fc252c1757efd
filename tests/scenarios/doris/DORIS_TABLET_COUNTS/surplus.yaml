description: 'the BEs: store 55,056 replicas, but the tables need about 960.'
source: https://github.com/apache/doris/issues/3119
state: healthy
changes:
  backends:
    0: {draining: true, tablets: 54336, data_bytes: 0}
  jobs: []
checks:
  DORIS_TABLET_COUNTS:
    severity: warning
    objects: [the BEs]
    causes: [doris.tablet_counts.surplus]
