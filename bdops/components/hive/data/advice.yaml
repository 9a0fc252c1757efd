# Advice and notices of the Hive checks. Rare causes are listed on each check's page, in checks.md.

hive.agreement.different_databases:
  text: The metastores may use different databases. Compare `javax.jdo.option.ConnectionURL` on all of them.
  warning: Dump both databases before you change either. Each may have tables and writes that the other lacks.
hive.agreement.settings_not_reported:
  text: HiveServer2 reports its settings on its `web_port`. Find the servers that bdops cannot query.
  command: [bdops, hive, status]

hive.cleaner.delayed:
  text: The files that the compaction of {compaction} replaced have waited {age:duration} for the cleaner.
hive.cleaner.maybe_transaction:
  text: Transaction {txn} blocks the cleaner if it began while the compaction ran. Otherwise search the metastore logs for `Cleaner`.
hive.cleaner.no_older_transaction:
  text: No older transaction is open, so none blocks the cleaner. Search the metastore logs for `Cleaner`.
  command: [bdops, docs, HIVE_CLEANING_AGE]
hive.cleaner.off:
  text: No metastore runs the cleaner. Set `metastore.compactor.cleaner.on` to true wherever the initiator is on, and restart those metastores.
  warning: The cleaner deletes files. It may be off on purpose, for example after a restore.
hive.cleaner.older_transaction:
  text: The cleaner waits for transaction {txn} of {user}, which is older than the compaction and still open.
  source: Hive, ReadyToCleanHandler
hive.cleaner.table_locked:
  text: This cleaner waits only for older work on {table}, so aborting other transactions does not help. Let locks {locks:list} end.
hive.cleaner.table_not_locked:
  text: This cleaner waits only for older work on {table}, which has no locks. Search the metastore logs for `Cleaner`.
  command: [bdops, docs, HIVE_CLEANING_AGE]

hive.compaction.backlog:
  text: "{queued:,} compactions are queued and {running} are running. If the queue does not shrink, raise `hive.compactor.worker.threads`."
hive.compaction.cause_unknown:
  text: The cause is unknown. Search for the table in the log of the worker's server and in the log of the compaction's YARN job.
hive.compaction.failed:
  text: "The last compaction of {compaction} failed: {error}."
hive.compaction.long_running:
  text: The compaction of {compaction} has run for {age:duration}. Check whether its YARN job makes progress or waits for resources.
  command: [bdops, yarn, apps]
hive.compaction.minor_on_original_files:
  text: A minor compaction can fail on files from LOAD DATA or from before the table became transactional. Run a major compaction.
  source: HIVE-25915
hive.compaction.out_of_memory:
  text: The compaction ran out of heap. If its YARN job failed, raise the table's `compactor.mapreduce.map.memory.mb` and `compactor.mapreduce.map.java.opts`.
hive.compaction.queue_rejected:
  text: YARN rejected the compaction's job. On the workers' servers, set `hive.compactor.job.queue` to a queue that the table's owner may use.
  command: [bdops, yarn, queues]
hive.compaction.refused:
  text: "Hive refused to compact {compaction}: {error}."
hive.compaction.retry:
  text: Fix the cause, then compact manually. After one success, Hive schedules compactions again.
  command: [bdops, hive, compact, "{target:*}"]
hive.compaction.retrying:
  text: "Hive is retrying {compaction} after {failures:count failure}: {error}."
hive.compaction.worker_down:
  text: The worker that compacts {compaction} ran on {server}, which is down. Hive reassigns it after `hive.compactor.worker.timeout`.
hive.compaction.worker_no_heartbeat:
  text: "{compaction} may have lost its worker: transaction {txn} has had no heartbeat for {age:duration}. Hive reassigns it after `hive.compactor.worker.timeout`."
hive.compaction.worker_restarted:
  text: The worker that compacts {compaction} ran on {server}, which has restarted. Hive reassigns it after `hive.compactor.worker.timeout`.
hive.compaction.worker_transaction_ended:
  text: "{compaction} may have lost its worker: transaction {txn} is no longer open. Hive reassigns it after `hive.compactor.worker.timeout`."
hive.compaction.workers_blocked:
  text: Compactions that have run for up to {age:duration} occupy the workers. Check that their YARN jobs make progress before you add workers.
  command: [bdops, yarn, apps]
hive.compaction.workers_idle:
  text: No compaction is running, so more workers will not help. Search the servers' logs and `jstack` output for `Worker`.

hive.compactor.idle:
  text: About {writes:,} writes are uncompacted, and no compaction ran in the last week. Search the metastore log for `Initiator`.
hive.compactor.initiator_off:
  text: Set `hive.compactor.initiator.on` (in Hive 4 also `metastore.compactor.cleaner.on`) in one metastore and restart it.
  command: [bdops, docs, HIVE_COMPACTOR]
  warning: Hive then compacts all ACID tables without bdops' safety checks, which can lose rows. It may be off on purpose after a restore.
hive.compactor.no_workers:
  text: Set `hive.compactor.worker.threads` above 0 in the servers that `hive.metastore.runworker.in` names (metastores before Hive 4), and restart them.
hive.compactor.not_on_leader:
  text: Only the metastore in `metastore.housekeeping.leader.hostname` runs the initiator. Name the host of one that has it enabled, and restart that one.
hive.compactor.off_in_electable:
  text: Set `hive.compactor.initiator.on` and `metastore.compactor.cleaner.on` in every metastore, and restart those that lacked them.
hive.compactor.several_initiators:
  text: Turn `hive.compactor.initiator.on` off in all metastores but one, and restart them.

hive.compile.blocked:
  text: Have the owner cancel the statement that is compiling. A kill would wait in the same queue.
  warning: Restarting the server also clears the queue, but all its open statements fail.
hive.compile.global_limit:
  text: The server compiles at most {slots} at a time (`hive.driver.parallel.compilation.global.limit`), and one per session.
hive.compile.per_session:
  text: The server compiles one statement at a time per session. Give each client its own connection.
hive.compile.queue:
  text: Statements on {server} have waited up to {age:duration} to compile.
  command: [bdops, hive, queries]
hive.compile.serial:
  text: The server compiles one statement at a time unless `hive.driver.parallel.compilation` is true.

hive.database.altering:
  text: The sessions wait behind an ALTER TABLE. Unless an upgrade is running, turn off `datanucleus.schema.autoCreateAll` in metastores and clients.
hive.database.blocked_by_metastore:
  text: Session {pid} comes from a metastore host. A metastore can block itself if `datanucleus.schema.autoCreateAll` is on, so turn that off.
  command: [bdops, docs, HIVE_DATABASE]
hive.database.blocked_by_session:
  text: Ask the owner of session {pid} to end its transaction, or end the session with `pg_terminate_backend`.
  warning: Ending the session rolls back its work. Do not restart the metastores, because they cannot start without the database.
hive.database.connections:
  text: The database uses {percent:.0f} % of its connections. Lower `datanucleus.connectionPool.maxPoolSize` or raise `max_connections`.
hive.database.counter_behind:
  text: The database may have been moved or restored without its ID counters. Take a snapshot, stop all metastores, and raise each counter.
  command: [bdops, docs, HIVE_DATABASE]
  warning: Do not delete rows. If transaction or write IDs are behind, jobs that ran since the move may have missed rows.
hive.database.counter_rows:
  text: A `schematool` script or a dump may have run twice or partly. Leave one row, with a value above every ID in use.
  warning: Take a snapshot and stop all metastores first.
hive.database.idle_in_transaction:
  text: Session {session} has been idle in a transaction for {age:duration}. It keeps its locks and may block vacuum.
hive.database.login_failed:
  text: bdops could not log in. Check Hive's `database` in the inventory. A metastore with the same credentials may fail too.
hive.database.long_partition_query:
  text: Database session {session} has read partitions for {age:duration}. The metastore's audit log names the client and table.
hive.database.long_statement:
  text: Database session {session} has run "{sql}" for {age:duration}. Unless it waits for a lock, EXPLAIN it to find a missing index.
hive.database.many_events:
  text: NOTIFICATION_LOG has about {rows:,} rows, which can slow the metastore. Search the metastore log for errors of the event cleaner.
  warning: Do not empty the table by hand. Replication and Impala read it.
hive.database.many_partitions:
  text: "{table} has about {rows:,} rows, which can slow the metastore. Find the tables with too many partitions."
  command: [bdops, hive, tables, --problems]
  warning: Dropping a partition may delete its data.
hive.database.many_privileges:
  text: "{table} has about {rows:,} rows, which can slow the metastore. If HiveServer2 copies them from Ranger, turn off `hive.privilege.synchronizer`."
  warning: Take a snapshot before you delete any rows. Rows whose AUTHORIZER is not Ranger are real grants.
hive.database.missing_privileges:
  text: Grant the metastores' role SELECT, INSERT, UPDATE and DELETE on all Hive tables, and USAGE on their sequences.
hive.database.no_tables:
  text: Compare the database with `javax.jdo.option.ConnectionURL`. For a new Hive, create the tables with `schematool -initSchema`.
  warning: bdops may only lack privileges. List the tables as the metastore's user, and restore a snapshot only if DBS and TBLS are gone too.
hive.database.not_in_use:
  text: Compare Hive's `database` in the inventory with `javax.jdo.option.ConnectionURL`. Another member of the same database cluster is fine.
  warning: After a move or restore, snapshots would save the old database.
hive.database.other_schemas:
  text: There are metastore tables in {schemas:list}, which bdops does not read. Check `database.schema` in the inventory.
hive.database.read_only:
  text: Point `javax.jdo.option.ConnectionURL` to the primary and restart the metastores. If this is the primary, check whether its disk is full.
  warning: Do not make a replica writable.
hive.database.refused_connections:
  text: The database has refused {count:count connection} since startup because it reached `max_connections`.
hive.database.table_locked:
  text: Find the holder in `sys.schema_table_lock_waits` (MariaDB needs the METADATA_LOCK_INFO plugin). It is often an old transaction or a dump.
  warning: KILL rolls back the session's work. Never kill a `schematool` session, because its finished steps are not rolled back.
hive.database.write_id_missing:
  text: Insert the table's row into NEXT_WRITE_ID, with NWI_NEXT above its IDs in TXN_TO_WRITE_ID and in its base and delta directories.
  warning: First stop the table's writers, take a snapshot and copy the table's directory. New writes would start at ID 1 again.

hive.discovery.down_but_registered:
  text: "{server} is down but still has a znode, so clients are sent to it."
hive.discovery.local_address:
  text: Clients on other hosts cannot reach {address}. Set `hive.server2.thrift.bind.host` to the server's host name.
hive.discovery.no_namespace:
  text: Compare `zookeeper` and `zookeeper_namespace` in the inventory with the servers' settings. If they match, ZooKeeper has lost its data.
hive.discovery.not_in_inventory:
  text: ZooKeeper also sends clients to {addresses:list}, which the inventory lacks. If connections fail intermittently, test that address.
hive.discovery.other_name:
  text: ZooKeeper lists {addresses:list}. If that is this server under another name, set its `server_name` in the inventory.
hive.discovery.other_port:
  text: ZooKeeper lists {addresses:list}, on the same host. Put the server's own port in the inventory, not that of a proxy.

hive.failures.beyond_history:
  text: "{server} counts about {failed} failures in {total} recent statements, including SQL errors, but lists fewer. Its log has the errors."
hive.failures.cancelled:
  text: "{count} statements were cancelled after a minute or more. Check the timeouts of clients and proxies."
hive.failures.older:
  text: "A statement failed {ago:duration} ago: {error}."
hive.failures.recent:
  text: "{count:count statement} failed recently: {error}."
hive.failures.rejected:
  text: "Hive rejected {count:count statement} for invalid SQL or missing privileges: {error}."
hive.failures.timed_out:
  text: "{count:count statement} exceeded `hive.query.timeout.seconds` or the client's timeout."

hive.heap.event_cleanup:
  text: NOTIFICATION_LOG has about {rows:,} rows, and old releases load all expired events at once. Search the log for an OutOfMemoryError in the cleaner.
  source: HIVE-19430
hive.heap.frequent_gc:
  text: "{server} has averaged {seconds:.0f} s of GC pauses per minute since startup. Watch it with `jstat -gcutil PID 1000`."
hive.heap.gc_with_free_heap:
  text: The heap is less than half full, so more heap will not help. Run `jstat -gccause PID 1000` to find the cause, such as a full metaspace.
hive.heap.idle_sessions:
  text: "{idle} sessions on {server} have been idle for an hour or more and keep their statements in the heap. Lower `hive.server2.idle.session.timeout`."
  command: [bdops, hive, sessions]
hive.heap.leak:
  text: The server is idle, so it may be leaking memory, and more heap only delays the problem. Run `jmap -histo PID`, then restart it.
hive.heap.long_compilation:
  text: The server has been compiling {query} for {age:duration}. If that reads very many partitions or files, have its owner cancel it.
hive.heap.many_sessions:
  text: The server has {sessions} sessions, and each uses heap. Have their clients close them, or lower `hive.server2.idle.session.timeout`.
  command: [bdops, hive, sessions]
hive.heap.metastore:
  text: The usual cause is a call for very many partitions. The metastore's audit log names the client and table.
  command: [bdops, docs, HIVE_HEAP]
hive.heap.recent_pause:
  text: A full collection paused {server} for {pause:duration}, {ago:duration} ago. Watch it with `jstat -gcutil PID 1000`.
hive.heap.unclosed_statements:
  text: A session of {user} from {address} has {count} unclosed statements, which use heap.

hive.locks.abandoned:
  text: The client may have stopped polling for this lock. If `SHOW LOCKS` is unchanged after two minutes, end its transaction with ABORT TRANSACTIONS.
  warning: All work of that transaction is lost. Do not abort a replication transaction (see REPL_TXN_MAP).
hive.locks.blocked:
  text: Find the holder with `SHOW LOCKS` and let its statement finish. If that cannot wait, kill the statement.
  command: [bdops, hive, queries]
  warning: A killed write may be left half done.
hive.locks.in_zookeeper:
  text: Find the owner with `SHOW LOCKS DATABASE db EXTENDED`. If its work has ended, run `UNLOCK TABLE db.table`, with PARTITION for a partition.
  warning: UNLOCK releases all locks on the table, including those of running statements.
hive.locks.long_queue:
  text: "{total:,} locks wait for {table}, {count:,} of them from {user} on {host}. Each polls the metastore database, so run fewer writers at once."
hive.locks.many:
  text: "{total:,} locks slow down each new lock. {count:,} belong to {user} on {host}, so check that this client ends its work."
hive.locks.no_heartbeat:
  text: "{table} is held by {lock}, which has had no heartbeat for {age:duration}."
hive.locks.old_in_zookeeper:
  text: "{table} has {lock}. Find its owner with {statement}."
  command: [bdops, docs, HIVE_LOCKS]
hive.locks.transaction_gone:
  text: Transaction {txn} has ended, so it cannot be aborted. Delete only the rows with HL_LOCK_EXT_ID {lock} and HL_TXNID {txn} from the lock table.
  warning: Take a snapshot first, and confirm that `SHOW LOCKS` still lists the lock and `SHOW TRANSACTIONS` does not list the transaction as open.
hive.locks.waiting:
  text: Lock {waiter} waits for {table}. If its client has given up, have the owner close that session, because later locks queue behind it.
hive.locks.waiting_behind:
  text: Lock {waiter} waits for {table} behind {holder}. If its client has given up, have the owner close that session.

hive.metastore.all_hang:
  text: All metastores time out at once, so their database may only be slow. Repeat the check with a longer timeout.
  command: [bdops, hive, check, --timeout, 60s]
hive.metastore.hangs:
  text: Before you restart the metastore, run `jstat -gcutil PID 1000` and `jstack PID` to tell a full heap from threads that wait for the database.
hive.metastore.high_latency:
  text: "{server} takes {ms:.0f} ms per call, and a statement makes hundreds. Unless the network is slow, check its heap and database."
hive.metastore.not_listening:
  text: Nothing listens on the metastore's port. Read its log to learn why it exited, then start it.
  command: [bdops, logs, "{instance}"]
hive.metastore.only_one_slow:
  text: Another metastore is fast, so the database is not the cause. Run `jstat -gcutil PID 1000` and `jstack PID` on the slow one.
hive.metastore.other_is_up:
  text: Another metastore is up. A client that still fails lacks it in `hive.metastore.uris`, or keeps a dead connection and needs a restart.
hive.metastore.returns_errors:
  text: The metastore is running but returns errors, usually from its database. Read its log.
  command: [bdops, logs, "{instance}"]

hive.next_start.do_not_restart:
  text: Do not restart this server until you have fixed its configuration, or confirmed that it is correct.
  command: [bdops, docs, HIVE_NEXT_START]

hive.open_files.leak:
  text: "{server} has {files:,} open files for {connections:count connection} and may be leaking them. List them with `ls -l /proc/PID/fd`."

hive.query.compiling:
  text: "{query} has been compiling for {age:duration}. Unless it is huge or reads very many partitions, `jstack PID` shows what the server waits for."
hive.query.long_running:
  text: '{query} has run for {age:duration}: "{sql}".'
hive.query.many_of_one_user:
  text: "{user} is running {count} statements at once on {server}."
  command: [bdops, hive, queries]
hive.query.many_slow:
  text: "{count} statements on {server} have run for over a minute. Check whether they wait for YARN resources."
  command: [bdops, yarn, apps]
hive.query.may_wait_in_zookeeper:
  text: The statement may be waiting for {table}, which has {lock}. Find its owner with {statement}.
hive.query.metadata_only:
  text: The statement starts no job, so it probably waits for a lock or for the metastore. Run `SHOW LOCKS`, or `jstack PID` on its server.
  command: [bdops, docs, HIVE_QUERY_AGE]
hive.query.slow:
  text: Check whether the statement waits for YARN resources. If it does not, analyze its plan.
  command: [bdops, hive, advise, --running]
hive.query.slow_metadata:
  text: '{count} metadata statements took over a minute, the slowest {age:duration}: "{sql}". Check for locks and for tables with many partitions.'
  command: [bdops, docs, HIVE_QUERY_AGE]
hive.query.tez_pool:
  text: "{running} statements on {server} share {size:count session} of Tez. If YARN has capacity, raise `hive.server2.tez.sessions.per.default.queue`."
hive.query.took_long:
  text: '{query} took {age:duration}: "{sql}". Analyze it with `bdops hive advise`.'
hive.query.user_waits_for_lock:
  text: "{user} is waiting for a lock on {table}, possibly for this statement. Find the holder with `SHOW LOCKS` and let it finish."
  warning: If you kill the holder, its write may be left half done.
hive.query.waits_for_lock:
  text: The statement is waiting for a lock on {table}. Find the holder with `SHOW LOCKS` and let it finish.
  warning: If you kill the holder, its write may be left half done.
hive.query.waits_for_lock_holder:
  text: The statement is waiting for a lock on {table}, behind {holder}. Let the holder finish.
  warning: If you kill the holder, its write may be left half done.
hive.query.waits_for_thread:
  text: All `hive.server2.async.exec.threads` of {server} are busy. If the running statements make progress, raise that setting or add a server.
  command: [bdops, hive, queries]

hive.server.embedded_metastore:
  text: "{server} has no `hive.metastore.uris`, so it connects directly to the database with its own settings."
hive.server.hangs:
  text: Run `jstack PID` on the server before you restart it. Its threads may wait for one huge compilation, HDFS, ZooKeeper or LDAP.
  command: [bdops, docs, HIVE_SERVER_DOWN]
hive.server.hangs_compiling:
  text: "{query} may read very many partitions. Have its owner cancel it, or restart the server."
hive.server.login_failed:
  text: bdops could not log in, so the server may well be up. Compare `port`, `auth`, `http_path`, `tls` and the credentials with its settings.
  command: [bdops, doctor, connect, "{instance}"]
hive.server.metastore_down:
  text: Fix the metastore first. HiveServer2 needs one for every session and to start.
hive.server.mixed_versions:
  text: "The servers run different versions: {versions:list}."
hive.server.newer_than_metastore:
  text: "{server} runs Hive {version}, but a metastore runs Hive {major}. Newer calls fail on that metastore."
hive.server.not_listening:
  text: Nothing listens on the server's port. It has exited, or is still starting and waits for the metastore, HDFS or Tez. Read its log.
  command: [bdops, logs, "{instance}"]
hive.server.older_than_metastore:
  text: "{server} runs Hive {version}, which is older than the metastores. An upgrade may have missed it."
hive.server.recently_started:
  text: "{server} started {age:duration} ago. If that was not planned, read its log. Clients must reconnect, and some hang instead."
hive.server.returns_errors:
  text: The server is running, but sessions fail. A session needs the metastore and the scratch directory in HDFS. Read the server's log.
  command: [bdops, logs, "{instance}"]
hive.server.slow_session:
  text: "{server} takes {duration:duration} to list a database. Run `jstack PID` to see what it waits for."
hive.server.unknown_metastore:
  text: "{server} uses the metastore {addresses:list}, which the inventory lacks. If that was moved or removed, correct `hive.metastore.uris`."
hive.server.waits_for_metastore:
  text: Fix the slow metastore first. A longer timeout shows whether this server responds at all.
  command: [bdops, hive, check, --timeout, 60s]

hive.sessions.all_busy:
  text: Most sessions are running a statement, so they are not leaked. If these make progress, raise `hive.server2.thrift.max.worker.threads`.
  command: [bdops, hive, queries]
hive.sessions.connections_without_session:
  text: Most connections have no session. A client or health check leaves them open, or logins hang. Run `ss -tn` and `jstack PID` on the host.
hive.sessions.imbalance:
  text: "{server} has {highest} connections, and another server has {lowest}. Spread the clients over all servers."
hive.sessions.metastore_clients_gone:
  text: Clients closed {closed} connections to {server} whose calls still run. More threads will not help. Run `jstack PID` to see what they wait for.
hive.sessions.metastore_many_clients:
  text: "{server} has {count} connections from many clients. Unless a slow database makes calls pile up, raise `hive.metastore.server.max.threads`."
hive.sessions.metastore_one_client:
  text: "{client} has {count} connections to {server} and may be leaking them. Find the program on that host."
  command: [ss, -tnp, dport, "=", ":{port}"]
  warning: Restarting that program frees the connections, but ends its work.
hive.sessions.short_timeout:
  text: "{setting} is only {timeout:duration}. Raise it if clients are being cut off."

hive.txn.housekeeping_off:
  text: No metastore aborts timed-out transactions and locks, because {setting} is off in all of them.
  command: [bdops, docs, HIVE_LOCKS]
  warning: That setting also starts tasks that drop partitions or compact tables. Read the check's page before you turn it on.
hive.txn.left_by_failed_compaction:
  text: The failed compaction of {compaction} may have left it open. If its user and host are the worker's, run ABORT TRANSACTIONS {txn}.
  warning: An abort discards the transaction's work. Do not abort a writer's or a replication transaction (see REPL_TXN_MAP).
  source: HIVE-24096
hive.txn.long_open:
  text: Transaction {txn} of {client} has been open for {age:duration} and blocks the cleaner.
hive.txn.many_aborted:
  text: "{count:,} aborted transactions slow down reads until their tables are compacted. Find the writer with `SHOW TRANSACTIONS`."
  warning: Never delete their rows from TXN_COMPONENTS while their files exist. Hive would read those files as committed.
hive.txn.many_open:
  text: "{count:,} transactions are open, the oldest from {clients:list}. No new transaction can begin at `hive.max.open.txns`."
hive.txn.maybe_of_compaction:
  text: Transaction {txn} began at the same time as the compaction of {compaction}, and probably ends with it.
hive.txn.maybe_of_statement:
  text: Transaction {txn} began at the same time as {queries:list}. Confirm the owner with `SHOW LOCKS` before you end either.
hive.txn.no_heartbeat:
  text: The transaction has had no heartbeat for {age:duration}. If `SHOW TRANSACTIONS` shows none within `hive.txn.timeout`, run ABORT TRANSACTIONS {txn}.
  warning: Its work is lost. An abort neither stops the statement nor undoes writes to non-ACID tables. Do not abort replication (REPL_TXN_MAP) or a compaction.
hive.txn.of_compaction:
  text: Transaction {txn} belongs to the compaction of {compaction}, and ends with it.
hive.txn.of_running_statement:
  text: Transaction {txn} belongs to {query}, which is running on {server}. Let the statement finish, or kill it.
  command: [bdops, hive, kill, "{query}"]
  warning: A killed write may be left half done.
hive.txn.of_unclosed_statement:
  text: Transaction {txn} belongs to {query} on {server}, which has ended. Have its client close the statement.
hive.txn.of_unlisted_statement:
  text: Transaction {txn} belongs to {query}, which no HiveServer2 lists as open. Ask {client}.
hive.txn.timeout_missed:
  text: The metastore should have ended it after `hive.txn.timeout`. That needs `metastore.housekeeping.threads.on`, or the initiator before Hive 4.
  command: [bdops, docs, HIVE_LOCKS]
  warning: Those settings also start tasks that drop partitions or compact tables. Read the check's page before you turn them on.
hive.txn.unknown_owner:
  text: Ask the owner to end the transaction, or run ABORT TRANSACTIONS {txn}.
  warning: Its work is lost. An abort neither stops the statement nor undoes writes to non-ACID tables. Do not abort replication (REPL_TXN_MAP).

hive.txn_tables.large:
  text: "{table} shrinks when transactions end and their tables are compacted and cleaned. Fix old transactions and failed compactions first."
  command: [bdops, docs, HIVE_TXN_TABLES]
  warning: Do not delete rows by hand.
hive.txn_tables.no_database:
  text: Add Hive's `database` to the inventory, or disable HIVE_TXN_TABLES under `checks`.

hive.work.closed_while_running:
  text: Check whether the client exited, timed out or lost its connection.
  warning: A write may still have taken effect.
hive.work.cleaning_pending:
  text: Waiting for the cleaner is normal for a while. Act on the following only if it persists.
hive.work.inspect_files:
  text: Inspect the table's files.
  command: [bdops, hive, tables, --problems, --files]
hive.work.show_locks:
  text: Run `SHOW LOCKS` in Hive for details.
