"""Plan the steps that bring a cluster back to the metadata in a snapshot.

Nothing is deleted unless `--delete` names it. Passwords, feature levels and topic IDs cannot be restored, and the plan
notes them.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from typing import Any, TypeVar

from bdops.components.kafka.facts.min_isr import effective_min_isr, is_capped
from bdops.components.kafka.facts.retention import BROKER_DEFAULTS, may_delete
from bdops.components.kafka.facts.throttles import BROKER_THROTTLES, TOPIC_THROTTLES
from bdops.components.kafka.facts.tool_commands import set_replication
from bdops.components.kafka.facts.topic_ids import Ids
from bdops.components.kafka.facts.versions import FIRST_LEVEL_OF_4_0, METADATA_VERSION, release_of_level
from bdops.components.kafka.snapshots.content import CONFIG_RESOURCES, DEFAULT, Metadata, acl_text, code_of, quota_text
from bdops.components.kafka.snapshots.offsets import Logs, restored_offsets, valid_offsets
from bdops.components.kafka.snapshots.selection import Selection
from bdops.components.kafka.state import split_partition
from bdops.core.units import format_list
from bdops.errors import StateUnknown, UsageError

T = TypeVar("T")

TOPICS_AT_ONCE = 50
PARTITIONS_AT_ONCE = 1000
"""The controller writes the result of a request as one batch of at most 10,000 records."""
CHANGES_AT_ONCE = 100

TEMPORARY = frozenset((*BROKER_THROTTLES, *TOPIC_THROTTLES))
"""Throttles of reassignments that were running at snapshot time. If restored, nothing would ever remove them."""

MIN_ISR = "min.insync.replicas"

REMOVED_IN_4_0 = frozenset(
    prefix + key
    for prefix in ("", "log.")
    for key in ("message.format.version", "message.timestamp.difference.max.ms", "message.downconversion.enable")
)
"""Settings of topics and brokers that a snapshot of Kafka 3 may have."""

ELR_VERSION = "eligible.leader.replicas.version"
"""With this feature (KIP-966), min.insync.replicas cannot be set for one broker or removed for the cluster."""

CORDONED = "cordoned.log.dirs"

TOPIC, BROKER = 2, 4
"""Resource types of the protocol."""

DELETES_RECORDS_AT = "deletes_records_at_ms"
"""The key of a configuration change that `--delete records=` allows to delete records. Its value is the plan's time."""

OVERWRITING = frozenset({"configs", "quotas", "delete-acls", "offsets", "delete-topics"})
"""The kinds of work that can replace or remove something."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Work:
    """One step of a restore. `kind` determines the format of `items`, which is stored in the plan as JSON."""

    kind: str
    name: str
    note: str
    items: Any
    topic_ids: Ids = field(default_factory=dict)
    """The IDs of the existing topics that this step changes."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Restore:
    """The steps in order, and notes on what is left unchanged or cannot be restored."""

    work: tuple[Work, ...]
    notes: tuple[str, ...]


def plan_restore(snapshot: Metadata, live: Metadata, selection: Selection, logs: Logs) -> Restore:
    """Plan a restore.

    Raises StateUnknown if a selected part of the live cluster is unreadable, or if `--delete` applies to a part that is
    incomplete in the snapshot. Raises UsageError for an invalid deletion.
    """
    for part in selection.parts:
        if unread := live.unread_of(part):
            raise StateUnknown(
                f"cannot read the current metadata: {_format_errors(unread)}",
                hint="Use --part to restore only the other parts.",
            )
        if selection.delete.of(part) and (unread := snapshot.unread_of(part)):
            raise StateUnknown(
                f"the snapshot is incomplete, so it cannot show what was added later: {_format_errors(unread)}",
                hint="--delete requires a complete snapshot.",
            )
    plan = _RestorePlanner(snapshot, live, selection)
    if unread := {k: w for part in selection.parts for k, w in snapshot.unread_of(part).items()}:
        plan.notes.append(f"missing from the snapshot, because it could not be read: {_format_errors(unread)}")
    if snapshot.cluster_id != live.cluster_id:
        plan.notes.append(f"the snapshot is from another cluster: {snapshot.cluster}, {snapshot.cluster_id}")
    if "topics" in selection.parts:
        plan.topics()
    if {"topics", "brokers", "resources"} & set(selection.parts):
        plan.configs()
    if "quotas" in selection.parts:
        plan.quotas()
    if "acls" in selection.parts:
        plan.acls()
    if "groups" in selection.parts and selection.offsets != "none":
        plan.groups(logs)
    if "topics" in selection.parts:
        plan.topics_to_delete()
    plan.note_unrestorable()
    return Restore(work=tuple(plan.work), notes=tuple(plan.notes))


@dataclass
class _RestorePlanner:
    snapshot: Metadata
    live: Metadata
    selection: Selection
    work: list[Work] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)

    def _add(self, kind: str, note: str, items: Any, topics: Iterable[str] = ()) -> None:
        live = self.live.part("topics")
        ids = {name: live[name]["id"] for name in topics if name in live}
        number = sum(1 for w in self.work if w.kind == kind) + 1
        self.work.append(Work(kind=kind, name=f"{kind} {number}", note=note, items=items, topic_ids=ids))

    def _metadata_level(self) -> int:
        return int(self.live.part("features").get(METADATA_VERSION, 0))

    def _settable(self, label: str, values: Mapping[str, T]) -> dict[str, T]:
        """Remove the settings that this cluster would reject, and add a note about them."""
        rejected = set(REMOVED_IN_4_0) if self._metadata_level() >= FIRST_LEVEL_OF_4_0 else set()
        if self.live.part("features").get(ELR_VERSION) and label.startswith("broker/"):
            is_cluster_value = label == resource_label(BROKER, "") and values.get(MIN_ISR) is not None
            rejected |= set() if is_cluster_value else {MIN_ISR}
        if keys := sorted(rejected & values.keys()):
            self.notes.append(f"{label}: not restored, as this Kafka version rejects it: {', '.join(keys)}")
        return {key: value for key, value in values.items() if key not in rejected}

    def topics(self) -> None:
        existing = self.live.part("topics")
        wanted = {
            name: body
            for name, body in sorted(self.snapshot.part("topics").items())
            if self.selection.has_topic(name) and not body["internal"]
        }
        brokers = {
            int(n) for n, b in self.live.part("brokers").items() if n != DEFAULT and b["configs"].get(CORDONED) != "*"
        }
        new = {name: _topic_definition(body, brokers) for name, body in wanted.items() if name not in existing}
        for name, body in new.items():
            body["configs"] = self._settable(resource_label(TOPIC, name), body["configs"])
        for part in _in_batches(new):
            self._add("create-topics", format_list(part), part)
        relocated = [name for name, body in new.items() if not body["assignment"][0]]
        if relocated:
            self.notes.append(
                f"assigned to other brokers, because the original ones are missing: {format_list(relocated)}"
            )
        self._note_fewer_replicas(new)
        grown = {}
        for name, body in wanted.items():
            if name in existing and len(existing[name]["partitions"]) < len(body["partitions"]):
                grown[name] = _added_partitions(body, len(existing[name]["partitions"]), brokers)
        if grown:
            counts = ", ".join(f"{name} {body['from']} -> {body['to']}" for name, body in grown.items())
            self._add("add-partitions", f"{counts} partitions, permanently", grown, grown)
        self._note_differing_topics(wanted, existing)

    def _note_fewer_replicas(self, new: Mapping[str, Any]) -> None:
        """Note the topics that get fewer replicas than they had, and those that become unwritable as a result."""
        before = {n: max(map(len, _replicas(self.snapshot.part("topics")[n]))) for n in new}
        fewer = {n: body["factor"] for n, body in new.items() if body["factor"] < before[n]}
        if fewer:
            described = format_list(f"{n} ({factor}, had {before[n]})" for n, factor in fewer.items())
            self.notes.append(f"fewer replicas than in the snapshot, because there are fewer brokers: {described}")
        cluster_min_isr = self.live.part("brokers").get(DEFAULT, {}).get("configs", {}).get(MIN_ISR, 1)
        # No broker is older than the metadata version, and a cluster without that version uses ZooKeeper.
        capped = self._metadata_level() > 0 and is_capped([release_of_level(self._metadata_level())])
        minimum = {n: int(new[n]["configs"].get(MIN_ISR, cluster_min_isr)) for n in fewer}
        unwritable = [n for n, factor in fewer.items() if factor < effective_min_isr(minimum[n], factor, capped=capped)]
        if unwritable:
            self.notes.append(
                f"writes with acks=all will fail, because {MIN_ISR} exceeds the replication factor: "
                f"{format_list(unwritable)}. Start more brokers first, or lower it afterwards"
            )

    def _note_differing_topics(self, wanted: Mapping[str, Any], existing: Mapping[str, Any]) -> None:
        both = [name for name in wanted if name in existing]
        more = [n for n in both if len(existing[n]["partitions"]) > len(wanted[n]["partitions"])]
        if more:
            self.notes.append(f"more partitions than in the snapshot (not changed): {format_list(more)}")
        other = [n for n in both if existing[n]["id"] != wanted[n]["id"]]
        if other:
            self.notes.append(f"recreated since the snapshot (different topic ID): {format_list(other)}")
        fewer = [
            f"{n} ({current}, had {before}): `{set_replication(before, n)}`"
            for n in both
            if (current := min(map(len, _replicas(existing[n])))) < (before := min(map(len, _replicas(wanted[n]))))
        ]
        if fewer:
            self.notes.append(f"fewer replicas than in the snapshot (not changed): {format_list(fewer, 3)}")
        moved = [n for n in both if _replicas(existing[n]) != _replicas(wanted[n])]
        if moved:
            self.notes.append(f"replicas on other brokers than in the snapshot (not moved): {format_list(moved)}")

    def topics_to_delete(self) -> None:
        existing = {n: t for n, t in self.live.part("topics").items() if not t["internal"]}
        extra = [n for n in sorted(existing) if n not in self.snapshot.part("topics") and self.selection.has_topic(n)]
        for name in sorted(self.selection.delete.topics):
            if name not in extra:
                what = "is in the snapshot" if name in self.snapshot.part("topics") else "does not exist"
                raise UsageError(f"--delete topic={name}: the topic {what}", hint="bdops kafka snapshot diff")
        deleted = {name: existing[name]["id"] for name in extra if name in self.selection.delete.topics}
        if deleted:
            self._add("delete-topics", f"with their data: {', '.join(deleted)}", deleted)
        if kept := [n for n in extra if n not in deleted]:
            self.notes.append(
                f"topics not in the snapshot are kept (--delete topic=... deletes them): {format_list(kept)}"
            )

    def configs(self) -> None:
        changes: list[dict[str, Any]] = []
        extra, skipped, deleting = [], [], []
        for kind, name, wanted, existing in self._config_resources():
            label = resource_label(kind, name)
            values: dict[str, str | None] = {k: v for k, v in permanent_configs(wanted).items() if existing.get(k) != v}
            for key in existing:
                if key not in wanted:
                    if any(fnmatchcase(f"{label}/{key}", p) for p in self.selection.delete.configs):
                        values[key] = None
                    else:
                        extra.append(f"{label}/{key}")
            values, consent = self._settable(label, values), {}
            for key in self._keys_that_delete(values, existing):
                described = f"{label}/{key} from {existing.get(key, 'the default')} to {values[key] or 'the default'}"
                if any(fnmatchcase(label, p) for p in self.selection.delete.records):
                    deleting.append(described)
                    consent = {DELETES_RECORDS_AT: int(self.live.taken_at.timestamp() * 1000)}
                else:
                    skipped.append(described)
                    del values[key]
            if values:
                previous = {k: existing.get(k) for k in values}
                changes.append({"type": kind, "name": name, "changes": values, "previous": previous, **consent})
        for start in range(0, len(changes), CHANGES_AT_ONCE):
            part = changes[start : start + CHANGES_AT_ONCE]
            self._add(
                "configs",
                "; ".join(
                    f"{resource_label(c['type'], c['name'])}: {_format_changes(c['previous'], c['changes'])}"
                    for c in part
                ),
                part,
                (c["name"] for c in part if c["type"] == TOPIC),
            )
        if extra:
            self.notes.append(
                f"configs not in the snapshot are kept (--delete config=... deletes them): {format_list(extra)}"
            )
        self._note_record_deletion(skipped, deleting)

    def _note_record_deletion(self, held: list[str], deleting: list[str]) -> None:
        if deleting:
            self.notes.append(f"Kafka may permanently delete records after these changes: {', '.join(deleting)}")
        if held:
            self.notes.append(
                f"skipped, because it may delete records (--delete records=KIND/NAME allows it): {', '.join(held)}"
            )
        new = [name for work in self.work if work.kind == "create-topics" for name in work.items]
        if new and any(change.startswith("broker/") for change in held):
            self.notes.append(
                f"new topics get the current broker defaults, which may retain less data than those in the "
                f"snapshot. Set their retention before you load them: {format_list(new)}"
            )

    def _keys_that_delete(self, values: Mapping[str, str | None], existing: Mapping[str, str]) -> list[str]:
        if all(topic["internal"] for topic in self.live.part("topics").values()) and not self.live.unread_of("topics"):
            return []
        return [key for key, value in values.items() if may_delete(key, existing.get(key) or self._default(key), value)]

    def _default(self, key: str) -> str | None:
        """Return the cluster-wide default of a topic setting, if it is known and no broker overrides it."""
        described = {
            name: body["configs"].get(BROKER_DEFAULTS.get(key)) for name, body in self.live.part("brokers").items()
        }
        is_known = len(set(described.values()) - {None}) == 1 and not self.live.unread_of("brokers")
        return described.get(DEFAULT) if is_known else None

    def _config_resources(self) -> Iterator[tuple[int, str, Mapping[str, str], Mapping[str, str]]]:
        """Yield (type, name, saved configs, current configs). Topics to be created get their configs on creation."""
        parts = self.selection.parts
        if "topics" in parts:
            for name, body in sorted(self.snapshot.part("topics").items()):
                current = self.live.part("topics").get(name)
                if current is not None and self.selection.has_topic(name):
                    yield TOPIC, name, body["configs"], current["configs"]
        if "brokers" in parts:
            gone = []
            for name, body in sorted(self.snapshot.part("brokers").items()):
                current = self.live.part("brokers").get(name)
                if current is None:
                    gone.append(name)
                else:
                    yield BROKER, "" if name == DEFAULT else name, body["configs"], current["configs"]
            if gone:
                self.notes.append(f"brokers that no longer exist: {format_list(gone)}")
        if "resources" in parts:
            for name, body in sorted(self.snapshot.part("resources").items()):
                kind, _, resource_name = name.partition(" ")
                yield code_of(CONFIG_RESOURCES, kind), resource_name, body, self.live.part("resources").get(name, {})

    def quotas(self) -> None:
        changes = []
        extra = []
        wanted, existing = self.snapshot.part("quotas"), self.live.part("quotas")
        for name in sorted(wanted.keys() | existing.keys()):
            entity = (wanted.get(name) or existing[name])["entity"]
            new = wanted[name]["values"] if name in wanted else {}
            old = existing[name]["values"] if name in existing else {}
            values: dict[str, float | None] = {k: v for k, v in new.items() if old.get(k) != v}
            if surplus := [k for k in old if k not in new]:
                if any(fnmatchcase(name, p) for p in self.selection.delete.quotas):
                    values |= dict.fromkeys(surplus)
                else:
                    extra.append(name)
            if values:
                changes.append({"entity": entity, "changes": values, "previous": {k: old.get(k) for k in values}})
        for start in range(0, len(changes), CHANGES_AT_ONCE):
            part = changes[start : start + CHANGES_AT_ONCE]
            described = (f"{quota_text(q['entity'])}: {_format_changes(q['previous'], q['changes'])}" for q in part)
            self._add("quotas", "; ".join(described), part)
        if extra:
            self.notes.append(
                f"quotas not in the snapshot are kept (--delete quota=... deletes them): {format_list(extra)}"
            )

    def acls(self) -> None:
        wanted, existing = self.snapshot.part("acls"), self.live.part("acls")
        missing = [wanted[name] for name in sorted(wanted) if name not in existing]
        new = [acl for acl in missing if self.selection.has_acl(acl)]
        if skipped := [acl_text(acl) for acl in missing if not self.selection.has_acl(acl)]:
            self.notes.append(
                f"missing ACLs are not restored, because they cover more than --topic: {format_list(skipped)}"
            )
        for start in range(0, len(new), CHANGES_AT_ONCE):
            part = new[start : start + CHANGES_AT_ONCE]
            self._add("create-acls", "; ".join(map(acl_text, part)), part)
        extra = [name for name in sorted(existing) if name not in wanted and self.selection.has_acl(existing[name])]
        deleted = [n for n in extra if any(fnmatchcase(n, p) for p in self.selection.delete.acls)]
        if deleted:
            self._add("delete-acls", "; ".join(deleted), [existing[n] for n in deleted])
        if kept := [n for n in extra if n not in deleted]:
            self.notes.append(f"ACLs not in the snapshot are kept (--delete acl=... deletes them): {format_list(kept)}")

    def groups(self, logs: Logs) -> None:
        active = []
        unmapped = []
        kept = []
        for name in sorted(self.snapshot.part("groups")):
            current = self.live.part("groups").get(name)
            offsets, unknown = restored_offsets(self.snapshot, self.live, self.selection, name, logs)
            unmapped += [f"{name} {p}" for p in unknown]
            previous = {p: o["offset"] for p, o in (current["offsets"] if current else {}).items()}
            wanted = {p: o for p, o in offsets.items() if previous.get(p) != o}
            if wanted and current is not None and current["state"] not in ("Empty", "Dead"):
                active.append(name)
                continue
            if self.selection.offsets == "auto" and (valid := valid_offsets(self.live, previous, logs) & wanted.keys()):
                kept.append(name)
                wanted = {p: offset for p, offset in wanted.items() if p not in valid}
            if not wanted:
                continue
            items = {"group": name, "offsets": wanted, "previous": {p: previous.get(p) for p in wanted}}
            note = f"group {name}: {_format_changes(previous, wanted)}"
            self._add("offsets", note, items, (split_partition(p)[0] for p in wanted))
        if kept:
            self.notes.append(
                f"groups that keep their current offsets (--offsets offset replaces them): {format_list(kept)}"
            )
        if active:
            self.notes.append(
                f"groups with active members keep their offsets (stop their consumers first): {format_list(active)}"
            )
        if unmapped:
            self.notes.append(
                f"offsets that cannot be mapped to the current topic are skipped: {format_list(unmapped)}"
            )

    def note_unrestorable(self) -> None:
        if self.selection.topic is not None:
            return
        existing = self.live.part("scram_users")
        users = [
            f"{user} ({', '.join(missing)})"
            for user, mechanisms in sorted(self.snapshot.part("scram_users").items())
            if (missing := [m for m in mechanisms if m not in existing.get(user, ())])
        ]
        if users:
            self.notes.append(f"SCRAM users must be recreated with new passwords: {format_list(users)}")
        levels = [
            f"{name} was {level}, and is {self.live.part('features').get(name)}"
            for name, level in sorted(self.snapshot.part("features").items())
            if self.live.part("features").get(name) != level
        ]
        if levels:
            self.notes.append(f"features are not changed: {format_list(levels)}")
        secrets = [
            f"{name}/{key}"
            for name, body in sorted(self.snapshot.part("brokers").items())
            for key in body["secrets"]
            if key not in self.live.part("brokers").get(name, {}).get("secrets", ())
        ]
        if secrets and "brokers" in self.selection.parts:
            self.notes.append(
                f"sensitive broker configs are not saved in snapshots and must be set again: {format_list(secrets)}"
            )


_KINDS: Mapping[int, str] = {TOPIC: "topic", BROKER: "broker", **CONFIG_RESOURCES}


def resource_label(kind: int, name: str) -> str:
    """Return a configuration resource as `--delete` names it, such as `topic/orders` or `broker/default`."""
    return f"{_KINDS[kind]}/{name or DEFAULT}"


def _format_changes(previous: Mapping[str, object], wanted: Mapping[str, object]) -> str:
    """Return every change, such as `orders-0 100 -> 10, orders-1 none -> 0`."""

    def shown(value: object) -> object:
        return "none" if value is None else value

    return ", ".join(f"{key} {shown(previous.get(key))} -> {shown(value)}" for key, value in wanted.items())


def permanent_configs(configs: Mapping[str, str]) -> dict[str, str]:
    """Return the configs without temporary throttles."""
    return {k: v for k, v in configs.items() if k not in TEMPORARY}


def _topic_definition(body: Mapping[str, Any], brokers: Collection[int]) -> dict[str, Any]:
    """Return the definition of a topic to create. If its brokers are missing, the controller places the replicas."""
    replicas = _replicas(body)
    brokers_exist = all(set(r) <= set(brokers) for r in replicas)
    factor = min(max(len(r) for r in replicas), max(1, len(brokers)))
    return {
        "assignment": replicas if brokers_exist else [[] for _ in replicas],
        "factor": factor,
        "configs": permanent_configs(body["configs"]),
    }


def _added_partitions(body: Mapping[str, Any], partitions: int, brokers: Collection[int]) -> dict[str, Any]:
    new = _replicas(body)[partitions:]
    brokers_exist = all(set(r) <= set(brokers) for r in new)
    return {"from": partitions, "to": len(body["partitions"]), "assignment": new if brokers_exist else None}


def _replicas(body: Mapping[str, Any]) -> list[list[int]]:
    return [list(p["replicas"]) for p in body["partitions"]]


def _in_batches(topics: Mapping[str, Any]) -> Iterator[dict[str, Any]]:
    batch: dict[str, Any] = {}
    batch_partitions = 0
    for name, body in topics.items():
        partitions = len(body["assignment"])
        if batch and (len(batch) >= TOPICS_AT_ONCE or batch_partitions + partitions > PARTITIONS_AT_ONCE):
            yield batch
            batch, batch_partitions = {}, 0
        batch[name] = body
        batch_partitions += partitions
    if batch:
        yield batch


def _format_errors(unread: Mapping[str, str]) -> str:
    return "; ".join(f"{key}: {why}" for key, why in unread.items())
