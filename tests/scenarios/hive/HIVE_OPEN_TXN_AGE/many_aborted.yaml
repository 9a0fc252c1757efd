description: A streaming writer has left many aborted transactions.
source: https://community.cloudera.com/t5/Community-Articles/Lessons-learnt-from-nifi-streaming-data-to-hive/m-p/247064
state: healthy
changes:
  transactions: {aborted: 100000}
checks:
  HIVE_OPEN_TXN_AGE:
    severity: ok
    objects: []
    causes: [hive.txn.many_aborted]
