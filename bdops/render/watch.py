"""The view that `bdops watch` displays, and its plain-line output without a terminal."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any, TextIO

from bdops.core.sanitize import sanitize_all
from bdops.diagnosis.changes import Change
from bdops.diagnosis.survey import Survey
from bdops.plugin.component import Component
from bdops.render.summary import summary_line


@dataclass(frozen=True, slots=True, kw_only=True)
class JobLine:
    """An unfinished job as display text."""

    job: str
    status: str
    progress: str
    current: str


@dataclass(frozen=True, slots=True, kw_only=True)
class View:
    """The latest survey (None during the first one), its age, and the jobs.

    `states` are the states that the survey evaluated. `error` is why the last attempt failed.
    """

    survey: Survey | None
    age_s: float
    is_checking: bool
    jobs: tuple[JobLine, ...]
    error: str | None = None
    states: Mapping[str, tuple[Component[Any], Any]] = field(default_factory=dict)


def write_lines(view: View, changed: Sequence[Change], now: datetime, stream: TextIO) -> None:
    """Write one round without a terminal: the summary, the changes since the last round, and the jobs."""
    view, changed = sanitize_all(replace(view, states={})), sanitize_all(tuple(changed))
    moment = f"{now.astimezone():%H:%M:%S}"
    if view.error:
        stream.write(f"{moment} {view.error}\n")
    elif view.survey:
        stream.write(f"{moment} {summary_line(view.survey)}\n")
    for change in changed:
        stream.write(f"{moment}   {change.subject} {change.code}: {change.before.value} -> {change.after.value}: "
                     f"{change.summary}\n")  # fmt: skip
    for job in view.jobs:
        words = ", ".join(word for word in (job.status, job.progress, job.current) if word)
        stream.write(f"{moment}   job {job.job}: {words}\n")
    stream.flush()
