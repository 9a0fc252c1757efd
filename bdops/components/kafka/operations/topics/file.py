"""The file of topics: what it may say, and how a cluster's topics are written as one. Pure.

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
from bdops.user_files.reading import reject_newer_version

VERSION = 1
DEFAULT = "default"
"""As a value: the topic is to have no setting of its own, and follow the brokers'."""

_KEYS = ("partitions", "replicas", "settings")
_NAME = re.compile(r"(?!\.\.?$)[a-zA-Z0-9._-]{1,249}")
"""As Kafka's Topic.validate."""
_WHOLE = re.compile(r"-?\d+")
_UNITS = {"ms": {"d": 86_400_000, "h": 3_600_000}, "bytes": {"GiB": 2**30, "MiB": 2**20}}
"""In which values are written, by the last word of their key."""
_EXAMPLE = "`bdops kafka topics export` prints the cluster's topics as such a file"

Where = Callable[[Sequence[str]], str]
"""The file and line of a path of keys."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Wanted:
    """A topic of the file. `replicas` None: as the brokers choose. Of `settings` None: none of its own."""

    partitions: int
    replicas: int | None = None
    settings: Mapping[str, str | None] = field(default_factory=dict)
    where: str = ""


def is_internal(topic: str) -> bool:
    """Whether it belongs to Kafka, or to the service that runs it: __consumer_offsets, __amazon_msk_canary."""
    return topic.startswith("__")


def wanted_topics(data: Any, where: Where) -> dict[str, Wanted]:
    """The topics of a file's data, with values as Kafka takes them. Raises ConfigErrors with all that is wrong."""
    if isinstance(data, dict) and "version" in data:
        reject_newer_version(data["version"], VERSION, "the topics file", where(("version",)), code="TOPICS_INVALID")
        data = {key: value for key, value in data.items() if (key, value) != ("version", VERSION)}
    if not isinstance(data, dict) or set(data) != {"topics"} or not isinstance(data["topics"], dict):
        raise invalid("the file must have the one key `topics`, with the topics by name", where(()), _EXAMPLE)
    problems = [
        invalid(f"{name}: {what}", where(("topics", name, *path)), hint)
        for name, body in data["topics"].items()
        for path, what, hint in _problems(name, body)
    ]
    if problems:
        raise ConfigErrors(problems)
    return {
        name: Wanted(
            partitions=body["partitions"],
            replicas=body.get("replicas"),
            settings={key: _value(key, value) for key, value in (body.get("settings") or {}).items()},
            where=where(("topics", name)),
        )
        for name, body in data["topics"].items()
    }


def invalid(message: str, where: str, hint: str | None = None) -> ConfigError:
    """The error of a file of topics that says something wrong."""
    return ConfigError(message, where=where, hint=hint, code="TOPICS_INVALID")


def _problems(name: str, body: Any) -> Iterator[tuple[tuple[str, ...], str, str | None]]:
    """Where below a topic something is wrong, what, and a hint."""
    if not _NAME.fullmatch(name):
        yield (), "not a name of a topic", "use letters, digits, '.', '_' and '-', 249 at most"
    if is_internal(name):
        yield (), "this topic belongs to Kafka itself", "take it out of the file"
    if not isinstance(body, dict):
        yield (), "needs `partitions`", "a topic is deleted with `--delete NAME` only"
        return
    for key in (k for k in body if k not in _KEYS):
        near = get_close_matches(key, _KEYS, n=1)
        yield (key,), f"unknown key {key}", f"did you mean {near[0]}?" if near else f"the keys: {', '.join(_KEYS)}"
    for key, most in (("partitions", 100_000), ("replicas", 100)):
        value = body.get(key)
        if (key == "partitions" or key in body) and (type(value) is not int or not 0 < value <= most):
            yield (key,), f"{key} must be a number from 1 to {most}", None
    settings = body.get("settings") or {}
    if not isinstance(settings, dict):
        yield ("settings",), "settings must be keys with values", "settings: {retention.ms: 7d}"
        return
    for key, value in settings.items():
        try:
            _value(key, value)
        except ValueError as e:
            yield ("settings", key), f"{key}: {e}", None


def _value(key: str, value: Any) -> str | None:
    """As Kafka takes it; None for DEFAULT. Raises ValueError."""
    if key in TEMPORARY:
        raise ValueError("a throttle belongs to a move of replicas, and not into this file")
    if value is None or isinstance(value, dict):
        raise ValueError(f"needs a value; `{DEFAULT}` takes the topic's own setting away")
    if isinstance(value, list):
        return ",".join(map(str, value))
    text = str(value).lower() if isinstance(value, bool) else str(value)
    if text == DEFAULT:
        return None
    unit = key.rpartition(".")[2]
    if unit not in _UNITS or _WHOLE.fullmatch(text):
        return text
    if unit == "bytes":
        return str(parse_size(text))
    return str(round((parse_age if "retention" in key else parse_duration)(text) * 1000))


def same(one: str | None, other: str | None) -> bool:
    """Whether two values mean the same. A broker tells them in its own spelling: `1.0` for `1`, `a,b` for `a, b`."""
    if one is None or other is None or one == other:
        return one == other
    try:
        return Decimal(one) == Decimal(other)
    except InvalidOperation:
        return _words(one) == _words(other)


def _words(value: str) -> list[str]:
    words = [w.lower() if w.lower() in ("true", "false") else w for w in map(str.strip, value.split(","))]
    # The order of cleanup policies means nothing.
    return sorted(words) if set(words) == {"compact", "delete"} else words


def written(key: str, value: str) -> str:
    """A value for people, and exactly so: `7d` of retention.ms 604800000."""
    if _WHOLE.fullmatch(value) and int(value) > 0:
        for unit, size in _UNITS.get(key.rpartition(".")[2], {}).items():
            if int(value) % size == 0:
                return f"{int(value) // size}{unit}"
    return value


def as_data(topics: Mapping[str, Wanted]) -> dict[str, Any]:
    """What `wanted_topics` makes the same topics of."""

    def plain(key: str, value: str | None) -> Any:
        text = DEFAULT if value is None else written(key, value)
        if _WHOLE.fullmatch(text) and str(int(text)) == text:
            return int(text)
        return {"true": True, "false": False}.get(text, text)

    def body(topic: Wanted) -> dict[str, Any]:
        settings = {key: plain(key, value) for key, value in sorted(topic.settings.items())}
        found = {"partitions": topic.partitions, "replicas": topic.replicas, "settings": settings}
        return {key: value for key, value in found.items() if value}

    return {"topics": {name: body(topics[name]) for name in sorted(topics)}}


def as_text(topics: Mapping[str, Wanted]) -> str:
    """The file."""
    return yaml.safe_dump(as_data(topics), sort_keys=False, width=120)
