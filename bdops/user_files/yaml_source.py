"""Parses YAML into plain data with line numbers.

Scalars follow the YAML 1.2 core schema: `yes`, `no`, `on`, `off`, `22:30` and `0755` are strings, so a rack can be
named `no`. Keys are always strings. The parser works on PyYAML's event stream, so that nesting, aliases and duplicate
keys are checked before anything is expanded.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml

from bdops.errors import ConfigError
from bdops.user_files.reading import MAX_TEXT_BYTES, read_utf_8
from bdops.user_files.yaml_data import Origin, YamlList, YamlMap, path_text

MAX_DEPTH = 40
MAX_NODES = 2_000_000
"""The node limit, counting every alias as if it were written out. This stops alias bombs."""

_LOADER = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
_CORE = "tag:yaml.org,2002:"
_INT = re.compile(r"[-+]?(0|[1-9][0-9]{0,17})")
_HEX = re.compile(r"0x[0-9a-fA-F]{1,16}|0o[0-7]{1,20}")
# As in PyYAML, a float needs a point, because a host may be named `7e3`.
_FLOAT = re.compile(r"[-+]?([0-9]+\.[0-9]*|\.[0-9]+)([eE][-+][0-9]{1,3})?")
_WORDS: dict[str, Any] = {
    "": None, "~": None, "null": None, "Null": None, "NULL": None,
    "true": True, "True": True, "TRUE": True, "false": False, "False": False, "FALSE": False,
}  # fmt: skip


def read_text(path: Path, what: str = "the inventory file", max_bytes: int = MAX_TEXT_BYTES) -> str:
    """Read a YAML file. Raises ConfigError if it cannot be read, is too large or is not UTF-8."""
    return read_utf_8(path, what, max_bytes, code="INVENTORY_INVALID")


@dataclass(frozen=True, slots=True)
class Dialect:
    """Parser options: extra scalar `words`, handlers for `tags`, and the node limit."""

    words: Mapping[str, Any] = field(default_factory=dict)
    tags: Mapping[str, Callable[[str], Any]] = field(default_factory=dict)
    max_nodes: int = MAX_NODES
    exact_numbers: bool = False
    """A number that would be written differently, such as 1.10 or 0x1F, stays text."""


def parse_yaml(text: str, file: str, problems: list[ConfigError], dialect: Dialect | None = None) -> Any:
    """Parse one YAML document. An empty one gives None.

    Duplicate keys are added to `problems`, and the first one is kept. Raises ConfigError with file and line for invalid
    YAML, several documents, or input that is too deep or too large.
    """
    try:
        return _Builder(text, file, problems, dialect or Dialect()).document()
    except yaml.MarkedYAMLError as e:
        mark = e.problem_mark or e.context_mark
        line = mark.line + 1 if mark else 1
        raise _syntax_error(e, text, file, line) from None
    except yaml.reader.ReaderError as e:
        line = text.count("\n", 0, e.position) + 1
        raise _error("not YAML: the text has a control character that YAML does not allow", f"{file}:{line}") from None
    except yaml.YAMLError as e:
        raise _error(f"not YAML: {e}", f"{file}:1") from None


def _syntax_error(error: yaml.MarkedYAMLError, text: str, file: str, line: int) -> ConfigError:
    lines = text.split("\n")
    source = lines[line - 1] if line <= len(lines) else ""
    if "\t" in source[: len(source) - len(source.lstrip())]:
        return _error("not YAML: a tab is used for indentation", f"{file}:{line}", hint="indent with spaces")
    parts = [part for part in (error.context, error.problem) if part]
    hint = "check the indentation, the colons, and that every quote and bracket is closed"
    return _error(f"not YAML: {', '.join(parts)}", f"{file}:{line}", hint=hint)


def _error(message: str, where: str, hint: str | None = None) -> ConfigError:
    return ConfigError(message, where=where, hint=hint, code="INVENTORY_INVALID")


class _Builder:
    """Builds the data from the events, counting depth and (expanded) nodes as it goes."""

    def __init__(self, text: str, file: str, problems: list[ConfigError], dialect: Dialect) -> None:
        self._events: Iterator[Any] = yaml.parse(text, Loader=_LOADER)
        self._file = file
        self._problems = problems
        self._dialect = dialect
        self._anchors: dict[str, tuple[Any, int]] = {}
        self._nodes = 0
        self._path: list[str] = []

    def document(self) -> Any:
        data, seen = None, False
        for event in self._events:
            if isinstance(event, yaml.DocumentStartEvent):
                if seen:
                    raise self._fail("a second YAML document begins here: one file holds one document", event)
                seen = True
                data, _, _ = self._node(next(self._events), 0)
        return data

    def _node(self, event: Any, depth: int) -> tuple[Any, str, int]:
        """Return a node's value, its text if it is a scalar, and its expanded size in nodes."""
        if depth > MAX_DEPTH:
            raise self._fail(f"nested deeper than {MAX_DEPTH} levels", event)
        data: Any
        if isinstance(event, yaml.AliasEvent):
            if event.anchor not in self._anchors:
                raise self._fail(f"the alias *{event.anchor} has no anchor before it", event)
            data, weight = self._anchors[event.anchor]
            self._count(weight, event)
            return data, "", weight
        before = self._nodes
        self._count(1, event)
        text = ""
        if isinstance(event, yaml.ScalarEvent):
            text = event.value
            data = self._scalar(event)
        elif isinstance(event, yaml.SequenceStartEvent):
            self._check_tag(event, "seq")
            data = self._list(event, depth)
        else:
            self._check_tag(event, "map")
            data = self._map(event, depth)
        weight = self._nodes - before
        if event.anchor:
            self._anchors[event.anchor] = (data, weight)
        return data, text, weight

    def _list(self, start: Any, depth: int) -> YamlList:
        items = YamlList(self._origin(start))
        while not isinstance(event := next(self._events), yaml.SequenceEndEvent):
            items.lines.append(_line(event))
            items.append(self._node(event, depth + 1)[0])
        return items

    def _map(self, start: Any, depth: int) -> YamlMap:
        mapping = YamlMap(self._origin(start))
        merged: list[YamlMap] = []
        while not isinstance(event := next(self._events), yaml.MappingEndEvent):
            if not isinstance(event, yaml.ScalarEvent):
                raise self._fail("a key must be plain text, not a mapping, a list or an alias", event)
            key, line = self._node(event, depth + 1)[1], _line(event)
            self._path.append(key)
            value = self._node(next(self._events), depth + 1)[0]
            self._path.pop()
            if key == "<<" and event.implicit[0]:
                merged += self._merge_sources(value, event)
            elif key in mapping:
                path = path_text([*self._path, key])
                self._problems.append(
                    _error(
                        f"{path}: the key is there twice; it was first given in line {mapping.lines[key]}",
                        f"{self._file}:{line}",
                        hint="keep one of them",
                    )
                )
            else:
                mapping[key] = value
                mapping.lines[key] = line
        for source in merged:
            for key, value in source.items():
                if key not in mapping:
                    mapping[key] = value
                    mapping.lines[key] = source.lines[key]
        return mapping

    def _merge_sources(self, value: Any, event: Any) -> list[YamlMap]:
        sources = value if isinstance(value, YamlList) else [value]
        if not all(isinstance(source, YamlMap) for source in sources):
            raise self._fail("<< wants a mapping, or a list of mappings", event)
        return list(sources)

    def _scalar(self, event: Any) -> Any:
        text: str = event.value
        tag = event.tag
        if tag in self._dialect.tags:
            return self._dialect.tags[tag](text)
        if tag and tag != "!":
            kind = tag.removeprefix(_CORE)
            if not tag.startswith(_CORE) or kind not in ("str", "int", "float", "bool", "null"):
                raise self._fail(f"the tag {_tag_name(tag)} is not known here", event)
            value = text if kind == "str" else _plain_scalar(text)
            if kind == "float" and isinstance(value, int):
                value = float(value)
            wanted = {"str": str, "int": int, "float": float, "bool": bool, "null": type(None)}[kind]
            if type(value) is not wanted:
                raise self._fail(f"the value is not a {kind} as its tag says", event)
            return value
        if not event.implicit[0]:
            return text
        value = self._dialect.words[text] if text in self._dialect.words else _plain_scalar(text)
        return text if self._dialect.exact_numbers and type(value) in (int, float) and str(value) != text else value

    def _check_tag(self, event: Any, kind: str) -> None:
        if event.tag and event.tag not in ("!", _CORE + kind):
            raise self._fail(f"the tag {_tag_name(event.tag)} is not known here", event)

    def _count(self, weight: int, event: Any) -> None:
        self._nodes += weight
        if self._nodes > (most := self._dialect.max_nodes):
            raise self._fail(f"the file expands to more than {most} values, written out or through its aliases", event)

    def _origin(self, event: Any) -> Origin:
        return Origin(self._file, _line(event))

    def _fail(self, message: str, event: Any) -> ConfigError:
        return _error(message, str(self._origin(event)))


def _line(event: Any) -> int:
    line: int = event.start_mark.line
    return line + 1


def _tag_name(tag: str) -> str:
    return "!!" + tag.removeprefix(_CORE) if tag.startswith(_CORE) else tag


def _plain_scalar(text: str) -> Any:
    if text in _WORDS:
        return _WORDS[text]
    if _INT.fullmatch(text):
        return int(text)
    if _HEX.fullmatch(text):
        return int(text, 0)
    if _FLOAT.fullmatch(text):
        return float(text)
    return text
