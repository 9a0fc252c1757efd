"""Assigns the hosts of a cluster to the roles of a component."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bdops.core.model import Host
from bdops.core.units import format_list
from bdops.inventory import documents
from bdops.inventory.problems import Problems, spelling_hint
from bdops.inventory.ranges import BadRange
from bdops.inventory.selector_terms import UnknownHost, hosts_matching
from bdops.plugin.component import ComponentSettings

Path = tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Scope:
    """The partly resolved cluster around a component.

    `sections` has each host's key and section. `complete` is false if an error dropped hosts, in which case a missing
    host is not reported as unknown.
    """

    name: str
    doc: documents.ClusterDoc
    hosts: tuple[Host, ...]
    sections: Mapping[str, tuple[str, documents.HostDoc]]
    complete: bool
    problems: Problems

    @property
    def path(self) -> Path:
        return ("clusters", self.name)

    def expand(self, expressions: Sequence[str], path: Path) -> frozenset[str]:
        """Return the hosts that the expressions match.

        For an invalid one, report an error at `path` and return none.
        """
        try:
            return frozenset(hosts_matching(",".join(expressions), self.hosts))
        except BadRange as e:
            self.problems.add(path, str(e))
        except UnknownHost as e:
            if self.complete:
                self.problems.add(
                    path,
                    f"{e.name} is not a {e.what} of cluster {self.name}",
                    hint=spelling_hint(e.name, e.known, f"{e.what}s"),
                )
        return frozenset()


def known_role(name: str, component: str, settings: ComponentSettings, path: Path, problems: Problems) -> bool:
    """Return whether the component has the role, and report an error at `path` if not."""
    names = [role.name for role in settings.roles]
    if name not in names:
        problems.add(path, f"{name} is not a role of {component}", hint=spelling_hint(name, names, "roles"))
    return name in names


def hosts_of_roles(
    scope: Scope, component: str, doc: documents.ComponentDoc, settings: ComponentSettings
) -> dict[str, frozenset[str]]:
    """Return the hosts of each role.

    Roles may list hosts, and hosts may list roles. If neither does, the component's hosts get its default roles.
    """
    path = (*scope.path, "components", component)
    problems = scope.problems
    names = [role.name for role in settings.roles]
    sections = {name: section for name, section in doc.roles.items() if name in names}
    roles_have_hosts = any(section.hosts for section in sections.values())
    everywhere, host_roles = _own_hosts(scope, component, doc, settings)
    if not doc.hosts and not roles_have_hosts:
        _report_no_hosts(path, names, problems)
        return {}
    if not host_roles and not roles_have_hosts:
        return {role.name: everywhere for role in settings.roles if role.by_default}
    places = {name: frozenset(host for host, roles in host_roles.items() if name in roles) for name in names}
    for name, section in sections.items():
        at = (*path, "roles", name)
        if section.hosts:
            places[name] |= scope.expand(section.hosts, (*at, "hosts"))
        elif doc.hosts and not host_roles:
            places[name] = everywhere
        elif not places[name]:
            problems.add_consequence(at, "the role has no hosts", hint="add `hosts:` to it")
    _report_idle_hosts(everywhere, places, (*path, "hosts"), problems)
    return places


def _report_idle_hosts(
    hosts: frozenset[str], places: Mapping[str, frozenset[str]], path: Path, problems: Problems
) -> None:
    if idle := sorted(hosts - frozenset().union(*places.values())):
        message = f"{len(idle)} of the hosts play no role: {format_list(idle, 5)}"
        problems.add_consequence(path, message, hint="Remove them, or add them to a role's hosts.")


def _report_no_hosts(path: Path, roles: Sequence[str], problems: Problems) -> None:
    if not any(problems.any_below((*path, part)) for part in ("hosts", "roles")):
        hint = f'add `hosts: "*"`, or `hosts` to its roles: {", ".join(roles)}'
        problems.add(path, "the component has no hosts", hint=hint)


def _own_hosts(
    scope: Scope, component: str, doc: documents.ComponentDoc, settings: ComponentSettings
) -> tuple[frozenset[str], dict[str, tuple[str, ...]]]:
    """Return the hosts under the component's own `hosts`, and the roles of those that list any."""
    path = (*scope.path, "components", component, "hosts")
    if not isinstance(doc.hosts, Mapping):
        return (scope.expand(doc.hosts, path) if doc.hosts else frozenset()), {}
    everywhere: set[str] = set()
    host_roles: dict[str, tuple[str, ...]] = {}
    for key, section in doc.hosts.items():
        hosts = scope.expand((key,), (*path, key))
        everywhere |= hosts
        for role in section.roles or ():
            known_role(role, component, settings, (*path, key, "roles"), scope.problems)
        if section.roles:
            host_roles |= {host: (*host_roles.get(host, ()), *section.roles) for host in hosts}
    return frozenset(everywhere), host_roles
