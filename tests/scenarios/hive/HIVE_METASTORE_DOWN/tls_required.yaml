description: A metastore that requires TLS is unknown, not down.
state: healthy
changes:
  transactions: $remove
  locks: $remove
  compactions: $remove
  cluster: c
  taken_at: '2027-01-10T02:43:01.194409Z'
  unread: {transactions: bdops got into no metastore, locks: bdops got into no metastore, compactions: bdops got into
      no metastore}
  expected:
  - {name: c/hive/sql1, host: sql1}
  servers:
  - name: c/hive/sql1
    role: metastore
    names: ['127.0.0.1:48771', 'localhost:48771', 'sql1:48771']
    failure: ours
    error: 'it answers, but not as the inventory says; it speaks TLS: set `tls`'
  processes:
  - {name: c/hive/sql1, error: 'connection refused: no sshd listens there (127.0.0.1:22)'}
  site_files:
  - {name: c/hive/sql1, error: the inventory names no `site_file`}
  discovery: {}
  database: {}
  database_load: {}
checks:
  HIVE_METASTORE_DOWN:
    severity: unknown
    objects: [c/hive/sql1]
    causes: [hive.server.login_failed]
