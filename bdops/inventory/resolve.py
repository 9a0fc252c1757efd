"""Converts a validated document to the frozen model of hosts, instances and their inherited values.

Values are inherited in the order cluster, component, role, host, instance. Errors that involve several places, such as
an unknown host or two instances on one port, are found here.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from bdops.core.model import (
    BOOT_ID_FILE,
    WORK_DIR,
    CheckOverride,
    Cluster,
    Deployment,
    Hooks,
    Host,
    Instance,
    Mute,
    Ssh,
)
from bdops.errors import ConfigError
from bdops.inventory import documents
from bdops.inventory.components import ComponentResolver
from bdops.inventory.levels import default_values, set_fields
from bdops.inventory.origins import Layer, Origins
from bdops.inventory.placement import Scope
from bdops.inventory.problems import Problems, spelling_hint
from bdops.inventory.ranges import MAX_HOSTS, NAME, BadRange, expand
from bdops.inventory.services import shared_services
from bdops.inventory.validation import SettingsReader, bad_ssh_secrets
from bdops.plugin.component import ComponentSettings
from bdops.transport.ssh.config import settings_of

_HOST_SETTINGS = ("work_dir", "reboot_command", "boot_id_file")
"""The host settings that a cluster can set for all its hosts."""
_ADDRESS = re.compile(r"[A-Za-z0-9_:][A-Za-z0-9_.:%\-]*")
_WORK_DIR = re.compile(r"(/[^/{}\x00-\x1f]+)+")


def resolve_cluster(
    name: str,
    doc: documents.ClusterDoc,
    settings: Mapping[str, ComponentSettings],
    reader_of: Callable[[str], SettingsReader],
    problems: Problems,
    origins: Origins,
) -> Cluster:
    """Resolve as much of the cluster as possible, and add errors to `problems`."""
    path = ("clusters", name)
    if not NAME.fullmatch(name):
        problems.add(path, "expected a name of letters, digits, dots, dashes and underscores")
    bad_ssh_secrets(doc.ssh, (*path, "ssh"), problems)
    hosts, sections, complete = _hosts(name, doc, problems, origins)
    scope = Scope(name=name, doc=doc, hosts=hosts, sections=sections, complete=complete, problems=problems)
    checks = check_overrides(doc.checks)
    mutes = tuple(_mute(mute) for mute in doc.mutes)
    deployments = []
    for component, part in doc.components.items():
        at = (*path, "components", component)
        if component not in settings:
            known = next((name for name, s in settings.items() if component.lower() in s.other_names), None)
            hint = f"did you mean {known}?" if known else spelling_hint(component, settings, "components")
            problems.add(at, "unknown component", hint=hint)
            continue
        resolver = ComponentResolver(scope, component, part, settings[component], reader_of(component))
        instances, level = resolver.resolve(origins)
        deployments.append(
            Deployment(
                cluster=name,
                component=component,
                instances=instances,
                settings=level,
                checks={**checks, **check_overrides(part.checks)},
                mutes=(*mutes, *(_mute(mute) for mute in part.mutes)),
                hooks=Hooks(**set_fields(doc.hooks) | set_fields(part.hooks)),
            )
        )
    for first, other in shared_services(instance for each in deployments for instance in each.instances):
        problems.add_consequence(
            (*path, "components", other.component),
            f"{first.name} and {other.name} share a container, pod or command, so bdops cannot restart only one",
            hint="Give each server its own container, context, pod or commands, with {host} or {process} in it.",
        )
    origins.layers[name] = {
        "host": (
            Layer("default", {"work_dir": WORK_DIR}),
            Layer(f"cluster {name}", set_fields(doc, _HOST_SETTINGS), path),
        ),
        "ssh": (Layer(f"cluster {name}", set_fields(doc.ssh), (*path, "ssh")),),
        "service": (Layer(f"cluster {name}", set_fields(doc.service), (*path, "service")),),
        "vars": (Layer(f"cluster {name}", doc.vars, (*path, "vars")),),
    }
    return Cluster(
        name=name,
        hosts=hosts,
        deployments=tuple(deployments),
        checks=checks,
        mutes=mutes,
        vars=dict(doc.vars),
        uses=doc.uses,
    )


def _hosts(
    cluster: str, doc: documents.ClusterDoc, problems: Problems, origins: Origins
) -> tuple[tuple[Host, ...], dict[str, tuple[str, documents.HostDoc]], bool]:
    """Return the hosts in file order, each one's section, and whether no host was dropped for an error."""
    hosts: list[Host] = []
    sections: dict[str, tuple[str, documents.HostDoc]] = {}
    complete = True
    path = ("clusters", cluster, "hosts")
    defaults = default_values(Ssh())
    for key, section in doc.hosts.items():
        at = (*path, key)
        bad_ssh_secrets(section.ssh, (*at, "ssh"), problems)
        try:
            names = expand(key)
        except BadRange as e:
            problems.add(at, str(e))
            complete = False
            continue
        for name in names:
            if name in sections:
                problems.add(
                    at, f"host {name} is there twice", hint=f"it is in {'.'.join(path)}.{sections[name][0]} already"
                )
                continue
            if len(hosts) >= MAX_HOSTS:
                problems.add(at, f"the cluster has more than {MAX_HOSTS} hosts")
                return tuple(hosts), sections, False
            sections[name] = (key, section)
            configured = _read_ssh_config(name, section, doc, at, problems)
            host = _host(name, section, doc, configured, at, problems)
            hosts.append(host)
            at_config = (*(at if section.ssh.config else path[:-1]), "ssh", "config")
            values = set_fields(section, ("address", "rack", "update_domain", *_HOST_SETTINGS, "groups"))
            values |= {key: getattr(host, key) for key in ("address", *_HOST_SETTINGS) if key in values}
            cluster_values = {key: _for_host(value, name) for key, value in set_fields(doc, _HOST_SETTINGS).items()}
            origins.hosts[f"{cluster}/{name}"] = {
                "host": (
                    Layer("default", {"address": name, "work_dir": WORK_DIR}),
                    Layer(
                        f"ssh_config {host.ssh.config}",
                        {k: v for k, v in configured.items() if k == "address"},
                        at_config,
                    ),
                    Layer(f"cluster {cluster}", cluster_values, path[:-1]),
                    Layer(f"host {key}", values, at),
                ),
                "ssh": (
                    Layer("default", defaults),
                    Layer(
                        f"ssh_config {host.ssh.config}",
                        {k: v for k, v in configured.items() if k != "address"},
                        at_config,
                    ),
                    Layer(f"cluster {cluster}", set_fields(doc.ssh), ("clusters", cluster, "ssh")),
                    Layer(f"host {key}", set_fields(section.ssh), (*at, "ssh")),
                ),
                "vars": (
                    Layer(f"cluster {cluster}", doc.vars, ("clusters", cluster, "vars")),
                    Layer(f"host {key}", section.vars, (*at, "vars")),
                ),
            }
    return tuple(hosts), sections, complete


def _host(
    name: str,
    section: documents.HostDoc,
    doc: documents.ClusterDoc,
    configured: Mapping[str, Any],
    at: Sequence[str],
    problems: Problems,
) -> Host:
    address = (section.address or configured.get("address") or name).replace("{name}", name)
    if not _ADDRESS.fullmatch(address):
        problems.add(
            (*at, "address"),
            f"{address!r} is not a host name or an IP address",
            hint="only {name} is filled in: address: '{name}.example.com'",
        )
    work_dir = _for_host(section.work_dir or doc.work_dir or WORK_DIR, name)
    if not _WORK_DIR.fullmatch(work_dir) or ".." in work_dir.split("/"):
        problems.add(
            (*(at if section.work_dir else at[:-2]), "work_dir"),
            f"{(section.work_dir or doc.work_dir)!r} is not an absolute path",
            hint="only {host} is filled in: work_dir: '/var/tmp/bdops/{host}'",
        )
    ssh = {**configured, **set_fields(doc.ssh), **set_fields(section.ssh)}
    ssh.pop("address", None)
    # A cluster's bastion may be one of its hosts, and must not jump through itself.
    if ssh.get("jump") in (name, address):
        ssh.pop("jump")
    return Host(
        name=name,
        address=address,
        rack=section.rack,
        update_domain=section.update_domain,
        ssh=Ssh(**ssh),
        work_dir=work_dir,
        reboot_command=_for_host(section.reboot_command or doc.reboot_command or (), name),
        boot_id_file=_for_host(section.boot_id_file or doc.boot_id_file or BOOT_ID_FILE, name),
        vars={**doc.vars, **section.vars},
        groups=section.groups,
    )


def _read_ssh_config(
    name: str, section: documents.HostDoc, doc: documents.ClusterDoc, at: Sequence[str], problems: Problems
) -> dict[str, Any]:
    """Return what the inventory's ssh_config file, if any, sets for this host's address."""
    path = section.ssh.config or doc.ssh.config
    if not path:
        return {}
    try:
        return dict(settings_of(Path(path).expanduser(), (section.address or "{name}").replace("{name}", name)))
    except ConfigError as e:
        level = at if section.ssh.config else at[:-2]
        problems.add((*level, "ssh", "config"), f"{e.where}: {e.message}", hint=e.hint)
        return {}


def _for_host(value: Any, name: str) -> Any:
    """Substitute `{host}` in a path or a command."""
    if isinstance(value, str):
        return value.replace("{host}", name).rstrip("/")
    return tuple(word.replace("{host}", name) for word in value)


def check_overrides(docs: Mapping[str, documents.CheckDoc]) -> dict[str, CheckOverride]:
    """Convert the inventory's check settings. An unnamed pair of limits is stored under the name ""."""
    result = {}
    for code, doc in docs.items():
        pairs = {name: (each.warning, each.critical) for name, each in doc.limits.items()}
        if doc.model_fields_set & {"warning", "critical"}:
            pairs[""] = (doc.warning, doc.critical)
        result[code] = CheckOverride(
            enabled=doc.enabled,
            limits={
                name: (warning.value if warning else None, critical.value if critical else None)
                for name, (warning, critical) in pairs.items()
            },
            units={name: each.unit for name, pair in pairs.items() for each in pair if each and each.unit},
        )
    return result


def _mute(doc: documents.MuteDoc) -> Mute:
    return Mute(check=doc.check, reason=doc.reason, until=doc.until, object=doc.object)


def port_clashes(
    clusters: Iterable[Cluster],
    settings: Mapping[str, ComponentSettings],
    origins: Origins,
) -> list[tuple[Instance, str, str]]:
    """Find instances that share a port and address. Return the instance to change, its setting, and a message."""
    taken: dict[tuple[str, int], tuple[Instance, str]] = {}
    clashes = []
    for cluster in clusters:
        for deployment in cluster.deployments:
            roles = {role.name: role.ports for role in settings[deployment.component].roles}
            for instance in deployment.instances:
                names = dict.fromkeys(port for role in sorted(instance.roles) for port in roles.get(role, ()))
                for port_name in names:
                    port = _dotted(instance.settings, port_name)
                    if not isinstance(port, int) or port <= 0:
                        continue
                    key = (instance.host.address, port)
                    if key not in taken:
                        taken[key] = (instance, port_name)
                        continue
                    if _one_process(instance, taken[key][0], settings) and port_name == taken[key][1]:
                        continue
                    # Suggest changing the port that was set explicitly.
                    pair = sorted(
                        [(instance, port_name), taken[key]], key=lambda p: not origins.origin(p[0].name, p[1])
                    )
                    (first, one_name), (other, other_name) = pair
                    origin = origins.origin(other.name, other_name)
                    where = f"in {origin}" if origin else "by default"
                    message = (
                        f"{first.name} ({one_name}) and {other.name} ({other_name}, {where}) "
                        f"are both on port {port} of {key[0]}"
                    )
                    clashes.append((first, one_name, message))
    return clashes


def _one_process(first: Instance, other: Instance, settings: Mapping[str, ComponentSettings]) -> bool:
    """Return whether two clusters may share this process, as federated nameservices share a DataNode."""
    if first.component != other.component or first.cluster == other.cluster or first.roles != other.roles:
        return False
    many = {role.name for role in settings[first.component].roles if role.many_clusters}
    return first.roles <= many


def with_neighbours(clusters: Iterable[Cluster], settings: Mapping[str, ComponentSettings]) -> tuple[Cluster, ...]:
    """Link each deployment to the deployments of other clusters that share processes with it."""
    clusters = tuple(clusters)
    places = _shared_processes([d for cluster in clusters for d in cluster.deployments], settings)

    def beside(deployment: Deployment) -> tuple[Deployment, ...]:
        others = {
            name: d for sharers in places.get(deployment.name, ()) if len(sharers) > 1 for name, d in sharers.items()
        }
        return tuple(d for name, d in sorted(others.items()) if name != deployment.name)

    return tuple(
        replace(cluster, deployments=tuple(replace(d, beside=beside(d)) for d in cluster.deployments))
        if any(map(beside, cluster.deployments))
        else cluster
        for cluster in clusters
    )


def _shared_processes(
    deployments: Sequence[Deployment], settings: Mapping[str, ComponentSettings]
) -> dict[str, list[dict[str, Deployment]]]:
    """Return, by deployment name, the users of each of its processes that several clusters can share."""
    used = {deployment.component for deployment in deployments}
    ports = {(c, r.name): r.ports[0] for c in used for r in settings[c].roles if r.many_clusters and r.ports}
    users: dict[tuple[str, str, str, Any], dict[str, Deployment]] = {}
    places: dict[str, list[dict[str, Deployment]]] = {}
    for deployment in deployments:
        for instance in deployment.instances:
            for role in instance.roles:
                if port := ports.get((deployment.component, role)):
                    place = (deployment.component, role, instance.host.address, _dotted(instance.settings, port))
                    sharers = users.setdefault(place, {})
                    sharers[deployment.name] = deployment
                    places.setdefault(deployment.name, []).append(sharers)
    return places


def _dotted(value: Any, name: str) -> Any:
    for part in name.split("."):
        value = getattr(value, part, None)
    return value
