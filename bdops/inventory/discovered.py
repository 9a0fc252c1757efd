"""Writes a first inventory from what one server of each system reports about its cluster."""

from __future__ import annotations

import tempfile
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from ipaddress import ip_address
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import yaml

from bdops.core.model import Instance, is_ip
from bdops.core.shell import command
from bdops.errors import BdopsError, ConfigError, NotAuthorised, StateUnknown, Unreachable, UsageError
from bdops.inventory.load import load_inventory
from bdops.inventory.origins import LoadedInventory
from bdops.inventory.ranges import fold
from bdops.plugin.discovery import DiscoveredServer, Discoverer, Discovery
from bdops.registry import COMPONENTS, component, settings
from bdops.transport.http_errors import TLS_NOT_AGREED, TlsFailed

HEAD = """\
# Written by `bdops inventory init` from what the servers report. Review it before use.
# `bdops doctor connect -i FILE` tests every connection, and names any line here that is wrong.
# Restarts and host checks also need these settings, which the servers cannot report:
#   ssh: {user: ops, keys: [~/.ssh/id_ed25519]}              # for the cluster
#   service: {manager: systemd, unit: kafka, sudo: true}     # for each component
# A server that was down may be missing. Add it, because checks cover only the servers listed here.
"""
SECTION = dict[str, Any]


@dataclass(frozen=True, slots=True, kw_only=True)
class SeedAddress:
    """A server address from the command line, such as `kafka1:9092` or `https://es1:9200`."""

    component: str
    host: str
    port: int | None = None
    scheme: str = ""

    @property
    def tls(self) -> bool:
        return self.scheme == "https"

    @classmethod
    def of(cls, component: str, text: str) -> SeedAddress:
        """Parse a URL, or the first server of a client connection string.

        Raises UsageError if it is not an address, or has parts that the inventory cannot express.
        """
        scheme, _, rest = text.partition(",")[0].rpartition("://")
        where, _, path = rest.partition("/")
        who, _, where = where.rpartition("@")
        try:
            to = urlsplit(f"//[{where}]" if is_ip(where) and ":" in where else f"//{where}")
            host, port = to.hostname, to.port
        except ValueError:
            host = port = None
        shown = text.rpartition("@")[2]  # A password may contain any other character.
        if not host:
            hint = command("bdops inventory init", f"--{component}", "HOST")
            raise UsageError(f"--{component} {shown}: expected HOST:PORT", hint=hint)
        if who:
            raise UsageError(
                f"--{component} {shown}: a login cannot be part of the address",
                hint=f"`--setting {component}.user=NAME --setting {component}.password.file=FILE`",
            )
        if path and scheme.lower() in ("http", "https"):
            raise UsageError(
                f"--{component} {shown}: bdops cannot go through a proxy that has the servers below /{path}",
                hint="bdops connects to each server directly. Name one that can be reached without the proxy.",
            )
        return cls(component=component, host=host, port=port, scheme=scheme.lower())

    def section(self, given: SECTION) -> SECTION:
        """Return the given settings, plus what the address implies for all servers."""
        return {**({"tls": {}} if self.tls else {}), **given}


def seed_instance(named: SeedAddress, given: SECTION) -> Instance:
    """Return the seed server as an instance with the given settings. Raises ConfigError if they are invalid."""
    entrance = entrance_of(named.component)
    section = named.section(given)
    if named.port:
        section[entrance.port] = named.port
    section |= {"roles": {entrance.role: {"hosts": ["asked"]}}} if entrance.role else {"hosts": ["asked"]}
    body = {"hosts": {"asked": {"address": named.host}}, "components": {named.component: section}}
    loaded = _loaded(yaml.safe_dump({"version": 1, "clusters": {"asked": body}}), [named.component])
    return loaded.clusters[0].deployments[0].instances[0]


def _loaded(text: str, components: Iterable[str]) -> LoadedInventory:
    with tempfile.NamedTemporaryFile("w", suffix=".yaml", encoding="utf-8") as file:
        file.write(text)
        file.flush()
        return load_inventory(Path(file.name), {name: settings(name) for name in components})


def require_valid(text: str, components: Iterable[str]) -> None:
    """Raise ConfigError if the inventory needs manual fixes, for example if two servers report one address."""
    try:
        _loaded(text, components)
    except ConfigError as e:
        raise ConfigError(f"the servers' answers do not make a valid inventory: {e.message}", hint=e.hint) from e


def discover_from_seed(named: SeedAddress, given: SECTION, *, timeout_s: float) -> Discovery:
    """Discover the seed server's cluster. Raises the client's errors, or StateUnknown for an unexpected response."""
    try:
        return entrance_of(named.component).ask(seed_instance(named, given), timeout_s)
    except BdopsError as e:
        if isinstance(e, NotAuthorised | TlsFailed | ConfigError) or e.code == TLS_NOT_AGREED:
            e.add_next_step(
                f"Pass settings with `--setting {named.component}.KEY=VALUE`, and a secret as `...password.file=FILE`.",
                unless="--setting",
            )
        usual = {"http": 80, "https": 443}.get(named.scheme)
        if usual and not named.port and isinstance(e, Unreachable):
            url = f"{named.scheme}://{named.host}:{usual}"
            port = f"no port was named, and browsers take {usual}: --{named.component} {url}"
            e.hint = f"{e.hint}{'' if e.hint.endswith('?') else '.'} Or: {port}" if e.hint else port
        raise
    except (ValueError, LookupError, TypeError) as e:
        raise StateUnknown(
            f"the server's description of its cluster is not understood: {type(e).__name__}: {e}",
            where=named.host,
            hint="write the inventory by hand: inventory/three-hosts.yaml is an example",
        ) from e


def entrance_of(name: str) -> Discoverer:
    """Return a component's discoverer. Raises UsageError if it has none."""
    discoverer: Discoverer | None = component(name).discoverer
    if discoverer is None:
        raise UsageError(f"{COMPONENTS[name]} does not support discovery: write its inventory by hand")
    return discoverer


def inventory_text(cluster: str, discoveries: Mapping[str, Discovery], given: Mapping[str, SECTION]) -> str:
    """Render the inventory: all hosts, and each component's roles, shared settings and per-server settings."""
    discoveries = {name: _separate_hosts(name, discovery) for name, discovery in discoveries.items()}
    names = _host_names({s.address for discovery in discoveries.values() for s in discovery.servers})
    racks = {names[s.address]: s.rack for discovery in discoveries.values() for s in discovery.servers if s.rack}
    hosts = {
        name: {
            **({"rack": racks[name]} if name in racks else {}),
            **({"address": _address(name, address.partition(" ")[0])} if name != address else {}),
        }
        for address, name in names.items()
    }
    place = {address: n for n, address in enumerate(names)}
    components = {
        name: _component(
            name,
            replace(discovery, servers=sorted(discovery.servers, key=lambda s: place[s.address])),
            names,
            given.get(name, {}),
        )
        for name, discovery in discoveries.items()
    }
    body = {"version": 1, "clusters": {cluster: {"hosts": _folded(hosts), "components": components}}}
    notes = "".join(f"# {note}\n" for discovery in discoveries.values() for note in discovery.notes)
    return HEAD + notes + yaml.safe_dump(body, sort_keys=False, default_flow_style=None, width=120, allow_unicode=True)


def _separate_hosts(name: str, discovery: Discovery) -> Discovery:
    """Give a second server of one kind on es1 the address `es1 2`, because an inventory host runs only one."""
    shared, seen, servers = settings(name).shared_process, Counter[tuple[str, str]](), []
    for server in discovery.servers:
        kind = (server.address, "" if shared else server.roles[0])
        seen[kind] += 1
        servers.append(replace(server, address=f"{server.address} {seen[kind]}") if seen[kind] > 1 else server)
    return replace(discovery, servers=servers)


def _host_names(places: set[str]) -> dict[str, str]:
    """Name each address by its first label if that is unique, and sort the result."""
    addresses = {place.partition(" ")[0] for place in places}
    first = {a: a if is_ip(a) else a.partition(".")[0] for a in addresses}
    several = {f for f in first.values() if sum(1 for other in first.values() if other == f) > 1}
    host_names = {a: a if f in several else f for a, f in first.items()}
    host_names = {a: f"host-{name.replace(':', '-')}" if ":" in name else name for a, name in host_names.items()}
    host_names |= {p: f"{host_names[p.partition(' ')[0]]}_{p.partition(' ')[2]}" for p in places if " " in p}
    return dict(sorted(host_names.items(), key=lambda item: (not is_ip(item[0]), _order(item[0]), item[1])))


def _order(address: str) -> int:
    return int(ip_address(address)) if is_ip(address) else 0


def _address(name: str, address: str) -> str:
    """Replace the name in an address with `{name}`, so that similar hosts fold into one range."""
    return address.replace(name, "{name}", 1) if address.startswith(f"{name}.") else address


def _folded(hosts: Mapping[str, SECTION]) -> SECTION:
    same: dict[str, list[str]] = {}
    for name, section in hosts.items():
        same.setdefault(repr(section), []).append(name)
    return {_range(names): hosts[names[0]] for names in same.values()}


def _range(names: Sequence[str]) -> str:
    return names[0] if len(names) == 1 else fold(names)


def _component(name: str, discovery: Discovery, names: Mapping[str, str], given: SECTION) -> SECTION:
    roles: dict[str, list[str]] = {}
    for server in discovery.servers:
        for role in server.roles:
            roles.setdefault(role, []).append(names[server.address])
    own = {_instance(name, s, names): dict(s.settings) for s in discovery.servers}
    by_role = {
        role: {"hosts": _range(hosts), **_common([s.settings for s in discovery.servers if role in s.roles])}
        for role, hosts in roles.items()
    }
    if settings(name).shared_process:
        # One process has all of a host's roles, so they share one set of settings.
        shared = _common(list(own.values()))
        by_role = {role: {"hosts": _range(hosts)} for role, hosts in roles.items()}
    else:
        shared = {}
    for server in discovery.servers:
        own_settings = own[_instance(name, server, names)]
        for key in shared if shared else by_role[server.roles[0]]:
            own_settings.pop(key, None)
    left = {instance: own_settings for instance, own_settings in own.items() if own_settings}
    return {**discovery.settings, **given, **shared, "roles": by_role, **({"instances": left} if left else {})}


def _instance(component_name: str, server: DiscoveredServer, names: Mapping[str, str]) -> str:
    host = names[server.address]
    return host if settings(component_name).shared_process else f"{host}/{server.roles[0]}"


def _common(sections: Sequence[Mapping[str, Any]]) -> SECTION:
    """Return the settings that all sections have with the same value."""
    first = sections[0] if sections else {}
    return {key: value for key, value in first.items() if all(s.get(key, _MISSING) == value for s in sections)}


_MISSING = object()
