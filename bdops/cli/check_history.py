"""`check --record`, `--since` and `--notify`: records a run, compares it with earlier runs, and sends the changes."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from typing import TYPE_CHECKING

from bdops.checks.model import Severity
from bdops.core.model import SecretRef
from bdops.core.times import ACCEPTED, parse_moment
from bdops.errors import BdopsError, OperationFailed, UsageError

if TYPE_CHECKING:
    from bdops.diagnosis.changes import Series
    from bdops.diagnosis.history_summary import HistorySummary
    from bdops.diagnosis.survey import Survey
    from bdops.history.store import History
    from bdops.plugin.component import Observation

TREND_WINDOW = timedelta(days=7)
"""The minimum history for a trend, whatever `--since` says."""


@dataclass(frozen=True, slots=True)
class Recording:
    """The options of `check` that concern the history."""

    record: bool = False
    since: str | None = None
    only_changes: bool = False
    notify: tuple[str, ...] = ()


def open_history() -> History:
    """Open this user's check history, in a private directory."""
    from bdops.history.store import History
    from bdops.storage.directories import private_folder, state_dir

    return History(private_folder(state_dir() / "history") / "checks.sqlite3")


def recent_series(subjects: Collection[str]) -> Sequence[Series]:
    """Return the results that were recorded during the last day. They show when each finding began."""
    from bdops.storage.directories import state_dir

    try:
        is_recorded = (state_dir() / "history").is_dir()
        return open_history().series(subjects, datetime.now(UTC) - timedelta(days=1)) if is_recorded else ()
    except (BdopsError, OSError):  # A diagnosis is most needed when a disk is full or a file is damaged.
        return ()


def require_whole(whole: Collection[str]) -> None:
    """Raise UsageError unless at least one subject is checked with all of its instances.

    A partial run has no history, because the instances that it omits would seem to have recovered.
    """
    if not whole:
        raise UsageError(
            "the selector names single instances, but only whole components have a history",
            hint="Use CLUSTER/COMPONENT as the selector.",
        )


def compare_with_history(survey: Survey, whole: Collection[str], since: datetime) -> HistorySummary:
    """Compare a run with the history, for the subjects that were checked whole."""
    from bdops.diagnosis.history_summary import summarize_history

    history = open_history()
    samples = history.series(whole, since)
    metrics = history.metrics(whole, min(since, survey.taken_at - TREND_WINDOW))
    results = tuple(result for result in survey.results if result.subject in whole)
    return summarize_history(samples, metrics, replace(survey, results=results), since)


def changes_since_last_run(survey: Survey, whole: Collection[str]) -> HistorySummary | None:
    """Return the changes since the last recorded run, or None. Without a recorded run, every problem is new."""
    from bdops.diagnosis.changes import is_news
    from bdops.diagnosis.history_summary import first_occurrences, summarize_history

    series = open_history().series(whole, survey.taken_at)
    recorded = replace(survey, results=tuple(result for result in survey.results if result.subject in whole))
    past = summarize_history(series, (), recorded, survey.taken_at)
    if past.first_at is None:
        return past if survey.severity is not Severity.OK else None
    changes = (*first_occurrences(series, recorded), *(change for change in past.changes if is_news(change)))
    return replace(past, changes=changes) if changes else None


def record_run(observation: Observation, whole: Collection[str]) -> None:
    """Record the subjects that were checked whole, with their attributes for `bdops changes`."""
    attributes = {name: c.changes.attributes(state) for name, (c, state) in observation.states.items() if name in whole}
    open_history().record(
        [result for result in observation.survey.results if result.subject in whole],
        observation.survey.taken_at,
        attributes,
    )


def parse_reference(text: str) -> SecretRef:
    """Parse the reference to a notification URL: `file:PATH`, `env:NAME` or `keyring:SERVICE/USER`.

    The URL itself is refused with UsageError, because `ps` would show its password.
    """
    kind, colon, value = text.partition(":")
    if not (colon and value) or kind not in ("file", "env", "keyring"):
        raise UsageError(
            "--notify takes a reference to the URL, not the URL itself",
            hint="Use file:PATH (with mode 0600), env:NAME or keyring:SERVICE/USER.",
        )
    return replace(SecretRef(), **{kind: value})  # type: ignore[arg-type]


def notify(references: Sequence[SecretRef], survey: Survey, news: HistorySummary) -> list[BdopsError]:
    """Send the changes to every URL, and return the errors."""
    from bdops.render.notification import news_text, send
    from bdops.transport.secrets import reveal

    title, body = news_text(survey, news)
    failed = []
    for reference in references:
        try:
            send(reveal(reference), title, body, where=str(reference))
        except BdopsError as e:
            e.where = str(reference)
            failed.append(e)
    return failed


def require_delivered(failed: Sequence[BdopsError], receivers: int) -> None:
    """Raise the error of the only receiver, or OperationFailed with each receiver that failed."""
    if failed and receivers == 1:
        raise failed[0]
    if failed:
        again = "the others received it" if len(failed) < receivers else "the next recorded run sends it again"
        raise OperationFailed(
            f"{len(failed)} of {receivers} receivers rejected the notification ({again}): "
            + "; ".join(f"{e.where}: {e.message}" for e in failed),
            hint=next((e.hint for e in failed if e.hint), None),
            code="NOTIFY_FAILED",
        )


def parse_since(text: str, now: datetime) -> datetime:
    """Parse `--since`. Raises UsageError for an invalid or future time."""
    try:
        since = parse_moment(text, now)
    except ValueError as e:
        raise UsageError(f"--since {e}", hint=ACCEPTED) from None
    if since >= now:
        raise UsageError(
            f"--since {text!r} is not in the past", hint=f"The current time is {now.astimezone():%Y-%m-%dT%H:%M}"
        )
    return since
