"""Convert the options of a planning command to a layout and a solver request."""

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
    LoadedLayout,
    layout_from_state,
    read_brokers,
    read_layout,
    with_rates,
    without_racks,
)
from bdops.components.kafka.operations.planner.propose import (
    FrontierPoint,
    frontier,
    propose,
    propose_leaders,
    validate_request,
)
from bdops.components.kafka.state import KafkaState
from bdops.core.units import format_list, parse_percent
from bdops.errors import UsageError
from bdops.placement.figures import PlanFigures, imbalance_now, plan_figures
from bdops.placement.model import Measure, Request

BALANCES = ("count", "bytes", "leaders", "bytes-in")
MIN_BYTES_TO_BALANCE = 1_000_000_000
"""Below this average size per broker, the default is to balance replica counts instead of bytes."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PlanOptions:
    """The options of all planning commands. The last four fields come from the command's own arguments."""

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
    """The assumed copy rate per broker in bytes per second, used only for the time estimate."""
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


def load_layout(options: PlanOptions, read: Callable[[], KafkaState]) -> LoadedLayout:
    """Load the layout from the file, or else from the state that `read` returns. Raises UsageError."""
    extra = {b.id: b for b in read_brokers(options.racks)} if options.racks else {}
    loaded = _file_layout(options.state, options, extra) if options.state else _cluster_layout(read, options, extra)
    if options.ignore_racks:
        if options.repair_racks:
            raise UsageError("--ignore-racks and --repair-racks contradict each other", hint="Use one of them.")
        loaded = replace(loaded, layout=without_racks(loaded.layout))
    return with_rates(loaded, read_layout(options.rates_since)) if options.rates_since else loaded


def _file_layout(path: Path, options: PlanOptions, extra: dict[int, BrokerRow]) -> LoadedLayout:
    for word in options.brokers:
        if _parse_ids(word) is None:
            raise UsageError(f"--brokers {word}: expected broker IDs", hint="--brokers 21-25")
    new = {n: BrokerRow(id=n) for word in (*options.brokers, *options.add) for n in _parse_ids(word) or ()}
    return read_layout(path, brokers=(new | extra).values())


def _cluster_layout(read: Callable[[], KafkaState], options: PlanOptions, extra: dict[int, BrokerRow]) -> LoadedLayout:
    if options.brokers:
        raise UsageError(
            "--brokers works only with --state", hint="Start the brokers, then run `bdops kafka add BROKER`."
        )
    state = read()
    # A permanently lost broker may be unregistered and empty, and must still be a valid target of a drain.
    registered = {b.id for b in state.brokers or ()}
    expected = [s.node_id for s in state.expected or () if "broker" in s.roles] if options.drain else []
    lost = {n: BrokerRow(id=n) for n in expected if n is not None and n not in registered}
    return layout_from_state(state, brokers=(lost | extra).values())


def build_request(loaded: LoadedLayout, options: PlanOptions) -> Request:
    """Build the solver request, in the layout's indexes."""
    layout = loaded.layout
    stored_bytes = int(layout.size_bytes @ layout.factors.astype("int64"))
    given = _balance(options, has_data=stored_bytes >= MIN_BYTES_TO_BALANCE * len(layout.nodes))
    selected = _selected_topics(layout.groups, options)
    drain = _indexes(loaded, options.drain)
    exclude = _indexes(loaded, options.exclude_broker)
    added = _indexes(loaded, options.add)
    for index in sorted(added):
        if not layout.nodes.live[index]:
            raise UsageError(
                f"broker {layout.nodes.ids[index]} is not registered, or is fenced",
                hint="Start it first. `bdops kafka status` shows the registered brokers.",
            )
    pinned: Any = None if selected.all() else ~np.repeat(selected, np.diff(layout.first))
    return Request(
        balance=given,
        tolerance=_tolerance(options.tolerance, given),
        drain=drain,
        exclude=exclude,
        to=_receivers(loaded, _indexes(loaded, options.to), added),
        factors={int(t): options.factor for t in selected.nonzero()[0]} if options.factor else {},
        pinned=pinned,
        watermark=options.watermark,
        max_moves=options.max_moves,
        max_move_bytes=options.max_move,
        group_spread=options.topic_spread,
        survive_loss=options.survive_loss,
        repair_zones=options.repair_racks,
    )


def _receivers(loaded: LoadedLayout, named: frozenset[int], added: frozenset[int]) -> frozenset[int]:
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


def current_imbalance(loaded: LoadedLayout, options: PlanOptions) -> float:
    """Return the current imbalance of the requested measures, as a fraction of a share."""
    request, _ = validate_request(loaded.layout, build_request(loaded, options))
    return imbalance_now(loaded.layout, request)


def make_plan(loaded: LoadedLayout, options: PlanOptions) -> tuple[PlanFigures, list[FrontierPoint]]:
    """Return the plan, and the frontier if it was requested. Raises what `propose` does."""
    layout = loaded.layout
    request, _ = validate_request(layout, build_request(loaded, options))
    proposal = propose_leaders(layout, request) if options.leaders_only else propose(layout, request)
    return plan_figures(layout, request, proposal), frontier(layout, request) if options.frontier else []


def _balance(options: PlanOptions, *, has_data: bool) -> tuple[Measure, ...]:
    """Return the measures to balance.

    The default is bytes, or counts if there is little data; `add` also balances leaders.
    """
    if options.balance is None and (options.drain or options.factor):
        return ()
    if options.balance is None:
        main: Measure = "bytes" if has_data else "count"
        return (main, "leaders") if options.add else (main,)
    measures: dict[str, None] = {}
    for word in (w.strip() for text in options.balance for w in text.split(",")):
        if word not in BALANCES:
            raise UsageError(f"--balance {word!r}", hint=f"choose among {', '.join(BALANCES)}")
        measures[word] = None
    return tuple(measures)  # type: ignore[arg-type]


def _tolerance(texts: Sequence[str], balance: Sequence[Measure]) -> dict[Measure, float]:
    """Parse `5%` for all measures, or `bytes=5%,count=10%` for each."""
    tolerances: dict[Measure, float] = {}
    for word in (w.strip() for text in texts for w in text.split(",")):
        name, equals, value = word.rpartition("=")
        try:
            fraction = parse_percent(value) / 100
        except ValueError as e:
            raise UsageError(f"--tolerance {word}: {e}", hint="--tolerance 5%, or bytes=5%,count=10%") from None
        if not equals:
            tolerances |= {m: fraction for m in balance if m not in tolerances}
        elif name in balance:
            tolerances[name] = fraction  # type: ignore[index]
        else:
            raise UsageError(
                f"--tolerance {word}: {name!r} is not being balanced",
                hint=f"--balance has {', '.join(balance) or 'nothing'}",
            )
    return tolerances


def _selected_topics(topics: Sequence[str], options: PlanOptions) -> Any:
    """Mark the topics that may change. Raises UsageError for a pattern without a match."""

    def matching(patterns: Sequence[str], option: str) -> Any:
        hits = np.zeros(len(topics), dtype=bool)
        for pattern in patterns:
            matches = np.array([fnmatchcase(t, pattern) for t in topics], dtype=bool)
            if not matches.any():
                near = get_close_matches(pattern, topics, n=1)
                hint = f"Did you mean {near[0]}?" if near else "List the topics with `bdops kafka topics`."
                raise UsageError(f"{option} {pattern}: no topic matches", hint=hint)
            hits |= matches
        return hits

    selected = matching(options.topic, "--topic") if options.topic else np.ones(len(topics), dtype=bool)
    return selected & ~matching(options.exclude_topic, "--exclude-topic")


def _parse_ids(word: str) -> list[int] | None:
    """Parse `7`, `3-5` or `1,4`, or return None for a name. Raises UsageError for `5-3`."""
    ids: list[int] = []
    for part in word.split(","):
        first, dash, last = part.partition("-")
        if not first.isdecimal() or (dash and not last.isdecimal()):
            return None
        top = int(last) if dash else int(first)
        if top < int(first):
            raise UsageError(f"{part}: a range must be ascending", hint=f"{last}-{first}")
        if top - int(first) > 100_000:
            raise UsageError(f"{part}: there are not that many brokers")
        ids += range(int(first), top + 1)
    return ids


def _indexes(loaded: LoadedLayout, words: Sequence[str]) -> frozenset[int]:
    """Resolve broker IDs, ranges and names to indexes. Raises UsageError for an unknown broker."""
    layout = loaded.layout
    index = {int(number): n for n, number in enumerate(layout.nodes.ids)}
    indexes = set()
    for word in words:
        numbers = _parse_ids(word)
        if numbers is None:
            numbers = [n for name, n in (loaded.names or {}).items() if name == word or name.endswith(f"/{word}")]
            if len(numbers) != 1:
                known = format_list(sorted(n.rsplit("/", 1)[-1] for n in loaded.names or {}), 6)
                raise UsageError(f"there is no broker {word!r}", hint=f"Use its ID{', or ' + known if known else ''}")
        for number in numbers:
            if number not in index:
                raise UsageError(f"there is no broker {number}", hint=f"there are {format_list(map(str, index), 8)}")
            indexes.add(index[number])
    return frozenset(indexes)
