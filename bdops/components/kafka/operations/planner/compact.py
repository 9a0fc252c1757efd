"""The compact layout file, which stores columns per topic and scales to millions of replicas.

A topic is a few flat lists that orjson and numpy read without a Python object per partition. The manual describes the
format.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from typing import Any, BinaryIO

import numpy as np
import orjson
from numpy.typing import NDArray

from bdops.components.kafka.operations.planner.assembly import (
    MAX_WIDTH,
    NONE,
    BrokerRow,
    LogDirRow,
    Source,
    TopicColumns,
    invalid,
)
from bdops.placement.model import Layout
from bdops.user_files.reading import reject_newer_version

COMPONENT = "kafka-layout"
VERSION = 1

_TOP = {"component", "version", "cluster", "brokers", "log_dirs", "topics"}
_TOPIC = {
    "name",
    "numbers",
    "width",
    "replicas",
    "leaders",
    "size_bytes",
    "bytes_in",
    "dirs",
    "busy",
    "late",
    "min_in_sync",
}


def read_compact(content: Mapping[str, Any], where: str) -> Source:
    """Read a parsed compact file. Raises ConfigError (STATE_INVALID) with the path of the invalid value."""
    reader = _Reader(where)
    reject_newer_version(content.get("version"), VERSION, "the layout", where, code="STATE_INVALID")
    reader.keys(content, _TOP, "")
    if content.get("version") != VERSION:
        raise reader.error("version", f"expected {VERSION}, found {content.get('version')!r}")
    return Source(
        where=where,
        cluster=reader.text(content.get("cluster", ""), "cluster"),
        brokers=[_broker(b, f"brokers[{n}]", reader) for n, b in enumerate(reader.rows(content, "brokers"))],
        log_dirs=[
            _log_dir(d, f"log_dirs[{n}]", reader) for n, d in enumerate(reader.rows(content, "log_dirs", optional=True))
        ],
        topics=[_topic(t, f"topics[{n}]", reader) for n, t in enumerate(reader.rows(content, "topics"))],
    )


def write_compact(layout: Layout, file: BinaryIO, cordoned_dirs: Collection[int] = ()) -> None:
    """Stream a layout to a file, one topic per line. `cordoned_dirs` are indexes into `layout.data_dirs`."""
    brokers, dirs = layout.nodes, layout.data_dirs
    head = {
        "component": COMPONENT,
        "version": VERSION,
        "cluster": layout.cluster,
        "brokers": [broker_row(layout, n) for n in range(len(brokers))],
    }
    if dirs is not None:
        head["log_dirs"] = [
            {
                "broker": int(brokers.ids[dirs.node[n]]),
                "path": dirs.paths[n],
                "total_bytes": int(dirs.total_bytes[n]),
                "usable_bytes": int(dirs.usable_bytes[n]),
                "offline": bool(dirs.offline[n]),
                "volume": int(dirs.volume[n]) if dirs.volume[n] >= 0 else n,
            }
            | ({"cordoned": True} if n in cordoned_dirs else {})
            for n in range(len(dirs))
        ]
    file.write(orjson.dumps(head)[:-1] + b',"topics":[')
    for n, topic in enumerate(_topics(layout)):
        file.write((b",\n" if n else b"\n") + orjson.dumps(topic, option=orjson.OPT_SERIALIZE_NUMPY))
    file.write(b"\n]}\n")


def broker_row(layout: Layout, index: int) -> dict[str, Any]:
    """Return a broker's entry for a file, without unknown values."""
    b = layout.nodes
    row: dict[str, Any] = {"id": int(b.ids[index])}
    if b.zone[index] >= 0:
        row["rack"] = b.zones[b.zone[index]]
    if b.update_domain[index] >= 0:
        row["update_domain"] = b.update_domains[b.update_domain[index]]
    if not b.live[index]:
        row["live"] = False
    if b.total_bytes[index]:
        row |= {"total_bytes": int(b.total_bytes[index]), "usable_bytes": int(b.usable_bytes[index])}
    return row


def _topics(layout: Layout) -> Iterator[dict[str, Any]]:
    ids = np.append(layout.nodes.ids, np.int32(NONE))  # index -1 is none
    for n, name in enumerate(layout.groups):
        rows = slice(int(layout.first[n]), int(layout.first[n + 1]))
        factor = int((layout.copies[rows] >= 0).sum(axis=1).max(initial=1))
        numbers = layout.numbers[rows]
        topic: dict[str, Any] = {"name": name, "width": factor}
        if not (numbers == np.arange(len(numbers))).all():
            topic["numbers"] = np.ascontiguousarray(numbers)
        topic["replicas"] = ids[layout.copies[rows, :factor]].ravel()
        topic["leaders"] = ids[layout.leader[rows]]
        topic["size_bytes"] = np.ascontiguousarray(layout.size_bytes[rows])
        if layout.bytes_in is not None:
            topic["bytes_in"] = np.ascontiguousarray(layout.bytes_in[rows])
        if layout.dirs is not None:
            topic["dirs"] = layout.dirs[rows, :factor].ravel()
        if layout.busy is not None and layout.busy[rows].any():
            topic["busy"] = numbers[layout.busy[rows]]
        if layout.late is not None and layout.late[rows].any():
            topic["late"] = layout.late[rows, :factor].ravel()
        if layout.min_in_sync is not None and layout.min_in_sync[n]:
            topic["min_in_sync"] = int(layout.min_in_sync[n])
        yield topic


class _Reader:
    """Validates JSON values, and raises errors with the file and path."""

    def __init__(self, where: str) -> None:
        self.where = where

    def error(self, path: str, problem: str) -> Exception:
        return invalid(f"at {path or 'the top'}: {problem}", self.where, hint="the format is in docs/moves.md")

    def keys(self, value: Any, known: set[str], path: str) -> None:
        if not isinstance(value, dict):
            raise self.error(path, f"expected an object, found {_kind(value)}")
        if unknown := sorted(set(value) - known):
            raise self.error(path, f"unknown key {unknown[0]!r}; known are {', '.join(sorted(known))}")

    def rows(self, content: Mapping[str, Any], key: str, *, optional: bool = False) -> list[Any]:
        value = content.get(key)
        if value is None and optional:
            return []
        if not isinstance(value, list):
            raise self.error(key, f"expected a list, found {_kind(value)}")
        return value

    def text(self, value: Any, path: str) -> str:
        if not isinstance(value, str):
            raise self.error(path, f"expected text, found {_kind(value)}")
        return value

    def integer(self, value: Any, path: str, limit: int = 2**62) -> int:
        if not isinstance(value, int) or isinstance(value, bool) or not 0 <= value <= limit:
            raise self.error(path, f"expected a whole number from 0 to {limit}, found {str(value)[:40]}")
        return value

    def flag(self, value: Any, path: str) -> bool:
        if not isinstance(value, bool):
            raise self.error(path, f"expected true or false, found {_kind(value)}")
        return value

    def column(self, value: Any, path: str, dtype: Any, length: int | None = None) -> NDArray[Any]:
        """Validate a flat list of numbers. An integer column must not contain floats."""
        if not isinstance(value, list):
            raise self.error(path, f"expected a list of numbers, found {_kind(value)}")
        if length is not None and len(value) != length:
            raise self.error(path, f"expected {length} values, found {len(value)}")
        if not value:
            return np.zeros(0, dtype)
        try:
            array = np.array(value)
        except (ValueError, OverflowError, TypeError):
            array = np.array(value, dtype=object)
        kinds = "if" if dtype is np.float64 else "i"
        if array.ndim != 1 or array.dtype.kind not in kinds:
            n, bad = next(((n, v) for n, v in enumerate(value) if not _fits(v, dtype)), (0, value[0]))
            wanted = "a number" if dtype is np.float64 else "a whole number of 64 bits"
            raise self.error(f"{path}[{n}]", f"expected {wanted}, found {str(bad)[:40]}")
        return array.astype(dtype, copy=False)


def _fits(value: Any, dtype: Any) -> bool:
    if isinstance(value, bool):
        return False
    if dtype is np.float64:
        return isinstance(value, (int, float))
    return isinstance(value, int) and abs(value) < 2**63


def _kind(value: Any) -> str:
    names = {dict: "an object", list: "a list", str: "text", bool: "true or false", type(None): "nothing"}
    return names.get(type(value), "a number")


def _broker(value: Any, path: str, reader: _Reader) -> BrokerRow:
    reader.keys(value, {"id", "rack", "update_domain", "live", "total_bytes", "usable_bytes"}, path)
    return BrokerRow(
        id=reader.integer(value.get("id"), f"{path}.id", 2**31 - 1),
        rack=None if value.get("rack") is None else reader.text(value["rack"], f"{path}.rack"),
        update_domain=(
            None if value.get("update_domain") is None else reader.text(value["update_domain"], f"{path}.update_domain")
        ),
        live=reader.flag(value.get("live", True), f"{path}.live"),
        total_bytes=reader.integer(value.get("total_bytes", 0), f"{path}.total_bytes"),
        usable_bytes=reader.integer(value.get("usable_bytes", 0), f"{path}.usable_bytes"),
    )


def _log_dir(value: Any, path: str, reader: _Reader) -> LogDirRow:
    reader.keys(value, {"broker", "path", "total_bytes", "usable_bytes", "offline", "volume", "cordoned"}, path)
    return LogDirRow(
        broker=reader.integer(value.get("broker"), f"{path}.broker", 2**31 - 1),
        path=reader.text(value.get("path"), f"{path}.path"),
        total_bytes=reader.integer(value.get("total_bytes", 0), f"{path}.total_bytes"),
        usable_bytes=reader.integer(value.get("usable_bytes", 0), f"{path}.usable_bytes"),
        offline=reader.flag(value.get("offline", False), f"{path}.offline"),
        volume=None if value.get("volume") is None else reader.integer(value["volume"], f"{path}.volume"),
        cordoned=reader.flag(value.get("cordoned", False), f"{path}.cordoned"),
    )


def _topic(value: Any, path: str, reader: _Reader) -> TopicColumns:
    reader.keys(value, _TOPIC, path)
    name = reader.text(value.get("name"), f"{path}.name")
    here = f"{path} ({name})"
    width = reader.integer(value.get("width"), f"{here}.width", MAX_WIDTH)
    if not width:
        raise reader.error(f"{here}.width", "a partition has at least one replica")
    sizes = reader.column(value.get("size_bytes"), f"{here}.size_bytes", np.int64)
    rows = len(sizes)
    numbers = np.arange(rows, dtype=np.int64)
    if value.get("numbers") is not None:
        numbers = reader.column(value["numbers"], f"{here}.numbers", np.int64, rows)
    rates = dirs = busy = late = None
    if value.get("bytes_in") is not None:
        rates = reader.column(value["bytes_in"], f"{here}.bytes_in", np.float64, rows)
    if value.get("dirs") is not None:
        dirs = reader.column(value["dirs"], f"{here}.dirs", np.int64, rows * width).reshape(rows, width)
    if value.get("busy") is not None:
        moving = reader.column(value["busy"], f"{here}.busy", np.int64)
        if len(unknown := np.setdiff1d(moving, numbers)):
            raise reader.error(f"{here}.busy", f"there is no partition {unknown[0]}")
        busy = np.isin(numbers, moving)
    if value.get("late") is not None:
        late = reader.column(value["late"], f"{here}.late", np.int64, rows * width).reshape(rows, width)
        if not np.isin(late, (0, 1, 2)).all():
            raise reader.error(f"{here}.late", "a replica is in sync (0), not in sync (1) or offline (2)")
    return TopicColumns(
        name=name,
        numbers=numbers,
        replicas=reader.column(value.get("replicas"), f"{here}.replicas", np.int64, rows * width).reshape(rows, width),
        leaders=reader.column(value.get("leaders"), f"{here}.leaders", np.int64, rows),
        size_bytes=sizes,
        bytes_in=rates,
        dirs=dirs,
        busy=busy,
        late=late,
        min_in_sync=reader.integer(value.get("min_in_sync", 0), f"{here}.min_in_sync", 2**31 - 1),
    )
