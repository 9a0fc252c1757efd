zk.server.down:
  text: "Start {servers:list}, after you have found the cause of the stop in the log."
  command: [bdops, logs, "{instance}"]
  warning: Do not stop another server.
zk.server.hung:
  text: "Check the host of {server} for swapping, a stopped process or a dead disk. Then kill the process and start it again."
  command: [bdops, logs, "{instance}"]
zk.server.overloaded:
  text: "{servers:list} may be overloaded. Check their client counts, garbage collection, swap and disks before you restart them one at a time."
  warning: A restart does not help against overload. Stop the clients, and start them again a few at a time.
  source: ZOOKEEPER-801
zk.server.no_pod:
  text: "Check that the pods run. If none becomes ready, set `publishNotReadyAddresses: true` in their headless Service."
  command: [kubectl, get, pods]
zk.server.client_port_closed:
  text: "The process runs on {servers:list}, but its client port is closed. Check `clientPort`, `clientPortAddress`, the inventory and firewalls."
zk.server.none_serving:
  text: No server is serving. Fix that first.
  command: [bdops, docs, ZK_SERVER_DOWN]
zk.server.not_joining:
  text: The servers run but have found no quorum. If that lasts a minute, look for `Cannot open channel` in their logs and compare their members.
  command: [bdops, zk, config]
zk.server.empty_leader:
  text: The leader has no client data. If the servers that are joining had data, stop them now and copy their dataDir.
  warning: A server that joins replaces its data with the leader's empty tree. Stop all servers, move the new servers' `version-2` directories away, and start an old server first, together with one new server.
zk.server.init_limit:
  text: The tree is large. If the servers keep restarting their sync, double `initLimit` in every zoo.cfg and restart the leader too.
  warning: Without a spare voter, nothing is served until the data is loaded.
zk.server.restart_all:
  text: If the logs show no cause, restart the servers one after the other. They may have cached old addresses.
  warning: A pod without a PersistentVolume loses its data when it restarts.
zk.server.restart_idle:
  text: If the logs show no cause, restart the servers that have not joined. They have no clients.
  source: ZOOKEEPER-3769

zk.quorum.start:
  text: "Start {servers:list}, one at a time. Do not stop another server."
  command: [bdops, zk, status]
zk.quorum.lost_permanently:
  text: If too many servers are lost permanently, stop the others, remove the lost `server.N` lines from their configuration, and start them together.
  warning: Copy each dataDir first. The last writes may be lost. Never start a lost server again with its old data.
zk.quorum.no_election:
  text: Enough servers run, but they have no quorum. Kill any hung server, start the stopped ones, and look for `Cannot open channel` in the logs.
zk.quorum.syncing:
  text: "Wait for {servers:list} to catch up with the leader, and do not stop another server. After some minutes, check their logs and disks."
  command: [bdops, zk, status]
zk.quorum.two_voters:
  text: Add a third voter afterwards. An ensemble of two tolerates no failure.
zk.quorum.too_small:
  text: No server is missing, but one or two voters tolerate no failure. Grow the ensemble to three, or mute this check.
  command: [bdops, docs, ZK_QUORUM]
  warning: Start an old server first, together with one new server. New servers alone form an empty quorum, which erases the old server's data.
zk.quorum.one_host:
  text: "Move the servers on {host} to separate hosts, one at a time. Copy dataDir and dataLogDir, and correct the `server.N` line everywhere."
zk.quorum.unlisted_voters:
  text: Add the missing voters to the inventory, each with its own address. Behind a Service or load balancer, bdops sees only one server.
zk.quorum.weights_unknown:
  text: Read `group.N` and `weight.N` in zoo.cfg before you stop a server. If all votes are equal, use `--accept-risk ZK_WEIGHTED`.

zk.leader.none:
  text: Restore the quorum first.
  command: [bdops, docs, ZK_QUORUM]
zk.leader.required:
  text: This check needs a leader. Find out why none responds.
  command: [bdops, zk, status]
zk.leader.not_committing:
  text: Restart only the leader, so that another server is elected.
  command: [bdops, zk, restart, "{server}"]
zk.leader.split_brain:
  text: Two ensembles accept writes. Choose the one with the right data, stop the other, move its `version-2` directories away, and unify zoo.cfg.
  command: [bdops, zk, status]
  warning: Copy the dataDir of every server first. The writes to the other ensemble are lost.
zk.leader.unrelated_ensembles:
  text: These servers belong to two separate ensembles. Give each ensemble its own cluster in the inventory.
  warning: Do not join the ensembles. One of them would lose its data.

zk.config.standalone:
  text: Add the same `server.N` lines to the zoo.cfg of every standalone server.
  warning: Copy the dataDir of each standalone server first. Each has its own data, and only one tree survives when they join.
zk.config.observer_counted_as_voter:
  text: To keep the observer, add `:observer` to its `server.N` line on all servers. To make it vote, remove `peerType=observer`. Then restart.
zk.config.duplicate_id:
  text: "{servers:list} share ID {id}. Write each server's own number to `myid` in its dataDir, and restart those that changed."
  warning: Do not delete any data.
zk.config.wrong_id:
  text: Each server must run with the number of its own `server.N` line. Reattach the right disks or correct `myid`, then restart the servers.
  warning: Do not delete any data.
zk.config.wildcard_address:
  text: Put each server's real address in its own `server.N` line and set `quorumListenOnAllIPs=true`, or upgrade ZooKeeper.
  source: ZOOKEEPER-2164
zk.config.stale_voters:
  text: "The quorum still counts {members:list}. Start each and add it to the inventory, or remove it before you add another server."
  command: [bdops, zk, members, remove, "{id}"]
zk.config.no_vote:
  text: "Start {servers:list} and add each as a voter. Without `reconfigEnabled=true`, edit every zoo.cfg and run a rolling restart."
  command: [bdops, zk, members, add, "{first}"]
  warning: Add one voter at a time.
zk.config.resize_unfinished:
  text: "Put the same `server.N` lines in every zoo.cfg. Then restart {servers:list} one at a time, the leader last."
zk.config.resize_unsafe:
  text: Change one `server.N` line in every zoo.cfg, run a rolling restart, and only then change the next line.
  warning: If the member lists differ by two voters, each list can elect its own leader.
zk.config.restart_pending:
  text: "{servers:list} started before {file} changed. Check that all servers have the same `server.N` lines, then restart these."
zk.config.file_changed:
  text: "{servers:list} started before {file} changed. If no voter was removed from it, restart them one at a time, the leader last."
  warning: Removed voters still count. Start them before you restart a server, or restart all remaining servers together.
zk.config.not_authenticated:
  text: "Only authenticated clients may read the members ({error}). Set `sasl` in the inventory."
zk.config.members_not_reported:
  text: Before 3.5, only zoo.cfg lists the voters. Set `ssh` in the inventory, or compare the `server.N` lines with the inventory yourself.
zk.config.removed_members:
  text: "The inventory still lists {servers:list}, which left the ensemble. Update the inventory."

zk.interfaces.not_whitelisted:
  text: The servers may be healthy, but bdops cannot query them. Set `4lw.commands.whitelist=srvr,mntr,conf,cons,isro`, or enable the AdminServer.
zk.version.upgrade_stalled:
  text: "Wait until {servers:list} rejoined. If that takes long, read the log."
  command: [bdops, logs, "{instance}"]
  warning: Do not restart another server. It may fail in the same way, and the quorum would be lost.

zk.election_port.loopback:
  text: The server's own name resolves to a loopback address. Correct /etc/hosts or set `quorumListenOnAllIPs=true`, then restart it.
zk.election_port.closed:
  text: "Restart {servers:list} before any other server, one at a time."
  command: [bdops, zk, restart, "{first}"]
  warning: Another server that stops before then may not rejoin.
  source: ZOOKEEPER-3320
zk.election_port.closed_on_majority:
  text: "At a quiet time, restart {servers:list} on their hosts in quick succession, the leader last. Expect some seconds of outage."
  warning: Do not restart a single server. It could not rejoin.
zk.election_port.outage:
  text: "No server is serving. Restart {servers:list} on their hosts in quick succession."

zk.data.follower_diverged:
  text: "Resync {servers:list}, one at a time. Stop the server, move its `version-2` directories away, start it, and wait until it has joined."
  warning: Keep the moved directories until you have checked the data.
zk.data.leader_diverged:
  text: "Restart {server} so that another server leads. Then stop it, move its `version-2` directories away, and start it."
  command: [bdops, zk, restart, "{server}"]
  warning: Keep the moved directories until you have checked the data.
zk.data.ephemerals_differ:
  text: "Only ephemeral znodes differ. Compare those of {server} and {other}. A znode should exist only if its session is still alive."
  command: [bdops, zk, tree, "{server}", --ephemerals]
  warning: The majority may be wrong. Do not resync a server before you know which one is.
  source: ZOOKEEPER-4837, ZOOKEEPER-5010
zk.data.wiped:
  text: The tree is empty. Stop the clients and restore the snapshot.
  command: [bdops, zk, snapshot, restore, "{snapshot}", --empty-ensemble]
zk.data.partly_lost:
  text: Compare the tree with the snapshot to see what is missing.
  command: [bdops, zk, snapshot, diff, "{snapshot}"]

zk.load.client_skew:
  text: "{server} has {count} of {total} connections. Check that the clients list all servers, and restart some clients, a few at a time."
  warning: Do not restart this server. All its clients would move to another server at once.
zk.load.prometheus:
  text: "In ZooKeeper {version}, Prometheus metrics delay every request. Upgrade to 3.8, or remove `metricsProvider.className` and restart."
  source: ZOOKEEPER-4289
zk.load.slow_fsyncs:
  text: "Since the servers started, fsync took over a second for {count:count write}."
zk.load.connections_refused:
  text: "{server} has refused {count:count connection} since its start."

zk.disk.other_files:
  text: Other files fill the disk. Find them with `du -x` and free space there. Later, give dataDir and dataLogDir their own disk.
  warning: Do not delete anything in `version-2`.
zk.disk.many_writes:
  text: Autopurge keeps more than the disk holds. Enlarge the disk or move the oldest `version-2` files, then set `autopurge.purgeInterval=1`.
  warning: Delete nothing yet. Keep the newest complete snapshot, the log before it, and all later files.
zk.disk.no_volume:
  text: Take a snapshot. Then put dataDir and dataLogDir on a persistent volume, replacing one server at a time.
  command: [bdops, zk, snapshot, create]
  warning: Run `bdops zk can-stop` before each server, as two empty servers can erase the third. Copy a standalone server's data to the volume first.
zk.disk.in_tmp:
  text: Move dataDir out of /tmp, one server at a time. When `bdops zk can-stop` agrees, stop it, copy dataDir with `myid`, edit zoo.cfg and start it.
  warning: The system may empty /tmp at boot, or delete files older than ten days.
zk.autopurge.not_working:
  text: Look for `Purge task` in the server's log. If it is absent, restart the server. If it fails, fix the owner of the `version-2` files.

# These precede the advice of a log rule whose remedy depends on the other servers.
zk.log.others_have_quorum:
  text: The other servers have a quorum without it.
zk.log.others_lack_quorum:
  text: The other servers have no quorum without it.
zk.log.others_empty:
  text: The other servers have a quorum but no data, so this server may have the only copy.
zk.log.others_standalone:
  text: The other servers run in standalone mode, each with its own data.
