"""`bdops es indices`: list indices, and close or delete them by age and size."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli.application import App
from bdops.cli.options import TextfileOption, parse_option
from bdops.cli.rolling import AcceptRisk, DetailedExitcode, accepted_risks, plan_and_run
from bdops.cli.session import get_session
from bdops.core.shell import command
from bdops.core.units import format_list, parse_age, parse_percent, parse_size
from bdops.errors import Refused, StateUnknown, UsageError

if TYPE_CHECKING:
    from bdops.cli.session import Session
    from bdops.components.es.operations.retention.selection import DatedIndex, RetentionRequest
    from bdops.components.es.state import EsState

AGES = ("name", "created", "newest", "alias")
MIN_AHEAD_S = 86400
"""A writer in another time zone may already be writing tomorrow's index."""
_FIELDS = frozenset({"indices", "shards", "sizes"})

OptionalPatterns = Annotated[
    list[str] | None,
    typer.Argument(metavar="[INDEX]...", help="Names, or patterns such as 'logs-*' (default: all without a dot)."),
]
Patterns = Annotated[list[str], typer.Argument(metavar="INDEX...", help="Names, or patterns such as 'logs-*'.")]
Exclude = Annotated[
    list[str] | None, typer.Option("--exclude", metavar="PATTERN", help="Skip these indices. May be repeated.")
]
Alias = Annotated[
    list[str] | None,
    typer.Option("--alias", metavar="PATTERN", help="Only indices with such an alias or data stream. May be repeated."),
]
OlderThan = Annotated[
    str | None, typer.Option("--older-than", metavar="TIME", help="Select indices older than this, such as 30d.")
]
Over = Annotated[
    str | None,
    typer.Option(
        "--over",
        metavar="SIZE",
        help="Select the oldest indices until the rest, with replicas, fit in this size, such as 2TB. For `delete`, "
        "this can be a disk usage, such as 80%. It also selects indices younger than --older-than.",
    ),
]
MinAge = Annotated[
    str | None, typer.Option("--min-age", metavar="TIME", help="Keep indices younger than this, whatever their size.")
]
Partly = Annotated[
    bool,
    typer.Option("--partly", help="With --over 80% and --min-age: delete even if these indices cannot free enough."),
]
Ahead = Annotated[
    str | None,
    typer.Option("--ahead", metavar="TIME", help="Select indices dated further than this in the future, such as 2d."),
]
AgeBy = Annotated[
    str,
    typer.Option(
        "--age-by",
        metavar="WHAT",
        help="name or alias (the date in it), created, or newest (the date of its newest document).",
    ),
]
DateFormat = Annotated[
    str | None,
    typer.Option(
        "--date-format", metavar="FORMAT", help="The date format in names, if not year first: %d.%m.%Y, %G.%V."
    ),
]
DateField = Annotated[str, typer.Option("--date-field", metavar="FIELD", help="The field for --age-by newest.")]
Keep = Annotated[int, typer.Option("--keep", min=0, help="Always keep this many of the newest of each series.")]


def register(app: App) -> None:

    indices = App(help="List, close and delete indices by age and size.")
    app.add_typer(indices, name="indices")
    indices.command("list", reads=True)(list_indices)
    indices.command(reads=True)(metrics)
    for verb in (delete, close):
        indices.command()(verb)
    indices.command("open")(open_indices)


def list_indices(
    ctx: typer.Context,
    patterns: OptionalPatterns = None,
    age_by: AgeBy = "name",
    date_format: DateFormat = None,
    date_field: DateField = "@timestamp",
) -> None:
    """List indices with their health, size and age.

    Also shows each index's newest snapshot, and what protects it from deletion.

    Example: bdops es indices list 'logs-*' --age-by created
    """
    from bdops.components.es.operations.retention.reports import index_list

    session = get_session(ctx)
    request = _parse_request(patterns or ["*"], age_by=age_by, date_format=date_format, date_field=date_field)
    session.show(index_list(*_read(session, request, snapshots=True)))


def metrics(ctx: typer.Context, patterns: OptionalPatterns = None, textfile: TextfileOption = None) -> None:
    """Print index metrics for Prometheus.

    Reports each index's health, size and documents. With --textfile, nothing is printed.

    Example: bdops es indices metrics --textfile /var/lib/node_exporter/indices.prom
    """
    from bdops.components.es.operations.retention.reports import gauges
    from bdops.render.prometheus import show_gauges

    state = _state(get_session(ctx), _FIELDS)
    names = _parse_request(patterns or ["*", ".ds-*"]).names(i.name for i in state.indices or ())
    show_gauges(gauges(state, names), textfile)


def delete(
    ctx: typer.Context,
    patterns: Patterns,
    older_than: OlderThan = None,
    over: Over = None,
    min_age: MinAge = None,
    partly: Partly = False,
    ahead: Ahead = None,
    age_by: AgeBy = "name",
    date_format: DateFormat = None,
    date_field: DateField = "@timestamp",
    exclude: Exclude = None,
    alias: Alias = None,
    keep: Keep = 1,
    only_in_snapshot: Annotated[
        bool, typer.Option("--only-in-snapshot", help="Keep indices that no snapshot has, or that were written since.")
    ] = False,
    accept_risk: AcceptRisk = None,
    detailed_exitcode: DetailedExitcode = False,
) -> None:
    """Delete old indices.

    Write indices and system indices are never deleted. An index with a lifecycle policy is only deleted by its full
    name.

    Example: bdops es indices delete 'logs-*' --older-than 30d --dry-run
    """
    dates = {"age_by": age_by, "date_format": date_format, "date_field": date_field}
    more = {**dates, "keep": keep, "aliases": tuple(alias or ()), "partly": partly}
    request = _parse_request(
        patterns, exclude, older_than, over, min_age, ahead, only_in_snapshot=only_in_snapshot, **more
    )
    _close_or_delete(get_session(ctx), "delete", request, accept_risk, detailed_exitcode)


def close(
    ctx: typer.Context,
    patterns: Patterns,
    older_than: OlderThan = None,
    over: Over = None,
    min_age: MinAge = None,
    age_by: AgeBy = "name",
    date_format: DateFormat = None,
    date_field: DateField = "@timestamp",
    exclude: Exclude = None,
    alias: Alias = None,
    keep: Keep = 1,
    accept_risk: AcceptRisk = None,
    detailed_exitcode: DetailedExitcode = False,
) -> None:
    """Close old indices.

    They stay on disk, but cannot be searched. The same indices are protected as in `delete`.

    Example: bdops es indices close 'logs-*' --older-than 14d --age-by newest
    """
    dates = {"age_by": age_by, "date_format": date_format, "date_field": date_field}
    more = {**dates, "keep": keep, "aliases": tuple(alias or ())}
    request = _parse_request(patterns, exclude, older_than, over, min_age, ahead=None, **more)
    _close_or_delete(get_session(ctx), "close", request, accept_risk, detailed_exitcode)


def open_indices(ctx: typer.Context, patterns: Patterns, exclude: Exclude = None) -> None:
    """Reopen closed indices.

    Example: bdops es indices open 'logs-2026.11.*'
    """
    from bdops.components.es.operations.retention import steps

    session, request = get_session(ctx), _parse_request(patterns, exclude)
    state, indices = _read(session, request, snapshots=False)
    targets = [steps.target(steps.OPEN, index, request, state.taken_at) for index in indices if not index.facts.open]
    plan_and_run(session, "es", None, lambda *_: targets, command=session.command, options={"mode": "serial"})


def _parse_request(
    patterns: list[str],
    exclude: list[str] | None = None,
    older_than: str | None = None,
    over: str | None = None,
    min_age: str | None = None,
    ahead: str | None = None,
    **more: Any,
) -> RetentionRequest:
    from bdops.components.es.operations.retention.selection import RetentionRequest

    _validate_dating(more.get("age_by", "name"), more.get("date_format"))
    names = _split_patterns(patterns)
    is_percent = over is not None and over.strip().endswith("%")
    if more.get("partly") and not (is_percent and min_age):
        raise UsageError("--partly needs a percentage and a minimum age", hint="--over 80% --min-age 30d --partly")
    if ahead is not None:
        _validate_ahead((older_than, over, min_age), more.get("age_by", "name"), more.get("date_format"))
    return RetentionRequest(
        patterns=names,
        # No name has a space, and `a, b` must exclude both.
        exclude=tuple(name for text in exclude or () for name in text.replace(",", " ").split()),
        older_than_s=None if older_than is None else parse_option("--older-than", older_than, parse_age),
        over_bytes=None if over is None or is_percent else parse_option("--over", over, _size_with_unit),
        over_percent=parse_option("--over", over, _disk_percent) if over and is_percent else None,
        min_age_s=None if min_age is None else parse_option("--min-age", min_age, parse_age),
        ahead_s=None if ahead is None else parse_option("--ahead", ahead, _time_ahead),
        **more,
    )


def _validate_dating(age_by: str, date_format: str | None) -> None:
    from bdops.components.es.operations.retention.dates import checked_format

    if age_by not in AGES:
        raise UsageError(f"--age-by {age_by}: expected one of {', '.join(AGES)}")
    if date_format:
        hint = "For other names, use `--age-by created` or `--age-by newest`, which need no format."
        parse_option("--date-format", date_format, checked_format, hint=hint)


def _split_patterns(patterns: list[str]) -> tuple[str, ...]:
    names = tuple(name for text in patterns for name in text.split(",") if name)
    if negated := [name for name in names if name.startswith("-")]:
        raise UsageError(
            f"{negated[0]}: a pattern cannot begin with a minus", hint=command("--exclude", negated[0][1:])
        )
    return names


def _validate_ahead(other_limits: tuple[str | None, ...], age_by: str, date_format: str | None) -> None:
    if any(limit is not None for limit in other_limits):
        raise UsageError("--ahead cannot be combined with another limit", hint="Run one command for each limit.")
    if age_by != "name" or "%V" in (date_format or ""):
        raise UsageError(
            "--ahead only works with a day, month or year in the name",
            hint="Give full names. One wrong document, or a week at the turn of the year, can date a good index ahead.",
        )


def _time_ahead(text: str) -> float:
    if (seconds := parse_age(text)) < MIN_AHEAD_S:
        raise ValueError("it must be 1d or more, for writers in other time zones")
    return seconds


def _size_with_unit(text: str) -> int:
    # Curator's number is in gigabytes. Read as bytes, it would delete nearly everything.
    if not text.strip()[-1:].isalpha():
        raise ValueError("it needs a unit, such as 500GB or 80%")
    return parse_size(text)


def _disk_percent(text: str) -> float:
    if not 0 < (percent := parse_percent(text)) < 100:
        raise ValueError("it must be between 0% and 100%")
    return percent


def _is_pattern(text: str) -> bool:
    return any(sign in text for sign in "*?[")


def _state(session: Session, readings: frozenset[str]) -> EsState:
    state: EsState = session.state("es", None, None, readings)
    if state.indices is None:
        raise StateUnknown(f"could not read the indices: {state.unread.get('indices')}", hint="bdops es status")
    return state


def _read(session: Session, request: RetentionRequest, *, snapshots: bool) -> tuple[EsState, list[DatedIndex]]:
    """Return the matching indices. Raises UsageError if a full name does not exist, or no pattern matches."""
    from bdops.components.es.operations.rebalance.requests import responding_node
    from bdops.components.es.operations.retention.selection import NOT_AN_INDEX, date_indices
    from bdops.components.es.operations.retention.usage import newest_document, read_facts, require_right_clock

    readings = _FIELDS | ({"repositories"} if snapshots else set())
    state = _state(session, readings | ({"servers", "members"} if request.over_percent else set()))
    existing = {i.name for i in state.indices or ()}
    if absent := [name for name in request.patterns if not _is_pattern(name) and name not in existing]:
        raise UsageError(f"there is no index {format_list(absent)}", hint=NOT_AN_INDEX)
    # `*` is the default of `list`, so it is not a typo.
    if request.patterns != ("*",) and (unmatched := request.unmatched(existing)):
        session.say(f"no index matches {format_list(unmatched)}")
    with responding_node(session.deployment("es", None), state, min_timeout_s=session.timeout_s) as node:
        if request.has_limit or request.min_age_s:
            require_right_clock(node, state.taken_at)
        facts = sorted(read_facts(node, set(request.names(existing))).values(), key=lambda fact: fact.name)
        facts = list(filter(request.has_alias, facts))
        if request.aliases and not facts:
            raise UsageError(
                f"none of these indices has an alias like {format_list(request.aliases)}", hint=NOT_AN_INDEX
            )
        searchable = [fact.name for fact in facts if request.age_by == "newest" and fact.open and not fact.system]
        newest = {name: newest_document(node, name, request.date_field) for name in searchable}
    return state, date_indices(state, facts, request, newest)


def _verify_snapshots(
    session: Session, state: EsState, indices: list[DatedIndex], request: RetentionRequest
) -> list[DatedIndex]:
    """Return the indices. Those that would be deleted are checked for writes after their snapshot."""
    from bdops.components.es.operations.rebalance.requests import responding_node
    from bdops.components.es.operations.retention.selection import select_indices
    from bdops.components.es.operations.retention.snapshot_coverage import with_outdated

    candidates, _ = select_indices(indices, request, state.taken_at)
    with responding_node(session.deployment("es", None), state, min_timeout_s=session.timeout_s) as node:
        verified = {index.facts.name: index for index in with_outdated(node, state, candidates)}
    return [verified.get(index.facts.name, index) for index in indices]


def _close_or_delete(
    session: Session, verb: str, request: RetentionRequest, risks: list[str] | None, detailed_exitcode: bool
) -> None:
    from dataclasses import replace

    from bdops.cli.job_runner import confirm
    from bdops.components.es.operations.retention import capacity, reports, selection, steps

    deleting = verb == "delete"
    if request.over_percent and not deleting:
        raise UsageError(
            "closing an index frees no disk space", hint="Give --over a size, or use `bdops es indices delete`."
        )
    if not request.has_limit and any(map(_is_pattern, request.patterns)):
        raise UsageError("a pattern needs a limit", hint="Add --older-than 30d or --over 500GB, or give full names.")
    accepted = accepted_risks(["es"], risks)
    request = replace(request, foreign_files=capacity.FOREIGN_FILES in accepted)
    state, indices = _read(session, request, snapshots=deleting)
    _require_unprotected(indices, request)
    indices = [index for index in indices if index.facts.open or deleting]
    if request.over_percent:
        limit = capacity.size_limit(state, indices, request)
        session.say(limit.description)
        request = limit.limiting(request)
    if deleting:
        indices = _verify_snapshots(session, state, indices, request)
    selected, kept = selection.select_indices(indices, request, state.taken_at)
    _show_selection(session, verb, indices if request.over_bytes is not None else [], selected, kept)
    unsaved = list(reports.describe_unsaved(selected)) if deleting else []
    for line in unsaved:
        session.say(line)
    question = "Delete them permanently?" + (" Not all are in a snapshot." if unsaved else "")
    targets = steps.targets(steps.DELETE if deleting else steps.CLOSE, selected, request, state.taken_at)
    plan_and_run(
        session,
        "es",
        None,
        lambda *_: targets,
        command=session.command,
        options={"mode": "serial", "accepted": accepted},
        detailed_exitcode=detailed_exitcode,
        ask=partial(confirm, session, question) if deleting else None,
    )


def _require_unprotected(indices: list[DatedIndex], request: RetentionRequest) -> None:
    """Refuse if an index that was given by its full name is protected."""
    from bdops.components.es.operations.retention.selection import protection

    for index in indices:
        if index.facts.name in request.patterns and (reason := protection(index.facts, named=True)):
            raise Refused(
                f"refused, nothing was changed: {index.facts.name} is {reason}",
                hint="Roll it over, or move the alias, first." if index.facts.written_by else None,
                code="ES_INDEX_PROTECTED",
            )


def _show_selection(
    session: Session, verb: str, measured: list[DatedIndex], selected: list[DatedIndex], kept: dict[str, list[str]]
) -> None:
    from bdops.components.es.operations.retention import reports
    from bdops.core.report import Report

    for line in reports.describe_kept(kept):
        session.say(line)
    session.show_first(Report(facts={"_kept": kept}))
    if measured:
        session.say(f"now: {reports.describe_total(measured)}")
    if selected:
        session.say(f"to {verb}: {reports.describe_total(selected)}")
