description: One HiveServer2 uses another transaction manager.
state: healthy
changes:
  servers:
    3:
      conf: {hive.txn.manager: x.DummyTxnManager}
checks:
  HIVE_SERVERS_DIFFER:
    severity: warning
    objects: [hive.txn.manager]
    causes: [hive.servers_differ]
