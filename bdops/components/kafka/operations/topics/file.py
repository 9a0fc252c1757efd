"""Parse and write the topics file. `operations.access.file` has its sections `acls` and `quotas`.

topics:
  orders: {partitions: 12, replicas: 3, settings: {retention.ms: 7d, segment.ms: default}}
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal, InvalidOperation
from difflib import get_close_matches
from typing import Any

import yaml

from bdops.components.kafka.snapshots.restore import TEMPORARY
from bdops.core.units import parse_age, parse_duration, parse_size
from bdops.errors import ConfigError, ConfigErrors
from bdops.inventory.problems import spelling_hint
from bdops.user_files.reading import reject_newer_version

VERSION = 1
DEFAULT = "default"
"""The value that removes a topic's own setting, so that it follows the broker default."""

_SECTIONS = ("topics", "acls", "quotas")
_KEYS = ("partitions", "replicas", "settings")
_NAME = re.compile(r"(?!\.\.?$)[a-zA-Z0-9._-]{1,249}")
"""The rule of Kafka's Topic.validate."""
_INTEGER = re.compile(r"-?\d+")
_UNITS = {"ms": {"d": 86_400_000, "h": 3_600_000}, "bytes": {"GiB": 2**30, "MiB": 2**20}}
"""The units for writing values, by the last word of their key."""
_EXAMPLE = "Run `bdops kafka topics export` for an example."

Where = Callable[[Sequence[str | int]], str]
"""Returns the file and line for a path of keys."""


@dataclass(frozen=True, slots=True, kw_only=True)
class TopicSpec:
    """A topic in the file. A `replicas` of None uses the broker default, and a setting of None is removed."""

    partitions: int
    replicas: int | None = None
    settings: Mapping[str, str | None] = field(default_factory=dict)
    where: str = ""


def is_internal(topic: str) -> bool:
    """Return whether a topic belongs to Kafka or its provider, such as __consumer_offsets or __amazon_msk_canary."""
    return topic.startswith("__")


def parse_topics_file(data: Any, where: Where) -> dict[str, TopicSpec]:
    """Validate a file's data and convert its values to Kafka's units. Raises ConfigErrors with all problems."""
    if isinstance(data, dict) and "version" in data:
        reject_newer_version(data["version"], VERSION, "the topics file", where(("version",)), code="TOPICS_INVALID")
        data = {key: value for key, value in data.items() if (key, value) != ("version", VERSION)}
    if not isinstance(data, dict) or not data:
        raise invalid("the file must have the key `topics`, `acls` or `quotas`", where(()), _EXAMPLE)
    if unknown := [key for key in data if key not in _SECTIONS]:
        raise invalid(f"unknown key {unknown[0]}", where(unknown[:1]), spelling_hint(unknown[0], _SECTIONS, "keys"))
    if not isinstance(topics := data.get("topics", {}), dict):
        raise invalid("`topics` must have the topics by name", where(("topics",)), _EXAMPLE)
    problems = [
        invalid(f"{name}: {message}", where(("topics", name, *path)), hint)
        for name, body in topics.items()
        for path, message, hint in _problems(name, body)
    ]
    if problems:
        raise ConfigErrors(problems)
    return {
        name: TopicSpec(
            partitions=body["partitions"],
            replicas=body.get("replicas"),
            settings={key: parse_value(key, value) for key, value in (body.get("settings") or {}).items()},
            where=where(("topics", name)),
        )
        for name, body in topics.items()
    }


def invalid(message: str, where: str, hint: str | None = None) -> ConfigError:
    return ConfigError(message, where=where, hint=hint, code="TOPICS_INVALID")


def _problems(name: str, body: Any) -> Iterator[tuple[tuple[str, ...], str, str | None]]:
    """Yield the path, message and hint of each problem in a topic's entry."""
    if not _NAME.fullmatch(name):
        yield (), "invalid topic name", "Use at most 249 letters, digits, '.', '_' and '-'."
    if is_internal(name):
        yield (), "this is an internal topic", "Remove it from the file."
    if not isinstance(body, dict):
        yield (), "needs `partitions`", "To delete a topic, use `--delete NAME`."
        return
    for key in (k for k in body if k not in _KEYS):
        near = get_close_matches(key, _KEYS, n=1)
        yield (key,), f"unknown key {key}", f"did you mean {near[0]}?" if near else f"the keys: {', '.join(_KEYS)}"
    for key, limit in (("partitions", 100_000), ("replicas", 100)):
        value = body.get(key)
        if (key == "partitions" or key in body) and (type(value) is not int or not 0 < value <= limit):
            yield (key,), f"{key} must be a number from 1 to {limit}", None
    settings = body.get("settings") or {}
    if not isinstance(settings, dict):
        yield ("settings",), "settings must be keys with values", "settings: {retention.ms: 7d}"
        return
    for key, value in settings.items():
        try:
            parse_value(key, value)
        except ValueError as e:
            yield ("settings", key), f"{key}: {e}", None


def parse_value(key: str, value: Any) -> str | None:
    """Convert a value to Kafka's form, or to None for DEFAULT. Raises ValueError."""
    if key in TEMPORARY:
        raise ValueError("a throttle belongs to a reassignment, not in this file")
    if value is None or isinstance(value, dict):
        raise ValueError(f"needs a value; use `{DEFAULT}` to remove the topic's own setting")
    if isinstance(value, list):
        return ",".join(map(str, value))
    text = str(value).lower() if isinstance(value, bool) else str(value)
    if text == DEFAULT:
        return None
    unit = key.rpartition(".")[2]
    if unit not in _UNITS or _INTEGER.fullmatch(text):
        return text
    if unit == "bytes":
        return str(parse_size(text))
    return str(round((parse_age if "retention" in key else parse_duration)(text) * 1000))


def same_value(first: str | None, other: str | None) -> bool:
    """Return whether two values are equivalent. Brokers normalize them: `1.0` for `1`, and `a,b` for `a, b`."""
    if first is None or other is None or first == other:
        return first == other
    try:
        return Decimal(first) == Decimal(other)
    except InvalidOperation:
        return _list_items(first) == _list_items(other)


def _list_items(value: str) -> list[str]:
    words = [w.lower() if w.lower() in ("true", "false") else w for w in map(str.strip, value.split(","))]
    # The order of cleanup policies is irrelevant.
    return sorted(words) if set(words) == {"compact", "delete"} else words


def format_value(key: str, value: str) -> str:
    """Format a value exactly, in a readable unit: `7d` for retention.ms 604800000."""
    if _INTEGER.fullmatch(value) and int(value) > 0:
        for unit, size in _UNITS.get(key.rpartition(".")[2], {}).items():
            if int(value) % size == 0:
                return f"{int(value) // size}{unit}"
    return value


def as_data(topics: Mapping[str, TopicSpec]) -> dict[str, Any]:
    """Convert topics to the file's data, the inverse of `parse_topics_file`."""

    def plain(key: str, value: str | None) -> Any:
        text = DEFAULT if value is None else format_value(key, value)
        if _INTEGER.fullmatch(text) and str(int(text)) == text:
            return int(text)
        return {"true": True, "false": False}.get(text, text)

    def body(topic: TopicSpec) -> dict[str, Any]:
        settings = {key: plain(key, value) for key, value in sorted(topic.settings.items())}
        entry = {"partitions": topic.partitions, "replicas": topic.replicas, "settings": settings}
        return {key: value for key, value in entry.items() if value}

    return {"topics": {name: body(topics[name]) for name in sorted(topics)}}


def as_text(topics: Mapping[str, TopicSpec], sections: Mapping[str, Any] | None = None) -> str:
    """Return the file for these topics, followed by the data of other sections."""
    text = yaml.safe_dump(as_data(topics), sort_keys=False, width=120)
    return text + (yaml.safe_dump(sections, sort_keys=False, width=120, default_flow_style=None) if sections else "")
