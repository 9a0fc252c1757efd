"""The shared options of the commands that plan moves."""

from __future__ import annotations

import inspect
from collections.abc import Callable
from functools import wraps
from pathlib import Path
from typing import Annotated, Any, get_args

import typer

from bdops.cli.options import parse_throttle
from bdops.cli.rolling import AcceptRisk, DetailedExitcode
from bdops.core.units import parse_percent, parse_rate, parse_size


def _option(parse: Callable[[str], float]) -> Callable[[str], float]:
    """Wrap a parser so that Typer reports its ValueError as a usage error."""

    def parsed(text: str) -> float:
        try:
            return parse(text)
        except ValueError as e:
            raise typer.BadParameter(str(e)) from None

    return parsed


def _fraction(text: str) -> float:
    return parse_percent(text) / 100


OPTIONS: dict[str, Any] = {
    "state": Annotated[
        Path | None,
        typer.Option(
            "--state",
            metavar="FILE",
            help="Plan from a file instead of the cluster: a state, a compact layout, kafka-reassign-partitions "
            "JSON, or `kafka-topics --describe` output.",
        ),
    ],
    "balance": Annotated[
        list[str] | None,
        typer.Option(
            "--balance", metavar="WHAT", help="What to balance: count, bytes, leaders, bytes-in. May be repeated."
        ),
    ],
    "tolerance": Annotated[
        list[str] | None,
        typer.Option(
            "--tolerance",
            metavar="PERCENT",
            help="The allowed imbalance: 5%, or bytes=5%,count=10%. For counts, 0% allows a difference of 1.",
        ),
    ],
    "max_move": Annotated[
        int | None,
        typer.Option(
            "--max-move", metavar="SIZE", parser=_option(parse_size), help="The maximum amount to copy: 500GB."
        ),
    ],
    "max_moves": Annotated[
        int | None, typer.Option("--max-moves", min=0, help="The maximum number of replicas to copy.")
    ],
    "frontier": Annotated[
        bool, typer.Option("--frontier", help="Also show the trade-off between bytes moved and imbalance.")
    ],
    "topic": Annotated[
        list[str] | None,
        typer.Option("--topic", metavar="PATTERN", help="Change only topics that match. May be repeated."),
    ],
    "exclude_topic": Annotated[
        list[str] | None,
        typer.Option("--exclude-topic", metavar="PATTERN", help="Do not change topics that match. May be repeated."),
    ],
    "exclude_broker": Annotated[
        list[str] | None,
        typer.Option("--exclude-broker", metavar="BROKER", help="Move no replicas to or from these brokers: 3, 7-9."),
    ],
    "topic_spread": Annotated[bool, typer.Option("--topic-spread", help="Also balance the replicas of each topic.")],
    "survive_loss": Annotated[
        bool, typer.Option("--survive-loss", help="Keep leaders balanced after any one broker fails.")
    ],
    "watermark": Annotated[
        float | None,
        typer.Option(
            "--watermark",
            metavar="PERCENT",
            parser=_option(_fraction),
            help="The maximum disk usage during the move (default: 85%).",
        ),
    ],
    "brokers": Annotated[
        list[str] | None,
        typer.Option(
            "--brokers", metavar="BROKER", help="Add brokers that the file does not have: 21-25. May be repeated."
        ),
    ],
    "racks": Annotated[
        Path | None,
        typer.Option("--racks", metavar="FILE", help="A YAML or JSON file that maps broker IDs to racks."),
    ],
    "repair_racks": Annotated[
        bool,
        typer.Option("--repair-racks", help="Also spread partitions that have too many replicas in one rack."),
    ],
    "ignore_racks": Annotated[bool, typer.Option("--ignore-racks", help="Plan as if no broker had a rack.")],
    "to": Annotated[
        list[str] | None,
        typer.Option("--to", metavar="BROKER", help="Move replicas only to these brokers: 3, 7-9. May be repeated."),
    ],
    "rates_since": Annotated[
        Path | None,
        typer.Option(
            "--rates-since", metavar="FILE", help="An earlier state. The growth since then gives the write rates."
        ),
    ],
    "rate": Annotated[
        int | None,
        typer.Option(
            "--rate",
            metavar="RATE",
            parser=_option(parse_rate),
            help="The copy rate per broker for the time estimate (default: --throttle, or 50MB/s).",
        ),
    ],
    "plan_out": Annotated[
        Path | None,
        typer.Option(
            "--plan-out", metavar="FILE", help="Write the plan for `explain` and, in a dry run, for `jobs start`."
        ),
    ],
    "reassignment_json": Annotated[
        Path | None,
        typer.Option(
            "--reassignment-json",
            metavar="FILE",
            help="Write the plan for kafka-reassign-partitions, and its rollback as FILE-rollback.",
        ),
    ],
    "layout_out": Annotated[
        Path | None,
        typer.Option("--layout-out", metavar="FILE", help="Write the input layout in the compact format."),
    ],
    "only_if_worse_than": Annotated[
        float | None,
        typer.Option(
            "--only-if-worse-than",
            metavar="PERCENT",
            parser=_option(_fraction),
            help="Do nothing unless the imbalance exceeds this: 10%.",
        ),
    ],
    "throttle": Annotated[
        str | None,
        typer.Option(
            "--throttle",
            callback=parse_throttle,
            metavar="RATE",
            help="The copy rate per broker: 50MB/s, none, or auto to adapt to the load (default: auto).",
        ),
    ],
    "slots": Annotated[
        int | None,
        typer.Option("--slots", min=1, help="The concurrent copies into and out of each broker (default: 5)."),
    ],
    "one_at_a_time": Annotated[
        bool, typer.Option("--one-at-a-time", help="Move one replica of a partition at a time.")
    ],
    "accept_risk": AcceptRisk,
    "detailed_exitcode": DetailedExitcode,
}
"""The options by field of `PlanOptions`, in the order of the help text."""

EXECUTION = frozenset({"throttle", "slots", "one_at_a_time", "accept_risk"})
MOVES = EXECUTION | {
    "state", "max_move", "max_moves", "exclude_topic", "exclude_broker", "watermark", "racks", "repair_racks",
    "ignore_racks", "rates_since", "rate", "plan_out", "reassignment_json", "detailed_exitcode",
}  # fmt: skip
BALANCE = frozenset({"balance", "tolerance", "frontier", "topic"})
LEADERS = frozenset({
    "state", "tolerance", "topic", "exclude_topic", "exclude_broker", "survive_loss", "rates_since", "plan_out",
    "reassignment_json", "detailed_exitcode",
})  # fmt: skip
DISKS = frozenset({
    "state", "tolerance", "topic", "exclude_topic", "exclude_broker", "watermark", "rate", "throttle", "slots",
    "detailed_exitcode",
})  # fmt: skip


def with_options(names: frozenset[str]) -> Callable[[Callable[..., None]], Callable[..., None]]:
    """Add these OPTIONS to a command, whose function receives them as one `options` argument.

    Typer reads a command's options from its signature, so this builds the signature. Omitted options get the defaults
    of `PlanOptions`.
    """

    def decorate(function: Callable[..., None]) -> Callable[..., None]:
        @wraps(function)
        def command(**given: Any) -> None:
            from bdops.components.kafka.operations.planner.request import PlanOptions

            options = {name: given.pop(name) for name in names}
            if options.get("rate") is None and options.get("throttle") not in (None, "auto", "none"):
                options["rate"] = parse_rate(options["throttle"])
            function(**given, options=PlanOptions(**{k: v for k, v in options.items() if v is not None}))

        own = [p for p in inspect.signature(function).parameters.values() if p.name != "options"]
        parameters = [*own, *(_parameter(name) for name in OPTIONS if name in names)]
        command.__signature__ = inspect.Signature(parameters)  # type: ignore[attr-defined]
        command.__annotations__ = {p.name: p.annotation for p in parameters}
        return command

    return decorate


_PANELS = {
    "Goal": {
        "balance",
        "tolerance",
        "topic_spread",
        "survive_loss",
        "repair_racks",
        "ignore_racks",
        "only_if_worse_than",
    },
    "Limits": {"max_move", "max_moves", "topic", "exclude_topic", "exclude_broker", "to", "watermark"},
    "Planner input": {"brokers", "racks", "rates_since", "rate"},
    "Planner output": {"frontier", "reassignment_json", "layout_out"},
}
"""The help section of each option that bdops.cli.help does not place by name."""


def _parameter(name: str) -> inspect.Parameter:
    kind, option = get_args(OPTIONS[name])
    if panel := next((title for title, names in _PANELS.items() if name in names), None):
        option.rich_help_panel = panel
    return inspect.Parameter(
        name, inspect.Parameter.KEYWORD_ONLY, default=False if kind is bool else None, annotation=OPTIONS[name]
    )
