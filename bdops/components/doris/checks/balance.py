"""Does the balance even out the BEs, and come to rest? Neither is an alarm: no replica is missing."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from bdops.checks.engine import with_step
from bdops.components.doris import facts
from bdops.components.doris.state import Backend, DorisState
from bdops.core.units import format_size, plural

BALANCE_SWITCHES = ("disable_tablet_scheduler", "disable_balance")
BALANCE_OFF = (
    "the balance is switched off, so no tablet moves to where there is room: `bdops doris doctor` shows the statement"
)
LAGS = (
    "Are their disks alike? `SHOW PROC '/cluster_balance'` shows whether tablets move, and its `cluster_load_stat` "
    "whether Doris takes a BE for HIGH or LOW. If all are MID, lower `balance_load_score_threshold` (0.1) on the master"
)
RESTLESS = (
    "See `SHOW PROC '/cluster_balance/cluster_load_stat'` for each storage medium: one with few or tiny tablets may "
    "never get even. Move those tables to the other medium, or raise `balance_load_score_threshold` on the master"
)
FASTER = (
    "Too slow? Where disks and network have room, raise `balance_slot_num_per_path` and `max_balancing_tablets` on the "
    "master"
)
BY_PARTITION = (
    f"`{facts.BALANCER}` is Partition on the master: the balance counts replicas, and does not look at how full "
    "disks are. `BeLoad` does, but takes a change of fe.conf and a restart of the FEs"
)
NO_TARGET = "unable to find low backend"
NOWHERE = (
    f"The balance gives up its moves: {NO_TARGET}. A tablet can move only to a host that has no replica of it, with "
    "the same tag and medium. With no more hosts than replicas there is none: add a BE, or give the full one more disk"
)
GIVEN_UP = "`SHOW PROC '/cluster_balance/history_tablets'` has the reasons"
FEW_TABLETS = 100
FEWER, APART = 0.75, 15
"""A share of the most tablets, and points of percent between disks: more than Doris's own balance aims at."""
AGAIN = 10
MANY_MOVES, MOSTLY = 100, 0.9


def of_balance(state: DorisState) -> Iterator[str]:
    """Groups are not compared: each has its own tables."""
    takers = [be for be in facts.replica_targets(state) if not be.shares_storage]
    for group in sorted({be.group for be in takers}):
        members = [be for be in takers if be.group == group]
        if said := _uneven(members):
            yield with_step(said, _by_trash(members) + _to_even_out(state))
    yield from _restless(state)


def _uneven(group: list[Backend]) -> str | None:
    least, most = min(be.tablets for be in group), max(be.tablets for be in group)
    if most < FEW_TABLETS:
        return None
    if least < most * FEWER:
        return f"a BE has {least:,} tablets, another {most:,}"
    full = [be.fullest_percent for be in group if be.fullest_percent is not None]
    if full and max(full) - min(full) >= APART:
        return f"the BEs' fullest disks are {min(full):.0f} to {max(full):.0f} % full"
    return None


def _by_trash(group: list[Backend]) -> str:
    """Where the fullest BE's trash is at least half of its lead. Empty where not, or not told."""
    told = [be for be in group if be.fullest_percent is not None]
    most = max(told, key=lambda be: be.fullest_percent or 0, default=None)
    if not most or not most.fullest_percent or not most.free_bytes or not most.trash_bytes:
        return ""
    lead = most.fullest_percent - min(be.fullest_percent or 0 for be in told)
    # As if all its disks were as full as the fullest, which makes the trash's share no larger than it is.
    points = (100 - most.fullest_percent) * most.trash_bytes / most.free_bytes
    if lead < APART or 2 * points < lead:
        return ""
    return (
        f"{most.name} has {format_size(most.trash_bytes)} in its trash, which the balance does not move. It goes "
        "after `trash_file_expire_time_sec` of be.conf: look again after that. "
    )


def ignores_disks(state: DorisState) -> bool:
    return facts.master_settings(state).get(facts.BALANCER, "").lower() == "partition"


def _to_even_out(state: DorisState) -> str:
    if any(facts.is_on(state, key) for key in BALANCE_SWITCHES):
        return BALANCE_OFF
    if moved := len({move.tablet for move in state.moves or () if move.state == "FINISHED"}):
        ended = f"the balance has just ended {plural(moved, 'move')} (`SHOW PROC '/cluster_balance'`)"
        return f"Ask again later: {ended}. {FASTER}"
    if ignores_disks(state):
        return BY_PARTITION
    moves = state.moves or ()
    return NOWHERE if 2 * sum(NO_TARGET in (move.error or "") for move in moves) > len(moves) else LAGS


def _restless(state: DorisState) -> Iterator[str]:
    moves = state.moves or ()
    if not moves:
        return
    [(tablet, times)] = Counter(move.tablet for move in moves).most_common(1)
    given_up = sum(move.state != "FINISHED" for move in moves)
    if times >= AGAIN:
        yield with_step(f"the balance took up the tablet {tablet} {times} times in the last minutes", RESTLESS)
    elif given_up >= max(MANY_MOVES, len(moves) * MOSTLY):
        said = f"the balance gave up {given_up} of {len(moves)} moves in the last minutes"
        yield with_step(said, f"{GIVEN_UP}. {RESTLESS}")
