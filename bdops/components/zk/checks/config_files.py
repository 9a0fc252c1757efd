"""ZK_SETTINGS: settings that work until something else fails, and settings that ZooKeeper ignores."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.zk.collect.zoo_cfg import replacement_key
from bdops.components.zk.facts.ensemble import short_name
from bdops.components.zk.state import ServerFiles, ZkState
from bdops.core.units import format_duration, format_list, format_size, plural

_OVERFLOWS = 1 << 30
"""Twice this value overflows a 32-bit integer (ZOOKEEPER-4843)."""


def check_settings(state: ZkState, limits: Limits) -> Verdict | None:
    """Return None if no zoo.cfg could be read."""
    configs = [f for f in state.files or () if f.config and not f.error]
    if not configs:
        return None
    largest = max((f.write_limit_bytes or 0 for f in configs), default=0)
    findings = tuple(
        Finding(short_name(f.name), Severity.WARNING, detail, (f.name,))
        for f in configs
        for detail in _harmful_settings(f, limits, largest)
    )
    count = len({f.object for f in findings})
    summary = f"{plural(count, 'server')} with harmful or ignored settings" if count else "no harmful settings"
    return Verdict(summary, findings)


def _harmful_settings(files: ServerFiles, limits: Limits, largest: int) -> Iterator[str]:
    if files.syncs is False:
        yield "`forceSync=no`: a power failure loses acknowledged writes"
    for key, value, meaning in (
        ("syncLimit", files.sync_limit_s, "clients of a hung server wait that long"),
        ("initLimit", files.init_limit_s, "a hung server can delay an election that long"),
    ):
        if value is not None and limits[key].severity(value) is not Severity.OK:
            yield f"`{key}` is {format_duration(value)}: {meaning}"
    if files.write_limit_bytes and files.write_limit_bytes < largest:
        own, others = format_size(files.write_limit_bytes), format_size(largest)
        yield f"its `jute.maxbuffer` is {own}, but another server has {others}: a larger write crashes it"
    if (files.write_limit_bytes or 0) >= _OVERFLOWS:
        yield "`jute.maxbuffer` is 1 GiB or more: before 3.8.5 and 3.9.3, the server then cannot read any request"
    if files.unread_settings:
        meant = [f"`{key}` (use `{replacement_key(key)}`)" for key in files.unread_settings]
        yield f"ZooKeeper ignores {format_list(meant, 3)}"


CHECKS: tuple[Check[ZkState], ...] = (
    Check(
        "ZK_SETTINGS",
        check_settings,
        uses=("files",),
        thresholds=(Threshold("syncLimit", "s", 60, None), Threshold("initLimit", "s", 1800, None)),
    ),
)
