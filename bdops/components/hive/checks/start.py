"""Would each server start again? Pure."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.components.hive.checks.verdicts import about, verdict
from bdops.components.hive.gates import next_start
from bdops.components.hive.state import HiveState
from bdops.core.units import format_list


def _findings(state: HiveState) -> Iterator[Finding]:
    for server in state.servers or ():
        is_sure = next_start.why_not(state, server)
        if (is_sure or next_start.may_serve(server)) and (warning := next_start.warning(state, server)):
            yield about(server, Severity.WARNING if is_sure else Severity.UNKNOWN, warning)


def judge_next_start(state: HiveState, limits: Limits) -> Verdict | None:
    running = {server.name: server for server in state.servers or () if next_start.may_serve(server)}
    unseen = format_list(
        dict.fromkeys(what for one in running.values() for what in next_start.not_checked(state, one)), 3
    )
    found = verdict(_findings(state), "no fault is seen" + (f"; not checked: {unseen}" if unseen else ""))
    is_read = state.schema_versions is not None or any(
        file.path and file.name in running for file in state.site_files or ()
    )
    return found if found.findings or (running and is_read) else None


CHECKS = (
    Check("HIVE_NEXT_START", judge_next_start, needs=("servers",), uses=("database", "schema_versions", "site_files")),
)
