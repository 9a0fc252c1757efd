description: An old ZooKeeper lock of an unseen client is a notice, without advice to unlock it.
state: healthy
changes:
  servers:
    3:
      history:
      - {id: over, state: CANCELED, ended_at: '2026-12-26T02:26:16.890572Z'}
  zookeeper_locks:
  - {znode: /h/a/t/LOCK, table: a.t, acquired_at: '2026-12-26T02:26:16.890572Z', query: of a client that bdops does not
      see}
checks:
  HIVE_LOCKS:
    severity: ok
    objects: []
    causes: [hive.locks.old_in_zookeeper]
