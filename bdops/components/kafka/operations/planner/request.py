"""What a plan of moves was asked for: the wishes as one value, the layout that they name, the Request that they are."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from difflib import get_close_matches
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any

import numpy as np

from bdops.components.kafka.operations.planner.assembly import BrokerRow
from bdops.components.kafka.operations.planner.files import (
    Loaded,
    layout_of,
    read_brokers,
    read_layout,
    with_rates,
    without_racks,
)
from bdops.components.kafka.operations.planner.propose import (
    FrontierPoint,
    frontier,
    possible,
    propose,
    propose_leaders,
)
from bdops.components.kafka.state import KafkaState
from bdops.core.units import format_list, parse_percent
from bdops.errors import UsageError
from bdops.placement.figures import PlanFigures, imbalance_now, plan_figures
from bdops.placement.model import Measure, Request

BALANCES = ("count", "bytes", "leaders", "bytes-in")
HARDLY_ANYTHING_BYTES = 1_000_000_000
"""A broker that holds less on average is loaded by the number of its replicas, not by their bytes."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Asked:
    """The options of all planning commands, by their names; the last four are what a command itself is about."""

    state: Path | None = None
    balance: Sequence[str] | None = None
    tolerance: Sequence[str] = ()
    max_move: int | None = None
    max_moves: int | None = None
    frontier: bool = False
    topic: Sequence[str] = ()
    exclude_topic: Sequence[str] = ()
    exclude_broker: Sequence[str] = ()
    topic_spread: bool = False
    survive_loss: bool = False
    repair_racks: bool = False
    ignore_racks: bool = False
    to: Sequence[str] = ()
    watermark: float = 0.85
    brokers: Sequence[str] = ()
    racks: Path | None = None
    rates_since: Path | None = None
    rate: int = 50_000_000
    """Bytes a second that a broker is taken to copy: for the expected time alone."""
    plan_out: Path | None = None
    reassignment_json: Path | None = None
    layout_out: Path | None = None
    only_if_worse_than: float | None = None
    throttle: str = "auto"
    slots: int = 5
    one_at_a_time: bool = False
    accept_risk: Sequence[str] = ()
    detailed_exitcode: bool = False
    drain: Sequence[str] = ()
    add: Sequence[str] = ()
    factor: int | None = None
    leaders_only: bool = False


def layout_asked_for(asked: Asked, read: Callable[[], KafkaState]) -> Loaded:
    """The layout: from the file, else of the cluster as `read` gives it; with the brokers and racks that options add.

    Raises UsageError for brokers that are no numbers, and for new ones of a cluster: it has those that are registered.
    """
    extra = {b.id: b for b in read_brokers(asked.racks)} if asked.racks else {}
    if asked.brokers and not asked.state:
        raise UsageError("--brokers adds to a file, and this is a cluster", hint="start them; bdops kafka add BROKER")
    for word in asked.brokers:
        if _numbers(word) is None:
            raise UsageError(f"--brokers {word}: these are numbers", hint="--brokers 21-25")
    if asked.state:
        for number in [n for word in (*asked.brokers, *asked.add) for n in _numbers(word) or ()]:
            extra.setdefault(number, BrokerRow(id=number))
        loaded = read_layout(asked.state, brokers=extra.values())
    else:
        found = read()
        if asked.drain:
            # One that is down for good may be registered no more, and hold nothing: it is a broker all the same.
            registered = {b.id for b in found.brokers or ()}
            lost = [s.node_id for s in found.expected or () if "broker" in s.roles and s.node_id not in registered]
            extra |= {number: BrokerRow(id=number) for number in lost if number is not None and number not in extra}
        loaded = layout_of(found, brokers=extra.values())
    if asked.ignore_racks:
        if asked.repair_racks:
            raise UsageError("--ignore-racks and --repair-racks contradict each other", hint="give one of them")
        loaded = replace(loaded, layout=without_racks(loaded.layout))
    return with_rates(loaded, read_layout(asked.rates_since)) if asked.rates_since else loaded


def request_of(loaded: Loaded, asked: Asked) -> Request:
    """The request in the layout's indexes."""
    layout = loaded.layout
    stored_bytes = int(layout.size_bytes @ layout.factors.astype("int64"))
    given = _balance(asked, weighty=stored_bytes >= HARDLY_ANYTHING_BYTES * len(layout.nodes))
    touched = _touched(layout.groups, asked)
    drain = _indexes(loaded, asked.drain)
    exclude = _indexes(loaded, asked.exclude_broker)
    added = _indexes(loaded, asked.add)
    for index in sorted(added):
        if not layout.nodes.live[index]:
            raise UsageError(
                f"broker {layout.nodes.ids[index]} is not registered, or is fenced",
                hint="start it first; bdops kafka status shows who is registered",
            )
    pinned: Any = None if touched.all() else ~np.repeat(touched, np.diff(layout.first))
    return Request(
        balance=given,
        tolerance=_tolerance(asked.tolerance, given),
        drain=drain,
        exclude=exclude,
        to=_receivers(loaded, _indexes(loaded, asked.to), added),
        factors={int(t): asked.factor for t in touched.nonzero()[0]} if asked.factor else {},
        pinned=pinned,
        watermark=asked.watermark,
        max_moves=asked.max_moves,
        max_move_bytes=asked.max_move,
        group_spread=asked.topic_spread,
        survive_loss=asked.survive_loss,
        repair_zones=asked.repair_racks,
    )


def _receivers(loaded: Loaded, named: frozenset[int], added: frozenset[int]) -> frozenset[int]:
    """Return the indexes of the only brokers that may get replicas; empty if all may. Raises UsageError."""
    ids = loaded.layout.nodes.ids.tolist()
    cordoned = frozenset(n for n, number in enumerate(ids) if number in loaded.cordoned_brokers)
    if not cordoned:
        return named
    receivers = named or frozenset(range(len(ids))) - cordoned
    if refused := cordoned & (named | added) if receivers else cordoned:
        raise UsageError(
            f"cordoned brokers get no new replica: {format_list(str(ids[n]) for n in sorted(refused))}",
            hint="Choose another broker, or delete cordoned.log.dirs from the broker's configuration",
        )
    return receivers


def imbalance_of(loaded: Loaded, asked: Asked) -> float:
    """How uneven it is now what shall be made even, as a fraction of an even share."""
    request, _ = possible(loaded.layout, request_of(loaded, asked))
    return imbalance_now(loaded.layout, request)


def planned(loaded: Loaded, asked: Asked) -> tuple[PlanFigures, list[FrontierPoint]]:
    """The plan, and the curve of bytes against imbalance where that is asked for. Raises what `propose` does."""
    layout = loaded.layout
    request, _ = possible(layout, request_of(loaded, asked))
    proposal = propose_leaders(layout, request) if asked.leaders_only else propose(layout, request)
    return plan_figures(layout, request, proposal), frontier(layout, request) if asked.frontier else []


def _balance(asked: Asked, *, weighty: bool) -> tuple[Measure, ...]:
    """What is made even: as asked for; else bytes, or counts where there are hardly any; new brokers lead as well."""
    if asked.balance is None and (asked.drain or asked.factor):
        return ()
    if asked.balance is None:
        main: Measure = "bytes" if weighty else "count"
        return (main, "leaders") if asked.add else (main,)
    found: dict[str, None] = {}
    for word in (w.strip() for text in asked.balance for w in text.split(",")):
        if word not in BALANCES:
            raise UsageError(f"--balance {word!r}", hint=f"choose among {', '.join(BALANCES)}")
        found[word] = None
    return tuple(found)  # type: ignore[arg-type]


def _tolerance(texts: Sequence[str], balance: Sequence[Measure]) -> dict[Measure, float]:
    """`5%` is for all measures; `bytes=5%,count=10%` for each."""
    found: dict[Measure, float] = {}
    for word in (w.strip() for text in texts for w in text.split(",")):
        name, equals, value = word.rpartition("=")
        try:
            fraction = parse_percent(value) / 100
        except ValueError as e:
            raise UsageError(f"--tolerance {word}: {e}", hint="--tolerance 5%, or bytes=5%,count=10%") from None
        if not equals:
            found |= {m: fraction for m in balance if m not in found}
        elif name in balance:
            found[name] = fraction  # type: ignore[index]
        else:
            raise UsageError(
                f"--tolerance {word}: {name!r} is not made even",
                hint=f"--balance has {', '.join(balance) or 'nothing'}",
            )
    return found


def _touched(topics: Sequence[str], asked: Asked) -> Any:
    """Which topics may be changed. Raises UsageError for a pattern that none is like."""

    def like(patterns: Sequence[str], option: str) -> Any:
        hits = np.zeros(len(topics), dtype=bool)
        for pattern in patterns:
            mine = np.array([fnmatchcase(t, pattern) for t in topics], dtype=bool)
            if not mine.any():
                near = get_close_matches(pattern, topics, n=1)
                hint = f"did you mean {near[0]}?" if near else "bdops kafka topics lists them"
                raise UsageError(f"{option} {pattern}: no topic is like that", hint=hint)
            hits |= mine
        return hits

    touched = like(asked.topic, "--topic") if asked.topic else np.ones(len(topics), dtype=bool)
    return touched & ~like(asked.exclude_topic, "--exclude-topic")


def _numbers(word: str) -> list[int] | None:
    """Broker numbers of `7`, `3-5`, `1,4`; None when the word is a name. Raises UsageError for `5-3`."""
    found: list[int] = []
    for part in word.split(","):
        first, dash, last = part.partition("-")
        if not first.isdecimal() or (dash and not last.isdecimal()):
            return None
        top = int(last) if dash else int(first)
        if top < int(first):
            raise UsageError(f"{part}: a range goes up", hint=f"{last}-{first}")
        if top - int(first) > 100_000:
            raise UsageError(f"{part}: there are not that many brokers")
        found += range(int(first), top + 1)
    return found


def _indexes(loaded: Loaded, words: Sequence[str]) -> frozenset[int]:
    """The brokers' indexes of numbers, ranges and names. Raises UsageError for one that is not there."""
    layout = loaded.layout
    index = {int(number): n for n, number in enumerate(layout.nodes.ids)}
    found = set()
    for word in words:
        numbers = _numbers(word)
        if numbers is None:
            numbers = [n for name, n in (loaded.names or {}).items() if name == word or name.endswith(f"/{word}")]
            if len(numbers) != 1:
                known = format_list(sorted(n.rsplit("/", 1)[-1] for n in loaded.names or {}), 6)
                raise UsageError(
                    f"there is no broker {word!r}", hint=f"give its number{', or ' + known if known else ''}"
                )
        for number in numbers:
            if number not in index:
                raise UsageError(f"there is no broker {number}", hint=f"there are {format_list(map(str, index), 8)}")
            found.add(index[number])
    return frozenset(found)
