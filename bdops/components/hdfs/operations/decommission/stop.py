"""The steps of a decommission that ends by stopping its DataNodes, and the state that the stop's gate will see."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable
from dataclasses import replace

from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.operations import restart
from bdops.components.hdfs.operations.decommission import steps
from bdops.components.hdfs.operations.decommission.feasibility import address
from bdops.components.hdfs.operations.decommission.replication import ReplicationChange
from bdops.components.hdfs.state import BlockState, HdfsState, datanode_at
from bdops.core.plan import EMPTY, Target
from bdops.core.step_arguments import as_json, step_arguments

_ELSEWHERE = "elsewhere:0"
"""This stands for the location of a replica that HDFS has yet to create."""


def targets_with_stop(
    state: HdfsState,
    instances: Collection[str],
    why_no_service: Callable[[str], str | None],
    streams: int | None = None,
    fewer: ReplicationChange | None = None,
) -> tuple[Target, ...]:
    """Return targets that decommission the DataNodes, wait for their writers, and stop them.

    `why_no_service` explains why an instance's service status cannot be read. If such a DataNode does not respond
    either, its host may be gone, and it is not stopped.
    """
    (drain,) = steps.targets(state, instances, steps.DECOMMISSION, streams=streams, fewer=fewer)
    view = HdfsView(state)
    names = [name for name in view.names_by_role("datanode") if name in instances]
    lost = {n: why for n in names if view.availability(n) in ("down", "silent") and (why := why_no_service(n))}
    stopped = tuple(name for name in names if name not in lost)
    request = step_arguments(drain, steps.DecommissionArgs)
    first = replace(
        drain,
        acts=(*drain.acts, EMPTY) if lost else drain.acts,
        note=drain.note + "".join(f"; the service of {name} is not stopped: {why}" for name, why in lost.items()),
        args=as_json(replace(request, taken_down=stopped)),
    )
    note = "permanently; remove it from the inventory afterwards"
    args = as_json(steps.DecommissionArgs(datanodes=request.datanodes))
    stops = restart.targets(view, stopped, "stop")
    return first, *(replace(t, acts=(EMPTY, *t.acts), note=note, args=args) for t in stops)


def after_decommission(state: HdfsState, instances: Collection[str]) -> HdfsState:
    """Return the state with these DataNodes decommissioned and their replicas moved, in all nameservices."""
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
