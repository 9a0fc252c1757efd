"""The versioned envelope of all JSON and YAML output, including errors. Long lists are streamed."""

from __future__ import annotations

import dataclasses
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, TextIO

from bdops.core.redaction import Verbatim, redact_data
from bdops.render.values import escape_unsafe, plain, redacted

VERSION = 1


def envelope(
    command: str, status: str, data: Mapping[str, Any], errors: Iterable[Mapping[str, Any]] = ()
) -> dict[str, Any]:
    """Return the envelope. Iterators in `data` are consumed only when it is written."""
    return {"bdops": VERSION, "command": command, "status": status, "data": data, "errors": list(errors)}


def write_envelope(content: Mapping[str, Any], output: str, stream: TextIO) -> None:
    """Write the envelope as `json` or `yaml`. The data is redacted before encoding, so the output always parses."""
    content = redact_data(content)
    if output == "yaml":
        from bdops.render.yaml_output import write_yaml

        write_yaml(content, stream)
        return
    for piece in _json_pieces(content):
        stream.write(Verbatim(piece))
    stream.write("\n")


def _json(value: Any) -> str:
    return escape_unsafe(redacted(value)[1])


def _json_pieces(value: Any, indent: int = 0) -> Iterator[str]:
    pad = "\n" + "  " * (indent + 1)
    if isinstance(value, Mapping):
        yield "{"
        for i, (key, item) in enumerate(value.items()):
            yield f"{',' if i else ''}{pad}{_json(str(key))}: "
            yield from _json_pieces(item, indent + 1)
        yield "\n" + "  " * indent + "}" if value else "}"
    elif isinstance(value, Iterator):
        yield "["
        first = True
        for item in value:
            yield f"{'' if first else ','}{pad}{_json(plain(item))}"
            first = False
        yield "]" if first else "\n" + "  " * indent + "]"
    elif isinstance(value, (list, tuple)):
        yield from _json_pieces(iter(value), indent)
    elif dataclasses.is_dataclass(value) and not isinstance(value, type):
        yield from _json_pieces(plain(value), indent)
    else:
        yield _json(plain(value))
