"""Writes check results in the Prometheus textfile format."""

from __future__ import annotations

import sys
from collections.abc import Iterable
from pathlib import Path
from typing import TYPE_CHECKING

from bdops.checks.model import Severity
from bdops.core.redaction import Verbatim, redact
from bdops.core.report import Series
from bdops.diagnosis.survey import Survey
from bdops.errors import OperationFailed

if TYPE_CHECKING:
    from prometheus_client import CollectorRegistry

LAST_SUCCESS = "bdops_check_last_success_timestamp_seconds"


def prometheus_text(survey: Survey, previous: str = "") -> str:
    """Return the survey as metrics. A subject that is unknown now keeps its last success from `previous`."""
    from prometheus_client import generate_latest

    return generate_latest(_registry(survey, previous)).decode()


def write_textfile(survey: Survey, path: Path) -> None:
    """Replace the textfile atomically. Raises OperationFailed."""
    from prometheus_client import write_to_textfile

    try:
        previous = path.read_text() if path.exists() else ""
        write_to_textfile(str(path), _registry(survey, previous))
    except OSError as e:
        raise _not_written(path, e) from None


def show_gauges(gauges: Iterable[Series], path: Path | None) -> None:
    """Print a command's metrics, or write them to a textfile. Raises OperationFailed."""
    from prometheus_client import CollectorRegistry, Gauge, generate_latest, write_to_textfile

    registry = CollectorRegistry()
    for series in gauges:
        gauge = Gauge(series.name, series.about, series.labels, registry=registry)
        for labels, value in series.values.items():
            gauge.labels(*map(redact, labels)).set(value)
    if path is None:
        sys.stdout.write(Verbatim(generate_latest(registry).decode()))
        return
    try:
        write_to_textfile(str(path), registry)
    except OSError as e:
        raise _not_written(path, e) from None


def _not_written(path: Path, error: OSError) -> OperationFailed:
    return OperationFailed(
        f"cannot write the textfile: {error.strerror}",
        where=str(path),
        hint="Create the directory and make it writable.",
    )


def _registry(survey: Survey, previous: str) -> CollectorRegistry:
    from prometheus_client import CollectorRegistry, Gauge

    registry = CollectorRegistry()
    severity = Gauge(
        "bdops_check_severity", "0 ok, 1 warning, 2 critical, 3 unknown", ["subject", "code"], registry=registry
    )
    findings = Gauge("bdops_check_findings", "Objects with a problem", ["subject", "code"], registry=registry)
    value = Gauge(
        "bdops_check_value",
        "The metrics that a check evaluated",
        ["subject", "code", "name", "unit"],
        registry=registry,
    )
    run = Gauge("bdops_check_last_run_timestamp_seconds", "When the checks ran", ["subject"], registry=registry)
    success = Gauge(LAST_SUCCESS, "When no check of the subject was last unknown", ["subject"], registry=registry)
    now = survey.taken_at.timestamp()
    for result in survey.results:
        severity.labels(result.subject, result.code).set(result.severity.exit_code)
        findings.labels(result.subject, result.code).set(len(result.objects))
        for metric in result.metrics:
            value.labels(result.subject, result.code, redact(metric.name), metric.unit).set(metric.value)
    _add_planned_work(registry, survey)
    before = _last_successes(previous)
    for subject in dict.fromkeys(r.subject for r in survey.results):
        run.labels(subject).set(now)
        known = all(r.severity is not Severity.UNKNOWN for r in survey.results if r.subject == subject)
        if known or subject in before:
            success.labels(subject).set(now if known else before[subject])
    return registry


def _add_planned_work(registry: CollectorRegistry, survey: Survey) -> None:
    """The value is a deadline, so that a stale textfile inhibits nothing. Prometheus reserves `job` and `instance`."""
    from prometheus_client import Gauge

    labels = ["cluster", "host", "server", "job_id"]
    gauge = Gauge("bdops_job_instance", "Until when a job may keep a server down", labels, registry=registry)
    clusters = {result.subject.partition("/")[0] for result in survey.results}
    for work in (work for work in survey.planned_work if work.cluster in clusters):
        for server in work.instances | work.hosts:
            # A host is CLUSTER/HOST, and an instance CLUSTER/COMPONENT/HOST or CLUSTER/COMPONENT/HOST/PROCESS.
            host = server.split("/")[:3][-1]
            gauge.labels(work.cluster, host, server, work.job).set(int(work.until.timestamp()))


def _last_successes(text: str) -> dict[str, float]:
    from prometheus_client.parser import text_string_to_metric_families

    try:
        families = list(text_string_to_metric_families(text))
    except ValueError:
        return {}  # Another program wrote this file.
    return {
        sample.labels["subject"]: sample.value
        for family in families
        if family.name == LAST_SUCCESS
        for sample in family.samples
        if "subject" in sample.labels
    }
