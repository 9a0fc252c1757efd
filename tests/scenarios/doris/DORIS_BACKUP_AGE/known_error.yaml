description: 'gone: SHOW SNAPSHOT ON `gone`: Repository does not exist.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:41:04.970594Z'
  frontends:
    0: {started_at: '2027-01-09T02:41:05Z', heard_at: '2027-01-10T02:41:02Z'}
    1: {started_at: '2027-01-09T02:41:05Z', heard_at: '2027-01-10T02:41:02Z'}
    2: {started_at: '2027-01-09T02:41:05Z', heard_at: '2027-01-10T02:41:02Z'}
  backends:
    0: {started_at: '2027-01-09T02:41:05Z', heard_at: '2027-01-10T02:41:02Z', reported_at: '2027-01-10T02:41:00Z'}
    1: {started_at: '2027-01-09T02:41:05Z', heard_at: '2027-01-10T02:41:02Z', reported_at: '2027-01-10T02:41:00Z'}
    2: {started_at: '2027-01-09T02:41:05Z', heard_at: '2027-01-10T02:41:02Z', reported_at: '2027-01-10T02:41:00Z'}
    3: {started_at: '2027-01-09T02:41:05Z', heard_at: '2027-01-10T02:41:02Z', reported_at: '2027-01-10T02:41:00Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:11:05Z'}
    1: {name: gone, error: 'SHOW SNAPSHOT ON `gone`: Repository does not exist'}
  jobs: []
checks:
  DORIS_BACKUP_AGE:
    severity: critical
    objects: [gone]
    causes: [doris.subsystem.backup_restore_their_repository]
