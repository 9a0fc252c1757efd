description: '0 jobs failed, 0 in progress; some jobs of shop are unknown (SHOW PROC ''/jobs/11/schema_change'': Unsupported
  operation).'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:34:41.149018Z'
  frontends:
    0: {started_at: '2027-01-09T02:34:41Z', heard_at: '2027-01-10T02:34:38Z'}
    1: {started_at: '2027-01-09T02:34:41Z', heard_at: '2027-01-10T02:34:38Z'}
    2: {started_at: '2027-01-09T02:34:41Z', heard_at: '2027-01-10T02:34:38Z'}
  backends:
    0: {started_at: '2027-01-09T02:34:41Z', heard_at: '2027-01-10T02:34:38Z', reported_at: '2027-01-10T02:34:36Z'}
    1: {started_at: '2027-01-09T02:34:41Z', heard_at: '2027-01-10T02:34:38Z', reported_at: '2027-01-10T02:34:36Z'}
    2: {started_at: '2027-01-09T02:34:41Z', heard_at: '2027-01-10T02:34:38Z', reported_at: '2027-01-10T02:34:36Z'}
    3: {started_at: '2027-01-09T02:34:41Z', heard_at: '2027-01-10T02:34:38Z', reported_at: '2027-01-10T02:34:36Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:04:41Z'}
  jobs:
  - {kind: schema change, database: shop, name: '*', state: null, error: 'SHOW PROC ''/jobs/11/schema_change'': Unsupported
      operation'}
checks:
  DORIS_JOBS:
    severity: unknown
    objects: []
    causes: [doris.jobs.unread]
