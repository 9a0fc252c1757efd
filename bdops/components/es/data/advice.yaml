es.nodes.start:
  text: Start {nodes:list} with the existing data directory.
es.nodes.rejoin:
  text: Find out why {nodes:list} cannot join the cluster.
  command: [bdops, es, check]
es.nodes.process_down:
  text: Nothing listens on {nodes:list}. Read the end of the log, fix the cause, and start the node.
  command: [bdops, logs, "{instance}"]
  warning: Do not restart another node until it is back.
es.nodes.not_responding:
  text: >-
    Before you kill the process on {nodes:list}, check whether the host is up, a disk has failed, or the log shows long
    garbage collections.
  command: [bdops, doctor, connect, "{instance}"]
  warning: Do not restart another node until it is back.
es.nodes.security_not_initialized:
  text: >-
    The security plugin on {nodes:list} waits for its index. Check `GET _cat/shards/.opendistro_security` with the admin
    certificate.
  warning: "Run `securityadmin.sh` only if the index never existed: it overwrites users and roles."
es.nodes.unexpected:
  text: Add {nodes:list} to the inventory, or find out who started the extra nodes.
es.nodes.too_old:
  text: >-
    Upgrade {nodes:list}. A cluster usually rejects a node that is older than all its members. The data on its disk is
    kept.
es.nodes.disk_full:
  text: >-
    The disk of {nodes:list} is full, and a node that cannot write cannot join. Move logs and heap dumps away, or
    enlarge the disk.
  warning: Do not delete files under `path.data`, including the `translog`.
es.nodes.cut_off:
  text: >-
    Check that {nodes:list} and the master {master} reach each other on port 9300. If they do, restart the node; it
    reuses the shards on its disk.
  command: [bdops, logs, "{instance}"]
es.nodes.other_masters:
  text: >-
    {nodes:list} belonged to a cluster with other masters. Start the masters with their previous disks, or restore a
    snapshot into the new cluster.
  warning: >-
    Keep `path.data` of these nodes until then: it may be the only copy, and writes since the snapshot exist only there.
es.nodes.not_joined:
  text: >-
    Read the log of {nodes:list} to see why it does not join. If the log names another cluster UUID, start the masters
    with their previous disks.
  command: [bdops, logs, "{instance}"]
  warning: "Keep `path.data`: it may be the only copy of the data, and of all writes since the last snapshot."
es.nodes.split_cluster:
  text: >-
    {nodes:list} formed a second cluster. Compare `GET _cat/indices` on both, then start the unneeded one's nodes with
    an empty `path.data`.
  warning: All indices of that cluster are lost. Take a snapshot of it first.

es.master.slow:
  text: The elected master does not respond in time. Fix that first.
  command: [bdops, why, "{subject}"]
es.master.voters_down:
  text: >-
    Start {nodes:list} with the existing data directory. The election needs these votes, and a node with an empty disk
    has none.
  warning: "Do not run `elasticsearch-node unsafe-bootstrap` while a master's disk may come back: it can lose data."
es.master.zen_minimum:
  text: >-
    Check port 9300 and `discovery.zen.ping.unicast.hosts`. With {masters} masters, `discovery.zen.minimum_master_nodes`
    must be {majority}.
es.master.empty_disks:
  text: >-
    The masters seem to have empty disks. Start them with their previous disks, and do not set
    `cluster.initial_master_nodes`.
  warning: >-
    If those disks are gone, restore a snapshot into a new cluster, and keep the other nodes' disks until then: only
    they hold later writes.
es.master.not_bootstrapped:
  text: These masters have no cluster on their disks. If a cluster existed, start them with their previous disks.
  warning: Set `cluster.initial_master_nodes` only for a new cluster.
es.master.roles_changed:
  text: >-
    These nodes were not master-eligible before, and cannot elect a master. Start the previous masters with their disks
    and the `master` role.
  warning: "Do not run `elasticsearch-node unsafe-bootstrap` while a master's disk may come back: it can lose data."
es.master.removed_voters:
  text: >-
    The election needs masters that were removed or have new disks. Start the nodes whose IDs are named, with their
    previous disks.
  warning: >-
    Do not run `elasticsearch-node unsafe-bootstrap` while a master's disk may come back: it can lose data. If their
    disks are gone, keep the others and restore a snapshot into a new cluster; it lacks later writes.
es.master.no_seed_hosts:
  text: >-
    A node does not search for the masters. Set its `discovery.seed_hosts` to all masters and restart it, then start the
    masters that are down.
  warning: "Do not run `elasticsearch-node unsafe-bootstrap` while a master's disk may come back: it can lose data."
es.master.voters_not_found:
  text: >-
    The election needs masters that cannot be found. Start the nodes whose IDs are named, with their previous disks, and
    check port 9300.
  warning: "Do not run `elasticsearch-node unsafe-bootstrap` while a master's disk may come back: it can lose data."
es.master.no_election:
  text: >-
    Read `master not discovered` in the masters' logs. Start missing masters with their previous disks, and check
    `discovery.seed_hosts` and port 9300.
  warning: "Do not run `elasticsearch-node unsafe-bootstrap` while a master's disk may come back: it can lose data."
es.master.stale_node:
  text: >-
    If this began when {node} started, stop it: its disk has an old cluster state. Once health is not red, start it with
    an empty `path.data`.
  warning: Keep the old `path.data` until the cluster is green.
es.master.election_fails:
  text: >-
    Enough masters are found, but none wins. Search their logs for slow disks, long garbage collections, broken
    connections and expired certificates.

es.quorum.minimum_too_low:
  text: >-
    Raise `discovery.zen.minimum_master_nodes` to {majority} with `PUT _cluster/settings`, and in elasticsearch.yml of
    all masters.
es.quorum.minimum_too_high:
  text: >-
    Lower `discovery.zen.minimum_master_nodes` to {majority} with `PUT _cluster/settings`, and in elasticsearch.yml of
    all masters.
es.quorum.exclusions:
  text: >-
    If no master is being removed, clear the exclusions with `DELETE
    _cluster/voting_config_exclusions?wait_for_removal=false`.
es.quorum.not_voting:
  text: >-
    If the votes of {nodes:list} are still missing when no voting exclusion is set, compare `node.roles` in
    elasticsearch.yml with the inventory.

es.tasks.master_stuck:
  text: >-
    One task has blocked the queue for {duration:duration}. If that lasts, save `GET _nodes/hot_threads` and restart the
    service of {master} by hand.
  warning: "First start every master-eligible node that is down: without a majority, writes stop."
es.tasks.relocations:
  text: >-
    Relocating shards keep the master busy. Lower `cluster.routing.allocation.node_concurrent_recoveries`, and drain
    fewer nodes at a time.
es.tasks.recoveries:
  text: >-
    Shards are starting, as they do after a restart. Wait, and do not stop another node. If the queue stays long, check
    the master's disk and heap.
es.tasks.failing_shards:
  text: Shards keep failing, which delays all other tasks. Read the master's log for the reason.
es.tasks.mapping_updates:
  text: >-
    Documents add fields faster than the master can apply them. Find the indices in `GET _cluster/pending_tasks`, and
    set `dynamic: false` for them.
es.tasks.index_creation:
  text: Many indices are being created or deleted at once. Use fewer, larger indices, or create them ahead of time.
es.tasks.node_churn:
  text: Nodes keep joining and leaving. Check the network, and search their logs for long garbage collections.
es.tasks.lifecycle:
  text: >-
    Lifecycle policies overload the master. Pause them with `POST _ilm/stop`, and run `POST _ilm/start` when the queue
    is empty.
es.tasks.repeated_updates:
  text: A client keeps changing settings, templates or snapshots. Find the script or agent that does so in a loop.

es.status.gateway:
  text: >-
    Start the missing nodes. If all are up, lower `gateway.expected_data_nodes` and `gateway.recover_after_data_nodes`
    in elasticsearch.yml.
es.status.writes_blocked:
  text: >-
    Writes to {indices:list} fail until more copies are active. To allow them, set `index.write.wait_for_active_shards`
    to 1.
es.status.primaries_starting:
  text: >-
    The primaries are starting on {nodes:list}. Watch `GET _cat/recovery?active_only`. If they stall, check the disk,
    heap and log there.
es.status.unassigned:
  text: Find out which rule keeps the shards unassigned.
  command: [bdops, es, why, "{index}"]
es.status.recovery_retried:
  text: "The recovery of {shard} failed and is being retried: {error}"
es.status.recovering:
  text: >-
    All copies are assigned and recovering. Wait, and do not restart any node. `GET _cat/recovery?active_only` shows the
    progress.

es.decider.reset_setting:
  text: Reset that setting to `null`.
es.decider.inactive_copies:
  text: Get all shard copies assigned first.
  command: [bdops, es, shards, --unassigned]
es.decider.awareness:
  text: Add a node to the zone that has too few, or correct the nodes' attributes.
es.decider.data_tier:
  text: Add a node of that tier, or change the index's `_tier_preference`.
es.decider.disk_threshold:
  text: Free disk space on the target nodes (see ES_DISK).
es.decider.enable:
  text: Once no restart is running, reset that setting to `null`.
es.decider.filter:
  text: If the allocation filter is not intended, reset it to `null`.
es.decider.has_frozen_cache:
  text: Add a node with the `data_frozen` role.
es.decider.load_awareness:
  text: >-
    Bring back the missing nodes, or set `load_awareness.provisioned_capacity` to the number of data nodes that remain.
es.decider.max_retry:
  text: Fix the cause that the target node logs under `failed recovery`, then retry.
  command: [bdops, es, reroute, retry-failed]
es.decider.node_shutdown:
  text: If the node is to stay, remove its shutdown marker with `DELETE _nodes/ID/shutdown`.
es.decider.node_version:
  text: Finish the upgrade. An older node accepts no shard from a newer one.
es.decider.same_shard:
  text: Add a node on another host, or lower `number_of_replicas`.
es.decider.search_replica:
  text: Add a node with the `search` role.
es.decider.shards_limit:
  text: Raise `total_shards_per_node`, or add a node.
es.decider.snapshot_in_progress:
  text: Shards cannot move while a snapshot writes them. Wait for it; `GET _snapshot/_status` shows the progress.
  warning: If you abort the snapshot with `DELETE`, it is lost.

es.unassigned.primaries_throttled:
  text: The primaries start automatically, a few at a time. Wait, and do not restart any node.
es.unassigned.restore_rolls_back:
  text: >-
    To keep recent writes to {indices:list}, restore under another name, allocate the lost shard empty, and reindex with
    `op_type: create`.
  warning: >-
    A restore in place also rolls back the healthy shards. Save the lost shard's files first. Reindexing brings deleted
    documents back.
es.unassigned.disposable_index:
  text: >-
    {indices:list} only held sessions, locks or history. Give up the lost shards with `bdops es reroute allocate-empty
    INDEX SHARD --node NODE`.
  warning: Those sessions, locks and history are lost.
es.unassigned.valid_copy_away:
  text: No node in the cluster has a valid copy. Bring back {nodes:list} with the existing disks.
  warning: "Keep stale copies: they may be all that is left."
es.unassigned.only_stale_copy:
  text: Only a stale copy of {indices:list} exists. Bring back the node or disk that held the valid copy.
  warning: Keep the stale copy. `bdops es reroute allocate-stale` uses it as a last resort, and loses all later writes.
es.unassigned.no_valid_copy:
  text: >-
    No node has a valid copy of {indices:list}. Check whether `path.data` was changed or a disk is not mounted.
    Otherwise restore a snapshot.
  warning: >-
    Keep the damaged files. A snapshot lacks later writes, and `bdops es reroute allocate-empty` loses all documents of
    the shard.
es.unassigned.primaries_away:
  text: Bring back {nodes:list} with the existing disks, which hold the primaries.
  warning: "Do not delete anything. Restore a snapshot only if the disks are gone: it lacks later writes."
es.unassigned.delayed:
  text: If the node stays away, the replicas are rebuilt elsewhere after `index.unassigned.node_left.delayed_timeout`.
es.unassigned.needless_delay:
  text: >-
    Replicas wait for a node although none is missing. Set `index.unassigned.node_left.delayed_timeout` to 0 until they
    are rebuilt.
es.unassigned.dangling_index:
  text: A returning node imported {indices:list}. Delete only indices that had been deleted before.
  warning: If the masters are new, this may be the only copy of the data.
es.unassigned.restore_failed:
  text: The restore of {indices:list} failed and is not retried. Fix the cause, delete the index, and restore it again.
  command: [bdops, es, snapshot, list]
  warning: Keep the index unless a good snapshot of it exists.
es.unassigned.restore_failed_in_part:
  text: >-
    The restore of some shards of {indices:list} failed. Fix the cause, restore under another name, and reindex what is
    missing.
  command: [bdops, es, snapshot, list]
  warning: >-
    The other shards accept writes. Delete the index only if nobody has written to it since the restore, and a good
    snapshot exists.
es.unassigned.corrupt_primary:
  text: >-
    A primary of {indices:list} is corrupt. Restore a snapshot. Without one, stop the node and run `elasticsearch-shard
    remove-corrupted-data`.
  warning: >-
    A snapshot lacks later writes. The tool discards unreadable data: copy the files first, and use it only if no node
    has a valid copy.
es.unassigned.retries_exhausted:
  text: >-
    Elasticsearch stopped retrying {indices:list} at `index.allocation.max_retries`. Fix the cause of the error, such as
    a failing disk, then run `retry-failed`.
  command: [bdops, es, reroute, retry-failed]
es.unassigned.throttled:
  text: >-
    The copies wait for other recoveries. Watch `GET _cat/recovery?active_only`, and do not restart any node: recoveries
    would start over.
es.unassigned.heap_full:
  text: The heap of {nodes:list} is full, so recoveries are rejected. Fix ES_HEAP first.
es.unassigned.recoveries_disabled:
  text: "{setting} is 0, so no recovery starts. Reset it to `null`."
es.unassigned.queue_idle:
  text: The copies wait for their turn, but no recovery is running. Trigger a reroute.
  command: [bdops, es, reroute, retry-failed]
es.unassigned.behind_primaries:
  text: >-
    Primaries have waited {duration:duration} behind {indices:list}. If `GET _cat/recovery` shows no progress, raise
    `node_initial_primaries_recoveries`.
es.unassigned.behind_replicas:
  text: >-
    Replicas have waited {duration:duration}. If `GET _cat/recovery` shows progress, raise
    `indices.recovery.max_bytes_per_sec`. If not, cancel the stalled one.
es.unassigned.behind_relocations:
  text: >-
    The replicas wait behind {count:count relocation}. To let them go first, set `cluster.routing.rebalance.enable` to
    `none` until the cluster is green.
es.unassigned.allocation_disabled:
  text: "`cluster.routing.allocation.enable` is {value}. Once no restart is running, reset it to `null`."
  command: [bdops, doctor, --fix]
es.unassigned.shrink_filter:
  text: >-
    A shrink pins {indices:list} to one node and needs that filter. If it waits for replicas, set
    `index.number_of_replicas` to 0 until it ends.
  warning: The data has only one copy during that time.
es.unassigned.index_filter:
  text: >-
    Too few nodes are allowed to hold {indices:list}, because {filter}. Reset the filter to `null` if it is no longer
    needed, or add matching nodes.
es.unassigned.cluster_filter:
  text: The copies are refused by {settings:list}. If no node is being drained, reset the filter to `null`.
es.unassigned.too_many_replicas:
  text: >-
    There are more copies of {indices:list} than nodes to hold them. Add {role} nodes, or lower {setting} in the index
    and in its template.
es.unassigned.no_data_node:
  text: The cluster has no data node. Give a node the `data` role.
es.unassigned.no_frozen_tier:
  text: The partially mounted index {index} needs a frozen node. Add one, or mount the index fully.
es.unassigned.no_tier:
  text: No node belongs to {tiers:list}, which {index} prefers. Add one, or name another tier in `_tier_preference`.
es.unassigned.rebalance_deadlock:
  text: >-
    `total_shards_per_node` of {indices:list} requires other shards to move first. Raise it by one, or set
    `allow_rebalance` to `always`.
es.unassigned.not_retried:
  text: A node could accept the copies now, but the master has not tried again.
  command: [bdops, es, reroute, retry-failed]
es.unassigned.waiting_for_primary:
  text: The replicas wait for their primaries to start (see ES_STATUS).
es.unassigned.disk_watermark:
  text: Free disk space on {nodes:list}, which is over a watermark (see ES_DISK).
es.unassigned.resize_source:
  text: >-
    The target of a shrink, split or clone only starts where its source's primaries run. Get the source index green
    first.
  warning: Keep the source index.
es.unassigned.no_shared_cache:
  text: >-
    Set `xpack.searchable.snapshot.shared_cache.size` in elasticsearch.yml of {nodes:list}, and restart one node at a
    time.
es.unassigned.license:
  text: Searchable snapshots need a license that includes them (see ES_LICENSE).
es.unassigned.repository_missing:
  text: Register the repository again, under the name that the index was mounted from.

es.awareness.attribute_missing:
  text: Allocation awareness needs node.attr.{attribute}. Set it on {nodes:list}.
es.awareness.forced_zone_empty:
  text: >-
    No data node has {attribute} {zones:list}. Start one, or remove the value from
    cluster.routing.allocation.awareness.force.{attribute}.values.
es.awareness.too_few_nodes:
  text: Allocation awareness allows no further copy. Add nodes to the smallest zone, or lower the number of replicas.
es.awareness.auto_expand:
  text: >-
    The replicas of {indices:list} follow the number of nodes and ignore zones. Limit `index.auto_expand_replicas`, for
    example to `0-2`.
es.awareness.unusable_zone:
  text: >-
    Awareness counts {attribute} {zones:list}, where {indices:list} is allowed on no node. Add an eligible node there,
    or lower the replicas.
es.awareness.filter_conflict:
  text: >-
    A filter or tier confines {index} to one {attribute}, but awareness needs several. Unless {attribute} names racks or
    zones, remove it from awareness.

es.shard_failure.data_path_changed:
  text: >-
    Files under `path.data` changed while the node ran, as can happen on a shared file system. Find the cause, then use
    `bdops es restart NODE`.
es.shard_failure.locked_by_other_process:
  text: Another process holds the shard's files. Find a second node on the same `path.data` with `lsof`, and stop it.
  warning: Do not delete lock files.
es.shard_failure.resize_source:
  text: >-
    The node lacks shards of the source of a shrink, split or clone. For a shrink, pin the source to one node and wait
    until it has every shard.
  warning: Keep the source index. If it was deleted, only a snapshot has the data.
es.shard_failure.stale_checkpoint:
  text: >-
    Each retry fails on the copy's old files, a bug that newer OpenSearch versions fix. Lower `index.number_of_replicas`
    by one for a minute.
es.shard_failure.inconsistent_field:
  text: >-
    This version misreads a field of older indices. Do not upgrade more nodes to it; use the next patch release, and
    roll over to a new index.
es.shard_failure.closed_before_flush:
  text: >-
    The index was closed before it was flushed, and nothing is lost. Open it, and close it again when the cluster is
    green.
es.shard_failure.disk_full:
  text: The node's disk was full at the time. Free space if ES_DISK still reports it.
es.shard_failure.heap_full:
  text: The target node was short of heap (see ES_HEAP).
es.shard_failure.host_file_limit:
  text: >-
    The target node's host has reached its limit of open files. Find the process that holds them, or raise
    `fs.file-max`.
es.shard_failure.process_file_limit:
  text: The node has reached its limit of open files. Raise `LimitNOFILE` of the service and restart it.
es.shard_failure.disk_error:
  text: The node's disk is failing (see `dmesg`). Drain the node, and restore unreadable shards from a snapshot.
  warning: Keep the disk until it holds no shard and the cluster is not red.
es.shard_failure.analyzer_file:
  text: A file that an analyzer reads is missing on a node. Put it in the same place in every node's `config` directory.
es.shard_failure.plugin_missing:
  text: >-
    A plugin is missing on the node. Compare the nodes with `GET _cat/plugins`, install the plugin, and restart that
    node.
es.shard_failure.permission_denied:
  text: >-
    Files under `path.data` belong to another user, as after a start as root. Give them to the service's user with
    `chown -R`.
es.shard_failure.document_limit:
  text: >-
    A shard has reached 2,147,483,519 documents, including deleted ones. Roll over to a new index, or split this one.
es.shard_failure.index_too_old:
  text: >-
    The index was created by a version that is too old. Restore it into a cluster of the previous version, and reindex
    it there.
es.shard_failure.snapshot_missing:
  text: The index's snapshot is gone, or its repository is not registered under the same name.
es.shard_failure.files_missing:
  text: Files of the replica are missing from the node's disk. Check whether the disk is mounted.
es.shard_failure.primary_files_missing:
  text: Files of the primary are missing from the node's disk. Bring back the disk that held them.
  warning: "Restore a snapshot only if that disk is gone: it lacks later writes."
es.shard_failure.translog_closed:
  text: >-
    A copy closed its translog, as after a full or failing disk. Fix the primary's disk. If it goes on, close and reopen
    the index, which is an outage.
  warning: Do not delete translog files.
es.shard_failure.recovery_timeout:
  text: >-
    The recovery received nothing for half an hour. Check for firewalls that drop idle connections, and check both
    nodes' disks and heap.
es.shard_failure.connection_lost:
  text: The connection between two nodes broke during the recovery. Check the network and the load of both.
es.shard_failure.lock_stuck:
  text: The node cannot close its old copy of the shard. Restart it with `bdops es restart NODE`.
es.shard_failure.lock_busy:
  text: The node had not yet released its old copy of the shard. Nothing needs to be repaired.
es.shard_failure.restore_leftovers:
  text: An earlier attempt failed and left files behind. The first failure in that node's log names the cause.
es.shard_failure.snapshot_corrupt:
  text: The snapshot is corrupt. Use an older one.
  command: [bdops, es, snapshot, list]
es.shard_failure.snapshot_file_missing:
  text: >-
    A file of the snapshot is missing. If `POST _snapshot/REPOSITORY/_verify` passes on all nodes, restore another
    snapshot.

es.shard_limit.after_drain:
  text: >-
    Without {nodes:list}, only {limit} shards are allowed and {used} exist, so no index can be created. Delete old
    indices or raise `cluster.max_shards_per_node`.
  warning: Deleted data is lost unless a snapshot has it.
es.shard_limit.heap_full:
  text: "Do not raise the limit: the heap of {nodes:list} is already full."
es.shard_limit.raise:
  text: To create indices again now, raise {setting} to a little more than {minimum} with `PUT _cluster/settings`.
es.shard_limit.reduce:
  text: Delete old indices that nobody needs, and give new indices fewer shards.
  command: [bdops, es, indices, list]
  warning: Deleted data is lost unless a snapshot has it.
es.shard_limit.small_shards:
  text: "{count} shards are smaller than 1 GiB. Most belong to {patterns:list}."
es.shard_limit.future_indices:
  text: >-
    Indices are named after future days, so a client has a wrong clock: {indices:list}. Retention by name skips them;
    reindex and delete them.
  warning: Documents that you do not reindex are lost.

es.skew.awareness_violated:
  text: >-
    Find the rule that holds a copy with `GET _cluster/allocation/explain`. If there is none, set the awareness
    attributes with `PUT _cluster/settings`.
es.skew.blocked:
  text: "The balancer cannot even out {node}: {reason}."
  command: [bdops, es, why-uneven]

es.recovery.stalled:
  text: >-
    Check again in a minute. If there is still no progress, and `indices.recovery.max_bytes_per_sec` is not very low,
    cancel the recovery.
  command: [bdops, es, reroute, cancel, "{index}", "{shard}", --node, "{node}"]
es.recovery.unknown:
  text: A node that receives a shard may be hanging.
  command: [bdops, es, nodes]
es.recovery.stalled_moves:
  text: "Stalled relocations keep others waiting: {moves:list} (see ES_RECOVERY_STALLED)."
es.recovery.rate_too_low:
  text: "`indices.recovery.max_bytes_per_sec` limits each node to {rate:size}/s. Raise it, or reset it to `null`."

es.disk.single_path_full:
  text: >-
    {paths:list} is full while its node has space on other paths. Remove logs and heap dumps there, or move shards to
    another node.
  warning: >-
    Do not delete files under `path.data`, including the `translog`. Remove a disk from `path.data` only when it holds
    no shard.
es.disk.idle_paths:
  text: >-
    Some data paths on {nodes:list} are almost empty, because shards never move between paths. Drain and undrain the
    node, or use one volume.
  warning: Change `path.data` only when the node holds no shard.
es.disk.thresholds_disabled:
  text: >-
    Reset `cluster.routing.allocation.disk.threshold_enabled` to `null`, unless all disks are monitored in another way.
es.disk.node_not_joined:
  text: >-
    No shard can leave {nodes:list} while it is outside the cluster. Move logs and heap dumps away, or enlarge the disk.
  warning: Do not delete files under `path.data`, including the `translog`.
es.disk.no_data_role:
  text: "{nodes:list} holds no shards. Find logs and heap dumps with `du`, and remove them."
  warning: Do not delete files under `path.data`, including the `translog`.
es.disk.snapshot_cache:
  text: >-
    The searchable snapshot cache fills {nodes:list}. Lower `xpack.searchable.snapshot.shared_cache.size` (OpenSearch:
    `node.search.cache.size`) and restart.
es.disk.large_disks:
  text: >-
    At least 200 GiB are free on every disk. Set the low, high and flood stage watermarks to `200gb`, `150gb` and
    `100gb` in one request.
es.disk.little_data:
  text: >-
    The shards are small compared with the free space. Set the low, high and flood stage watermarks to `20gb`, `15gb`
    and `10gb` in one request.
es.disk.other_files:
  text: >-
    Shards are only {shards:size} of the {used:size} used on {node}. Find logs and heap dumps with `du`, and deleted
    open files with `lsof +L1`.
  warning: Do not delete files under `path.data`, including the `translog`.
es.disk.translog:
  text: Translogs grow while replicas are unassigned, and shrink once the replicas are back (see ES_UNASSIGNED_SHARDS).
  warning: Do not delete a `translog` directory.
es.disk.incoming_moves:
  text: Running relocations will fill {nodes:list} beyond the high watermark. Free space there, or cancel some of them.
  command: [bdops, es, reroute, cancel, "{index}", "{shard}", --node, "{node}"]
es.disk.high_concurrency:
  text: "{setting} is {value}. Lower it to 2 first, or cancelled relocations start again."
es.disk.outgoing_moves:
  text: Space is being freed by {count:count relocation}. To speed that up, raise `indices.recovery.max_bytes_per_sec`.
es.disk.largest_indices:
  text: "Delete whole indices that nobody needs, or lower `number_of_replicas`. The largest here: {indices:list}."
  command: [bdops, es, indices, list]
  warning: >-
    Deleted data is lost unless a snapshot has it. Keep at least one replica. Do not delete files under `path.data`,
    including the `translog`.
es.disk.delete_indices:
  text: >-
    Delete whole indices that nobody needs, or lower `number_of_replicas`. Deleting documents frees no space at first.
  command: [bdops, es, indices, list]
  warning: >-
    Deleted data is lost unless a snapshot has it. Keep at least one replica. Do not delete files under `path.data`,
    including the `translog`.
es.disk.deleted_documents:
  text: >-
    {share:.0%} of the documents of {index} are deleted. Free their space with `_forcemerge?only_expunge_deletes=true`,
    at a quiet time and with 20 GiB free.
es.disk.policies_paused:
  text: Do not wait for lifecycle policies. OpenSearch runs none while the cluster is red.
es.disk.add_capacity:
  text: No other node is known to have free space. Add nodes or larger disks.
es.disk.allocation_disabled:
  text: >-
    Space is free on {nodes:list}, but `cluster.routing.allocation.enable` is {value}. Once no restart is running, reset
    it to `null`.
es.disk.moves_blocked:
  text: Space is free on {nodes:list}, but the {decider} decider keeps shards from moving there.
  command: [bdops, es, why-uneven]
es.disk.space_elsewhere:
  text: Space is free on {nodes:list}. Above the high watermark, shards move there automatically.

es.heap.field_data:
  text: >-
    Free it for now with `POST _cache/clear?fielddata=true`. Sort and aggregate on `keyword` fields, never on `_id` or
    text fields.
es.heap.past_rejections:
  text: The parent circuit breaker of {nodes:list} has rejected requests at some time since the node started.
es.heap.uncollected_garbage:
  text: >-
    Versions before 7.9 reject requests because of uncollected garbage. Upgrade to 7.17. Until then, use the G1 settings
    of the shipped `jvm.options`.
es.heap.compressed_oops:
  text: >-
    A heap of {heap:size} holds less than 30 GiB would, because Java cannot compress pointers. Set `-Xms30g` and
    `-Xmx30g`, and restart one node at a time.
es.heap.too_many_shards:
  text: "{node} holds {shards} shards, more than 20 per GiB of heap. Delete old indices or use fewer shards."
  command: [bdops, es, indices, list]
  warning: Deleted data is lost unless a snapshot has it.
  source: Elasticsearch Guide, "Size your shards"
es.heap.too_small:
  text: >-
    A heap of {heap:size} is small for a data node. Set `-Xms` and `-Xmx` to half of the memory, at most 30 GiB, and
    restart one node at a time.
es.heap.untracked:
  text: >-
    No circuit breaker accounts for the usage. Try `POST _cache/clear?fielddata=true`. If the heap stays full, restart
    one node at a time.

es.queues.indexing_pressure:
  text: Send smaller bulk requests (5 to 15 MB) and fewer at once. The limit is a tenth of the heap.
  warning: Clients must retry requests that are rejected with 429.

es.open_files.leak:
  text: >-
    {nodes:list} may be leaking file descriptors: other nodes need far fewer per shard. See what is open with `ls -l
    /proc/PID/fd`.
es.open_files.many_per_shard:
  text: >-
    More than 200 files per shard are open on {nodes:list}. See whether they are sockets, segments or translogs with `ls
    -l /proc/PID/fd`.

es.contexts.scroll:
  text: Find and stop the client that does not close its scrolls. `DELETE _search/scroll/_all` closes all of them.
  warning: That also ends running exports.
es.contexts.point_in_time:
  text: >-
    Find and stop the client that does not close its points in time. `DELETE _search/point_in_time/_all` closes all of
    them.
  warning: That also ends running exports.

es.hot_spot.busy:
  text: >-
    The load of {nodes:list} is below the threshold, but much higher than on similar nodes. If that lasts, read `GET
    _nodes/hot_threads`.
es.hot_spot.concentrated_index:
  text: >-
    {node} holds {count} of the {total} shards of {index}. Move some with `bdops es reroute move`, and set
    `total_shards_per_node` to {limit} in the template.

es.conflict.small_tier:
  text: >-
    The tier has too few nodes for all copies. Add a node, or lower `number_of_replicas`. Do not change
    `_tier_preference`, or all shards move.
es.conflict.targets_full:
  text: Free disk space on the nodes that the indices require, or add such a node.
es.conflict.no_matching_node:
  text: >-
    No node meets all requirements of these indices. Add one, or change the named filter. If a policy set it, see
    ES_LIFECYCLE first.
es.conflict.shrink:
  text: >-
    A shrink may be gathering {indices:list} on one node. Do not restart nodes until it ends. Reset the filter only if
    the shrink was abandoned.

es.excludes.eck:
  text: >-
    ECK manages the exclusions and may overwrite them. Lower the nodeSet's `count`, or pause ECK with the annotation
    `eck.k8s.elastic.co/managed=false`.
es.excludes.last_copy_on_disk:
  text: >-
    The last copy of {shards:list} may be on disk there, and does not move. Open closed indices, and use `bdops es why
    INDEX` for the others.
  warning: Keep the disks of {nodes:list}.
es.excludes.overwritten:
  text: If a script or a Kubernetes operator also sets the exclusion, pause it.
es.excludes.invalid_marker:
  text: >-
    Remove the marker with `DELETE _nodes/{id:quote}/shutdown`. If it is still needed, set it again with the ID from
    `GET _cat/nodes?full_id&h=name,id`.
es.excludes.last_of_tier:
  text: No node of {tiers:list} would remain. Add one, or give its indices another tier in `_tier_preference`.
es.excludes.too_few_nodes:
  text: >-
    {index} has {copies} copies of each shard, but only {nodes:count data node} would remain. Add a node, or lower its
    `number_of_replicas`.
es.excludes.drain_blocked:
  text: >-
    The drain of {nodes:list} cannot finish. To keep the nodes instead, reset the filter to `null` or remove the
    shutdown marker.
es.excludes.draining:
  text: >-
    A drain is running, with {count:count relocation} in progress. To speed it up, raise
    `indices.recovery.max_bytes_per_sec`.
  warning: Do not stop a node before it is empty.
es.excludes.ignored:
  text: >-
    Shards are moving to excluded nodes. If these moves began after the exclusion, reset all exclusions to `null` and
    set them again in one request.
  source: Elasticsearch issue 55815
es.excludes.not_moving:
  text: No shard is leaving the excluded nodes. If that lasts for minutes, retry the relocations that failed too often.
  command: [bdops, es, reroute, retry-failed]

es.blocks.knn_breaker:
  text: >-
    Find the full node with `GET _plugins/_knn/stats`. Delete unneeded vector indices, add nodes, or raise
    `knn.memory.circuit_breaker.limit`.
  warning: Deleted data is lost unless a snapshot has it.
es.blocks.disk_full:
  text: Free disk space on {nodes:list} (see ES_DISK). Current versions remove the block below the high watermark.
es.blocks.remove_create_index:
  text: The disks have free space again. Reset `cluster.blocks.create_index` to `null` with `PUT _cluster/settings`.
es.blocks.remove_flood_block:
  text: >-
    The disks have free space again. Reset `index.blocks.read_only_allow_delete` to `null` with `PUT INDEX/_settings`.
es.blocks.write_block:
  text: >-
    If the index needs writes, and no disk is full and no shrink, split or clone is running, reset `index.blocks.write`
    to `null`. Otherwise mute this finding.
es.blocks.set_manually:
  text: A person or a policy set this block, not a full disk. Find out why, then reset the named setting to `null`.
es.blocks.remove_first:
  text: Reset {block} first, in a request of its own, because it forbids other changes.

es.followers.resume:
  text: Unless it was paused on purpose, send `POST INDEX/_ccr/pause_follow` and then `POST INDEX/_ccr/resume_follow`.
  warning: >-
    After 12 hours the follower may have to be recreated, which loses data that only it holds. Delete it only if the
    leader is intact.
es.followers.resume_opensearch:
  text: Unless it was paused on purpose, send `POST _plugins/_replication/INDEX/_resume` with an empty JSON object.
  warning: >-
    After 12 hours the follower may have to be recreated, which loses data that only it holds. Delete it only if the
    leader is intact.
es.followers.leader_deleted:
  text: >-
    The leader index no longer exists. If it was deleted on purpose, pause, close, unfollow and reopen the follower. It
    keeps its data.
es.followers.leader_deleted_opensearch:
  text: >-
    The leader index no longer exists. If it was deleted on purpose, send `POST _plugins/_replication/INDEX/_stop`. The
    follower keeps its data.

es.certificates.unread:
  text: "These ports showed no certificate, so its expiry is unknown: {ports:list}."

es.versions.finish_upgrade:
  text: Finish the upgrade with {nodes:list}. Until then, shards cannot move from newer nodes to older ones.
  warning: Do not downgrade a node.
es.versions.not_joined:
  text: "The upgraded nodes have not joined the cluster: {nodes:list}. If that lasts, read their logs."
  warning: Do not stop another node yet.
es.versions.major_upgrade:
  text: >-
    A new major version only joins the last minor version before it (7.17, 8.19, OpenSearch 2.19). Upgrade the other
    nodes to that one first.
es.versions.archived_settings:
  text: Remove the archived settings. They have no effect, and they block rolling restarts.
  command: [bdops, doctor, --fix]
es.versions.archived_and_read_only:
  text: >-
    The cluster is also read-only. Reset `archived.*` and the `cluster.blocks.read_only` settings to `null` in one `PUT
    _cluster/settings` request.
es.versions.old_indices:
  text: "Version {next} will not start with these old indices: {indices:list}. Reindex them before that upgrade."

es.lifecycle.ism_disabled:
  text: Unless a restore or upgrade needs ISM to be disabled, reset the setting to `null` with `PUT _cluster/settings`.
es.lifecycle.stopped:
  text: Unless a restore or upgrade needs {service} to be stopped, start it with `POST _{api:quote}/start`.
es.lifecycle.graylog_deflector:
  text: >-
    Stop Graylog, reindex the deflector index into the newest index of its set, delete it, and start Graylog's leader,
    which creates the alias.
  warning: Delete the index only after all its documents have been copied.
es.lifecycle.unmanaged:
  text: "These older indices have no lifecycle policy and are never deleted: {indices:list}."
es.lifecycle.retention_due:
  text: >-
    There are more snapshots than {policies:list} should keep. They are deleted at the next `slm.retention_schedule`, by
    default once a day.
es.lifecycle.write_index:
  text: >-
    The policy cannot delete the write index of a data stream. Roll it over with `POST DATA_STREAM/_rollover`, and add a
    `rollover` action to the policy.
  warning: The policy then deletes the index with its documents.
es.lifecycle.copy_alias:
  text: >-
    The rollover succeeded, so do not repeat it. Only the aliases were not copied. If there are none, remove
    `copy_alias` from the policy.
es.lifecycle.rollover_alias:
  text: >-
    Make the newest index the write index of the policy's alias (`is_write_index`). On a finished index, set
    `index.lifecycle.indexing_complete`.
es.lifecycle.rollover_alias_ism:
  text: >-
    Make the newest index the write index of the alias in its `rollover_alias` setting. On a finished index, set
    `rollover_skip`.
es.lifecycle.index_name:
  text: >-
    Only an index whose name ends in a number, such as `logs-000001`, can be rolled over. Put such an index behind the
    alias.
es.lifecycle.shard_limit:
  text: The cluster has reached its shard limit (see ES_SHARD_LIMIT).
es.lifecycle.index_blocked:
  text: The index is blocked (see ES_READ_ONLY_BLOCK and ES_DISK).
es.lifecycle.policy_deleted:
  text: The index's policy was deleted. Recreate it, or detach the index with `POST INDEX/_ilm/remove`.
es.lifecycle.target_exists:
  text: The target index exists from an earlier attempt. Delete it.
  warning: Make sure that it is empty first.
es.lifecycle.action_timeout:
  text: >-
    The action exceeded its `timeout`. If `GET _cat/tasks` shows that it still runs, let it finish. Raise the timeout in
    the policy.
es.lifecycle.snapshot_failed:
  text: The policy cannot take or find its snapshot (see ES_BACKUP_FAILED).
es.lifecycle.license:
  text: The license does not include what the policy needs (see ES_LICENSE).
es.lifecycle.overloaded:
  text: The master or a node was overloaded (see ES_PENDING_TASKS and ES_HEAP).
es.lifecycle.retry:
  text: After you fix the error, retry the step with `POST INDEX/_ilm/retry`.
es.lifecycle.retry_ism:
  text: After you fix the error, retry the step with `POST _plugins/_ism/retry/INDEX`.
es.lifecycle.repository_missing:
  text: >-
    The repository of the policy {policy} is missing, which can stop retention for all policies. Register it again, or
    delete the policy.
  warning: >-
    All overdue snapshots are then deleted at the next retention run. Take a snapshot first, unless ES_BACKUP_AGE is OK.
es.lifecycle.snapshot_management:
  text: >-
    Search the nodes' logs for `snapshotmanagement`, and check that the policy's creator still has the permissions.
    Until then, take snapshots by hand.
  command: [bdops, es, snapshot, create]
es.lifecycle.retention_stalled:
  text: >-
    Run `POST _slm/_execute_retention` while no snapshot is running. If that works, change `slm.retention_schedule`. If
    not, read the master's log.
  warning: Data that only the old snapshots hold is lost. Take a snapshot first, unless ES_BACKUP_AGE is OK.
es.lifecycle.rollover_overdue:
  text: >-
    The rollover of {index} is overdue. If its policy no longer has a `rollover` action, restore that, or roll over by
    hand and use `POST _ilm/move/INDEX`.
  warning: "Read the policy first: its next phase may delete the index."
es.lifecycle.ism_not_running:
  text: >-
    OpenSearch runs no policies while the cluster is red or has mixed versions. If neither applies, remove the policy
    from the index and add it again.
es.lifecycle.shrunk_index_missing:
  text: >-
    The shrunken copy of {index} does not exist. Move the index back to the `shrink` step with `POST _ilm/move/INDEX`.
es.lifecycle.waiting_for_snapshot:
  text: >-
    The indices wait for a successful snapshot of the named policy. Take one now with `POST _slm/policy/NAME/_execute`.
es.lifecycle.allocation_blocked:
  text: The {decider} decider keeps {index} off the nodes that its policy requires.
es.lifecycle.other_shrink_node:
  text: >-
    Set `index.routing.allocation.require._id` to another node that can hold all its shards. Do not reset it to `null`,
    which fails the shrink.
es.lifecycle.waiting_for_allocation:
  text: >-
    The shards of {index} cannot reach the nodes that the policy requires. Check that the next tier has nodes with free
    space.
es.lifecycle.waiting_for_merge:
  text: >-
    Wait while `GET _cat/tasks?actions=*forcemerge*` shows merges. If none runs, force merge {index} again; it needs up
    to three times the shard's size.
es.lifecycle.waiting:
  text: "`GET {index:quote}/_ilm/explain` shows what the index waits for. The master's log may say why."

es.backup.no_repository:
  text: Register a repository on shared storage with `bdops es repository register`, then take a snapshot.
es.backup.not_registered:
  text: Register {repository} with `bdops es repository register`, or correct `snapshot_repositories` in the inventory.
es.backup.running:
  text: A snapshot is running. Wait for it to finish.
es.backup.running_too_long:
  text: Do not wait for {snapshot}. It may be stuck and block other snapshots (see ES_SNAPSHOT_RUNNING).
es.backup.unreadable:
  text: A repository cannot be read, so its snapshots are unknown (see ES_BACKUP_FAILED).
es.backup.empty_repository:
  text: >-
    {repository} lists no snapshots. If it is new, take one. If not, check its location, or unregister it and register
    it again to reread its files.
es.backup.newest_failed:
  text: The newest snapshot failed, and the next may fail too (see ES_BACKUP_FAILED).
es.backup.mounted_snapshot_deleted:
  text: Reindex the data that is still readable into a new index, or restore it from another snapshot.
  warning: Do not stop the nodes that hold these indices before that.
es.backup.mounted_indices:
  text: >-
    Snapshots hold no data of mounted indices: {indices:list}. The snapshots that they are mounted from are their only
    copy.
es.backup.indices_failed:
  text: "{indices:list} failed in the last snapshot. Fix the cause (see ES_BACKUP_FAILED), then take a new snapshot."
  command: [bdops, es, snapshot, create]
es.backup.other_data:
  text: >-
    The cluster has none of the indices of {snapshot}. Unless they were deleted, check the nodes' `path.data`, and that
    the repository is this cluster's.
es.backup.may_be_intact:
  text: A snapshot is unreadable because nodes cannot use the repository. Fix the access first.
  warning: "Do not delete the snapshot: it may be intact."
es.backup.shared_location:
  text: Keep one of the repositories, and unregister the other with `DELETE _snapshot/NAME`, which deletes no snapshot.
es.backup.unreadable_snapshot:
  text: >-
    Query the snapshot again. If its files are damaged every time while other snapshots are readable, delete it, and
    find out what else writes there.
  warning: Data that no other snapshot holds is lost with it.
es.backup.verify_repository:
  text: Find out which nodes cannot reach the repository with `POST _snapshot/{repository:quote}/_verify`.
es.backup.restore_test_failed:
  text: Take a new snapshot, and test it.
  command: [bdops, es, snapshot, drill]
es.backup.unknown_failure:
  text: >-
    Read the logs of the nodes that `GET _snapshot/REPOSITORY/SNAPSHOT` names, and take another snapshot. If it fails
    too, try a new, empty repository.
  warning: Do not delete files in the old repository.
es.backup.repeated_failure:
  text: >-
    {indices:list} also failed in the previous snapshot. Read the nodes' logs, and try a new, empty repository to rule
    out the old one.
  warning: Do not delete files in the old repository.
es.backup.locked_by_snapshot:
  text: >-
    {repository} cannot be changed while {snapshot} runs. If it is stuck, bring the storage back under its old name and
    abort the snapshot.
  warning: >-
    If you must restart nodes, restart one at a time, and only if `bdops es can-stop` objects to nothing but this
    snapshot.
es.backup.locked_by_deletion:
  text: "{repository} cannot be changed while a deletion runs in it. Bring the storage back under its old name first."

es.snapshot.large_deletion:
  text: >-
    A deletion of this size takes days, and restarts with the master. Let it run, and take new snapshots in another
    repository until it ends.
es.snapshot.deletion_stuck:
  text: >-
    New snapshots wait for the deletion. If files are still being deleted, wait. If not, restart the master; the next
    one resumes the deletion.
es.snapshot.waiting_for_relocation:
  text: The snapshot waits for shards that are relocating or recovering. Wait, and do not abort it.
es.snapshot.stuck:
  text: >-
    If `GET _snapshot/_status` shows no progress, abort the snapshot with `DELETE`. If that hangs, restart the nodes
    that it waits for, one at a time.
  warning: This snapshot is lost. Older ones are kept.
es.snapshot.not_finalized:
  text: >-
    All shards are written, but the master does not finish the snapshot. Abort it with `DELETE`. If that hangs, restart
    the master.
  warning: This snapshot is lost. Older ones are kept.
es.snapshot.full_restart:
  text: If the snapshot still remains, only a full cluster restart removes it in Elasticsearch 5 and 6.
  warning: That is an outage.

es.repository.client_shut_down:
  text: >-
    A node's S3 client has shut down, a bug of some versions with IRSA. Run a rolling restart, and upgrade if it happens
    again.
  command: [bdops, es, restart]
es.repository.archived_objects:
  text: >-
    A lifecycle rule of the bucket moved repository files to Glacier. Remove the rule and restore the objects. Until
    then, use another repository.
es.repository.object_lock:
  text: >-
    The bucket uses Object Lock, but a repository must replace and delete its files. Register a repository in a bucket
    without it.
es.repository.kms_key:
  text: The bucket's KMS key cannot be used. Enable it, and grant the nodes `kms:GenerateDataKey` and `kms:Decrypt`.
  warning: "Keep that key: no snapshot can be read without it."
es.repository.encryption:
  text: >-
    The storage cannot encrypt as the repository requests. Set up its keys, or disable `server_side_encryption` in the
    repository's settings.
es.repository.explicit_deny:
  text: >-
    A policy explicitly denies the request. Read its `Deny` statements: they may require encryption or a VPC endpoint.
es.repository.not_a_bucket:
  text: >-
    The response is not a bucket listing. `bucket` must be the bare name, a directory belongs in `base_path`, and
    `endpoint` must not include the bucket.
es.repository.fips_truststore:
  text: >-
    In FIPS mode, set `gcs.client.NAME.truststore.path` and its password on all nodes, then restart one node at a time.
es.repository.plugin_missing:
  text: The plugin for this repository type is missing. Install it on all nodes, and restart one node at a time.
es.repository.path_repo:
  text: Set `path.repo` to the shared directory on all master and data nodes, and restart one node at a time.
es.repository.busy:
  text: >-
    Another snapshot, cleanup or deletion was running. Take a new snapshot when it ends, and keep the schedules apart.
  command: [bdops, es, snapshot, create]
es.repository.other_writer:
  text: >-
    Stop whatever else writes to the repository; other clusters must use `readonly=true`. Then register it again with
    the same settings.
es.repository.full:
  text: >-
    The repository's file system is full. Enlarge it or remove other files, because deleting a snapshot also needs
    space. Then prune old snapshots.
  warning: Data that only the pruned snapshots hold is lost.
es.repository.bucket_permissions:
  text: >-
    The account must be allowed to list the bucket, and to read, write and delete its objects. In S3, grant both the
    bucket and `BUCKET/*`.
es.repository.unknown_host:
  text: The storage's name does not resolve. Check the repository's account and endpoint, and the nodes' DNS.
es.repository.unknown_client:
  text: >-
    No node knows the repository's `client`. Add its credentials to every node's keystore, then send `POST
    _nodes/reload_secure_settings`.
es.repository.clock_skew:
  text: The storage rejects a node because its clock is wrong. Run `chronyc tracking` on each host.
es.repository.wrong_region:
  text: >-
    The bucket is in another region. Set `s3.client.default.region` and `endpoint` on all nodes, and restart one node at
    a time.
es.repository.untrusted_certificate:
  text: >-
    The nodes do not trust the storage's certificate. Add its CA to their Java truststore, again after each upgrade, and
    restart one node at a time.
es.repository.slow_storage:
  text: >-
    The storage was slow or unreachable. Take another snapshot. If it keeps failing, lower `max_snapshot_bytes_per_sec`
    and check the network.
  command: [bdops, es, snapshot, create]
es.repository.permission_denied:
  text: >-
    Some nodes cannot write to the repository. Check that it is mounted there, and that all nodes use the same user ID
    or credentials.
  command: [bdops, es, snapshot, verify]
  warning: Do not change the owner of a directory that is not mounted.
es.repository.mount_lost:
  text: >-
    A node has lost the shared directory. Check the file server, mount the directory again, and take another snapshot.
  command: [bdops, es, snapshot, verify]
es.repository.wrong_credentials:
  text: >-
    The keystores have wrong or no credentials for the bucket. Add them on all nodes, then send `POST
    _nodes/reload_secure_settings`.
es.repository.expired_credentials:
  text: >-
    The storage no longer accepts the credentials. Put new ones in every node's keystore, then send `POST
    _nodes/reload_secure_settings`.
es.repository.no_such_bucket:
  text: The bucket is gone, or the repository names the wrong one. Correct it with `PUT _snapshot/NAME`.
es.repository.no_such_index:
  text: >-
    The policy names an index that does not exist. Correct its `indices`, or set `ignore_unavailable: true` in its
    `config`.
es.repository.not_mounted:
  text: >-
    Check that the shared directory is mounted on all nodes. If it is, something deletes repository files: stop that,
    and use a new, empty repository.
es.repository.files_deleted:
  text: >-
    Repository files are gone. Find what deletes them, such as a lifecycle rule of the bucket. Then take a snapshot in a
    new, empty repository.
es.repository.truncated_file:
  text: >-
    A repository file is empty or truncated, as after a full disk. Check the storage, then take a snapshot in a new,
    empty repository.
  warning: Do not delete files in the old repository.
es.repository.corrupt:
  text: >-
    The repository is corrupt, as when two clusters write to it. Make other clusters use `readonly=true`, and take a
    snapshot in a new, empty repository.
  warning: Do not delete files in the old repository.
es.repository.corrupt_file:
  text: >-
    A file is corrupt. If it is under a node's `path.data`, check that disk. If it is in the repository, take a snapshot
    in a new, empty one.
  warning: Keep the older snapshots, which may have to replace the shard. Do not delete files in the old repository.
es.repository.node_left:
  text: A node stopped before it had written its shards. Take another snapshot once it is back.
  command: [bdops, es, snapshot, create]
es.repository.aborted:
  text: The snapshot was aborted or deleted while it ran. Take another one.
  command: [bdops, es, snapshot, create]
es.repository.primaries_unassigned:
  text: Some primaries were unassigned (see ES_STATUS). Take another snapshot once they are active.
  command: [bdops, es, snapshot, create]
es.repository.not_shared:
  text: >-
    Not all nodes see the same location. Mount the shared directory on all master and data nodes, inside `path.repo` and
    writable.
es.repository.mount_options:
  text: A node keeps files open in the shared directory, or sees changes late. Use the same mount options on all nodes.
es.repository.missing:
  text: >-
    If `GET _snapshot` does not list the repository, register it. If it does, fix `failed to create repository` in the
    logs and restart those nodes.
