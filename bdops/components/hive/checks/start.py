"""The check that each running server would start again."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.components.hive.checks.verdicts import server_finding, verdict
from bdops.components.hive.gates import next_start
from bdops.components.hive.state import HiveState
from bdops.core.units import format_list


def _findings(state: HiveState) -> Iterator[Finding]:
    for server in state.servers or ():
        is_certain = next_start.certain_failure(state, server)
        if (is_certain or next_start.may_serve(server)) and (warning := next_start.warning(state, server)):
            yield server_finding(server, Severity.WARNING if is_certain else Severity.UNKNOWN, warning)


def check_next_start(state: HiveState, limits: Limits) -> Verdict | None:
    running = {server.name: server for server in state.servers or () if next_start.may_serve(server)}
    gaps = format_list(
        dict.fromkeys(gap for server in running.values() for gap in next_start.not_checked(state, server)), 3
    )
    result = verdict(
        _findings(state),
        f"no problems found; not checked: {gaps}" if gaps else "no problems found",
        advice=[Advice("hive.next_start.do_not_restart")],
    )
    has_site_file = any(file.path and file.name in running for file in state.site_files or ())
    has_input = state.schema_versions is not None or has_site_file
    return result if result.findings or (running and has_input) else None


CHECKS = (
    Check("HIVE_NEXT_START", check_next_start, needs=("servers",), uses=("database", "schema_versions", "site_files")),
)
