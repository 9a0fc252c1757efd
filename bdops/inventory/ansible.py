"""Imports an Ansible inventory: INI, YAML, a directory of them, or the JSON of `ansible-inventory --list`.

Group variables are merged into the hosts in Ansible's order: parents, then child groups, then the host's own.
`group_vars` and `host_vars` count too. A note names each secret and setting that is left out.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import Any

from bdops.core.sanitize import escaped
from bdops.errors import ConfigError
from bdops.inventory.ansible_connection import connection_of
from bdops.inventory.ansible_ini import Group, Groups, add_hosts, ansible_error, parse_ini
from bdops.inventory.ansible_output import groups_of, inventory_text, propose_components, with_settings
from bdops.inventory.ansible_secrets import Vaulted, without_secrets
from bdops.inventory.ansible_settings import HostVariables
from bdops.inventory.problems import raise_all
from bdops.inventory.ranges import NAME, fold
from bdops.user_files.yaml_data import plain
from bdops.user_files.yaml_source import Dialect, parse_yaml, read_text


class _Notes:
    """Collects notes, and prints each one once with all the hosts that it applies to."""

    def __init__(self) -> None:
        self._hosts: dict[str, list[str]] = {}

    def add(self, host: str, text: str) -> None:
        self._hosts.setdefault(escaped(text), []).append(host)

    def lines(self) -> list[str]:
        return [f"{fold(hosts)}: {text}" for text, hosts in self._hosts.items()]


_YAML_11 = {"yes": True, "Yes": True, "YES": True, "on": True, "On": True, "ON": True,
            "no": False, "No": False, "NO": False, "off": False, "Off": False, "OFF": False}  # fmt: skip
_DIALECT = Dialect(words=_YAML_11, tags={"!vault": lambda _: Vaulted(), "!unsafe": str}, exact_numbers=True)

_IGNORED_ENDINGS = ("~", ".orig", ".bak", ".swp", ".cfg", ".retry", ".pyc", ".pyo", ".rpm", ".md", ".txt", ".rst")
_IGNORED_NAMES = ("group_vars", "host_vars", "vars_plugins")
"""What Ansible skips in an inventory directory."""
_EXPORT_HINT = "Run `ansible-inventory -i INVENTORY --list > hosts.json`, and import that file."


def import_inventory(path: Path, cluster: str) -> tuple[str, list[str]]:
    """Convert an Ansible inventory to the text of a bdops inventory, with notes on what was omitted.

    Raises ConfigError with file and line if the input is not an Ansible inventory.
    """
    if not NAME.fullmatch(cluster):
        raise ansible_error(f"{cluster!r} is not a name for a cluster", "--name", hint="letters, digits, dashes, dots")
    groups = read_groups(path)
    _add_vars_files(groups, path if path.is_dir() else path.parent)
    notes = _Notes()
    components, doubtful = propose_components(sorted(groups.keys() - {"all", "ungrouped"}))
    hosts: dict[str, dict[str, Any]] = {}
    settings: dict[str, dict[str, Any]] = {component: {} for component in components}
    for host in _all_hosts(groups):
        name, members = _name(host), _groups_of(host, groups)
        note = partial(notes.add, name)
        variables = _merged(host, members, groups)
        known = HostVariables(variables, note)
        hosts[name] = _host(host, without_secrets(variables, note), members, known.rack(), note)
        for component, section in components.items():
            if not groups_of(section).isdisjoint(members):
                settings[component][name] = known.settings(component)
        known.note_unused()
    if not hosts:
        raise ansible_error("the inventory has no hosts", str(path))
    components = {
        name: with_settings(section, settings[name]) for name, section in components.items() if settings[name]
    }
    common = _take_common(hosts, groups["all"].vars)
    return inventory_text(cluster, common, hosts, components, doubtful, notes.lines()), notes.lines()


def read_groups(path: Path) -> Groups:
    """Return the groups of an inventory, `all` and `ungrouped` among them. Raises ConfigError."""
    groups: Groups = {}
    for file in _inventory_files(path):
        _add_file(file, groups)
    groups.setdefault("all", Group())
    groups.setdefault("ungrouped", Group())
    for group in list(groups.values()):
        for child in group.children:
            groups.setdefault(child, Group())
    _refuse_loops(groups, str(path))
    return groups


def _inventory_files(path: Path) -> Iterator[Path]:
    if not path.is_dir():
        yield path
        return
    try:
        entries = sorted(path.iterdir())
    except OSError as e:
        raise ansible_error(f"cannot read the directory: {e.strerror}", str(path)) from None
    for entry in entries:
        if not (entry.name.startswith(".") or entry.name.endswith(_IGNORED_ENDINGS) or entry.name in _IGNORED_NAMES):
            yield from _inventory_files(entry)


def _add_file(path: Path, groups: Groups) -> None:
    text = read_text(path)
    if text.startswith("#!"):
        raise ansible_error("a script that prints an inventory is not run", str(path), hint=_EXPORT_HINT)
    if text.startswith("$ANSIBLE_VAULT"):
        raise ansible_error("the file is encrypted by Ansible Vault", str(path), hint=_EXPORT_HINT)
    parsed = None if path.suffix == ".ini" else _yaml_data(text, path)
    if not parsed:
        parse_ini(text, str(path), groups)
        return
    if isinstance(parsed.get("plugin"), str):
        raise ansible_error("an inventory plugin is not run", str(path), hint=_EXPORT_HINT)
    for name, body in (_from_listing(parsed, str(path)) if "_meta" in parsed else parsed).items():
        _add_yaml_group(name, body, groups, str(path))


def _from_listing(listing: dict[str, Any], file: str) -> dict[str, Any]:
    """Rewrite the JSON of `ansible-inventory --list` as a YAML inventory. Its host variables are in `_meta`."""
    meta = listing["_meta"]
    hostvars = meta.get("hostvars", {}) if isinstance(meta, dict) else None
    if not isinstance(hostvars, dict):
        raise ansible_error("_meta.hostvars must be a mapping", file)
    groups: dict[str, Any] = {}
    for name, body in listing.items():
        if name != "_meta":
            groups[name] = body = {"hosts": body} if isinstance(body, list) else body
            for key in ("hosts", "children"):
                if isinstance(body, dict) and isinstance(body.get(key), list):
                    body[key] = dict.fromkeys(map(str, body[key]))
    # Last, because these variables are final. Every host is in `ungrouped` then, which is not imported as a group.
    return {**groups, "ungrouped": {"hosts": {**_hosts_of(groups.get("ungrouped")), **_unwrapped(hostvars)}}}


def _hosts_of(body: Any) -> dict[str, Any]:
    hosts = body.get("hosts") if isinstance(body, dict) else None
    return hosts if isinstance(hosts, dict) else {}


def _unwrapped(value: Any) -> Any:
    """Unwrap `{"__ansible_unsafe": text}`, which `ansible-inventory` writes for text that is not a template."""
    if isinstance(value, dict):
        return value.get("__ansible_unsafe") or {key: _unwrapped(inner) for key, inner in value.items()}
    return [_unwrapped(inner) for inner in value] if isinstance(value, list) else value


def _yaml_data(text: str, path: Path) -> dict[str, Any] | None:
    """Parse the file as YAML, or return None if it seems to be INI. A file with a YAML suffix must parse."""
    errors: list[ConfigError] = []
    has_yaml_suffix = path.suffix in (".yaml", ".yml", ".json")
    try:
        parsed = plain(parse_yaml(text, str(path), errors, _DIALECT))
    except ConfigError:
        if has_yaml_suffix:
            raise
        return None
    if isinstance(parsed, dict):
        raise_all(errors)
        return parsed
    if has_yaml_suffix:
        raise ansible_error("expected groups: a mapping with `all:` at the top", str(path))
    return None


def _add_yaml_group(name: str, body: Any, groups: Groups, file: str) -> None:
    group = groups.setdefault(name, Group())
    if body is None:
        return
    if not isinstance(body, dict):
        raise ansible_error(f"group {name}: expected a mapping with hosts, children and vars", file)
    for key, value in body.items():
        if key not in ("hosts", "children", "vars"):
            raise ansible_error(f"group {name}: {key!r} is none of hosts, children and vars", file)
        if value is not None and not isinstance(value, dict):
            raise ansible_error(f"group {name}: {key} must be a mapping", file)
    for pattern, variables in (body.get("hosts") or {}).items():
        if variables is not None and not isinstance(variables, dict):
            raise ansible_error(f"host {pattern} of group {name}: expected its variables as a mapping", file)
        add_hosts(group, pattern, variables or {}, file)
    group.vars |= body.get("vars") or {}
    for child, inner in (body.get("children") or {}).items():
        group.children.append(child)
        _add_yaml_group(child, inner, groups, file)


def _add_vars_files(groups: Groups, folder: Path) -> None:
    """Apply `group_vars/NAME` and `host_vars/NAME`, each a YAML file or a directory of them."""
    for name, group in groups.items():
        for file in _vars_files(folder / "group_vars", name):
            group.vars |= _vars_of(file)
    for host in _all_hosts(groups):
        for file in _vars_files(folder / "host_vars", host):
            owner = next(group for group in groups.values() if host in group.hosts)
            values = _vars_of(file)
            for group in groups.values():
                if host in group.hosts:
                    group.hosts[host] = {k: v for k, v in group.hosts[host].items() if k not in values}
            owner.hosts[host] |= values


def _vars_files(folder: Path, name: str) -> list[Path]:
    if "/" in name or name.startswith("."):
        return []
    candidates = [folder / f"{name}{suffix}" for suffix in ("", ".yml", ".yaml", ".json")]
    files = [path for path in candidates if path.is_file()]
    if candidates[0].is_dir():
        files += sorted(path for path in candidates[0].rglob("*") if path.is_file() and not path.name.startswith("."))
    return files


def _vars_of(file: Path) -> dict[str, Any]:
    text = read_text(file)
    if text.startswith("$ANSIBLE_VAULT"):
        return {f"{file.name} (a whole file)": Vaulted()}
    errors: list[ConfigError] = []
    parsed = plain(parse_yaml(text, str(file), errors, _DIALECT))
    raise_all(errors)
    if parsed is not None and not isinstance(parsed, dict):
        raise ansible_error("expected variables: a mapping", str(file))
    return parsed or {}


# What a host inherits ---------------------------------------------------------------------------------------


def _all_hosts(groups: Groups) -> list[str]:
    return list(dict.fromkeys(host for group in groups.values() for host in group.hosts))


def _refuse_loops(groups: Groups, file: str) -> None:
    done: set[str] = set()

    def visit(name: str, above: tuple[str, ...]) -> None:
        if name in above:
            raise ansible_error(f"group {name} is a child of itself: {' > '.join((*above, name))}", file)
        if len(above) > 100:
            raise ansible_error("the groups are nested deeper than 100 levels", file)
        if name not in done:
            for child in groups[name].children:
                visit(child, (*above, name))
            done.add(name)

    for name in groups:
        visit(name, ())


def _groups_of(host: str, groups: Groups) -> list[str]:
    """Return a host's groups in the order in which their variables apply: `all` first, then parents, then children."""
    parents: dict[str, list[str]] = {}
    for name, group in groups.items():
        for child in group.children:
            parents.setdefault(child, []).append(name)

    depths: dict[str, int] = {"all": 0}

    def depth(name: str) -> int:
        if name not in depths:
            depths[name] = 1 + max((depth(parent) for parent in parents.get(name, ())), default=0)
        return depths[name]

    members: set[str] = {"all"}
    waiting = [name for name, group in groups.items() if host in group.hosts]
    while waiting:
        name = waiting.pop()
        if name not in members:
            members.add(name)
            waiting += parents.get(name, [])

    def priority(name: str) -> int:
        value = groups[name].vars.get("ansible_group_priority", 1)
        return value if isinstance(value, int) else 1

    return sorted(members, key=lambda name: (depth(name), priority(name), name))


def _name(host: str) -> str:
    """Return a valid bdops host name. An IPv6 address is not one."""
    return host if NAME.fullmatch(host) else "".join(c if c.isalnum() or c in "._-" else "-" for c in host).strip("-")


def _merged(host: str, members: list[str], groups: Groups) -> dict[str, Any]:
    merged: dict[str, Any] = {}
    for name in members:
        merged |= groups[name].vars
    for name in members:
        merged |= groups[name].hosts.get(host, {})
    return merged


def _host(
    host: str, variables: dict[str, Any], members: list[str], rack: str | None, note: Callable[[str], None]
) -> dict[str, Any]:
    """Return the section of one host."""
    connection, used = connection_of(host, variables, note)
    section = {
        "address": host if _name(host) != host else None,
        **connection,
        "rack": rack,
        "groups": sorted(set(members) - {"all", "ungrouped"}),
        "vars": {key: value for key, value in variables.items() if key not in used and not (rack and key == "rack")},
    }
    return {key: value for key, value in section.items() if value}


def _take_common(hosts: dict[str, dict[str, Any]], of_all: dict[str, Any]) -> dict[str, Any]:
    """Move the variables of the group `all` from the hosts to the cluster, if every host has kept them unchanged."""
    common = {
        key: value
        for key, value in of_all.items()
        if all(key in host.get("vars", ()) and host["vars"][key] == value for host in hosts.values())
    }
    for host in hosts.values():
        if own := {key: value for key, value in host.pop("vars", {}).items() if key not in common}:
            host["vars"] = own
    return common
