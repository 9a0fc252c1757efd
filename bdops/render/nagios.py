"""Nagios and Icinga: a status line, performance data, and a line for each check that is not OK.

The format is the Monitoring Plugins Development Guidelines': `text | 'label'=value[UOM];warn;crit`.
"""

from __future__ import annotations

from bdops.checks.model import LowIsBad, Metric, Severity
from bdops.core.sanitize import sanitize
from bdops.diagnosis.survey import Survey
from bdops.render.summary import summary_line

_UNITS = {"": "", "%": "%", "s": "s", "ms": "ms", "bytes": "B"}


def nagios_text(survey: Survey) -> str:
    """Return the plugin's whole output."""

    lines = [f"BDOPS {_clean(summary_line(survey))}"]
    lines += [
        f"{result.severity.value.upper()} {_clean(result.subject)} {result.code}: {_clean(result.summary)}"
        for result in survey.results
        if result.severity is not Severity.OK
    ]
    performance = " ".join(
        _performance(f"{result.subject} {result.code} {metric.name}", metric)
        for result in survey.results
        for metric in result.metrics
    )
    lines[0] += f" | {performance}" if performance else ""
    return "\n".join(lines) + "\n"


def _performance(label: str, metric: Metric) -> str:
    name = sanitize(label).replace("'", "").replace("=", "_")
    limits = ";".join(_range(limit, metric) for limit in (metric.warning, metric.critical))
    return f"'{name}'={metric.value:g}{_UNITS.get(metric.unit, '')};{limits}".rstrip(";")


def _range(limit: float | None, metric: Metric) -> str:
    """Return a Nagios range: `85` alerts above 85, `3:` below 3. The limit of a count alerts too, so add 1."""
    if limit is None:
        return ""
    if not isinstance(metric, LowIsBad):
        return f"{limit:g}"
    return f"{limit + 1 if metric.unit == '' else limit:g}:"


def _clean(text: str) -> str:
    """Remove what would start the performance data (a bar) or the long output (a newline)."""
    return sanitize(text).replace("|", "/")
