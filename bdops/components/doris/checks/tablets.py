"""Are tablets whole? If not, what keeps the scheduler from its work?"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from itertools import islice

from bdops.checks.engine import with_step
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.doris import facts
from bdops.components.doris.checks.common import before_a_start, in_lines, in_one_line, with_looks
from bdops.components.doris.checks.scheduler import (
    BEHIND_LOADS,
    LONG_QUEUE,
    MAKE_ROOM,
    MORE_HOSTS,
    MORE_SLOTS,
    SCHEDULER_OFF,
    SWITCH_ON,
    chief_error,
    circling,
    for_the_scheduler,
    queued,
    shared_hosts,
    with_hosts,
)
from bdops.components.doris.state import Database, DorisState, Repair
from bdops.core.units import format_list, plural

MANY_MOVES = 10
MANY_REDUNDANT = 500
"""Each move of the balance leaves one for a moment."""
ONLY_TOLD = {
    facts.COLOCATE_MOVE: "out of place in their colocation group, which makes joins slower (`SHOW PROC "
    "'/colocation_group'` has its `ErrorMsg`)",
    "ReplicaCompactionTooSlow": "with a replica that is far behind in compaction (`SHOW PROC "
    "'/cluster_health/tablet_health'` leads to them)",
    "Redundant": "with a replica too many, which goes once the loads before it have ended. If the count stays, see "
    "`SHOW PROC '/cluster_balance/pending_tablets'` and `bdops doris tablets --problems`",
    "Oversize": "too large to move with ease (give new partitions more buckets)",
}
SAME_HOST = (
    "Compare its BEs with those of its bucket in `SHOW PROC '/colocation_group/ID'`. Is a replica on another BE of the "
    "wanted host? Old releases never move that: upgrade. Else see the room on the wanted BE"
)
ON_A_DROPPED_BE = (
    "new partitions of its tables fail until Doris chooses another BE. That needs a spare host, and "
    "`disable_colocate_balance` off. If it stays so, upgrade, or take the table out of the group (`colocate_with`): "
    "its joins are then slower"
)
HOSTS_ENOUGH = (
    "{hosts} hosts have room, which is enough for 3 replicas. `SHOW TABLET {tablet}` leads to its replicas.\n"
    "Does its table ask for more, or for a tag or storage medium that these lack? Then add a host that fits. "
    "Is one on a BE that was dropped? Early releases then find no place at all: upgrade"
)
WRONG_TAG = (
    "replicas are not on BEs with the tag that their table asks for. Hold its `replication_allocation` against the "
    "tags in `SHOW BACKENDS`: each tag needs a host for each of its replicas.\n"
    "Are there hosts enough? `bdops doris tablets --problems` has the ids, and `SHOW TABLET id` leads to the replicas. "
    "One with a `LstFailedVersion` above 0 does not count for its tag, as after loads during its move. Releases from "
    "before August 2023 do not repair it, and look for one more host: give them one with that tag, or upgrade"
)
GETS_ON = (
    "no BE is down, and some repairs have just succeeded: see whether the count falls. If not, run `bdops doris "
    "tablets --problems` twice. Do the same ids stay? Then `SHOW TABLET id` leads to their replicas. New ids come "
    "where loads fail on one BE"
)
NONE_DOWN = (
    "no BE is down. `bdops doris tablets --problems` has their ids, and `SHOW TABLET id` leads to the replicas: is it "
    "always one BE that lacks them? Then read its be.WARNING.\n"
    "Doris waits some minutes before a repair, and `ADMIN REPAIR TABLE name` ends that. A new replica needs a host "
    "without one, with the table's tag and storage medium, and room"
)
STILL_RUNS = (
    "no BE is down. Doris is repairing {tablets}, and no repair has succeeded in the last minutes. "
    "`SHOW PROC '/cluster_balance/running_tablets'` has its start, its timeout and its `DestBe`.\n"
    "Look for the tablet's id in that BE's logs. A large tablet takes time. Has the clone failed there? Older "
    "releases then wait for the timeout before they try again"
)
ADDED_AGAIN = (
    "{names}: far fewer tablets than on the other BEs. Was it dropped and added again, as for a new address or port? "
    "Then it has a new id, and releases from before August 2023 can delete its old replicas and copy them anew. Let "
    "the repair end before you do that to another BE"
)
DIFFER = (
    "`bdops doris tablets --problems` has their ids, and `SHOW TABLET id` leads to the replicas: compare their rows. "
    "Doris does not mend this by itself.\n"
    "Do two agree? If not, hold them against the source first: a bad replica loses the rows that only it has. "
    "Mark the wrong one as bad (`ADMIN SET REPLICA STATUS`), and it is copied anew. A table with unique keys "
    "needs a sequence column where one load has a key twice"
)
MISSES_VERSIONS = "A replica misses versions: compare `Version` and `LstFailedVersion` of each"
LEFT_IN_A_MOVE = (
    "Does a replica stay in the `State` DECOMMISSION, though its BE stays? A move has left it so, and old releases "
    "never repair it: upgrade.\n"
    "Only the master's memory has that state, so a restart of the master ends it. Loads fail until there is a master "
    "again: ask `bdops doris can-stop` first.\n"
    "Do not mark that replica as bad: it may have the newest version"
)
NO_SOURCE = (
    "no BE is down, and Doris cannot repair a tablet without a good replica. `bdops doris tablets --problems` has "
    "their ids, `SHOW TABLET id` leads to the table and the replicas.\n"
    "Was the tablet just moved by the balance? Copy it out of `trash` on its old BE now: that is emptied soon.\n"
    "Was a BE taken out with `DROPP BACKEND`, or added anew under another address? Its tablets do not follow. Keep it "
    "stopped, and copy its data folders before it starts again: they may be the last copy.\n"
    "Is a disk offline (DORIS_DISK), or has a BE just started? Bring the disk back, or wait for its report. Else the "
    "last loads were lost, as in a crash of the host: restore the partition, or load it again. "
    "A restore in place loses all loads since the backup.\n"
    "To prevent it, look for a `ReplicationNum` of 1 in `SHOW PARTITIONS FROM table`: old partitions keep theirs when "
    "the table gets more. Against a loss of power, set `sync_tablet_meta = true` in be.conf.\n"
    "An empty tablet in its place (`recover_with_empty_tablet`) loses all its rows."
)
OF_DORIS_ITSELF = (
    f"{facts.INTERNAL} has Doris's own tables: statistics, and the audit log. Old FEs ask for lost "
    "statistics again at each plan, which can flood the cluster with queries. `ANALYZE` can compute them anew; the "
    "audit log cannot be made again."
)
OF_VIEWS = (
    "`SHOW REPLICA STATUS FROM name` has the replicas of a view. One that is being moved is behind for a while: look "
    "again.\nHas a tablet no good replica? `REFRESH MATERIALIZED VIEW name COMPLETE` computes the view anew, from what "
    "its tables have now"
)
STAYS_LOST = (
    f"`{facts.EMPTY_TABLETS}` is on, but acts only on a tablet's last replica, once its BE reports that as gone. "
    "`SHOW TABLET id` leads to those that are left.\n"
    "Turn it off while a disk or a BE may still come back. If none can and the tablet stays lost, restore its "
    "partition, or make that anew and load it again."
)


def _tablets(state: DorisState, limits: Limits) -> Verdict | None:
    if state.shares_storage:
        return None
    databases = state.databases or ()
    dead = facts.dead_backends(state)
    # Doris does not say which BE a tablet misses. `why` finds the setting by its name.
    more = f"; down: {format_list((be.name for be in dead), 3)}" if dead else ""
    more = more or (f"; {SCHEDULER_OFF} is on" if facts.is_on(state, SCHEDULER_OFF) else "")
    blames = tuple(name for be in dead for name in be.blames)
    findings, lost, lacking = [], 0, 0
    for db in databases:
        kinds, gone = _short_kinds(db), db.counts.get(facts.LOST, 0)
        count, differ = sum(kinds.values()), db.counts.get(facts.INCONSISTENT, 0)
        lost, lacking = lost + gone, lacking + count
        if gone:
            detail = f"{gone} of {plural(db.tablets, 'tablet')} without any good replica: queries of them fail{more}"
            if len(dead) == 1:
                detail += ". Have they only one replica? Raise `replication_num` of their partitions once it is back"
            findings.append(Finding(db.name, Severity.CRITICAL, detail, blames))
        if (severity := limits["unhealthy"].severity(count)) is not Severity.OK:
            which = ", ".join(f"{kind} {n}" for kind, n in kinds.items())
            detail = f"{count} of {plural(db.tablets, 'tablet')} not healthy ({which}){more}"
            findings.append(Finding(db.name, severity, detail, blames))
        if differ:
            findings.append(Finding(db.name, Severity.WARNING, f"the replicas of {plural(differ, 'tablet')} differ"))
    summary = f"{plural(sum(db.tablets for db in databases), 'tablet')}: {lacking} need a repair, {lost} unrecoverable"
    summary = "; ".join(filter(None, (summary + facts.describe_views(state), facts.unread_colocations(state))))
    if sourceless := facts.sourceless_colocated_tablets(state):
        detail = (
            f"Doris finds no good replica of {format_list(map(str, sourceless), 3)}. This release counts none as lost"
        )
        findings.append(Finding("colocated tablets", Severity.CRITICAL, detail + more, blames))
        lost += len(sourceless)
    only_views = not findings
    findings += _of_views(state, limits, more, blames)
    on_dropped = list(_on_dropped_backends(state))
    only_groups = not findings
    findings += on_dropped
    others = {words: sum(db.counts.get(kind, 0) for db in databases) for kind, words in ONLY_TOLD.items()}
    if others[ONLY_TOLD["Redundant"]] < MANY_REDUNDANT:
        del others[ONLY_TOLD["Redundant"]]
    summary = with_looks(summary, (f"{plural(n, 'tablet')} {words}" for words, n in others.items() if n))
    summary = with_looks(summary, () if findings else _failing_moves(state))
    summary = with_looks(summary, islice(_unstable(state), 2))
    metrics = (limits["unhealthy"].metric(lacking), Metric("unrecoverable", lost))
    if (facts.has_unread_views(state) or facts.unread_colocations(state)) and not findings:
        return Verdict(summary, (), metrics, severity=Severity.UNKNOWN, hint="try again with a longer --timeout")
    if dead or not state.backends:
        steps = (before_a_start(state), _beside_the_dead(state) if dead and not lost else None)
        return Verdict(summary, tuple(findings), metrics, hint=in_lines(steps))
    hint = NO_SOURCE if lost else _why_not_repaired(state) if lacking else DIFFER
    hint = OF_VIEWS if findings and only_views else hint
    hint = ON_A_DROPPED_BE if on_dropped and only_groups else hint
    if lost and lost == sum(db.counts.get(facts.LOST, 0) for db in databases if db.name == facts.INTERNAL):
        hint = f"{OF_DORIS_ITSELF}\n{hint}"
    if lost and facts.is_on(state, facts.EMPTY_TABLETS):
        hint = f"{STAYS_LOST}\n{hint}"
    return Verdict(summary, tuple(findings), metrics, hint=hint)


def _of_views(state: DorisState, limits: Limits, more: str, blames: tuple[str, ...]) -> Iterator[Finding]:
    for view in state.views or ():
        severity = Severity.CRITICAL if view.lost else limits["unhealthy"].severity(view.unhealthy)
        if severity is not Severity.OK:
            short = plural(view.unhealthy - view.lost, "tablet")
            detail = f"{short} of this view not healthy, {view.lost} without any good replica"
            yield Finding(view.name, severity, detail + more, blames)


def _beside_the_dead(state: DorisState) -> str | None:
    """The usual advice says that Doris repairs the rest. Here it cannot."""
    if facts.is_on(state, SCHEDULER_OFF):
        return f"Start the BEs that are down. Nothing is repaired now: {SWITCH_ON}"
    hosts = facts.count_hosts(facts.replica_targets(state))
    if hosts < facts.SAFE_REPLICAS:
        return (
            f"Start the BEs that are down. Each replica needs a host of its own, and Doris has {hosts} left: if one "
            "is gone for good, add a BE on another host"
        )
    return None


def _on_dropped_backends(state: DorisState) -> Iterator[Finding]:
    for group in state.colocations or ():
        if gone := format_list(map(str, facts.dropped_backends(state, group)), 3):
            detail = f"this colocation group has buckets on a BE that was dropped ({gone}), so they lack a replica"
            yield Finding(group.name, Severity.WARNING, detail)


def _unstable(state: DorisState) -> Iterator[str]:
    for group in state.colocations or ():
        if not group.is_stable:
            said = f"the colocation group {group.name} is not stable, so its joins are slower"
            step = f"if that lasts, hold `SHOW PROC '/colocation_group/{group.id}'` against the BEs and their room"
            yield with_step(said + (f": {group.error}" if group.error else ""), step)


def _failing_moves(state: DorisState) -> Iterator[str]:
    """All tablets are whole, so what fails is a move off a BE, or to the place of a colocated tablet."""
    states = Counter(repair.state for repair in state.repairs or ())
    if circle := circling(state):
        yield with_step(circle[0], in_one_line(circle[1]))
    elif states["CANCELLED"] >= MANY_MOVES and not states["FINISHED"] and (repair := chief_error(state)):
        said = f"{states['CANCELLED']} moves of replicas were given up, and none ended well: `{repair.error}`"
        yield with_step(said, in_one_line(for_the_scheduler(repair)))
    elif not states["RUNNING"] and not states["FINISHED"] and (repair := chief_error(state)):
        yield from _misplaced(state, repair)


def _misplaced(state: DorisState, repair: Repair) -> Iterator[str]:
    """A colocated tablet may go to one BE only, so what stops its move seldom passes."""
    if any(db.counts.get(facts.COLOCATE_MOVE) for db in state.databases or ()):
        step = in_one_line(for_the_scheduler(repair))
        if shared := shared_hosts(repair, facts.replica_targets(state)):
            step = f"{shared}. `SHOW TABLET {repair.tablet}` leads to its replicas. {SAME_HOST}"
        yield with_step(f"no tablet is being moved, and the scheduler says `{repair.error}`", step)


def _why_not_repaired(state: DorisState) -> str:
    """No BE is down."""
    kinds = {kind for db in state.databases or () for kind in _short_kinds(db)}
    said, takers = _for_the_repair(state, kinds), facts.replica_targets(state)
    most = max((be.tablets or 0 for be in takers), default=0)
    emptied = [be.name for be in takers if be.tablets is not None and be.tablets * 2 < most]
    if emptied and any(db.counts.get("ForceRedundant") for db in state.databases or ()):
        return f"{said}\n{ADDED_AGAIN.format(names=format_list(emptied, 3))}"
    return said


def _for_the_repair(state: DorisState, kinds: set[str]) -> str:
    takers = facts.replica_targets(state)
    if facts.is_on(state, SCHEDULER_OFF):
        return SWITCH_ON
    if "ReplicaMissingForTag" in kinds:
        return WRONG_TAG
    full = [be.name for be in takers if not facts.accepts_repairs(state, be)]
    if "ReplicaMissing" in kinds and full and len(takers) - len(full) < facts.SAFE_REPLICAS:
        return f"{format_list(full, 3)}: no disk takes a replica, as each is too full or offline. {MAKE_ROOM}"
    if circle := circling(state):
        return ".\n".join(circle)
    if any(repair.state == "FINISHED" for repair in state.repairs or ()):
        said = f"{GETS_ON}\n{BEHIND_LOADS}" if any(be.draining for be in state.backends or ()) else GETS_ON
        return f"{said}\n{MORE_SLOTS}" if queued(state) >= LONG_QUEUE else said
    if repair := chief_error(state):
        roomy = facts.count_hosts([be for be in takers if be.name not in full])
        all_stay = not any(be.draining for be in state.backends or ())
        has_place = "dest path" in (repair.error or "") and roomy >= facts.SAFE_REPLICAS and all_stay
        said = HOSTS_ENOUGH.format(hosts=roomy, tablet=repair.tablet) if has_place else with_hosts(repair, takers)
        return f"{said}\nThe scheduler says `{repair.error}`"
    if "ReplicaMissing" in kinds and (hosts := facts.count_hosts(takers)) < facts.SAFE_REPLICAS:
        return f"no BE is down, but they are on {plural(hosts, 'host')}. {MORE_HOSTS}"
    running = [f"tablet {repair.tablet}" for repair in state.repairs or () if repair.state == "RUNNING"]
    said = STILL_RUNS.format(tablets=format_list(running, 3)) if running else NONE_DOWN
    # Old releases count all as Unhealthy, and name the kind only in the scheduler's queue.
    if "VersionIncomplete" in kinds or any(repair.need == "VERSION_INCOMPLETE" for repair in state.repairs or ()):
        return f"{said}.\n{MISSES_VERSIONS}.\n{LEFT_IN_A_MOVE}"
    return said


def _short_kinds(database: Database) -> dict[str, int]:
    """Colocated tablets are out of place whenever their group is balanced: that is no alarm."""
    return {kind: n for kind, n in facts.under_replicated(database).items() if kind != facts.COLOCATE_MOVE}


CHECKS = (
    Check(
        "DORIS_TABLETS_UNHEALTHY",
        _tablets,
        needs=("databases",),
        uses=("backends", "disks", "repairs", "colocations", "views"),
        thresholds=(Threshold("unhealthy", "", 1, None),),
    ),
)
