"""Which Doris servers may stop now. In doubt, the answer is no."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from bdops.components.doris import facts
from bdops.components.doris.client.quoting import identifier
from bdops.components.doris.gates.stop_notes import stop_notes
from bdops.components.doris.state import Backend, DorisState, Frontend, TableReplicas, short_name
from bdops.core.gate import Budget, GateFacts, Obstacle, Permission, with_objects
from bdops.core.quorum import Quorum, majority
from bdops.core.units import format_list, plural

RULES = {
    "DORIS_UNREAD": "The master has reported the members and, for a BE, the health and replicas of the tablets.",
    "DORIS_NOT_LISTED": "The cluster lists the instance, so its data is known.",
    "DORIS_ONE_MASTER": "There is a master, and all FEs follow the same one.",
    "DORIS_FE_MAJORITY": "A majority of the followers stays alive and in sync. Acceptable with one or two followers.",
    "DORIS_FE_NO_IMAGE": "The master has not failed to write an image. Otherwise an FE may not start. Acceptable.",
    "DORIS_FE_RECOVERY": "The FE's settings lack `metadata_failure_recovery`. Start options are not seen. Acceptable.",
    "DORIS_NEXT_MASTER": "No follower has a setting that would delete what the master keeps. Acceptable.",
    "DORIS_RESTORE_COMMITS": "No restore is committing. A failure then can damage its table. Acceptable.",
    "DORIS_EMPTY_TABLETS": "`recover_with_empty_tablet` is off, so a BE's start cannot empty tablets. Acceptable.",
    "DORIS_LOSSES_UNKNOWN": "The FEs have reported the jobs and settings that could lose data in a stop. Acceptable.",
    "DORIS_TABLETS_SHORT": "No tablet lacks a replica. Doris does not report which BEs hold the rest. Acceptable.",
    "DORIS_TABLETS_LOST": "No tablet is unrecoverable. Acceptable.",
    "DORIS_BE_UNREPORTED": "Every other BE reports its tablets, so their health is current. Acceptable.",
    "DORIS_LAST_REPLICA": "Every tablet keeps a readable replica. Acceptable.",
    "DORIS_OWN_TABLES": "Doris's statistics and audit log stay usable if they have under 3 replicas. Acceptable.",
    "DORIS_GROUP_REPLICA": "A tablet in several resource groups keeps a replica in each. Acceptable.",
    "DORIS_WRITE_MAJORITY": "Every tablet keeps what loads need: a majority, or `min_load_replica_num`. Acceptable.",
    "DORIS_REPLICAS_UNKNOWN": "The replicas of every table and the health of every view are known. Acceptable.",
}
DELETING_SETTINGS = {
    facts.DYNAMIC_PARTITIONS: "drop old dynamic partitions",
    facts.RECYCLE_BIN_EXPIRY: "empty the recycle bin sooner",
    facts.EMPTY_TABLETS: "replace lost tablets by empty ones",
}
READINGS = frozenset(
    {"databases", "disks", "spreads", "figures", "jobs", "queries", "loads", "commits", "routine_loads", "colocations"}
)


def gate_facts(state: DorisState) -> GateFacts:

    names = frozenset(server.name for server in state.expected or ())
    if state.frontends is None:
        return GateFacts(names=names, obstacles=(_unread(state, "frontends", None),))
    if facts.find_master(state) is None or facts.rival_masters(state):
        harm = "the FEs follow different masters" if facts.rival_masters(state) else DorisState.NO_LEADER
        foreign = facts.foreign_frontends(state)  # Stopping such an FE is the fix.
        obstacle = Obstacle(
            "DORIS_ONE_MASTER", "the master", harm, Permission.REFUSE, names - foreign if foreign else None
        )
        return GateFacts(names=names, obstacles=(obstacle,))
    if not facts.voters(state):
        unknown = Obstacle("DORIS_UNREAD", "the quorum", facts.NO_VOTER, Permission.UNKNOWN)
        return GateFacts(names=names, obstacles=(unknown,))
    obstacles = [*_not_listed(state, "fe"), *_no_image(state), *_in_recovery(state), *_data_loss_risks(state)]
    obstacles += _misdirected(state, names)
    budgets = [_follower_budget(state)]
    backends = frozenset(server.name for server in state.expected or () if server.role == "be")
    if missing := [name for name in ("backends", "databases", "spreads") if getattr(state, name) is None]:
        obstacles += [_unread(state, name, backends) for name in missing]
    elif state.shares_storage:
        harm = "bdops does not support this check with shared storage"
        obstacles.append(Obstacle("DORIS_UNREAD", "the BEs", harm, Permission.UNKNOWN, backends))
    else:
        obstacles += [*_not_listed(state, "be"), *_tablets(state), *_colocated(state), *_unreported(state)]
        budgets += [*_replica_budgets(state), *_group_budgets(state)]
    return GateFacts(names=names, budgets=tuple(budgets), obstacles=tuple(obstacles), notes=stop_notes(state))


def _misdirected(state: DorisState, names: frozenset[str]) -> Iterator[Obstacle]:
    """The FE that follows the wrong master may stop, because a restart fixes it."""
    misdirected = facts.misdirected_frontends(state)
    for name, fe in misdirected.items():
        harm = f"it follows {fe.name} instead of the master. If that persists, restart it first"
        yield Obstacle("DORIS_ONE_MASTER", short_name(name), harm, Permission.WAIT, names - misdirected.keys())


def _no_image(state: DorisState) -> Iterator[Obstacle]:
    """The master replays the journal to write an image, as an FE does at its start.

    The counters have no order, so successful images do not show that the last attempt succeeded.
    """
    master = facts.master_metrics(state)
    if master and (failed := master.failed.get("image_write")):
        since = "wrote none" if master.images_written == 0 else "may still be failing"
        harm = (
            f"the master failed {plural(failed, 'time')} to write an image, and {since}. An FE may fail to replay the "
            "journal when it starts. Search the master's fe.log for `Checkpoint`. If the cause is a full heap, copy "
            "`meta_dir`, accept the risk, and restart with a larger heap"
        )
        if master.images_written != 0:
            harm += ". Accept it too if that log has a finished checkpoint after the last failure"
        alive = frozenset(fe.instance for fe in state.frontends or () if fe.alive and fe.instance)
        yield Obstacle("DORIS_FE_NO_IMAGE", "the image", harm, Permission.REFUSE, alive, acceptable=True)


def _in_recovery(state: DorisState) -> Iterator[Obstacle]:
    """Such an FE resets the FE group to itself when it starts (Doris manual, Metadata Operations and Maintenance)."""
    for name, key in facts.enabled_switches(state):
        if key == "metadata_failure_recovery":
            harm = f"`{key}` is true: {facts.SWITCHES[key]}. Remove the line from its fe.conf, then accept the risk"
            yield Obstacle(
                "DORIS_FE_RECOVERY", short_name(name), harm, Permission.REFUSE, frozenset({name}), acceptable=True
            )


def _data_loss_risks(state: DorisState) -> Iterator[Obstacle]:
    """Yield the ways in which a stop can lose data although enough servers remain."""
    master = frozenset(fe.instance for fe in state.frontends or () if fe.is_master and fe.instance)
    holders = _live_holders(state)
    for subject, question, instances in _unknown_losses(state, master, holders):
        harm = f"it is unknown whether {question}"
        yield Obstacle("DORIS_LOSSES_UNKNOWN", subject, harm, Permission.UNKNOWN, instances, acceptable=True)
    if facts.is_on(state, facts.EMPTY_TABLETS):
        harm = (
            f"turn `{facts.EMPTY_TABLETS}` off first. If a BE returns without a disk, each tablet that has no other "
            "replica is replaced by an empty one"
        )
        yield Obstacle("DORIS_EMPTY_TABLETS", "the tablets", harm, Permission.REFUSE, holders, acceptable=True)
    for job in state.jobs or ():
        if job.kind == "restore" and job.state in ("COMMIT", "COMMITTING"):
            harm = f"wait for the restore in {job.database}. If it fails now, it may damage a table that it overwrites"
            yield Obstacle("DORIS_RESTORE_COMMITS", job.name, harm, Permission.WAIT, master | holders, acceptable=True)
    yield from _next_master(state, master)


def _next_master(state: DorisState, master: frozenset[str]) -> Iterator[Obstacle]:
    current = facts.master_settings(state)
    for name, settings in facts.follower_settings(state).items():
        for key, effect in DELETING_SETTINGS.items():
            if _deletes_more(current.get(key, ""), settings.get(key, "")):
                harm = (
                    f"`{key}` is {current[key]} here and {settings[key]} on {name}, which as the next master would "
                    f"{effect}. Put the master's value into every fe.conf, and restart that FE first, after `can-stop`"
                )
                yield Obstacle("DORIS_NEXT_MASTER", name, harm, Permission.REFUSE, master, acceptable=True)


def _unknown_losses(
    state: DorisState, master: frozenset[str], holders: frozenset[str]
) -> Iterator[tuple[str, str, frozenset[str]]]:
    """Yield the subject, the open question, and the instances whose stop depends on it."""
    errors = [job.error for job in state.jobs or () if job.state is None and job.kind == "restore"]
    if state.jobs is None or errors:
        reason = errors[0] if errors else state.unread.get("jobs", "not read")
        yield "the jobs", f"a restore is committing ({reason}). Check `SHOW RESTORE`", master | holders
    yield from _unknown_settings(state, master, holders)


def _unknown_settings(
    state: DorisState, master: frozenset[str], holders: frozenset[str]
) -> Iterator[tuple[str, str, frozenset[str]]]:
    unread = {server.name for server in state.servers or () if server.settings is None}
    reason = next((f" ({error})" for name, error in state.unread.items() if name.startswith("settings/")), "")
    if not master or master & unread:
        yield "the master", f"`{facts.EMPTY_TABLETS}` is off{reason}", holders
    followers = {fe.instance for fe in facts.voters(state) if fe.alive and not fe.is_master}
    if followers and (None in followers or unread & (master | followers)):
        yield "the followers", f"the next master has the same settings{reason}", master
    for fe in state.frontends or ():
        # Later releases have no such setting.
        if fe.instance and fe.instance in unread and facts.responds(state, fe) and facts.release(fe) < (2, 1):
            yield fe.name, f"`metadata_failure_recovery` is off in its fe.conf{reason}", frozenset({fe.instance})


def _deletes_more(now: str, then: str) -> bool:
    """Compare two values of one of DELETING_SETTINGS, which is a switch or a retention time."""
    return int(then) < int(now) if now.isdecimal() and then.isdecimal() else (now, then) == ("false", "true")


def _unread(state: DorisState, field: str, instances: frozenset[str] | None) -> Obstacle:
    reason = state.unread.get(field, "not read")
    if field == "spreads":
        reason += ". A cluster with many tables needs a longer --timeout"
    return Obstacle("DORIS_UNREAD", field, reason, Permission.UNKNOWN, instances)


def _not_listed(state: DorisState, role: str) -> Iterator[Obstacle]:
    for name in facts.unlisted_instances(state, role):
        harm = "the cluster does not list it by this address. Check `known_as` in the inventory"
        yield Obstacle("DORIS_NOT_LISTED", short_name(name), harm, Permission.UNKNOWN, frozenset({name}))


def _follower_budget(state: DorisState) -> Budget:
    def is_good(fe: Frontend) -> bool:
        lag = None if fe.instance in facts.misdirected_frontends(state) else facts.journal_lag(state, fe)
        return fe.alive and facts.responds(state, fe) is not False and lag is not None and lag < facts.MAX_BEHIND

    voters = facts.voters(state)
    good = [fe for fe in voters if is_good(fe)]
    quorum = Quorum.of((fe.address for fe in voters), (fe.address for fe in good))
    # Without a majority in sync, the cluster depends on the lagging followers too.
    needed = good if quorum.has_majority else [fe for fe in voters if fe.alive]
    harm = f"{len(good)} of {plural(len(voters), 'follower')} alive and in sync, {quorum.needed} needed for a master"
    members = frozenset(fe.instance for fe in needed if fe.instance)
    return Budget("DORIS_FE_MAJORITY", members, quorum.spare, harm, ("the quorum",), acceptable=len(voters) <= 2)


def _holders(state: DorisState) -> list[Backend]:
    return [be for be in state.backends or () if be.tablets]


def _live_holders(state: DorisState) -> frozenset[str]:
    return frozenset(be.instance for be in _holders(state) if be.alive and be.instance)


def _unavailable(state: DorisState) -> set[int]:
    """The master needs several heartbeats to notice a death, so a BE that alone does not respond counts as down."""
    responds = {be.id: facts.responds(state, be) for be in state.backends or ()}
    return {
        be.id
        for be in _holders(state)
        if not be.alive or be.stopping or (responds[be.id] is False and any(responds.values()))
    }


def _tablets(state: DorisState) -> Iterator[Obstacle]:
    alive = _live_holders(state)
    for db in state.databases or ():
        if lost := db.counts.get(facts.LOST):
            harm = f"{plural(lost, 'tablet')} without any good replica"
            yield Obstacle("DORIS_TABLETS_LOST", db.name, harm, Permission.REFUSE, alive, acceptable=True)
        if count := sum(facts.under_replicated(db).values()):
            harm = f"{plural(count, 'tablet')} unhealthy, and this BE may hold a replica that they need"
            yield Obstacle("DORIS_TABLETS_SHORT", db.name, harm, Permission.WAIT, alive, acceptable=True)
        elif count := db.counts.get(facts.SPARE_OR_BAD, 0):
            harm = f"{plural(count, 'colocated tablet')} with a redundant or bad replica, which Doris counts alike"
            yield Obstacle("DORIS_TABLETS_SHORT", db.name, harm, Permission.WAIT, alive, acceptable=True)
    for view in state.spreads or ():
        if view.unhealthy:
            statement = f"SHOW REPLICA STATUS FROM {identifier(view.table)}"
            harm = f"{plural(view.unhealthy, 'tablet')} unhealthy. See `{statement}`"
            yield Obstacle("DORIS_TABLETS_SHORT", view.table, harm, Permission.WAIT, alive, acceptable=True)
    if unknown := [spread for spread in state.spreads or () if spread.replicas is None]:
        tables, harm = format_list(table.table for table in unknown), unknown[0].error or "not reported"
        yield Obstacle("DORIS_REPLICAS_UNKNOWN", tables, harm, Permission.UNKNOWN, alive, acceptable=True)


def _colocated(state: DorisState) -> Iterator[Obstacle]:
    """A replica on a dropped BE appears in none of Doris's counts."""
    alive = {be.id: be.instance for be in _holders(state) if be.alive and be.instance}
    for group in state.colocations or ():
        if dropped := format_list(map(str, facts.dropped_backends(state, group)), 3):
            harm = f"this colocation group lacks the replicas of a dropped BE ({dropped}). Run `bdops doris check`"
            members = frozenset(name for number, name in alive.items() if number in (group.backends or ()))
            yield Obstacle("DORIS_TABLETS_SHORT", group.name, harm, Permission.WAIT, members, acceptable=True)
    if reason := facts.unread_colocations(state):
        every = frozenset(alive.values())
        yield Obstacle("DORIS_REPLICAS_UNKNOWN", "colocated tables", reason, Permission.UNKNOWN, every, acceptable=True)


def _unreported(state: DorisState) -> Iterator[Obstacle]:
    """The BE that does not report may itself stop. Nothing relies on its replicas, and a restart may fix it."""
    late = [(be, "it does not report its tablets", Permission.UNKNOWN) for be, _ in facts.overdue_reports(state)]
    due = [
        (be, "it has not reported its tablets since its start", Permission.WAIT)
        for be in facts.awaiting_first_report(state)
    ]
    for be, what, permission in (*late, *due):
        if be.tablets:
            others = frozenset(
                holder.instance for holder in _holders(state) if holder.alive and holder.instance and holder != be
            )
            harm = f"{what}, so the master cannot know whether its replicas are good"
            yield Obstacle("DORIS_BE_UNREPORTED", be.name, harm, permission, others, acceptable=True)


def _replica_budgets(state: DorisState) -> Iterator[Budget]:
    """Assume that any BEs which hold a table share one of its tablets. With many tablets that is true."""
    by_placement: dict[tuple[int, int, tuple[int, ...] | None], list[TableReplicas]] = {}
    for table in state.spreads or ():
        if table.replicas is not None:
            by_placement.setdefault((table.replicas, table.loads_need or 0, table.backends), []).append(table)
    unavailable = _unavailable(state)
    all_holders = _holders(state)
    positions = {be.id: position for position, be in enumerate(all_holders)}
    shared: dict[Budget, list[str]] = {}
    for (replicas, loads_need, ids), tables in by_placement.items():
        indices = range(len(all_holders)) if ids is None else sorted({positions[id] for id in ids if id in positions})
        holders = [all_holders[position] for position in indices]
        for budget in _budgets(replicas, holders, unavailable, loads_need):
            for table in tables:
                shared.setdefault(_internal_table_budget(budget, table), []).append(table.table)
    return with_objects(shared)


def _internal_table_budget(budget: Budget, table: TableReplicas) -> Budget:
    """A new Doris 4.0.8 has an audit log with one replica. Accepting that risk must not cover other tables."""
    if not table.table.startswith(f"{facts.INTERNAL}.") or (table.replicas or 0) >= facts.SAFE_REPLICAS:
        return budget
    harm = (
        f"{budget.harm}. This is Doris's own table. With three BEs, "
        '`ALTER TABLE name MODIFY PARTITION (*) SET ("replication_num" = "3")` fixes it'
    )
    return replace(budget, rule="DORIS_OWN_TABLES", harm=harm)


def _group_budgets(state: DorisState) -> Iterator[Budget]:
    """A user who is bound to a resource group reads only its replicas (Doris's manual, Resource Group)."""
    tables: dict[tuple[str, int], list[str]] = {}
    for table in state.spreads or ():
        for group_and_replicas in table.by_group.items():
            tables.setdefault(group_and_replicas, []).append(table.table)
    unavailable = _unavailable(state)
    for (group, replicas), names in tables.items():
        query_budget = next(_budgets(replicas, [be for be in _holders(state) if be.group == group], unavailable))
        harm = f"in the resource group {group}, {query_budget.harm} for users who may use only that group"
        yield Budget(
            "DORIS_GROUP_REPLICA", query_budget.members, query_budget.spare, harm, tuple(names), acceptable=True
        )


def _budgets(replicas: int, holders: list[Backend], unavailable: set[int], loads_need: int = 0) -> Iterator[Budget]:
    """Yield the budget for queries, then for loads. A table that needs less than a majority still keeps one."""
    down = [be.name for be in holders if be.id in unavailable]
    have = plural(replicas, "replica") + (f", and down already: {format_list(down, 3)}" if down else "")
    up = [be for be in holders if be.id not in unavailable]

    def budget(rule: str, needed: int, harm: str, switch: str, off: list[Backend]) -> Budget:
        spare = replicas - needed - len(down) - len(off)
        switched = f", and {switch} on {format_list((be.name for be in off), 3)}" if off else ""
        members = _counted_instances(holders, [be for be in up if be not in off], spare)
        return Budget(rule, members, spare, f"{have}{switched}: {harm}", acceptable=True)

    yield budget("DORIS_LAST_REPLICA", 1, "queries would fail", "disable_query", [be for be in up if be.queries_off])
    if replicas > 1:
        needed = max(majority(replicas), min(loads_need, replicas))
        harm = f"loads need {needed}" + (" (`min_load_replica_num`)" if needed > majority(replicas) else "")
        yield budget("DORIS_WRITE_MAJORITY", needed, harm, "disable_load", [be for be in up if be.loads_off])


def _counted_instances(holders: list[Backend], serving: list[Backend], spare: int) -> frozenset[str]:
    """A BE that is only unreachable or disabled may still serve. Without a spare, its stop counts like any other."""
    backends = [be for be in holders if be.alive] if spare < 0 else serving
    return frozenset(be.instance for be in backends if be.instance)
