# Advice of the Flink checks, by cause ID.

flink.jobmanager.down:
  text: Find out from the JobManager's log why it exited, then start it.
  command: [bdops, flink, start, "{server}"]
flink.jobmanager.waits_in_yarn:
  text: The application waits for its queue or for a container. If it ran before, `yarn logs -applicationId ID` shows why its JobManager exited.
  command: [bdops, yarn, check]
flink.jobmanager.no_leader:
  text: Check ZooKeeper. After the leader was killed, no standby takes over until its session expires, 60 s by default.
  command: [bdops, zk, status]
flink.jobmanager.cut_off:
  text: Check that the standby reaches ZooKeeper and the leader's RPC port. Until it does, it may be unable to take over.
  command: [bdops, zk, status]
flink.jobmanager.not_reporting:
  text: The JobManager responds, but does not list its jobs. Read its log, and check it for long garbage collection pauses.
  command: [bdops, flink, log, FILE]
flink.jobmanager.mixed_versions:
  text: "The JobManagers run {versions:list}. Finish the upgrade, because a standby of another version may fail to recover the jobs."

flink.ha.off:
  text: Set `high-availability.type`, `.zookeeper.quorum`, `.cluster-id` and `.storageDir` to the same values on all servers.
  warning: Stop the jobs with `bdops flink job stop` before the restart, or they are lost.
flink.ha.differs:
  text: Give all JobManagers the same `high-availability.cluster-id` and ZooKeeper path.
  warning: Stop the jobs with `bdops flink job stop` before the restart, and start them after it.
flink.ha.unknown:
  text: A JobManager reports its configuration only while there is a leader. Check the JobManagers first.
  command: [bdops, flink, status]
flink.failover.dirty_result:
  text: Delete the file named in the finding, then restart the JobManagers to clear this alert.
  command: [bdops, flink, restart, --accept-risk, FLINK_NO_TAKEOVER]
  warning: Do not cancel the job's application, or the leader exits at once.

flink.taskmanager.down:
  text: Find out from the TaskManager's log why it exited, then start it.
  command: [bdops, flink, start, "{server}"]
flink.taskmanager.other_name:
  text: A registered TaskManager is not in the inventory. If it is the missing host under another name, set `server_name`.
  command: [bdops, flink, status]
flink.taskmanager.no_heartbeat:
  text: "No heartbeat from {servers:list}. Check for a long GC pause, a kill (`dmesg`) or a network fault. Its jobs restart after `heartbeat.timeout`."
flink.taskmanager.leaked_slots:
  text: "No job is running, but slots are in use on {hosts:list}. Take a thread dump to find the hanging task, then restart that TaskManager."
flink.taskmanager.metaspace:
  text: "A TaskManager's Metaspace is {percent:.0f} % full. Move JDBC drivers to `lib/` or raise `taskmanager.memory.jvm-metaspace.size`, then restart it."
  warning: Its jobs return to their last checkpoints. A job without checkpoints loses its state.
flink.taskmanager.garbage_collection:
  text: "A TaskManager spends {percent:.0f} % of its time in garbage collection. Keep large state in RocksDB, or give it more heap or fewer slots."

flink.slots.none_free:
  text: "{job} waits for slots, and none is free. Add a TaskManager, stop a job, or lower the parallelism. Each slot sharing group needs its own slots."
  command: [bdops, flink, status]
flink.slots.no_spare:
  text: Add a TaskManager or stop a job, so that the jobs can move after a failure.
  command: [bdops, flink, status]
flink.slots.no_taskmanager:
  text: No TaskManager is registered. Start one. If one is running, compare its `jobmanager.rpc.address` and HA settings with the JobManager's.
flink.slots.not_provisioned:
  text: "{job} waits for new TaskManagers. Check pending pods (`kubectl describe pod`) or the YARN queue. If they start but do not register, read their logs."
flink.slots.do_not_fit:
  text: "{job} needs more or larger slots than are free. The JobManager's log shows what it requests. Each slot sharing group needs its own slots."
flink.slots.uneven:
  text: "One TaskManager uses {most} slots and another {least}. If it is short of CPU, set `taskmanager.load-balance.mode: SLOTS` (1.19 and later)."
  warning: That needs a JobManager restart. Without HA, stop the jobs with `bdops flink job stop` first.

flink.jobs.unread:
  text: The JobManager did not return all details of the jobs. Run the check again with a longer --timeout.
  command: [bdops, flink, jobs]
flink.job.not_running:
  text: "Compare the job's name with `bdops flink jobs`. If it is really missing, start it from its newest state."
  command: [bdops, flink, job, start, "{job}", --dry-run]
flink.job.forgotten:
  text: "Start the job again, then turn on HA. If its checkpoint directory has a newer `chk-*` with `_metadata` than the plan shows, pass that with `--from`."
  command: [bdops, flink, job, start, "{job}", --dry-run]
flink.job.finished:
  text: "{job} finished {age:duration} ago. It was stopped with a savepoint, or its sources ended. Search the JobManager's log for `stop-with-savepoint`."
  command: [bdops, flink, job, start, "{job}", --dry-run]
  warning: Resuming after `flink stop --drain` can give wrong results.
flink.job.cancelled:
  text: "{job} was cancelled {age:duration} ago. Its checkpoints were deleted, unless they are set to RETAIN_ON_CANCELLATION."
  command: [bdops, flink, job, start, "{job}", --dry-run]
flink.job.failed:
  text: "Pass the stack trace from the job's Exceptions page to `bdops flink log FILE`. Fix the cause, then start the job again."
  command: [bdops, flink, job, start, "{job}", --dry-run]
flink.job.duplicated:
  text: "{job} runs {count} times, so it may write everything twice. Stop the wrong run, usually the newer one."
  command: [bdops, flink, job, stop, ID]
flink.job.later_start_failed:
  text: "A later start of {job} ({id}) failed {age:duration} ago, and the earlier run continues. Analyze the stack trace from its Exceptions page."
  command: [bdops, flink, log, FILE]
flink.job.stragglers:
  text: "{job} has {left} of {tasks} tasks left after an hour or more. A subtask with far more records has a hot key. Otherwise, take a thread dump."
flink.job.partly_finished:
  text: "{finished} of the {tasks} tasks of {job} have finished. If that source is unbounded, its TaskManager's log shows why it stopped reading."
flink.job.idle_application:
  text: "{application} still holds its container {duration:duration} after its last job ended. Ask its owner whether the program has more to do."
  command: [bdops, yarn, kill, "{id}"]
  warning: A kill also ends the program. Note the job's last checkpoint and error first, because Flink forgets both.

flink.stuck.task_hangs:
  text: "{job} has been {state} for {duration:duration}, because a task hangs. Take a thread dump of its TaskManager."
  warning: After `task.cancellation.timeout`, unless it is 0, Flink kills that TaskManager, and its other jobs restart.
flink.stuck.initializing:
  text: "{job} has been initializing for {duration:duration}. The JobManager's log and thread dump show whether it is reading state or waiting for storage."
  warning: Do not start the job a second time.
flink.stuck.restarting:
  text: "{job} has been restarting for {duration:duration}. See FLINK_JOB_RESTARTING for its error, and FLINK_SLOTS for free slots."
  warning: It cannot write a savepoint now. Before you cancel it, check that its checkpoints are retained.
flink.stuck.suspended:
  text: "{job} is suspended, because its JobManager lost the leadership. The next leader recovers it. Check the JobManagers and ZooKeeper."
  command: [bdops, flink, status]
  warning: Do not start the job a second time.
flink.stuck.deploying:
  text: "The tasks of {job} are fetching its jar. Check that their TaskManager reaches the JobManager's `blob.server.port` and the HA storage."
flink.stuck.opening:
  text: "The tasks of {job} are restoring state, or waiting in `open()` for a database or broker. A thread dump of their TaskManager shows which."
  warning: A restart begins the restore again.
flink.stuck.not_started:
  text: "The tasks of {job} are waiting for slots or restoring state. Their TaskManager's log shows the progress."
  warning: A restart begins the restore again.
flink.stuck.stop_unfinished:
  text: "{job} still runs {duration:duration} after the savepoint of its stop. A source or sink does not finish. Take a thread dump."
  warning: "The savepoint {path} is complete. Keep its path, so that the job can start from it after a cancel."

flink.state.not_restored:
  text: "If that was not intended, stop {job}, and start it with `--from` the earlier run's savepoint or last checkpoint."
  command: [bdops, docs, FLINK_NOT_RESTORED]
  warning: Keep that savepoint or checkpoint. What this run has written may be written twice.
flink.state.new_and_empty:
  text: "{job} started {age:duration} ago without state. If it is not a new job, no savepoint path reached it. `state.savepoints.dir` does not restore."
  command: [bdops, docs, FLINK_NOT_RESTORED]
  warning: Keep the earlier run's savepoint or last checkpoint.

flink.restarts.unknown_error:
  text: "The error of {job} is not a known one. Analyze the stack trace from the job's Exceptions page to see whose code threw it."
  command: [bdops, flink, log, FILE]
flink.restarts.same_state:
  text: Each restart begins from the same state. Waiting helps if a service is down, but not with a bad record or setting.
flink.restarts.earlier:
  text: "{job} had {count:count restart} within a day, the last {age:duration} ago: {error}."
flink.restarts.no_strategy:
  text: "{job} has no restart strategy, unless its code sets one, so the first error ends it. Set `restart-strategy.type`."
  warning: Turn on checkpoints first, or each restart loses the job's state.
flink.restarts.taskmanager_stopped:
  text: "{job} restarted {age:duration} ago, because a TaskManager was shut down. If unplanned, check for pod eviction, YARN preemption or a service manager."
flink.restarts.recovered:
  text: "{job} started {age:duration} ago from checkpoint {checkpoint}. If nobody started it, a new leader recovered it. The old leader's log shows why."
flink.restarts.rescaled:
  text: "{job} restarted {age:duration} ago without an error. The adaptive scheduler does that when slots come or go. See the JobManager's log."

flink.checkpoint.in_progress:
  text: "A checkpoint of {job} takes {duration:duration}. Find the late subtask on the job's Checkpoints page, and take a thread dump of its TaskManager."
flink.checkpoint.savepoint_in_progress:
  text: "{job} has been writing a savepoint for {duration:duration}. The job's Checkpoints page shows which subtask it waits for."
  warning: The savepoint continues after the client times out. Do not cancel the job meanwhile.
flink.checkpoint.tasks_finished:
  text: Finished tasks block checkpoints, unless `execution.checkpointing.checkpoints-after-tasks-finish.enabled` is on (default from 1.15, absent before 1.14).
  command: [bdops, docs, FLINK_CHECKPOINT_AGE]
flink.checkpoint.failing:
  text: Analyze the JobManager's log, which shows why each checkpoint was declined or failed.
  command: [bdops, flink, log, FILE]
flink.checkpoint.not_triggered:
  text: The JobManager triggers no checkpoints. Search its log for `Failed to trigger`, and its thread dump for `Checkpoint Timer`.
flink.checkpoint.disabled:
  text: "{job} writes no checkpoints, so a restart loses its state, and sinks that commit on checkpoints show no data. Set `execution.checkpointing.interval`."
  warning: Also set `state.checkpoints.dir` to shared storage. In the JobManager's heap, state over 5 MB fails.
flink.checkpoint.fails_often:
  text: "{failed} of the {total} checkpoints of {job} failed. The last error was: {error}."
flink.checkpoint.last_failed:
  text: "A {kind} of {job} failed {age:duration} ago: {error}."

flink.slow_checkpoint.backpressure:
  text: "Backpressure delays the checkpoints of {job} to {duration:duration}. Fix the busiest task, or set `execution.checkpointing.unaligned.enabled`."
flink.slow_checkpoint.large_state:
  text: "The state of {job} is {size:size}. Use incremental RocksDB checkpoints, or raise `execution.checkpointing.timeout`. Growing state may lack a TTL."
  warning: Ask the job's owner before you set a TTL. It deletes state and can change results, and older savepoints may not restore.
flink.slow_checkpoint.small_state:
  text: "A checkpoint of {job} takes {duration:duration} despite little state. A long sync phase means a flushing sink, and a long async phase slow storage."

flink.directory.files_missing:
  text: Find the files on the hosts where the job ran, and copy them to the same path on all hosts. Then move `execution.checkpointing.dir` to shared storage.
  warning: Delete nothing in the old directory until each job has started from a savepoint with a new directory.
flink.directory.shared:
  text: Give each job its own `execution.checkpointing.dir` (`state.checkpoints.dir` before 1.20).
  warning: Delete nothing in the old directory until each job has started from a savepoint with a new directory.
flink.directory.in_tmp:
  text: "{job} keeps its checkpoints in /tmp, which hosts and pods clear. Move `execution.checkpointing.dir` to shared storage."

flink.backpressure.high:
  text: "{job} has {percent:.0f} % backpressure. Unless it is catching up, take a thread dump of its busiest task. For a sink, check the system it writes to."
flink.backpressure.bottleneck_moved:
  text: "The busiest task of {job} is not busy now. Follow the backpressure on the job's page to the first task without any, and take a thread dump."
flink.backpressure.single_subtask:
  text: "The only subtask of {task} in {job} is {most:.0f} % busy. Take a thread dump. More parallelism cannot help windowAll or a single partition or binlog."
flink.backpressure.skewed:
  text: "The subtasks of {task} in {job} are {least:.0f} to {most:.0f} % busy. More slots will not help. Look for a hot key, uneven partitions or a slow host."
flink.backpressure.saturated:
  text: "All subtasks of {task} in {job} are at least {least:.0f} % busy. Unless a thread dump shows them waiting for a service, raise the parallelism."
  command: [bdops, flink, job, upgrade, "{job}", --parallelism, "N"]

flink.watermark.missing:
  text: "A subtask of {task} in {job} has no watermark, so event-time windows never close. Set a watermark strategy, or `withIdleness` for idle partitions."
  warning: Set idleness only if that partition has no lag. Its later records may be dropped as late.
flink.watermark.behind:
  text: "The watermark of {task} in {job} is {duration:duration} behind. If it does not advance, a partition is stuck, or idle and needs `withIdleness`."
  command: [bdops, kafka, lag]
  warning: Set idleness only if that partition has no lag. Its later records may be dropped as late.
flink.watermark.in_seconds:
  text: "The timestamps of {task} in {job} seem to be seconds or zero. Flink expects milliseconds since 1970."
flink.watermark.in_future:
  text: "The watermark of {task} in {job} is {duration:duration} in the future. Check `numLateRecordsDropped`. An offset of whole hours is a time zone."
flink.records.none_read:
  text: "{task} in {job} has emitted no record in {duration:duration}. Check its input, its start offset (`latest` skips old records), filters and format."
  command: [bdops, kafka, lag]
flink.records.none_emitted:
  text: "{task} in {job} has emitted none of {count:,} records. A filter or join matches nothing, or a window is still open. Check its watermarks."

flink.savepoint.too_old:
  text: Take a savepoint, and find out why the scheduled one did not run or failed.
  command: [bdops, flink, savepoint, create]
flink.savepoint.not_tested:
  text: Run a restore test. It starts each job that has `drill_args` from its newest savepoint.
  command: [bdops, flink, savepoint, drill]
flink.savepoint.unreadable:
  text: Check that `snapshot_dir` is mounted and readable on this machine.
