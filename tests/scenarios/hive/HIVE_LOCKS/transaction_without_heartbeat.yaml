description: The transaction of a lock has no heartbeat.
state: healthy
changes:
  servers:
    0:
      conf: {hive.compactor.initiator.on: $remove, metastore.compactor.cleaner.on: $remove, hive.compactor.initiator.failed.compacts.threshold: $remove,
        metastore.housekeeping.leader.election: $remove, hive.compactor.worker.threads: $remove, hive.metastore.runworker.in: $remove,
        hive.metastore.server.max.threads: $remove, hive.metastore.sasl.enabled: $remove, hive.cluster.delegation.token.store.class: $remove,
        hive.txn.timeout: 300s}
    1:
      conf: {hive.compactor.initiator.on: $remove, metastore.compactor.cleaner.on: $remove, hive.compactor.initiator.failed.compacts.threshold: $remove,
        metastore.housekeeping.leader.election: $remove, hive.compactor.worker.threads: $remove, hive.metastore.runworker.in: $remove,
        hive.metastore.server.max.threads: $remove, hive.metastore.sasl.enabled: $remove, hive.cluster.delegation.token.store.class: $remove,
        hive.txn.timeout: 300s}
    2:
      conf: {hive.metastore.uris: $remove, hive.server2.transport.mode: $remove, hive.server2.thrift.max.worker.threads: $remove,
        hive.server2.graceful.stop.timeout: $remove, hive.compactor.worker.threads: $remove, hive.server2.tez.initialize.default.sessions: $remove,
        hive.server2.tez.sessions.per.default.queue: $remove, hive.support.concurrency: $remove, hive.txn.manager: $remove,
        hive.lock.manager: $remove, hive.zookeeper.namespace: $remove, hive.txn.timeout: 300s}
    3:
      conf: {hive.metastore.uris: $remove, hive.server2.transport.mode: $remove, hive.server2.thrift.max.worker.threads: $remove,
        hive.server2.graceful.stop.timeout: $remove, hive.compactor.worker.threads: $remove, hive.server2.tez.initialize.default.sessions: $remove,
        hive.server2.tez.sessions.per.default.queue: $remove, hive.support.concurrency: $remove, hive.txn.manager: $remove,
        hive.lock.manager: $remove, hive.zookeeper.namespace: $remove, hive.txn.timeout: 300s}
  transactions:
    aborted: $remove
    newest_id: 9
    oldest:
    - {id: 7, started_at: '2026-12-26T00:26:16.890572Z', heard_at: '2026-12-26T03:06:16.890572Z'}
  locks:
  - {id: 1, table: shop.a, only_reads: true, transaction: 7}
  - {id: 1, table: shop.b, transaction: 7}
  - {id: 1, table: shop.c, only_reads: true, transaction: 7}
checks:
  HIVE_LOCKS:
    severity: warning
    objects: [shop.b]
    causes: [hive.txn.no_heartbeat, hive.txn.timeout_missed]
