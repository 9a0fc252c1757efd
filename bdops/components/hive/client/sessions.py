"""Opens a session on a HiveServer2 whose compiler is free."""

from __future__ import annotations

from collections.abc import Sequence

from bdops.components.hive import state
from bdops.components.hive.client.server import Server, any_server
from bdops.components.hive.client.transport import BUSY
from bdops.components.hive.collect.web import read_web
from bdops.components.hive.facts import stages
from bdops.core.model import Instance
from bdops.core.units import format_duration
from bdops.errors import Unreachable

LOOK_S = 2.0
"""The timeout for the web port. A server that does not answer in time is assumed to be free."""


def free_server(instances: Sequence[Instance], *, timeout_s: float) -> Server:
    """Like `any_server`, but skip servers with a jammed compiler, which accept a session and then never answer."""
    return any_server(instances, timeout_s=timeout_s, require=_require_free)


def _require_free(instance: Instance) -> None:
    def seen(*fields: str) -> state.Server:
        return state.Server(name=instance.name, role="hiveserver2", **read_web(instance, LOOK_S, fields))

    # The settings page is large, and matters only if a statement is slow.
    staged = stages.by_stage(seen("queries"))
    if stages.longest_s((*staged[stages.COMPILING], *staged[stages.TO_COMPILE])) < stages.JAM_S:
        return
    if stages.is_jammed(server := seen("queries", "conf")):
        first = stages.long_compile(server)
        held = f": it has been compiling {first.id} for {format_duration(first.elapsed_s or 0)}" if first else ""
        raise Unreachable(f"a new statement would wait for its compiler{held}", hint="bdops hive queries", code=BUSY)
