"""How a Doris cluster stands: who is up, the quorum, what tablets lack. Checks, lists and gates share it."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from datetime import datetime, timedelta

from bdops.components.doris.state import (
    Backend,
    Colocation,
    Database,
    Disk,
    DorisState,
    Frontend,
    FrontendMetrics,
    Member,
    Server,
)
from bdops.core.indexes import group_by, per_state
from bdops.core.quorum import Quorum
from bdops.core.units import format_list

SAFE_REPLICAS = 3
"""With fewer, the loss of one BE stops loads: they must reach a majority of a tablet's replicas."""
INTERNAL = "__internal_schema"
"""The database of Doris's own tables: statistics, and the audit log."""
RECENT = timedelta(minutes=10)
"""What the scheduler did longer ago says nothing of now."""
LOADS_WINDOW = timedelta(minutes=15)
"""Loads that ended longer ago do not count."""
NO_VOTER = "the list of FEs has no follower that votes"
MAX_BEHIND = 10_000
"""So many entries of the journal may an FE be behind and count as in step. Its id is as old as its last heartbeat."""
NO_REPORT_S = 600
"""A BE reports its tablets each minute (`report_tablet_interval_seconds`)."""

EMPTY_TABLETS = "recover_with_empty_tablet"
NO_EMPTY_TABLETS = (
    f"turn `{EMPTY_TABLETS}` off first: if a BE comes back without a disk, a tablet with no other replica is made "
    "anew, empty"
)
SWITCHES = {
    "disable_tablet_scheduler": "no replica is repaired or moved",
    "disable_balance": "disks are not balanced, and a new BE stays empty",
    "disable_colocate_balance": "colocated tables are not repaired or balanced",
    "disable_load_job": "loads are refused",
    EMPTY_TABLETS: "a tablet whose last replica is gone is made anew, empty, and queries silently miss its rows",
    "enable_force_drop_redundant_replica": "replicas are dropped while loads write to them, and those loads may fail",
    "ignore_meta_check": "it serves queries from metadata of any age",
    "metadata_failure_recovery": "at its next start it makes itself the master of a cluster of its own",
}
"""Settings of an FE that people turn on for an upgrade or a rescue, each with what it does while it is on."""
BE_SWITCHES = {"disable_query": "no query reads the replicas there", "disable_load": "no load is run there"}
"""The same of a BE. They are in the cluster's metadata, so a restart does not end them."""
DYNAMIC_PARTITIONS, PARTITION_INTERVAL = "dynamic_partition_enable", "dynamic_partition_check_interval_seconds"
DROP_AFTER_DECOMMISSION, RECYCLE_BIN_EXPIRY = "drop_backend_after_decommission", "catalog_trash_expire_second"
BALANCER, DISK_BALANCE_OFF = "tablet_rebalancer_type", "disable_disk_balance"
WATCHED_SETTINGS = (
    *SWITCHES, DYNAMIC_PARTITIONS, DROP_AFTER_DECOMMISSION, RECYCLE_BIN_EXPIRY, BALANCER, DISK_BALANCE_OFF, "qe_max_connection",
    "storage_high_watermark_usage_percent", PARTITION_INTERVAL,
)  # fmt: skip
UNSENT_ROWS = "its `group_commit_wal_path` may hold rows that are in no table yet, and a drop loses those"
"""Of an empty BE in a decommission. Doris waits for them before it drops one."""

IMAGE_PERCENT = 70
"""The default of `metadata_checkpoint_memory_threshold`."""
DEFAULT_WATERMARK = 85
"""The default of `storage_high_watermark_usage_percent`: the balance puts no replica on a fuller disk."""
MIN_FREE_BYTES = 2 * 2**30
"""The default of `storage_min_left_capacity_bytes`: nor on one with less room."""
FLOOD_PERCENT = 95
"""The default of `storage_flood_stage_usage_percent`."""
FLOOD_FREE_BYTES = 2**30
"""The default of `storage_flood_stage_left_capacity_bytes`."""
FULL_PERCENT = 99
MANY_TABLETS = 100_000
"""So many make the start and the reports of a BE slow."""
LARGE_JOURNAL = 10 * 2**30
FRESH_S = 120
"""A heartbeat comes every 5 or 10 s, and clocks differ a little."""

LOST = "Unrecoverable"
SPARE_OR_BAD = "ColocateRedundant"
"""No alarm, as each move has it for a while. But a bad replica counts so too (`Tablet.getColocateHealth`)."""
MOVING = frozenset({"ReplicaRelocating", "Redundant", SPARE_OR_BAD, "Cloning"})
_FULLY_REPLICATED = MOVING | {"Oversize", "ReplicaCompactionTooSlow"}
"""Kinds of tablets that have all their replicas. A kind that bdops does not know is taken to lack one."""
INCONSISTENT, COLOCATE_MOVE = "Inconsistent", "ColocateMismatch"


def find_server(state: DorisState, instance: str | None) -> Server | None:
    """What an instance said itself."""
    return next((server for server in state.servers or () if server.name == instance), None)


def responds(state: DorisState, member: Member) -> bool | None:
    server = find_server(state, member.instance)
    return server.answers if server else None


def find_master(state: DorisState) -> Frontend | None:
    return next((fe for fe in state.frontends or () if fe.is_master), None)


def master_metrics(state: DorisState) -> FrontendMetrics | None:
    """The metrics of the master. They tell who that is without any right."""
    master = find_master(state)
    masters = [figure for figure in state.figures or () if figure.is_master]
    return next((one for one in masters if master is None or one.name == master.instance), None)


def follower_settings(state: DorisState) -> dict[str, Mapping[str, str]]:
    """By the name of each FE that could be the next master, and has told them."""
    told = {fe.name: find_server(state, fe.instance) for fe in voters(state) if fe != find_master(state)}
    return {name: server.settings for name, server in told.items() if server and server.settings}


def master_settings(state: DorisState) -> Mapping[str, str]:
    """Empty where they are not known."""
    master = find_master(state)
    server = find_server(state, master.instance) if master else None
    return (server.settings if server else None) or {}


def is_up(state: DorisState, member: Member) -> bool | None:
    """By the master's heartbeats. Where there is no master, by the server's own answer."""
    return member.alive if isinstance(member, Backend) or find_master(state) else responds(state, member)


def serving(state: DorisState) -> dict[str, bool | None]:
    """Whether each instance answers. One that the master hears, and this machine does not, is not known."""
    members: tuple[Member, ...] = (*(state.frontends or ()), *(state.backends or ()))
    heard = {member.instance for member in members if is_up(state, member)}
    return {s.name: None if s.answers is False and s.name in heard else s.answers for s in state.servers or ()}


def journal_lag(state: DorisState, frontend: Frontend) -> int | None:
    """How many entries of the master's journal it has not replayed."""
    master = find_master(state)
    if master is None or master.journal_id is None or frontend.journal_id is None:
        return None
    return max(0, master.journal_id - frontend.journal_id)


def voters(state: DorisState) -> list[Frontend]:
    """A follower that was added and never started has no vote. Only the master knows who has joined."""
    return [fe for fe in state.frontends or () if fe.votes and (fe.joined or fe.alive or not find_master(state))]


def follower_quorum(state: DorisState) -> Quorum:
    """Of the followers, by their addresses."""
    found = voters(state)
    return Quorum.of((fe.address for fe in found), (fe.address for fe in found if is_up(state, fe)))


def misdirected_frontends(state: DorisState) -> dict[str, Frontend]:
    """The instances that name a master which itself names the cluster's master. Each with the FE that it names."""
    master = find_master(state)
    said = {server.name: server.follows for server in state.servers or ()}
    followers = {
        fe.address: fe
        for fe in state.frontends or ()
        if master and fe != master and said.get(fe.instance or "") == said.get(master.instance or "") == master.address
    }
    return {name: followers[address] for name, address in said.items() if address in followers}


def rival_masters(state: DorisState) -> dict[str, list[str]]:
    """Where the FEs name several masters: each of these, with the instances that follow it. Else nothing.

    One that denies being the master is no rival: see `misled`.
    """
    camps: dict[str, list[str]] = {}
    wrong = misdirected_frontends(state)
    for server in state.servers or ():
        if server.follows and server.name not in wrong:
            camps.setdefault(server.follows, []).append(server.name)
    return camps if len(camps) > 1 else {}


def foreign_frontends(state: DorisState) -> frozenset[str]:
    """The FEs that answer the master's heartbeat with another cluster id, while it has a majority without them.

    The master may be the one that started empty. So BEs with tablets must accept it: they check that id too.
    """
    apart = (fe for fe in state.frontends or () if not fe.alive and "invalid cluster id" in (fe.error or ""))
    has_data = any(be.alive and be.tablets for be in state.backends or ())
    is_sound = has_data and find_master(state) and voters(state) and follower_quorum(state).has_majority
    return frozenset(fe.instance for fe in apart if fe.instance and is_sound)


def unlisted_instances(state: DorisState, role: str) -> list[str]:
    """The instances of a role that the cluster does not list."""
    members = state.frontends if role == "fe" else state.backends
    listed = {member.instance for member in members or ()}
    return [one.name for one in state.expected or () if one.role == role and one.name not in listed]


def under_replicated(database: Database) -> dict[str, int]:
    """The kinds of its tablets that lack a good replica and still have one, with their counts."""
    return {kind: n for kind, n in database.counts.items() if kind not in (*_FULLY_REPLICATED, LOST, INCONSISTENT)}


def has_unread_views(state: DorisState) -> bool:
    """Whether the tablets of some materialized views are unknown."""
    return "views" in state.unread or any(view.error for view in state.views or ())


def describe_views(state: DorisState) -> str:
    """What a summary of tablets must add about materialized views, with its `; `. Empty where all are well."""
    untold = [view for view in state.views or () if view.error]
    said = ""
    if wrong := [view.name for view in state.views or () if view.unhealthy]:
        said = f"; materialized views with a bad replica: {format_list(wrong, 3)}"
    if untold:
        said += f"; materialized views not read: {format_list((one.name for one in untold), 3)} ({untold[0].error})"
    return f"; materialized views not read: {state.unread['views']}" if "views" in state.unread else said


def master_skipping_images(state: DorisState) -> FrontendMetrics | None:
    """The master, if its heap is so full that it passes over its images. Old releases count no failure for that."""
    master = master_metrics(state)
    if master and master.old_heap and master.old_heap_max:
        return master if 100 * master.old_heap > IMAGE_PERCENT * master.old_heap_max else None
    return None


def enabled_switches(state: DorisState) -> Iterator[tuple[str, str]]:
    """Each instance and switch that is on."""
    for server in state.servers or ():
        yield from ((server.name, key) for key in SWITCHES if (server.settings or {}).get(key) == "true")


def enabled_backend_switches(state: DorisState) -> Iterator[tuple[Backend, str]]:
    """Each BE and switch that is on."""
    for be in state.backends or ():
        yield from ((be, key) for key, on in (("disable_query", be.queries_off), ("disable_load", be.loads_off)) if on)


def overdue_reports(state: DorisState) -> Iterator[tuple[Backend, float]]:
    """The BEs that are alive and have long not reported their tablets, each with the seconds since one was due.

    The master calls a BE for its heartbeat, and the BE calls the master to report. One may work alone.
    """
    master = find_master(state)
    for be in state.backends or ():
        is_told = be.has_reported is False or be.reported_at is not None
        if master and is_told and be.alive and not be.shares_storage:
            since = max(filter(None, (be.reported_at, be.started_at, master.started_at)), default=state.taken_at)
            if (silent_s := (state.taken_at - since).total_seconds()) >= NO_REPORT_S:
                yield be, silent_s


def awaiting_first_report(state: DorisState) -> Iterator[Backend]:
    """The BEs that have started and whose first report is still due: the master knows their replicas as they were."""
    for be in state.backends or ():
        if be.alive and be.started_at and (state.taken_at - be.started_at).total_seconds() < NO_REPORT_S:
            is_older = be.reported_at is not None and be.reported_at < be.started_at
            if be.has_reported is False or is_older:
                yield be


def unknown_settings(state: DorisState) -> dict[str, str]:
    """The FEs that may be running and did not tell their settings, each with why."""
    frontends = {one.name for one in state.expected or () if one.role == "fe"}
    silent = [s for s in state.servers or () if s.name in frontends and s.settings is None]
    running = [s for s in silent if s.answers is not False or len(silent) == len(frontends)]
    return {s.name: s.error or state.unread.get(f"settings/{s.name}", "not read") for s in running}


def age_s(state: DorisState, at: datetime | None) -> float:
    """The seconds since a moment; 0 for one that is not told."""
    return max(0.0, (state.taken_at - at).total_seconds()) if at else 0.0


def release(member: Member) -> tuple[int, ...]:
    """(2, 1) of `2.1.7-rc03`; empty where it is not told, or is a build without a number."""
    found = re.match(r"(?!0\.0\.)(\d+)\.(\d+)", member.version or "")
    return tuple(map(int, found.groups())) if found else ()


def is_on(state: DorisState, switch: str) -> bool:
    """On the master."""
    return master_settings(state).get(switch) == "true"


def dead_backends(state: DorisState) -> list[Backend]:
    return [be for be in state.backends or () if not be.alive and be.tablets]


def replica_targets(state: DorisState) -> list[Backend]:
    """The BEs to which replicas may go."""
    return [be for be in state.backends or () if be.alive and not be.draining and not be.only_computes]


def count_hosts(backends: list[Backend]) -> int:
    """Two BEs on one host never share a tablet."""
    return len({be.address.rpartition(":")[0] for be in backends})


def backend_disks(state: DorisState, be: Backend) -> list[Disk]:
    """Where they were not read, its fullest one stands for all: the list of BEs has that."""
    disks = list(_disks_by_backend(state).get(be.id, ()))
    return disks or [Disk(backend=be.id, path="", used_percent=be.fullest_percent)]


@per_state
def _disks_by_backend(state: DorisState) -> dict[int, list[Disk]]:
    return group_by(state.disks or (), lambda disk: disk.backend)


def watermark(state: DorisState) -> float:
    return float(master_settings(state).get("storage_high_watermark_usage_percent", DEFAULT_WATERMARK))


def has_free_space(state: DorisState, be: Backend) -> bool:
    """Whether one of its disks is below the high watermark. Where they were not read, one may be."""
    return _has_disk_within(state, be, watermark(state), MIN_FREE_BYTES)


def accepts_repairs(state: DorisState, be: Backend) -> bool:
    """Repairs and decommissions fill a disk up to the flood stage (TabletScheduler, `isSupplement`)."""
    return _has_disk_within(state, be, max(FLOOD_PERCENT, watermark(state)), FLOOD_FREE_BYTES)


def _has_disk_within(state: DorisState, be: Backend, percent: float, free_bytes: int) -> bool:
    disks = (disk for disk in backend_disks(state, be) if disk.online and (disk.used_percent or 0) <= percent)
    return not state.disks or any(disk.free_bytes is None or disk.free_bytes >= free_bytes for disk in disks)


def has_full_disk(state: DorisState, be: Backend) -> bool:
    """Whether one of its disks is so full that it may end, or fail to start."""
    return any(disk.online and (disk.used_percent or 0) >= FULL_PERCENT for disk in backend_disks(state, be))


def heartbeats_are_stale(state: DorisState) -> bool:
    """Whether no BE that counts as alive was heard in this minute."""
    heard = [be.heard_at for be in state.backends or () if be.alive and be.heard_at]
    return bool(heard) and abs((state.taken_at - max(heard)).total_seconds()) >= FRESH_S


def is_long_dead(state: DorisState, member: Member) -> bool:
    """Whether it is an FE that the master has not heard for a day. The master keeps its journal for each FE."""
    if member.alive or not member.heard_at or member not in (state.frontends or ()) or not find_master(state):
        return False
    return age_s(state, member.heard_at) >= 24 * 3600


def coordinated_loads(state: DorisState, server: Member) -> int:
    """How many open loads it coordinates. Doris tells only the host, so the BEs of one host share the count."""
    leader = f"{'FE' if isinstance(server, Frontend) else 'BE'}: {server.address.rpartition(':')[0].strip('[]')}"
    return sum(dict(loads.led_by or ()).get(leader, 0) for loads in state.loads or ())


def dropped_backends(state: DorisState, group: Colocation) -> list[int]:
    """The ids in its buckets that the cluster no longer lists."""
    return sorted(set(group.backends or ()) - {be.id for be in state.backends}) if state.backends else []


def colocation_gaps(state: DorisState) -> Iterator[str]:
    """A sentence for each group whose tablets lack a replica that Doris does not miss."""
    for group in state.colocations or ():
        gone = [be.name for be in dead_backends(state) if be.id in (group.backends or ())]
        gone += (f"the dropped BE {number}" for number in dropped_backends(state, group))
        if gone:
            yield (
                f"the colocation group {group.name} has buckets on {format_list(gone, 3)}: Doris may call them healthy"
            )


def may_hide_lost_colocated_tablets(state: DorisState) -> bool:
    """Before 2.1.6 and 3.0.1, a colocated tablet without a good replica is only out of place, spare or behind."""
    master = find_master(state)
    told = re.match(r"(\d+)\.(\d+)\.(\d+)", master.version or "") if master else None
    build = tuple(map(int, told.groups())) if told else ()
    kinds = (COLOCATE_MOVE, SPARE_OR_BAD, *(("VersionIncomplete",) if state.colocations else ()))
    is_counted = any(db.counts.get(kind) for db in state.databases or () for kind in kinds)
    return is_counted and (build < (2, 1, 6) or build == (3, 0, 0))


def sourceless_colocated_tablets(state: DorisState) -> list[int]:
    """The tablets that `may_be_lost`, and for which the scheduler found no replica to copy at its last try."""
    tried = (repair for repair in state.repairs or () if repair.state != "PENDING" or repair.error)
    last = {one.tablet: one for one in sorted(tried, key=lambda one: one.state in ("PENDING", "RUNNING"))}
    failed = (one for one in last.values() if re.search("unable to find (?:copy )?source replica", one.error or ""))
    return (
        sorted(one.tablet for one in failed if (one.need or "").startswith("COLOCATE"))
        if may_hide_lost_colocated_tablets(state)
        else []
    )


def unread_colocations(state: DorisState) -> str | None:
    """What to say where the buckets of a group were not read."""
    if "colocations" in state.unread:
        return f"colocation groups not read: {state.unread['colocations']}"
    names = format_list((group.name for group in state.colocations or () if group.backends is None), 3)
    return f"colocation groups not read: {names} (refused, or there was no time)" if names else None
