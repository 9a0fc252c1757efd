"""The gate and the losses of a change of ACLs.

Kafka reports neither a client's principal nor the brokers', so both are inferred from what they must be allowed: bdops
needs Alter on the cluster, and the brokers need ClusterAction. It also hides the values of the authorizer's settings.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from functools import cached_property

from bdops.components.kafka.operations.access.file import Acls
from bdops.components.kafka.operations.access.permissions import CLUSTER, OTHER, AclSet, Resource, lost
from bdops.components.kafka.operations.access.plan import AclChange
from bdops.core.gate import Permission, Reason
from bdops.core.loss import Loss
from bdops.core.units import format_list

ALLOW_EVERYONE = "allow.everyone.if.no.acl.found"
UNDO = "`bdops jobs undo`"
_CLUSTER_ACTION = "cluster-action"


@dataclass(frozen=True, slots=True, kw_only=True)
class Authorizer:
    """What is known about the brokers' authorizer, and about bdops' place in it.

    - `may_be_open` and `has_super_users` mean that `allow.everyone.if.no.acl.found` and `super.users` are set.
    - `own` has bdops' principals on the broker and controller listeners, as far as the inventory shows them.
    - `may_be_super_user` means that Kafka allows bdops' user everything on the cluster.
    """

    may_be_open: bool = False
    has_super_users: bool = False
    own: frozenset[str] = frozenset()
    may_be_super_user: bool = False


@dataclass(frozen=True)
class Transition:
    """What remains of a change, given the cluster's `live` ACLs."""

    change: AclChange
    live: Acls
    authorizer: Authorizer

    @cached_property
    def added(self) -> Acls:
        return self.change.to_add(self.live)

    @cached_property
    def removed(self) -> Acls:
        return self.change.to_remove(self.live)

    @cached_property
    def before(self) -> AclSet:
        return AclSet(self.live.values(), is_open=self.authorizer.may_be_open)

    @cached_property
    def after(self) -> AclSet:
        kept = (acl for text, acl in self.live.items() if text not in self.removed)
        return AclSet((*kept, *self.added.values()), is_open=self.authorizer.may_be_open)

    @cached_property
    def resources(self) -> list[Resource]:
        """The resources that a changed ACL matches, the cluster first."""
        changed = AclSet((*self.added.values(), *self.removed.values()))
        return sorted(r for r in self.before.resources() | self.after.resources() if changed.matching(r))

    @cached_property
    def closed(self) -> list[Resource]:
        """The resources that are open to everyone until they get their first ACL."""
        bare = [r for r in self.resources if not self.before.matching(r)]
        return [resource for resource, _ in lost(self.before, self.after, OTHER, bare)]

    def lost_by(self, principal: str) -> dict[Resource, frozenset[str]]:
        return dict(lost(self.before, self.after, principal, self.resources))


def acl_obstacles(transition: Transition) -> Iterator[Reason]:
    """Yield the reasons against a change. There are none once it is made."""
    yield from _own_user_obstacles(transition)
    yield from _broker_obstacles(transition)
    if transition.closed:
        harm = f"{ALLOW_EVERYONE} is set. If it is true, this first ACL shuts out every client that no ACL allows"
        yield _reason("KAFKA_ACL_DEFAULT", list(map(str, transition.closed)), harm, acceptable=True)
    opened = [str(r) for r in transition.resources if not transition.after.matching(r)]
    if opened and transition.authorizer.may_be_open and not transition.change.is_undo:
        harm = f"{ALLOW_EVERYONE} is set. If it is true, deleting this last ACL allows everyone everything"
        yield _reason("KAFKA_ACL_DEFAULT", opened, harm, acceptable=True)


def _own_user_obstacles(transition: Transition) -> Iterator[Reason]:
    """A loss on the cluster can be accepted only if bdops may be exempt, because it would prevent the undo."""
    authorizer, before = transition.authorizer, transition.before
    users = set(authorizer.own)
    # The servers may map the inventory's user to another principal.
    if not users or not (authorizer.may_be_super_user or any(before.may(user, "alter") for user in users)):
        users |= before.holders("alter") | {OTHER}
    for user in sorted(users):
        if losses := transition.lost_by(user):
            is_certain = user in authorizer.own and not authorizer.may_be_super_user
            unless = ", unless it is a super user" if authorizer.may_be_super_user else ""
            role = "is" if user in authorizer.own else "may be"
            harm = f"it {role} bdops' own user, and would lose {_describe(losses)}{unless}"
            yield _reason(
                "KAFKA_ACL_OWN_USER", [_label(user)], harm, acceptable=not is_certain or CLUSTER not in losses
            )


def _broker_obstacles(transition: Transition) -> Iterator[Reason]:
    """The risk can be accepted only if the brokers may use another principal, or be super users."""
    before, after, may_be_exempt = transition.before, transition.after, transition.authorizer.has_super_users
    holders = before.holders(_CLUSTER_ACTION)
    for user in sorted(holders):
        if losses := transition.lost_by(user):
            harm = f"it has ClusterAction as the brokers' user does, and would lose {_describe(losses)}"
            yield _reason("KAFKA_ACL_BROKER_USER", [user], harm, acceptable=may_be_exempt or len(holders) > 1)
    denials = AclSet(acl for acl in transition.added.values() if acl["permission"] == "deny").matching(CLUSTER)
    unnamed = {acl["principal"] for acl in denials if acl["operation"] in (_CLUSTER_ACTION, "all")} - holders
    if _CLUSTER_ACTION in transition.lost_by(OTHER).get(CLUSTER, ()):
        unnamed.add(OTHER)
    if unnamed:
        harm = "if the brokers use this principal and are not super users, they lose ClusterAction and stop replicating"
        is_left = bool(after.holders(_CLUSTER_ACTION)) or after.may(OTHER, _CLUSTER_ACTION)
        yield _reason("KAFKA_ACL_BROKER_USER", sorted(map(_label, unnamed)), harm, acceptable=may_be_exempt or is_left)


def acl_losses(transition: Transition) -> Iterator[Loss]:
    """Yield the deleted ACLs, and the clients that a DENY or a first ACL shuts out. Kafka does not report clients."""
    for text in transition.removed:
        yield Loss(object=f"ACL {text}", kind="deleted", amount=1, unit="ACLs", recovery=UNDO)
    denied = [f"access against the ACL {text}" for text, acl in transition.added.items() if acl["permission"] == "deny"]
    for name in (*denied, *(f"open access to {resource}" for resource in transition.closed)):
        yield Loss(object=name, kind="terminated", amount=None, unit="clients", recovery=UNDO)


def _label(principal: str) -> str:
    return "any user without an ACL" if principal == OTHER else principal


def _describe(losses: dict[Resource, frozenset[str]]) -> str:
    return format_list((f"{'/'.join(sorted(operations))} on {resource}" for resource, operations in losses.items()), 3)


def _reason(rule: str, objects: Collection[str], harm: str, *, acceptable: bool) -> Reason:
    return Reason(rule=rule, verdict=Permission.REFUSE, objects=tuple(objects), harm=harm, acceptable=acceptable)
