description: An exclusive ZooKeeper lock from LOCK TABLE was never released.
state: healthy
changes:
  servers:
    3:
      history:
      - {id: over, state: CANCELED, ended_at: '2026-12-26T02:26:16.890572Z'}
  zookeeper_locks:
  - {znode: /h/a/t/LOCK, table: a.t, acquired_at: '2026-12-26T02:26:16.890572Z', by_hand: true}
checks:
  HIVE_LOCKS:
    severity: warning
    objects: [a.t]
    causes: [hive.locks.in_zookeeper]
