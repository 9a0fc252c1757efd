"""What a stop ends or holds up, and why a server may not start again. Pure. None of it forbids the stop."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator

from bdops.components.doris import facts
from bdops.components.doris.checks.common import SEND_AGAIN
from bdops.components.doris.state import Backend, DorisState, Frontend, Member
from bdops.core.units import format_duration, format_list, format_size, plural

Note = tuple[Iterable[Member], str]
"""The servers, and what is said of the stop of each."""

MASTER_SETTINGS = {
    **dict.fromkeys(("disable_tablet_scheduler", "disable_balance", "disable_colocate_balance"), "false"),
    **dict.fromkeys(("disable_load_job", facts.EMPTY_TABLETS), "false"),
    **dict.fromkeys((facts.DYNAMIC_PARTITIONS, facts.DROP_AFTER_DECOMMISSION), "true"),
    facts.RECYCLE_BIN_EXPIRY: "86400",
    "storage_high_watermark_usage_percent": str(facts.DEFAULT_WATERMARK),
}
"""Settings that act on the master alone, with their defaults. `ADMIN SET FRONTEND CONFIG` lasts until a restart."""
NEAR_VERSIONS = 1500
"""A compaction score near the default of `max_tablet_version_num`."""
FULL_HEAP = 0.9
LATE_COMMIT_S = 60
WRITER_HANGS = "see afterwards that each client writes again: a Flink job can stay RUNNING and write nothing"
AUTO_RESUME_SINCE = {(2, 1): 7, (3, 0): 2}
"""From which build of a release a routine load gets over the restart of a BE (Doris's Routine Load FAQ)."""


def stop_notes(state: DorisState) -> dict[str, str]:
    """By instance, what there is to know before its stop."""
    rules = (
        _running_jobs, _side_effects, _startup_risks, _upgrade, _lost_settings, _thin_majority, _slow_starts,
        _repairs_disabled, _weak_replicas, _compute_groups, _open_work, _clients, _open_loads,
    )  # fmt: skip
    notes = {
        query.name: [f"it runs {plural(query.running, 'statement')}, which will fail"]
        for query in state.queries or ()
        if query.running
    }
    for servers, said in (note for rule in rules for note in rule(state)):
        for server in servers:
            if server.instance and server.alive:
                notes.setdefault(server.instance, []).append(said)
    return {name: "; ".join(said) for name, said in notes.items()}


def _holders(state: DorisState) -> list[Backend]:
    return [be for be in state.backends or () if be.tablets and be.alive]


def _running_jobs(state: DorisState) -> Iterator[Note]:
    at_work = [job for job in state.jobs or () if job.state not in (None, "CANCELLED", "PENDING")]
    at_work = [job for job in at_work if job.kind not in ("table state", "dynamic partition")]
    jobs = format_list((f"the {job.kind} of {job.database}.{job.name}" for job in at_work), 3)
    untold = {job.database for job in state.jobs or () if job.state is None}
    said = [f"under way: {jobs}"] if at_work else []
    said += [f"not told: the schema changes and backups of {plural(len(untold), 'database')}"] if untold else []
    if said:
        yield _holders(state), f"{'; '.join(said)}. Such a job may wait for this BE, or fail"


def _side_effects(state: DorisState) -> Iterator[Note]:
    master = facts.find_master(state)
    if master and facts.voters(state)[1:]:
        yield [master], "it is the master: loads and changes of tables fail until another one is elected"
    full = [be for be in _holders(state) if (be.fullest_percent or 0) >= facts.FLOOD_PERCENT]
    for be in _holders(state):
        if be.draining:
            yield [be], f"its decommission has {plural(be.tablets, 'tablet')} left, which then lack a replica"
        if others := [one.name for one in full if one != be and one.group == be.group]:
            yield [be], f"a disk of {format_list(others, 3)} is nearly full: if it refuses loads, they find no majority"


def _startup_risks(state: DorisState) -> Iterator[Note]:
    """What a server lives with while it runs, and may fail on at its next start."""
    frontends, master = state.frontends or (), facts.master_metrics(state)
    late = [fe for fe in frontends if not fe.alive or (facts.journal_lag(state, fe) or 0) >= facts.MAX_BEHIND]
    for fe in frontends:
        if others := [one.name for one in late if one.joined and one != fe]:
            said = (
                f"{format_list(others, 3)} is down or far behind. Read that fe.log first: if it fails to replay the "
                "journal, this FE may not start again either"
            )
            yield [fe], said
    if not (master and master.failed):
        yield frontends, "not told: whether the master writes its images"
    for be in state.backends or ():
        if offline := [disk.path for disk in facts.backend_disks(state, be) if not disk.online]:
            said = (
                f"its disk {format_list(offline, 3)} is offline, and it may not start again with it. "
                f"`ignore_broken_disk = "
                "true` in be.conf starts it without that disk"
            )
            yield [be], said
            said = f"a disk of {be.name} is offline. If that is new, its replicas may still count as good: ask again"
            yield [holder for holder in _holders(state) if holder != be], f"{said} in two minutes"


def _upgrade(state: DorisState) -> Iterator[Note]:
    """All BEs go first, and the master last."""
    frontends = [fe for fe in state.frontends or () if facts.release(fe)]
    backends = [be for be in state.backends or () if be.alive and facts.release(be)]
    newest = max(map(facts.release, (*frontends, *backends)), default=())
    old = [fe for fe in frontends if facts.release(fe) < newest]
    master, name = facts.find_master(state), ".".join(map(str, newest))
    if master and facts.release(master) == newest:
        yield old, f"the master runs {name}. Start this FE again only with {name}: it may not read the newer journal"
    elif behind := [be.name for be in backends if facts.release(be) < newest]:
        yield (
            old,
            f"is this its upgrade to {name}? Then upgrade {format_list(behind, 3)} first: all BEs go before any FE",
        )
    elif master and (others := [fe.name for fe in old if fe != master and fe.alive]):
        yield [master], f"upgrade {format_list(others, 3)} first: under a master of {name} an older FE may end"


def _lost_settings(state: DorisState) -> Iterator[Note]:
    master, own = facts.find_master(state), facts.master_settings(state)
    if master is None:
        return
    heirs, said = facts.follower_settings(state), []
    for key, default in MASTER_SETTINGS.items():
        differ = {name: its[key] for name, its in heirs.items() if key in own and its.get(key, own[key]) != own[key]}
        if differ:
            name, value = next(iter(differ.items()))
            said.append(f"`{key}` is {own[key]} here and {value} on {name}")
        elif not heirs and own.get(key, default) != default:
            said.append(f"`{key}` is {own[key]}")
    if said:
        then = "the next master goes by its own settings" if heirs else "a start forgets what fe.conf does not have"
        yield [master], f"{then}: {', '.join(said)}"


def _thin_majority(state: DorisState) -> Iterator[Note]:
    voters = facts.voters(state)
    if len(voters) == 2:
        said = "the master may end too, as it finds no majority. To take this FE out for good, `DROP FOLLOWER` first"
        yield [fe for fe in voters if not fe.is_master], said
    if len(voters) == 1 and any(fe.alive and not fe.votes for fe in state.frontends or ()):
        yield voters, "the observers stop serving after 5 minutes without it (`meta_delay_toleration_second`)"
    full = {f.name for f in state.figures or () if f.old_heap_max and (f.old_heap or 0) >= FULL_HEAP * f.old_heap_max}
    for fe in voters if facts.follower_quorum(state).spare == 1 else ():
        if others := [voter.name for voter in voters if voter != fe and voter.instance in full]:
            yield (
                [fe],
                f"the heap of {format_list(others, 3)} is nearly full, and the majority then needs it: DORIS_FE_HEAP",
            )


def _slow_starts(state: DorisState) -> Iterator[Note]:
    if gone := [fe.name for fe in state.frontends or () if facts.is_long_dead(state, fe)]:
        said = (
            f"the journal has grown for a day or more, as {format_list(gone, 3)} is down. So this FE may be slow to "
            "start again, or fail: see the room in its `meta_dir` first"
        )
        yield state.frontends or (), said
    if facts.master_skipping_images(state):
        said = (
            "the master's heap may be too full to write images, and a start must replay all since the last one. That "
            "can take an hour: see the age of the newest file in `meta_dir`/image"
        )
        yield state.frontends or (), said
    master = facts.master_metrics(state)
    if master and (size := master.journal_bytes or 0) >= facts.LARGE_JOURNAL:
        yield state.frontends or (), f"the journal has {format_size(size)}, so a start may take long: DORIS_FE_IMAGE"
    for be in state.backends or ():
        if be.tablets >= facts.MANY_TABLETS:
            yield [be], f"it has {be.tablets:,} tablets, so its start may take long"
        if facts.has_full_disk(state, be):
            yield [be], "a disk of it is full, and it may not start again. Make room while it runs: DORIS_DISK"


def _repairs_disabled(state: DorisState) -> Iterator[Note]:
    if facts.is_on(state, "disable_tablet_scheduler"):
        said = (
            "`disable_tablet_scheduler` is on, so replicas that miss a load meanwhile are not repaired. Turn it off "
            "if tablets are not healthy afterwards"
        )
        yield _holders(state), said


def _weak_replicas(state: DorisState) -> Iterator[Note]:
    """While one BE is down, a load needs both other replicas."""
    if facts.heartbeats_are_stale(state):
        yield _holders(state), "the master's last heartbeats are not of this minute: it may not see a BE go or return"
    master = facts.master_metrics(state)
    scores = master.compaction if master else {}
    late = [be for be in state.backends or () if be.alive and scores.get(be.instance or be.address, 0) >= NEAR_VERSIONS]
    for be in state.backends or ():
        if be.tablets and (others := [one.name for one in late if one != be and one.group == be.group]):
            yield (
                [be],
                f"{format_list(others, 3)} is far behind in compaction: if it refuses loads, they find no majority",
            )


def _compute_groups(state: DorisState) -> Iterator[Note]:
    """No rule on replicas keeps a BE of a resource group that has no tablets."""
    alive = [be for be in state.backends or () if be.alive]
    for group in sorted({be.group for be in alive} - {be.group for be in _holders(state)}):
        if len(its := [be for be in alive if be.group == group]) < len(alive):
            yield its, f"users of the resource group {group} need one of its BEs. Alive: {len(its)}"


def _open_work(state: DorisState) -> Iterator[Note]:
    master = [fe for fe in state.frontends or () if fe.is_master]
    committed = {commit.database for commit in state.commits or ()}
    for job in state.jobs or ():
        if job.state == "WAITING_TXN" and job.database in committed:
            said = (
                f"the {job.kind} of {job.database}.{job.name} waits, and a load there is not yet visible. In older "
                "releases they may wait for each other under a new master"
            )
            yield master, said
    changes = [job for job in state.jobs or () if job.kind in ("schema change", "rollup")]
    if tables := [f"{job.database}.{job.name}" for job in changes if job.state not in (None, "CANCELLED")]:
        said = (
            f"a schema change or rollup of {format_list(tables, 3)} is open. Let it end first if you can: "
            f"in older releases "
            "it may stand still under a new master"
        )
        yield master, said
    if any(map(_resumes_automatically, master)):
        return
    loads = [load for load in state.routine_loads or () if not load.cancelled_at]
    if paused := [load.name for load in loads if load.paused and load.reason]:
        yield master, f"note why {format_list(paused, 3)} is paused: a new master may lose that, and not resume it"
    if any(not load.paused for load in loads):
        yield _holders(state), "in this release a routine load may stay paused afterwards: then `RESUME ROUTINE LOAD`"


def _resumes_automatically(master: Member) -> bool:
    """A release that is not told is taken for a new one."""
    release, build = facts.release(master), re.match(r"\d+\.\d+\.(\d+)", master.version or "")
    if release in AUTO_RESUME_SINCE:
        return not build or int(build[1]) >= AUTO_RESUME_SINCE[release]
    return not release or release > max(AUTO_RESUME_SINCE)


def _clients(state: DorisState) -> Iterator[Note]:
    used = {figure.name: figure.connections or 0 for figure in state.figures or ()}
    limits = {s.name: (s.settings or {}).get("qe_max_connection", "") for s in state.servers or () if s.name in used}
    if len(limits) < sum(fe.alive for fe in state.frontends or ()) or not all(map(str.isdigit, limits.values())):
        return
    for fe in state.frontends or ():
        free = [max(0, int(limit) - used[name]) for name, limit in limits.items() if name != fe.instance]
        if free and (own := used.get(fe.instance or "", 0)) > sum(free):
            yield [fe], f"it has {own:,} connections, and the other FEs have room for {sum(free):,}"


def _open_loads(state: DorisState) -> Iterator[Note]:
    """A load ends with the server that leads it. The others go on while their tablets keep a majority."""
    servers: tuple[Member, ...] = (*(state.frontends or ()), *(state.backends or ()))
    for server in servers:
        if count := facts.coordinated_loads(state, server):
            after = "" if isinstance(server, Frontend) else f" ({WRITER_HANGS})"
            yield [server], f"it leads {plural(count, 'open load')}, which may fail{after}. {SEND_AGAIN}"
    yield from ((_holders(state), said) for said in _loads_at_risk(state))


def _loads_at_risk(state: DorisState) -> Iterator[str]:
    opened = [(loads.database, loads.oldest_open) for loads in state.loads or () if loads.oldest_open]
    if opened:
        database, one = min(opened, key=lambda pair: pair[1].began_at)
        age = format_duration(facts.age_s(state, one.began_at))
        yield f"the load {one.label} of {database} is {one.status} for {age}: it fails if it cannot do without this BE"
    if late := [
        commit.database for commit in state.commits or () if facts.age_s(state, commit.committed_at) >= LATE_COMMIT_S
    ]:
        yield f"loads of {format_list(late, 3)} are committed and not visible: they may wait until this BE is back"
    if "loads" in (*state.unread, *state.kept_back):
        yield "not told: the loads that are open"
