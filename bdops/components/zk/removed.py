"""Servers that `bdops zk members` has removed, and that the inventory still lists. The checks leave them out."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from bdops.arguments import arguments_of
from bdops.components.zk import ensemble
from bdops.components.zk.members import RECONFIGURE, Change
from bdops.components.zk.state import ZkState
from bdops.core.checks import Check, Limits, Verdict
from bdops.errors import BdopsError


def read_removed(state: ZkState) -> tuple[str, ...]:
    """Return the inventory's servers that are no members, and that the last job about them has removed."""
    voters = ensemble.configured(state)
    if voters is None or ensemble.reference(state) is None:
        return ()
    outside = {e.name for e in state.expected or ()} - voters - (ensemble.configured(state, "observer") or set())
    return tuple(sorted(outside & _removed_by_jobs(state))) if outside else ()


def _removed_by_jobs(state: ZkState) -> set[str]:
    from bdops.folders import state_dir
    from bdops.jobs.store import JobStore

    names = ensemble.ids(state)
    has_left: dict[str, bool] = {}
    for job in JobStore(state_dir()).jobs():  # The newest job comes first, and decides.
        if "-zk-members-" not in job.id and "-undo-" not in job.id:
            continue
        with suppress(BdopsError):  # A job that cannot be read silences no check.
            plan, progress = job.plan(), job.state()
            for step in plan.steps if plan.cluster == state.cluster else ():
                if RECONFIGURE in step.acts and progress.step(step.id).done:
                    # A removed server that is down no longer reports its ID, so the step's own names count.
                    joined = {names.get(member.id) for member in arguments_of(step, Change).joining}
                    has_left = {name: name not in joined for name in step.taken_down} | has_left
    return {name for name, left in has_left.items() if left}


def without_removed(state: ZkState) -> ZkState:
    """Return the state as if the removed servers were no longer in the inventory."""
    if not state.removed:
        return state
    hosts = {f"servers/{e.host}" for e in state.expected or () if e.name in state.removed}
    return replace(
        state,
        expected=state.expected and tuple(e for e in state.expected if e.name not in state.removed),
        servers=state.servers and tuple(s for s in state.servers if s.name not in state.removed),
        files=state.files and tuple(f for f in state.files if f.name not in state.removed),
        unread={reading: why for reading, why in state.unread.items() if reading not in hosts},
    )


def ignoring_removed(check: Check[ZkState]) -> Check[ZkState]:
    """Return the check that evaluates only the servers which were not removed."""

    def judge(state: ZkState, limits: Limits) -> Verdict | None:
        return check.judge(without_removed(state), limits)

    return replace(check, judge=judge)
