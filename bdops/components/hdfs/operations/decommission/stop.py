"""A decommission that ends with the stop of its DataNodes: the steps, and what the gate will see then. Pure."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable
from dataclasses import replace

from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.operations import restart
from bdops.components.hdfs.operations.decommission import steps
from bdops.components.hdfs.operations.decommission.feasibility import address
from bdops.components.hdfs.operations.decommission.replication import Fewer
from bdops.components.hdfs.state import BlockState, HdfsState, datanode_at
from bdops.core.plan import EMPTY, Target
from bdops.core.step_arguments import as_json, step_arguments

_ELSEWHERE = "elsewhere:0"
"""Where a copy is that HDFS has yet to place."""


def targets(
    state: HdfsState,
    instances: Collection[str],
    why_no_service: Callable[[str], str | None],
    streams: int | None = None,
    fewer: Fewer | None = None,
) -> tuple[Target, ...]:
    """Decommission the DataNodes among these instances, see that each is empty, stop it. Raises as `leaving.targets`.

    `why_no_service` tells why the service of an instance cannot be asked about, or None. One that does not answer
    may have lost its host, and is not stopped then.
    """
    (drain,) = steps.targets(state, instances, steps.DECOMMISSION, streams=streams, fewer=fewer)
    view = HdfsView(state)
    names = [name for name in view.of_role("datanode") if name in instances]
    lost = {n: why for n in names if view.how(n) in ("down", "silent") and (why := why_no_service(n))}
    stopped = tuple(name for name in names if name not in lost)
    wish = step_arguments(drain, steps.Leaving)
    first = replace(
        drain,
        acts=(*drain.acts, EMPTY) if lost else drain.acts,
        note=drain.note + "".join(f"; the service of {name} is left as it is: {why}" for name, why in lost.items()),
        args=as_json(replace(wish, taken_down=stopped)),
    )
    note = "for good: take it out of the inventory afterwards"
    args = as_json(steps.Leaving(datanodes=wish.datanodes))
    stops = restart.targets(view, stopped, "stop")
    return first, *(replace(t, acts=(EMPTY, *t.acts), note=note, args=args) for t in stops)


def emptied(state: HdfsState, instances: Collection[str]) -> HdfsState:
    """The state with these DataNodes decommissioned, and their copies elsewhere, in all nameservices."""
    return _without(state, {a for a in map(address, state.datanodes or ()) if datanode_at(state, a) in instances})


def _without(state: HdfsState, gone: Collection[str]) -> HdfsState:
    def moved(blocks: Iterable[BlockState]) -> tuple[BlockState, ...]:
        return tuple(replace(b, locations=tuple(_ELSEWHERE if a in gone else a for a in b.locations)) for b in blocks)

    survey = state.survey and replace(
        state.survey,
        single=tuple(s for s in state.survey.single if s.address not in gone),
        degraded=moved(state.survey.degraded),
        being_written=moved(state.survey.being_written),
        datanodes=None if state.survey.datanodes is None else (*state.survey.datanodes, *gone),
    )
    datanodes = state.datanodes and tuple(
        replace(d, admin_state="decommissioned") if address(d) in gone else d for d in state.datanodes
    )
    return replace(
        state,
        datanodes=datanodes,
        survey=survey,
        open_blocks=state.open_blocks and replace(state.open_blocks, blocks=moved(state.open_blocks.blocks)),
        beside=tuple(_without(other, gone) for other in state.beside),
    )
