"""What has to be done so that a cluster is as a snapshot has it: the plan of a restore. Pure.

Nothing is deleted that is not named. What a snapshot cannot bring back (passwords, levels of features, ids) is told.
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
from bdops.components.kafka.snapshots.offsets import Logs, offsets_of, valid_offsets
from bdops.components.kafka.snapshots.selection import Wish
from bdops.components.kafka.state import split_partition
from bdops.core.units import format_list
from bdops.errors import StateUnknown, UsageError

T = TypeVar("T")

TOPICS_AT_ONCE = 50
PARTITIONS_AT_ONCE = 1000
"""A controller writes what a request makes as one batch of at most 10,000 records."""
CHANGES_AT_ONCE = 100

TEMPORARY = frozenset((*BROKER_THROTTLES, *TOPIC_THROTTLES))
"""Throttles of moves that were under way when the snapshot was made: brought back they would stay for good."""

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
    """One step of a restore: `kind` says what `items` are. All of it is JSON, and goes into the plan."""

    kind: str
    name: str
    note: str
    items: Any
    topic_ids: Ids = field(default_factory=dict)
    """Of the live topics that it changes."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Restore:
    """The work in its order, and what people should know: what is left as it is, and what cannot be brought back."""

    work: tuple[Work, ...]
    notes: tuple[str, ...]


def plan_restore(snapshot: Metadata, live: Metadata, wish: Wish, logs: Logs) -> Restore:
    """The work. Raises StateUnknown when a part of the live cluster was not read, or of a part of the snapshot what is
    not in it shall be deleted; UsageError for a wrong deletion."""
    for part in wish.parts:
        if unread := live.unread_of(part):
            raise StateUnknown(f"what the cluster has now is not known: {_told(unread)}", hint="--part leaves it out")
        if wish.delete.of(part) and (unread := snapshot.unread_of(part)):
            raise StateUnknown(
                f"what the cluster had is not known, and so not what came since: {_told(unread)}",
                hint="--delete needs a snapshot that has all of it",
            )
    plan = _Plan(snapshot, live, wish)
    if unread := {k: w for part in wish.parts for k, w in snapshot.unread_of(part).items()}:
        plan.notes.append(f"not in the snapshot, as it could not be read: {_told(unread)}")
    if snapshot.cluster_id != live.cluster_id:
        plan.notes.append(f"the snapshot is of another cluster: {snapshot.cluster}, {snapshot.cluster_id}")
    if "topics" in wish.parts:
        plan.topics()
    if {"topics", "brokers", "resources"} & set(wish.parts):
        plan.configs()
    if "quotas" in wish.parts:
        plan.quotas()
    if "acls" in wish.parts:
        plan.acls()
    if "groups" in wish.parts and wish.offsets != "none":
        plan.groups(logs)
    if "topics" in wish.parts:
        plan.topics_to_delete()
    plan.what_cannot_be_restored()
    return Restore(work=tuple(plan.work), notes=tuple(plan.notes))


@dataclass
class _Plan:
    snapshot: Metadata
    live: Metadata
    wish: Wish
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
        """Return the settings without those that this cluster rejects, and note these."""
        rejected = set(REMOVED_IN_4_0) if self._metadata_level() >= FIRST_LEVEL_OF_4_0 else set()
        if self.live.part("features").get(ELR_VERSION) and label.startswith("broker/"):
            is_cluster_value = label == resource_label(BROKER, "") and values.get(MIN_ISR) is not None
            rejected |= set() if is_cluster_value else {MIN_ISR}
        if keys := sorted(rejected & values.keys()):
            self.notes.append(f"{label}: not restored, as this Kafka version rejects it: {', '.join(keys)}")
        return {key: value for key, value in values.items() if key not in rejected}

    # -- topics ------------------------------------------------------------------------------------------------

    def topics(self) -> None:
        have = self.live.part("topics")
        wanted = {
            name: body
            for name, body in sorted(self.snapshot.part("topics").items())
            if self.wish.has_topic(name) and not body["internal"]
        }
        brokers = {
            int(n) for n, b in self.live.part("brokers").items() if n != DEFAULT and b["configs"].get(CORDONED) != "*"
        }
        new = {name: _created(body, brokers) for name, body in wanted.items() if name not in have}
        for name, body in new.items():
            body["configs"] = self._settable(resource_label(TOPIC, name), body["configs"])
        for part in _in_batches(new):
            self._add("create-topics", format_list(part), part)
        elsewhere = [name for name, body in new.items() if not body["assignment"][0]]
        if elsewhere:
            self.notes.append(f"placed anew, as brokers of the snapshot are not there: {format_list(elsewhere)}")
        self._fewer_copies(new)
        grown = {}
        for name, body in wanted.items():
            if name in have and len(have[name]["partitions"]) < len(body["partitions"]):
                grown[name] = _grown(body, len(have[name]["partitions"]), brokers)
        if grown:
            counts = ", ".join(f"{name} {body['from']} -> {body['to']}" for name, body in grown.items())
            self._add("add-partitions", f"{counts} partitions, permanently", grown, grown)
        self._differing_topics(wanted, have)

    def _fewer_copies(self, new: Mapping[str, Any]) -> None:
        """Tell of topics that get fewer replicas than they had, and of those that nobody can write to then."""
        before = {n: max(map(len, _replicas(self.snapshot.part("topics")[n]))) for n in new}
        fewer = {n: body["factor"] for n, body in new.items() if body["factor"] < before[n]}
        if fewer:
            told = format_list(f"{n} ({factor}, had {before[n]})" for n, factor in fewer.items())
            self.notes.append(f"fewer replicas than in the snapshot, as there are fewer brokers: {told}")
        of_all = self.live.part("brokers").get(DEFAULT, {}).get("configs", {}).get(MIN_ISR, 1)
        # No broker is older than the metadata version, and a cluster without that version uses ZooKeeper.
        capped = self._metadata_level() > 0 and is_capped([release_of_level(self._metadata_level())])
        minimum = {n: int(new[n]["configs"].get(MIN_ISR, of_all)) for n in fewer}
        stuck = [n for n, factor in fewer.items() if factor < effective_min_isr(minimum[n], factor, capped=capped)]
        if stuck:
            self.notes.append(
                f"writes with acks=all will fail, as {MIN_ISR} is more than the replicas: "
                f"{format_list(stuck)}. Start more"
                " brokers first, or lower it afterwards"
            )

    def _differing_topics(self, wanted: Mapping[str, Any], have: Mapping[str, Any]) -> None:
        both = [name for name in wanted if name in have]
        more = [n for n in both if len(have[n]["partitions"]) > len(wanted[n]["partitions"])]
        if more:
            self.notes.append(f"more partitions than in the snapshot, which stay: {format_list(more)}")
        other = [n for n in both if have[n]["id"] != wanted[n]["id"]]
        if other:
            self.notes.append(f"made anew since the snapshot (another id): {format_list(other)}")
        fewer = [
            f"{n} ({now}, had {before}): `{set_replication(before, n)}`"
            for n in both
            if (now := min(map(len, _replicas(have[n])))) < (before := min(map(len, _replicas(wanted[n]))))
        ]
        if fewer:
            self.notes.append(f"fewer replicas than in the snapshot, which stays so: {format_list(fewer, 3)}")
        moved = [n for n in both if _replicas(have[n]) != _replicas(wanted[n])]
        if moved:
            self.notes.append(f"replicas are elsewhere than in the snapshot, and stay there: {format_list(moved)}")

    def topics_to_delete(self) -> None:
        have = {n: t for n, t in self.live.part("topics").items() if not t["internal"]}
        extra = [n for n in sorted(have) if n not in self.snapshot.part("topics") and self.wish.has_topic(n)]
        for name in sorted(self.wish.delete.topics):
            if name not in extra:
                what = "is in the snapshot" if name in self.snapshot.part("topics") else "is not there"
                raise UsageError(f"--delete topic={name}: the topic {what}", hint="bdops kafka snapshot diff")
        going = {name: have[name]["id"] for name in extra if name in self.wish.delete.topics}
        if going:
            self._add("delete-topics", f"with their data: {', '.join(going)}", going)
        if kept := [n for n in extra if n not in going]:
            self.notes.append(f"not in the snapshot, and left (--delete topic=...): {format_list(kept)}")

    # -- configurations ----------------------------------------------------------------------------------------

    def configs(self) -> None:
        changes: list[dict[str, Any]] = []
        extra, held, deleting = [], [], []
        for kind, name, wanted, have in self._config_resources():
            label = resource_label(kind, name)
            values: dict[str, str | None] = {k: v for k, v in lasting(wanted).items() if have.get(k) != v}
            for key in have:
                if key not in wanted:
                    if any(fnmatchcase(f"{label}/{key}", p) for p in self.wish.delete.configs):
                        values[key] = None
                    else:
                        extra.append(f"{label}/{key}")
            values, consent = self._settable(label, values), {}
            for key in self._deleting(values, have):
                told = f"{label}/{key} from {have.get(key, 'the default')} to {values[key] or 'the default'}"
                if any(fnmatchcase(label, p) for p in self.wish.delete.records):
                    deleting.append(told)
                    consent = {DELETES_RECORDS_AT: int(self.live.taken_at.timestamp() * 1000)}
                else:
                    held.append(told)
                    del values[key]
            if values:
                previous = {k: have.get(k) for k in values}
                changes.append({"type": kind, "name": name, "changes": values, "previous": previous, **consent})
        for at in range(0, len(changes), CHANGES_AT_ONCE):
            part = changes[at : at + CHANGES_AT_ONCE]
            self._add(
                "configs",
                "; ".join(
                    f"{resource_label(c['type'], c['name'])}: {_old_and_new(c['previous'], c['changes'])}" for c in part
                ),
                part,
                (c["name"] for c in part if c["type"] == TOPIC),
            )
        if extra:
            self.notes.append(f"set, and not in the snapshot; left (--delete config=...): {format_list(extra)}")
        self._tell_of_records(held, deleting)

    def _tell_of_records(self, held: list[str], deleting: list[str]) -> None:
        if deleting:
            self.notes.append(f"Kafka may delete records for good after these changes: {', '.join(deleting)}")
        if held:
            self.notes.append(f"left out, as it may delete records (--delete records=KIND/NAME): {', '.join(held)}")
        new = [name for work in self.work if work.kind == "create-topics" for name in work.items]
        if new and any(one.startswith("broker/") for one in held):
            self.notes.append(
                "new topics get the brokers' present defaults, which may keep less than those of the snapshot. "
                f"Set their retention before you load them: {format_list(new)}"
            )

    def _deleting(self, values: Mapping[str, str | None], have: Mapping[str, str]) -> list[str]:
        if all(topic["internal"] for topic in self.live.part("topics").values()) and not self.live.unread_of("topics"):
            return []
        return [key for key, value in values.items() if may_delete(key, have.get(key) or self._default(key), value)]

    def _default(self, key: str) -> str | None:
        """Of a topic's setting, where it is set for the whole cluster and no broker has another."""
        told = {name: body["configs"].get(BROKER_DEFAULTS.get(key)) for name, body in self.live.part("brokers").items()}
        is_known = len(set(told.values()) - {None}) == 1 and not self.live.unread_of("brokers")
        return told.get(DEFAULT) if is_known else None

    def _config_resources(self) -> Iterator[tuple[int, str, Mapping[str, str], Mapping[str, str]]]:
        """Type, name, configs of the snapshot, configs now. Those of a topic that is to be made come with it."""
        parts = self.wish.parts
        if "topics" in parts:
            for name, body in sorted(self.snapshot.part("topics").items()):
                now = self.live.part("topics").get(name)
                if now is not None and self.wish.has_topic(name):
                    yield TOPIC, name, body["configs"], now["configs"]
        if "brokers" in parts:
            gone = []
            for name, body in sorted(self.snapshot.part("brokers").items()):
                now = self.live.part("brokers").get(name)
                if now is None:
                    gone.append(name)
                else:
                    yield BROKER, "" if name == DEFAULT else name, body["configs"], now["configs"]
            if gone:
                self.notes.append(f"brokers that are not there any more: {format_list(gone)}")
        if "resources" in parts:
            for name, body in sorted(self.snapshot.part("resources").items()):
                kind, _, own = name.partition(" ")
                yield code_of(CONFIG_RESOURCES, kind), own, body, self.live.part("resources").get(name, {})

    # -- quotas and ACLs ---------------------------------------------------------------------------------------

    def quotas(self) -> None:
        changes = []
        extra = []
        wanted, have = self.snapshot.part("quotas"), self.live.part("quotas")
        for name in sorted(wanted.keys() | have.keys()):
            entity = (wanted.get(name) or have[name])["entity"]
            new = wanted[name]["values"] if name in wanted else {}
            old = have[name]["values"] if name in have else {}
            values: dict[str, float | None] = {k: v for k, v in new.items() if old.get(k) != v}
            if surplus := [k for k in old if k not in new]:
                if any(fnmatchcase(name, p) for p in self.wish.delete.quotas):
                    values |= dict.fromkeys(surplus)
                else:
                    extra.append(name)
            if values:
                changes.append({"entity": entity, "changes": values, "previous": {k: old.get(k) for k in values}})
        for at in range(0, len(changes), CHANGES_AT_ONCE):
            part = changes[at : at + CHANGES_AT_ONCE]
            described = (f"{quota_text(q['entity'])}: {_old_and_new(q['previous'], q['changes'])}" for q in part)
            self._add("quotas", "; ".join(described), part)
        if extra:
            self.notes.append(f"quotas that are not in the snapshot; left (--delete quota=...): {format_list(extra)}")

    def acls(self) -> None:
        wanted, have = self.snapshot.part("acls"), self.live.part("acls")
        missing = [wanted[name] for name in sorted(wanted) if name not in have]
        new = [acl for acl in missing if self.wish.has_acl(acl)]
        if skipped := [acl_text(acl) for acl in missing if not self.wish.has_acl(acl)]:
            self.notes.append(
                f"missing ACLs that are not restored, as they reach beyond --topic: {format_list(skipped)}"
            )
        for at in range(0, len(new), CHANGES_AT_ONCE):
            part = new[at : at + CHANGES_AT_ONCE]
            self._add("create-acls", "; ".join(map(acl_text, part)), part)
        extra = [name for name in sorted(have) if name not in wanted and self.wish.has_acl(have[name])]
        going = [n for n in extra if any(fnmatchcase(n, p) for p in self.wish.delete.acls)]
        if going:
            self._add("delete-acls", "; ".join(going), [have[n] for n in going])
        if kept := [n for n in extra if n not in going]:
            self.notes.append(f"ACLs that are not in the snapshot; left (--delete acl=...): {format_list(kept)}")

    # -- groups ------------------------------------------------------------------------------------------------

    def groups(self, logs: Logs) -> None:
        at_work = []
        untold = []
        kept = []
        for name in sorted(self.snapshot.part("groups")):
            now = self.live.part("groups").get(name)
            offsets, unknown = offsets_of(self.snapshot, self.live, self.wish, name, logs)
            untold += [f"{name} {p}" for p in unknown]
            previous = {p: o["offset"] for p, o in (now["offsets"] if now else {}).items()}
            wanted = {p: o for p, o in offsets.items() if previous.get(p) != o}
            if wanted and now is not None and now["state"] not in ("Empty", "Dead"):
                at_work.append(name)
                continue
            if self.wish.offsets == "auto" and (valid := valid_offsets(self.live, previous, logs) & wanted.keys()):
                kept.append(name)
                wanted = {p: offset for p, offset in wanted.items() if p not in valid}
            if not wanted:
                continue
            items = {"group": name, "offsets": wanted, "previous": {p: previous.get(p) for p in wanted}}
            note = f"group {name}: {_old_and_new(previous, wanted)}"
            self._add("offsets", note, items, (split_partition(p)[0] for p in wanted))
        if kept:
            self.notes.append(
                f"groups that keep their current offsets (--offsets offset replaces them): {format_list(kept)}"
            )
        if at_work:
            self.notes.append(
                f"groups with members, whose offsets stay (stop their clients first): {format_list(at_work)}"
            )
        if untold:
            self.notes.append(
                f"offsets that cannot be told for the topic as it is now, and are left: {format_list(untold)}"
            )

    # -- the rest ----------------------------------------------------------------------------------------------

    def what_cannot_be_restored(self) -> None:
        if self.wish.topic is not None:
            return
        have = self.live.part("scram_users")
        users = [
            f"{user} ({', '.join(missing)})"
            for user, mechanisms in sorted(self.snapshot.part("scram_users").items())
            if (missing := [m for m in mechanisms if m not in have.get(user, ())])
        ]
        if users:
            self.notes.append(f"SCRAM users to be made again, with new passwords: {format_list(users)}")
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
        if secrets and "brokers" in self.wish.parts:
            self.notes.append(
                f"secrets of brokers are not in a snapshot, and must be set again: {format_list(secrets)}"
            )


_KINDS: Mapping[int, str] = {TOPIC: "topic", BROKER: "broker", **CONFIG_RESOURCES}


def resource_label(kind: int, name: str) -> str:
    """Return a configuration resource as `--delete` names it, such as `topic/orders` or `broker/default`."""
    return f"{_KINDS[kind]}/{name or DEFAULT}"


def _old_and_new(previous: Mapping[str, object], wanted: Mapping[str, object]) -> str:
    """Return every change, such as `orders-0 100 -> 10, orders-1 none -> 0`."""

    def shown(value: object) -> object:
        return "none" if value is None else value

    return ", ".join(f"{key} {shown(previous.get(key))} -> {shown(value)}" for key, value in wanted.items())


def lasting(configs: Mapping[str, str]) -> dict[str, str]:
    """Without what is temporary."""
    return {k: v for k, v in configs.items() if k not in TEMPORARY}


def _created(body: Mapping[str, Any], brokers: Collection[int]) -> dict[str, Any]:
    """A topic to be made. Without the brokers of the snapshot the controller places as many replicas as it can."""
    replicas = _replicas(body)
    here = all(set(r) <= set(brokers) for r in replicas)
    factor = min(max(len(r) for r in replicas), max(1, len(brokers)))
    return {
        "assignment": replicas if here else [[] for _ in replicas],
        "factor": factor,
        "configs": lasting(body["configs"]),
    }


def _grown(body: Mapping[str, Any], partitions: int, brokers: Collection[int]) -> dict[str, Any]:
    new = _replicas(body)[partitions:]
    here = all(set(r) <= set(brokers) for r in new)
    return {"from": partitions, "to": len(body["partitions"]), "assignment": new if here else None}


def _replicas(body: Mapping[str, Any]) -> list[list[int]]:
    return [list(p["replicas"]) for p in body["partitions"]]


def _in_batches(topics: Mapping[str, Any]) -> Iterator[dict[str, Any]]:
    batch: dict[str, Any] = {}
    held = 0
    for name, body in topics.items():
        partitions = len(body["assignment"])
        if batch and (len(batch) >= TOPICS_AT_ONCE or held + partitions > PARTITIONS_AT_ONCE):
            yield batch
            batch, held = {}, 0
        batch[name] = body
        held += partitions
    if batch:
        yield batch


def _told(unread: Mapping[str, str]) -> str:
    return "; ".join(f"{key}: {why}" for key, why in unread.items())
