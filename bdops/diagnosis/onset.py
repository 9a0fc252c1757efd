"""When a finding began, as far as the servers or the recorded checks show. A cause cannot begin after its effect."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from bdops.checks.model import Severity
from bdops.diagnosis.changes import MAX_OBJECTS, Sample

TOLERANCE = timedelta(minutes=2)
"""Clocks differ, and a check may notice a cause a little later than its effect."""


@dataclass(frozen=True, slots=True)
class Onset:
    """A finding began between `earliest` and `latest`. None means that this bound is unknown."""

    earliest: datetime | None = None
    latest: datetime | None = None

    def is_after(self, other: Onset) -> bool:
        """Whether it certainly began later than the other."""
        return self.earliest is not None and other.latest is not None and self.earliest > other.latest + TOLERANCE


def recorded_onset(samples: Sequence[Sample], name: str | None) -> Onset:
    """Return the onset of an object's present finding, or with None that of the whole check. Samples are oldest first.

    For a finding that came and went, `earliest` is before its first episode, and `latest` starts its present one.
    """
    states = [(sample.at, is_bad) for sample in samples if (is_bad := _is_bad(sample, name)) is not None]
    first_bad = next((at for at, is_bad in states if is_bad), None)
    earliest = max((at for at, _ in states if first_bad is None or at < first_bad), default=None)
    last_good = max((at for at, is_bad in states if not is_bad), default=None)
    return Onset(earliest, min((at for at, _ in states if last_good is None or at > last_good), default=None))


def _is_bad(sample: Sample, name: str | None) -> bool | None:
    """Return None if the sample does not show it."""
    severity = sample.severity if name is None else sample.objects.get(name)
    if severity is None:
        return None if sample.severity is Severity.UNKNOWN or len(sample.objects) >= MAX_OBJECTS else False
    return None if severity is Severity.UNKNOWN else severity is not Severity.OK
