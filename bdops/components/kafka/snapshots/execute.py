"""Run the steps of a restore, and verify each against freshly read metadata."""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping
from typing import Any

from bdops.components.kafka.client import alter
from bdops.components.kafka.facts.retention import may_delete
from bdops.components.kafka.operations.offsets.commit import commit
from bdops.components.kafka.snapshots import requests
from bdops.components.kafka.snapshots.collect import Brokers
from bdops.components.kafka.snapshots.content import CONFIG_RESOURCES, DEFAULT, Metadata, acl_text, quota_text
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_list, plural
from bdops.errors import BdopsError, StepBlocked, Unreachable
from bdops.plugin.driver import DONE, Progress, pending

REQUEST_S = 60.0
_TOPIC, _BROKER = 2, 4


def run_step(brokers: Brokers, kind: str, items: Any, say: Callable[[str], None], timeout_s: float) -> None:
    """Run one step (see `restore.Work`) and log the previous values to the journal. Raises BdopsError."""
    deadline = time.monotonic() + min(request_timeout(REQUEST_S), timeout_s)
    if kind == "create-topics":
        brokers.controller(lambda c, d: requests.create_topics(c, items, d), deadline)
    elif kind == "add-partitions":
        for name, body in items.items():
            say(f"{name}: adding {body['to'] - body['from']} to its {plural(body['from'], 'partition')}")
        brokers.controller(lambda c, d: requests.add_partitions(c, items, d), deadline)
    elif kind == "configs":
        say(requests.config_changes(items))
        for resource in items:
            _set_configs(brokers, resource, deadline)
    elif kind == "create-acls":
        brokers.any(lambda c, d: requests.create_acls(c, items, d), deadline)
    elif kind == "delete-acls":
        say(f"deleted: {'; '.join(acl_text(a) for a in items)}")
        brokers.any(lambda c, d: requests.delete_acls(c, items, d), deadline)
    elif kind == "quotas":
        say("; ".join(f"{quota_text(q['entity'])}: was {q['previous']}, becomes {q['changes']}" for q in items))
        brokers.any(lambda c, d: requests.alter_quotas(c, items, d), deadline)
    elif kind == "offsets":
        say(f"{items['group']}: was {items['previous']}")
        commit(brokers, items["group"], items["offsets"], say, deadline)
    elif kind == "delete-topics":
        brokers.controller(lambda c, d: requests.delete_topics(c, items, d), deadline)
    else:
        raise BdopsError(f"unknown restore step {kind!r}", code="BUG")


def _set_configs(brokers: Brokers, resource: Mapping[str, Any], deadline: float) -> None:
    kind, name = resource["type"], resource["name"]

    def change(connection: Any, until: float) -> None:
        alter.set_configs(connection, kind, name, resource["changes"], until)

    if kind == _BROKER and name:
        # Only the broker itself accepts changes to its configuration.
        if int(name) not in brokers.connections:
            raise Unreachable(
                f"broker {name} is not reachable: {brokers.silent.get(name, 'it is no longer registered')}"
            )
        change(brokers.connections[int(name)], deadline)
    else:
        brokers.any(change, deadline)


def step_progress(live: Metadata, kind: str, items: Any) -> Progress:
    """Return whether a step has taken effect. Unreadable metadata never counts as success."""
    if unread := _read_errors(live, kind, items):
        return pending(f"the current metadata to be readable: {unread}")
    missing = list(_MISSING[kind](live, items))
    return pending(f"{plural(len(missing), 'change')} to take effect: {format_list(missing, 3)}") if missing else DONE


def _read_errors(live: Metadata, kind: str, items: Any) -> str:
    """Return the read errors that make it impossible to confirm a removal, or "".

    Steps that add something need no such test, because unread entries count as missing.
    """
    if kind in ("delete-topics", "add-partitions"):
        errors = live.unread_of("topics")
    elif kind == "delete-acls":
        errors = live.unread_of("acls")
    elif kind == "quotas":
        errors = live.unread_of("quotas")
    elif kind == "configs":
        kinds = {r["type"] for r in items}
        names = {f"brokers/{r['name'] or DEFAULT}" for r in items if r["type"] == _BROKER}
        errors = {k: why for k, why in live.unread.items() if k in names}
        errors |= live.unread_of("topics") if _TOPIC in kinds else {}
        errors |= live.unread_of("resources") if kinds - {_TOPIC, _BROKER} else {}
    else:
        errors = {}
    return "; ".join(f"{key}: {why}" for key, why in errors.items())


def _missing_topics(live: Metadata, items: Any) -> list[str]:
    """Return the topics not yet created. Raises OperationFailed if one exists with another partition count."""
    existing = live.part("topics")
    for name, body in items.items():
        if name in existing and len(existing[name]["partitions"]) != len(body["assignment"]):
            raise StepBlocked(
                f"topic {name} was created in the meantime, with "
                f"{plural(len(existing[name]['partitions']), 'partition')} instead of {len(body['assignment'])}",
                where=name,
                hint="Abort this job and plan the restore again.",
                code="CHANGED_MEANWHILE",
            )
    return [
        name
        for name, body in items.items()
        if name not in existing or any(existing[name]["configs"].get(k) != v for k, v in body["configs"].items())
    ]


def _missing_configs(live: Metadata, items: Any) -> list[str]:
    return [
        f"{r['name'] or DEFAULT} {key}"
        for r in items
        if r["type"] != _TOPIC or r["name"] in live.part("topics")
        for key, value in r["changes"].items()
        if _current_configs(live, r).get(key) != value
    ]


def require_same_retention(live: Metadata, items: Any) -> None:
    """Raise OperationFailed if a setting changed after planning, so that the step may now delete records."""
    for resource in items:
        if resource["type"] == _TOPIC and resource["name"] not in live.part("topics") and not live.unread_of("topics"):
            continue
        for key, wanted in resource["changes"].items():
            current = _current_configs(live, resource).get(key)
            if current not in (wanted, resource["previous"][key]) and may_delete(key, current, wanted):
                raise StepBlocked(
                    f"{key} changed after the plan was made, and restoring it may now delete records",
                    where=resource["name"] or DEFAULT,
                    hint="Abort this job and plan the restore again.",
                    code="CHANGED_MEANWHILE",
                )


def _current_configs(live: Metadata, resource: Mapping[str, Any]) -> Mapping[str, str]:
    kind, name = resource["type"], resource["name"]
    if kind == _TOPIC:
        configs: Mapping[str, str] = live.part("topics").get(name, {}).get("configs", {})
    elif kind == _BROKER:
        configs = live.part("brokers").get(name or DEFAULT, {}).get("configs", {})
    else:
        configs = live.part("resources").get(f"{CONFIG_RESOURCES[kind]} {name}", {})
    return configs


def _missing_quotas(live: Metadata, items: Any) -> list[str]:
    existing = {name: body["values"] for name, body in live.part("quotas").items()}
    return [
        f"{quota_text(q['entity'])} {key}"
        for q in items
        for key, value in q["changes"].items()
        if existing.get(quota_text(q["entity"]), {}).get(key) != value
    ]


def _missing_offsets(live: Metadata, items: Any) -> list[str]:
    current = live.part("groups").get(items["group"], {}).get("offsets", {})
    return [p for p, offset in items["offsets"].items() if current.get(p, {}).get("offset") != offset]


_MISSING: Mapping[str, Any] = {
    "create-topics": _missing_topics,
    "add-partitions": lambda live, items: [
        n for n, b in items.items() if n in live.part("topics") and len(live.part("topics")[n]["partitions"]) < b["to"]
    ],
    "configs": _missing_configs,
    "create-acls": lambda live, items: [acl_text(a) for a in items if acl_text(a) not in live.part("acls")],
    "delete-acls": lambda live, items: [acl_text(a) for a in items if acl_text(a) in live.part("acls")],
    "quotas": _missing_quotas,
    "offsets": _missing_offsets,
    # A topic that was recreated under the same name has another ID and does not count.
    "delete-topics": lambda live, items: [
        n for n, id in items.items() if live.part("topics").get(n, {}).get("id") == id
    ],
}
