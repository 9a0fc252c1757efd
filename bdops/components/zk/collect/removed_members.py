"""Servers that `bdops zk members` has removed, and that the inventory still lists. The checks leave them out.

Each removal leaves an empty marker file in the state directory, named after the instance.
"""

from __future__ import annotations

import os
from collections.abc import Iterable
from dataclasses import replace
from pathlib import Path
from urllib.parse import quote

from bdops.checks.model import Check, Limits, Verdict
from bdops.components.zk.facts import ensemble
from bdops.components.zk.state import ZkState


def record_removed(state: ZkState, changed: Iterable[str]) -> None:
    """After a change of the members, mark the `changed` instances that left, and unmark the others. Raises OSError."""
    outside = _outside(state)
    for name in changed:
        marker = _marker(name)
        if name in outside:
            marker.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
            marker.touch(mode=0o600)
        else:
            marker.unlink(missing_ok=True)


def read_removed(state: ZkState) -> tuple[str, ...]:
    """Return the inventory's servers that are no members because bdops has removed them."""
    return tuple(sorted(name for name in _outside(state) if os.access(_marker(name), os.F_OK)))


def _outside(state: ZkState) -> set[str]:
    """Return the inventory's servers that the ensemble's configuration does not have."""
    voters = ensemble.configured_members(state)
    if voters is None or ensemble.config_source(state) is None:
        return set()
    return {e.name for e in state.expected or ()} - voters - (ensemble.configured_members(state, "observer") or set())


def _marker(instance: str) -> Path:
    from platformdirs import user_state_path

    state_dir = Path(os.environ.get("BDOPS_STATE_DIR") or user_state_path("bdops")).expanduser()
    return state_dir / "zk-removed" / quote(instance, safe="")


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
        server_settings=state.server_settings
        and tuple(s for s in state.server_settings if s.name not in state.removed),
        certificates=state.certificates and tuple(c for c in state.certificates if c.instance not in state.removed),
        unread={reading: why for reading, why in state.unread.items() if reading not in hosts},
    )


def ignoring_removed(check: Check[ZkState]) -> Check[ZkState]:
    """Return the check that evaluates only the servers which were not removed."""

    def evaluate(state: ZkState, limits: Limits) -> Verdict | None:
        return check.evaluate(without_removed(state), limits)

    return replace(check, evaluate=evaluate)
