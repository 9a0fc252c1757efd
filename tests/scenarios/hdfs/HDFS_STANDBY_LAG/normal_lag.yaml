description: A standby may lag more than an observer.
state: healthy_2
changes:
  namenodes:
    0: {last_txid: 9000000}
    1: {last_txid: 8700000}
checks:
  HDFS_STANDBY_LAG:
    severity: ok
    objects: []
    causes: []
