"""The options of the commands that plan moves, each written once, and how a command takes those that it has."""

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
    """What parses an option's value, its words of refusal as Typer shows them."""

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
            help="Plan from a file, without the cluster: a state, a compact layout, the JSON of "
            "kafka-reassign-partitions, or the text of `kafka-topics --describe`.",
        ),
    ],
    "balance": Annotated[
        list[str] | None,
        typer.Option(
            "--balance", metavar="WHAT", help="What to make even: count, bytes, leaders, bytes-in. May be repeated."
        ),
    ],
    "tolerance": Annotated[
        list[str] | None,
        typer.Option(
            "--tolerance",
            metavar="PERCENT",
            help="How even: 5%, or bytes=5%,count=10%. For counts, 0% means a difference of 1 at most.",
        ),
    ],
    "max_move": Annotated[
        int | None,
        typer.Option(
            "--max-move", metavar="SIZE", parser=_option(parse_size), help="How much to copy, at most: 500GB."
        ),
    ],
    "max_moves": Annotated[int | None, typer.Option("--max-moves", min=0, help="How many replicas to copy, at most.")],
    "frontier": Annotated[
        bool, typer.Option("--frontier", help="Also show the curve of bytes moved against imbalance.")
    ],
    "topic": Annotated[
        list[str] | None,
        typer.Option("--topic", metavar="PATTERN", help="Only change topics like this. May be repeated."),
    ],
    "exclude_topic": Annotated[
        list[str] | None,
        typer.Option("--exclude-topic", metavar="PATTERN", help="Do not change topics like this. May be repeated."),
    ],
    "exclude_broker": Annotated[
        list[str] | None,
        typer.Option(
            "--exclude-broker", metavar="BROKER", help="These brokers get nothing new, and keep what they have: 3, 7-9."
        ),
    ],
    "topic_spread": Annotated[bool, typer.Option("--topic-spread", help="Also make the replicas of each topic even.")],
    "survive_loss": Annotated[
        bool, typer.Option("--survive-loss", help="Keep leaders even after the loss of any one broker.")
    ],
    "watermark": Annotated[
        float | None,
        typer.Option(
            "--watermark",
            metavar="PERCENT",
            parser=_option(_fraction),
            help="How full a disk may get during the move (default: 85%).",
        ),
    ],
    "brokers": Annotated[
        list[str] | None,
        typer.Option(
            "--brokers", metavar="BROKER", help="Brokers that the file does not have: 21-25. May be repeated."
        ),
    ],
    "racks": Annotated[
        Path | None,
        typer.Option("--racks", metavar="FILE", help="Racks of brokers (YAML or JSON): broker -> rack, or an object."),
    ],
    "repair_racks": Annotated[
        bool,
        typer.Option("--repair-racks", help="Also spread partitions that have more copies in one rack than needed."),
    ],
    "ignore_racks": Annotated[bool, typer.Option("--ignore-racks", help="Plan as if no broker had a rack.")],
    "to": Annotated[
        list[str] | None,
        typer.Option("--to", metavar="BROKER", help="Only these brokers get new copies: 3, 7-9. May be repeated."),
    ],
    "rates_since": Annotated[
        Path | None,
        typer.Option("--rates-since", metavar="FILE", help="An earlier state: what grew since then gives the rates."),
    ],
    "rate": Annotated[
        int | None,
        typer.Option(
            "--rate",
            metavar="RATE",
            parser=_option(parse_rate),
            help="How fast a broker copies, to estimate the time (default: that of --throttle, or 50MB/s).",
        ),
    ],
    "plan_out": Annotated[
        Path | None,
        typer.Option(
            "--plan-out", metavar="FILE", help="Write the plan: for `explain`; of a dry run for `jobs start`."
        ),
    ],
    "reassignment_json": Annotated[
        Path | None,
        typer.Option(
            "--reassignment-json",
            metavar="FILE",
            help="Write the plan for kafka-reassign-partitions, and the way back beside it (FILE-rollback).",
        ),
    ],
    "layout_out": Annotated[
        Path | None,
        typer.Option("--layout-out", metavar="FILE", help="Write the layout that was planned from, in compact form."),
    ],
    "only_if_worse_than": Annotated[
        float | None,
        typer.Option(
            "--only-if-worse-than",
            metavar="PERCENT",
            parser=_option(_fraction),
            help="Do nothing while the imbalance is smaller than this: 10%.",
        ),
    ],
    "throttle": Annotated[
        str | None,
        typer.Option(
            "--throttle",
            callback=parse_throttle,
            metavar="RATE",
            help="How fast a broker may copy: 50MB/s, none, or auto, which finds out what the cluster "
            "can take (default: auto).",
        ),
    ],
    "slots": Annotated[
        int | None, typer.Option("--slots", min=1, help="Replicas at a time into, and out of, a broker (default: 5).")
    ],
    "one_at_a_time": Annotated[
        bool, typer.Option("--one-at-a-time", help="Move one replica of a partition at a time.")
    ],
    "accept_risk": AcceptRisk,
    "detailed_exitcode": DetailedExitcode,
}
"""By the fields of `Asked`, in the order in which help shows them."""

CARRIED_OUT = frozenset({"throttle", "slots", "one_at_a_time", "accept_risk"})
MOVES = CARRIED_OUT | {
    "state", "max_move", "max_moves", "exclude_topic", "exclude_broker", "watermark", "racks", "repair_racks",
    "ignore_racks", "rates_since", "rate", "plan_out", "reassignment_json", "detailed_exitcode",
}  # fmt: skip
EVEN = frozenset({"balance", "tolerance", "frontier", "topic"})
LEADERS = frozenset({
    "state", "tolerance", "topic", "exclude_topic", "exclude_broker", "survive_loss", "rates_since", "plan_out",
    "reassignment_json", "detailed_exitcode",
})  # fmt: skip
DISKS = frozenset({
    "state", "tolerance", "topic", "exclude_topic", "exclude_broker", "watermark", "rate", "throttle", "slots",
    "detailed_exitcode",
})  # fmt: skip


def takes(names: frozenset[str]) -> Callable[[Callable[..., None]], Callable[..., None]]:
    """Give a command these of OPTIONS; its function gets them all as `asked`, an `Asked`.

    Typer reads the options of a command from the signature of its function, so the signature is written here. What is
    not given is left to the defaults of `Asked`.
    """

    def decorate(function: Callable[..., None]) -> Callable[..., None]:
        @wraps(function)
        def command(**given: Any) -> None:
            from bdops.components.kafka.operations.planner.request import Asked

            asked = {name: given.pop(name) for name in names}
            if asked.get("rate") is None and asked.get("throttle") not in (None, "auto", "none"):
                asked["rate"] = parse_rate(asked["throttle"])
            function(**given, asked=Asked(**{k: v for k, v in asked.items() if v is not None}))

        own = [p for p in inspect.signature(function).parameters.values() if p.name != "asked"]
        parameters = [*own, *(_parameter(name) for name in OPTIONS if name in names)]
        command.__signature__ = inspect.Signature(parameters)  # type: ignore[attr-defined]
        command.__annotations__ = {p.name: p.annotation for p in parameters}
        return command

    return decorate


def _parameter(name: str) -> inspect.Parameter:
    is_flag = get_args(OPTIONS[name])[0] is bool
    return inspect.Parameter(
        name, inspect.Parameter.KEYWORD_ONLY, default=False if is_flag else None, annotation=OPTIONS[name]
    )
