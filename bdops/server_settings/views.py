"""The table of `bdops COMPONENT settings`."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from difflib import get_close_matches
from typing import Any, NamedTuple

from bdops.core.redaction import HIDDEN
from bdops.core.report import Column, Report, Table
from bdops.core.server_settings import UNSET, ServerSettings, SettingsFile
from bdops.core.units import plural
from bdops.errors import UsageError
from bdops.plugin.server_settings import SettingsSupport
from bdops.server_settings.checks import short_name
from bdops.server_settings.compare import FileDifference, FileState, disagreements, file_differences
from bdops.server_settings.keys import any_of, is_secret

_COLUMNS = (
    Column("key"),
    Column("value"),
    Column("source"),
    Column("servers"),
    Column("file_value", "in file"),
    Column("file_state", "file"),
)


class _Row(NamedTuple):
    key: str
    value: str | None
    source: str
    file_value: str | None
    file_state: FileState | None


def settings_report(
    support: SettingsSupport,
    servers: Sequence[ServerSettings],
    files: Sequence[SettingsFile] | None,
    *,
    keys: tuple[str, ...] = (),
    differing: bool = False,
    pending: bool = False,
) -> Report:
    """Return one row for each key and value. `files` is None if they were not read.

    Raises UsageError if one of the patterns in `keys` matches nothing.
    """
    by_name = {file.name: file for file in files or ()}
    _require_known(keys, servers, by_name.values())
    differ = {(item.role, item.key) for item in disagreements(support, servers)}
    differing_keys: dict[str, set[str]] = {}
    for role, key in differ:
        differing_keys.setdefault(role, set()).add(key)
    is_named = any_of(keys or ("*",))
    grouped: dict[_Row, list[str]] = {}
    for server in servers:
        role_differs = differing_keys.get(server.role, set())
        for row in _rows(support, server, by_name.get(server.name), role_differs, any_of(keys)):
            is_pending = row.file_state in ("pending", "hidden")
            if is_named(row.key) and (row.key in role_differs or not differing) and (is_pending or not pending):
                grouped.setdefault(row, []).append(short_name(server.name))
    rows = [
        {**row._asdict(), "servers": names}
        for row, names in sorted(grouped.items(), key=lambda item: (item[0].key, -len(item[1])))
    ]
    unread = [{"server": short_name(s.name), "part": "settings", "why": s.error} for s in servers if s.error]
    unread += [{"server": short_name(f.name), "part": "file", "why": f.error or ""} for f in files or () if f.problem]
    # Without SSH the running settings are still a complete answer, unless the question is about the files.
    is_unknown = any(s.error for s in servers) or any(f.problem and (pending or f.path) for f in files or ())
    columns = _COLUMNS if files is not None else _COLUMNS[:4]
    tables = [Table(name="settings", columns=columns, rows=rows, empty="no matching settings")]
    if unread:
        unread_columns = (Column("server"), Column("part"), Column("why"))
        tables.append(Table(name="unknown", title="Unknown", columns=unread_columns, rows=unread, fold="server"))
    return Report(
        status="unknown" if is_unknown else "ok",
        summary=_summary(rows, servers, {key for _, key in differ if is_named(key)}),
        tables=tuple(tables),
    )


def _rows(
    support: SettingsSupport,
    server: ServerSettings,
    file: SettingsFile | None,
    differing: set[str],
    is_requested: Callable[[str], bool],
) -> Iterator[_Row]:
    if server.error:
        return
    differences = {item.key: item for item in file_differences(support, server, file)} if file else {}
    keys = {key for key, setting in server.settings.items() if setting.kind != "default" or is_requested(key)}
    keys |= differences.keys() | (differing if support.reports_every_key else differing & server.settings.keys())
    for key in keys:
        setting, difference = server.settings.get(key, UNSET), differences.get(key)
        is_reported = key in server.settings or support.reports_every_key
        yield _Row(
            key,
            HIDDEN if setting.secret and setting.kind != "default" else setting.value,
            (setting.source or setting.kind) if is_reported else "not reported",
            _file_value(support, difference),
            difference.state if difference else "unknown" if file and file.problem else None,
        )


def _file_value(support: SettingsSupport, difference: FileDifference | None) -> str | None:
    if difference is None:
        return None
    is_hidden = difference.state == "unknown" and (difference.running.secret or is_secret(support, difference.key))
    return HIDDEN if is_hidden else difference.in_file


def _require_known(patterns: Sequence[str], servers: Sequence[ServerSettings], files: Iterable[SettingsFile]) -> None:
    known = set().union(*(server.settings for server in servers), *(file.entries for file in files))
    for pattern in patterns if any(server.error is None for server in servers) else ():
        if not any(map(any_of((pattern,)), known)):
            near = get_close_matches(pattern, known, n=1)
            hint = f"Did you mean {near[0]}?" if near else "Try a pattern such as '*ssl*'. --on selects servers."
            raise UsageError(f"no server reports a setting {pattern}", hint=hint)


def _summary(rows: Sequence[dict[str, Any]], servers: Sequence[ServerSettings], differing: set[str]) -> str:
    parts = [f"{plural(len({row['key'] for row in rows}), 'setting')} on {plural(len(servers), 'server')}"]
    if differing:
        parts.append(f"{len(differing)} differing")
    for state, text in (("pending", "waiting for a restart"), ("hidden", "hidden by a dynamic value")):
        if count := len({row["key"] for row in rows if row["file_state"] == state}):
            parts.append(f"{count} {text}")
    return ", ".join(parts)
