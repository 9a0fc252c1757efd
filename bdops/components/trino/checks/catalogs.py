"""The check of catalogs: each is asked for its schemas."""

from __future__ import annotations

from bdops.checks.engine import WORTH_A_LOOK, with_step
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.trino.checks.failures import known_error
from bdops.components.trino.state import Catalog, TrinoState
from bdops.core.units import format_duration, format_list, plural

SLOW = Threshold("probe", "s", 5, None)
NOTABLE_S = 3
SLOW_SOURCE = "ask again. If it stays so, each plan waits like that: look at the load of its metastore or database"
NO_SCHEMA = (
    "if users see none either, its login lacks rights at the source, or it asks the wrong metastore or database. Else "
    "the user of bdops may see none"
)
NO_CATALOG = (
    "if users see none either, look at etc/catalog of the coordinator. With `catalog.store=memory` a restart forgets "
    "them. Else the user of bdops may use none"
)


def judged(catalog: Catalog, slow: Threshold = SLOW) -> tuple[Severity, str]:
    """What a probe means, and the evidence."""
    if catalog.probe == "skipped":
        return Severity.OK, "not probed: it is in `skip_catalogs`"
    if catalog.probe == "ok":
        severity = slow.severity(catalog.seconds or 0)
        return severity, "" if severity is Severity.OK else f"it took {format_duration(catalog.seconds or 0)} to answer"
    if catalog.probe == "failed":
        return Severity.CRITICAL, catalog.error or "it fails"
    # A short --timeout is no fault of the catalog.
    if catalog.probe == "silent" and (catalog.seconds is None or slow.severity(catalog.seconds) is not Severity.OK):
        return Severity.CRITICAL, catalog.error or "no answer"
    return Severity.UNKNOWN, catalog.error or "it was not probed"


def catalogs_answer(state: TrinoState, limits: Limits) -> Verdict:
    asked = [c for c in state.catalogs or () if c.probe != "skipped"]
    skipped = len(state.catalogs or ()) - len(asked)
    findings = []
    for catalog in asked:
        severity, why = judged(catalog, limits["probe"])
        if severity is not Severity.OK:
            findings.append(
                Finding(catalog.name, severity, f"{catalog.connector}: {why}" if catalog.connector else why)
            )
    if not state.catalogs:
        return Verdict(with_step(f"no catalog to ask{WORTH_A_LOOK}bdops sees no catalog but `system`", NO_CATALOG))
    answering = [c for c in asked if c.probe == "ok"]
    errors = ((f.object, known_error(f.detail)) for f in findings if f.severity is Severity.CRITICAL)
    return Verdict(
        f"{len(answering)} of {plural(len(asked), 'catalog')} answer"
        + (f"; {skipped} skipped" if skipped else "")
        + ("" if findings else _odd(answering)),
        tuple(findings),
        (limits["probe"].metric(max(c.seconds or 0 for c in answering)),) if answering else (),
        hint=next((f"{name}: {known.full_advice}" for name, known in errors if known), None),
    )


def _odd(answering: list[Catalog]) -> str:
    """Answers that are no alarm, and may be what a user complains of."""
    looks = []
    if slow := [c for c in answering if (c.seconds or 0) >= NOTABLE_S]:
        took = format_duration(max(c.seconds or 0 for c in slow))
        looks.append(
            with_step(f"{format_list((c.name for c in slow), 3)} took up to {took} to list schemas", SLOW_SOURCE)
        )
    # Each has `information_schema`.
    if empty := [c.name for c in answering if c.schemas is not None and c.schemas <= 1]:
        looks.append(with_step(f"bdops sees no schema in {format_list(empty, 3)}", NO_SCHEMA))
    return "".join(WORTH_A_LOOK + look for look in looks)


CHECKS: tuple[Check[TrinoState], ...] = (
    Check("TRINO_CATALOG", catalogs_answer, needs=("catalogs",), thresholds=(SLOW,)),
)
