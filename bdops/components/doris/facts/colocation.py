"""What Doris's counts of tablets do not tell of colocated tables. Pure.

Doris holds a colocated tablet against the BEs that its group has chosen, and calls it healthy even if one of
these is dead or dropped (`Tablet.getColocateHealth`).
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from bdops.components.doris.facts import status
from bdops.components.doris.state import Colocation, DorisState
from bdops.core.units import format_list


def dropped_backends(state: DorisState, group: Colocation) -> list[int]:
    """The ids in its buckets that the cluster no longer lists."""
    return sorted(set(group.backends or ()) - {be.id for be in state.backends}) if state.backends else []


def gaps(state: DorisState) -> Iterator[str]:
    """A sentence for each group whose tablets lack a replica that Doris does not miss."""
    for group in state.colocations or ():
        gone = [be.name for be in status.dead_holders(state) if be.id in (group.backends or ())]
        gone += (f"the dropped BE {number}" for number in dropped_backends(state, group))
        if gone:
            yield (
                f"the colocation group {group.name} has buckets on {format_list(gone, 3)}: Doris may call them healthy"
            )


def may_be_lost(state: DorisState) -> bool:
    """Before 2.1.6 and 3.0.1, a colocated tablet without a good replica is only out of place, spare or behind."""
    master = status.master_of(state)
    told = re.match(r"(\d+)\.(\d+)\.(\d+)", master.version or "") if master else None
    build = tuple(map(int, told.groups())) if told else ()
    kinds = (status.COLOCATE_MOVE, status.SPARE_OR_BAD, *(("VersionIncomplete",) if state.colocations else ()))
    is_counted = any(db.counts.get(kind) for db in state.databases or () for kind in kinds)
    return is_counted and (build < (2, 1, 6) or build == (3, 0, 0))


def without_a_source(state: DorisState) -> list[int]:
    """The tablets that `may_be_lost`, and for which the scheduler found no replica to copy at its last try."""
    tried = (repair for repair in state.repairs or () if repair.state != "PENDING" or repair.error)
    last = {one.tablet: one for one in sorted(tried, key=lambda one: one.state in ("PENDING", "RUNNING"))}
    failed = (one for one in last.values() if re.search("unable to find (?:copy )?source replica", one.error or ""))
    return sorted(one.tablet for one in failed if (one.need or "").startswith("COLOCATE")) if may_be_lost(state) else []


def untold(state: DorisState) -> str | None:
    """What to say where the buckets of a group were not read."""
    if "colocations" in state.unread:
        return f"colocation groups not read: {state.unread['colocations']}"
    names = format_list((group.name for group in state.colocations or () if group.backends is None), 3)
    return f"colocation groups not read: {names} (refused, or there was no time)" if names else None
