"""Changes some keys of a configuration file, and leaves every other byte as it is."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from xml.sax.saxutils import escape

import yaml

from bdops.plugin.server_settings import FileFormat
from bdops.server_settings.formats import compose_yaml, parse_settings, yaml_leaves

Changes = Mapping[str, str | None]
"""New values by key. None removes the key."""

_PROPERTY_LINE = re.compile(r"([ \t\f]*[#!][^\r\n]*|(?:\\\r\n|\\[\s\S]?|[^\r\n\\])*)(?:\r\n|\r|\n|\Z)")
_PROPERTY_KEY = re.compile(r"[ \t\f]*(?:\\.|[^\s=:\\])*(?P<separator>[ \t\f]*[=:]?[ \t\f]*)")
_PLAIN_YAML = re.compile(r"(?!(?i:null)$)-?[\w/][\w./*%+-]*", re.ASCII)
_XML_COMMENT = re.compile(r"<!--.*?-->", re.DOTALL)
_XML_PROPERTY = re.compile(r"<property\s*>.*?</property\s*>", re.DOTALL)
_XML_VALUE = re.compile(r"<value\s*/>|<value\s*>.*?</value\s*>", re.DOTALL)


@dataclass(frozen=True, slots=True, order=True)
class Edit:
    """Replaces the characters from `start` to `end`. `text` has only new content, and so none of the file's secrets."""

    start: int
    end: int
    text: str


def plan_edits(file_format: FileFormat, text: str, changes: Changes) -> list[Edit]:
    """Return the edits in order. Raises ValueError unless the result parses, and differs in exactly these keys."""
    before = parse_settings(file_format, text)
    changes = {key: value for key, value in changes.items() if before.get(key) != value}
    editor = {"properties": _edit_properties, "yaml": _edit_yaml, "xml": _edit_xml}[file_format]
    edits = sorted(editor(text, changes))
    try:
        after = parse_settings(file_format, apply_edits(text, edits))
    except ValueError:
        after = None
    if after != {key: value for key, value in {**before, **changes}.items() if value is not None}:
        raise ValueError("bdops cannot change these keys without changing others, because of the way they are written")
    return edits


def apply_edits(text: str, edits: Iterable[Edit]) -> str:
    pieces, done = [], 0
    for edit in edits:
        pieces += [text[done : edit.start], edit.text]
        done = edit.end
    return "".join((*pieces, text[done:]))


def _newline(text: str) -> str:
    return "\r\n" if "\r\n" in text else "\n"


def _insertion(text: str, at: int, lines: Iterable[str]) -> Iterator[Edit]:
    """Insert lines at a position, after a line break if there is none."""
    newline = _newline(text)
    if added := "".join(line + newline for line in lines):
        yield Edit(at, at, added if text[at - 1 : at] in ("", "\n") else newline + added)


def _removal(text: str, start: int, end: int) -> Edit:
    """Remove a span, and its lines if they hold nothing else."""
    line_start = text.rfind("\n", 0, start) + 1
    rest = re.compile(r"[ \t]*(?:\r?\n|\Z)").match(text, end)
    return Edit(line_start, rest.end(), "") if rest and not text[line_start:start].strip() else Edit(start, end, "")


def _new_values(changes: Changes, present: set[str]) -> list[tuple[str, str]]:
    return [(key, value) for key, value in changes.items() if value is not None and key not in present]


def _edit_properties(text: str, changes: Changes) -> Iterator[Edit]:
    present = set()
    for line in _PROPERTY_LINE.finditer(text):
        key = next(iter(parse_settings("properties", line[1])), None)
        head = _PROPERTY_KEY.match(text, line.start())
        if key not in changes or key is None or head is None:
            continue
        present.add(key)
        if (value := changes[key]) is None:
            yield Edit(*line.span(), "")
        else:
            yield Edit(head.end(), line.end(1), ("" if head["separator"] else "=") + _property_text(value))
    yield from _insertion(text, len(text), (f"{k}={_property_text(v)}" for k, v in _new_values(changes, present)))


def _property_text(value: str) -> str:
    """Java reads properties as ISO 8859-1, with the same escapes as JSON."""
    return "".join(char if char == '"' else json.dumps(char)[1:-1] for char in value)


def _edit_yaml(text: str, changes: Changes) -> Iterator[Edit]:
    """Change a key where it is, nested or flat. A new key is added flat, which Elasticsearch accepts beside both."""
    root = compose_yaml(text)
    present = {key for key, _, _ in yaml_leaves(root)}
    if root:
        yield from _edit_mapping(text, root, "", changes)
    indent = " " * root.start_mark.column if root else ""
    yield from _insertion(text, len(text), (f"{indent}{k}: {_yaml_text(v)}" for k, v in _new_values(changes, present)))


def _edit_mapping(text: str, mapping: yaml.MappingNode, prefix: str, changes: Changes) -> Iterator[Edit]:
    for name, node in mapping.value:
        key = prefix + name.value
        is_mapping = isinstance(node, yaml.MappingNode)
        keys = [f"{key}.{inner}" for inner, _, _ in yaml_leaves(node)] if is_mapping else [key]
        # A parent without children would be a null setting, which keeps the server from starting.
        if keys and all(changes.get(inner, "") is None for inner in keys):
            yield _removal(text, name.start_mark.index, _yaml_end(text, node))
        elif is_mapping:
            yield from _edit_mapping(text, node, f"{key}.", changes)
        elif (value := changes.get(key)) is not None:
            items = ", ".join(_yaml_text(item) for item in value.split(",") if item)
            written = f"[{items}]" if isinstance(node, yaml.SequenceNode) else _yaml_text(value)
            yield Edit(name.end_mark.index, _yaml_end(text, node), f": {written}")


def _yaml_end(text: str, node: yaml.Node) -> int:
    """Return where a value's own text ends. The mark of a block also covers the comments that follow it."""
    while isinstance(node, yaml.CollectionNode) and not node.flow_style:
        node = node.value[-1][1] if isinstance(node, yaml.MappingNode) else node.value[-1]
    return len(text[: node.end_mark.index].rstrip())


def _yaml_text(value: str) -> str:
    return value if _PLAIN_YAML.fullmatch(value) else json.dumps(value)


def _edit_xml(text: str, changes: Changes) -> Iterator[Edit]:
    code = _XML_COMMENT.sub(lambda comment: " " * len(comment[0]), text)
    present, indent = set(), "  "
    for element in _XML_PROPERTY.finditer(code):
        before = code[code.rfind("\n", 0, element.start()) + 1 : element.start()]
        indent = before if before.isspace() else indent
        name = re.search(r"<name\s*>\s*(.*?)\s*</name", element[0], re.DOTALL)
        if name is None or name[1] not in changes:
            continue
        if (value := changes[name[1]]) is None:
            yield _removal(text, *element.span())
        elif old := _XML_VALUE.search(code, *element.span()):
            present.add(name[1])
            yield Edit(*old.span(), _xml_element("value", value))
    lines = (
        indent + line
        for key, value in _new_values(changes, present)
        for line in (
            "<property>",
            indent + _xml_element("name", key),
            indent + _xml_element("value", value),
            "</property>",
        )
    )
    yield from _insertion(text, max(0, code.rfind("</configuration")), lines)


def _xml_element(tag: str, content: str) -> str:
    return f"<{tag}>{escape(content).encode('ascii', 'xmlcharrefreplace').decode()}</{tag}>"
