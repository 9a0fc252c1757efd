"""The options that several commands share, and the common options that may appear anywhere on the command line."""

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
    typer.Argument(metavar="[SELECTOR]", help="Hosts or instances: prod, node[2-4], rack:r1, @role, !x, &y."),
]


StateOption = Annotated[
    Path | None,
    typer.Option("--state", metavar="FILE", help="Read a saved state instead of the cluster."),
]
StatesOption = Annotated[
    list[Path] | None,
    typer.Option("--state", metavar="FILE", help="Read saved states instead of the clusters. May be repeated."),
]


TextfileOption = Annotated[
    Path | None, typer.Option("--textfile", metavar="FILE", help="Also write a Prometheus textfile, atomically.")
]


RecordOption = Annotated[
    bool, typer.Option("--record", help="Store the results for `--since` (up to 35 days and 256 MiB).")
]


SinceOption = Annotated[
    str | None,
    typer.Option(
        "--since",
        metavar="TIME",
        help="Show changes, flapping checks and trends since this time: yesterday, 14:30, 2d.",
    ),
]


OnlyChangesOption = Annotated[
    bool, typer.Option("--only-changes", help="With --record: print only the changes since the last recorded run.")
]


NotifyOption = Annotated[
    list[str] | None,
    typer.Option(
        "--notify",
        metavar="REF",
        help="With --record: send the changes to the URL in file:PATH, env:NAME or "
        "keyring:SERVICE/USER. May be repeated.",
    ),
]


def parse_option(option: str, text: str, parse: Callable[[str], T], *, hint: str | None = None) -> T:
    """Parse an option's value, turning a ValueError into a UsageError."""
    try:
        return parse(text)
    except ValueError as e:
        raise UsageError(f"{option} {text}: {e}", hint=hint) from None


def parse_time(text: str | float, parse: Callable[[str], float] = parse_duration) -> float:
    """Parse a duration such as `90`, `10s` or `1h30m` into seconds."""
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
    """Validate a throttle: `auto`, `none`, or a rate such as 80MB/s."""
    if text is None or text in ("auto", "none"):
        return text
    try:
        parse_rate(text)
    except ValueError:
        raise typer.BadParameter(f"{text!r} is not auto, none, or a rate such as 80MB/s") from None
    return text


def _output(text: str | None) -> str | None:
    if text is not None and text not in SINKS:
        raise typer.BadParameter(f"{text!r} is not one of {', '.join(SINKS)}")
    return text


def _columns(text: str | None) -> tuple[str, ...]:
    return tuple(word.strip().lower() for word in (text or "").split(",") if word.strip())


def _common(
    inventory_path: Annotated[
        Path | None, typer.Option("--inventory", "-i", metavar="PATH", help="Inventory file or directory.")
    ] = None,
    cluster: Annotated[str | None, typer.Option("--cluster", "-c", help="Limit the command to this cluster.")] = None,
    output: Annotated[
        str | None,
        typer.Option(
            "--output",
            "-o",
            metavar="FORMAT",
            callback=_output,
            help="table, json, yaml or name (first column only). Checks also accept nagios and prometheus.",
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
            help="Timeout of each query (default: 10s).",
        ),
    ] = None,
    verbose: Annotated[int | None, typer.Option("--verbose", "-v", count=True, help="Show more detail.")] = None,
    yes: Annotated[bool, typer.Option("--yes", "-y", help="Do not ask for confirmation.")] = False,
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Show the plan without changing anything.")] = False,
    html: Annotated[
        Path | None, typer.Option("--html", metavar="FILE", help="Also write the result as one HTML file.")
    ] = None,
    plan_path: Annotated[
        Path | None,
        typer.Option("--plan-out", metavar="FILE", help="With --dry-run: save the plan for `bdops jobs start`."),
    ] = None,
    reason: Annotated[
        str | None,
        typer.Option("--reason", metavar="TEXT", help="The reason for the change, stored in the job's journal."),
    ] = None,
    alone: Annotated[
        bool,
        typer.Option("--alone", help="Proceed if the lease is unavailable. Use only if no other job is running."),
    ] = False,
    columns: Annotated[
        str | None,
        typer.Option(
            "--columns", metavar="NAMES", callback=_columns, help="Show only these columns, in this order: a,b,c."
        ),
    ] = None,
) -> None:
    """Declare the options that are accepted both before and after a command's name."""


@cache
def common_params() -> tuple[Any, ...]:
    carrier = typer.Typer(add_completion=False)
    carrier.command()(_common)
    return tuple(typer.main.get_command(carrier).params)
