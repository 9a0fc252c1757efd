"""How a cluster's topics differ from a file. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from bdops.components.kafka.facts.tool_commands import set_replication
from bdops.components.kafka.operations.topics.file import DEFAULT, Wanted, same, written
from bdops.core.report import Column, Report, Table
from bdops.core.units import format_list, plural

WRITTEN_WITHIN_S = 3600
"""A topic with a record that is so young has a producer: brokers do not tell who is connected."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Live:
    """A topic as it is. `id` is None where the brokers have none (before Kafka 2.8).

    `replicas`: the numbers of replicas that its partitions have, the most common first. `in_sync`: the fewest of any
    partition. `settings` are its own, `effective` those of the brokers too. `records` is None where it was not counted.
    So are `end`, the sum of the offsets at which its logs end, and `is_written`: it has a record of the last hour.
    """

    id: str | None = None
    partitions: int
    replicas: tuple[int, ...]
    in_sync: int
    settings: Mapping[str, str] = field(default_factory=dict)
    effective: Mapping[str, str] = field(default_factory=dict)
    records: int | None = None
    end: int | None = None
    is_written: bool | None = None

    def as_wanted(self) -> Wanted:
        return Wanted(partitions=self.partitions, replicas=self.replicas[0], settings=self.settings)


@dataclass(frozen=True, slots=True, kw_only=True)
class Difference:
    """`what` is `topic`, `partitions`, `replicas` or a setting. `left`: why `apply` leaves it; "" if it does not."""

    topic: str
    what: str
    cluster: str | None
    file: str | None
    left: str = ""


def changed_settings(wanted: Mapping[str, str | None], live: Live) -> dict[str, str | None]:
    """Those that the topic does not have as its own yet. One that only equals the brokers' would change with theirs."""
    return {key: value for key, value in wanted.items() if not same(value, live.settings.get(key))}


def value_now(key: str, live: Live) -> str:
    """`3d`, or `default (7d)`."""
    if key in live.settings:
        return written(key, live.settings[key])
    return f"{DEFAULT} ({written(key, live.effective[key])})" if live.effective.get(key) else DEFAULT


def value_wanted(key: str, value: str | None) -> str:
    return DEFAULT if value is None else written(key, value)


def differences(wanted: Mapping[str, Wanted], live: Mapping[str, Live]) -> Iterator[Difference]:
    """Of the topics that the file has."""
    for name, topic in sorted(wanted.items()):
        now = live.get(name)
        if now is None:
            yield Difference(topic=name, what="topic", cluster=None, file=plural(topic.partitions, "partition"))
            continue
        if topic.partitions != now.partitions:
            left = "Kafka cannot take partitions away" if topic.partitions < now.partitions else ""
            yield Difference(
                topic=name, what="partitions", cluster=str(now.partitions), file=str(topic.partitions), left=left
            )
        if topic.replicas is not None and now.replicas != (topic.replicas,):
            left = f"use `{set_replication(topic.replicas, name)}`"
            has = " or ".join(map(str, now.replicas))
            yield Difference(topic=name, what="replicas", cluster=has, file=str(topic.replicas), left=left)
        for key, value in sorted(changed_settings(topic.settings, now).items()):
            yield Difference(topic=name, what=key, cluster=value_now(key, now), file=value_wanted(key, value))
        for key in sorted(now.settings.keys() - topic.settings.keys()):
            left = f"add it to the file; as `{DEFAULT}` to remove it"
            yield Difference(topic=name, what=key, cluster=value_now(key, now), file=None, left=left)


def diff_report(
    wanted: Mapping[str, Wanted], live: Mapping[str, Live], others: Sequence[str] | None, *, whole: bool
) -> Report:
    """One row a difference. `others`: the cluster's topics that the file lacks; None where some may be hidden.

    `whole`: the file is meant to have all topics, so that each of the others is a difference.
    """
    found = list(differences(wanted, live))
    if whole:
        left = "`--delete NAME` deletes it"
        found += [Difference(topic=name, what="topic", cluster="there", file=None, left=left) for name in others or ()]
    rows = [
        {
            "topic": d.topic,
            "what": d.what,
            "cluster": d.cluster,
            "file": d.file,
            "apply": f"leaves it: {d.left}" if d.left else "creates it" if d.what == "topic" else "changes it",
        }
        for d in found
    ]
    columns = tuple(Column(key) for key in ("topic", "what", "cluster", "file", "apply"))
    if found:
        summary = f"{plural(len(found), 'difference')} in {plural(len({d.topic for d in found}), 'topic')}"
    else:
        summary = f"no difference in {plural(len(wanted), 'topic')}"
    if others is None:
        summary += "; whether the cluster has other topics is not known: the user lacks Describe on all topics"
    elif others and not whole:
        summary += f"; not in the file: {format_list(others, 3)}"
    return Report(
        status="unknown" if whole and others is None else "warning" if found else "ok",
        summary=summary,
        facts={"_not_in_file": others},
        tables=(Table(name="differences", columns=columns, rows=rows, empty=""),),
    )
