description: 'shop.orders: the rollup is WAITING_TXN, and began 2 h 1 m ago.'
source: https://github.com/apache/doris/pull/26428
state: healthy_2
changes:
  taken_at: '2027-01-10T02:36:38.745783Z'
  frontends:
    0: {started_at: '2027-01-09T02:36:38Z', heard_at: '2027-01-10T02:36:35Z'}
    1: {started_at: '2027-01-09T02:36:38Z', heard_at: '2027-01-10T02:36:35Z'}
    2: {started_at: '2027-01-09T02:36:38Z', heard_at: '2027-01-10T02:36:35Z'}
  backends:
    0: {started_at: '2027-01-09T02:36:38Z', heard_at: '2027-01-10T02:36:35Z', reported_at: '2027-01-10T02:36:33Z'}
    1: {started_at: '2027-01-09T02:36:38Z', heard_at: '2027-01-10T02:36:35Z', reported_at: '2027-01-10T02:36:33Z'}
    2: {started_at: '2027-01-09T02:36:38Z', heard_at: '2027-01-10T02:36:35Z', reported_at: '2027-01-10T02:36:33Z'}
    3: {started_at: '2027-01-09T02:36:38Z', heard_at: '2027-01-10T02:36:35Z', reported_at: '2027-01-10T02:36:33Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:06:38Z'}
  commits:
  - {database: shop, transaction: 70, label: load_0, committed_at: '2027-01-10T00:33:18Z'}
  jobs:
    0: {kind: rollup, state: WAITING_TXN, began_at: '2027-01-10T00:34:59Z', ended_at: '2027-01-10T00:34:59Z'}
checks:
  DORIS_JOBS:
    severity: warning
    objects: [shop.orders]
    causes: [doris.transaction.not_visible]
