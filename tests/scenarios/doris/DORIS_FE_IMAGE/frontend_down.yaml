description: 'fe2/fe: failed 4 times to send an image to another FE since it started.'
state: healthy_2
changes:
  taken_at: '2027-01-10T02:41:34.579637Z'
  unread: {figures/prod/doris/fe1/fe: 'connection refused: nothing listens there (http://127.0.0.1:52969)'}
  servers:
    0: {follows: $remove, settings: $remove, answers: false, error: 'connection refused: nothing listens there (127.0.0.1:45737)'}
  figures:
    2: $remove
    0:
      name: prod/doris/fe2/fe
      is_master: true
      images_written: 4
      failed: {image_push: 4}
      compaction: {prod/doris/be1/be: 7, prod/doris/be2/be: 7, prod/doris/be3/be: 7, prod/doris/be4/be: 7}
    1: {is_master: $remove, compaction: $remove, name: prod/doris/fe3/fe, images_written: 0}
  queries:
  - {name: prod/doris/fe2/fe}
  - {name: prod/doris/fe3/fe}
  frontends:
    0: {alive: false, error: 'java.net.ConnectException: Connection refused', started_at: '2027-01-09T02:41:34Z', heard_at: '2027-01-10T02:16:34Z'}
    1: {started_at: '2027-01-09T02:41:34Z', heard_at: '2027-01-10T02:41:31Z'}
    2: {started_at: '2027-01-09T02:41:34Z', heard_at: '2027-01-10T02:41:31Z'}
  backends:
    0: {started_at: '2027-01-09T02:41:34Z', heard_at: '2027-01-10T02:41:31Z', reported_at: '2027-01-10T02:41:29Z'}
    1: {started_at: '2027-01-09T02:41:34Z', heard_at: '2027-01-10T02:41:31Z', reported_at: '2027-01-10T02:41:29Z'}
    2: {started_at: '2027-01-09T02:41:34Z', heard_at: '2027-01-10T02:41:31Z', reported_at: '2027-01-10T02:41:29Z'}
    3: {started_at: '2027-01-09T02:41:34Z', heard_at: '2027-01-10T02:41:31Z', reported_at: '2027-01-10T02:41:29Z'}
  repositories:
    0: {newest_at: '2027-01-09T23:11:35Z'}
  jobs: []
checks:
  DORIS_FE_IMAGE:
    severity: warning
    objects: [fe2/fe]
    causes: [doris.fe_image.frontend_down]
