"""The index list, the index metrics, and the lines about what a plan keeps."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from bdops.components.es.operations.retention.selection import (
    NONE,
    NOT_KNOWN,
    OUTDATED,
    WITHIN,
    DatedIndex,
    protection,
    usage,
)
from bdops.components.es.state import EsState
from bdops.core.report import Column, Report, Series, Table
from bdops.core.units import format_list, format_size, plural

_COLUMNS = (
    Column("index"),
    Column("colour"),
    Column("size_bytes", "size", "bytes"),
    Column("documents", wide=True),
    Column("age_s", "age", "s"),
    Column("snapshot"),
    Column("kept", "kept as"),
)
_COLOURS = {"green": 0, "yellow": 1, "red": 2}


def index_list(state: EsState, indices: Sequence[DatedIndex]) -> Report:
    """Report each index's health, size, age and snapshot, and what protects it from patterns."""
    used = usage(state)
    rows = []
    for index in indices:
        measured = used.get(index.facts.name)
        rows.append(
            {
                "index": index.facts.name,
                "colour": (measured.colour if measured else None) if index.facts.open else "closed",
                "size_bytes": index.size_bytes,
                "documents": measured.documents if measured else None,
                "age_s": max(0, round((state.taken_at - index.dated_at).total_seconds())) if index.dated_at else None,
                "snapshot": index.snapshot,
                "kept": protection(index.facts, named=False),
            }
        )
    return Report(
        summary=describe_total(indices), tables=(Table(name="indices", columns=_COLUMNS, rows=rows, empty=""),)
    )


def describe_total(indices: Sequence[DatedIndex]) -> str:
    """Return a text such as `3 indices, 1.5 GiB with replicas`."""
    unknown = sum(index.size_bytes is None for index in indices)
    size = format_size(sum(index.size_bytes or 0 for index in indices))
    more = f" (the size of {unknown} is unknown)" if unknown else ""
    return f"{plural(len(indices), 'index', 'indices')}, {size} with replicas{more}"


def describe_kept(kept: Mapping[str, Sequence[str]]) -> Iterator[str]:
    """Yield one line for each reason why indices are kept."""
    for why, names in kept.items():
        yield f"kept, {why}: " + (plural(len(names), "index", "indices") if why == WITHIN else format_list(names, 4))


def describe_unsaved(selected: Sequence[DatedIndex]) -> Iterator[str]:
    """Yield lines about the indices that no snapshot is known to hold."""
    kinds = {
        NONE: "in no good snapshot",
        NOT_KNOWN: "unknown whether in a snapshot",
        OUTDATED: "possibly written after the newest snapshot",
    }
    for kind, text in kinds.items():
        if names := [index.facts.name for index in selected if index.snapshot == kind]:
            yield f"{text}: {format_list(names)}"


def gauges(state: EsState, names: Sequence[str]) -> tuple[Series, ...]:
    """Return the health, size and documents of these indices. An unknown value is omitted, not 0."""
    used, is_open = usage(state), {i.name: i.open for i in state.indices or ()}
    known = {name: used[name] for name in names if name in used}

    def gauge(name: str, about: str, values: Mapping[str, int | None]) -> Series:
        samples: dict[tuple[str, ...], float] = {(state.cluster, i): v for i, v in values.items() if v is not None}
        return Series(f"bdops_es_index_{name}", about, ("cluster", "index"), samples)

    read_at: dict[tuple[str, ...], float] = {(state.cluster,): state.taken_at.timestamp()}
    return (
        gauge("status", "0 green, 1 yellow, 2 red", {n: _COLOURS[u.colour] for n, u in known.items()}),
        gauge("open", "1 open, 0 closed", {n: int(is_open[n]) for n in names}),
        gauge("size_bytes", "On disk, with replicas", {n: u.size_bytes for n, u in known.items()}),
        gauge("documents", "In the primaries, nested ones too", {n: u.documents for n, u in known.items()}),
        Series("bdops_es_index_last_run_timestamp_seconds", "When the indices were read", ("cluster",), read_at),
    )
