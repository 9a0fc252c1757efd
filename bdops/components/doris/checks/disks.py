"""Have the disks of the BEs room, and what takes it?"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from bdops.checks.engine import with_step
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.doris import facts
from bdops.components.doris.checks.balance import (
    BALANCE_OFF,
    BALANCE_SWITCHES,
    BY_PARTITION,
    ignores_disks,
)
from bdops.components.doris.checks.common import in_lines, in_one_line, with_looks
from bdops.components.doris.checks.notices import of_data
from bdops.components.doris.client.quoting import backend_literal
from bdops.components.doris.state import Backend, Disk, DorisState
from bdops.core.units import format_list, format_size, plural

NO_DISKS = "the BE has told no disk, so it takes no replica"
FIND_DISKS = (
    "a BE tells its disks within a minute of its start. If not, be.WARNING says why: see its `storage_root_path`, and "
    "whether it reaches the master's `rpc_port` (9020)"
)
OFFLINE = (
    "on the host of the offline disk, look at `dmesg -T`, and whether it is mounted and the BE may write there. Doris "
    "copies only those tablets anew that have another replica.\n"
    "The others stay in the scheduler's queue (`unable to find source replica`), and in old releases hold up all "
    "repairs. `ADMIN REPAIR TABLE name` puts a table first.\n"
    "A BE takes a sound disk for broken too when it has run out of files: look for `Too many open files` in "
    "be.WARNING.\n"
    "Keep the disk as it is while `bdops doris tablets --problems` shows any that are not healthy: it may have their "
    "only copy.\nOnce it is mended, take it out of `broken_storage_path` in be_custom.conf. "
    "Ask `bdops doris can-stop`, and restart the BE"
)
TRASH = (
    "{size} are in the trash of {backends}, from drops and moves. `ADMIN CLEAN TRASH ON ({addresses})` frees that, "
    "and cannot be taken back. `trash_file_expire_time_sec` in be.conf says how long it stays"
)
KEEP_TRASH = (
    "{size} are in the trash of {backends}. Do not empty it yet: a tablet may be lost, and its last copy may be there. "
    "Copy `trash` below `storage_root_path` to another disk now, as a full BE empties it by itself. Then see "
    "`bdops doris tablets --problems`"
)
RECYCLED = (
    "the recycle bin holds {size} of what was dropped, truncated or overwritten, and the largest is {largest}. "
    "`SHOW CATALOG RECYCLE BIN` lists it, and `catalog_trash_expire_second` says how long it stays.\n"
    "In new releases `DROP CATALOG RECYCLE BIN WHERE 'TableId' = ID` (or 'PartitionId') lets go of one now. No "
    "`RECOVER` brings it back then"
)
NO_TABLETS = (
    "much of that is not in tablets. `du -xh --max-depth=2` on that disk shows what: `trash`, `snapshot`, logs, core "
    "files, or another program. Delete nothing in `data` or `meta`.\n"
    "The one exception is `meta/LOG.old.*`: text logs of RocksDB, which older releases let grow. Its files that end in "
    "`.log` are metadata, and must stay.\n"
    "`ADMIN CLEAN TRASH` empties the trash of all BEs for good: not while a tablet is lost or must be brought back.\n"
    "Is it `data`? Then the BE keeps files that no tablet counts, such as those of compacted versions. If that lasts "
    "for hours, ask `bdops doris can-stop`, restart one BE, and see whether it frees them.\n"
    "Does `du` find less than `df`? `lsof +L1` shows who holds deleted files open"
)
PAUSE_LOADS = (
    "Builds from before November 2024 can lose a load on a replica that changes its disk (Doris PRs 29887, 42296): "
    "pause loads first, above all for tables with one replica"
)
_ITS_MEDIUM = "`SHOW PARTITIONS FROM table` has the `StorageMedium` and `CooldownTime` of each partition"
OTHER_MEDIUM = (
    "by their paths the full disks are {medium}, and only disks of the other medium have much room. No balance moves "
    "tablets there.\n"
    f"{_ITS_MEDIUM}. Are they as you meant? See `default_storage_medium` too: with SSD, a restart of an old FE could "
    "put partitions back on SSD.\n"
    "`ALTER TABLE ... MODIFY PARTITION` sets another `storage_medium`, and its tablets move. Else add {medium} disks.\n"
    f"{PAUSE_LOADS}"
)
UNEVEN = (
    "other disks have room. `SHOW PROC '/cluster_balance/history_tablets'` shows whether tablets move there, or why "
    "not.\n"
    "They stay within their tag and storage medium, and two replicas never share a host. `SHOW DATA SKEW FROM table` "
    "finds huge tablets"
)
WITHIN = (
    "other disks have room, on that BE too. `ADMIN REBALANCE DISK ON ({addresses})` moves tablets between them now: "
    f"else that waits until the BEs are even.\n{PAUSE_LOADS}.\n"
    "It needs `disable_disk_balance` to be false on the master, and disks of one storage medium. What has moved may "
    "stay in the trash (`SHOW TRASH`).\n"
    "Nothing moves? `SHOW PROC '/cluster_balance/history_tablets'` says why, and `SHOW DATA SKEW FROM table` finds "
    "huge tablets. Old releases do not balance the disks of one BE.\n"
    f"Are the emptier disks of another medium? {_ITS_MEDIUM}"
)
WITHIN_OFF = (
    f"other disks have room, on that BE too, but `{facts.DISK_BALANCE_OFF}` is true on the master. Set it to false: "
    f"tablets then move between the disks of one storage medium.\n{PAUSE_LOADS}"
)
TOO_FULL_TO_START = (
    "a BE that is down has a full disk, and may not start with it. On its host, delete old logs first.\n"
    "Then empty `snapshot` and `trash` below `storage_root_path`: no deleted tablet can be brought back after that, "
    "and a backup that runs may fail. Was a tablet lost before? Then move `trash` to another disk instead. "
    "Delete nothing in `data`, `meta` or `wal`"
)
BALANCES_DISKS = (1, 0)
"""No release before this one moves tablets between the disks of a BE."""
WITHIN_BY_HAND = (
    "other disks have room, on that BE too, but its release does not balance the disks of one BE.\n"
    "If it has `/api/tablet_migration` at its `webserver_port` (8040), that moves one tablet to another disk. "
    "Pause its loads meanwhile.\n"
    "Else set `drop_backend_after_decommission` to false on the master, decommission one BE, and cancel that once it "
    "is empty: tablets then come back to all its disks. The other BEs need the room, and a host for each replica. "
    "Put the setting back afterwards"
)
MEANWHILE = (
    "Until then drop partitions that nobody needs. They keep their room for a day by default, in the recycle bin; "
    "`FORCE` passes it by, and then no `RECOVER` brings them back.\n"
    "Never delete files below `storage_root_path` by hand"
)
FILLING = 60
"""Percent of a disk from which on it is worth a look what fills it."""
MUCH_TRASH = 0.1
MUCH_ELSE = 0.5
"""Other files of this share of the tablets' size are worth finding before anybody drops a partition."""
FAR_APART = 30
"""Points of percent between two disks. Doris's own balance aims at about ten."""


def _disk(state: DorisState, limits: Limits) -> Verdict | None:
    backends = [be for be in state.backends or () if not be.shares_storage]
    if not backends:
        return None
    findings = tuple(found for be in backends for found in _disk_findings(state, be, limits["used"]))
    shares = [
        d.used_percent
        for be in backends
        for d in facts.backend_disks(state, be)
        if d.online and d.used_percent is not None
    ]
    hint = FIND_DISKS if findings and all(found.detail == NO_DISKS for found in findings) else None
    hint = hint or in_lines(_for_disks(state, backends, limits["used"]))
    if not shares:
        return Verdict("no BE has told its disks", findings, severity=None if findings else Severity.UNKNOWN, hint=hint)
    summary = f"the fullest disk is {max(shares):.0f} % full"
    if offline := sum(not disk.online for be in backends for disk in facts.backend_disks(state, be)):
        summary = f"{plural(offline, 'disk')} offline; {summary}"
    if state.disks is None:
        summary += f"; whether a disk is offline is not known: {state.unread.get('disks', 'not read')}"
    if not findings:
        summary = with_looks(summary, (*_filling(state, backends), *of_data(state)))
    return Verdict(summary, findings, (limits["used"].metric(max(shares)),), hint=hint)


def _filling(state: DorisState, backends: list[Backend]) -> Iterator[str]:
    """The fullest disk, where it would get other advice than the usual once it is an alarm."""
    disks = [(be, disk) for be in backends for disk in facts.backend_disks(state, be)]
    be, disk = max(disks, key=lambda pair: pair[1].used_percent or 0)
    if step := next(_for_disks(state, [be], Threshold("used", "%", FILLING, None)), None):
        yield with_step(f"{be.name}:{disk.path} is {disk.used_percent:.0f} % full", in_one_line(step))


def _for_disks(state: DorisState, backends: list[Backend], limit: Threshold) -> Iterator[str]:
    """Each advice once, with all BEs that it is for."""
    advised: dict[str, list[Backend]] = {}
    for be in backends:
        for advice in _for_disks_of(state, be, limit):
            advised.setdefault(advice, []).append(be)
    for advice, those in advised.items():
        addresses = ", ".join(backend_literal(be.address) for be in those)
        if advice == TRASH:
            size = format_size(sum(be.trash_bytes or 0 for be in those))
            text = KEEP_TRASH if _may_have_lost_tablets(state) else TRASH
            yield text.format(size=size, backends=format_list((be.name for be in those), 3), addresses=addresses)
        elif advice == WITHIN:
            yield WITHIN.format(addresses=addresses)
        else:
            yield advice


def _may_have_lost_tablets(state: DorisState) -> bool:
    is_counted = state.databases is None or any(db.counts.get(facts.LOST) for db in state.databases)
    return is_counted or facts.may_hide_lost_colocated_tablets(state)


def _in_the_bin(state: DorisState) -> Iterator[str]:
    """The BEs count its tablets as data."""
    data = sum(be.data_bytes or 0 for be in state.backends or ())
    if state.recycled and 0 < data * MUCH_TRASH < state.recycled.size_bytes:
        yield RECYCLED.format(size=format_size(state.recycled.size_bytes), largest=state.recycled.largest)


def _for_disks_of(state: DorisState, be: Backend, limit: Threshold) -> Iterator[str]:
    """Nothing where tablets fill the disks evenly: the usual advice is for that."""
    disks = facts.backend_disks(state, be)
    if not all(disk.online for disk in disks):
        yield OFFLINE
    full = [disk for disk in disks if disk.online and limit.severity(disk.used_percent or 0) is not Severity.OK]
    if not full:
        return
    if not be.alive and facts.has_full_disk(state, be):
        yield TOO_FULL_TO_START
        return
    yield from _in_the_bin(state)
    if (be.trash_bytes or 0) > (be.data_bytes or 0) * MUCH_TRASH:
        yield TRASH
    elif any(_holds_other_things(disk) for disk in full):
        yield NO_TABLETS
    elif any(
        _is_much_emptier(d, full[0])
        for taker in facts.replica_targets(state)
        for d in facts.backend_disks(state, taker)
    ):
        if any(_holds_other_things(disk, MUCH_ELSE) for disk in full):
            yield from (NO_TABLETS, _to_even_out(state, be, full[0]))
        else:
            yield from (_to_even_out(state, be, full[0]), MEANWHILE)
    elif any(_holds_other_things(disk, MUCH_ELSE) for disk in full):
        yield NO_TABLETS


def _to_even_out(state: DorisState, be: Backend, full: Disk) -> str:
    if not any(_has_room_for(full, facts.backend_disks(state, taker)) for taker in facts.replica_targets(state)):
        return OTHER_MEDIUM.format(medium=_medium(full))
    if any(facts.is_on(state, key) for key in BALANCE_SWITCHES):
        return BALANCE_OFF
    if _has_room_for(full, facts.backend_disks(state, be)):
        is_old = (facts.release(be) or BALANCES_DISKS) < BALANCES_DISKS
        return WITHIN_BY_HAND if is_old else WITHIN_OFF if facts.is_on(state, facts.DISK_BALANCE_OFF) else WITHIN
    return BY_PARTITION if ignores_disks(state) else UNEVEN


def _medium(disk: Disk) -> str:
    """Before 2.1 by the end of its path: a `medium:SSD` in be.conf is not seen there."""
    return disk.medium or ("SSD" if disk.path.upper().rstrip("/").endswith(".SSD") else "HDD")


def _has_room_for(full: Disk, disks: Iterable[Disk]) -> bool:
    return any(_is_much_emptier(disk, full) and _medium(disk) == _medium(full) for disk in disks)


def _holds_other_things(disk: Disk, share: float = 1) -> bool:
    return disk.data_bytes is not None and (disk.other_bytes or 0) > disk.data_bytes * share


def _is_much_emptier(disk: Disk, full: Disk) -> bool:
    return disk.online and disk.used_percent is not None and disk.used_percent + FAR_APART < (full.used_percent or 0)


def _disk_findings(state: DorisState, be: Backend, limit: Threshold) -> Iterator[Finding]:
    for disk in facts.backend_disks(state, be):
        name = f"{be.name}:{disk.path}" if disk.path else be.name
        if not disk.online:
            yield Finding(name, Severity.CRITICAL, "the disk is offline: its replicas cannot be used", be.blames)
        elif disk.used_percent is None:
            if be.alive and be.tablets:
                yield Finding(name, Severity.UNKNOWN, "the BE has not told its disks yet", be.blames)
            elif be.alive and not be.only_computes:
                yield Finding(name, Severity.WARNING, NO_DISKS, be.blames)
        elif (severity := limit.severity(disk.used_percent)) is not Severity.OK:
            free = "" if disk.free_bytes is None else f", {format_size(disk.free_bytes)} free"
            detail = f"{disk.used_percent:.0f} % full{free}" + ("" if be.alive else ", when it was last heard")
            yield Finding(name, severity, detail, be.blames)


CHECKS = (
    Check(
        "DORIS_DISK",
        _disk,
        needs=("backends",),
        uses=("disks", "recycled", "databases", "colocations"),
        thresholds=(Threshold("used", "%", 80, 90),),
    ),
)
