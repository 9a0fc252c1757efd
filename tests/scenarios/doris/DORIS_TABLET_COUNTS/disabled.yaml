description: 'be4/be: has 0 tablets, while the others in its group have 240 each; disable_balance is on.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:35:24.563361Z'
  servers:
    1:
      settings: {disable_balance: 'true'}
  frontends:
    0: {started_at: '2027-01-09T02:35:24Z', heard_at: '2027-01-10T02:35:21Z'}
    1: {started_at: '2027-01-09T02:35:24Z', heard_at: '2027-01-10T02:35:21Z'}
    2: {started_at: '2027-01-09T02:35:24Z', heard_at: '2027-01-10T02:35:21Z'}
  backends:
    0: {address: '10.0.0.1:9050', started_at: '2027-01-09T02:35:24Z', heard_at: '2027-01-10T02:35:21Z', reported_at: '2027-01-10T02:35:19Z'}
    1: {address: '10.0.0.2:9050', started_at: '2027-01-09T02:35:24Z', heard_at: '2027-01-10T02:35:21Z', reported_at: '2027-01-10T02:35:19Z'}
    2: {address: '10.0.0.3:9050', started_at: '2027-01-09T02:35:24Z', heard_at: '2027-01-10T02:35:21Z', reported_at: '2027-01-10T02:35:19Z'}
    3: {tablets: $remove, address: '10.0.0.4:9050', started_at: '2027-01-09T02:35:24Z', heard_at: '2027-01-10T02:35:21Z',
      reported_at: '2027-01-10T02:35:19Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:05:24Z'}
  jobs: []
checks:
  DORIS_TABLET_COUNTS:
    severity: warning
    objects: [be4/be]
    causes: [doris.balance.disabled]
