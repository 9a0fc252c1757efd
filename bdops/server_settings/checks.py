"""The checks *_SETTINGS_DIFFER and *_RESTART_PENDING."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Any

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.core.server_settings import UNSET, ServerSettings, Setting, SettingsFile
from bdops.core.units import format_list, plural
from bdops.plugin.server_settings import SettingsSupport
from bdops.server_settings.collect import FILES, RUNNING
from bdops.server_settings.compare import (
    Disagreement,
    FileDifference,
    canonical,
    disagreements,
    file_differences,
    hiding_setting,
    unverified_keys,
)

_LONGEST_VALUE = 60


def settings_checks(component: str, support: SettingsSupport) -> tuple[Check[Any], ...]:
    """Return a component's two checks. They do not apply to a state without settings."""
    prefix, words = component.upper(), {"file": support.file.name}
    differ, pending = (partial(check, component, support) for check in (check_differ, check_pending))
    return (
        Check(f"{prefix}_SETTINGS_DIFFER", differ, uses=(RUNNING,), expected_in_rollout=True),
        Check(f"{prefix}_RESTART_PENDING", pending, uses=(RUNNING, FILES), words=words, expected_in_rollout=True),
    )


def short_name(instance: str) -> str:
    """Return an instance's name without its cluster and component."""
    return instance.split("/", 2)[-1]


def _shown(value: str | None) -> str:
    if not value:
        return "unset"
    return value if len(value) <= _LONGEST_VALUE else f"{value[: _LONGEST_VALUE - 3]}..."


def _with_source(setting: Setting) -> str:
    return f"{_shown(setting.value)} ({setting.source or setting.kind})" if setting.value else _shown(None)


def check_differ(component: str, support: SettingsSupport, state: Any, limits: Limits) -> Verdict | None:
    """Compare the servers that reported their settings. Other checks report those that are down."""
    servers = state.server_settings or ()
    compared = sum(server.error is None for server in servers)
    if compared < 2:
        return None
    differing = list(disagreements(support, servers))
    if not differing:
        return Verdict(f"the settings agree within each role on {_count(compared, len(servers))}")
    keys = list(dict.fromkeys(item.key for item in differing))
    return Verdict(
        f"servers of one role disagree on {format_list(keys, 3)}",
        tuple(finding for item in differing for finding in _exceptions(item)),
        advice=[Advice("settings.differ", component=component, cluster=state.cluster)],
    )


def _count(compared: int, total: int) -> str:
    return plural(total, "server") if compared == total else f"{compared} of {total} servers"


def _exceptions(item: Disagreement) -> Iterator[Finding]:
    usual, *others = item.groups
    most = f"{_shown(usual[0].settings.get(item.key, UNSET).value)} on {plural(len(usual), 'other server')}"
    for server in (server for group in others for server in group):
        detail = f"{_with_source(server.settings.get(item.key, UNSET))}, but {most}"
        yield _finding(server.name, item.key, detail, "settings.differ")


def _finding(instance: str, key: str, detail: str, cause: str, severity: Severity = Severity.WARNING) -> Finding:
    return Finding(f"{short_name(instance)}:{key}", severity, detail, (instance,), cause=cause)


def check_pending(component: str, support: SettingsSupport, state: Any, limits: Limits) -> Verdict | None:
    """Compare each running server with its file. The check does not apply if bdops can read none of the files."""
    servers = {server.name: server for server in state.server_settings or () if server.error is None}
    files = [file for file in state.settings_files or () if file.name in servers and file.problem != "not_found"]
    if all(file.problem == "unreadable" for file in files):
        return None
    findings: list[Finding] = []
    hidden: set[str] = set()
    unverified = []
    for file in files:
        differences = list(file_differences(support, servers[file.name], file))
        findings += _file_findings(support, servers[file.name], file, differences)
        hidden.update(difference.key for difference in differences if difference.state == "hidden")
        if unverified_keys(file, differences):
            unverified.append(short_name(file.name))
    causes = {finding.cause for finding in findings}
    values = {"component": component, "cluster": state.cluster, "file": support.file.name}
    return Verdict(
        _pending_summary(findings) or f"no restart is pending on {_count(len(files), len(state.server_settings))}",
        tuple(findings),
        advice=[Advice(cause, **values) for cause in _PENDING_CAUSES if cause in causes],
        notices=[
            Advice("settings.has_hidden", keys=sorted(hidden), **values) if hidden and not findings else None,
            Advice("settings.unverified", servers=unverified, **values) if unverified and not findings else None,
        ],
    )


_PENDING_CAUSES = {
    "settings.invalid_file": "an invalid file",
    "settings.restart_pending": "a pending restart",
    "settings.hidden": "a new value that a dynamic one hides",
    "settings.unreadable_file": "an unreadable file",
}


def _pending_summary(findings: list[Finding]) -> str:
    counts = {cause: len({f.blames for f in findings if f.cause == cause}) for cause in _PENDING_CAUSES}
    return "; ".join(f"{plural(n, 'server')} with {_PENDING_CAUSES[cause]}" for cause, n in counts.items() if n)


def _file_findings(
    support: SettingsSupport, server: ServerSettings, file: SettingsFile, differences: list[FileDifference]
) -> Iterator[Finding]:
    name = support.file.name
    if file.problem == "invalid" and file.changed:
        yield _finding(file.name, name, file.error or "", "settings.invalid_file")
    elif file.problem:
        yield _finding(file.name, name, file.error or "", "settings.unreadable_file", Severity.UNKNOWN)
    for item in differences:
        in_file = f"{_shown(item.in_file)} in {name}"
        if item.state == "pending":
            running = "a value" if item.running.secret else _shown(item.running.value)
            yield _finding(file.name, item.key, f"{in_file}, but {running} in the process", "settings.restart_pending")
        elif item.state == "hidden" and file.changed is not False and _is_new(support, item):
            key, dynamic = hiding_setting(support, item.key, server.settings) or (item.key, item.running)
            detail = f"{in_file} is hidden by {key}={_with_source(dynamic)}"
            yield _finding(file.name, item.key, detail, "settings.hidden")


def _is_new(support: SettingsSupport, item: FileDifference) -> bool:
    """Return whether the file's value is another than the one that the server started with."""
    loaded = item.running.started_with if item.running.kind == "dynamic" else item.running.value
    return canonical(support, item.key, loaded) != canonical(support, item.key, item.in_file)
