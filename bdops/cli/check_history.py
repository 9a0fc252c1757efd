"""`bdops check --record` and `--since`: the run is kept, and held against those that were."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import TYPE_CHECKING

from bdops.checks.model import Severity
from bdops.core.model import SecretRef
from bdops.core.times import ACCEPTED, parse_moment
from bdops.errors import BdopsError, OperationFailed, UsageError

if TYPE_CHECKING:
    from bdops.checks.survey import Survey
    from bdops.diagnosis.history_summary import HistorySummary
    from bdops.history.store import History
    from bdops.plugin.component import Observation

TREND_WINDOW = timedelta(days=7)
"""A trend is made of at least so much of the past, where there is so much, whatever `--since` says."""


@dataclass(frozen=True, slots=True)
class Recording:
    """What is to be done with the past: `record` this run, look back to `since`, tell `only_changes`, and `notify`."""

    record: bool = False
    since: str | None = None
    only_changes: bool = False
    notify: tuple[str, ...] = ()


def opened_history() -> History:
    """The history of this user; its folder is made, and nobody else's."""
    from bdops.history.store import History
    from bdops.storage.directories import private_folder, state_dir

    return History(private_folder(state_dir() / "history") / "checks.sqlite3")


def require_whole(whole: Collection[str]) -> None:
    """Raise UsageError when no subject is checked whole.

    Only those have a history: findings about some instances alone would read as if the others had got well.
    """
    if not whole:
        raise UsageError(
            "only whole components have a history, and the selector names some instances of each",
            hint="leave the instances out of the selector: CLUSTER/COMPONENT",
        )


def past_of(survey: Survey, whole: Collection[str], since: datetime) -> HistorySummary:
    """Look back from a run, at the subjects that were checked whole."""
    from bdops.diagnosis.history_summary import summarize_history

    history = opened_history()
    samples = history.series(whole, since)
    metrics = history.metrics(whole, min(since, survey.taken_at - TREND_WINDOW))
    results = tuple(r for r in survey.results if r.subject in whole)
    return summarize_history(samples, metrics, replace(survey, results=results), since)


def news_of(survey: Survey, whole: Collection[str]) -> HistorySummary | None:
    """What is new since the last recorded run; None when nothing is. Without such a run all that is not ok is new."""
    from bdops.diagnosis.changes import is_news
    from bdops.diagnosis.history_summary import first_occurrences, summarize_history

    series = opened_history().series(whole, survey.taken_at)
    mine = replace(survey, results=tuple(r for r in survey.results if r.subject in whole))
    past = summarize_history(series, (), mine, survey.taken_at)
    if past.first_at is None:
        return past if survey.severity is not Severity.OK else None
    found = (*first_occurrences(series, mine), *(c for c in past.changes if is_news(c)))
    return replace(past, changes=found) if found else None


def keep(seen: Observation, whole: Collection[str]) -> None:
    """Record a run: the subjects that were checked whole, and their traits for `bdops changes`."""
    traits = {name: c.changes.traits(state) for name, (c, state) in seen.states.items() if name in whole}
    opened_history().record([r for r in seen.survey.results if r.subject in whole], seen.survey.taken_at, traits)


def parse_reference(text: str) -> SecretRef:
    """Where the URL of a notification is to be had: `file:PATH`, `env:NAME`, `keyring:SERVICE/USER`.

    Raises UsageError for anything else, above all for a URL itself: its password would be for everyone to see in `ps`.
    """
    kind, colon, value = text.partition(":")
    if not (colon and value) or kind not in ("file", "env", "keyring"):
        raise UsageError(
            "--notify takes where the URL is to be had, and not the URL",
            hint="file:PATH (of mode 0600), env:NAME or keyring:SERVICE/USER",
        )
    return replace(SecretRef(), **{kind: value})  # type: ignore[arg-type]


def notify(references: Sequence[SecretRef], survey: Survey, news: HistorySummary) -> list[BdopsError]:
    """Send what is new to each of the URLs, whatever becomes of the others. Returns why those that failed did."""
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


def require_taken(failed: Sequence[BdopsError], receivers: int) -> None:
    """Raises the error of the only receiver, or OperationFailed that names each of several that failed."""
    if failed and receivers == 1:
        raise failed[0]
    if failed:
        again = "the others have it" if len(failed) < receivers else "the next recorded run sends it again"
        raise OperationFailed(
            f"{len(failed)} of {receivers} receivers did not take the notification, {again}: "
            + "; ".join(f"{e.where}: {e.message}" for e in failed),
            hint=next((e.hint for e in failed if e.hint), None),
            code="NOTIFY_FAILED",
        )


def parse_since(text: str, now: datetime) -> datetime:
    """The moment that `--since` names. Raises UsageError for what is no time, and for one to come."""
    try:
        since = parse_moment(text, now)
    except ValueError as e:
        raise UsageError(f"--since {e}", hint=ACCEPTED) from None
    if since >= now:
        raise UsageError(f"--since {text!r} is not in the past", hint=f"now is {now.astimezone():%Y-%m-%dT%H:%M}")
    return since
