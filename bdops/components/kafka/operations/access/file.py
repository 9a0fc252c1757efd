"""Parse and write the `acls` and `quotas` sections. Entries have the same form and keys as in a snapshot.

acls:
  - {principal: "User:billing", allow: [read, describe], topic: orders-, prefixed: true, host: 10.0.0.7}
quotas:
  - {user: billing, client-id: (default), limits: {producer_byte_rate: 10MiB, request_percentage: default}}
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, field
from typing import Any

from bdops.components.kafka.operations.topics.file import DEFAULT, Where, format_value, invalid
from bdops.components.kafka.snapshots.content import OPERATIONS, PERMISSIONS, RESOURCE_TYPES, acl_text, quota_text
from bdops.core.units import parse_rate
from bdops.errors import ConfigError, ConfigErrors
from bdops.inventory.problems import spelling_hint

Acl = Mapping[str, str]
Acls = Mapping[str, Acl]
"""ACLs by their `acl_text`."""
Quotas = Mapping[str, Mapping[str, Any]]
"""An `entity` and its `values`, by `quota_text`."""

CLUSTER_NAME = "kafka-cluster"
DEFAULT_ENTITY = "(default)"
_ENTITY_TYPES = ("user", "client-id", "ip")
_ACL_KEYS = ("principal", "host", "prefixed", *PERMISSIONS.values(), *RESOURCE_TYPES.values())


@dataclass(frozen=True, slots=True, kw_only=True)
class Access:
    """The ACLs and quotas of a file or a cluster. None means that the section is absent.

    In a file, a quota value of None is removed, and `where` has the file and line of each entry.
    """

    acls: Acls | None = None
    quotas: Quotas | None = None
    where: Mapping[str, str] = field(default_factory=dict)


class _Mistake(ValueError):
    def __init__(self, message: str, hint: str | None = None) -> None:
        super().__init__(message)
        self.hint = hint


def parse_access(data: Mapping[str, Any], where: Where) -> Access:
    """Validate the two sections of a file's data. Raises ConfigErrors with the first problem of each entry."""
    problems: list[ConfigError] = []
    lines: dict[str, str] = {}

    def section(name: str, parse: Callable[[Mapping[str, Any]], Mapping[str, Any]]) -> dict[str, Any] | None:
        if name not in data:
            return None
        entries = [] if data[name] is None else data[name]
        if not isinstance(entries, list) or not all(isinstance(entry, dict) for entry in entries):
            hint = "Run `bdops kafka topics export --acls --quotas` for an example."
            problems.append(invalid(f"`{name}` must be a list of entries with keys", where((name,)), hint))
            return None
        parsed: dict[str, Any] = {}
        for number, entry in enumerate(entries):
            try:
                for text, body in parse(entry).items():
                    if parsed.setdefault(text, body) != body:
                        raise _Mistake(f"{text} is listed twice", f"Merge it with the entry at {lines[text]}.")
                    lines.setdefault(text, where((name, number)))
            except _Mistake as e:
                problems.append(invalid(f"{name}: {e}", where((name, number)), e.hint))
        return parsed

    access = Access(acls=section("acls", _parse_acl), quotas=section("quotas", _parse_quota), where=lines)
    if problems:
        raise ConfigErrors(problems)
    return access


def _parse_acl(entry: Mapping[str, Any]) -> Acls:
    _require_known(entry, _ACL_KEYS)
    permission, kind = _only_key(entry, PERMISSIONS.values()), _only_key(entry, RESOURCE_TYPES.values())
    principal, prefixed = _text(entry, "principal"), entry.get("prefixed", False)
    if not all(principal.partition(":")[::2]):
        raise _Mistake("`principal` must have a type and a name", "Write it as User:alice, or User:* for everyone.")
    if not isinstance(prefixed, bool):
        raise _Mistake("`prefixed` must be true or false")
    common = {
        "resource_type": kind,
        "resource_name": _text(entry, kind),
        "pattern": "prefixed" if prefixed else "literal",
        "principal": principal,
        "host": _text(entry, "host") if "host" in entry else "*",
        "permission": permission,
    }
    words = entry[permission] if isinstance(entry[permission], list) else [entry[permission]]
    if not words:
        raise _Mistake(f"`{permission}` needs at least one operation")
    acls = [{**common, "operation": _operation(word)} for word in words]
    return {acl_text(acl): acl for acl in acls}


def _operation(word: Any) -> str:
    """Accept the spellings of Kafka's tools too: DescribeConfigs and DESCRIBE_CONFIGS."""
    plain = str(word).lower().replace("_", "").replace("-", "")
    for name in OPERATIONS.values():
        if name.replace("-", "") == plain:
            return name
    raise _Mistake(f"unknown operation {word}", spelling_hint(word, OPERATIONS.values(), "operations"))


def _parse_quota(entry: Mapping[str, Any]) -> Quotas:
    _require_known(entry, (*_ENTITY_TYPES, "limits"))
    # The empty client ID can have a quota.
    names = {kind: "" if entry[kind] == "" else _text(entry, kind) for kind in _ENTITY_TYPES if kind in entry}
    if not names:
        raise _Mistake(f"needs one of {', '.join(_ENTITY_TYPES)}", f"The name {DEFAULT_ENTITY} stands for all others.")
    if not isinstance(limits := entry.get("limits"), dict):
        raise _Mistake("needs `limits`", "limits: {producer_byte_rate: 10MiB}")
    entity = {kind: None if name == DEFAULT_ENTITY else name for kind, name in names.items()}
    return {quota_text(entity): {"entity": entity, "values": {key: _limit(key, v) for key, v in limits.items()}}}


def _limit(key: str, value: Any) -> float | None:
    if value == DEFAULT:
        return None
    try:
        has_unit = isinstance(value, str) and key.endswith("byte_rate")
        number = float(parse_rate(value) if has_unit else str(value))
    except ValueError:
        number = math.nan
    if not 0 <= number < math.inf:
        hint = f"A byte rate may have a unit, as in 10MiB. `{DEFAULT}` removes the limit."
        raise _Mistake(f"{key} must be a positive number", hint)
    return number


def _require_known(entry: Mapping[str, Any], keys: Collection[str]) -> None:
    if unknown := [key for key in entry if key not in keys]:
        raise _Mistake(f"unknown key {unknown[0]}", spelling_hint(unknown[0], keys, "keys"))


def _only_key(entry: Mapping[str, Any], keys: Collection[str]) -> str:
    present = [key for key in keys if key in entry]
    if len(present) != 1:
        raise _Mistake(f"needs exactly one of {', '.join(keys)}")
    return present[0]


def _text(entry: Mapping[str, Any], key: str) -> str:
    value = entry.get(key)
    if not isinstance(value, str) or not value:
        raise _Mistake(f"`{key}` needs one name", "Put a name that looks like a number in quotes.")
    return value


def format_limit(key: str, value: float | None) -> int | float | str:
    """Return a quota value as the file has it, such as `10MiB`."""
    if value is None:
        return DEFAULT
    if not float(value).is_integer():
        return value
    text = format_value("bytes", str(int(value))) if key.endswith("byte_rate") else str(int(value))
    return int(text) if text.isdigit() else text


def access_data(access: Access) -> dict[str, list[dict[str, Any]]]:
    """Convert ACLs and quotas to the file's data, the inverse of `parse_access`."""
    data = {}
    if access.acls is not None:
        data["acls"] = _acl_entries(access.acls)
    if access.quotas is not None:
        data["quotas"] = [_quota_entry(access.quotas[text]) for text in sorted(access.quotas)]
    return data


def _acl_entries(acls: Acls) -> list[dict[str, Any]]:
    """Merge the ACLs that differ only in their operation."""
    grouped: dict[tuple[str, ...], list[str]] = {}
    for acl in acls.values():
        keys = ("principal", "permission", "resource_type", "resource_name", "pattern", "host")
        grouped.setdefault(tuple(acl[key] for key in keys), []).append(acl["operation"])
    return [
        {"principal": principal, permission: sorted(operations), kind: name}
        | ({"prefixed": True} if pattern == "prefixed" else {})
        | ({"host": host} if host != "*" else {})
        for (principal, permission, kind, name, pattern, host), operations in sorted(grouped.items())
    ]


def _quota_entry(quota: Mapping[str, Any]) -> dict[str, Any]:
    names = {k: DEFAULT_ENTITY if name is None else name for k, name in sorted(quota["entity"].items(), reverse=True)}
    return {**names, "limits": {key: format_limit(key, value) for key, value in sorted(quota["values"].items())}}
