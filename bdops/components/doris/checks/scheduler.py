"""The activity of Doris's tablet scheduler, which runs both repairs and decommissions."""

from __future__ import annotations

import re
from collections import Counter

from bdops.checks.advice import Advice
from bdops.components.doris.checks.common import advise_blocking_load
from bdops.components.doris.state import (
    DorisState,
    Repair,
)

SCHEDULER_OFF = "disable_tablet_scheduler"
LOOP_COUNT = 10
"""A normal move finishes twice: once for the copy, and once for the drop of the old replica."""


def most_common_failure(state: DorisState) -> Repair | None:
    """Return a repair that has the most frequent error, ignoring the numbers in errors."""
    failed = [repair for repair in state.repairs or () if repair.error and repair.state != "FINISHED"]
    errors = [re.sub(r"\d+", "", repair.error or "") for repair in failed]
    return failed[errors.index(Counter(errors).most_common(1)[0][0])] if failed else None


def diagnose_failure(state: DorisState, repair: Repair) -> Advice:
    """Classify the error that the scheduler reports for a repair."""
    error, tablet = repair.error or "", repair.tablet
    if re.search("dest path|no proper tag|tag .* does not exist", error):
        return Advice("doris.scheduler.no_destination", tablet=tablet)
    if re.search("capacity limit|[Nn]o space|exceed limit usage", error):
        return Advice("doris.scheduler.no_space")
    if "source replica" in error:
        return Advice("doris.scheduler.no_source", tablet=tablet)
    if re.search("state is not NORMAL|is in (ALTER|ROLLUP|SCHEMA)", error):
        return Advice("doris.scheduler.table_busy")
    if re.search("txn|watermark", error) and (load := advise_blocking_load(state)):
        return load
    return Advice("doris.scheduler.failed", tablet=tablet, error=error)


def diagnose_loop(state: DorisState) -> Advice | None:
    """Report it if most finished repairs concern the same tablets over and over."""
    finished = [repair for repair in state.repairs or () if repair.state == "FINISHED"]
    counts = Counter(repair.tablet for repair in finished)
    # Copying missing versions finishes only once, so it counts twice.
    catch_ups = Counter(repair.tablet for repair in finished if repair.need == "VERSION_INCOMPLETE")
    repeated = sum(count for tablet, count in counts.items() if max(count, 2 * catch_ups[tablet]) >= LOOP_COUNT)
    if 2 * repeated <= len(finished):
        return None
    [(tablet, count)] = counts.most_common(1)
    return Advice("doris.scheduler.loop", tablet=tablet, count=count)
