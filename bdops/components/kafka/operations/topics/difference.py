"""Compare a cluster's topics with a file."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from bdops.components.kafka.facts.tool_commands import set_replication
from bdops.components.kafka.operations.topics.file import DEFAULT, TopicSpec, format_value, same_value
from bdops.core.report import Column, Report, Table
from bdops.core.units import format_list, plural

WRITTEN_WITHIN_S = 3600
"""A topic with a record this recent has a producer. Brokers do not report their clients."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LiveTopic:
    """An existing topic. `id` is None before Kafka 2.8.

    - `replicas` lists the replication factors of its partitions, most common first. `in_sync` is the smallest ISR.
    - `settings` are its own, and `effective` includes the broker defaults.
    - `records`, `end` (the sum of the log end offsets) and `is_written` are None unless they were counted.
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

    def as_wanted(self) -> TopicSpec:
        return TopicSpec(partitions=self.partitions, replicas=self.replicas[0], settings=self.settings)


@dataclass(frozen=True, slots=True, kw_only=True)
class Difference:
    """One difference.

    `what` is `topic`, `partitions`, `replicas` or a setting. `left` says why `apply` skips it, if so.
    """

    topic: str
    what: str
    cluster: str | None
    file: str | None
    left: str = ""


def changed_settings(wanted: Mapping[str, str | None], live: LiveTopic) -> dict[str, str | None]:
    """Return the wanted settings that the topic lacks as its own.

    One that only equals the default would change with it.
    """
    return {key: value for key, value in wanted.items() if not same_value(value, live.settings.get(key))}


def format_current(key: str, live: LiveTopic) -> str:
    """Format a current value as `3d` or `default (7d)`."""
    if key in live.settings:
        return format_value(key, live.settings[key])
    return f"{DEFAULT} ({format_value(key, live.effective[key])})" if live.effective.get(key) else DEFAULT


def format_wanted(key: str, value: str | None) -> str:
    return DEFAULT if value is None else format_value(key, value)


def differences(wanted: Mapping[str, TopicSpec], live: Mapping[str, LiveTopic]) -> Iterator[Difference]:
    """Yield the differences for the topics in the file."""
    for name, topic in sorted(wanted.items()):
        current = live.get(name)
        if current is None:
            yield Difference(topic=name, what="topic", cluster=None, file=plural(topic.partitions, "partition"))
            continue
        if topic.partitions != current.partitions:
            reason = "Kafka cannot remove partitions" if topic.partitions < current.partitions else ""
            yield Difference(
                topic=name, what="partitions", cluster=str(current.partitions), file=str(topic.partitions), left=reason
            )
        if topic.replicas is not None and current.replicas != (topic.replicas,):
            reason = f"use `{set_replication(topic.replicas, name)}`"
            factors = " or ".join(map(str, current.replicas))
            yield Difference(topic=name, what="replicas", cluster=factors, file=str(topic.replicas), left=reason)
        for key, value in sorted(changed_settings(topic.settings, current).items()):
            yield Difference(topic=name, what=key, cluster=format_current(key, current), file=format_wanted(key, value))
        for key in sorted(current.settings.keys() - topic.settings.keys()):
            reason = f"add it to the file, with the value `{DEFAULT}` to remove it"
            yield Difference(topic=name, what=key, cluster=format_current(key, current), file=None, left=reason)


def diff_report(
    wanted: Mapping[str, TopicSpec], live: Mapping[str, LiveTopic], others: Sequence[str] | None, *, whole: bool
) -> Report:
    """Return one row per difference.

    `others` are the cluster's topics that the file lacks, or None if some may be hidden. With `whole`, each of them is
    a difference.
    """
    entries = list(differences(wanted, live))
    if whole:
        reason = "`--delete NAME` deletes it"
        entries += [
            Difference(topic=name, what="topic", cluster="there", file=None, left=reason) for name in others or ()
        ]
    rows = [
        {
            "topic": d.topic,
            "what": d.what,
            "cluster": d.cluster,
            "file": d.file,
            "apply": f"leaves it: {d.left}" if d.left else "creates it" if d.what == "topic" else "changes it",
        }
        for d in entries
    ]
    columns = tuple(Column(key) for key in ("topic", "what", "cluster", "file", "apply"))
    if entries:
        summary = f"{plural(len(entries), 'difference')} in {plural(len({d.topic for d in entries}), 'topic')}"
    else:
        summary = f"no difference in {plural(len(wanted), 'topic')}"
    if others is None:
        summary += "; other topics are unknown, because the user lacks Describe on all topics"
    elif others and not whole:
        summary += f"; not in the file: {format_list(others, 3)}"
    return Report(
        status="unknown" if whole and others is None else "warning" if entries else "ok",
        summary=summary,
        facts={"_not_in_file": others},
        tables=(Table(name="differences", columns=columns, rows=rows, empty=""),),
    )
