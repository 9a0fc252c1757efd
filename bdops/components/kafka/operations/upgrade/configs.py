"""The preflight conditions on the settings of brokers and topics."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from bdops.components.kafka.facts.versions import PROTOCOL
from bdops.upgrades.upgrader import Concern

MIN_ISR = "min.insync.replicas"
MIN_SEGMENT_BYTES = 1 << 20
_AFTER, _BEFORE, _DIFFERENCE = (f"message.timestamp.{word}.max.ms" for word in ("after", "before", "difference"))
_UNLIMITED = str(2**63 - 1)

BROKER_KEYS = (MIN_ISR, PROTOCOL, "log.segment.bytes", f"log.{_AFTER}", f"log.{_BEFORE}", f"log.{_DIFFERENCE}")
TOPIC_KEYS = ("segment.bytes", _AFTER, _BEFORE, _DIFFERENCE)


@dataclass(frozen=True, slots=True, kw_only=True)
class Configs:
    """The settings of a broker or a topic: the `effective` values, those not left at the default, and its `own`.

    A broker's own settings are the dynamic ones that were set for it alone.
    """

    effective: Mapping[str, str]
    explicit: Mapping[str, str]
    own: Mapping[str, str]


ByName = Mapping[str, Configs]


def small_segments(brokers: ByName, topics: ByName) -> Iterator[Concern]:
    sizes = [(name, "log.segment.bytes", configs.explicit) for name, configs in brokers.items()]
    sizes += [(f"topic {name}", "segment.bytes", configs.own) for name, configs in topics.items()]
    for name, key, values in sizes:
        if values.get(key, "").isdecimal() and int(values[key]) < MIN_SEGMENT_BYTES:
            yield Concern(name, f"{key} is {values[key]}")


def default_future_limit(brokers: ByName) -> Iterator[Concern]:
    for name, configs in brokers.items():
        if f"log.{_AFTER}" not in configs.explicit:
            yield Concern(name, f"log.{_AFTER} is not set")


def ignored_timestamp_limit(brokers: ByName, topics: ByName) -> Iterator[Concern]:
    """A limit that has both of its replacements beside it is no longer in use."""
    limits = [(name, "log.", configs.explicit) for name, configs in brokers.items()]
    limits += [(f"topic {name}", "", configs.own) for name, configs in topics.items()]
    for name, prefix, values in limits:
        limit = values.get(prefix + _DIFFERENCE)
        needed = (_AFTER,) if limit == _UNLIMITED else (_AFTER, _BEFORE)
        if limit and not all(prefix + key in values for key in needed):
            yield Concern(name, f"{prefix}{_DIFFERENCE} is {limit}")


def own_min_isr(brokers: ByName) -> Iterator[Concern]:
    for name, configs in brokers.items():
        if MIN_ISR in configs.own:
            yield Concern(name, f"its own {MIN_ISR} is {configs.own[MIN_ISR]}")


def unpinned_protocol(brokers: ByName) -> Iterator[Concern]:
    for name, configs in brokers.items():
        if PROTOCOL not in configs.explicit:
            yield Concern(name, f"{PROTOCOL} is not set")
