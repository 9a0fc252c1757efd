"""The envelope as YAML, streamed through libyaml's emitter.

`yaml.dump` builds a node for every value in Python, which costs several times as much as the command itself.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping
from functools import lru_cache
from itertools import chain
from typing import Any, TextIO

import yaml

from bdops.core.redaction import Verbatim
from bdops.render.values import UNSAFE_CHARACTERS, escape_unsafe, plain, redacted

_DUMPER = getattr(yaml, "CSafeDumper", yaml.SafeDumper)
_MAPPING_START, _MAPPING_END = yaml.MappingStartEvent(None, None, True), yaml.MappingEndEvent()
_SEQUENCE_START, _SEQUENCE_END = yaml.SequenceStartEvent(None, None, True), yaml.SequenceEndEvent()
_STRING_TAG = "tag:yaml.org,2002:str"
_resolver, _representer = yaml.resolver.Resolver(), yaml.representer.SafeRepresenter()


class _EscapingStream:
    """Escapes the direction marks that the emitter takes for printable. The data are redacted already."""

    encoding = "utf-8"
    """libyaml writes bytes to a stream without this attribute."""

    def __init__(self, stream: TextIO) -> None:
        self._stream = stream

    def write(self, text: str) -> None:
        self._stream.write(Verbatim(escape_unsafe(text)))


def write_yaml(content: Mapping[str, Any], stream: TextIO) -> None:
    """Write one document. Iterators in `content` are redacted and written item by item."""
    start = [yaml.StreamStartEvent(), yaml.DocumentStartEvent(explicit=False)]
    end = [yaml.DocumentEndEvent(explicit=False), yaml.StreamEndEvent()]
    events = chain(start, chain.from_iterable(_event_batches(content)), end)
    yaml.emit(events, _EscapingStream(stream), Dumper=_DUMPER, allow_unicode=True)


def _event_batches(value: Any) -> Iterator[list[yaml.Event]]:
    if isinstance(value, Mapping):
        yield [_MAPPING_START]
        for key, item in value.items():
            yield _events(str(key))
            yield from _event_batches(item)
        yield [_MAPPING_END]
    elif isinstance(value, (Iterator, list, tuple)):
        yield [_SEQUENCE_START]
        yield from map(_events, value)
        yield [_SEQUENCE_END]
    else:
        yield _events(value)


def _events(value: Any) -> list[yaml.Event]:
    return _flatten([redacted(plain(value))[0]], [])


def _flatten(values: Iterable[Any], events: list[yaml.Event]) -> list[yaml.Event]:
    """Append the events of these plain values to `events`, and return it."""
    for value in values:
        if type(value) is dict:
            events.append(_MAPPING_START)
            _flatten(chain.from_iterable(value.items()), events).append(_MAPPING_END)
        elif type(value) is list:
            events.append(_SEQUENCE_START)
            _flatten(value, events).append(_SEQUENCE_END)
        else:
            events.append(_scalar(value))
    return events


@lru_cache(maxsize=4096, typed=True)
def _scalar(value: str | float | None) -> yaml.ScalarEvent:
    if isinstance(value, str):
        return _string(str.__str__(value))
    text = _representer.represent_float(float(value)).value if isinstance(value, float) else json.dumps(value)
    return yaml.ScalarEvent(None, None, (True, False), text)


def _string(text: str) -> yaml.ScalarEvent:
    """A string is quoted if it would be read as another type, such as `no` or `3.10`."""
    if UNSAFE_CHARACTERS.search(text):
        # YAML cannot express a lone surrogate, so its escape sequence is written as text.
        return yaml.ScalarEvent(None, None, (False, True), text.encode(errors="backslashreplace").decode(), style='"')
    may_be_plain = _resolver.resolve(yaml.ScalarNode, text, (True, False)) == _STRING_TAG
    return yaml.ScalarEvent(None, None, (may_be_plain, True), text)
