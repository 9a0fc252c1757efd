"""Settings of a server that run well, and do harm on the day that something else fails."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.zk.collect.zoo_cfg import instead
from bdops.components.zk.facts.ensemble import short
from bdops.components.zk.state import ServerFiles, ZkState
from bdops.core.units import format_duration, format_list, format_size, plural

_OVERFLOWS = 1 << 30
"""Twice as much is no positive number of 32 bits any more (ZOOKEEPER-4843)."""


def _settings(state: ZkState, limits: Limits) -> Verdict | None:
    """None where no host told a zoo.cfg."""
    told = [f for f in state.files or () if f.config and not f.error]
    if not told:
        return None
    largest = max((f.write_limit_bytes or 0 for f in told), default=0)
    findings = tuple(
        Finding(short(f.name), Severity.WARNING, detail, (f.name,))
        for f in told
        for detail in _harmful(f, limits, largest)
    )
    count = len({f.object for f in findings})
    summary = f"{plural(count, 'server')} with settings that do harm or nothing" if count else "no setting does harm"
    return Verdict(summary, findings)


def _harmful(files: ServerFiles, limits: Limits, largest: int) -> Iterator[str]:
    if files.syncs is False:
        yield "`forceSync=no`: it confirms writes that are not on its disk, and loses them with its power"
    for key, value, meaning in (
        ("syncLimit", files.sync_limit_s, "so long do clients wait at a server that hangs"),
        ("initLimit", files.init_limit_s, "so long may one server that hangs hold up an election"),
    ):
        if value is not None and limits[key].severity(value) is not Severity.OK:
            yield f"`{key}` is {format_duration(value)}: {meaning}"
    if files.write_limit_bytes and files.write_limit_bytes < largest:
        own, others = format_size(files.write_limit_bytes), format_size(largest)
        yield f"its `jute.maxbuffer` is {own}, that of another {others}: a write between the two ends it"
    if (files.write_limit_bytes or 0) >= _OVERFLOWS:
        yield "`jute.maxbuffer` is 1 GiB or more: before 3.8.5 and 3.9.3 a server can read nothing with that"
    if files.unread_settings:
        meant = [f"`{key}` (`{instead(key)}` is meant)" for key in files.unread_settings]
        yield f"nothing reads {format_list(meant, 3)}"


CHECKS: tuple[Check[ZkState], ...] = (
    Check(
        "ZK_SETTINGS",
        _settings,
        uses=("files",),
        thresholds=(Threshold("syncLimit", "s", 60, None), Threshold("initLimit", "s", 1800, None)),
    ),
)
