description: The schema change of shop.orders failed within the last day.
state: healthy_2
changes:
  taken_at: '2027-01-10T02:34:40.581221Z'
  frontends:
    0: {started_at: '2027-01-09T02:34:40Z', heard_at: '2027-01-10T02:34:37Z'}
    1: {started_at: '2027-01-09T02:34:40Z', heard_at: '2027-01-10T02:34:37Z'}
    2: {started_at: '2027-01-09T02:34:40Z', heard_at: '2027-01-10T02:34:37Z'}
  backends:
    0: {started_at: '2027-01-09T02:34:40Z', heard_at: '2027-01-10T02:34:37Z', reported_at: '2027-01-10T02:34:35Z'}
    1: {started_at: '2027-01-09T02:34:40Z', heard_at: '2027-01-10T02:34:37Z', reported_at: '2027-01-10T02:34:35Z'}
    2: {started_at: '2027-01-09T02:34:40Z', heard_at: '2027-01-10T02:34:37Z', reported_at: '2027-01-10T02:34:35Z'}
    3: {started_at: '2027-01-09T02:34:40Z', heard_at: '2027-01-10T02:34:37Z', reported_at: '2027-01-10T02:34:35Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:04:40Z'}
  jobs:
    0: {kind: schema change, state: CANCELLED, began_at: '2027-01-09T17:34:40Z', ended_at: '2027-01-09T17:34:40Z'}
    1: {kind: table state, database: shop, name: orders, state: SCHEMA_CHANGE}
checks:
  DORIS_JOBS:
    severity: warning
    objects: [shop.orders]
    causes: [doris.jobs.table_state, doris.jobs.failed_earlier]
