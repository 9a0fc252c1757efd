description: The threads of one writer queue for a table.
source: https://github.com/apache/iceberg/issues/2540
state: healthy
changes:
  locks:
  - {id: 1, table: db.ice, user: spark, host: sts1}
  - {id: 2, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 1}
  - {id: 3, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 2}
  - {id: 4, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 3}
  - {id: 5, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 4}
  - {id: 6, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 5}
  - {id: 7, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 6}
  - {id: 8, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 7}
  - {id: 9, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 8}
  - {id: 10, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 9}
  - {id: 11, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 10}
  - {id: 12, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 11}
  - {id: 13, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 12}
  - {id: 14, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 13}
  - {id: 15, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 14}
  - {id: 16, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 15}
  - {id: 17, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 16}
  - {id: 18, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 17}
  - {id: 19, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 18}
  - {id: 20, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 19}
  - {id: 21, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 20}
  - {id: 22, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 21}
  - {id: 23, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 22}
  - {id: 24, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 23}
  - {id: 25, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 24}
  - {id: 26, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 25}
  - {id: 27, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 26}
  - {id: 28, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 27}
  - {id: 29, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 28}
  - {id: 30, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 29}
  - {id: 31, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 30}
  - {id: 32, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 31}
  - {id: 33, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 32}
  - {id: 34, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 33}
  - {id: 35, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 34}
  - {id: 36, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 35}
  - {id: 37, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 36}
  - {id: 38, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 37}
  - {id: 39, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 38}
  - {id: 40, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 39}
  - {id: 41, table: db.ice, waits: true, user: spark, host: sts1, blocked_by: 40}
checks:
  HIVE_LOCKS:
    severity: ok
    objects: []
    causes: [hive.locks.long_queue, hive.locks.waiting_behind]
