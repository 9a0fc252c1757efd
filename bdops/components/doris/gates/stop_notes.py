"""What a stop interrupts, and why a server may not start again. These notes never forbid the stop."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator

from bdops.components.doris import facts
from bdops.components.doris.state import Backend, DorisState, Frontend, Member
from bdops.core.units import format_duration, format_list, format_size, plural

Note = tuple[Iterable[Member], str]
"""Some servers, and the note for the stop of each."""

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
WRITER_HANGS = "check afterwards that each client writes again: a Flink job can stay RUNNING and write nothing"
SEND_AGAIN = (
    "Routine loads and Flink jobs retry automatically. Send any other load again only if `SHOW TRANSACTION` shows "
    "ABORTED, and use the same label"
)
AUTO_RESUME_SINCE = {(2, 1): 7, (3, 0): 2}
"""The first patch of each release whose routine loads survive a BE restart (Doris Routine Load FAQ)."""


def stop_notes(state: DorisState) -> dict[str, str]:
    """Return the notes for the stop of each instance."""
    rules = (
        _running_jobs,
        _side_effects,
        _startup_risks,
        _offline_disks,
        _upgrade,
        _lost_settings,
        _thin_majority,
        _slow_starts,
        _repairs_disabled,
        _weak_replicas,
        _compute_groups,
        _open_schema_changes,
        _routine_loads,
        _clients,
        _open_loads,
    )
    notes = {
        query.name: [f"it runs {plural(query.running, 'statement')}, which will fail"]
        for query in state.queries or ()
        if query.running
    }
    for servers, text in (note for rule in rules for note in rule(state)):
        for server in servers:
            if server.instance and server.alive:
                notes.setdefault(server.instance, []).append(text)
    return {name: "; ".join(text) for name, text in notes.items()}


def _holders(state: DorisState) -> list[Backend]:
    return [be for be in state.backends or () if be.tablets and be.alive]


def _running_jobs(state: DorisState) -> Iterator[Note]:
    active = [job for job in state.jobs or () if job.state not in (None, "CANCELLED", "PENDING")]
    active = [job for job in active if job.kind not in ("table state", "dynamic partition")]
    jobs = format_list((f"the {job.kind} of {job.database}.{job.name}" for job in active), 3)
    unknown = {job.database for job in state.jobs or () if job.state is None}
    parts = [f"in progress: {jobs}"] if active else []
    parts += [f"unknown: the schema changes and backups of {plural(len(unknown), 'database')}"] if unknown else []
    if parts:
        yield _holders(state), f"{'; '.join(parts)}. Such a job may wait for this BE, or fail"


def _side_effects(state: DorisState) -> Iterator[Note]:
    master = facts.find_master(state)
    if master and facts.voters(state)[1:]:
        yield [master], "it is the master: loads and schema changes fail until another one is elected"
    full = [be for be in _holders(state) if (be.fullest_percent or 0) >= facts.FLOOD_PERCENT]
    for be in _holders(state):
        if be.draining:
            yield [be], f"its decommission has {plural(be.tablets, 'tablet')} left, which then lack a replica"
        if others := [other.name for other in full if other != be and other.group == be.group]:
            yield [be], f"a disk of {format_list(others, 3)} is nearly full: if it refuses loads, they find no majority"


def _startup_risks(state: DorisState) -> Iterator[Note]:
    """Yield conditions that a running server tolerates, but that can fail its next start."""
    frontends, master = state.frontends or (), facts.master_metrics(state)
    late = [fe for fe in frontends if not fe.alive or (facts.journal_lag(state, fe) or 0) >= facts.MAX_BEHIND]
    for fe in frontends:
        if others := [other.name for other in late if other.joined and other != fe]:
            text = (
                f"{format_list(others, 3)} is down or far behind. Read that fe.log first: if it fails to replay the "
                "journal, this FE may not start again either"
            )
            yield [fe], text
    if not (master and master.failed):
        yield frontends, "it is unknown whether the master writes its images"


def _offline_disks(state: DorisState) -> Iterator[Note]:
    for be in state.backends or ():
        if offline := [disk.path for disk in facts.backend_disks(state, be) if not disk.online]:
            text = (
                f"its disk {format_list(offline, 3)} is offline, and it may not start again with it. "
                f"`ignore_broken_disk = "
                "true` in be.conf starts it without that disk"
            )
            yield [be], text
            text = f"a disk of {be.name} is offline. If that is new, its replicas may still count as good. Check again"
            yield [holder for holder in _holders(state) if holder != be], f"{text} in two minutes"


def _upgrade(state: DorisState) -> Iterator[Note]:
    """An upgrade must begin with the BEs and end with the master."""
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
            f"if this is its upgrade to {name}, upgrade {format_list(behind, 3)} first: all BEs go before any FE",
        )
    elif master and (others := [fe.name for fe in old if fe != master and fe.alive]):
        yield [master], f"upgrade {format_list(others, 3)} first: under a master of {name} an older FE may crash"


def _lost_settings(state: DorisState) -> Iterator[Note]:
    master, current = facts.find_master(state), facts.master_settings(state)
    if master is None:
        return
    followers, differences = facts.follower_settings(state), []
    for key, default in MASTER_SETTINGS.items():
        differ = {
            name: settings[key]
            for name, settings in followers.items()
            if key in current and settings.get(key, current[key]) != current[key]
        }
        if differ:
            name, value = next(iter(differ.items()))
            differences.append(f"`{key}` is {current[key]} here and {value} on {name}")
        elif not followers and current.get(key, default) != default:
            differences.append(f"`{key}` is {current[key]}")
    if differences:
        then = (
            "the next master uses its own settings"
            if followers
            else "a restart resets settings that are not in fe.conf"
        )
        yield [master], f"{then}: {', '.join(differences)}"


def _thin_majority(state: DorisState) -> Iterator[Note]:
    voters = facts.voters(state)
    if len(voters) == 2:
        text = (
            "the master may exit too, as it loses its majority. To remove this FE permanently, run `DROP "
            "FOLLOWER` first"
        )
        yield [fe for fe in voters if not fe.is_master], text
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
        text = (
            f"the journal has grown for a day or more, as {format_list(gone, 3)} is down. So this FE may be slow to "
            "start again, or fail: check the free space in its `meta_dir` first"
        )
        yield state.frontends or (), text
    if facts.master_skipping_images(state):
        text = (
            "the master's heap may be too full to write images, and a start must replay all since the last one. That "
            "can take an hour: see the age of the newest file in `meta_dir`/image"
        )
        yield state.frontends or (), text
    master = facts.master_metrics(state)
    if master and (size := master.journal_bytes or 0) >= facts.LARGE_JOURNAL:
        yield state.frontends or (), f"the journal has {format_size(size)}, so a start may take long: DORIS_FE_IMAGE"
    for be in state.backends or ():
        if be.tablets >= facts.MANY_TABLETS:
            yield [be], f"it has {be.tablets:,} tablets, so its start may take long"
        if facts.has_full_disk(state, be):
            yield [be], "a disk of it is full, and it may not start again. Free space while it runs: DORIS_DISK"


def _repairs_disabled(state: DorisState) -> Iterator[Note]:
    if facts.is_on(state, "disable_tablet_scheduler"):
        text = (
            "`disable_tablet_scheduler` is on, so replicas that miss a load meanwhile are not repaired. Turn it off "
            "if tablets are not healthy afterwards"
        )
        yield _holders(state), text


def _weak_replicas(state: DorisState) -> Iterator[Note]:
    """While one BE is down, a load needs both other replicas."""
    if facts.heartbeats_are_stale(state):
        yield _holders(state), "the master's last heartbeats are stale, so it may not notice a BE stop or return"
    master = facts.master_metrics(state)
    scores = master.compaction if master else {}
    late = [be for be in state.backends or () if be.alive and scores.get(be.instance or be.address, 0) >= NEAR_VERSIONS]
    for be in state.backends or ():
        if be.tablets and (others := [other.name for other in late if other != be and other.group == be.group]):
            yield (
                [be],
                f"{format_list(others, 3)} is far behind in compaction: if it refuses loads, they find no majority",
            )


def _compute_groups(state: DorisState) -> Iterator[Note]:
    """No replica rule protects the BEs of a resource group that has no tablets."""
    alive = [be for be in state.backends or () if be.alive]
    for group in sorted({be.group for be in alive} - {be.group for be in _holders(state)}):
        if len(members := [be for be in alive if be.group == group]) < len(alive):
            yield members, f"users of the resource group {group} need one of its BEs. Alive: {len(members)}"


def _open_schema_changes(state: DorisState) -> Iterator[Note]:
    master = [fe for fe in state.frontends or () if fe.is_master]
    committed = {commit.database for commit in state.commits or ()}
    for job in state.jobs or ():
        if job.state == "WAITING_TXN" and job.database in committed:
            note = (
                f"the {job.kind} of {job.database}.{job.name} is waiting, and a load there is not yet "
                f"visible. In older "
                "releases they may deadlock under a new master"
            )
            yield master, note
    changes = [job for job in state.jobs or () if job.kind in ("schema change", "rollup")]
    if tables := [f"{job.database}.{job.name}" for job in changes if job.state not in (None, "CANCELLED")]:
        note = (
            f"a schema change or rollup of {format_list(tables, 3)} is in progress. Let it finish first, because in "
            "older releases it may stall under a new master"
        )
        yield master, note


def _routine_loads(state: DorisState) -> Iterator[Note]:
    master = facts.find_master(state)
    if master is None or _resumes_automatically(master):
        return
    loads = [load for load in state.routine_loads or () if not load.cancelled_at]
    if paused := [load.name for load in loads if load.paused and load.reason]:
        yield (
            [master],
            f"note why {format_list(paused, 3)} is paused. A new master may lose the reason, and not resume it",
        )
    if any(not load.paused for load in loads):
        yield (
            _holders(state),
            "in this release a routine load may stay paused afterwards. If so, run `RESUME ROUTINE LOAD`",
        )


def _resumes_automatically(master: Member) -> bool:
    """An unknown release is assumed to be new."""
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
        if free and (count := used.get(fe.instance or "", 0)) > sum(free):
            yield [fe], f"it has {count:,} connections, and the other FEs can accept {sum(free):,}"


def _open_loads(state: DorisState) -> Iterator[Note]:
    """A load fails with its coordinator. Other loads continue while their tablets keep a majority."""
    servers = facts.all_members(state)
    for server in servers:
        if count := facts.coordinated_loads(state, server):
            after = "" if isinstance(server, Frontend) else f" ({WRITER_HANGS})"
            yield [server], f"it coordinates {plural(count, 'open load')}, which may fail{after}. {SEND_AGAIN}"
    yield from ((_holders(state), text) for text in _loads_at_risk(state))


def _loads_at_risk(state: DorisState) -> Iterator[str]:
    opened = [(loads.database, loads.oldest_open) for loads in state.loads or () if loads.oldest_open]
    if opened:
        database, load = min(opened, key=lambda pair: pair[1].began_at)
        age = format_duration(facts.age_s(state, load.began_at))
        yield (
            f"the load {load.label} of {database} is {load.status} for {age}: it fails if it cannot do without this BE"
        )
    if late := [
        commit.database for commit in state.commits or () if facts.age_s(state, commit.committed_at) >= LATE_COMMIT_S
    ]:
        yield f"loads of {format_list(late, 3)} are committed and not visible: they may wait until this BE is back"
    if "loads" in (*state.unread, *state.kept_back):
        yield "the open loads are unknown"
