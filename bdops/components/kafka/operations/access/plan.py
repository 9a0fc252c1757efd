"""Plan the steps that make ACLs and quotas match a file, and their undo. What the file lacks is kept."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from bdops.components.kafka.operations.access.file import CLUSTER_NAME, Access, Acls, Quotas, format_limit
from bdops.components.kafka.operations.topics.file import invalid
from bdops.components.kafka.snapshots.content import quota_text
from bdops.core.gate import Permission, Reason
from bdops.core.patterns import matcher
from bdops.core.plan import GATE, Target, not_undone
from bdops.core.step_arguments import as_json
from bdops.errors import ConfigErrors, UsageError

ACTIONS = CHANGE_ACLS, CHANGE_QUOTA = "change-acls", "change-quota"
_QUOTA_RANK, _ACL_RANK = 2, 3
"""Both follow the topics. ACLs are last, because the other steps may need a permission that goes."""
_TOPIC_PATTERN = re.compile(r"[a-zA-Z0-9._-]+|\*")
_WHOLE_ACL = re.compile(r"(allow|deny) .+ from \S+ to [a-z-]+ [a-z-]+ .+")


@dataclass(frozen=True, slots=True, kw_only=True)
class AclChange:
    """The arguments of CHANGE_ACLS. One step has all changes, because their combined effect decides who has access."""

    add: Acls = field(default_factory=dict)
    remove: Acls = field(default_factory=dict)
    is_undo: bool = False

    def to_add(self, live: Acls) -> Acls:
        return {text: acl for text, acl in self.add.items() if text not in live}

    def to_remove(self, live: Acls) -> Acls:
        return {text: acl for text, acl in self.remove.items() if text in live}


@dataclass(frozen=True, slots=True, kw_only=True)
class QuotaChange:
    """The arguments of CHANGE_QUOTA: an entity's new and previous limits, with None for "not set"."""

    entity: Mapping[str, str | None]
    changes: Mapping[str, float | None]
    previous: Mapping[str, float | None]

    @property
    def name(self) -> str:
        return f"quota of {quota_text(self.entity)}"

    def current(self, live: Quotas) -> dict[str, float | None]:
        values = live.get(quota_text(self.entity), {}).get("values", {})
        return {key: values.get(key) for key in self.changes}

    def remaining(self, live: Quotas) -> dict[str, float | None]:
        current = self.current(live)
        return {key: value for key, value in self.changes.items() if current[key] != value}


def acl_change(wanted: Access, live: Acls, delete: Collection[str]) -> AclChange:
    """Return the missing ACLs, and the unlisted ones that `delete` names. Raises ConfigErrors or UsageError."""
    listed = wanted.acls or {}
    add = {text: listed[text] for text in sorted(listed) if text not in live}
    problems = [
        invalid(f"{text}: {why[0]}", wanted.where[text], why[1]) for text in add if (why := _useless(add[text]))
    ]
    if problems:
        raise ConfigErrors(problems)
    unlisted = sorted(live.keys() - listed.keys())
    remove: dict[str, Mapping[str, str]] = {}
    for pattern in delete:
        # The text of an ACL contains `*`. As a pattern it would match other ACLs once its own is gone.
        matches = pattern.__eq__ if _WHOLE_ACL.fullmatch(pattern) else matcher(pattern, unlisted)
        named = {text: live[text] for text in unlisted if matches(text)}
        if not named:
            raise UsageError(
                f"--delete acl={pattern}: the cluster has no such ACL outside the file",
                hint="List the ACLs that the file lacks with `bdops kafka topics diff FILE --all`.",
            )
        remove |= named
    return AclChange(add=add, remove=remove)


def _useless(acl: Mapping[str, str]) -> tuple[str, str] | None:
    """Return why a new ACL would never match, with a hint. Kafka would accept most of these."""
    kind, name, is_literal = acl["resource_type"], acl["resource_name"], acl["pattern"] == "literal"
    if kind == "cluster" and (name, is_literal) != (CLUSTER_NAME, True):
        return "the cluster resource has a fixed name", f"Write `cluster: {CLUSTER_NAME}`."
    if kind in ("topic", "group") and name.endswith("*") and (name, is_literal) != ("*", True):
        return "`*` is a wildcard only on its own", "For a prefix, omit the `*` and add `prefixed: true`."
    if kind == "topic" and not _TOPIC_PATTERN.fullmatch(name):
        return "no topic can have this name", "Write one name, of ASCII letters, digits, '.', '_' and '-'."
    return None


def quota_changes(wanted: Quotas, live: Quotas) -> Iterator[QuotaChange]:
    """Yield a change for each entity whose listed limits differ."""
    for text in sorted(wanted):
        listed = QuotaChange(entity=wanted[text]["entity"], changes=wanted[text]["values"], previous={})
        if changes := listed.remaining(live):
            change = replace(listed, changes=changes)
            yield replace(change, previous=change.current(live))


def acl_targets(change: AclChange) -> tuple[Target, ...]:
    """Return one step, or none if nothing changes."""
    note = "; ".join((*(f"add: {text}" for text in change.add), *(f"delete: {text}" for text in change.remove)))
    target = Target(name="the ACLs", acts=(GATE, CHANGE_ACLS), rank=_ACL_RANK, note=note, args=as_json(change))
    return (target,) if note else ()


def quota_target(change: QuotaChange) -> Target:
    note = "; ".join(
        f"{key} from {format_limit(key, change.previous[key])} to {format_limit(key, value)}"
        for key, value in change.changes.items()
    )
    return Target(name=change.name, acts=(GATE, CHANGE_QUOTA), rank=_QUOTA_RANK, note=note, args=as_json(change))


def undo_acls(done: AclChange, live: Acls) -> tuple[Target, ...]:
    """Plan the return to the previous ACLs, as far as the change took effect."""
    reverse = AclChange(add=done.remove, remove=done.add)
    return acl_targets(AclChange(add=reverse.to_add(live), remove=reverse.to_remove(live), is_undo=True))


def undo_quotas(changes: Sequence[QuotaChange], live: Quotas) -> Iterator[Target]:
    """Plan the return to the previous limits, where nobody has changed them since."""
    for done in changes:
        if keys := [key for key in done.changes if key not in done.remaining(live)]:
            old, new = ({key: values[key] for key in keys} for values in (done.previous, done.changes))
            yield quota_target(QuotaChange(entity=done.entity, changes=old, previous=new))
        yield from not_undone([f"{key} in the {done.name}" for key in _foreign(done, live)], "it was changed since")


def quota_obstacles(change: QuotaChange, live: Quotas) -> Iterator[Reason]:
    """Yield a reason if another client has changed one of the limits, because an undo would not restore its value."""
    if keys := _foreign(change, live):
        harm = f"{', '.join(keys)} changed since the plan was made; abort the job, and apply the file again"
        yield Reason(rule="KAFKA_QUOTA_CHANGED", verdict=Permission.REFUSE, objects=(change.name,), harm=harm)


def _foreign(change: QuotaChange, live: Quotas) -> list[str]:
    """Return the keys that have neither their previous nor their new value."""
    return [key for key, v in change.current(live).items() if v not in (change.previous[key], change.changes[key])]
