"""Do clients keep more searches open than a node takes?"""

from __future__ import annotations

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.es.state import EsState
from bdops.core.units import format_list, plural

_KINDS = {
    "scroll": ("scroll", "search.max_open_scroll_context", "`DELETE _search/scroll/_all`"),
    "pit": ("point-in-time", "search.max_open_pit_context", "`DELETE _search/point_in_time/_all`"),
}
"""By kind: its name, the setting that limits it on each node, and the call that ends all of them."""


def _contexts(state: EsState, limits: Limits) -> Verdict | None:
    """A limit that the servers do not tell is none: Elasticsearch 6 has no limit of scrolls."""
    assert state.servers is not None
    assert state.settings is not None
    findings = []
    metrics = []
    full: dict[str, None] = {}
    for server in state.servers:
        for kind, count in server.contexts.items():
            name, setting, _ = _KINDS[kind]
            most = int(state.settings.value(setting) or 0)
            if most <= 0:
                continue
            used = 100 * count / most
            metrics.append(limits["open"].metric(round(used, 1), f"open_{kind} {server.name}"))
            severity = limits["open"].severity(used)
            if severity is not Severity.OK:
                full[kind] = None
                text = f"{count} of {most} {name} contexts open (`{setting}`): at the limit such searches are refused"
                findings.append(Finding(server.instance, severity, text, (server.instance,)))
    if not metrics:
        return None
    if not findings:
        return Verdict(f"at most {max(m.value for m in metrics):.0f} % of those that a node takes", (), tuple(metrics))
    ends = " and ".join(_KINDS[kind][2] for kind in full)
    return Verdict(
        f"{plural(len({f.object for f in findings}), 'node')} with too many searches kept open: "
        f"{format_list(dict.fromkeys(f.object for f in findings))}",
        tuple(findings),
        tuple(metrics),
        hint="find the client that does not close them when it has read the last page, or keeps them for hours, and "
        f"stop it. They end by themselves after their `keep_alive`; {ends} ends all at once, running exports too",
    )


CHECKS: tuple[Check[EsState], ...] = (
    Check(
        "ES_SEARCH_CONTEXTS", _contexts, needs=("servers", "settings"), thresholds=(Threshold("open", "%", 80, None),)
    ),
)
