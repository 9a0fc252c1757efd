"""Read a layout from a file in any supported format, detected from its content."""

from __future__ import annotations

import gc
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from datetime import datetime
from pathlib import Path
from typing import Any

import numpy as np

from bdops.components.kafka.collect.describe_output import is_describe_output
from bdops.components.kafka.facts.volumes import cordoned_brokers
from bdops.components.kafka.operations.planner import compact, tool_formats
from bdops.components.kafka.operations.planner.assembly import BrokerRow, Source, assemble, invalid
from bdops.components.kafka.operations.planner.from_state import source_from_file, source_from_state
from bdops.components.kafka.state import KafkaState, LogDir
from bdops.core.units import format_list
from bdops.errors import ConfigError
from bdops.placement.model import Layout
from bdops.user_files.reading import parse_json, read_file, read_utf_8

FORMATS = (
    "a state (`bdops kafka state save FILE`), a compact layout, the JSON of kafka-reassign-partitions,"
    " or the text of `kafka-topics --describe`"
)


@dataclass(frozen=True, slots=True, kw_only=True)
class LoadedLayout:
    """A layout, with warnings about assumptions and the broker names if the input has them."""

    layout: Layout
    warnings: tuple[str, ...] = ()
    names: Mapping[str, int] | None = None
    """The broker ID of each full instance name, such as `prod/kafka/node1`."""
    taken_at: datetime | None = None
    """The time of the state, if the input has one."""
    cordoned_brokers: frozenset[int] = frozenset()
    """The IDs of the brokers that must get no new replica."""
    cordoned_dirs: frozenset[int] = frozenset()
    """The indexes of the cordoned directories in `layout.data_dirs`."""


def read_layout(path: Path, *, brokers: Iterable[BrokerRow] = ()) -> LoadedLayout:
    """Read a layout. `brokers` adds new brokers, and the racks and disks of existing ones.

    Raises ConfigError (STATE_INVALID), or StateUnknown if a state lacks what a plan needs.
    """
    with _gc_paused():
        source, state = _source(path)
    return _build_layout(source, state, brokers)


def layout_from_state(state: KafkaState, *, brokers: Iterable[BrokerRow] = ()) -> LoadedLayout:
    """Build the layout of a live state.

    Entries of `brokers` that are not registered count as dead. Raises StateUnknown.
    """
    known = {b.id for b in state.brokers or ()}
    return _build_layout(source_from_state(state), state, [replace(b, live=b.live and b.id in known) for b in brokers])


def with_rates(now: LoadedLayout, before: LoadedLayout) -> LoadedLayout:
    """Add write rates to a layout, from each log's growth since an earlier state.

    Retention hides some growth, and a log that shrank counts as idle. Raises ConfigError if a state has no time, or if
    the order is wrong.
    """
    if now.taken_at is None or before.taken_at is None:
        raise ConfigError("rates need two saved states, because other formats have no timestamp")
    seconds = (now.taken_at - before.taken_at).total_seconds()
    if seconds <= 0:
        raise ConfigError(
            "the state in --rates-since is not the earlier one", hint="Pass the later state with --state."
        )
    # In a layout, `groups` are the topics, `first` has each topic's first row, and `numbers` the partition numbers.
    old, new = before.layout, now.layout
    old_sizes = {
        name: (old.numbers[rows], old.size_bytes[rows])
        for n, name in enumerate(old.groups)
        for rows in [slice(int(old.first[n]), int(old.first[n + 1]))]
    }
    rates = np.zeros(len(new))
    for n, name in enumerate(new.groups):
        rows = slice(int(new.first[n]), int(new.first[n + 1]))
        numbers, sizes = old_sizes.get(name, (new.numbers[:0], new.size_bytes[:0]))
        previous = np.zeros(rows.stop - rows.start, dtype=np.int64)
        _, here, there = np.intersect1d(new.numbers[rows], numbers, assume_unique=True, return_indices=True)
        previous[here] = sizes[there]
        rates[rows] = np.maximum(new.size_bytes[rows] - previous, 0) / seconds
    return replace(now, layout=replace(new, bytes_in=rates))


def without_racks(layout: Layout) -> Layout:
    """Return the layout without racks and update domains."""
    none = np.full(len(layout.nodes), -1, dtype=np.int16)
    return replace(layout, nodes=replace(layout.nodes, zone=none, update_domain=none, zones=(), update_domains=()))


def _build_layout(source: Source, state: KafkaState | None, brokers: Iterable[BrokerRow]) -> LoadedLayout:
    extra = {b.id: b for b in brokers}
    if extra:
        known = {b.id: b for b in source.brokers}
        merged = [_merged(known.get(number), extra.get(number)) for number in sorted({*known, *extra})]
        warnings = source.warnings
        if any(b.rack for b in extra.values()):
            warnings = tuple(w for w in warnings if w != tool_formats.NO_RACKS)
        source = replace(source, brokers=merged, warnings=warnings)
    dirs = [
        LogDir(broker=d.broker, path=d.path, error="offline" if d.offline else None, cordoned=d.cordoned)
        for d in source.log_dirs
    ]
    return LoadedLayout(
        layout=assemble(source),
        warnings=(*source.warnings, *_cordon_warnings(dirs), *_missing_racks(source.brokers)),
        cordoned_brokers=cordoned_brokers(dirs),
        cordoned_dirs=frozenset(n for n, d in enumerate(dirs) if d.cordoned),
        names=_names(state) if state else None,
        taken_at=state.taken_at if state else None,
    )


def _cordon_warnings(dirs: Sequence[LogDir]) -> list[str]:
    cordoned = [f"{d.path} of broker {d.broker}" for d in dirs if d.cordoned]
    return [f"cordoned log directories get no new replica: {format_list(cordoned, 5)}"] if cordoned else []


def _missing_racks(brokers: Sequence[BrokerRow]) -> list[str]:
    without = [str(b.id) for b in brokers if b.live and not b.rack]
    if not without or not any(b.rack for b in brokers):
        return []
    problem = f"no rack is configured on broker {format_list(without, 5)}, unlike on the others"
    return [f"{problem}: each counts as a separate rack. Set broker.rack, or use --racks FILE"]


def read_brokers(path: Path) -> list[BrokerRow]:
    """Read a YAML or JSON file that maps broker IDs to a rack or to {rack, update_domain, ...}. Raises ConfigError."""
    from bdops.user_files.yaml_data import plain
    from bdops.user_files.yaml_source import parse_yaml

    where = str(path)
    text = read_utf_8(path, "the racks file")
    duplicates: list[ConfigError] = []
    try:
        content = plain(parse_yaml(text, where, duplicates))
        if duplicates:
            raise duplicates[0]
    except ConfigError as e:
        raise invalid(e.message, e.where or where, hint=e.hint) from None
    if not isinstance(content, dict):
        raise invalid("expected a mapping of broker IDs to racks", where, hint="1: rack-a")
    rows = []
    for key, value in content.items():
        number = int(key) if isinstance(key, str) and key.isdecimal() and len(key) < 11 else key
        if not isinstance(number, int) or isinstance(number, bool) or not 0 <= number < 2**31:
            raise invalid(f"{str(key)[:40]!r} is not a broker ID", where)
        fields = {"rack": value} if value is None or isinstance(value, str) else value
        if not isinstance(fields, dict):
            raise invalid(f"broker {number}: expected a rack's name or an object", where, hint="1: rack-a")
        try:
            rows.append(compact.read_compact(_single_broker_layout({"id": number, **fields}), where).brokers[0])
        except ConfigError as e:
            raise invalid(f"broker {number}: {e.message}", where) from None
    return rows


def _single_broker_layout(broker: dict[Any, Any]) -> dict[str, Any]:
    row = {str(k): v for k, v in broker.items()}
    return {"version": compact.VERSION, "brokers": [row], "topics": []}


def _merged(old: BrokerRow | None, new: BrokerRow | None) -> BrokerRow:
    if old is None or new is None:
        row = old or new
        assert row is not None
        return row
    return replace(
        old,
        rack=new.rack or old.rack,
        update_domain=new.update_domain or old.update_domain,
        live=old.live and new.live,
        total_bytes=new.total_bytes or old.total_bytes,
        usable_bytes=new.usable_bytes if new.total_bytes else old.usable_bytes,
    )


def _source(path: Path) -> tuple[Source, KafkaState | None]:
    where = str(path)
    data = read_file(path, "the file")
    if data.lstrip()[:1] in (b"{", b"["):
        return _source_from_json(_json(data, where), path)
    try:
        text = data.decode()
    except UnicodeDecodeError:
        raise invalid("neither JSON nor text", where, hint=f"expected {FORMATS}") from None
    current = tool_formats.generated_json(text)
    if current is not None:
        return _source_from_json(_json(current.encode(), where), path)
    if is_describe_output(text):
        return tool_formats.read_describe(text, where), None
    raise invalid("unknown file format", where, hint=f"expected {FORMATS}")


def _json(data: bytes, where: str) -> Any:
    try:
        return parse_json(data, where, code="STATE_INVALID")
    except ValueError as e:
        raise invalid(f"the file is not JSON: {e}", where) from None


@contextmanager
def _gc_paused() -> Iterator[None]:
    """Pause garbage collection, which would dominate the time to parse millions of objects."""
    collecting = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        if collecting:
            gc.enable()


def _source_from_json(content: Any, path: Path) -> tuple[Source, KafkaState | None]:
    where = str(path)
    component = content.get("component") if isinstance(content, dict) else None
    if component == compact.COMPONENT:
        return compact.read_compact(content, where), None
    if component == "kafka":
        return source_from_file(content, path)
    if isinstance(content, dict) and "partitions" in content and component is None:
        return tool_formats.read_reassignment(content, where), None
    raise invalid("unknown JSON format", where, hint=f"expected {FORMATS}")


def _names(state: KafkaState) -> Mapping[str, int]:
    from bdops.components.kafka.facts.cluster import instance_names

    return {name: number for number, name in instance_names(state).items()}
