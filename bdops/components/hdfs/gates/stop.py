"""The safety checks that decide which HDFS servers may stop now. They turn a state into facts for the gate engine.

Three things make it safe to stop DataNodes: the NameNode's counts (nothing missing, nothing newly under-replicated),
the placement policy (a fully replicated block spans two racks, and the NameNode counts exceptions), and the locations
of the under-replicated blocks. Stopping a server that is known to be down costs nothing, so every rule concerns servers
that are up.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from bdops.components.hdfs.facts.nodes import failover_candidates
from bdops.components.hdfs.facts.placement import count_targets, has_no_replacement_target, is_replication_stalled
from bdops.components.hdfs.facts.safe_mode import diagnose_safe_mode
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.gates import federation
from bdops.components.hdfs.settings import HdfsRules
from bdops.components.hdfs.state import BlockState, BlockSurvey, DataNodeState, HdfsState, datanode_at
from bdops.core.gate import BROKEN_CONFIG_RULE, Budget, GateFacts, Obstacle, OneDomain, Permission
from bdops.core.units import plural

RULES: Mapping[str, str] = {
    **BROKEN_CONFIG_RULE,
    "HDFS_UNREAD": "data that the safety check needs could not be read",
    "HDFS_SILENT": "an instance is not responding, so the effect of stopping another one is unknown",
    "HDFS_STRANGER": "HDFS uses a server that is not in the inventory",
    "HDFS_ACTIVE": "not exactly one NameNode is active",
    "HDFS_SAFE_MODE": "a NameNode is in safe mode",
    "HDFS_STANDBY": "no NameNode would be left that is active or could take over at once",
    "HDFS_FAILOVER_PAIR": "the NameNode and failover controller of only one host may stop at a time",
    "HDFS_JOURNAL_QUORUM": "too few JournalNodes would accept edits; they always stop one at a time",
    "HDFS_ROLLING_UPGRADE": "a rolling upgrade is in progress or being prepared",
    "HDFS_MISSING": "blocks have no good replica",
    "HDFS_CORRUPT": "blocks have a corrupt replica that is not just a stale replica of an open file",
    "HDFS_UNDER_REPLICATED": "more blocks are under-replicated than at the start",
    "HDFS_PENDING": "more blocks are pending replication than at the start",
    "HDFS_DATANODE_UNHEARD": "a DataNode runs, but its heartbeats do not reach the NameNode",
    "HDFS_DRAIN": "a DataNode is decommissioning or in maintenance, so its blocks may have few other replicas",
    "HDFS_BLOCK": "an under-replicated or open block would lose the last replica or unit that it needs",
    "HDFS_BLOCKS_UNNAMED": "blocks are under-replicated, and their locations are unknown",
    "HDFS_SINGLE_COPY": "the DataNode holds files with a replication factor of 1",
    "HDFS_SURVEY": "not all blocks on the DataNode were examined, so some may have no other replica",
    federation.RULE: "another nameservice has blocks on the same DataNodes, and was not checked",
    "HDFS_RACKS": "DataNodes of only one rack may stop at a time, because the other replicas are on another rack",
    "HDFS_COPIES": "without two racks, fewer DataNodes may stop at a time than a block has replicas",
    "HDFS_WRITERS": "two DataNodes must stay up, because a write pipeline of three replicas fails with one",
    "HDFS_EC_PARITY": "no more DataNodes may stop at a time than an erasure-coded group has parity units",
}

NEEDED = ("namenodes", "zkfcs", "journalnodes")
NEEDED_OF_ACTIVE = (
    "datanodes", "datanode_probes", "journal_streams", "replicated_blocks", "ec_groups", "pending",
    "rolling_upgrade", "survey",
)  # fmt: skip
READINGS = frozenset({*NEEDED, *NEEDED_OF_ACTIVE, "corrupt_files", "open_blocks", "block_pools"})
"""`can-stop` collects these state fields."""
MANY_SILENT = 50
DOWN_PREFIX = "(down) "
"""This prefix marks an instance that is already down, so that it occupies a domain but matches no candidate."""


def gate_facts(
    state: HdfsState, baseline: Mapping[str, Any] | None = None, rules: HdfsRules | None = None
) -> GateFacts:
    """Return the facts that restrict stops.

    `baseline` separates existing problems from new ones. Without it, all current under-replication counts as existing,
    and only the rules for individual blocks apply to it.
    """
    # A job examines the blocks of a DataNode when its turn comes.
    unexamined = Permission.UNKNOWN if baseline is None else Permission.WAIT
    facts = _own_facts(state, baseline or {}, rules, unexamined)
    for other in state.beside:
        facts = federation.merge_facts(facts, state, other, _own_facts(other, {}, rules, unexamined))
    return facts


def _own_facts(
    state: HdfsState, before: Mapping[str, Any], rules: HdfsRules | None, unexamined: Permission
) -> GateFacts:
    view = HdfsView(state, rules, before.get("started_at", ()))
    up = view.names - view.down
    return GateFacts(
        names=view.names,
        budgets=(
            *_standby(view),
            *_journal(view),
            *_lost_blocks(view, up),
            *_degraded(view, before),
            *_single_replicas(view),
            *_unexamined(view, unexamined),
            *_healthy_blocks(view),
            *_writers(view),
        ),
        domains=(*_failover_pairs(view), *_racks(view)),
        obstacles=(
            *_unread(view, up),
            *_unresponsive(view, up, before),
            *_unknown_servers(view, up),
            *_active(view, _except_idle_controllers(view, up, before)),
            *safe_mode_obstacles(view, _except_idle_controllers(view, up, before)),
            *_upgrade(view, up),
            *_counts(view, up - view.decommissioned, before),
            *_drains(view),
            *_unlocated_blocks(view),
            *federation.unchecked_nameservices(state, up & frozenset(view.names_by_role("datanode"))),
        ),
    )


def _unread(view: HdfsView, up: frozenset[str]) -> Iterator[Obstacle]:
    state = view.state
    missing = [name for name in ("expected", *NEEDED) if getattr(state, name) is None]
    if len(view.active) == 1:  # Otherwise HDFS_ACTIVE reports the real problem.
        missing += [name for name in NEEDED_OF_ACTIVE if getattr(state, name) is None]
    for name in missing:
        why = state.unread.get(name, "not collected")
        # The survey concerns only blocks, and so only DataNodes.
        affected = up & frozenset(view.names_by_role("datanode")) if name == "survey" else up
        yield Obstacle(
            "HDFS_UNREAD", name, f"unknown: {why}", Permission.UNKNOWN, None if name == "expected" else affected
        )
    if len(view.active) != 1:
        return
    concerned = frozenset(n for n in (view.active[0], view.partner(view.active[0], "zkfc")) if n)
    for name, node in view.namenodes.items():
        if not node.error and node.state == "standby" and view.lag_txns(name) is None:
            why = node.http_error or view.namenodes[view.active[0]].http_error or "not collected"
            yield Obstacle("HDFS_UNREAD", name, f"its lag is unknown: {why}", Permission.UNKNOWN, concerned)


def _unresponsive(view: HdfsView, up: frozenset[str], before: Mapping[str, Any]) -> Iterator[Obstacle]:
    old = frozenset(before.get("unheard", ()))
    # With many of them, each is held up by the others anyway. One shared set keeps the facts linear in size.
    many = (
        sum(s.availability in ("silent", "unheard") for name, s in view.statuses.items() if name not in old)
        > MANY_SILENT
    )

    def others(name: str) -> frozenset[str]:
        return up if many else up - {name}

    for name, status in view.statuses.items():
        if status.availability == "silent":
            verdict = Permission.WAIT if status.transient else Permission.UNKNOWN
            yield Obstacle("HDFS_SILENT", name, status.why, verdict, others(name), acceptable=True, about=name)
        elif status.availability == "unheard" and name not in old:
            affected = others(name)
            yield Obstacle(
                "HDFS_DATANODE_UNHEARD", name, status.why, Permission.WAIT, affected, acceptable=True, about=name
            )


def _unknown_servers(view: HdfsView, up: frozenset[str]) -> Iterator[Obstacle]:
    for address in view.unknown_servers:
        harm = "HDFS uses it, but it is not in the inventory"
        yield Obstacle("HDFS_STRANGER", address, harm, Permission.REFUSE, up, acceptable=True)


def _active(view: HdfsView, up: frozenset[str]) -> Iterator[Obstacle]:
    if view.state.namenodes is None or len(view.active) == 1:
        return
    roles = ", ".join(f"{n.instance} is {n.state or 'unreachable'}" for n in view.state.namenodes) or "none known"
    verdict = Permission.REFUSE if view.active else Permission.WAIT
    yield Obstacle("HDFS_ACTIVE", view.state.nameservice, f"{len(view.active)} active: {roles}", verdict, up)


def _except_idle_controllers(view: HdfsView, up: frozenset[str], before: Mapping[str, Any]) -> frozenset[str]:
    """Exempt the failover controllers if no NameNode is active, because restarting one may trigger an election.

    If a NameNode was active when the job began, a failover is in progress and needs the controllers.
    """
    return up - frozenset(view.names_by_role("zkfc")) if view.has_no_active and "last_txid" not in before else up


def safe_mode_obstacles(view: HdfsView, up: frozenset[str]) -> Iterator[Obstacle]:
    """Yield an obstacle for each NameNode in safe mode, in which it replicates no blocks."""
    for name, node in view.namenodes.items():
        if node.error or (node.state == "initializing" and node.safe_mode is None):
            continue
        if node.safe_mode is None:
            harm = "its safe mode status is unknown"
            yield Obstacle("HDFS_SAFE_MODE", name, harm, Permission.UNKNOWN, up)
        elif safe_mode := diagnose_safe_mode(view, node):
            harm = f"{node.state}, in safe mode: {safe_mode.detail.rstrip('.')}. {safe_mode.advice.render()}"
            transient = safe_mode.may_end_automatically
            verdict = Permission.WAIT if transient else Permission.REFUSE
            yield Obstacle("HDFS_SAFE_MODE", name, harm, verdict, up, acceptable=not transient)


def _standby(view: HdfsView) -> Iterator[Budget]:
    """Keep one NameNode that is active or could take over at once."""
    if len(view.active) != 1:
        return
    configured = view.names_by_role("namenode")
    ready = frozenset((*view.active, *view.ready_standbys))
    not_ready = {n: why for n in configured if n not in ready and (why := view.why_not_ready(n))}
    reasons = "; ".join(f"{n}: {why}" for n, why in not_ready.items())
    harm = f"{len(ready)} of {plural(len(configured), 'NameNode')} could serve" + (f" ({reasons})" if reasons else "")
    verdict = Permission.WAIT if any(_may_get_ready(view, n) for n in not_ready) else Permission.REFUSE
    alone = len(configured) == 1
    yield Budget("HDFS_STANDBY", ready, len(ready) - 1, harm, (view.state.nameservice,), verdict, acceptable=alone)
    zkfc = view.partner(view.active[0], "zkfc")
    if len(ready) == 1 and zkfc and view.availability(zkfc) == "up":
        harm = f"stopping its failover controller demotes the active NameNode, and {reasons or 'there is no standby'}"
        yield Budget("HDFS_STANDBY", frozenset({zkfc}), 0, harm, (view.state.nameservice,), verdict, acceptable=alone)


def _may_get_ready(view: HdfsView, namenode: str) -> bool:
    """Return whether waiting may make a NameNode ready to take over."""
    node = view.namenodes.get(namenode)
    if node is None or view.availability(namenode) != "up" or node.state == "observer":
        return False
    if view.why_foreign(namenode) or (view.why_not_tailing(namenode) and not view.failed_over_recently):
        return False
    safe_mode = diagnose_safe_mode(view, node)
    return safe_mode is None or safe_mode.may_end_automatically


def _failover_pairs(view: HdfsView) -> Iterator[OneDomain]:
    """Stop one host at a time, because a failover needs both the NameNode and the controller of another host.

    Observers never take over, so they are exempt.
    """
    others = {view.by_name[n].host for n in view.namenodes if n in view.by_name}
    others -= {view.by_name[n.instance].host for n in failover_candidates(view.state) if n.instance in view.by_name}
    members = [
        n for role in ("namenode", "zkfc") for n in view.names_by_role(role) if view.by_name[n].host not in others
    ]
    hosts = {n: view.by_name[n].host for n in members}
    if len(set(hosts.values())) < 2:
        return
    gone = {f"{DOWN_PREFIX}{n}": host for n, host in hosts.items() if view.availability(n) != "up"}
    domain_of = {**{n: host for n, host in hosts.items() if n not in view.down}, **gone}
    yield OneDomain(
        rule="HDFS_FAILOVER_PAIR",
        domain_of=domain_of,
        down=frozenset(gone),
        harm="a failover needs both the NameNode and the failover controller of another host"
        + (f"; not up: {', '.join(n.removeprefix(DOWN_PREFIX) for n in sorted(gone))}" if gone else ""),
    )


def _journal(view: HdfsView) -> Iterator[Budget]:
    """Keep a majority of the configured JournalNodes, without which the active NameNode exits."""
    if not view.names_by_role("journalnode") or view.state.journal_streams is None:
        return
    quorum = view.journal_quorum
    behind = {j: why for j in sorted(quorum.configured - quorum.caught_up) if (why := view.why_not_in_sync(j))}
    harm = (
        f"{len(quorum.caught_up)} of {plural(len(quorum.configured), 'JournalNode')} accept edits, "
        f"{quorum.needed} must stay, and only one stops at a time"
    ) + "".join(f"; {j}: {why}" for j, why in behind.items())
    # Waiting does not help a JournalNode that returns an error: its directory is empty, or its disk is broken.
    recovering = any(
        view.availability(j) == "up" and not view.journalnodes[j].error
        for j in behind.keys() - view.unused_journalnodes
    )
    yield Budget(
        "HDFS_JOURNAL_QUORUM",
        quorum.caught_up,
        min(1, quorum.spare),
        harm,
        ("the edit log",),
        Permission.WAIT if recovering else Permission.REFUSE,
    )


def _upgrade(view: HdfsView, up: frozenset[str]) -> Iterator[Obstacle]:
    upgrade = view.state.rolling_upgrade
    if upgrade is None or not upgrade.under_way:
        return
    if not upgrade.rollback_image:
        harm = "its rollback image is being created"
        yield Obstacle("HDFS_ROLLING_UPGRADE", "rolling upgrade", harm, Permission.WAIT, up, acceptable=True)
    else:
        harm = "in progress, so a restart would activate the installed version"
        yield Obstacle("HDFS_ROLLING_UPGRADE", "rolling upgrade", harm, Permission.REFUSE, up, acceptable=True)


def _lost_blocks(view: HdfsView, up: frozenset[str]) -> Iterator[Budget]:
    """Forbid all stops while blocks are missing or corrupt, because the remaining replicas may be the last.

    Stale replicas are exempt. An append while a DataNode is down leaves it a replica with an old generation stamp,
    which counts as corrupt until the file is closed (BlockManager.checkReplicaCorrupt). `_degraded` covers those.
    """
    replicated, groups = view.state.replicated_blocks, view.state.ec_groups
    if replicated is None or groups is None:
        return
    blocks = view.state.survey.degraded if view.state.survey else ()
    unreadable = {b.block: b.file for b in blocks if b.missing}
    listed = view.state.corrupt_files.paths if view.state.corrupt_files else ()
    files = tuple(dict.fromkeys((*(b.file for b in blocks if b.missing), *listed))) or ("/",)
    if missing := replicated.missing + groups.missing:
        yield Budget(
            "HDFS_MISSING", up, 0, f"{plural(missing, 'block')} without a good replica", files, acceptable=True
        )
    if (corrupt := replicated.corrupt + groups.corrupt) > _stale_at_most(view):
        harm = f"{plural(corrupt, 'block')} with a corrupt replica that the NameNode has yet to replace"
        datanodes = count_targets(view.state)
        if any(has_no_replacement_target(b, datanodes) for b in blocks):
            harm += ". If every DataNode already has a replica, add a DataNode or rewrite the file"
        yield Budget("HDFS_CORRUPT", up, 0, harm, files, Permission.WAIT, acceptable=True)
    yield from _only_in_maintenance(view, unreadable, missing)


def _only_in_maintenance(view: HdfsView, unreadable: Mapping[str, str], missing: int) -> Iterator[Budget]:
    """Protect blocks that exist only on DataNodes in maintenance, which the NameNode does not count as missing."""
    nodes = frozenset(n for n in view.up_datanodes if view.datanodes[n].admin_state == "in_maintenance")
    if nodes and len(unreadable) > missing:
        harm = (
            f"{plural(len(unreadable) - missing, 'block')} only on DataNodes in maintenance, and unreadable "
            f"until that ends"
        )
        verdict = Permission.WAIT if view.state.survey and view.state.survey.outdated else Permission.REFUSE
        yield Budget(
            "HDFS_MISSING", nodes, 0, harm, tuple(dict.fromkeys(unreadable.values())), verdict, acceptable=True
        )


def _new_under_replication(view: HdfsView, before: Mapping[str, Any]) -> Iterator[tuple[str, int, int]]:
    """Yield the kind, current count and baseline count of blocks or groups whose under-replication has grown."""
    for what, now, key in (
        ("blocks", view.state.replicated_blocks, "low_redundancy"),
        ("erasure-coded groups", view.state.ec_groups, "ec_low_redundancy"),
    ):
        if now is not None and key in before and now.low_redundancy > before[key]:
            yield what, now.low_redundancy, before[key]


def _counts(view: HdfsView, up: frozenset[str], before: Mapping[str, Any]) -> Iterator[Obstacle]:
    for what, now, then in _new_under_replication(view, before):
        harm = f"{now} are under-replicated, {then} at the start"
        yield Obstacle("HDFS_UNDER_REPLICATED", what, harm, Permission.WAIT, up, acceptable=True)
    pending = view.state.pending
    if pending is not None and "pending" in before:
        allowed = before["pending"] + view.rules.pending_slack
        if pending.reconstruction > allowed:
            harm = (
                f"{pending.reconstruction} blocks pending replication, {allowed} allowed ({before['pending']} "
                f"at the start)"
            )
            yield Obstacle("HDFS_PENDING", "copies", harm, Permission.WAIT, up, acceptable=True)


def _drains(view: HdfsView) -> Iterator[Obstacle]:
    """Restrict stops while DataNodes are decommissioning or in maintenance.

    DataNodes in maintenance may stop together, because each of their blocks has a replica in service
    (dfs.namenode.maintenance.replication.min). That minimum may be 0, or the other DataNode may have died since;
    `_only_in_maintenance` covers those cases.
    """
    together = frozenset(n for n, d in view.datanodes.items() if d.admin_state == "in_maintenance")
    serving = view.counted_datanodes - together
    for name, d in view.datanodes.items():
        if d.admin_state == "decommissioning" and not d.live:
            continue  # Its replicas no longer count, so the rules for under-replicated blocks apply.
        if d.admin_state in ("decommissioning", "entering_maintenance", "in_maintenance"):
            harm = f"{d.admin_state.replace('_', ' ')}, with {plural(d.blocks, 'block')}"
            others = serving if name in together else view.counted_datanodes - {name}
            yield Obstacle("HDFS_DRAIN", name, harm, Permission.REFUSE, others, acceptable=True)
        if d.live and d.blocks and d.admin_state in ("decommissioning", "entering_maintenance"):
            yield _not_done(view, name, d)


def _not_done(view: HdfsView, name: str, datanode: DataNodeState) -> Obstacle:
    """Return the obstacle for a leaving DataNode that still has blocks to replicate."""
    left = datanode.leaving.low_redundancy if datanode.leaving else None
    harm = f"{datanode.admin_state.replace('_', ' ')}, not finished"
    harm += f": {plural(left, 'block')} left to replicate" if left else ""
    stuck = is_replication_stalled(view.state, datanode)
    if stuck:
        harm += ", and no replication is in progress. See `bdops hdfs check`"
    verdict = Permission.REFUSE if stuck else Permission.WAIT
    return Obstacle("HDFS_DRAIN", name, harm, verdict, frozenset({name}), acceptable=True)


def _degraded_blocks(view: HdfsView) -> tuple[tuple[BlockState, ...], bool]:
    """Return the known under-replicated blocks, and whether they are all that the NameNode counts."""
    state = view.state
    replicated, groups = state.replicated_blocks, state.ec_groups
    if replicated is None or groups is None:
        return (), False
    blocks: tuple[BlockState, ...] = ()
    if state.survey is not None:
        blocks, complete = state.survey.degraded, state.survey.complete and state.survey.degraded_complete
    elif state.degraded_blocks is not None:
        blocks, complete = state.degraded_blocks.blocks, state.degraded_blocks.complete
    else:
        complete = False
    counted = replicated.low_redundancy + groups.low_redundancy
    if state.survey is not None and state.survey.datanodes is not None:
        return blocks, counted == 0 or complete  # The other blocks are not on the surveyed DataNodes.
    # A misplaced block counts as under-replicated although it has all its replicas.
    misplaced = (_misplaced_count(view) or 0) + (groups.badly_distributed or 0)
    return blocks, counted == 0 or (complete and len(blocks) + misplaced >= counted)


def _stale_at_most(view: HdfsView) -> int:
    """Return how many corrupt replicas may be stale replicas of open files; 0 if the open files are unknown."""
    open_blocks = view.state.open_blocks
    return sum(1 for b in open_blocks.blocks if not b.missing) if open_blocks and open_blocks.complete else 0


def _degraded(view: HdfsView, before: Mapping[str, Any]) -> Iterator[Budget]:
    """Keep enough replicas of each under-replicated or open block. Blocks on the same DataNodes share a budget."""
    state = view.state
    open_blocks = state.open_blocks.blocks if state.open_blocks else ()
    being_written = state.survey.being_written if state.survey else ()
    groups: dict[tuple[frozenset[str], int], list[str]] = {}
    for block in (*_degraded_blocks(view)[0], *open_blocks, *being_written):
        if block.missing:
            continue
        members, spare = _holders_and_spare(view, block)
        if members and len(members) > spare:
            writing = " (being written)" if block.being_written else ""
            groups.setdefault((members, spare), []).append(f"{block.file} {block.block}{writing}")
    verdict = Permission.WAIT if _may_recover(view, before) else Permission.REFUSE
    for (members, spare), blocks in groups.items():
        harm = f"it becomes unreadable if more than {max(0, spare)} of its live replicas stop"
        yield Budget("HDFS_BLOCK", members, max(0, spare), harm, tuple(blocks), verdict)


def _holders_and_spare(view: HdfsView, block: BlockState) -> tuple[frozenset[str], int]:
    """Return the running DataNodes that may hold a good replica, and how many of them may stop."""
    addresses = {address for address in block.locations if address not in block.corrupt_on}
    if not addresses:
        return view.up_datanodes, block.live + block.leaving - block.needed - len(view.down_but_counted)
    holders = [datanode_at(view.state, address) for address in addresses]
    members = frozenset(name for name in holders if name and name in view.up_datanodes)
    return members, len(members) + holders.count(None) - block.needed


def _may_recover(view: HdfsView, before: Mapping[str, Any]) -> bool:
    """Return whether waiting may help: replication is in progress, the survey is outdated, or the damage is new.

    A block that is being replicated no longer counts as under-replicated (BlockManager.pendingReconstruction).
    """
    replicating = view.state.pending is not None and view.state.pending.reconstruction > 0
    outdated = view.state.survey is not None and view.state.survey.outdated
    return replicating or outdated or any(True for _ in _new_under_replication(view, before))


def _unlocated_blocks(view: HdfsView) -> Iterator[Obstacle]:
    """Treat under-replicated blocks with unknown locations as if they could be on any DataNode."""
    _, known = _degraded_blocks(view)
    replicated, groups = view.state.replicated_blocks, view.state.ec_groups
    if known or replicated is None or groups is None:
        return
    reported = (replicated.highest_priority, groups.highest_priority if groups.low_redundancy else 0)
    last = None if None in reported else sum(t or 0 for t in reported)
    low = replicated.low_redundancy + groups.low_redundancy
    if last != 0 or view.down_but_counted:
        many = "an unknown number" if last is None else last
        harm = f"{low} blocks are under-replicated, {many} of them with no replica to spare, and not all are located"
        yield Obstacle("HDFS_BLOCKS_UNNAMED", "/", harm, Permission.UNKNOWN, view.up_datanodes, acceptable=True)


def _single_replicas(view: HdfsView) -> Iterator[Budget]:
    survey = view.state.survey
    if survey is None:
        return
    for single in survey.single:
        name = datanode_at(view.state, single.address)
        # The blocks of a decommissioned DataNode were copied. Any exception is under-replicated and has its own rule.
        if name in (view.up_datanodes if single.being_written else view.counted_datanodes):
            harm = f"{plural(single.blocks, 'block')} with replication factor 1 cannot be read while it is down"
            if single.being_written:
                harm += (
                    f"; {single.being_written} of them are being written, and their writers would fail and lose data"
                )
            objects = single.files or (f"{single.blocks} blocks",)
            yield Budget("HDFS_SINGLE_COPY", frozenset({name}), 0, harm, objects, acceptable=True)
    if not survey.complete:
        why = f" ({'; '.join(survey.unseen)})" if survey.unseen else ""
        harm = f"only {plural(survey.scanned_files, 'file')} could be examined{why}: others may have a single replica"
        harm = harm if survey.datanodes is None else "; ".join(survey.unseen)
        yield Budget("HDFS_SURVEY", view.up_datanodes, 0, harm, ("/",), Permission.UNKNOWN, acceptable=True)


def _unexamined(view: HdfsView, verdict: Permission) -> Iterator[Budget]:
    """A survey of some DataNodes proves nothing about the others."""
    survey = view.state.survey
    if survey is None or survey.datanodes is None:
        return
    if others := view.up_datanodes - {datanode_at(view.state, address) for address in survey.datanodes}:
        harm = "the DataNode's blocks were not examined in time; name fewer DataNodes or raise --timeout"
        if verdict is Permission.WAIT:
            harm = "the DataNode's blocks will be examined before it stops"
        yield Budget("HDFS_SURVEY", others, 0, harm, ("blocks",), verdict)


def _healthy_blocks(view: HdfsView) -> Iterator[Budget]:
    """Limit concurrent stops so that fully replicated blocks stay readable, wherever their replicas are."""
    state = view.state
    if state.datanodes is None:
        return
    survey = state.survey if state.survey and state.survey.complete else None
    yield from _replica_budget(view, survey)
    replicated, groups = state.replicated_blocks, state.ec_groups
    if not _degraded_blocks(view)[1] and replicated and groups:
        low = replicated.low_redundancy + groups.low_redundancy
        harm = f"not all of {low} under-replicated blocks are located, so only one DataNode stops at a time"
        yield Budget("HDFS_BLOCKS_UNNAMED", view.up_datanodes, 1, harm, ("/",))
    yield from _parity_budget(view, survey)


def _replica_budget(view: HdfsView, survey: BlockSurvey | None) -> Iterator[Budget]:
    if _spans_two_racks(view) or (survey and survey.lowest_copies is None):
        return
    replicas = survey.lowest_copies if survey and survey.lowest_copies else 2
    misplaced, down = _misplaced_count(view), len(view.down_but_counted)
    why = (
        "there is only one rack"
        if misplaced == 0
        else f"{misplaced or 'an unknown number of'} blocks are on too few racks"
    )
    harm = (
        f"any {replicas} DataNodes may hold all replicas of a block, because {why}; {replicas - 1} may stop at "
        f"a time{_already_down(down)}"
    )
    yield Budget("HDFS_COPIES", view.counted_datanodes, max(0, replicas - 1 - down), harm, ("blocks",))


def _parity_budget(view: HdfsView, survey: BlockSurvey | None) -> Iterator[Budget]:
    """Rely only on parity, because rack-safe placement of groups needs more racks than most clusters have."""
    groups = view.state.ec_groups
    if groups is None or groups.total == 0 or (groups.total is None and survey and survey.lowest_parity is None):
        return
    parity = survey.lowest_parity if survey and survey.lowest_parity is not None else 1
    down = len(view.down_but_counted)
    harm = (
        f"an erasure-coded group has {plural(parity, 'parity unit')} and may be on any DataNodes{_already_down(down)}"
    )
    yield Budget("HDFS_EC_PARITY", view.counted_datanodes, max(0, parity - down), harm, ("erasure-coded groups",))


def _already_down(count: int) -> str:
    return f", {count} already down" if count else ""


def _writers(view: HdfsView) -> Iterator[Budget]:
    """Keep two of exactly three DataNodes.

    A pipeline of three replicas continues with two DataNodes, but needs a replacement when only one is left
    (dfs.client.block.write.replace-datanode-on-failure.policy).
    """
    if view.no_datanode_to_spare:
        harm = "two of three DataNodes must stay, because a write pipeline of three replicas fails with one"
        yield Budget("HDFS_WRITERS", view.counted_datanodes, 1, harm, ("open files",))


def _racks(view: HdfsView) -> Iterator[OneDomain]:
    if not _spans_two_racks(view):
        return
    rack_of = {n: view.datanodes[n].rack or "" for n in view.counted_datanodes}
    gone = {f"{DOWN_PREFIX}{n}": view.datanodes[n].rack or "" for n in view.down_but_counted}
    yield OneDomain(
        rule="HDFS_RACKS",
        domain_of={**rack_of, **gone},
        down=frozenset(gone),
        harm="these racks together may hold all replicas of a block"
        + (f"; already down: {', '.join(sorted(view.down_but_counted))}" if gone else ""),
    )


def _spans_two_racks(view: HdfsView) -> bool:
    """Return whether every fully replicated block is known to span two racks."""
    if _misplaced_count(view) != 0:
        return False
    racks = {d.rack for d in view.datanodes.values() if d.live}
    return len(racks) > 1 and None not in racks


def _misplaced_count(view: HdfsView) -> int | None:
    """Return how many fully replicated blocks are on too few racks, or None if that is unknown.

    Before Hadoop 3.4 the NameNode counts them only as under-replicated, so the number comes from the survey.
    """
    counts, survey = view.state.replicated_blocks, view.state.survey
    if counts is None or counts.badly_distributed is not None or not counts.low_redundancy:
        return counts.badly_distributed or 0 if counts else None
    return survey.on_one_rack if survey and survey.complete else None
