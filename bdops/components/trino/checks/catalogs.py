"""TRINO_CATALOG: whether each catalog lists its schemas in time."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.trino.checks.errors import match_message
from bdops.components.trino.state import (
    Catalog,
    TrinoState,
)
from bdops.core.units import format_duration, format_list, plural

SLOW = Threshold("probe", "s", 5, None)
NOTABLE_S = 3
METASTORE_CONNECTORS = ("hive", "iceberg", "delta_lake", "hudi")
SLOW_METASTORE = "slow_metastore"


def assess_probe(catalog: Catalog, slow: Threshold = SLOW) -> tuple[Severity, str]:
    """Return the severity of a catalog's probe, and the evidence."""
    if catalog.probe == "skipped":
        return Severity.OK, "not probed, because it is in `skip_catalogs`"
    if catalog.probe == "ok":
        severity = slow.severity(catalog.seconds or 0)
        return (
            severity,
            "" if severity is Severity.OK else f"it took {format_duration(catalog.seconds or 0)} to respond",
        )
    if catalog.probe == "failed":
        return Severity.CRITICAL, catalog.error or "the probe failed"
    # A short --timeout is not the catalog's fault.
    if catalog.probe == "silent" and (catalog.seconds is None or slow.severity(catalog.seconds) is not Severity.OK):
        return Severity.CRITICAL, catalog.error or "not responding"
    return Severity.UNKNOWN, catalog.error or "not probed"


def check_catalogs(state: TrinoState, limits: Limits) -> Verdict:
    if not state.catalogs:
        return Verdict("no catalog to probe", notices=[Advice("trino.catalog.none")])
    limit = limits[SLOW.name]
    probed = [catalog for catalog in state.catalogs if catalog.probe != "skipped"]
    failing = [(catalog, finding) for catalog in probed if (finding := _finding(catalog, limit))]
    responding = [catalog for catalog in probed if catalog.probe == "ok"]
    summary = f"{len(responding)} of {plural(len(probed), 'catalog')} responding"
    if skipped := len(state.catalogs) - len(probed):
        summary += f"; {skipped} skipped"
    return Verdict(
        summary,
        tuple(finding for _, finding in failing),
        (limit.metric(max(catalog.seconds or 0 for catalog in responding)),) if responding else (),
        advice=[_diagnose([finding for _, finding in failing])],
        notices=[] if failing else list(_notices(responding)),
    )


def _finding(catalog: Catalog, limit: Threshold) -> Finding | None:
    severity, evidence = assess_probe(catalog, limit)
    if severity is Severity.OK:
        return None
    is_slow_metastore = catalog.connector in METASTORE_CONNECTORS and catalog.probe in ("ok", "silent")
    detail = f"{catalog.connector}: {evidence}" if catalog.connector else evidence
    return Finding(catalog.name, severity, detail, cause=SLOW_METASTORE if is_slow_metastore else None)


def _diagnose(findings: Sequence[Finding]) -> Advice | Hint:
    for finding in findings:
        if finding.severity is Severity.CRITICAL and (rule := match_message(finding.detail)):
            return Hint(rule.id, f"{finding.object}: {rule.full_advice}")
    return Advice("trino.catalog.source_fails")


def _notices(responding: Sequence[Catalog]) -> Iterator[Advice]:
    if slow := {catalog.name: seconds for catalog in responding if (seconds := catalog.seconds or 0) >= NOTABLE_S}:
        yield Advice("trino.catalog.slow", catalogs=format_list(slow, 3), duration=max(slow.values()))
    # Each catalog has `information_schema`.
    if empty := [catalog.name for catalog in responding if catalog.schemas is not None and catalog.schemas <= 1]:
        yield Advice("trino.catalog.no_schemas", catalogs=format_list(empty, 3))


CATALOG = Check("TRINO_CATALOG", check_catalogs, needs=("catalogs",), thresholds=(SLOW,))
