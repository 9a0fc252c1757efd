"""Compares servers with each other and with their files. The time is linear in the number of values."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Literal

from bdops.core.server_settings import UNSET, ServerSettings, Setting, SettingsFile
from bdops.core.units import format_list
from bdops.plugin.server_settings import Running, SettingsSupport
from bdops.server_settings.keys import any_of

FileState = Literal["pending", "hidden", "overridden", "unknown"]
"""Why a file's value is not known to be the running one.

`pending` needs a restart. A `hidden` value is outranked by a dynamic one, and an `overridden` one by the command line
or by the server itself, so no restart applies them. `unknown` is a secret, or a key that the server does not report.
"""


@dataclass(frozen=True, slots=True)
class Disagreement:
    """A key with several values among the servers of one role. `groups` has those with equal values, largest first."""

    key: str
    role: str
    groups: tuple[tuple[ServerSettings, ...], ...]


@dataclass(frozen=True, slots=True)
class FileDifference:
    """A key whose value in a file is not known to be in use. `in_file` is None if it was removed or is `unknown`."""

    key: str
    state: FileState
    in_file: str | None
    running: Setting


def canonical(support: SettingsSupport, key: str, value: str | None) -> str:
    """Return the text by which values are compared. An empty value is the same as none."""
    return support.canonical(key, value) if value else ""


def disagreements(support: SettingsSupport, servers: Iterable[ServerSettings]) -> Iterator[Disagreement]:
    """Yield the keys that are set on some server and differ within its role. Secrets cannot be compared."""
    roles: dict[str, list[ServerSettings]] = {}
    for server in servers:
        if server.error is None:
            roles.setdefault(server.role, []).append(server)
    is_per_server = any_of(support.per_server)
    for role, members in roles.items():
        keys = {key for server in members for key, setting in server.settings.items() if setting.kind != "default"}
        # A key that another outranks is compared through that one.
        for key in sorted(keys - support.outranked_by.keys()):
            if not is_per_server(key) and len(groups := _by_value(support, key, members)) > 1:
                yield Disagreement(key, role, groups)


def _by_value(
    support: SettingsSupport, key: str, servers: Iterable[ServerSettings]
) -> tuple[tuple[ServerSettings, ...], ...]:
    groups: dict[str, list[ServerSettings]] = {}
    is_default: dict[str, bool] = {}
    for server in servers:
        setting = server.settings.get(key, UNSET if support.reports_every_key else None)
        if setting is None:
            continue
        if setting.secret:
            return ()
        value = canonical(support, key, setting.value)
        groups.setdefault(value, []).append(server)
        is_default[value] = setting.kind == "default"
    # Of two equally large groups, the one that left the default is the exception.
    order = sorted(groups, key=lambda value: (-len(groups[value]), not is_default[value]))
    return tuple(tuple(groups[value]) for value in order)


def hiding_setting(support: SettingsSupport, key: str, running: Running) -> tuple[str, Setting] | None:
    """Return the dynamic setting that outranks a file's value for this key, with its own key."""
    candidates = (*support.outranked_by.get(key, ()), key)
    return next(((name, running[name]) for name in candidates if running.get(name, UNSET).kind == "dynamic"), None)


def file_differences(support: SettingsSupport, server: ServerSettings, file: SettingsFile) -> Iterator[FileDifference]:
    """Yield the keys of a readable file that its server does not use, and those that were removed from the file."""
    if server.error or file.problem:
        return
    for key, value in file.entries.items():
        if state := _file_state(support, key, value, server.settings, file):
            yield FileDifference(key, state, value, server.settings.get(key, UNSET))
    if file.changed is not False:
        for key, setting in server.settings.items():
            if setting.kind == "file" and key not in file.entries and key not in file.overridden:
                yield FileDifference(key, "pending", None, setting)


def _file_state(
    support: SettingsSupport, key: str, value: str | None, running: Running, file: SettingsFile
) -> FileState | None:
    setting = running.get(key, UNSET if support.reports_every_key else None)
    if value is None or setting is None or setting.secret:
        return "unknown"
    is_same = canonical(support, key, value) == canonical(support, key, setting.value)
    if hiding := hiding_setting(support, key, running):
        return None if is_same and hiding[0] == key else "hidden"
    if is_same:
        return None
    # The process has read this very file, so a restart would give the same result.
    return "overridden" if file.changed is False or key in file.overridden else "pending"


def unverified_keys(file: SettingsFile, differences: Iterable[FileDifference]) -> list[str]:
    """Return the keys that may be pending: they cannot be compared, and the file changed after the start."""
    return [difference.key for difference in differences if difference.state == "unknown"] if file.changed else []


def restart_reason(support: SettingsSupport, server: ServerSettings, file: SettingsFile) -> str | None:
    """Return why a server needs a restart to apply its file, or None. An extra restart is safer than a missed one."""
    differences = list(file_differences(support, server, file))
    if pending := [difference.key for difference in differences if difference.state == "pending"]:
        return f"{file.path} has another value of {format_list(pending)}"
    if keys := unverified_keys(file, differences):
        return f"{file.path} changed after its start, and {format_list(keys, 3)} cannot be compared"
    return None
