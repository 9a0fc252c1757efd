"""Parse and edit the hosts files that take DataNodes and NodeManagers out of service.

A plain exclude file has any number of names per line (HostsFileReader). With CombinedHostFileManager, `dfs.hosts` is a
JSON list with the state of each DataNode (CombinedHostsFileReader). A name is a host, with or without a port. If
several entries name a DataNode, any one of them can exclude it, and its `upgradeDomain` may come from any of them. So
every entry that bdops adds repeats the other fields of the existing ones.
"""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Any

Entry = dict[str, Any]
NORMAL, DECOMMISSIONED, IN_MAINTENANCE = "NORMAL", "DECOMMISSIONED", "IN_MAINTENANCE"
EXPIRED: Entry = {"adminState": IN_MAINTENANCE, "maintenanceExpireTimeInMS": 1}
"""This state has no effect. Unlike NORMAL, it does not turn the file into an include list."""
_KNOWN_FIELDS = ("hostName", "port", *EXPIRED)
CLOUDERA = "/cloudera-scm-agent/process/"
"""Cloudera Manager regenerates a server's files under this path at every start."""


def parse_exclusions(text: str, now_s: float) -> dict[str, str]:
    """Return the admin state of each excluded name, in lowercase. An expired maintenance does not count."""
    if _is_json(text):
        return {_name(e): _state(e) for e in _entries(text) if _state(e) != NORMAL and not _is_expired(e, now_s)}
    return {word.lower(): DECOMMISSIONED for line in text.splitlines() for word in _words(line)[0]}


def maintenance_expiry_times(text: str) -> dict[str, float]:
    """Return the end of each lowercase name's maintenance in epoch seconds. Raises ValueError for invalid JSON."""
    entries = _entries(text) if _is_json(text) else ()
    ends_ms = {_name(e): e.get("maintenanceExpireTimeInMS") for e in entries if _state(e) == IN_MAINTENANCE}
    return {name: float(ms) / 1000 for name, ms in ends_ms.items() if ms}


def add_exclusions(
    text: str,
    datanodes: Collection[str],
    *,
    combined: bool,
    until: float | None = None,
    aliases: Mapping[str, Collection[str]] | None = None,
) -> str:
    """Return the text with these DataNodes (host:port) decommissioned, or in maintenance `until` an epoch time.

    `combined` selects the JSON format, even for an empty file. `aliases` has the other names of each DataNode.
    """
    if not combined:
        end = "" if not text or text.endswith("\n") else "\n"
        return text + end + "".join(f"{name}\n" for name in datanodes)
    state: Entry = {"adminState": DECOMMISSIONED}
    if until is not None:
        state = {"adminState": IN_MAINTENANCE, "maintenanceExpireTimeInMS": int(until * 1000)}
    entries = _entries(text)
    for datanode in datanodes:
        names = {datanode.lower(), datanode.rpartition(":")[0].lower(), *(aliases or {}).get(datanode, ())}
        existing = [e for e in entries if _name(e) in names]
        entry = _address_fields(datanode) | _other_fields(existing)
        replaced = [e for e in existing if _state(e) != NORMAL and (_name(e) == datanode.lower() or e | EXPIRED == e)]
        entries = [e for e in entries if e not in replaced]
        if replaced and _has_normal(entries) and not _has_normal(existing):
            entries.append(entry)  # It stays allowed to register if the job is aborted.
        entries.append(entry | state)
    return _serialize(entries)


def remove_exclusions(text: str, names: Collection[str]) -> str:
    """Return the text without the entries that exclude these names."""
    if not _is_json(text):
        return "".join(_lines_without(text, names))
    entries = _entries(text)
    left, has_normal = [], _has_normal(entries)
    for entry in entries:
        if _state(entry) == NORMAL or _name(entry) not in names:
            left.append(entry)
        elif _other_fields([entry]) and not has_normal:
            left.append(entry | EXPIRED)
    return text if left == entries else _serialize(left)


def readmitted(text: str, names: Collection[str]) -> str:
    """Return the text with one DataNode, given by all its names, back in service, whoever excluded it.

    If the JSON list has entries in service, a DataNode that is absent from it may not register, so it gets an entry.
    """
    after = remove_exclusions(text, names)
    if after == text or not _is_json(text) or not _has_normal(entries := _entries(after)):
        return after
    for gone in (e for e in _entries(text) if e not in entries):
        if stays := next((e for e in entries if _name(e) in names), None):
            stays.update(_other_fields([gone, stays]))
        else:
            entries.append({key: value for key, value in gone.items() if key not in EXPIRED})
    return _serialize(entries)


def _has_normal(entries: Iterable[Entry]) -> bool:
    return any(_state(entry) == NORMAL for entry in entries)


def _other_fields(entries: Iterable[Entry]) -> Entry:
    """Return `upgradeDomain` and whatever else the entries have. The last entry wins."""
    return {key: value for entry in entries for key, value in entry.items() if key not in _KNOWN_FIELDS}


def _is_json(text: str) -> bool:
    # Hadoop 3 also reads objects without a list around them, which `_entries` rejects. No host name begins like this.
    return text.lstrip().startswith(("[", "{"))


def _entries(text: str) -> list[Entry]:
    """Raise ValueError unless the text is a JSON list of objects."""
    entries = json.loads(text) if text.strip() else []
    if not isinstance(entries, list) or not all(isinstance(e, dict) and "hostName" in e for e in entries):
        raise ValueError("not a JSON list of objects with a hostName")
    return entries


def _serialize(entries: list[Entry]) -> str:
    return "[\n" + ",\n".join(f"  {json.dumps(e)}" for e in entries) + "\n]\n"


def _address_fields(datanode: str) -> Entry:
    host, _, port = datanode.rpartition(":")
    return {"hostName": host, "port": int(port)}


def _name(entry: Entry) -> str:
    return f"{entry['hostName']}:{entry['port']}".lower() if entry.get("port") else str(entry["hostName"]).lower()


def _state(entry: Entry) -> str:
    return str(entry.get("adminState") or NORMAL)


def _is_expired(entry: Entry, now_s: float) -> bool:
    ends_ms = entry.get("maintenanceExpireTimeInMS")
    return _state(entry) == IN_MAINTENANCE and ends_ms is not None and ends_ms <= 1000 * now_s


def _words(line: str) -> tuple[list[str], list[str]]:
    """Split a line into its names and the words of its comment."""
    words = line.split()
    end = next((n for n, word in enumerate(words) if word.startswith("#")), len(words))
    return words[:end], words[end:]


def _lines_without(text: str, names: Collection[str]) -> Iterator[str]:
    for line in text.splitlines(keepends=True):
        listed, comment = _words(line)
        left = [word for word in listed if word.lower() not in names]
        if left == listed:
            yield line
        elif left or comment:
            yield " ".join([*left, *comment]) + "\n"
