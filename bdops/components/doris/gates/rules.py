"""What may go down in a Doris cluster. Pure. In doubt it refuses."""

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
    "DORIS_UNREAD": "The master has told who belongs to the cluster, and for a BE how tablets and replicas stand.",
    "DORIS_NOT_LISTED": "The cluster lists the instance: else it is not known what it holds.",
    "DORIS_ONE_MASTER": "There is a master, and all FEs name the same one.",
    "DORIS_FE_MAJORITY": "A majority of the followers stays alive and in step. Acceptable with one or two followers.",
    "DORIS_FE_NO_IMAGE": "The master has not failed to write an image: else an FE may not start again. Acceptable.",
    "DORIS_FE_RECOVERY": "The FE's settings lack `metadata_failure_recovery`. Its options are not seen. Acceptable.",
    "DORIS_NEXT_MASTER": "No follower has a setting by which it would delete what the master keeps. Acceptable.",
    "DORIS_RESTORE_COMMITS": "No restore is seen at its commit: a failure then can damage its table. Acceptable.",
    "DORIS_EMPTY_TABLETS": "`recover_with_empty_tablet` is off: else a BE's start can empty tablets. Acceptable.",
    "DORIS_LOSSES_UNKNOWN": "The FEs have told the jobs and settings by which a stop could lose data. Acceptable.",
    "DORIS_TABLETS_SHORT": "No tablet lacks a replica: Doris does not tell which BEs hold the others. Acceptable.",
    "DORIS_TABLETS_LOST": "No tablet is unrecoverable. Acceptable.",
    "DORIS_BE_UNREPORTED": "Every other BE with tablets reports them: else their health is old news. Acceptable.",
    "DORIS_LAST_REPLICA": "Every tablet keeps a replica that can be read. Acceptable.",
    "DORIS_OWN_TABLES": "Doris's statistics and audit log stay usable, where they have under 3 replicas. Acceptable.",
    "DORIS_GROUP_REPLICA": "A tablet in several resource groups keeps a replica in each. Acceptable.",
    "DORIS_WRITE_MAJORITY": "Every tablet keeps what loads need: a majority, or `min_load_replica_num`. Acceptable.",
    "DORIS_REPLICAS_UNKNOWN": "The replicas of every table are known, and the health of every view. Acceptable.",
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
    """The budgets and obstacles of a state."""
    names = frozenset(one.name for one in state.expected or ())
    if state.frontends is None:
        return GateFacts(names=names, obstacles=(_unread(state, "frontends", None),))
    if facts.find_master(state) is None or facts.rival_masters(state):
        harm = "the FEs name different masters" if facts.rival_masters(state) else DorisState.NO_LEADER
        apart = facts.foreign_frontends(state)  # To stop such an FE is the cure.
        obstacle = Obstacle("DORIS_ONE_MASTER", "the master", harm, Permission.REFUSE, names - apart if apart else None)
        return GateFacts(names=names, obstacles=(obstacle,))
    if not facts.voters(state):
        unknown = Obstacle("DORIS_UNREAD", "the quorum", facts.NO_VOTER, Permission.UNKNOWN)
        return GateFacts(names=names, obstacles=(unknown,))
    obstacles = [*_not_listed(state, "fe"), *_no_image(state), *_in_recovery(state), *_data_loss_risks(state)]
    obstacles += _misdirected(state, names)
    budgets = [_follower_budget(state)]
    backends = frozenset(one.name for one in state.expected or () if one.role == "be")
    if missing := [name for name in ("backends", "databases", "spreads") if getattr(state, name) is None]:
        obstacles += [_unread(state, name, backends) for name in missing]
    elif state.shares_storage:
        harm = "the BEs share their storage: bdops does not know the rules of that mode"
        obstacles.append(Obstacle("DORIS_UNREAD", "the BEs", harm, Permission.UNKNOWN, backends))
    else:
        obstacles += [*_not_listed(state, "be"), *_tablets(state), *_colocated(state), *_unreported(state)]
        budgets += [*_replica_budgets(state), *_group_budgets(state)]
    return GateFacts(names=names, budgets=tuple(budgets), obstacles=tuple(obstacles), notes=stop_notes(state))


def _misdirected(state: DorisState, names: frozenset[str]) -> Iterator[Obstacle]:
    """The FE that is mistaken may stop: a restart is its cure."""
    wrong = facts.misdirected_frontends(state)
    for name, fe in wrong.items():
        harm = f"it takes {fe.name} for the master. If that stays, restart it first"
        yield Obstacle("DORIS_ONE_MASTER", short_name(name), harm, Permission.WAIT, names - wrong.keys())


def _no_image(state: DorisState) -> Iterator[Obstacle]:
    """To write an image the master replays the journal, as an FE does at its start.

    Its counts have no order. So images that were written do not show that the last try went well.
    """
    master = facts.master_metrics(state)
    if master and (failed := master.failed.get("image_write")):
        since = "wrote none" if master.images_written == 0 else "bdops cannot tell whether it still fails"
        harm = (
            f"the master failed {plural(failed, 'time')} to write one, and {since}: an FE may not get through the "
            "journal at its start. Look for `Checkpoint` in the master's fe.log. Is it only a full heap? Then a "
            "restart with a larger one is the cure: copy `meta_dir`, and accept the risk"
        )
        if master.images_written != 0:
            harm += ". Accept it too if that log has a finished checkpoint after the last failure"
        alive = frozenset(fe.instance for fe in state.frontends or () if fe.alive and fe.instance)
        yield Obstacle("DORIS_FE_NO_IMAGE", "the image", harm, Permission.REFUSE, alive, acceptable=True)


def _in_recovery(state: DorisState) -> Iterator[Obstacle]:
    """Its start resets the group of FEs to itself (Doris's manual, Metadata Operations and Maintenance)."""
    for name, key in facts.enabled_switches(state):
        if key == "metadata_failure_recovery":
            harm = f"`{key}` is true: {facts.SWITCHES[key]}. Take the line out of its fe.conf. Then accept the risk"
            yield Obstacle(
                "DORIS_FE_RECOVERY", short_name(name), harm, Permission.REFUSE, frozenset({name}), acceptable=True
            )


def _data_loss_risks(state: DorisState) -> Iterator[Obstacle]:
    """Where a stop could lose data although enough servers stay."""
    master = frozenset(fe.instance for fe in state.frontends or () if fe.is_master and fe.instance)
    holders = frozenset(be.instance for be in _holders(state) if be.alive and be.instance)
    yield from _unknown_losses(state, master, holders)
    if facts.is_on(state, facts.EMPTY_TABLETS):
        harm = facts.NO_EMPTY_TABLETS
        yield Obstacle("DORIS_EMPTY_TABLETS", "the tablets", harm, Permission.REFUSE, holders, acceptable=True)
    for job in state.jobs or ():
        if job.kind == "restore" and job.state in ("COMMIT", "COMMITTING"):
            harm = f"wait for the restore in {job.database}: if it fails now, it may damage a table that it overwrites"
            yield Obstacle("DORIS_RESTORE_COMMITS", job.name, harm, Permission.WAIT, master | holders, acceptable=True)
    own = facts.master_settings(state)
    for name, its in facts.follower_settings(state).items():
        for key, effect in DELETING_SETTINGS.items():
            if _deletes_more(own.get(key, ""), its.get(key, "")):
                harm = (
                    f"`{key}` is {own[key]} here and {its[key]} on {name}: as the next master it would {effect}. "
                    "Put the master's value into every fe.conf, and restart that FE first, after `can-stop`"
                )
                yield Obstacle("DORIS_NEXT_MASTER", name, harm, Permission.REFUSE, master, acceptable=True)


def _unknown_losses(state: DorisState, master: frozenset[str], holders: frozenset[str]) -> Iterator[Obstacle]:
    untold = []
    errors = [job.error for job in state.jobs or () if job.state is None and job.kind == "restore"]
    if state.jobs is None or errors:
        why = errors[0] if errors else state.unread.get("jobs", "not read")
        untold.append(("the jobs", f"a restore commits ({why}). `SHOW RESTORE` tells it", master | holders))
    silent = {server.name for server in state.servers or () if server.settings is None}
    reason = next((f" ({why})" for name, why in state.unread.items() if name.startswith("settings/")), "")
    if not master or master & silent:
        untold.append(("the master", f"`{facts.EMPTY_TABLETS}` is off{reason}", holders))
    followers = {fe.instance for fe in facts.voters(state) if fe.alive and not fe.is_master}
    if followers and (None in followers or silent & (master | followers)):
        untold.append(("the followers", f"the next master has the same settings{reason}", master))
    for fe in state.frontends or ():
        # Later releases have no such setting.
        if fe.instance and fe.instance in silent and facts.responds(state, fe) and facts.release(fe) < (2, 1):
            question = f"`metadata_failure_recovery` is off in its fe.conf{reason}"
            untold.append((fe.name, question, frozenset({fe.instance})))
    for subject, question, instances in untold:
        harm = f"not told: whether {question}"
        yield Obstacle("DORIS_LOSSES_UNKNOWN", subject, harm, Permission.UNKNOWN, instances, acceptable=True)


def _deletes_more(now: str, then: str) -> bool:
    """Of two values of a setting in DELETES: a switch, or a time to keep something."""
    return int(then) < int(now) if now.isdecimal() and then.isdecimal() else (now, then) == ("false", "true")


def _unread(state: DorisState, reading: str, instances: frozenset[str] | None) -> Obstacle:
    why = state.unread.get(reading, "not read")
    if reading == "spreads" and why.startswith("no answer"):
        why += "; there are questions for each table, so many tables need a longer --timeout"
    return Obstacle("DORIS_UNREAD", reading, why, Permission.UNKNOWN, instances)


def _not_listed(state: DorisState, role: str) -> Iterator[Obstacle]:
    for name in facts.unlisted_instances(state, role):
        harm = "the cluster does not list it by this address: see `known_as` in the inventory"
        yield Obstacle("DORIS_NOT_LISTED", short_name(name), harm, Permission.UNKNOWN, frozenset({name}))


def _follower_budget(state: DorisState) -> Budget:
    def is_good(fe: Frontend) -> bool:
        lag = None if fe.instance in facts.misdirected_frontends(state) else facts.journal_lag(state, fe)
        return fe.alive and facts.responds(state, fe) is not False and lag is not None and lag < facts.MAX_BEHIND

    voters = facts.voters(state)
    good = [fe for fe in voters if is_good(fe)]
    quorum = Quorum.of((fe.address for fe in voters), (fe.address for fe in good))
    # Where the good ones are no majority, the cluster stands on the doubtful ones too.
    needed = good if quorum.has_majority else [fe for fe in voters if fe.alive]
    harm = f"{len(good)} of {plural(len(voters), 'follower')} alive and in step, {quorum.needed} needed for a master"
    members = frozenset(fe.instance for fe in needed if fe.instance)
    return Budget("DORIS_FE_MAJORITY", members, quorum.spare, harm, ("the quorum",), acceptable=len(voters) <= 2)


def _holders(state: DorisState) -> list[Backend]:
    return [be for be in state.backends or () if be.tablets]


def _unavailable(state: DorisState) -> set[int]:
    """The master takes some heartbeats to see a death. A BE that is silent while others answer counts as gone."""
    said = {be.id: facts.responds(state, be) for be in state.backends or ()}
    return {
        be.id for be in _holders(state) if not be.alive or be.stopping or (said[be.id] is False and any(said.values()))
    }


def _tablets(state: DorisState) -> Iterator[Obstacle]:
    alive = frozenset(be.instance for be in _holders(state) if be.alive and be.instance)
    for db in state.databases or ():
        if lost := db.counts.get(facts.LOST):
            harm = f"{plural(lost, 'tablet')} without any good replica"
            yield Obstacle("DORIS_TABLETS_LOST", db.name, harm, Permission.REFUSE, alive, acceptable=True)
        if count := sum(facts.under_replicated(db).values()):
            harm = f"{plural(count, 'tablet')} not healthy: it may hold a replica that they need"
            yield Obstacle("DORIS_TABLETS_SHORT", db.name, harm, Permission.WAIT, alive, acceptable=True)
        elif count := db.counts.get(facts.SPARE_OR_BAD, 0):
            harm = f"{plural(count, 'colocated tablet')} with a spare replica or a bad one: Doris counts both alike"
            yield Obstacle("DORIS_TABLETS_SHORT", db.name, harm, Permission.WAIT, alive, acceptable=True)
    for view in state.spreads or ():
        if view.unhealthy:
            statement = f"SHOW REPLICA STATUS FROM {identifier(view.table)}"
            harm = f"{plural(view.unhealthy, 'tablet')} not healthy: see `{statement}`"
            yield Obstacle("DORIS_TABLETS_SHORT", view.table, harm, Permission.WAIT, alive, acceptable=True)
    if untold := [spread for spread in state.spreads or () if spread.replicas is None]:
        tables, harm = format_list(one.table for one in untold), untold[0].error or "not told"
        yield Obstacle("DORIS_REPLICAS_UNKNOWN", tables, harm, Permission.UNKNOWN, alive, acceptable=True)


def _colocated(state: DorisState) -> Iterator[Obstacle]:
    """A replica on a dropped BE is in none of Doris's counts."""
    alive = {be.id: be.instance for be in _holders(state) if be.alive and be.instance}
    for group in state.colocations or ():
        if gone := format_list(map(str, facts.dropped_backends(state, group)), 3):
            harm = f"this colocation group lacks the replicas of a dropped BE ({gone}): see `bdops doris check`"
            its = frozenset(name for number, name in alive.items() if number in (group.backends or ()))
            yield Obstacle("DORIS_TABLETS_SHORT", group.name, harm, Permission.WAIT, its, acceptable=True)
    if why := facts.unread_colocations(state):
        every = frozenset(alive.values())
        yield Obstacle("DORIS_REPLICAS_UNKNOWN", "colocated tables", why, Permission.UNKNOWN, every, acceptable=True)


def _unreported(state: DorisState) -> Iterator[Obstacle]:
    """The BE itself may stop: nothing then rests on its replicas, and a restart may be its cure."""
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
            harm = f"{what}: the master cannot know whether its replicas are good"
            yield Obstacle("DORIS_BE_UNREPORTED", be.name, harm, permission, others, acceptable=True)


def _replica_budgets(state: DorisState) -> Iterator[Budget]:
    """Any BEs that hold a table are taken to share a tablet of it. With many tablets that is so."""
    alike: dict[tuple[int, int, tuple[int, ...] | None], list[TableReplicas]] = {}
    for spread in state.spreads or ():
        if spread.replicas is not None:
            alike.setdefault((spread.replicas, spread.loads_need or 0, spread.backends), []).append(spread)
    gone = _unavailable(state)
    everyone = _holders(state)
    positions = {be.id: position for position, be in enumerate(everyone)}
    shared: dict[Budget, list[str]] = {}
    for (replicas, loads_need, ids), spreads in alike.items():
        own = range(len(everyone)) if ids is None else sorted({positions[id] for id in ids if id in positions})
        holders = [everyone[position] for position in own]
        for budget in _budgets(replicas, holders, gone, loads_need):
            for spread in spreads:
                shared.setdefault(_internal_table_budget(budget, spread), []).append(spread.table)
    return with_objects(shared)


def _internal_table_budget(budget: Budget, spread: TableReplicas) -> Budget:
    """A new Doris 4.0.8 leaves its audit log with one replica. Whoever accepts that must not risk all other tables."""
    if not spread.table.startswith(f"{facts.INTERNAL}.") or (spread.replicas or 0) >= facts.SAFE_REPLICAS:
        return budget
    harm = (
        f"{budget.harm}. This is Doris's own table. With three BEs, "
        '`ALTER TABLE name MODIFY PARTITION (*) SET ("replication_num" = "3")` mends it'
    )
    return replace(budget, rule="DORIS_OWN_TABLES", harm=harm)


def _group_budgets(state: DorisState) -> Iterator[Budget]:
    """A user who is bound to a resource group reads only its replicas (Doris's manual, Resource Group)."""
    tables: dict[tuple[str, int], list[str]] = {}
    for spread in state.spreads or ():
        for group_and_replicas in spread.by_group.items():
            tables.setdefault(group_and_replicas, []).append(spread.table)
    gone = _unavailable(state)
    for (group, replicas), names in tables.items():
        reading = next(_budgets(replicas, [be for be in _holders(state) if be.group == group], gone))
        harm = f"in the resource group {group}, {reading.harm} for users who may use only that group"
        yield Budget("DORIS_GROUP_REPLICA", reading.members, reading.spare, harm, tuple(names), acceptable=True)


def _budgets(replicas: int, holders: list[Backend], gone: set[int], loads_need: int = 0) -> Iterator[Budget]:
    """For queries first, then for loads. A table that asks for less than a majority still keeps one."""
    down = [be.name for be in holders if be.id in gone]
    have = plural(replicas, "replica") + (f", and down already: {format_list(down, 3)}" if down else "")
    up = [be for be in holders if be.id not in gone]
    rules = [("DORIS_LAST_REPLICA", 1, "queries would fail", "disable_query", [be for be in up if be.queries_off])]
    if replicas > 1:
        most = max(majority(replicas), min(loads_need, replicas))
        need = f"loads need {most}" + " (`min_load_replica_num`)" * (most > majority(replicas))
        rules.append(("DORIS_WRITE_MAJORITY", most, need, "disable_load", [be for be in up if be.loads_off]))
    for rule, needed, harm, switch, off in rules:
        spare = replicas - needed - len(down) - len(off)
        # One that is only silent or switched off may well serve: without a spare its stop counts as that of any other.
        members = [be for be in holders if be.alive] if spare < 0 else [be for be in up if be not in off]
        switched = f", and {switch} on {format_list((be.name for be in off), 3)}" if off else ""
        names = frozenset(be.instance for be in members if be.instance)
        yield Budget(rule, names, spare, f"{have}{switched}: {harm}", acceptable=True)
