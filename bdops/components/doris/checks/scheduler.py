"""What Doris's scheduler of tablets does and says. Repairs and decommissions share it."""

from __future__ import annotations

import re
from collections import Counter

from bdops.components.doris import facts
from bdops.components.doris.checks.common import for_error
from bdops.components.doris.state import Backend, DorisState, Repair
from bdops.core.units import plural

HINT_CHARS = 199
LONG_QUEUE = 100
SCHEDULER_OFF = "disable_tablet_scheduler"
SCHEDULER_SAYS = {
    "unable to find dest path": "Does one that stays miss versions? Cancel any decommission until it is repaired. "
    "Else add a host with the table's tag and storage medium.",
    "unable to choose (copy )?dest replica": "Are all on BEs that leave? Then `CANCEL DECOMMISSION BACKEND` for all "
    "BEs but one, and take them out one at a time.",
    "no proper tag": "Does the table's `replication_allocation` fit the tags of the BEs? Then it may be a fault of "
    "releases before 1.0: upgrade.",
    "tag .* does not exist": "Hold the table's `replication_allocation` against the tags and hosts in `SHOW BACKENDS`.",
    "unable to delete any (?:colocate )?redundant": "The copy is made, and Doris finds no replica "
    "that it may drop: compare their `Version`, `State` and BEs.",
    "path hash is not set|dest (?:be|backend).* (?:not exist|missing)": "The master does not know a "
    "disk or BE of the move: see whether each BE reports (DORIS_BE_DOWN).",
    "capacity limit|[Nn]o space|exceed limit usage": "The target has no room for it: see DORIS_DISK, and "
    "whether the tablet is huge.",
    "slot": "Each disk copies few tablets at once. `SHOW PROC '/cluster_balance/running_tablets'` shows whether those "
    "get on.",
    "source replica": "None may be fit to copy from: each is on a BE that is down, is bad, or misses versions. Stop "
    "none of their BEs.",
    "txn|watermark": "It waits for loads that began before the move: `SHOW PROC '/transactions'` leads to them.",
    "state is not NORMAL|is in (ALTER|ROLLUP|SCHEMA)": "Its table is being changed or restored: wait for that job, or "
    "cancel it (DORIS_JOBS). Never cancel a restore at COMMIT or later: that can damage the table.",
    "Connection (refused|timed out)|connect to": "The BEs copy from each other's `webserver_port` (8040): try that "
    "between them, and see be.WARNING of the target.",
    "timeout|TIMEOUT": "The copy takes too long. Is the tablet huge? Else see `max_download_speed_kbps` in be.conf, "
    "and be.WARNING of the target.",
}
ELSE_ITS_LOG = "Look for that id in the master's fe.log, and in be.WARNING of the BEs that have it."
SWITCH_ON = (
    "is nobody at work on the cluster? Then turn the scheduler on again: `bdops doris doctor` shows the statement"
)
MAKE_ROOM = (
    "Add disks or BEs, or drop partitions that nobody needs.\n"
    "Their room stays taken while they are in the recycle bin, and after that their data is gone"
)
MORE_HOSTS = "Each replica needs a host of its own, with the table's tag: add a BE, or lower the table's replicas"
MORE_SLOTS = (
    "Too slow? Where disks and network have room, raise `schedule_slot_num_per_hdd_path` or `_ssd_path` on the master "
    "(in older releases `schedule_slot_num_per_path`, in fe.conf).\n"
    "Each copy is also held to `max_download_speed_kbps` in be.conf"
)
AGAIN = 10
"""A move ends twice: with the copy, and with the drop of the old replica. The copy of missing versions ends once."""
BEHIND_LOADS = (
    "Does a tablet get ever more replicas that miss versions? Loads may outrun its copy: old releases begin anew "
    "on another BE. Hold back the loads of its table until it has moved"
)
IN_CIRCLES = (
    "`SHOW TABLET {tablet}` leads to its replicas: ask twice. Does one miss versions again and again? Then loads fail "
    "on its BE: read be.WARNING there. Does its `LstFailedVersion` stay the same, above the version of its partition? "
    "No copy mends that: it is a fault of older releases.\n"
    "Is the new replica dropped each time? Then hold the table's tags, storage medium and colocation group against the "
    "BEs. If they fit, Doris undoes its own work: that is a fault in Doris itself"
)


def shared_hosts(repair: Repair, takers: list[Backend]) -> str | None:
    """Where the scheduler finds no place, and there are fewer places than BEs."""
    hosts = facts.count_hosts(takers)
    if "dest path" not in (repair.error or "") or hosts == len(takers):
        return None
    return f"{len(takers)} BEs are on {plural(hosts, 'host')}, and a host takes one replica of a tablet"


def with_hosts(repair: Repair, takers: list[Backend]) -> str:
    shared = shared_hosts(repair, takers) if facts.count_hosts(takers) < facts.SAFE_REPLICAS else None
    return f"{shared}: add a host.\n{for_the_scheduler(repair)}" if shared else for_the_scheduler(repair)


def queued(state: DorisState) -> int:
    """The tablets that wait for nothing but their turn."""
    errors = (repair.error for repair in state.repairs or () if repair.state == "PENDING")
    return sum(not error or "slot" in error for error in errors)


def chief_error(state: DorisState) -> Repair | None:
    """A repair with the most frequent error."""
    failed = [repair for repair in state.repairs or () if repair.error and repair.state != "FINISHED"]
    gists = [re.sub(r"\d+", "", repair.error or "") for repair in failed]
    return failed[gists.index(Counter(gists).most_common(1)[0][0])] if failed else None


def for_the_scheduler(repair: Repair) -> str:
    """Its words name no cause, so the advice begins at a tablet that it has said them of."""
    known = (advice for words, advice in SCHEDULER_SAYS.items() if re.search(words, repair.error or ""))
    advice = next(known, None) or for_error(repair.error) or ELSE_ITS_LOG
    first = f"`SHOW TABLET {repair.tablet}` leads to its replicas."
    return f"{first} {advice}" if len(first) + len(advice) < HINT_CHARS else f"{first}\n{advice}"


def circling(state: DorisState) -> tuple[str, str] | None:
    """Where most of what ends well is the same tablets over and over: what is seen, and what to do."""
    ended = Counter(repair.tablet for repair in state.repairs or () if repair.state == "FINISHED")
    caught_up = Counter(
        r.tablet for r in state.repairs or () if (r.state, r.need) == ("FINISHED", "VERSION_INCOMPLETE")
    )
    again = (times for tablet, times in ended.items() if max(times, 2 * caught_up[tablet]) >= AGAIN)
    if 2 * sum(again) <= ended.total():
        return None
    [(tablet, times)] = ended.most_common(1)
    return f"the tablet {tablet} was repaired {times} times in the last minutes", IN_CIRCLES.format(tablet=tablet)
