"""The file of `settings export`, `diff` and `apply`.

settings: {log.retention.ms: 7d, log.cleaner.threads: default}
servers:
  node1: {num.io.threads: 16}
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import yaml

from bdops.core.report import Column, Report, Table
from bdops.core.units import format_list, plural
from bdops.errors import ConfigError, ConfigErrors
from bdops.server_settings.changes import describe_value, is_secret
from bdops.server_settings.store import CLUSTER, DEFAULT, Levels, SettingStore
from bdops.user_files.reading import reject_newer_version
from bdops.user_files.yaml_data import origin_of
from bdops.user_files.yaml_source import parse_yaml, read_text

VERSION = 1
_INVALID = "SETTINGS_FILE_INVALID"
_INTEGER = re.compile(r"0|-?[1-9][0-9]{0,18}")
_Path = tuple[str, ...]


def parse_value(store: SettingStore, key: str, value: Any) -> str | None:
    """Convert a value of a file or the command line to the server's form, or to None. Raises ValueError."""
    if isinstance(value, list):
        return store.parse_value(key, [_text(item) for item in value])
    return None if value == DEFAULT else store.parse_value(key, _text(value))


def _text(value: Any) -> str:
    if value is None or isinstance(value, dict | list):
        raise ValueError(f"needs a value; use `{DEFAULT}` to remove the dynamic value")
    return str(value).lower() if isinstance(value, bool) else str(value)


def read_document(file: Path, store: SettingStore, servers: Mapping[str, str]) -> Levels:
    """Read a settings file. `servers` has the instance names by host. Raises ConfigError with every problem."""
    problems: list[ConfigError] = []
    data: Any = None
    try:
        data = parse_yaml(read_text(file, "the settings file"), str(file), problems)
    except ConfigError as e:
        problems.append(e)
    if problems:
        raise ConfigErrors(
            [ConfigError(e.message, where=e.where or str(file), hint=e.hint, code=_INVALID) for e in problems]
        )

    def invalid(path: _Path, message: str, hint: str | None = None) -> ConfigError:
        return ConfigError(message, where=str(origin_of(data, path) or file), hint=hint, code=_INVALID)

    if isinstance(data, dict):
        reject_newer_version(data.get("version"), VERSION, "the settings file", str(file), code=_INVALID)
    if not _has_sections(data):
        message = "the file must have `settings`, with values by key, and may have `servers`, with the same by host"
        raise invalid((), message, "The `settings export` command prints an example.")
    sections: dict[str, tuple[_Path, Any]] = {CLUSTER: (("settings",), data.get("settings"))}
    for host, body in (data.get("servers") or {}).items():
        if host in servers:
            sections[servers[host]] = ("servers", host), body
        else:
            hint = f"Use one of {format_list(servers, 6)}." if servers else "Move its values under `settings`."
            problems.append(invalid(("servers", host), f"{host} is not a server with dynamic settings", hint))
    wanted: dict[str, dict[str, str | None]] = {scope: {} for scope in sections}
    for scope, (section, body) in sections.items():
        for path, value in _leaves(body or {}):
            key = ".".join(path)
            try:
                if key in wanted[scope]:
                    raise ValueError("occurs twice")
                wanted[scope][key] = parse_value(store, key, value)
            except ValueError as e:
                problems.append(invalid((*section, *path), f"{key}: {e}"))
    if problems:
        raise ConfigErrors(problems)
    return wanted


def _has_sections(data: Any) -> bool:
    if not isinstance(data, dict) or data.get("version", VERSION) != VERSION:
        return False
    servers = data.get("servers") or {}
    return (
        data.keys() - {"version"} in ({"settings"}, {"servers"}, {"settings", "servers"})
        and isinstance(servers, dict)
        and all(body is None or isinstance(body, dict) for body in (data.get("settings"), *servers.values()))
    )


def _leaves(body: Mapping[str, Any]) -> Iterator[tuple[_Path, Any]]:
    """Yield each value with its path. Keys may be nested, as in elasticsearch.yml."""
    for key, value in body.items():
        if isinstance(value, dict) and value:
            yield from (((key, *path), leaf) for path, leaf in _leaves(value))
        else:
            yield (key,), value


def as_data(store: SettingStore, levels: Levels, servers: Mapping[str, str]) -> dict[str, Any]:
    """Convert the dynamic values to the file's data, without secrets."""

    def plain(key: str, value: str) -> Any:
        shown = store.format_value(key, value)
        if isinstance(shown, list):
            return shown
        return int(shown) if _INTEGER.fullmatch(shown) else {"true": True, "false": False}.get(shown, shown)

    def section(scope: str) -> dict[str, Any]:
        values = sorted(levels[scope].items())
        return {key: plain(key, value) for key, value in values if value is not None and not is_secret(key, value)}

    own = {host: values for host, scope in servers.items() if (values := section(scope))}
    return {"settings": section(CLUSTER), **({"servers": own} if own else {})}


class _Dumper(yaml.SafeDumper):
    """Also quotes the texts that are numbers only in YAML 1.2, which the reader follows."""


_Dumper.add_implicit_resolver("tag:yaml.org,2002:int", re.compile(r"0o[0-7]+$"), ["0"])


def as_text(data: Mapping[str, Any]) -> str:
    """Serialize the file's data."""
    return yaml.dump(data, Dumper=_Dumper, sort_keys=False, width=120)


def diff_report(store: SettingStore, levels: Levels, wanted: Levels) -> Report:
    """Return one row for each dynamic value that differs from the file, or that the file lacks."""
    rows = []
    for scope, current in levels.items():
        values = wanted.get(scope, {})
        for key in sorted({*values, *(key for key in current if not is_secret(key, current[key]))}):
            row = {"scope": scope, "key": key, "cluster": describe_value(store, key, current.get(key))}
            if key not in values:
                rows.append({**row, "file": None, "apply": f"leaves it: give it the value `{DEFAULT}` to remove it"})
            elif not store.is_same(key, current.get(key), values[key]):
                rows.append({**row, "file": describe_value(store, key, values[key]), "apply": "changes it"})
    columns = tuple(Column(key) for key in ("scope", "key", "cluster", "file", "apply"))
    count = sum(map(len, wanted.values()))
    return Report(
        status="warning" if rows else "ok",
        summary=plural(len(rows), "difference") if rows else f"no difference in {plural(count, 'setting')}",
        tables=(Table(name="differences", columns=columns, rows=rows, empty=""),),
    )
