"""What may be stopped in a nameservice now. Pure: a state in, facts for `core.gate.judge` out.

Three things make a stop of DataNodes safe: the NameNode's own counts (nothing missing, nothing new
under-replicated), block placement (a whole block of two copies or more is on two racks:
BlockPlacementPolicyDefault, and the NameNode counts those that are not), and the names of the blocks with fewer
copies than they want. What the inventory has and is known to be down costs nothing when it is stopped: every
rule is about those that are up.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from bdops.components.hdfs.facts.nodes import failover_candidates
from bdops.components.hdfs.facts.placement import finds_no_place, no_other_place, places
from bdops.components.hdfs.facts.safe_mode import safe_mode_of
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.gates import federation
from bdops.components.hdfs.settings import HdfsRules
from bdops.components.hdfs.state import BlockState, DataNodeState, HdfsState, datanode_at
from bdops.core.gate import BROKEN_CONFIG_RULE, Budget, GateFacts, Obstacle, OneDomain, Permission
from bdops.core.units import plural

RULES: Mapping[str, str] = {
    **BROKEN_CONFIG_RULE,
    "HDFS_UNREAD": "a reading that the gate needs is missing",
    "HDFS_SILENT": "an instance says nothing: whether it runs, and what would be lost with the next one, is unknown",
    "HDFS_STRANGER": "HDFS uses a server that the inventory does not know",
    "HDFS_ACTIVE": "not exactly one NameNode is active",
    "HDFS_SAFE_MODE": "a NameNode is in safe mode: it starts, or somebody put it there",
    "HDFS_STANDBY": "no NameNode would be left that serves or could take over at once",
    "HDFS_FAILOVER_PAIR": "only the NameNode and the failover controller of one host at a time",
    "HDFS_JOURNAL_QUORUM": "too few JournalNodes would take edits; they go one by one in any case",
    "HDFS_ROLLING_UPGRADE": "a rolling upgrade is under way, or being prepared",
    "HDFS_MISSING": "blocks have no good copy",
    "HDFS_CORRUPT": "blocks have a corrupt copy, and not all of these are stale copies of files being written",
    "HDFS_UNDER_REPLICATED": "more blocks than before have fewer copies than they want",
    "HDFS_PENDING": "more copies than before are on the way",
    "HDFS_DATANODE_UNHEARD": "a DataNode runs and the NameNode does not hear from it",
    "HDFS_DRAIN": "a DataNode is being decommissioned, or is in maintenance: its blocks may have few copies elsewhere. "
    "It may stop itself once that is done",
    "HDFS_BLOCK": "a block that is under-replicated, or being written, would lose the last copy, or unit, it needs",
    "HDFS_BLOCKS_UNNAMED": "blocks are under-replicated, and which and where they are is not known",
    "HDFS_SINGLE_COPY": "files that want one copy alone, on that DataNode",
    "HDFS_SURVEY": "not all blocks on the DataNode were examined, so some may have no other replica",
    federation.RULE: "another nameservice has blocks on the same DataNodes, and was not asked",
    "HDFS_RACKS": "DataNodes of one rack at a time: the other copies of their blocks are on another rack",
    "HDFS_COPIES": "without two racks: fewer DataNodes at once than a block has copies",
    "HDFS_WRITERS": "two DataNodes stay up: a writer of three copies that is left with one fails",
    "HDFS_EC_PARITY": "no more DataNodes at once than an erasure-coded group has parity units",
}
"""Every rule that a gate of HDFS can name, with its meaning."""

NEEDED = ("namenodes", "zkfcs", "journalnodes")
NEEDED_OF_ACTIVE = (
    "datanodes", "datanode_probes", "journal_streams", "replicated_blocks", "ec_groups", "pending",
    "rolling_upgrade", "survey",
)  # fmt: skip
READINGS = frozenset({*NEEDED, *NEEDED_OF_ACTIVE, "corrupt_files", "open_blocks", "block_pools"})
"""What `can-stop` reads."""
MANY_SILENT = 50
GONE = "(down) "
"""Before the name of an instance that is down already, where facts count it and a candidate must not be it."""


def gate_facts(
    state: HdfsState, baseline: Mapping[str, Any] | None = None, rules: HdfsRules | None = None
) -> GateFacts:
    """What forbids stopping whom.

    `baseline` (of `actor.baseline`) tells old wounds from new ones; without one all that is under-replicated now is
    an old wound, which only its own blocks' rules speak of.
    """
    # A job examines the blocks of a DataNode when its turn comes.
    unexamined = Permission.UNKNOWN if baseline is None else Permission.WAIT
    facts = _own_facts(state, baseline or {}, rules, unexamined)
    for other in state.beside:
        facts = federation.with_neighbour(facts, state, other, _own_facts(other, {}, rules, unexamined))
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
            *_single_copies(view),
            *_unexamined(view, unexamined),
            *_whole_blocks(view),
            *_writers(view),
        ),
        domains=(*_failover_pairs(view), *_racks(view)),
        obstacles=(
            *_unread(view, up),
            *_silent(view, up, before),
            *_strangers(view, up),
            *_active(view, _but_idle_controllers(view, up, before)),
            *in_safe_mode(view, _but_idle_controllers(view, up, before)),
            *_upgrade(view, up),
            *_counts(view, up - view.decommissioned, before),
            *_drains(view),
            *_unnamed(view),
            *federation.unseen(state, up & frozenset(view.of_role("datanode"))),
        ),
    )


def _unread(view: HdfsView, up: frozenset[str]) -> Iterator[Obstacle]:
    state = view.state
    missing = [name for name in ("expected", *NEEDED) if getattr(state, name) is None]
    if len(view.active) == 1:  # without an active NameNode it is that which is wrong
        missing += [name for name in NEEDED_OF_ACTIVE if getattr(state, name) is None]
    for name in missing:
        why = state.unread.get(name, "absent from the state")
        # A walk through the files is about blocks, and not about who is active or takes edits.
        mine = up & frozenset(view.of_role("datanode")) if name == "survey" else up
        yield Obstacle(
            "HDFS_UNREAD", name, f"not known: {why}", Permission.UNKNOWN, None if name == "expected" else mine
        )
    if len(view.active) != 1:
        return
    concerned = frozenset(n for n in (view.active[0], view.partner(view.active[0], "zkfc")) if n)
    for name, node in view.namenodes.items():
        if not node.error and node.state == "standby" and view.lag_txns(name) is None:
            why = node.http_error or view.namenodes[view.active[0]].http_error or "absent from the state"
            yield Obstacle(
                "HDFS_UNREAD", name, f"how far it lags behind is not known: {why}", Permission.UNKNOWN, concerned
            )


def _silent(view: HdfsView, up: frozenset[str], before: Mapping[str, Any]) -> Iterator[Obstacle]:
    old = frozenset(before.get("unheard", ()))
    # With many of them, each is held up by the others anyway. One shared set keeps the facts linear in size.
    many = sum(s.how in ("silent", "unheard") for name, s in view.stands.items() if name not in old) > MANY_SILENT

    def others(name: str) -> frozenset[str]:
        return up if many else up - {name}

    for name, stands in view.stands.items():
        if stands.how == "silent":
            verdict = Permission.WAIT if stands.passing else Permission.UNKNOWN
            yield Obstacle("HDFS_SILENT", name, stands.why, verdict, others(name), acceptable=True, about=name)
        elif stands.how == "unheard" and name not in old:
            but = others(name)
            yield Obstacle("HDFS_DATANODE_UNHEARD", name, stands.why, Permission.WAIT, but, acceptable=True, about=name)


def _strangers(view: HdfsView, up: frozenset[str]) -> Iterator[Obstacle]:
    for address in view.strangers:
        harm = "HDFS uses it, and the inventory does not know it"
        yield Obstacle("HDFS_STRANGER", address, harm, Permission.REFUSE, up, acceptable=True)


def _active(view: HdfsView, up: frozenset[str]) -> Iterator[Obstacle]:
    if view.state.namenodes is None or len(view.active) == 1:
        return
    said = ", ".join(f"{n.instance} is {n.state or 'not to be reached'}" for n in view.state.namenodes) or "none known"
    verdict = Permission.REFUSE if view.active else Permission.WAIT
    yield Obstacle("HDFS_ACTIVE", view.state.nameservice, f"{len(view.active)} active: {said}", verdict, up)


def _but_idle_controllers(view: HdfsView, up: frozenset[str], before: Mapping[str, Any]) -> frozenset[str]:
    """Without the failover controllers where surely no NameNode is active: a restart of one may make one so.

    But where one was active when the job began, a failover is under way, and needs them.
    """
    return up - frozenset(view.of_role("zkfc")) if view.nobody_leads and "last_txid" not in before else up


def in_safe_mode(view: HdfsView, up: frozenset[str]) -> Iterator[Obstacle]:
    """The NameNodes that change nothing now, and copy no block."""
    for name, node in view.namenodes.items():
        if node.error or (node.state == "initializing" and node.safe_mode is None):
            continue
        if node.safe_mode is None:
            harm = "whether it is in safe mode is not known"
            yield Obstacle("HDFS_SAFE_MODE", name, harm, Permission.UNKNOWN, up)
        elif held := safe_mode_of(view, node):
            harm = f"{node.state}, in safe mode: {held.detail}; {held.advice.render()}"
            passes = held.may_end_automatically
            verdict = Permission.WAIT if passes else Permission.REFUSE
            yield Obstacle("HDFS_SAFE_MODE", name, harm, verdict, up, acceptable=not passes)


def _standby(view: HdfsView) -> Iterator[Budget]:
    """The NameNode service must outlive the stop: of those that could serve at once, one stays."""
    if len(view.active) != 1:
        return
    configured = view.of_role("namenode")
    able = frozenset((*view.active, *view.ready_standbys))
    unable = {n: why for n in configured if n not in able and (why := view.why_not_ready(n))}
    reasons = "; ".join(f"{n}: {why}" for n, why in unable.items())
    harm = f"{len(able)} of {plural(len(configured), 'NameNode')} could serve" + (f" ({reasons})" if reasons else "")
    verdict = Permission.WAIT if any(_may_get_ready(view, n) for n in unable) else Permission.REFUSE
    alone = len(configured) == 1
    yield Budget("HDFS_STANDBY", able, len(able) - 1, harm, (view.state.nameservice,), verdict, acceptable=alone)
    zkfc = view.partner(view.active[0], "zkfc")
    if len(able) == 1 and zkfc and view.how(zkfc) == "up":
        harm = f"the active NameNode gives up with its failover controller, and {reasons or 'there is no standby'}"
        yield Budget("HDFS_STANDBY", frozenset({zkfc}), 0, harm, (view.state.nameservice,), verdict, acceptable=alone)


def _may_get_ready(view: HdfsView, namenode: str) -> bool:
    """Whether a NameNode that could not take over now may be able to soon, if one waits."""
    node = view.namenodes.get(namenode)
    if node is None or view.how(namenode) != "up" or node.state == "observer":
        return False
    if view.why_foreign(namenode) or (view.why_reads_nothing(namenode) and not view.leads_since_just_now):
        return False
    held = safe_mode_of(view, node)
    return held is None or held.may_end_automatically


def _failover_pairs(view: HdfsView) -> Iterator[OneDomain]:
    """A failover needs the NameNode and the controller of another host, both: one host's at a time.

    Observers never take over, and are no part of it.
    """
    others = {view.by_name[n].host for n in view.namenodes if n in view.by_name}
    others -= {view.by_name[n.instance].host for n in failover_candidates(view.state) if n.instance in view.by_name}
    members = [n for role in ("namenode", "zkfc") for n in view.of_role(role) if view.by_name[n].host not in others]
    hosts = {n: view.by_name[n].host for n in members}
    if len(set(hosts.values())) < 2:
        return
    gone = {f"{GONE}{n}": host for n, host in hosts.items() if view.how(n) != "up"}
    domain_of = {**{n: host for n, host in hosts.items() if n not in view.down}, **gone}
    yield OneDomain(
        rule="HDFS_FAILOVER_PAIR",
        domain_of=domain_of,
        down=frozenset(gone),
        harm="a failover takes the NameNode and the failover controller of another host, both up"
        + (f"; not up: {', '.join(n.removeprefix(GONE) for n in sorted(gone))}" if gone else ""),
    )


def _journal(view: HdfsView) -> Iterator[Budget]:
    """Every edit must reach a majority of the configured JournalNodes, or the active NameNode stops itself."""
    if not view.of_role("journalnode") or view.state.journal_streams is None:
        return
    quorum = view.journal_quorum
    behind = {j: why for j in sorted(quorum.configured - quorum.caught_up) if (why := view.why_not_in_sync(j))}
    harm = (
        f"{len(quorum.caught_up)} of {plural(len(quorum.configured), 'JournalNode')} take edits, "
        f"{quorum.needed} must be left; one goes at a time"
    ) + "".join(f"; {j}: {why}" for j, why in behind.items())
    # One that answers with an error needs somebody: its directory is empty, or its disk is broken.
    coming = any(view.how(j) == "up" and not view.journalnodes[j].error for j in behind.keys() - view.unwritten)
    yield Budget(
        "HDFS_JOURNAL_QUORUM",
        quorum.caught_up,
        min(1, quorum.spare),
        harm,
        ("the edit log",),
        Permission.WAIT if coming else Permission.REFUSE,
    )


def _upgrade(view: HdfsView, up: frozenset[str]) -> Iterator[Obstacle]:
    upgrade = view.state.rolling_upgrade
    if upgrade is None or not upgrade.under_way:
        return
    if not upgrade.rollback_image:
        harm = "its image to roll back to is being made"
        yield Obstacle("HDFS_ROLLING_UPGRADE", "rolling upgrade", harm, Permission.WAIT, up, acceptable=True)
    else:
        harm = "under way: a restart is one of its steps, and brings the version that is installed"
        yield Obstacle("HDFS_ROLLING_UPGRADE", "rolling upgrade", harm, Permission.REFUSE, up, acceptable=True)


def _lost_blocks(view: HdfsView, up: frozenset[str]) -> Iterator[Budget]:
    """Missing and corrupt blocks forbid all stops: what is still there may be all that is left.

    But not stale copies: what was appended while a DataNode was down makes its copy one of a former generation
    stamp, which counts as corrupt until the file is closed (BlockManager.checkReplicaCorrupt).
    `_degraded` looks after these.
    """
    replicated, groups = view.state.replicated_blocks, view.state.ec_groups
    if replicated is None or groups is None:
        return
    blocks = view.state.survey.degraded if view.state.survey else ()
    files = dict.fromkeys(b.file for b in blocks if b.missing)
    if view.state.corrupt_files:
        files |= dict.fromkeys(view.state.corrupt_files.paths)
    if missing := replicated.missing + groups.missing:
        harm = f"{plural(missing, 'block')} without a good copy"
        yield Budget("HDFS_MISSING", up, 0, harm, tuple(files) or ("/",), acceptable=True)
    if (corrupt := replicated.corrupt + groups.corrupt) > _stale_at_most(view):
        harm = f"{plural(corrupt, 'block')} with a corrupt copy, to be replaced by the NameNode"
        there = places(view.state)
        if any(no_other_place(b, there) for b in blocks):
            harm += "; not where every DataNode has a copy already: then add one, or write the file anew"
        yield Budget("HDFS_CORRUPT", up, 0, harm, tuple(files) or ("/",), Permission.WAIT, acceptable=True)
    resting = frozenset(n for n in view.up_datanodes if view.datanodes[n].admin_state == "in_maintenance")
    # The NameNode names no place of a copy on such a DataNode, and does not call its block missing.
    unread = {b.block: b.file for b in blocks if b.missing}
    if resting and len(unread) > missing:
        harm = (
            f"{plural(len(unread) - missing, 'block')} with copies on DataNodes in maintenance alone: no file with one "
            "can be read before they are taken out of it"
        )
        verdict = Permission.WAIT if view.state.survey and view.state.survey.outdated else Permission.REFUSE
        yield Budget("HDFS_MISSING", resting, 0, harm, tuple(dict.fromkeys(unread.values())), verdict, acceptable=True)


def _more_than_before(view: HdfsView, before: Mapping[str, Any]) -> Iterator[tuple[str, int, int]]:
    """Of blocks and of groups, if more of them than before have fewer copies than they want: so many now, and then."""
    for what, now, key in (
        ("blocks", view.state.replicated_blocks, "low_redundancy"),
        ("erasure-coded groups", view.state.ec_groups, "ec_low_redundancy"),
    ):
        if now is not None and key in before and now.low_redundancy > before[key]:
            yield what, now.low_redundancy, before[key]


def _counts(view: HdfsView, up: frozenset[str], before: Mapping[str, Any]) -> Iterator[Obstacle]:
    for what, now, then in _more_than_before(view, before):
        harm = f"{now} have fewer copies than they want, {then} before"
        yield Obstacle("HDFS_UNDER_REPLICATED", what, harm, Permission.WAIT, up, acceptable=True)
    pending = view.state.pending
    if pending is not None and "pending" in before:
        allowed = before["pending"] + view.rules.pending_slack
        if pending.reconstruction > allowed:
            harm = f"{pending.reconstruction} copies on the way, {allowed} allowed ({before['pending']} before)"
            yield Obstacle("HDFS_PENDING", "copies", harm, Permission.WAIT, up, acceptable=True)


def _drains(view: HdfsView) -> Iterator[Obstacle]:
    """DataNodes that leave, and the others beside them. Those that are in maintenance may go together: each of their
    blocks has a copy on a DataNode that stays (dfs.namenode.maintenance.replication.min). `_lost_blocks` looks after
    those that have none: that may be 0, and the DataNode that stayed may have died since."""
    together = frozenset(n for n, d in view.datanodes.items() if d.admin_state == "in_maintenance")
    serving = view.counted_datanodes - together
    for name, d in view.datanodes.items():
        if d.admin_state == "decommissioning" and not d.live:
            continue  # its copies count no more: what lacks some is under-replicated, and has rules of its own
        if d.admin_state in ("decommissioning", "entering_maintenance", "in_maintenance"):
            harm = f"{d.admin_state.replace('_', ' ')}, with {plural(d.blocks, 'block')}"
            others = serving if name in together else view.counted_datanodes - {name}
            yield Obstacle("HDFS_DRAIN", name, harm, Permission.REFUSE, others, acceptable=True)
        if d.live and d.blocks and d.admin_state in ("decommissioning", "entering_maintenance"):
            yield _not_done(view, name, d)


def _not_done(view: HdfsView, name: str, datanode: DataNodeState) -> Obstacle:
    """Of the one that leaves: who asks whether it may stop wants to know whether it is empty."""
    left = datanode.leaving.low_redundancy if datanode.leaving else None
    harm = f"{datanode.admin_state.replace('_', ' ')}, and not done"
    harm += f": {plural(left, 'block')} still to be copied" if left else ""
    stuck = finds_no_place(view.state, datanode)
    if stuck:
        harm += ", and none is being copied: `bdops hdfs check` says what is missing"
    verdict = Permission.REFUSE if stuck else Permission.WAIT
    return Obstacle("HDFS_DRAIN", name, harm, verdict, frozenset({name}), acceptable=True)


def _blocks_in_trouble(view: HdfsView) -> tuple[tuple[BlockState, ...], bool]:
    """The blocks with fewer copies than they want, and whether these are all that the NameNode counts."""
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
    # A badly distributed block is counted as one of low redundancy, and has all its copies.
    badly = (_badly(view) or 0) + (groups.badly_distributed or 0)
    return blocks, counted == 0 or (complete and len(blocks) + badly >= counted)


def _stale_at_most(view: HdfsView) -> int:
    """How many blocks with a corrupt copy may be open ones; none when it is not known which those are."""
    found = view.state.open_blocks
    return sum(1 for b in found.blocks if not b.missing) if found and found.complete else 0


def _degraded(view: HdfsView, before: Mapping[str, Any]) -> Iterator[Budget]:
    """Blocks with fewer copies than they want, and those that may have a stale one: so many must stay as each needs.

    Like ones share a budget. While copies are on the way, that is waited for, also where they lacked before: a block
    for which one is on the way is not counted among those that lack one (BlockManager.pendingReconstruction). So is
    the next walk through all files, where the last one names blocks that may have their copies again.
    """
    copying = view.state.pending is not None and view.state.pending.reconstruction > 0
    outdated = view.state.survey is not None and view.state.survey.outdated
    passing = copying or outdated or any(True for _ in _more_than_before(view, before))
    verdict = Permission.WAIT if passing else Permission.REFUSE
    blocks, _ = _blocks_in_trouble(view)
    if view.state.open_blocks:
        blocks += view.state.open_blocks.blocks
    if view.state.survey:
        blocks += view.state.survey.being_written
    alike: dict[tuple[frozenset[str], int], list[str]] = {}
    for block in blocks:
        if block.missing:
            continue
        where = [address for address in block.locations if address not in block.corrupt_on]
        if where:
            holders = {address: datanode_at(view.state, address) for address in where}
            members = frozenset(h for h in holders.values() if h in view.up_datanodes)
            foreign = sum(1 for h in holders.values() if h is None)
            spare = len(members) + foreign - block.needed
        else:
            members = view.up_datanodes
            spare = block.live + block.leaving - block.needed - len(view.gone_with_copies)
        if members and len(members) > spare:
            writing = " (being written)" if block.being_written else ""
            alike.setdefault((members, spare), []).append(f"{block.file} {block.block}{writing}")
    for (members, spare), named in alike.items():
        harm = f"of the copies that serve, {max(0, spare)} may go before it cannot be read"
        yield Budget("HDFS_BLOCK", members, max(0, spare), harm, tuple(named), verdict)


def _unnamed(view: HdfsView) -> Iterator[Obstacle]:
    """What is under-replicated and not named may be anywhere."""
    _, known = _blocks_in_trouble(view)
    replicated, groups = view.state.replicated_blocks, view.state.ec_groups
    if known or replicated is None or groups is None:
        return
    told = (replicated.highest_priority, groups.highest_priority if groups.low_redundancy else 0)
    last = None if None in told else sum(t or 0 for t in told)
    low = replicated.low_redundancy + groups.low_redundancy
    if last != 0 or view.gone_with_copies:
        many = "an unknown number" if last is None else last
        harm = f"{low} are under-replicated, {many} of them with no copy to spare, and they are not all named"
        yield Obstacle("HDFS_BLOCKS_UNNAMED", "/", harm, Permission.UNKNOWN, view.up_datanodes, acceptable=True)


def _single_copies(view: HdfsView) -> Iterator[Budget]:
    survey = view.state.survey
    if survey is None:
        return
    for single in survey.single:
        name = datanode_at(view.state, single.address)
        # Of a decommissioned one they were copied. Any that was not is under-replicated, and has a rule of its own.
        if name in (view.up_datanodes if single.being_written else view.counted_datanodes):
            harm = f"{plural(single.blocks, 'block')} of files that want one copy alone cannot be read while it is down"
            if single.being_written:
                harm += f"; {single.being_written} of them being written: the writers fail, and lose what they wrote"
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


def _whole_blocks(view: HdfsView) -> Iterator[Budget]:
    """Blocks that have all their copies: how many DataNodes may go, wherever the copies are."""
    state = view.state
    if state.datanodes is None:
        return
    gone = len(view.gone_with_copies)
    seen = state.survey if state.survey and state.survey.complete else None
    already = f", {gone} not serving already" if gone else ""
    if not _proved_racks(view) and not (seen and seen.lowest_copies is None):
        copies = seen.lowest_copies if seen and seen.lowest_copies else 2
        badly = _badly(view)
        many = "perhaps some" if badly is None else badly
        why = f"{many} blocks are badly distributed" if many else "there are no two racks"
        harm = (
            f"any {copies} DataNodes may have all {copies} copies of a block, as {why}: {copies - 1} at once{already}"
        )
        yield Budget("HDFS_COPIES", view.counted_datanodes, max(0, copies - 1 - gone), harm, ("blocks",))
    _, named = _blocks_in_trouble(view)
    replicated, groups = state.replicated_blocks, state.ec_groups
    if not named and replicated and groups:
        low = replicated.low_redundancy + groups.low_redundancy
        harm = f"{low} under-replicated blocks are not all named: one DataNode at a time"
        yield Budget("HDFS_BLOCKS_UNNAMED", view.up_datanodes, 1, harm, ("/",))
    # The placement of groups needs more racks than most clusters have: parity alone is sure.
    if groups is None or groups.total == 0 or (groups.total is None and seen and seen.lowest_parity is None):
        return
    parity = seen.lowest_parity if seen and seen.lowest_parity is not None else 1
    harm = f"an erasure-coded group has {plural(parity, 'parity unit')} and may be on any DataNodes{already}"
    yield Budget("HDFS_EC_PARITY", view.counted_datanodes, max(0, parity - gone), harm, ("erasure-coded groups",))


def _writers(view: HdfsView) -> Iterator[Budget]:
    """A client that writes three copies goes on with two DataNodes, and wants another when one alone is left.

    With more than three DataNodes there is another.
    hdfs-default.xml, dfs.client.block.write.replace-datanode-on-failure.policy: DEFAULT.
    """
    if view.no_datanode_to_spare:
        harm = "of three DataNodes two must stay: writers of three copies fail with one"
        yield Budget("HDFS_WRITERS", view.counted_datanodes, 1, harm, ("open files",))


def _racks(view: HdfsView) -> Iterator[OneDomain]:
    if not _proved_racks(view):
        return
    rack_of = {n: view.datanodes[n].rack or "" for n in view.counted_datanodes}
    gone = {f"{GONE}{n}": view.datanodes[n].rack or "" for n in view.gone_with_copies}
    yield OneDomain(
        rule="HDFS_RACKS",
        domain_of={**rack_of, **gone},
        down=frozenset(gone),
        harm="all copies of a block may be on these racks together"
        + (f"; not serving already: {', '.join(sorted(view.gone_with_copies))}" if gone else ""),
    )


def _proved_racks(view: HdfsView) -> bool:
    """Whether every whole block of two copies or more is on two racks: there are two, and none is counted that is not.

    Of a DataNode without a rack that cannot be said.
    """
    if _badly(view) != 0:
        return False
    racks = {d.rack for d in view.datanodes.values() if d.live}
    return len(racks) > 1 and None not in racks


def _badly(view: HdfsView) -> int | None:
    """How many whole blocks are on too few racks; None when that is not known.

    Where the NameNode does not count them apart (before Hadoop 3.4) they are among those of low redundancy, and the
    walk through the files has counted them.
    """
    counts, survey = view.state.replicated_blocks, view.state.survey
    if counts is None or counts.badly_distributed is not None or not counts.low_redundancy:
        return counts.badly_distributed or 0 if counts else None
    return survey.on_one_rack if survey and survey.complete else None
