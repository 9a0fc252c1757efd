"""What a set of ACLs permits, by the rules that Kafka's own authorizers share.

A DENY wins over any ALLOW. A resource that no ACL matches is open to everyone if `allow.everyone.if.no.acl.found` is
true, and otherwise closed. Super users are exempt from all of this.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from bdops.components.kafka.operations.access.file import CLUSTER_NAME, Acl

OTHER = "\0"
"""Stands for any principal, host or rest of a name that no ACL mentions."""
EVERYONE = "User:*"

_CONFIGS = ("describe-configs", "alter-configs")
_OPERATIONS: Mapping[str, frozenset[str]] = {
    "topic": frozenset({"read", "write", "create", "delete", "alter", "describe", *_CONFIGS}),
    "group": frozenset({"read", "delete", "describe", *_CONFIGS}),
    "cluster": frozenset({"create", "alter", "describe", "cluster-action", "idempotent-write", *_CONFIGS}),
    "transactional-id": frozenset({"write", "describe", "two-phase-commit"}),
    "delegation-token": frozenset({"describe"}),
    "user": frozenset({"create-tokens", "describe-tokens"}),
}
"""The operations that exist for each resource type."""
_IMPLIED = {**dict.fromkeys(("read", "write", "delete", "alter"), "describe"), "alter-configs": "describe-configs"}
"""An ALLOW of the key also allows the value. A DENY implies nothing."""


class Resource(NamedTuple):
    """A resource. A name that ends with OTHER stands for all names with that prefix."""

    type: str
    name: str

    def __str__(self) -> str:
        return f"{self.type} {self.name.replace(OTHER, '*')}"


CLUSTER = Resource("cluster", CLUSTER_NAME)


class AclSet:
    """ACLs, indexed by their resource pattern."""

    def __init__(self, acls: Iterable[Acl], *, is_open: bool = False) -> None:
        self.is_open = is_open
        self._by_pattern: dict[tuple[str, str, str], list[Acl]] = defaultdict(list)
        for acl in acls:
            self._by_pattern[acl["resource_type"], acl["pattern"], acl["resource_name"]].append(acl)

    def matching(self, resource: Resource) -> list[Acl]:
        """Return the ACLs on a resource's name, on one of its prefixes, and on the wildcard."""
        kind, name = resource
        patterns = [("literal", name), ("literal", "*"), *(("prefixed", name[: n + 1]) for n in range(len(name)))]
        return [acl for pattern in patterns for acl in self._by_pattern.get((kind, *pattern), ())]

    def resources(self) -> set[Resource]:
        """Return one resource for each group of names that these ACLs treat alike."""
        return {
            CLUSTER
            if kind == CLUSTER.type
            else Resource(kind, name + OTHER if pattern == "prefixed" else OTHER if name == "*" else name)
            for kind, pattern, name in self._by_pattern
        }

    def allowed(self, principal: str, host: str, resource: Resource) -> frozenset[str]:
        """Return the operations that a principal may perform from a host."""
        everything, acls = _OPERATIONS.get(resource.type, frozenset()), self.matching(resource)
        if not acls:
            return everything if self.is_open else frozenset()
        own = [a for a in acls if a["principal"] in (principal, EVERYONE) and a["host"] in (host, "*")]
        allowed, denied = ({a["operation"] for a in own if a["permission"] == p} for p in ("allow", "deny"))
        allowed |= {_IMPLIED[operation] for operation in allowed & _IMPLIED.keys()}
        if "all" in denied:
            return frozenset()
        return (everything if "all" in allowed else everything & allowed) - denied

    def hosts(self, resource: Resource) -> set[str]:
        """Return one host for each group of hosts that the ACLs on a resource treat alike."""
        return {OTHER, *(acl["host"] for acl in self.matching(resource) if acl["host"] != "*")}

    def may(self, principal: str, operation: str) -> bool:
        """Return whether a principal may perform an operation on the cluster from some host."""
        return any(operation in self.allowed(principal, host, CLUSTER) for host in self.hosts(CLUSTER))

    def holders(self, operation: str) -> set[str]:
        """Return the principals that an ACL allows, by name, to perform an operation on the cluster."""
        named = {a["principal"] for a in self.matching(CLUSTER) if a["operation"] in (operation, "all")}
        return {principal for principal in named - {EVERYONE} if self.may(principal, operation)}


def lost(
    before: AclSet, after: AclSet, principal: str, resources: Iterable[Resource]
) -> Iterator[tuple[Resource, frozenset[str]]]:
    """Yield the operations that a principal loses on each resource, from any host."""
    for resource in resources:
        hosts = before.hosts(resource) | after.hosts(resource)
        losses = (before.allowed(principal, h, resource) - after.allowed(principal, h, resource) for h in hosts)
        if operations := frozenset[str]().union(*losses):
            yield resource, operations
