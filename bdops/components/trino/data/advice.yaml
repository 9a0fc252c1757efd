# Advice of the Trino checks, by cause ID.

trino.unknown.no_coordinator:
  text: This is unknown until the coordinator responds. Fix the coordinator first.
  command: [bdops, trino, status]
trino.unknown.no_workers:
  text: This is unknown until the coordinator has enough workers to run a query. Fix the workers first.
  command: [bdops, trino, status]
trino.queries.hidden:
  text: "Other users' queries may be hidden: {reason}."

trino.server.down:
  text: Find out from the server's log why it exited, then start it. If the log shows nothing, check `dmesg` for an out-of-memory kill.
  command: [bdops, trino, start, "{server}"]
trino.server.not_responding:
  text: Check the server's log for long garbage collection pauses, and its host for a lack of memory. Then restart it.
  command: [bdops, trino, restart, "{server}"]
trino.server.draining:
  text: Wait for the worker to exit, then start it. TRINO_NODE_DRAINING reports a shutdown that is stuck.
  command: [bdops, trino, start, "{server}"]
trino.server.starting:
  text: The server is starting. Check again in a minute.
trino.server.start_hangs:
  text: The start hangs, usually on a source that does not respond. The log's last `Loading` line names the catalog, and `jstack PID` shows the call.

trino.coordinator.not_in_inventory:
  text: "Add the coordinator to the inventory with `roles: {{coordinator: {{hosts: [HOST]}}}}`."
trino.coordinator.wrong_role:
  text: Make `coordinator` in the server's config.properties agree with its role in the inventory.
trino.coordinator.several:
  text: Trino supports one coordinator. Stop the other after its queries have ended, or set `coordinator=false` there.
trino.coordinator.restarted:
  text: "{server} started {uptime:duration} ago, so earlier queries have failed. If nobody restarted it, read its launcher.log and `dmesg -T`."

trino.worker.none:
  text: Start the workers. If the coordinator is meant to work alone, also give it the role `worker` in the inventory.
  command: [bdops, trino, status]
trino.worker.not_joined:
  text: Compare the worker's version, `node.environment`, `discovery.uri`, shared secret and HTTPS settings with the coordinator's. Its log shows the error.
  command: [bdops, docs, TRINO_WORKERS]
trino.worker.no_discovery:
  text: Presto and older Trino versions need `discovery-server.enabled=true` on the coordinator.
trino.worker.clock_skew:
  text: Servers reject each other's tokens if their clocks differ. Run `chronyc tracking` on both hosts to see which clock is wrong.
trino.worker.duplicate_id:
  text: Give each server its own `node.id` in node.properties, and restart it. If both are one server, remove a name from the inventory.
trino.worker.inactive:
  text: The coordinator cannot reach the worker. If it stays in the list, try `curl http://ADDRESS/v1/info` from the coordinator's host.
trino.worker.too_few:
  text: Check what starts the workers, such as `kubectl get pods` or the scaling group. After an intended scale-down, lower `workers` in the inventory.
trino.worker.restarted:
  text: "{servers} started {uptime:duration} ago. If nobody restarted it, read its launcher.log and `dmesg -T`. The usual cause is a lack of memory."
trino.worker.not_in_inventory:
  text: "Work goes to {servers}, which the inventory lacks. Add it, or set `workers: N`. If it belongs to another cluster, fix its `discovery.uri`."
trino.worker.loopback:
  text: "A server announces {uris}, which no other host can reach. Set its `node.internal-address`, or fix its host name in /etc/hosts."
trino.worker.less_memory:
  text: "{servers} has {least:size} for queries and others have {usual:size}, so it fills first. Compare `-Xmx` and `memory.heap-headroom-per-node`."
trino.worker.fewer_cores:
  text: "{servers} has {least:count core} and others have {usual}. A query is as slow as its slowest worker. Compare the machines and container CPU limits."

trino.cpu.full:
  text: Trino uses nearly all the CPU, which slows every query. Fix the heaviest queries, lower `hardConcurrencyLimit`, or add workers.
  command: [bdops, trino, queries, --heavy]
trino.cpu.busy_without_queries:
  text: "No query is running, but Trino uses nearly all the CPU of {servers}. If that lasts, use `top -H` and `jstack PID` to find a leftover task or GC."
trino.cpu.uneven:
  text: "Trino uses nearly all the CPU of {servers}, and {percent:.0f} % elsewhere. Use `top -H` and `jstack PID` to distinguish skewed keys from GC."
trino.cpu.idle_worker:
  text: "Most workers are busy, but {servers} is idle. Unless it has just joined, compare its etc/catalog with that of the others."
trino.cpu.other_programs:
  text: "Other programs use the CPU of {servers}, which slows every query. Run `top` there."
trino.cpu.coordinator_busy:
  text: "The coordinator uses {percent:.0f} % of its CPU. Find out why with `top -H` and `jstack PID`. Lower `hardConcurrencyLimit`, or add cores."
trino.cpu.coordinator_runs_tasks:
  text: "The coordinator uses {percent:.0f} % of its CPU, and also runs tasks. Set `node-scheduler.include-coordinator=false`."

trino.drain.waits_for_query:
  text: Wait for the query, or kill it. The worker exits when its tasks have ended.
  command: [bdops, trino, kill, QUERY]
trino.drain.may_wait_for_query:
  text: "The worker may still run tasks of {queries}, which started before its shutdown. Wait for them, or kill them."
  command: [bdops, trino, kill, QUERY]
trino.drain.stuck:
  text: The worker may never exit, for example after running out of memory. Restart it with a deadline of `restart.drain_timeout_s`.
  command: [bdops, trino, restart, "{server}", --accept-risk, DRAIN_DEADLINE]
trino.drain.drained:
  text: The worker was drained, and stays so until someone acts. Restart it, or PUT `"ACTIVE"` to its /v1/info/state.
  command: [bdops, trino, restart, "{server}"]
trino.drain.no_coordinator:
  text: A worker may never exit while its coordinator is down. Start the coordinator, or end the worker's process. Next time, stop the workers first.
trino.drain.start_unknown:
  text: Check again in a few minutes. With `log_dir` and SSH access to the host, bdops reads the start of the drain from the log.
trino.drain.leaving:
  text: "{servers} will exit when its tasks have ended. Whatever removes workers must wait that long (`terminationGracePeriodSeconds` on Kubernetes)."

trino.memory.full:
  text: Find the query that uses the most memory. Ask its owner, or kill it.
  command: [bdops, trino, queries, --heavy]
trino.memory.leaked:
  text: Ended queries hold the memory, so no kill frees it. If that lasts for a minute, Trino has leaked it. Restart the worker.
  command: [bdops, trino, restart, HOST]
trino.memory.skewed:
  text: "{query} fills only {server}, so more workers will not help. A join or grouping key is skewed, often NULL, or a window lacks PARTITION BY."
  command: [bdops, why, "{query}"]
trino.memory.spilling:
  text: "The memory of {servers} is full, counting what can be spilled. Spilling is much slower. Shrink the joins or groupings, or add memory."
trino.heap.worker:
  text: If the heap is still full in a minute, kill the largest query. Then raise `memory.heap-headroom-per-node`, or run fewer queries at once.
  command: [bdops, trino, queries, --heavy]
trino.heap.coordinator:
  text: Lower `query.min-expire-age` and `query.max-history` if they were raised. Otherwise, use `jmap -histo PID` to find large plans or catalog caches.
  warning: A restart of the coordinator ends all queries.

trino.version.worker_differs:
  text: Install the coordinator's version on the worker, then restart it.
  command: [bdops, trino, restart, HOST]
trino.version.coordinator_differs:
  text: Only the coordinator has another version. Fix its installation or its config.properties, or install that version on each worker.
  warning: A restart of the coordinator ends all queries.

trino.queue.not_fetched:
  text: Clients must fetch all rows or close their queries. A kill frees a place, and a lower `query.client.timeout` ends abandoned queries sooner.
  command: [bdops, trino, kill, QUERY]
trino.queue.no_workers_or_catalog:
  text: Check whether a catalog hangs. If none does, compare the workers with `query-manager.required-workers` and the session's `required_workers_count`.
  command: [bdops, trino, catalogs, --probe]
trino.queue.limit_unknown:
  text: Compare the running queries with `hardConcurrencyLimit`, `softMemoryLimit` and `hardCpuLimit` of this group and the groups above it.
  command: [bdops, trino, queries]
trino.queue.concurrency_limit:
  text: Kill the queries that hold the group up, or raise its `hardConcurrencyLimit`.
  command: [bdops, trino, queries]
trino.queue.cpu_full:
  text: The workers' CPU is full, so a higher limit would only slow each query. Fix or kill the heaviest query, or add workers.
  command: [bdops, trino, queries, --heavy]
trino.queue.memory_limit:
  text: Wait for or kill the query that holds the group's memory, or raise `softMemoryLimit`. A limit in percent shrinks when workers leave.
  command: [bdops, trino, queries, --heavy]
trino.queue.quota:
  text: Check the group's `softCpuLimit`, `hardCpuLimit` and scan limit. They refill over their period, such as `cpuQuotaPeriod`, so a kill does not help.
trino.queue.planning_hangs:
  text: A query that hangs in planning can hold up all groups.
  command: [bdops, why, "{query}"]
trino.queue.below_limits:
  text: If the queue stays, send the group one more query, since old versions do not wake it. Then look for ResourceGroupManager in the coordinator's `jstack`.
trino.queue.overdrawn:
  text: "{group} uses {used:size} of its {limit:size}. `softMemoryLimit` only delays new queries. Lower `hardConcurrencyLimit`, and set `query.max-memory`."

trino.query.heavy:
  text: Look at the query's text. Ask its owner, or kill it.
  command: [bdops, trino, queries, --heavy]
trino.query.planning:
  text: Run `jstack PID` on the coordinator. The thread with the query's ID waits for a slow metastore or many partitions, or works in the optimizer.
trino.query.starting:
  text: Its tasks are not scheduled yet. Run `jstack PID` on the coordinator to see whether it lists files or waits for a worker.
trino.query.not_fetched:
  text: The query is done, but its client fetches slowly or keeps the result open. Check the client, or kill the query.
  command: [bdops, trino, kill, QUERY]
trino.query.no_memory:
  text: Kill the query that uses the most memory. With `query.low-memory-killer.policy`, Trino does that automatically.
  command: [bdops, trino, queries, --heavy]
trino.query.retries:
  text: Its `retry-policy` runs failed tasks again. The web UI shows their errors, usually from lost workers or a lack of memory.
trino.query.workers_stalled:
  text: If the web UI shows full output buffers, clients are not fetching. Otherwise, the workers are stalled. Save a `jstack PID` of one, and restart them.
  command: [bdops, docs, TRINO_QUERY_RUNAWAY]
  warning: The restart fails their queries.
trino.query.no_splits:
  text: If the web UI shows full output buffers, the client is not fetching. If a scan has no splits, `jstack PID` on the coordinator shows what it waits for.
trino.query.idle_read:
  text: If the web UI shows full output buffers, the client is not fetching. If a scan has no rows, its source is slow or locked. Take a worker's thread dump.
trino.query.idle_write:
  text: The web UI shows whether the scan or the writer waits. Check that source's load and locks. Database writes go in batches of `write.batch-size`.
trino.query.no_threads:
  text: If the workers' CPU is full, run fewer queries or add workers. Otherwise, their threads wait for a slow source, which `jstack PID` on a worker shows.
trino.query.ddl:
  text: DDL runs on the coordinator, where `jstack PID` shows its call. It usually waits for the metastore, a database lock, or many files or partitions.
trino.query.table_metadata:
  text: Reading one table's metadata should be quick. The client keeps the result open, or a catalog hangs.
  command: [bdops, trino, catalogs, --probe]
trino.query.all_metadata:
  text: The query reads the metadata of all catalogs unless it has a filter. Make its client ask for one catalog and schema, and look for a slow catalog.
  command: [bdops, trino, catalogs, --probe]
trino.query.spills:
  text: Spilling is much slower than memory. Shrink the join or grouping, or give the query more memory. Check the disks of `spiller-spill-path`.
trino.query.single_thread:
  text: More workers will not help. Look in the web UI for a one-split scan (a database table or gzip file), a skewed key, a final sort or a single writer.
trino.query.costly:
  text: Find the operator in the web UI. Far more rows out than in means a join with missing or repeated keys, or UNNEST. Otherwise, an expression is costly.
trino.query.large_scan:
  text: If it should read less, check with `EXPLAIN` that its filter reaches the partitions. `query.max-scan-physical-bytes` ends such queries.
trino.query.committing:
  text: Let it finish. If it lasts, `jstack PID` on the coordinator shows what it waits for, usually the metastore or file renames.
  warning: A kill may leave the write half done.
trino.query.commit_hangs:
  text: Run `jstack PID` on the coordinator to see what the commits wait for, usually the metastore or file renames. Start no more writes meanwhile.
  command: [bdops, hive, check]
  warning: Do not kill them yet. A write that is killed in its commit may be half done.
trino.query.repeated:
  text: "{count} queries of {user} begin with the same text. A client may be retrying without cancelling. Fix the client before you kill them."
  command: [bdops, trino, queries, --user, "{user}"]
trino.query.slow_source:
  text: "{count} queries on the catalog {catalog} use almost no CPU. Check that source's load, locks and connections. If it is idle, clients are not fetching."
trino.query.progressing:
  text: Run this again. If the numbers do not change, the query is waiting, and the web UI shows in which stage.
trino.query.not_found:
  text: The web UI shows a query's outcome for a while after it ends.
  command: [bdops, trino, failures]

trino.planning.coordinator_busy:
  text: "{count} queries are planning, and the coordinator uses {percent:.0f} % of its CPU. Lower `hardConcurrencyLimit` of their resource group."
trino.planning.waits_for_catalog:
  text: "{count} queries are planning, and the coordinator uses only {percent:.0f} % of its CPU. They most likely wait for a catalog."
  command: [bdops, trino, catalogs, --probe]
trino.planning.many:
  text: "{count} queries are planning. If the coordinator's CPU is full, lower `hardConcurrencyLimit`. If it is idle, they wait for a catalog."

trino.failures.worker_lost:
  text: Run these queries again. A worker that exits fails its queries, unless it is stopped with `bdops trino stop`.
  warning: Check the table before you repeat a write. Some connectors keep what a failed query wrote.
trino.failures.worker_draining:
  text: Run these queries again. Check that `shutdown.grace-period` is at least 10 s, and that other workers have their catalog.
  warning: Check the table before you repeat a write. Some connectors keep what a failed query wrote.
trino.failures.worker_paused:
  text: "{server} has been up for {uptime:duration}, so it did not exit. Check it and the coordinator for long GC pauses, full CPU, and network or proxy faults."
trino.failures.announced_address:
  text: "{server} announces {uri}, but bdops reaches it at {address}. If other servers cannot reach that URI, set its `node.internal-address`."
trino.failures.unknown_address:
  text: "No known server has the address {address}. A worker was removed without a graceful shutdown, or needs `node.internal-address`."
  command: [bdops, docs, TRINO_FAILURES]
trino.failures.stale_workers:
  text: "The coordinator started {uptime:duration} ago, long after {count:count worker}. If settings or plugins changed then, the workers need them too."
  command: [bdops, trino, restart, "@worker"]
  warning: A worker does not start with a coordinator-only setting, such as `web-ui.*`.

trino.error.not_found:
  text: If other engines see it, the catalog uses another metastore or a stale cache. For mixed-case database names, set `case-insensitive-name-matching=true`.
trino.error.stale_view:
  text: A table under the view has changed. Run the output of `SHOW CREATE VIEW` again with OR REPLACE.
trino.error.transaction:
  text: The client must roll back and start again. A statement failed, `transaction.idle-timeout` passed, or a load balancer chose another coordinator.
trino.error.cancelled:
  text: The clients cancelled these queries, on a user's request, on a timeout, or after reading only some rows.
trino.error.killed:
  text: A person or script killed these queries. The message contains the reason that was given.
trino.error.user:
  text: Trino reports an error in the query itself. If the same query worked before, check for changes to its table, view or data, or to Trino's version.
trino.error.external:
  text: The catalog's source failed. Read its log for that time. If the probe from the coordinator works, test the source from a worker.
  command: [bdops, trino, catalogs, --probe]
trino.error.resources:
  text: These queries reached a limit, which the web UI names along with the stage. Make them smaller, or raise that limit.
trino.error.internal:
  text: The web UI shows the error's stack trace and host. Check that all servers have the same settings and plugins, then search Trino's issues.

trino.catalog.source_fails:
  text: Check the catalog's metastore or database, and the network from the coordinator to it. A longer probe may show the source's own error.
  command: [bdops, trino, catalogs, --probe, --timeout, 60s]
trino.catalog.slow:
  text: "{catalogs} took up to {duration:duration} to list schemas. If that lasts, it delays each query plan. Check the load of its metastore or database."
trino.catalog.no_schemas:
  text: "No schema is visible in {catalogs}. If users see none either, the catalog's login lacks privileges, or it uses the wrong metastore or database."
trino.catalog.none:
  text: Only the `system` catalog is visible. If users see no other either, check the coordinator's etc/catalog. `catalog.store=memory` forgets them on restart.
