yarn.rm.not_responding:
  text: Check that its host is up and its port is open. If the process hangs, save `jstack PID`, look for GC pauses in its log, and restart it.
  warning: The restart kills all applications, unless recovery is on or another ResourceManager is active.
yarn.rm.restarted:
  text: "{servers:list} started or changed role {age:duration} ago. If that was not planned, read the log."
yarn.rm.version_skew:
  text: "The ResourceManagers run {versions:list}. Finish the upgrade, because the older one may not load what the newer one stores."
yarn.rm.two_active:
  text: Compare the cluster ID, `ha.enabled` and the ZooKeeper address on both. If they agree, stop the ResourceManager that has no nodes.
yarn.rm.none_listed:
  text: Add the hosts of the ResourceManagers to the inventory.
yarn.rm.manual_failover:
  text: Set `yarn.resourcemanager.ha.automatic-failover.enabled`, or be ready to run `yarn rmadmin -transitionToActive`.
yarn.rm.no_zookeeper:
  text: Check ZooKeeper, and its port from the standby's host. Restart the standby if it does not reconnect.
  command: [bdops, zk, check]
yarn.rm.all_down:
  text: No ResourceManager responds, so none can be elected. Start them first.
  command: [bdops, docs, YARN_RM_DOWN]
yarn.rm.starting:
  text: A ResourceManager is still starting or stopping. Follow its log. Many stored applications or unrenewable tokens slow a start; a restart repeats it.
yarn.rm.activate_by_hand:
  text: Automatic failover is off. Run `yarn rmadmin -transitionToActive ID` with an ID from `yarn.resourcemanager.ha.rm-ids`.
yarn.rm.election_stuck:
  text: All reach ZooKeeper. Check their logs for a failed transition. If none tries, restart the one that was forced to standby, as it holds the lock.
  source: YARN-11870
yarn.rm.event_backlog:
  text: Restart no more NodeManagers until the backlog shrinks. If none was restarted, check the state store and the timeline server.
yarn.rm.gc_with_free_heap:
  text: The heap is not full, so more heap may not help. Run `jstat -gcutil PID 1000`, and check the young generation's size and for swapping.

yarn.node.all_out_of_service:
  text: All nodes are drained or shut down. Undrain or start them.
  command: [bdops, yarn, nodes]
yarn.node.none_registered:
  text: No NodeManager has registered. If they run, read a log. They may use a wrong ResourceManager address, be too small, or be rejected.
yarn.node.lost_unlisted:
  text: If the node was removed on purpose, do nothing; YARN forgets it at the next failover. Otherwise check its host and add it to the inventory.
yarn.node.not_registering:
  text: The NodeManager runs. Check that its yarn-site.xml names the ResourceManagers and that it reaches port 8031. After a failover, wait briefly.
yarn.node.not_responding:
  text: Check that the host is up and reachable. If it is, the NodeManager hangs; run `jstack PID`.
yarn.node.rack_down:
  text: "No node in rack {rack} responds. Check its switch and power first."
yarn.node.localhost:
  text: "A node registered as {node}, which other hosts cannot reach. Fix /etc/hosts so that `hostname -f` is right, then restart the NodeManager."
yarn.node.duplicate_id:
  text: "Several NodeManagers registered as {id} and count as one. Give each host its own name."
yarn.node.not_included:
  text: "The include file lacks {nodes:list}. Unless that is intended, add the name on every ResourceManager and refresh the nodes."
  warning: Do not run `yarn rmadmin -refreshNodes` while a node drains. It kills that node's containers.
yarn.node.out_of_service:
  text: Undrain the nodes that should work again. Remove the others from the inventory.
  command: [bdops, yarn, undrain, "{nodes:*}"]
  warning: Do not restart a ResourceManager while a node drains.
yarn.node.draining:
  text: A drain ends when the last application that ran on the node finishes, or at its timeout.
  warning: Running `yarn rmadmin -refreshNodes` without -g ends all drains at once and kills their containers.
yarn.node.long_running_master:
  text: "The master of {apps:list} runs there. It has run for hours and may never finish."
yarn.node.long_running_apps:
  text: "The drain may wait until its timeout for {apps:list}, which has run for hours."
yarn.node.fails_containers:
  text: Drain the node, then find the first failed container in its log.
  command: [bdops, yarn, drain, "{node}"]
yarn.node.all_fail:
  text: No other node does better, so a drain does not help. Find the first failed container in the NodeManager's log.
  command: [bdops, docs, YARN_NODE_FAILS_ALL]
yarn.node.kills_containers:
  text: "{node} killed {percent:.0f}% of its containers, against {usual:.0f}% on a typical node. Read its log and compare its yarn-site.xml."
  command: [bdops, logs, "{instance}"]
yarn.node.still_new:
  text: "Nodes in state NEW get no work: {nodes:list}. If that lasts, the ResourceManager is overloaded or hangs."
yarn.node.no_resources:
  text: "{node} offers no memory or no cores. Run `yarn rmadmin -updateNodeResource`, or restart its NodeManager."
yarn.node.registered_twice:
  text: "{node} is registered twice. That is normal for ten minutes after a restart on another port."
yarn.node.stale_health_report:
  text: "The last health report of {node} is {skew:duration} off. Check its clock. If that is right, its disk check may hang."
yarn.node.other_version:
  text: "Version {version} runs only on {nodes:list}."
yarn.node.restarted:
  text: "The NodeManager on {nodes:list} started {age:duration} ago. If that was not planned, read its log."
yarn.node.default_memory:
  text: "The default of 8 GiB applies on {nodes:list}. If the hosts have more, set `yarn.nodemanager.resource.memory-mb`."
yarn.node.default_rack:
  text: "No rack is configured for {nodes:list}. Add it to the ResourceManagers' topology script, and restart them."
yarn.node.packed:
  text: "Containers are packed on {nodes:list}, beside {empty:count empty node}. Limit the container assignments per heartbeat."
yarn.node.unused:
  text: "No container runs on {nodes:list}, although the others are nearly full. The node may be new, too small or blacklisted."
yarn.node.cpu_busy:
  text: "CPU use is {load:.0%} on {nodes:list}, against {usual:.0%} on a typical node. Tasks there may be slow; run `top`."
yarn.node.memory_overcommitted:
  text: "Containers use more memory than YARN offers on {nodes:list}. Check `yarn.nodemanager.pmem-check-enabled`."
yarn.label.no_nodes:
  text: "Queues have capacity for the label {labels:list}, but no running node has it. Labels are lost at a failover unless their store is shared."
yarn.label.no_capacity:
  text: "No queue has capacity for the label {labels:list}. Set `accessible-node-labels.LABEL.capacity` for a queue and all its parents."

yarn.health.disk_broken:
  text: The disk is broken or read-only; see `dmesg -T`. Repair it, or remove it from `local-dirs` and `log-dirs` and restart the NodeManager.
yarn.health.directory_unusable:
  text: Check the directory's owner and mode with `namei -l`, and its mount with `findmnt -T`. The NodeManager recovers automatically.
yarn.health.disk_full:
  text: Free space on these disks, which count as bad from 90 % full. Check `usercache`, logs and HDFS. The node recovers within two minutes.
  warning: Do not delete anything in the `appcache` of a running application.
yarn.health.bad_directories:
  text: Check with `df -h` whether the disks are over 90 % full. If not, check the directories' owner and `dmesg -T`.
yarn.health.container_executor:
  text: The container-executor failed, or a container exited with one of its codes. Read the NodeManager's log, then restart the NodeManager.
yarn.health.script_timeout:
  text: The health script timed out. Run it on the node as the YARN user, and look for a hung disk or mount.
yarn.health.script_failed:
  text: Run the node's health script as the YARN user. If there is none, read the NodeManager's log and restart it.

yarn.pending.state_store:
  text: The state store is slow, fenced or unreachable. Check ZooKeeper, or HDFS if the store is there, and the active ResourceManager's log.
  command: [bdops, zk, check]
yarn.pending.tokens:
  text: The ResourceManager is renewing the application's tokens. Use `jstack PID` to see whether it waits for a NameNode or KMS.
yarn.pending.recovering:
  text: YARN waits ten minutes for the master, then starts a new attempt.
yarn.pending.not_launched:
  text: Check that the ResourceManager reaches the node. Lost nodes block its launcher threads; raise `yarn.resourcemanager.amlauncher.thread-count`.
  command: [bdops, yarn, nodes]
yarn.pending.not_registered:
  text: Check in the master's log that it reaches the scheduler's port. If it has no log yet, read the NodeManager's log.
  command: [yarn, logs, -applicationId, "{app}"]
yarn.pending.unmanaged:
  text: Read the log of the client that submitted the application. If the client is gone, kill the application.
yarn.pending.blacklisted:
  text: Find out why the earlier masters failed, fix that, and submit the application again.
  command: [yarn, logs, -applicationId, "{app}"]
yarn.pending.locality:
  text: "Check the hosts that /ws/v1/cluster/apps/{app} requests. They must be spelled as YARN lists them, and have free memory."
  command: [bdops, yarn, nodes, -v]
yarn.pending.no_nodes:
  text: Bring the nodes back into service.
  command: [bdops, yarn, nodes]
yarn.pending.no_label:
  text: "Give nodes the label {label} with `yarn rmadmin -replaceLabelsOnNode`."
  warning: By default, a labelled node takes no other work.
yarn.pending.all_labelled:
  text: "Request a label, set `default-node-label-expression` of {queue}, or remove the label from some nodes."
yarn.pending.too_large:
  text: Request smaller containers, or raise `yarn.nodemanager.resource.memory-mb` if the hosts have the memory.
yarn.pending.no_memory:
  text: Find the applications that use the memory. Wait for them, or kill one.
  command: [bdops, yarn, apps]
yarn.pending.cluster_too_small:
  text: No other application runs, so nothing else will free memory. Request fewer or smaller containers, or add nodes.
yarn.pending.no_cores:
  text: Request fewer cores, or raise `yarn.nodemanager.resource.cpu-vcores`, which defaults to 8.
yarn.pending.no_gpus:
  text: Wait, or request fewer GPUs. If `yarn node -status` shows none, check `yarn.nodemanager.resource-plugins`.
yarn.pending.reserved:
  text: A node with a reservation takes nothing else until that container fits. Use smaller containers, or end long-running work on those nodes.
yarn.pending.queue_masters:
  text: "Raise yarn.scheduler.capacity.{queue}.maximum-am-resource-percent (fair scheduler: maxAMShare), then refresh the queues."
yarn.pending.user_masters:
  text: "Raise yarn.scheduler.capacity.{queue}.user-limit-factor or maximum-am-resource-percent, then refresh the queues."
yarn.pending.user_limit:
  text: "Raise yarn.scheduler.capacity.{queue}.user-limit-factor, then run `yarn rmadmin -refreshQueues`."
yarn.pending.parallel_apps:
  text: "Raise yarn.scheduler.capacity.{queue}.max-parallel-apps (fair scheduler: maxRunningApps), or the user's limit."
yarn.pending.queue_full:
  text: "Raise yarn.scheduler.capacity.{queue}.maximum-capacity (fair scheduler: maxResources), then refresh the queues."
yarn.pending.no_capacity:
  text: "Raise the capacity of {queue} and its parents above 0, or request a label. Run `yarn rmadmin -refreshQueues` in either case."
  source: YARN-11682
yarn.pending.label_full:
  text: "Raise accessible-node-labels.{label}.maximum-capacity of {queue}, then run `yarn rmadmin -refreshQueues`."
yarn.pending.no_label_capacity:
  text: "Set accessible-node-labels.{label}.capacity for {queue} and all its parents, including root. It defaults to 0."
yarn.pending.unknown:
  text: Check the limits of the user and the parent queues, and whether a node has enough free memory, cores and GPUs.
  command: [bdops, yarn, queues]
yarn.pending.deadlock:
  text: "Masters fill {queue}, and all wait for containers. Kill the youngest, then lower the queue's `maximum-am-resource-percent`."
  command: [bdops, yarn, apps]
  warning: The owners must submit the killed applications again.
yarn.pending.unlabelled_nodes_free:
  text: "Unlabelled nodes are free, but the application requests {label}. The label may come from its queue's default."
yarn.pending.labelled_nodes_free:
  text: "Nodes with the label {labels:list} are free. Request that label if the queue may use it."
yarn.pending.nodes_draining:
  text: "Draining nodes take no work: {nodes:list}."
yarn.pending.idle_masters:
  text: "Only a master or launcher runs for {apps:list}. Idle sessions hold their place; launchers need their own queue."
yarn.pending.flood:
  text: "{user} submitted {count} of the waiting applications. Look for a script that submits in a loop."
yarn.pending.largest_app:
  text: "The largest other application is {app}, with {memory:size} in {queue}."

yarn.queue.stopped:
  text: "Queue {queue} is stopped and accepts no applications. If that is not intended, set its `state` to RUNNING."
yarn.queue.at_limit:
  text: "Queue {queue} waits for {count:count container} ({reason})."
  command: [bdops, yarn, queues]

yarn.app.waiting:
  text: "{app} waits in {queue}: {reason}."
  command: [bdops, why, "{app}"]
yarn.app.wants_containers:
  text: "{app} waits for {count:count container} ({reason})."
yarn.app.details_skipped:
  text: Run the check again later.
yarn.app.restarted:
  text: "The master of {app} was restarted. Its logs show why."
  command: [yarn, logs, -applicationId, "{app}", -am, ALL]
yarn.app.failed:
  text: "{app} ended with this error: {error}."
  command: [bdops, why, "{app}"]
yarn.app.anonymous:
  text: "{app} was submitted as dr.who, without authentication. If it is not yours, firewall the web port and kill it."
  warning: An attacker may be running commands on your nodes. Check the processes and crontabs on every node.
yarn.app.result_not_stored:
  text: "The master of {app} finished ({outcome}), but YARN has not stored that. If this lasts, check the state store."
yarn.app.lifetime_ends:
  text: "YARN will kill {app} in {left:duration}, at the end of its lifetime. Extend it with `yarn application -updateLifetime`."
yarn.app.no_master:
  text: "{app} is RUNNING without a container. That is normal for an unmanaged master or after a failover; read the log before you kill it."
yarn.app.master_preempted:
  text: "The master of {app} was preempted {count:count time}. Keep {queue} within its capacity, or disable its preemption."
yarn.app.preempted:
  text: "{app} lost {count:count container} to preemption. Raise the capacity of {queue}, or disable its preemption."
yarn.app.log_aggregation_failed:
  text: "Log aggregation failed for {apps:list}. Check the mode (1777) and quota of `remote-app-log-dir`, and for expired tokens."
yarn.app.long_job:
  text: "MapReduce job {app} has run for {age:duration}. Its web page shows whether one task holds it up."
yarn.app.stragglers:
  text: "{app} runs only {tasks:count task} after {age:duration}. If their counters grow, the data is skewed; otherwise they hang."
yarn.app.duplicates:
  text: "{name} runs {count} times, the oldest for {age:duration}. A scheduler may start it before the last run has finished."
  command: [bdops, why, "{app}"]
yarn.app.idle_masters:
  text: "Old applications that run only a master hold {memory:size}: {apps:list}. End idle sessions, or set a session timeout."
yarn.app.large_session:
  text: "Session {app} of {user} holds {memory:size}. Spark releases idle executors only with dynamic allocation."
yarn.app.orphaned_memory:
  text: "No application is visible, but {memory:size} are in use. If that lasts, check that bdops may view all applications."
yarn.app.mass_kill:
  text: "User {user} killed {count:count application}. Look for a script, or a scheduler or client with a timeout."
yarn.app.not_found:
  text: Look up how it ended. YARN keeps a limited number of finished applications; a history server may have more.
  command: [yarn, application, -status, "{app}"]
yarn.app.kill_not_stored:
  text: YARN must store the application's end first. Check the state store.
  command: [bdops, zk, check]
yarn.app.master_node_down:
  text: If the node is down, YARN notices after ten minutes, and starts a new master if attempts are left.
yarn.app.only_master:
  text: Only its master runs. It may be an idle session or a hung driver, or its containers may be failing.
yarn.app.slow:
  text: YARN cannot see why an application is slow. Read its web page and its logs.
  command: [yarn, logs, -applicationId, "{app}"]

yarn.failure.unknown:
  text: The error is not a known one. Read the master's log. If there is none, search the ResourceManager's log for the application ID.
  command: [yarn, logs, -applicationId, "{app}"]
yarn.failure.rejected:
  text: "The application was rejected and has no log. Search the ResourceManager's log for {app}."
yarn.failure.master_never_ran:
  text: "The master never ran and has no log. Search the log of its NodeManager for {app}."
yarn.failure.logs_not_aggregated:
  text: "The logs of {app} were not aggregated ({status}). Read them in `yarn.nodemanager.log-dirs` on its nodes before they are deleted."

yarn.kill.needs_state_store:
  text: The kill also needs the state store, so it may hang.
yarn.kill.launcher:
  text: It is a launcher. The job that it started may keep running.
yarn.kill.flink:
  text: Its Flink jobs end without a savepoint. Use `flink stop` to take one.
yarn.kill.service:
  text: It is a service. Use `yarn app -stop NAME` for an orderly stop.
yarn.kill.hive_session:
  text: It is a Hive session. A query that runs in it will fail.
