# Advice of the Doris checks, by cause ID.

doris.query.timeout:
  text: Some queries did not finish in time. Run the check with a longer --timeout.

doris.member.not_listed:
  text: The server was dropped, or the cluster knows it by another address (`known_as`). Compare the inventory with the cluster's list.
  command: [bdops, doris, status]
  warning: Never start a dropped FE with its old metadata. It may become master and tell the BEs to delete tablets.
doris.member.other_address:
  text: "The cluster lists {addresses:list}, which the inventory lacks. If that is the same host, set `known_as`, or fix its `priority_networks`."
  warning: Copy `meta_dir` before you change an FE's address. Never start a dropped FE with its old metadata, or drop a BE that has tablets.
doris.member.loopback:
  text: "The cluster lists {addresses:list}, which no other host can reach. Set `priority_networks`, or `known_as` if Doris runs on one machine."
  warning: Copy `meta_dir` before you change an FE's address. Do not drop a BE that has tablets.
doris.member.heartbeat_blocked:
  text: "{server} is running, but heartbeats fail. From the master, test its heartbeat port (BE) or `rpc_port` (FE), and check its `priority_networks`."

doris.fe_down.crashed:
  text: Find out from fe.log or fe.out why the FE exited, then start it.
  command: [bdops, doris, log, fe.log]
  warning: If it exits while replaying the journal, restart no other FE. Never start a dropped FE with its old metadata.
doris.fe_down.all:
  text: Start all followers together with their existing metadata. None opens its query port until a majority is running.
  command: [bdops, doris, log, fe.log]
  warning: Do not start an FE that was dropped from the cluster.
doris.fe_down.only_http:
  text: "The HTTP port of {servers:list} responds, so the process is starting or hangs. Check `query_port` in the inventory, then read fe.log."
doris.fe_down.query_port:
  text: The FE is running, but its query port does not respond. Check for a firewall, then take two thread dumps with `jstack` before a restart.
doris.fe_down.journal_grows:
  text: "{server} has been down for over a day, so the journal grows on the other FEs. Start it, or drop it from the cluster."
  warning: Never start a dropped FE with its old metadata.
doris.fe_down.old_release:
  text: "{server} ran an older release than the master, and may not be able to replay the journal. Start it with the master's release."

doris.be_down.crashed:
  text: Find out from be.out or `dmesg -T` why the BE exited, then start it.
  command: [bdops, doris, log, be.out]
  warning: Do not drop the BE. It may hold the last replica of a tablet.
doris.be_down.empty_tablets_enabled:
  text: Turn off `recover_with_empty_tablet` before you start the BEs that are down.
  warning: If a BE returns without a disk, Doris replaces each tablet that has no other replica with an empty one.
doris.be_down.no_backends:
  text: If the cluster is new, add each BE with `ALTER SYSTEM ADD BACKEND`. Otherwise the FE may have started with an empty or wrong `meta_dir`.
  warning: If the cluster had BEs, add none. Keep their data directories and `cluster_id` files until the FE has its metadata again.
doris.be_down.no_reports:
  text: From the BE, test the master's address and `rpc_port`. The error is in be.WARNING. If all BEs are affected, read the master's fe.log.
doris.be_down.stopping:
  text: The BE is waiting for its queries. Stop no other BE, and start this one only after its process has exited.
doris.be_down.stale_heartbeats:
  text: The newest BE heartbeat is minutes off. If `LastHeartbeat` in `SHOW BACKENDS` advances, the clocks differ. Otherwise the master sends none.

doris.restarted.within_a_day:
  text: "{servers:list} started within the last day, long after the others. If that was not planned, read be.out, fe.log or `dmesg -T` there."

doris.versions.mixed:
  text: "The servers run different versions ({versions:list}). Finish the upgrade, with the BEs first and the master last."
doris.versions.unfinished:
  text: Finish the upgrade, with the BEs first and the master last. Run `bdops doris can-stop` before each restart.
  warning: Do not downgrade an FE after a newer one was master. It may not be able to read the metadata.
doris.versions.frontend_first:
  text: An FE is newer than a BE. Upgrade all BEs before any other FE, and run `bdops doris can-stop` before each restart.
  warning: Do not downgrade an FE after a newer one was master. It may not be able to read the metadata.
doris.versions.master_first:
  text: The master is newer than other FEs, which may crash on its journal. Upgrade them one by one, beginning with any that is down.
  warning: Do not downgrade the master. It may not be able to read its metadata.

doris.fe_quorum.split_brain:
  text: Check again, in case an election has just ended. If two masters remain, stop the one that lacks your newest tables. If in doubt, stop all FEs.
  warning: The wrong master may tell the BEs to delete tablets. Do not restart it with its current metadata, and delete no `meta_dir`.
doris.fe_quorum.no_election:
  text: Enough followers are running, but elect no master. Check that they reach each other on `edit_log_port`, and that their clocks agree within 5 s.
  command: [bdops, doris, log, fe.log]
  warning: "`metadata_failure_recovery` loses the changes that its FE lacks. First stop all FEs and copy every `meta_dir`, then use it on one FE only."
doris.fe_quorum.master_not_responding:
  text: "The FEs still follow {master}, which does not respond. If its process hangs, save a `jstack`, and restart only that FE with its metadata."
doris.fe_quorum.master_not_queried:
  text: "The FEs follow {master}, which bdops could not query. Check that it is in the inventory, and that the other FEs reach its `rpc_port`."
doris.fe_quorum.wrong_master:
  text: Check again, in case an election has just ended. If the FE still follows the wrong master, restart only that FE with its metadata.
doris.fe_quorum.not_joined:
  text: "{servers:list} was added as a follower, but has not joined. Its first start needs an empty `meta_dir` and `--helper`. Add no other follower."
doris.fe_quorum.two_followers:
  text: Add a third follower, or turn the second FE into an observer.
  warning: Run `DROP FOLLOWER` while both FEs are running. If one stops first, the master exits too.

doris.fe_lag.old_release:
  text: "{server} runs an older release than the master, and may not understand its journal entries. Upgrade it."

doris.fe_heap.high:
  text: "The old generation of {servers:list} is over {percent} % full. If fe.gc.log shows the same after collections, raise `-Xmx`."
doris.fe_heap.blocks_images:
  text: "The master has written no image since it started, and skips them while its heap is over {percent} % full. Raise `-Xmx`."

doris.fe_image.write_failed:
  text: Search the master's fe.log for `Checkpoint`. Usual causes are a full heap, a full `meta_dir` disk, or a journal entry that cannot be replayed.
  warning: If an entry cannot be replayed, an FE may not start again. Copy `meta_dir`, and restart no FE until you know the cause.
doris.fe_image.frontend_down:
  text: "The master keeps its journal until every FE has the image. Start {servers:list}, or drop it from the cluster."
doris.fe_image.not_started:
  text: "No checkpoint has failed, so none may have started. The master skips them while its heap is over {percent} % full. Search fe.log for `checkpoint`."
doris.fe_image.push_failed:
  text: From the master, test the `http_port` of the other FEs, and check the free space in their `meta_dir`.

doris.connections.queries_pile_up:
  text: Most connections are running a statement, so a higher limit will not help. Run `SHOW FULL PROCESSLIST` on that FE to see the queries.

doris.scheduler.disabled:
  text: The tablet scheduler is disabled. Unless maintenance is in progress, enable it again.
  command: [bdops, doris, doctor]
doris.scheduler.too_few_hosts:
  text: Each replica needs its own host with the table's tag. Add a BE on another host, or lower the table's replication.
doris.scheduler.no_destination:
  text: "The scheduler finds no BE for tablet {tablet}. Add a host that has the table's tag and storage medium, free space, and no replica of it."
doris.scheduler.no_space:
  text: The BEs that could take the replica have no free space. Add disks or BEs, or drop unused partitions.
  warning: Dropped partitions keep their space while they are in the recycle bin. After that their data is gone.
doris.scheduler.no_source:
  text: "Tablet {tablet} has no replica that can be copied. Inspect its replicas with `SHOW TABLET`."
  warning: Do not stop a BE that holds one of its replicas.
doris.scheduler.table_busy:
  text: Tablets do not move while their table is being altered or restored. Wait for that job, or cancel it (see DORIS_JOBS).
  warning: Never cancel a restore at COMMIT or later. That can damage the table.
doris.scheduler.loop:
  text: "Tablet {tablet} was repaired {count:count time} in the last minutes. Inspect its replicas with `SHOW TABLET`, and read be.WARNING on their BEs."
doris.scheduler.failed:
  text: "Inspect tablet {tablet} with `SHOW TABLET`, and search fe.log and be.WARNING for it. The scheduler reports: {error}."

doris.balance.disabled:
  text: Balancing is disabled, so no tablet moves to an emptier disk. Unless maintenance is in progress, enable it again.
  command: [bdops, doris, doctor]

doris.tablets.backend_down:
  text: Start the BEs that are down. Doris then repairs the tablets automatically.
  command: [bdops, doris, tablets, --problems]
  warning: Do not drop a dead BE. It may hold the last replica of a tablet.
doris.tablets.lost:
  text: Bring back the disk or BE that held the last replica, or copy the tablet out of its `trash` now. Otherwise restore or reload the partition.
  command: [bdops, doris, tablets, --problems]
  warning: Copy a dropped BE's data directories before it starts again. A restore in place loses all later loads, and `recover_with_empty_tablet` loses all rows.
doris.tablets.empty_tablets_enabled:
  text: "`recover_with_empty_tablet` is on. Turn it off while a disk or BE may still come back."
  warning: Doris replaces a lost tablet with an empty one, and its rows are gone.
doris.tablets.inconsistent:
  text: Doris does not repair replicas that differ. Compare their rows with the source, then mark the wrong one with `ADMIN SET REPLICA STATUS`.
  command: [bdops, doris, tablets, --problems]
  warning: A replica that is marked as bad loses the rows that only it has.
doris.tablets.view:
  text: Run `SHOW REPLICA STATUS` on the view. If a tablet has no good replica, `REFRESH MATERIALIZED VIEW` rebuilds it from the current tables.
doris.tablets.group_on_dropped_backend:
  text: New partitions in this group fail until Doris chooses another BE. That needs a spare host, and `disable_colocate_balance` off.
doris.tablets.wrong_tag:
  text: Compare the table's `replication_allocation` with the tags in `SHOW BACKENDS`. Each tag needs one host per replica.
doris.tablets.repairing:
  text: Repairs are succeeding. Check that the number of unhealthy tablets falls.
  command: [bdops, doris, tablets, --problems]
doris.tablets.not_repaired:
  text: No BE is down, and no repair has finished recently. Inspect the replicas with `SHOW TABLET`. `ADMIN REPAIR TABLE` gives a table priority.
  command: [bdops, doris, tablets, --problems]
  warning: Do not mark a replica in the state DECOMMISSION as bad. It may have the newest version.
doris.tablets.misplaced:
  text: "Joins are slower for {count:count tablet} outside the place of their colocation group. See `ErrorMsg` in `SHOW PROC '/colocation_group'`."
doris.tablets.slow_compaction:
  text: "A replica of {count:count tablet} is far behind in compaction. See `SHOW PROC '/cluster_health/tablet_health'`."
doris.tablets.redundant:
  text: "There is a redundant replica of {count:count tablet}. If that persists, see `SHOW PROC '/cluster_balance/pending_tablets'`."
doris.tablets.oversize:
  text: "Doris reports {count:count tablet} as oversized. Give new partitions more buckets."
doris.tablets.unstable_group:
  text: "The colocation group {groups:list} is not stable, so its joins are slower. If that persists, see `SHOW PROC '/colocation_group'`."

doris.drain.shared_storage:
  text: Progress cannot be measured with shared storage. Check whether `TabletNum` falls in `SHOW BACKENDS`.
doris.drain.empty_but_listed:
  text: "{servers:list} is empty, but still listed. Either `drop_backend_after_decommission` is false, or Doris waits for open loads."
  warning: The BE's `group_commit_wal_path` may hold rows that are in no table yet. Dropping the BE by hand loses them.
doris.drain.no_space:
  text: Add disks or BEs, or drop unused partitions. If the tablets will not fit, run `CANCEL DECOMMISSION BACKEND`, because loads fail at 90 to 95 %.
  warning: Dropped partitions keep their space while they are in the recycle bin. After that their data is gone.
doris.drain.backend_down:
  text: "Start {server}. A replica that exists only there cannot be copied while it is down."
doris.drain.lost_tablets:
  text: A tablet without a good replica cannot be moved. Fix DORIS_TABLETS_UNHEALTHY first.
  warning: Keep the data of this BE.
doris.drain.idle:
  text: That is normal in the first minutes. If it persists, see `SHOW PROC '/cluster_balance/pending_tablets'`.
doris.drain.colocate_balance_disabled:
  text: Colocated tablets do not move while `disable_colocate_balance` is on. Unless maintenance is in progress, turn it off.
  command: [bdops, doris, doctor]
doris.drain.colocated:
  text: Colocated tablets move only after their group has chosen another BE. See `SHOW PROC '/colocation_group'`, and add a BE if there is none.
  warning: Do not run `DROPP BACKEND`. These may be the only replicas.
doris.drain.skipped:
  text: No table is colocated, so Doris should move these replicas. Give the tables priority with `ADMIN REPAIR TABLE`.
  warning: Do not run `DROPP BACKEND`. These may be the only replicas.
doris.drain.recycle_bin:
  text: Tablets of dropped tables stay until `catalog_trash_expire_second` has passed. List them with `SHOW CATALOG RECYCLE BIN`.
  warning: Run `RECOVER` now for any table that you still need. Doris may drop a BE that holds only such tablets.

doris.disk.full:
  text: Add disks or BEs, or drop unused partitions. Above 95 %, pause the loads.
  warning: Never delete files under `storage_root_path` by hand. A partition that is dropped with `FORCE` cannot be recovered.
doris.disk.offline:
  text: On that host, check `dmesg -T`, the mount and its permissions. Search be.WARNING for `Too many open files`, which also takes a disk offline.
  command: [bdops, doris, tablets, --problems]
  warning: Keep the disk unchanged while any tablet is unhealthy. It may hold the only replica.
doris.disk.not_reported:
  text: A BE reports its disks within a minute of its start. Check its `storage_root_path`, and that it reaches the master's `rpc_port`.
doris.disk.too_full_to_start:
  text: "{servers:list} may not start with a full disk. Delete old logs first, then empty `snapshot` and `trash` under `storage_root_path`."
  warning: Emptying them is permanent, and can fail a running backup. If a tablet is lost, move `trash` to another disk instead. Delete nothing in `data`, `meta` or `wal`.
doris.disk.trash:
  text: "The trash holds {size:size} from drops and moves. Free it with ADMIN CLEAN TRASH ON ({addresses})."
  warning: Emptying the trash cannot be undone.
doris.disk.keep_trash:
  text: "The trash of {servers:list} holds {size:size}. Copy it to another disk now, because a full BE empties it automatically."
  command: [bdops, doris, tablets, --problems]
  warning: Do not empty the trash. A tablet may be lost, and its last copy may be there.
doris.disk.other_files:
  text: Much of the disk holds files that are not tablets. Find them with `du -xh --max-depth=2`.
  warning: Delete nothing in `data` or `meta`, where files that end in `.log` are metadata. Do not empty the trash while a tablet is lost.
doris.disk.recycle_bin:
  text: "The recycle bin holds {size:size}, and the largest item is {largest}. List it with `SHOW CATALOG RECYCLE BIN`."
  warning: What you remove with `DROP CATALOG RECYCLE BIN` cannot be recovered.
doris.disk.unbalanced:
  text: Other disks have free space. `SHOW PROC '/cluster_balance/history_tablets'` shows whether tablets move there, or why not.
  warning: Pause loads before you move tablets between the disks of one BE. Builds from before November 2024 can lose a load on such a replica.
  source: apache/doris pull requests 29887 and 42296

doris.compaction.schema_change:
  text: "{tables:list} is being rebuilt, and its new tablets may not be compacted until that ends. Pause its loads."
doris.compaction.disk_full:
  text: "A disk of {servers:list} is nearly full, and compaction needs free space. Fix DORIS_DISK first."
doris.compaction.many_loads:
  text: "{database} had at least {count:count load} in 15 minutes. Load larger batches, with a higher `max_batch_interval` or with `group_commit`."
  warning: Group commit takes no label, so a retry can load rows twice. Its `async_mode` can lose rows if one disk fails.

doris.tablet_counts.too_many:
  text: So many tablets fill the FE heaps and slow down starts. Find the database with `SHOW PROC '/statistic'`, and use fewer buckets and partitions.
doris.tablet_counts.surplus:
  text: Tablets of dropped, truncated and overwritten tables stay in the recycle bin. Look for a job that fills `SHOW CATALOG RECYCLE BIN`.
doris.tablet_counts.empty:
  text: "`SHOW PROC '/cluster_balance/history_tablets'` shows whether tablets move to this BE, or why not. Check its storage medium and tag."

doris.transaction.not_visible:
  text: "Transaction {transaction} of {database} is committed but not visible, and blocks later work. See DORIS_LOADS_STUCK."
doris.transaction.open:
  text: "The load {label} of {database} has been open for {age:duration}. Schema changes and moves wait for it. Ask its owner to end it."
  warning: If the load is aborted, its rows must be loaded again.
doris.transaction.precommitted:
  text: "The load {label} of {database} began {age:duration} ago and is PRECOMMITTED. Check that the checkpoints of its writer succeed."
  warning: If the load is aborted or times out, its rows are lost.

doris.loads_stuck.backend_down:
  text: Start the BEs that are down. A load becomes visible when a majority of each tablet's replicas has published it.
  warning: Do not load the rows again, or they may appear twice. Keep their source until they are visible.
doris.loads_stuck.not_published:
  text: "`SHOW PROC '/tasks'` shows which BE has PUBLISH_VERSION tasks left. Search its be.WARNING, or the master's fe.log, for the transaction ID."
  warning: Do not load the rows again, or they may appear twice. Keep their source until they are visible.
doris.loads_stuck.slow_publish:
  text: "A load of {database} has been committed but not visible for {age:duration}. `SHOW PROC '/tasks'` shows which BE is behind."

doris.loads_failing.unrecognized:
  text: Find the load's coordinator with `SHOW TRANSACTION`, and search its log for the label.
  warning: Send a load again only if its transaction is ABORTED, and use the same label.
doris.loads_failing.few:
  text: "In {database}, {count:count load} failed in the last 15 minutes. The most frequent reason is: {reason}."

doris.quota.transactions:
  text: "`SHOW PROC '/transactions'` leads to the open loads. Batch small loads, run fewer routine load tasks, or raise `max_running_txn_num_per_db`."

doris.routine_load.paused:
  text: "Fix the error that `SHOW ROUTINE LOAD` reports, then run RESUME ROUTINE LOAD FOR {job}."
  warning: Resume the job before Kafka deletes the unread records. Do not `STOP` it, because that cannot be undone.
doris.routine_load.paused_by_user:
  text: "A user has paused {jobs:list}. Resume it before Kafka deletes the unread records."
doris.routine_load.backend_down:
  text: "Start {servers:list} first. While a BE is down, tasks lag, and Doris may not resume a paused job."
doris.routine_load.cancelled:
  text: "A cancelled job cannot be resumed. Recreate it from `Progress` in SHOW ALL ROUTINE LOAD FOR {job}, adding 1 to each offset."
  warning: Write 0 for OFFSET_ZERO. OFFSET_END would skip records, so get that offset from Kafka. The new job reads only the partitions that it names.
doris.routine_load.cancelled_at_offsets:
  text: '{job} cannot be resumed. Recreate it with "kafka_partitions" = "{partitions}", "kafka_offsets" = "{offsets}".'
  warning: The new job reads only the partitions that it names. Add any new partitions of the topic, now and later.
doris.routine_load.tasks_abort:
  text: "`SHOW ROUTINE LOAD TASK` names the BEs, and their be.WARNING has the error. Each BE must reach every broker by its advertised name."
doris.routine_load.lag:
  text: If `Lag` in `SHOW ROUTINE LOAD` does not fall, raise `desired_concurrent_number` and `max_batch_size`.
doris.routine_load.behind:
  text: "{job} is {lag:count record} behind. Check that `Lag` in `SHOW ROUTINE LOAD` falls. Last task error: {error}."
doris.routine_load.read_nothing:
  text: "{job} is still at OFFSET_END. If its topic has new records, pause it, set numeric `kafka_offsets` with `ALTER ROUTINE LOAD`, and resume it."
  warning: Records before the new offsets are skipped. Records that the table already has are loaded twice.
doris.routine_load.offset_out_of_range:
  text: "{job} has an offset past the end of a partition. If `Progress` does not advance, pause it, set `kafka_offsets`, and resume it."
  warning: Lower offsets can load rows twice.

doris.jobs.unread:
  text: Run the check with a longer --timeout, and without `job_databases` in the inventory.
doris.jobs.in_progress:
  text: "The {kind} of {job} is {state}."
doris.jobs.failed_earlier:
  text: "The {kind} of {job} failed within the last day. The error was: {error}."
doris.jobs.failed:
  text: "Get the job ID with {statement}, and search the master's fe.log for it."
doris.jobs.slow:
  text: "Check the progress with {statement}. If it has stalled, `SHOW PROC '/tasks'` names the BE that is behind."
  warning: Do not cancel a restore at COMMIT or later. That can damage the table that it overwrites.
doris.jobs.restore_unfinished:
  text: Check the rows of the restored table, or restore it under another name.
  warning: A restore that did not finish may have damaged the table.
doris.jobs.table_state:
  text: 'Reset the state with ADMIN SET TABLE {table} STATUS PROPERTIES ("state" = "NORMAL").'
  warning: First confirm with `SHOW ALTER TABLE` and `SHOW RESTORE` that no job is running, and save the master's fe.log.
doris.jobs.partition_error:
  text: Compare the table's `dynamic_partition` properties with its partitions and the BEs. Loads fail once their partition is missing.
doris.jobs.partition_scheduler_stalled:
  text: Search the master's fe.log and thread dump for `DynamicPartitionScheduler`. Loads fail once their partition is missing.
doris.jobs.waits_for_loads:
  text: The job waits for loads that began before it. `SHOW PROC '/transactions'` leads to them. If there are none, search fe.log for the job ID.
doris.jobs.waits_for_tablets:
  text: The job starts when no tablet of its table is being repaired or moved. If the balancer keeps moving them, set `disable_balance` for a while.
  command: [bdops, doris, tablets, --problems]
doris.jobs.load_pending:
  text: The load waits for others that are LOADING (`async_loading_load_task_pool_size`). If `SHOW LOAD` has none, search fe.log for its label.
doris.jobs.stalled_on_master:
  text: The master runs this step. Check `SHOW REPOSITORIES`, and search its fe.log and thread dump for `backupHandler`.
doris.jobs.backend_down:
  text: "The job may be waiting for a BE that is down. Start {servers:list} first."

doris.queries.long:
  text: "Query {query} has run for {age:duration} on {server}. `SHOW FULL PROCESSLIST` there shows its text."
doris.queries.many:
  text: "{server} is running {count:count statement} at once. `SHOW WORKLOAD GROUPS` shows whether they are queued."
doris.queries.profile:
  text: "`SHOW FULL PROCESSLIST` on that FE shows the text. To find the slowest step, run the query after `SET enable_profile=true`."

doris.be_memory.high:
  text: "{servers:list} uses over {percent} % of its `mem_limit`. `Process Memory Summary` in be.INFO shows what holds the memory."
doris.be_memory.unknown_limit:
  text: Compare the usage with `mem_limit` and `free -h` on the host. Set `mem_limit` in bytes so that bdops can evaluate it.

doris.settings.dynamic_partitions_disabled:
  text: "`dynamic_partition_enable` is false on the master, so loads fail once their partition is missing."
  warning: Check each table's `dynamic_partition.start` before you enable it. Doris then drops all older partitions.

doris.backup_age.cannot_list:
  text: "`SHOW REPOSITORIES` shows the location and the error. Test that location from the master with the same credentials."
