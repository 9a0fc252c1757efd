"""ES_SEARCH_CONTEXTS: open scroll and point-in-time contexts against each node's limit."""

from __future__ import annotations

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Limits, Severity, Threshold, Verdict
from bdops.components.es.checks.common import server_finding
from bdops.components.es.state import EsState
from bdops.core.units import format_list

_ADVICE = {"scroll": Advice("es.contexts.scroll"), "pit": Advice("es.contexts.point_in_time")}


def check_contexts(state: EsState, limits: Limits) -> Verdict | None:
    assert state.servers is not None
    assert state.settings is not None
    findings, metrics, advice = [], [], {}
    for server in state.servers:
        for kind, count in server.contexts.items():
            setting = f"search.max_open_{kind}_context"
            limit = int(state.settings.value(setting) or 0)
            if limit <= 0:  # Elasticsearch 6 has no such setting.
                continue
            percent = 100 * count / limit
            metrics.append(limits["open"].metric(round(percent, 1), f"open_{kind} {server.name}"))
            if (severity := limits["open"].severity(percent)) is not Severity.OK:
                findings.append(
                    server_finding(server, severity, f"{count} of {limit} {kind} contexts open (`{setting}`)")
                )
                advice[kind] = _ADVICE[kind]
    if not metrics:
        return None
    if not findings:
        return Verdict(
            f"at most {max(m.value for m in metrics):.0f} % of the search contexts are in use", (), tuple(metrics)
        )
    summary = f"too many open search contexts on {format_list(dict.fromkeys(f.object for f in findings))}"
    return Verdict(summary, tuple(findings), tuple(metrics), advice=list(advice.values()))


CHECKS: tuple[Check[EsState], ...] = (
    Check(
        "ES_SEARCH_CONTEXTS",
        check_contexts,
        needs=("servers", "settings"),
        thresholds=(Threshold("open", "%", 80, None),),
    ),
)
