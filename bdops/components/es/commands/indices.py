"""`bdops es indices`: list them, and close or delete them by age and size."""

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
    from bdops.components.es.operations.retention.selection import Aged, Wish
    from bdops.components.es.state import EsState

AGES = ("name", "created", "newest", "alias")
LEAST_AHEAD_S = 86400
"""A writer in another time zone is in tomorrow already."""
_READINGS = frozenset({"indices", "shards", "sizes"})

Some = Annotated[
    list[str] | None,
    typer.Argument(metavar="[INDEX]...", help="Names, or patterns such as 'logs-*' (default: all without a dot)."),
]
Named = Annotated[list[str], typer.Argument(metavar="INDEX...", help="Names, or patterns such as 'logs-*'.")]
Exclude = Annotated[
    list[str] | None, typer.Option("--exclude", metavar="PATTERN", help="Not these indices. May be repeated.")
]
Alias = Annotated[
    list[str] | None,
    typer.Option("--alias", metavar="PATTERN", help="Only indices with such an alias or data stream. May be repeated."),
]
OlderThan = Annotated[str | None, typer.Option("--older-than", metavar="TIME", help="Those older than this: 30d.")]
Over = Annotated[
    str | None,
    typer.Option(
        "--over",
        metavar="SIZE",
        help="The oldest, until the rest fit into this size with replicas: 2TB. For `delete` also how full the disks "
        "may be: 80%. Also those younger than --older-than.",
    ),
]
MinAge = Annotated[
    str | None, typer.Option("--min-age", metavar="TIME", help="Keep those younger than this, whatever their size: 7d.")
]
Partly = Annotated[
    bool,
    typer.Option("--partly", help="With --over 80% and --min-age: delete also when these indices cannot free enough."),
]
Ahead = Annotated[
    str | None,
    typer.Option("--ahead", metavar="TIME", help="Those whose name has a date more than this in the future: 2d."),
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
    typer.Option("--date-format", metavar="FORMAT", help="Of the date in names, if not year first: %d.%m.%Y, %G.%V."),
]
DateField = Annotated[str, typer.Option("--date-field", metavar="FIELD", help="The field for --age-by newest.")]
Keep = Annotated[int, typer.Option("--keep", min=0, help="Always keep this many of the newest of each series.")]


def register(app: App) -> None:
    """Give `bdops es` its commands about indices."""
    indices = App(help="Indices: list them, and close or delete them by age and size.")
    app.add_typer(indices, name="indices")
    indices.command("list", reads=True)(list_indices)
    indices.command(reads=True)(metrics)
    for verb in (delete, close):
        indices.command()(verb)
    indices.command("open")(open_indices)


def list_indices(
    ctx: typer.Context,
    patterns: Some = None,
    age_by: AgeBy = "name",
    date_format: DateFormat = None,
    date_field: DateField = "@timestamp",
) -> None:
    """Indices with colour, size, age and their newest good snapshot, and what protects them.

    Example: bdops es indices list 'logs-*' --age-by created
    """
    from bdops.components.es.operations.retention.reports import index_list

    session = get_session(ctx)
    wish = _wish(patterns or ["*"], age_by=age_by, date_format=date_format, date_field=date_field)
    session.show(index_list(*_read(session, wish, snapshots=True)))


def metrics(ctx: typer.Context, patterns: Some = None, textfile: TextfileOption = None) -> None:
    """Colour, size and documents of each index as Prometheus metrics. With --textfile nothing is printed.

    Example: bdops es indices metrics --textfile /var/lib/node_exporter/indices.prom
    """
    from bdops.components.es.operations.retention.reports import gauges
    from bdops.render.prometheus import show_gauges

    state = _state(get_session(ctx), _READINGS)
    names = _wish(patterns or ["*", ".ds-*"]).names(i.name for i in state.indices or ())
    show_gauges(gauges(state, names), textfile)


def delete(
    ctx: typer.Context,
    patterns: Named,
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
    """Delete old indices. Never a write index or a system index; one that a policy manages only by its whole name.

    Example: bdops es indices delete 'logs-*' --older-than 30d --dry-run
    """
    dates = {"age_by": age_by, "date_format": date_format, "date_field": date_field}
    more = {**dates, "keep": keep, "aliases": tuple(alias or ()), "partly": partly}
    wish = _wish(patterns, exclude, older_than, over, min_age, ahead, only_in_snapshot=only_in_snapshot, **more)
    _retire(get_session(ctx), "delete", wish, accept_risk, detailed_exitcode)


def close(
    ctx: typer.Context,
    patterns: Named,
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
    """Close old indices: they stay on disk, and cannot be searched. The same ones are protected as from `delete`.

    Example: bdops es indices close 'logs-*' --older-than 14d --age-by newest
    """
    dates = {"age_by": age_by, "date_format": date_format, "date_field": date_field}
    more = {**dates, "keep": keep, "aliases": tuple(alias or ())}
    wish = _wish(patterns, exclude, older_than, over, min_age, ahead=None, **more)
    _retire(get_session(ctx), "close", wish, accept_risk, detailed_exitcode)


def open_indices(ctx: typer.Context, patterns: Named, exclude: Exclude = None) -> None:
    """Open closed indices again.

    Example: bdops es indices open 'logs-2026.11.*'
    """
    from bdops.components.es.operations.retention import steps

    session, wish = get_session(ctx), _wish(patterns, exclude)
    state, indices = _read(session, wish, snapshots=False)
    targets = [steps.target(steps.OPEN, index, wish, state.taken_at) for index in indices if not index.facts.open]
    plan_and_run(session, "es", None, lambda *_: targets, command=session.command, options={"mode": "serial"})


def _wish(
    patterns: list[str],
    exclude: list[str] | None = None,
    older_than: str | None = None,
    over: str | None = None,
    min_age: str | None = None,
    ahead: str | None = None,
    **more: Any,
) -> Wish:
    from bdops.components.es.operations.retention.dates import checked_format
    from bdops.components.es.operations.retention.selection import Wish

    if more.get("age_by", "name") not in AGES:
        raise UsageError(f"--age-by {more['age_by']}: it is none of {', '.join(AGES)}")
    if more.get("date_format"):
        other = "for any other name, `--age-by created` or `--age-by newest` needs no format"
        parse_option("--date-format", more["date_format"], checked_format, hint=other)
    names = tuple(name for text in patterns for name in text.split(",") if name)
    if minus := [name for name in names if name.startswith("-")]:
        raise UsageError(f"{minus[0]}: a pattern cannot begin with a minus", hint=command("--exclude", minus[0][1:]))
    of_disks = over is not None and over.strip().endswith("%")
    if more.get("partly") and not (of_disks and min_age):
        raise UsageError("--partly needs a percentage and an age that stays", hint="--over 80% --min-age 30d --partly")
    if ahead is not None and any(limit is not None for limit in (older_than, over, min_age)):
        raise UsageError("--ahead goes with no other limit", hint="run one command for each")
    if ahead is not None and (more.get("age_by", "name") != "name" or "%V" in (more.get("date_format") or "")):
        raise UsageError(
            "--ahead goes by the day, month or year in the name alone",
            hint="one wrong document, or a week at the turn of the year, puts a good index ahead: give whole names",
        )
    return Wish(
        patterns=names,
        # No name has a space: `a, b` would spare `a` alone.
        exclude=tuple(name for text in exclude or () for name in text.replace(",", " ").split()),
        older_than_s=None if older_than is None else parse_option("--older-than", older_than, parse_age),
        over_bytes=None if over is None or of_disks else parse_option("--over", over, _size_with_unit),
        over_percent=parse_option("--over", over, _part_of_disks) if over and of_disks else None,
        min_age_s=None if min_age is None else parse_option("--min-age", min_age, parse_age),
        ahead_s=None if ahead is None else parse_option("--ahead", ahead, _time_ahead),
        **more,
    )


def _time_ahead(text: str) -> float:
    if (seconds := parse_age(text)) < LEAST_AHEAD_S:
        raise ValueError("it has to be 1d or more, for writers in other time zones")
    return seconds


def _size_with_unit(text: str) -> int:
    # Curator's number is in gigabytes. Taken as bytes it would delete nearly all.
    if not text.strip()[-1:].isalpha():
        raise ValueError("it needs a unit, such as 500GB or 80%")
    return parse_size(text)


def _part_of_disks(text: str) -> float:
    if not 0 < (percent := parse_percent(text)) < 100:
        raise ValueError("it has to be between 0% and 100%")
    return percent


def _is_pattern(text: str) -> bool:
    return any(sign in text for sign in "*?[")


def _state(session: Session, readings: frozenset[str]) -> EsState:
    state: EsState = session.state("es", None, None, readings)
    if state.indices is None:
        raise StateUnknown(f"could not read the indices: {state.unread.get('indices')}", hint="bdops es status")
    return state


def _read(session: Session, wish: Wish, *, snapshots: bool) -> tuple[EsState, list[Aged]]:
    """The indices that are meant. Raises UsageError for a whole name that no index has, and where none matches."""
    from bdops.components.es.operations.rebalance.requests import responding_node
    from bdops.components.es.operations.retention.selection import NOT_AN_INDEX, aged
    from bdops.components.es.operations.retention.usage import newest_document, read_facts, require_right_clock

    readings = _READINGS | ({"repositories"} if snapshots else set())
    state = _state(session, readings | ({"servers", "members"} if wish.over_percent else set()))
    there = {i.name for i in state.indices or ()}
    if absent := [name for name in wish.patterns if not _is_pattern(name) and name not in there]:
        raise UsageError(f"there is no index {format_list(absent)}", hint=NOT_AN_INDEX)
    # `*` is what a list shows by default, and no slip of the finger.
    if wish.patterns != ("*",) and (unmatched := wish.unmatched(there)):
        session.say(f"no index matches {format_list(unmatched)}")
    with responding_node(session.deployment("es", None), state, min_timeout_s=session.timeout_s) as node:
        if wish.has_limit or wish.min_age_s:
            require_right_clock(node, state.taken_at)
        facts = sorted(read_facts(node, set(wish.names(there))).values(), key=lambda one: one.name)
        facts = list(filter(wish.has_alias, facts))
        if wish.aliases and not facts:
            raise UsageError(f"none of these indices has an alias like {format_list(wish.aliases)}", hint=NOT_AN_INDEX)
        asked = [fact.name for fact in facts if wish.age_by == "newest" and fact.open and not fact.system]
        newest = {name: newest_document(node, name, wish.date_field) for name in asked}
    return state, aged(state, facts, wish, newest)


def _verify_snapshots(session: Session, state: EsState, indices: list[Aged], wish: Wish) -> list[Aged]:
    """Return the indices. Those that would be deleted are checked for writes after their snapshot."""
    from bdops.components.es.operations.rebalance.requests import responding_node
    from bdops.components.es.operations.retention.selection import choose
    from bdops.components.es.operations.retention.snapshot_coverage import with_outdated

    candidates, _ = choose(indices, wish, state.taken_at)
    with responding_node(session.deployment("es", None), state, min_timeout_s=session.timeout_s) as node:
        verified = {index.facts.name: index for index in with_outdated(node, state, candidates)}
    return [verified.get(index.facts.name, index) for index in indices]


def _retire(session: Session, verb: str, wish: Wish, risks: list[str] | None, detailed_exitcode: bool) -> None:
    from dataclasses import replace

    from bdops.cli.job_runner import confirm
    from bdops.components.es.operations.retention import capacity, reports, selection, steps
    from bdops.core.report import Report

    if wish.over_percent and verb != "delete":
        raise UsageError("a closed index frees no disk", hint="give --over a size, or use `bdops es indices delete`")
    if not wish.has_limit and any(map(_is_pattern, wish.patterns)):
        raise UsageError("a pattern needs a limit", hint="--older-than 30d, or --over 500GB, or whole names")
    accepted = accepted_risks(["es"], risks)
    wish = replace(wish, foreign_files=capacity.FOREIGN_FILES in accepted)
    act = steps.DELETE if verb == "delete" else steps.CLOSE
    state, indices = _read(session, wish, snapshots=act == steps.DELETE)
    for index in indices:
        if index.facts.name in wish.patterns and (why := selection.protection(index.facts, named=True)):
            raise Refused(
                f"refused, nothing was changed: {index.facts.name} is {why}",
                hint="roll it over, or move the alias, first" if index.facts.written_by else None,
                code="ES_INDEX_PROTECTED",
            )
    indices = [index for index in indices if index.facts.open or act == steps.DELETE]
    if wish.over_percent:
        found = capacity.room_of(state, indices, wish)
        session.say(found.told)
        wish = found.limiting(wish)
    if act == steps.DELETE:
        indices = _verify_snapshots(session, state, indices, wish)
    going, staying = selection.choose(indices, wish, state.taken_at)
    for line in reports.left_alone(staying):
        session.say(line)
    session.show_first(Report(facts={"_kept": staying}))
    if wish.over_bytes is not None and indices:
        session.say(f"now: {reports.amount(indices)}")
    if going:
        session.say(f"to {verb}: {reports.amount(going)}")
    lost = list(reports.without_snapshot(going)) if act == steps.DELETE else []
    for line in lost:
        session.say(line)
    question = "Delete them for good?" + (" Not all are in a snapshot." if lost else "")
    targets = steps.targets(act, going, wish, state.taken_at)
    plan_and_run(
        session,
        "es",
        None,
        lambda *_: targets,
        command=session.command,
        options={"mode": "serial", "accepted": accepted},
        detailed_exitcode=detailed_exitcode,
        ask=partial(confirm, session, question) if act == steps.DELETE else None,
    )
