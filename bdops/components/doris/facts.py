"""Facts derived from a Doris state: the master, the quorum, tablet health and free space."""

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
"""With fewer replicas the loss of one BE stops loads, because a load needs a majority."""
INTERNAL = "__internal_schema"
"""The database of Doris's statistics and audit log."""
RECENT = timedelta(minutes=10)
"""Older scheduler activity is ignored."""
LOADS_WINDOW = timedelta(minutes=15)
"""Loads that ended earlier are ignored."""
NO_VOTER = "the list of FEs has no follower that votes"
MAX_BEHIND = 10_000
"""An FE that lags by fewer journal entries counts as in sync. Its journal ID is as old as its last heartbeat."""
NO_REPORT_S = 600
"""A BE reports its tablets each minute (`report_tablet_interval_seconds`)."""

EMPTY_TABLETS = "recover_with_empty_tablet"
SWITCHES = {
    "disable_tablet_scheduler": "no replica is repaired or moved",
    "disable_balance": "disks are not balanced, and a new BE stays empty",
    "disable_colocate_balance": "colocated tables are not repaired or balanced",
    "disable_load_job": "loads are refused",
    EMPTY_TABLETS: "a tablet whose last replica is gone is recreated empty, and queries silently miss its rows",
    "enable_force_drop_redundant_replica": "replicas are dropped while loads write to them, and those loads may fail",
    "ignore_meta_check": "the FE serves queries from metadata of any age",
    "metadata_failure_recovery": "at its next start the FE becomes the master of a separate cluster",
}
"""FE settings that are enabled for an upgrade or a recovery, with their effects."""
BE_SWITCHES = {"disable_query": "no query reads the replicas there", "disable_load": "no load is run there"}
"""The same for BEs. These are stored in the cluster's metadata, so they survive a restart."""
DYNAMIC_PARTITIONS, PARTITION_INTERVAL = "dynamic_partition_enable", "dynamic_partition_check_interval_seconds"
DROP_AFTER_DECOMMISSION, RECYCLE_BIN_EXPIRY = "drop_backend_after_decommission", "catalog_trash_expire_second"
BALANCER, DISK_BALANCE_OFF = "tablet_rebalancer_type", "disable_disk_balance"
WATCHED_SETTINGS = (
    *SWITCHES,
    DYNAMIC_PARTITIONS,
    DROP_AFTER_DECOMMISSION,
    RECYCLE_BIN_EXPIRY,
    BALANCER,
    DISK_BALANCE_OFF,
    "qe_max_connection",
    "storage_high_watermark_usage_percent",
    PARTITION_INTERVAL,
)

IMAGE_PERCENT = 70
"""The default of `metadata_checkpoint_memory_threshold`."""
DEFAULT_WATERMARK = 85
"""The default of `storage_high_watermark_usage_percent`. The balancer skips a fuller disk."""
MIN_FREE_BYTES = 2 * 2**30
"""The default of `storage_min_left_capacity_bytes`. The balancer skips a disk with less free space."""
FLOOD_PERCENT = 95
"""The default of `storage_flood_stage_usage_percent`."""
FLOOD_FREE_BYTES = 2**30
"""The default of `storage_flood_stage_left_capacity_bytes`."""
FULL_PERCENT = 99
MANY_TABLETS = 100_000
"""This many tablets slow down the start and the reports of a BE."""
LARGE_JOURNAL = 10 * 2**30
FRESH_S = 120
"""A heartbeat comes every 5 or 10 s, and clocks differ a little."""

LOST = "Unrecoverable"
SPARE_OR_BAD = "ColocateRedundant"
"""Every move causes this state briefly, but so does a bad replica (`Tablet.getColocateHealth`)."""
MOVING = frozenset({"ReplicaRelocating", "Redundant", SPARE_OR_BAD, "Cloning"})
_FULLY_REPLICATED = MOVING | {"Oversize", "ReplicaCompactionTooSlow"}
"""Tablet states that have all replicas. An unknown state is assumed to lack one."""
INCONSISTENT, COLOCATE_MOVE = "Inconsistent", "ColocateMismatch"


def find_server(state: DorisState, instance: str | None) -> Server | None:
    """Return an instance's own response."""
    return next((server for server in state.servers or () if server.name == instance), None)


def all_members(state: DorisState) -> tuple[Member, ...]:
    return (*(state.frontends or ()), *(state.backends or ()))


def expected_names(state: DorisState, role: str) -> list[str]:
    """Return the inventory's instances with the role `fe` or `be`."""
    return [server.name for server in state.expected or () if server.role == role]


def responds(state: DorisState, member: Member) -> bool | None:
    server = find_server(state, member.instance)
    return server.answers if server else None


def lacks_master(state: DorisState) -> bool:
    """Whether it is known that no FE is the master. Without the list of FEs, their own metrics decide."""
    if state.frontends is not None:
        return find_master(state) is None
    names = set(expected_names(state, "fe"))
    not_master = {metrics.name for metrics in state.figures or () if not metrics.is_master}
    # An FE that rejected the login may follow a master that is not in the inventory.
    may_follow = any(server.follows or server.error for server in state.servers or () if server.name in names)
    return bool(names) and names <= not_master and not may_follow


def find_master(state: DorisState) -> Frontend | None:
    return next((fe for fe in state.frontends or () if fe.is_master), None)


def master_metrics(state: DorisState) -> FrontendMetrics | None:
    """Return the master's metrics. Metrics identify the master even without privileges."""
    master = find_master(state)
    masters = [figure for figure in state.figures or () if figure.is_master]
    return next((metrics for metrics in masters if master is None or metrics.name == master.instance), None)


def follower_settings(state: DorisState) -> dict[str, Mapping[str, str]]:
    """Return the known settings of each FE that could be the next master, by name."""
    servers = {fe.name: find_server(state, fe.instance) for fe in voters(state) if fe != find_master(state)}
    return {name: server.settings for name, server in servers.items() if server and server.settings}


def master_settings(state: DorisState) -> Mapping[str, str]:
    """Return the master's settings, or nothing if they are unknown."""
    master = find_master(state)
    server = find_server(state, master.instance) if master else None
    return (server.settings if server else None) or {}


def is_up(state: DorisState, member: Member) -> bool | None:
    """Whether the master receives heartbeats from the member. Without a master, an FE's own response decides."""
    return member.alive if isinstance(member, Backend) or find_master(state) else responds(state, member)


def serving(state: DorisState) -> dict[str, bool | None]:
    """Whether each instance responds. An instance that only the master can reach is unknown."""
    members = all_members(state)
    up = {member.instance for member in members if is_up(state, member)}
    return {s.name: None if s.answers is False and s.name in up else s.answers for s in state.servers or ()}


def journal_lag(state: DorisState, frontend: Frontend) -> int | None:
    """Return how many of the master's journal entries the FE has not replayed."""
    master = find_master(state)
    if master is None or master.journal_id is None or frontend.journal_id is None:
        return None
    return max(0, master.journal_id - frontend.journal_id)


def voters(state: DorisState) -> list[Frontend]:
    """Return the followers that vote. One that never joined does not, but only the master knows who has joined."""
    return [fe for fe in state.frontends or () if fe.votes and (fe.joined or fe.alive or not find_master(state))]


def follower_quorum(state: DorisState) -> Quorum:
    followers = voters(state)
    return Quorum.of((fe.address for fe in followers), (fe.address for fe in followers if is_up(state, fe)))


def misdirected_frontends(state: DorisState) -> dict[str, Frontend]:
    """Map each instance that follows a non-master FE to that FE."""
    master = find_master(state)
    follows = {server.name: server.follows for server in state.servers or ()}
    followers = {
        fe.address: fe
        for fe in state.frontends or ()
        if master
        and fe != master
        and follows.get(fe.instance or "") == follows.get(master.instance or "") == master.address
    }
    return {name: followers[address] for name, address in follows.items() if address in followers}


def rival_masters(state: DorisState) -> dict[str, list[str]]:
    """If the FEs follow several masters, map each master to its followers.

    An FE that denies being the master is no rival. See `misdirected_frontends`.
    """
    followers: dict[str, list[str]] = {}
    misdirected = misdirected_frontends(state)
    for server in state.servers or ():
        if server.follows and server.name not in misdirected:
            followers.setdefault(server.follows, []).append(server.name)
    return followers if len(followers) > 1 else {}


def foreign_frontends(state: DorisState) -> frozenset[str]:
    """Return the FEs that have another cluster ID than a master with a majority.

    The master itself may be the FE that started empty, so a BE with tablets must also accept its ID.
    """
    foreign = (fe for fe in state.frontends or () if not fe.alive and "invalid cluster id" in (fe.error or ""))
    has_data = any(be.alive and be.tablets for be in state.backends or ())
    is_healthy = has_data and find_master(state) and voters(state) and follower_quorum(state).has_majority
    return frozenset(fe.instance for fe in foreign if fe.instance and is_healthy)


def unlisted_instances(state: DorisState, role: str) -> list[str]:
    """Return the instances of a role that the cluster does not list."""
    members = state.frontends if role == "fe" else state.backends
    listed = {member.instance for member in members or ()}
    return [server.name for server in state.expected or () if server.role == role and server.name not in listed]


def under_replicated(database: Database) -> dict[str, int]:
    """Count the tablets that lack a replica but are not lost, by state."""
    return {kind: n for kind, n in database.counts.items() if kind not in (*_FULLY_REPLICATED, LOST, INCONSISTENT)}


def has_unread_views(state: DorisState) -> bool:
    """Whether the tablets of some materialized views are unknown."""
    return "views" in state.unread or any(view.error for view in state.views or ())


def describe_views(state: DorisState) -> Iterator[str]:
    """Name the materialized views that are unhealthy or unknown. Doris omits views from its tablet counts."""
    if "views" in state.unread:
        yield f"materialized views not read: {state.unread['views']}"
        return
    if unhealthy := [view.name for view in state.views or () if view.unhealthy]:
        yield f"materialized views with a bad replica: {format_list(unhealthy, 3)}"
    if unread := [view for view in state.views or () if view.error]:
        yield f"materialized views not read: {format_list((view.name for view in unread), 3)} ({unread[0].error})"


def master_skipping_images(state: DorisState) -> FrontendMetrics | None:
    """Return the master if its heap is too full to write images. Old releases count no failure for that."""
    master = master_metrics(state)
    if master and master.old_heap and master.old_heap_max:
        return master if 100 * master.old_heap > IMAGE_PERCENT * master.old_heap_max else None
    return None


def enabled_switches(state: DorisState) -> Iterator[tuple[str, str]]:
    """Yield each FE instance with each of SWITCHES that is on."""
    for server in state.servers or ():
        yield from ((server.name, key) for key in SWITCHES if (server.settings or {}).get(key) == "true")


def enabled_backend_switches(state: DorisState) -> Iterator[tuple[Backend, str]]:

    for be in state.backends or ():
        yield from ((be, key) for key, on in (("disable_query", be.queries_off), ("disable_load", be.loads_off)) if on)


def overdue_reports(state: DorisState) -> Iterator[tuple[Backend, float]]:
    """Yield the live BEs whose tablet report is overdue, with the seconds since the last one.

    The master calls the BE for heartbeats, and the BE calls the master to report, so either can fail alone.
    """
    master = find_master(state)
    for be in state.backends or ():
        is_known = be.has_reported is False or be.reported_at is not None
        if master and is_known and be.alive and not be.shares_storage:
            since = max(filter(None, (be.reported_at, be.started_at, master.started_at)), default=state.taken_at)
            if (silent_s := (state.taken_at - since).total_seconds()) >= NO_REPORT_S:
                yield be, silent_s


def awaiting_first_report(state: DorisState) -> Iterator[Backend]:
    """Yield the BEs that have just started. The master still has their old replica states."""
    for be in state.backends or ():
        if be.alive and be.started_at and (state.taken_at - be.started_at).total_seconds() < NO_REPORT_S:
            is_older = be.reported_at is not None and be.reported_at < be.started_at
            if be.has_reported is False or is_older:
                yield be


def unknown_settings(state: DorisState) -> dict[str, str]:
    """Map each FE that may be running and did not report its settings to the reason."""
    frontends = expected_names(state, "fe")
    silent = [s for s in state.servers or () if s.name in frontends and s.settings is None]
    running = [s for s in silent if s.answers is not False or len(silent) == len(frontends)]
    return {s.name: s.error or state.unread.get(f"settings/{s.name}", "not read") for s in running}


def age_s(state: DorisState, at: datetime | None) -> float:
    """Return the seconds since a time, or 0 if it is unknown."""
    return max(0.0, (state.taken_at - at).total_seconds()) if at else 0.0


def release(member: Member) -> tuple[int, ...]:
    """Return (2, 1) for `2.1.7-rc03`, and () for an unknown or unnumbered build."""
    match = re.match(r"(?!0\.0\.)(\d+)\.(\d+)", member.version or "")
    return tuple(map(int, match.groups())) if match else ()


def is_older_than_master(state: DorisState, member: Member) -> bool:
    """Whether the member is an FE of an older release than the master."""
    master = find_master(state)
    return master is not None and isinstance(member, Frontend) and () < release(member) < release(master)


def is_on(state: DorisState, setting: str) -> bool:
    """Whether a setting is true on the master."""
    return master_settings(state).get(setting) == "true"


def disabled_balancer(state: DorisState) -> str | None:
    """Return the setting that keeps the master from balancing tablets, if any."""
    return next((key for key in ("disable_tablet_scheduler", "disable_balance") if is_on(state, key)), None)


def dead_backends(state: DorisState) -> list[Backend]:
    """Return the dead BEs that hold tablets."""
    return [be for be in state.backends or () if not be.alive and be.tablets]


def replica_targets(state: DorisState) -> list[Backend]:
    """Return the BEs that can receive replicas."""
    return [be for be in state.backends or () if be.alive and not be.draining and not be.only_computes]


def count_hosts(backends: list[Backend]) -> int:
    """Count the hosts of the BEs. Two BEs on one host never hold the same tablet."""
    return len({be.address.rpartition(":")[0] for be in backends})


def backend_disks(state: DorisState, be: Backend) -> list[Disk]:
    """Return a BE's disks. If they were not read, its fullest disk from `SHOW BACKENDS` stands for all."""
    disks = list(_disks_by_backend(state).get(be.id, ()))
    return disks or [Disk(backend=be.id, path="", used_percent=be.fullest_percent)]


@per_state
def _disks_by_backend(state: DorisState) -> dict[int, list[Disk]]:
    return group_by(state.disks or (), lambda disk: disk.backend)


def watermark(state: DorisState) -> float:
    return float(master_settings(state).get("storage_high_watermark_usage_percent", DEFAULT_WATERMARK))


def has_free_space(state: DorisState, be: Backend) -> bool:
    """Whether a disk of the BE is below the high watermark. Unknown disks are assumed to be."""
    return _has_disk_within(state, be, watermark(state), MIN_FREE_BYTES)


def accepts_repairs(state: DorisState, be: Backend) -> bool:
    """Repairs and decommissions fill a disk up to the flood stage (TabletScheduler, `isSupplement`)."""
    return _has_disk_within(state, be, max(FLOOD_PERCENT, watermark(state)), FLOOD_FREE_BYTES)


def _has_disk_within(state: DorisState, be: Backend, percent: float, free_bytes: int) -> bool:
    disks = (disk for disk in backend_disks(state, be) if disk.online and (disk.used_percent or 0) <= percent)
    return not state.disks or any(disk.free_bytes is None or disk.free_bytes >= free_bytes for disk in disks)


def has_full_disk(state: DorisState, be: Backend) -> bool:
    """Whether a disk is so full that the BE may crash or fail to start."""
    return any(disk.online and (disk.used_percent or 0) >= FULL_PERCENT for disk in backend_disks(state, be))


def heartbeats_are_stale(state: DorisState) -> bool:
    """Whether the newest heartbeat of the live BEs is minutes away from the present."""
    heard = [be.heard_at for be in state.backends or () if be.alive and be.heard_at]
    return bool(heard) and abs((state.taken_at - max(heard)).total_seconds()) >= FRESH_S


def is_long_dead(state: DorisState, member: Member) -> bool:
    """Whether the member is an FE that has been dead for a day. The master keeps the journal for it."""
    if member.alive or not member.heard_at or member not in (state.frontends or ()) or not find_master(state):
        return False
    return age_s(state, member.heard_at) >= 24 * 3600


def coordinated_loads(state: DorisState, server: Member) -> int:
    """Count the open loads that a server coordinates. Doris reports only the host, so its BEs share the count."""
    leader = f"{'FE' if isinstance(server, Frontend) else 'BE'}: {server.address.rpartition(':')[0].strip('[]')}"
    return sum(dict(loads.led_by or ()).get(leader, 0) for loads in state.loads or ())


def dropped_backends(state: DorisState, group: Colocation) -> list[int]:
    """Return the BE IDs in a group's buckets that the cluster no longer lists."""
    return sorted(set(group.backends or ()) - {be.id for be in state.backends}) if state.backends else []


def colocation_gaps(state: DorisState) -> Iterator[str]:
    """Describe each group that has buckets on a dead or dropped BE.

    Doris compares a colocated tablet with the BEs that its group has chosen, and reports it as healthy even if one of
    them is gone (`Tablet.getColocateHealth`).
    """
    for group in state.colocations or ():
        missing = [be.name for be in dead_backends(state) if be.id in (group.backends or ())]
        missing += (f"the dropped BE {number}" for number in dropped_backends(state, group))
        if missing:
            yield (
                f"the colocation group {group.name} has buckets on {format_list(missing, 3)}, which Doris may not count"
            )


def may_hide_lost_colocated_tablets(state: DorisState) -> bool:
    """Before 2.1.6 and 3.0.1, Doris reports a lost colocated tablet only as misplaced, redundant or behind."""
    master = find_master(state)
    match = re.match(r"(\d+)\.(\d+)\.(\d+)", master.version or "") if master else None
    build = tuple(map(int, match.groups())) if match else ()
    kinds = (COLOCATE_MOVE, SPARE_OR_BAD, *(("VersionIncomplete",) if state.colocations else ()))
    is_counted = any(db.counts.get(kind) for db in state.databases or () for kind in kinds)
    return is_counted and (build < (2, 1, 6) or build == (3, 0, 0))


def sourceless_colocated_tablets(state: DorisState) -> list[int]:
    """Return the colocated tablets for which the scheduler last found no replica to copy."""
    tried = (repair for repair in state.repairs or () if repair.state != "PENDING" or repair.error)
    last = {
        repair.tablet: repair for repair in sorted(tried, key=lambda repair: repair.state in ("PENDING", "RUNNING"))
    }
    failed = (
        repair for repair in last.values() if re.search("unable to find (?:copy )?source replica", repair.error or "")
    )
    return (
        sorted(repair.tablet for repair in failed if (repair.need or "").startswith("COLOCATE"))
        if may_hide_lost_colocated_tablets(state)
        else []
    )


def unread_colocations(state: DorisState) -> str | None:
    """Describe the colocation groups whose buckets are unknown, if any."""
    if "colocations" in state.unread:
        return f"colocation groups not read: {state.unread['colocations']}"
    names = format_list((group.name for group in state.colocations or () if group.backends is None), 3)
    return f"colocation groups not read: {names} (refused, or there was no time)" if names else None
