"""Parses the disk watermarks, and compares disks with them.

Source: Elasticsearch Guide, "Cluster-level shard allocation and routing settings". A watermark is a used share (`85%`,
`0.85`) or free bytes (`10gb`). A share is capped by `max_headroom`, which only has a default if neither setting was
changed. Sizes are powers of 1024.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Literal

from bdops.components.es.facts.nodes import parse_java_float
from bdops.components.es.state import ClusterSettings, Disk

Level = Literal["flood_stage", "high", "low"]
LEVELS: tuple[Level, ...] = ("flood_stage", "high", "low")
"""The most severe level comes first."""

_PREFIX = "cluster.routing.allocation.disk."
_FACTORS = {"": 1, "b": 1, "k": 2**10, "m": 2**20, "g": 2**30, "t": 2**40, "p": 2**50}


@dataclass(frozen=True, slots=True, kw_only=True)
class Watermark:
    """One watermark. Either `used_percent` or `free_bytes` is set. `headroom_bytes` caps a percentage."""

    setting: str
    text: str
    used_percent: float | None = None
    free_bytes: int | None = None
    headroom_bytes: int | None = None

    def free_needed_bytes(self, total_bytes: int) -> int:
        """Return the free space below which a disk of this size is over the watermark."""
        if self.free_bytes is not None:
            return self.free_bytes
        assert self.used_percent is not None
        share = int(total_bytes * (100 - self.used_percent) / 100)
        return share if self.headroom_bytes is None else min(share, self.headroom_bytes)

    def is_exceeded_by(self, disk: Disk) -> bool:
        return disk.available_bytes < self.free_needed_bytes(disk.total_bytes)


@dataclass(frozen=True, slots=True, kw_only=True)
class Watermarks:
    """The effective watermarks. The cluster ignores them unless `enabled` is true."""

    enabled: bool
    low: Watermark
    high: Watermark
    flood_stage: Watermark
    frozen: Watermark | None = None

    def exceeded(self, disk: Disk, *, frozen: bool = False) -> Level | None:
        """Return the highest watermark that the disk is over. A dedicated frozen node only has a flood stage."""
        if frozen:
            return "flood_stage" if (self.frozen or self.flood_stage).is_exceeded_by(disk) else None
        return next((level for level in LEVELS if getattr(self, level).is_exceeded_by(disk)), None)


def parse_watermarks(settings: ClusterSettings) -> Watermarks:
    """Return the cluster's watermarks. Raises ValueError for an invalid value, and KeyError for a missing one."""
    return Watermarks(
        enabled=(settings.value(f"{_PREFIX}threshold_enabled") or "true").lower() == "true",
        low=_watermark(settings, "low"),
        high=_watermark(settings, "high"),
        flood_stage=_watermark(settings, "flood_stage"),
        frozen=_watermark(settings, "flood_stage.frozen")
        if settings.value(f"{_PREFIX}watermark.flood_stage.frozen")
        else None,
    )


def enforced_watermarks(settings: ClusterSettings | None) -> Watermarks | None:
    """Return the watermarks, or None if they are disabled or unknown."""
    try:
        marks = parse_watermarks(settings) if settings else None
    except (KeyError, ValueError):
        return None
    return marks if marks and marks.enabled else None


def parse_bytes(text: str) -> int:
    """Parse a size such as `10gb`, `500mb` or `1.5t`. Raises ValueError."""
    match = re.fullmatch(r"(\d+(?:\.\d+)?)\s*([kmgtp]?)b?", text.strip().lower())
    if not match:
        raise ValueError(f"{text!r} is not an Elasticsearch size such as 10gb")
    return int(float(match[1]) * _FACTORS[match[2]])


def _watermark(settings: ClusterSettings, level: str) -> Watermark:
    name = f"{_PREFIX}watermark.{level}"
    text = settings.value(name)
    if text is None:
        raise KeyError(name)
    share = _used_percent(text)
    if share is None:
        return Watermark(setting=name, text=text, free_bytes=parse_bytes(text))
    headroom = settings.value(f"{name}.max_headroom")
    return Watermark(
        setting=name,
        text=text,
        used_percent=share,
        headroom_bytes=None if headroom in (None, "-1") else parse_bytes(str(headroom)),
    )


def _used_percent(text: str) -> float | None:
    """Return 85.0 for `85%` and for `0.85`, and None for a size in bytes."""
    if text.strip().endswith("%"):
        return parse_java_float(text.strip()[:-1])
    try:
        ratio = parse_java_float(text)
    except ValueError:
        return None
    return ratio * 100 if 0 < ratio <= 1 else None
