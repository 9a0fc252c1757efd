"""The options that several commands have, and those that work anywhere on the line."""

from __future__ import annotations

from collections.abc import Callable
from functools import cache
from pathlib import Path
from typing import Annotated, Any, TypeVar

import typer

from bdops.cli.session import SINKS
from bdops.core.units import parse_duration, parse_rate, parse_timeout
from bdops.errors import UsageError

T = TypeVar("T")
MAX_COUNT, MAX_NUMBER = 2**31 - 1, 2**63 - 1

SelectorArgument = Annotated[
    str | None,
    typer.Argument(metavar="[SELECTOR]", help="What to look at: prod/kafka/node[2-4], rack:r1, @role, !x, &y."),
]


StateOption = Annotated[
    Path | None,
    typer.Option("--state", metavar="FILE", help="Answer from a saved state, without the cluster."),
]
StatesOption = Annotated[
    list[Path] | None,
    typer.Option("--state", metavar="FILE", help="Answer from saved states, without the clusters. May be repeated."),
]


TextfileOption = Annotated[
    Path | None, typer.Option("--textfile", metavar="FILE", help="Also write a Prometheus textfile, atomically.")
]


RecordOption = Annotated[
    bool, typer.Option("--record", help="Keep the results, for `--since`: 35 days, 256 MiB at the most.")
]


SinceOption = Annotated[
    str | None,
    typer.Option(
        "--since",
        metavar="TIME",
        help="Show changes since this time, what flaps, and trends: yesterday, 14:30, 2d.",
    ),
]


OnlyChangesOption = Annotated[
    bool, typer.Option("--only-changes", help="With --record: print only what is new since the last recorded run.")
]


NotifyOption = Annotated[
    list[str] | None,
    typer.Option(
        "--notify",
        metavar="REF",
        help="With --record: send what is new to the URL in file:PATH, env:NAME or "
        "keyring:SERVICE/USER. May be repeated.",
    ),
]


def parse_option(option: str, text: str, parse: Callable[[str], T], *, hint: str | None = None) -> T:
    """An option's value as `parse` reads it. Raises UsageError with the ValueError of that."""
    try:
        return parse(text)
    except ValueError as e:
        raise UsageError(f"{option} {text}: {e}", hint=hint) from None


def parse_time(text: str | float, parse: Callable[[str], float] = parse_duration) -> float:
    """Seconds of an option's value: `90`, `10s`, `1h30m`."""
    if isinstance(text, float):
        return text
    try:
        return parse(f"0{text.rstrip('.')}s" if text.replace(".", "", 1).isdigit() else text)
    except ValueError as e:
        raise typer.BadParameter(str(e)) from None


def _timeout(text: str | float) -> float:
    return parse_time(text, parse_timeout)


def require_in_range(ctx: Any, param: Any) -> None:
    """Raise BadParameter if a numeric parameter is NaN, infinite, or too large for the servers' integer types."""
    value = ctx.params.get(param.name)
    # A parser returns its own unit, such as bytes, so its result is not a count.
    is_count = param.metavar != "ID" and not param.type_descriptor.parameter_info.parser
    for number in value if isinstance(value, list | tuple) else [value]:
        limit = MAX_COUNT if is_count and isinstance(number, int) else MAX_NUMBER
        if isinstance(number, int | float) and not abs(number) <= limit:
            raise typer.BadParameter(f"expected a number of at most {limit}", ctx=ctx, param=param)


def parse_throttle(text: str | None) -> str | None:
    """A throttle as jobs keep it: `auto`, `none`, or a rate such as 80MB/s."""
    if text is None or text in ("auto", "none"):
        return text
    try:
        parse_rate(text)
    except ValueError:
        raise typer.BadParameter(f"{text!r} is none of auto, none, or a rate such as 80MB/s") from None
    return text


def _output(text: str | None) -> str | None:
    if text is not None and text not in SINKS:
        raise typer.BadParameter(f"{text!r} is not one of {', '.join(SINKS)}")
    return text


def _columns(text: str | None) -> tuple[str, ...]:
    return tuple(word.strip().lower() for word in (text or "").split(",") if word.strip())


def _common(
    inventory_path: Annotated[
        Path | None, typer.Option("--inventory", "-i", metavar="PATH", help="Inventory file or folder.")
    ] = None,
    cluster: Annotated[str | None, typer.Option("--cluster", "-c", help="Only this cluster.")] = None,
    output: Annotated[
        str | None,
        typer.Option(
            "--output",
            "-o",
            metavar="FORMAT",
            callback=_output,
            help="table, json, yaml or name (only the first column). Checks also take nagios and prometheus.",
        ),
    ] = None,
    timeout_s: Annotated[
        float | None,
        typer.Option(
            "--timeout",
            metavar="TIME",
            parser=_timeout,
            envvar="BDOPS_TIMEOUT",
            show_envvar=True,
            help="Deadline of each reading (default: 10s).",
        ),
    ] = None,
    verbose: Annotated[int | None, typer.Option("--verbose", "-v", count=True, help="Show more.")] = None,
    yes: Annotated[bool, typer.Option("--yes", "-y", help="Do not ask.")] = False,
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Show what would be done.")] = False,
    html: Annotated[
        Path | None, typer.Option("--html", metavar="FILE", help="Also write the result as one HTML file.")
    ] = None,
    plan_path: Annotated[
        Path | None,
        typer.Option("--plan-out", metavar="FILE", help="With --dry-run: save the plan for `bdops jobs start`."),
    ] = None,
    reason: Annotated[str | None, typer.Option("--reason", metavar="TEXT", help="Why, for the journal.")] = None,
    alone: Annotated[
        bool,
        typer.Option(
            "--alone", help="Go on when bdops cannot see whether another job is at work: you know that there is none."
        ),
    ] = False,
    columns: Annotated[
        str | None,
        typer.Option(
            "--columns", metavar="NAMES", callback=_columns, help="Only these columns of a table, in this order: a,b,c."
        ),
    ] = None,
) -> None:
    """The options that work before and after a command's name."""


@cache
def common_params() -> tuple[Any, ...]:
    carrier = typer.Typer(add_completion=False)
    carrier.command()(_common)
    return tuple(typer.main.get_command(carrier).params)
