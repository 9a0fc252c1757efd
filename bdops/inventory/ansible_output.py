"""Writes the bdops inventory for an imported Ansible one, with folded host ranges and proposed components."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from typing import Any

import yaml

from bdops.inventory.ranges import fold
from bdops.registry import COMPONENTS, settings

_HEAD = """# Imported from an Ansible inventory. Check the components, then: bdops inventory validate -i FILE
"""
_IDS = ("node_id", "myid")


class _Dumper(yaml.SafeDumper):
    """Repeats shared values instead of writing anchors, because the file is edited by hand."""

    def ignore_aliases(self, data: Any) -> bool:
        return True


def _text(dumper: yaml.SafeDumper, text: str) -> yaml.ScalarNode:
    """Quote what any version of YAML may read as a number, such as `0o17` or `1e3`."""
    style = "'" if re.fullmatch(r"[-+]?(?:0[ox]\w+|[\d_]*\.?\d[\d_]*(?:[eE][-+]?\d+)?)", text) else None
    return dumper.represent_scalar("tag:yaml.org,2002:str", text, style)


_Dumper.add_representer(str, _text)


def inventory_text(
    cluster: str,
    variables: Mapping[str, Any],
    hosts: Mapping[str, Mapping[str, Any]],
    proposed: Mapping[str, Any],
    doubtful: Sequence[tuple[str, str]],
    notes: Sequence[str],
) -> str:
    """Render the inventory. Hosts with identical sections share a range, and uncertain components become comments."""
    body: dict[str, Any] = {}
    if variables:
        body["vars"] = dict(variables)
    body["hosts"] = _folded(hosts)
    if proposed:
        body["components"] = proposed
    text = _HEAD
    text += "".join(f"# {note}\n" for note in notes)
    text += yaml.dump(
        {"version": 1, "clusters": {cluster: body}},
        Dumper=_Dumper,
        sort_keys=False,
        default_flow_style=None,
        width=120,
        allow_unicode=True,
    )
    if doubtful:
        text += "# Groups that may be components, and do not say which part of them:\n"
        text += "".join(f"#   {component}: {{hosts: '@{group}'}}\n" for component, group in doubtful)
    return text


def _folded(hosts: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    same: dict[str, list[str]] = {}
    for name, section in hosts.items():
        same.setdefault(json.dumps(section, sort_keys=True, default=str), []).append(name)
    return {fold(names): dict(hosts[names[0]]) for names in same.values()}


def groups_of(component: Mapping[str, Any]) -> set[str]:
    """Return the groups that a proposed component runs on."""
    sections = (component, *component.get("roles", {}).values())
    return {section["hosts"].removeprefix("@") for section in sections if "hosts" in section}


def with_settings(component: Mapping[str, Any], by_host: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    """Add the settings of a component's hosts: shared ones to the component, and the rest under `instances`."""
    first = next(iter(by_host.values()))
    shared = {
        key: value
        for key, value in first.items()
        if key not in _IDS and all(own.get(key) == value for own in by_host.values())
    }
    rest = {host: {key: own[key] for key in own if key not in shared} for host, own in by_host.items()}
    instances = _folded({host: own for host, own in rest.items() if own})
    return {**component, **shared, **({"instances": instances} if instances else {})}


def propose_components(groups: Sequence[str]) -> tuple[dict[str, Any], list[tuple[str, str]]]:
    """Return the components that group names identify, and the groups that only resemble a component."""
    proposed: dict[str, Any] = {}
    taken: set[str] = set()
    names = {component: (component, *settings(component).other_names) for component in COMPONENTS}
    for component in COMPONENTS:
        for role in settings(component).roles:
            spellings = (*role.other_names, *(f"{name}_{role.name}" for name in names[component]))
            for group in _called(groups, spellings):
                proposed.setdefault(component, {"roles": {}})["roles"].setdefault(role.name, {"hosts": f"@{group}"})
                taken.add(group)
    for component in COMPONENTS:
        # With separate processes per role, a name such as `hadoop` does not identify the role.
        whole = names[component] if settings(component).shared_process else (component,)
        for group in _called(groups, (*whole, *(f"{name}_server" for name in whole))):
            taken.add(group)
            # If there are role groups too, this one is usually their parent.
            proposed.setdefault(component, {"hosts": f"@{group}"})
    doubtful = [
        (component, group)
        for group in groups
        if group not in taken
        for component in COMPONENTS
        if any(f"{group.lower()}_".startswith((f"{name}_", f"{name}-")) for name in names[component])
    ]
    return proposed, doubtful


def _called(groups: Sequence[str], words: Sequence[str]) -> list[str]:
    """Return the groups with one of these names, or its plural."""
    wanted = {spelling for word in words for spelling in (word, f"{word}s")}
    return [group for group in groups if group.lower().replace("-", "_") in wanted]
