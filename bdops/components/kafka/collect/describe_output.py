"""Parse the output of `kafka-topics --describe`."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bdops.components.kafka.facts.replicas import CONSTRAINTS, distinct_replicas, find_observers
from bdops.errors import ConfigError

NO_LEADER = -1
"""The leader ID of an offline partition."""

# A terminal may drop the tabs between columns, so no pattern relies on them.
_TOPIC = r"\s*Topic:\s*(?P<topic>[^\s:]+?)\s*(?:TopicId:\s*[^\s:]+?\s*)?"
_PARTITION = re.compile(
    _TOPIC + r"Partition:\s*(?P<number>\d{1,10})\s*Leader:\s*(?P<leader>-?\d{1,10}|none)\s*"
    r"Replicas:\s*(?P<replicas>[\d,]*)(?P<rest>(?:(?:\s|Isr:).*)?)",
    re.IGNORECASE,
)
_HEADER = re.compile(_TOPIC + r"PartitionCount:\s*(?P<count>\d{1,10})", re.IGNORECASE)
_PASTED = re.compile(r".*kafka-topics.*|\s*>?\s*--[a-z].*|\s*```\w*|[^\t]{0,200}[$#%>]")
"""Lines that are copied along with the output: the command and its continuations, a code fence, the next prompt."""
WHOLE_OUTPUT = "Save the whole output of `kafka-topics.sh --describe`, without filters, or use `bdops kafka state save`"
_DELETING = re.compile(r"MarkedForDeletion:\s*true", re.IGNORECASE)
_MIN_IN_SYNC = re.compile(r"[\s,:]min\.insync\.replicas=(\d{1,9})")


@dataclass(frozen=True, slots=True, kw_only=True)
class Row:
    """A partition line. `in_sync` is None if the file has no ISR. `observers` exist only in Confluent Server."""

    number: int
    leader: int
    replicas: Sequence[int]
    adding: Sequence[int] = ()
    removing: Sequence[int] = ()
    in_sync: Sequence[int] | None = None
    offline: Sequence[int] = ()
    observers: Sequence[int] = ()

    @property
    def moving(self) -> bool:
        return bool(self.adding or self.removing)


@dataclass(frozen=True, slots=True, kw_only=True)
class DescribeOutput:
    """The parsed output: partitions by topic, and min.insync.replicas of the topics that override it.

    Topics that are being deleted appear only in `deleting`.
    """

    topics: Mapping[str, Sequence[Row]]
    min_in_sync: Mapping[str, int]
    has_offline_column: bool = False
    deleting: Sequence[str] = ()
    partial: str | None = None
    """Why the text is known to lack partitions, if it is."""

    def down(self) -> frozenset[int]:
        """The brokers that appear to be down.

        Some tools print offline replicas, and a broker is down if all its replicas are offline. Apache's tool does not,
        so a broker is down if it is in no ISR of an online partition.
        """
        rows = [row for rows in self.topics.values() for row in rows]
        if not self.has_offline_column:
            serving = {
                b
                for row in rows
                if row.leader != NO_LEADER
                for b in (row.replicas if row.in_sync is None else (row.leader, *row.in_sync))
            }
            return frozenset(b for row in rows for b in row.replicas) - serving
        return frozenset(b for row in rows for b in row.offline) - {
            b for row in rows for b in row.replicas if b not in row.offline
        }


def is_describe_output(text: str) -> bool:
    """Return whether a text is output of `kafka-topics --describe`."""
    return any(_PARTITION.fullmatch(line) or _HEADER.match(line) for line in _lines(text)[:50])


def parse_describe_output(text: str, where: str) -> DescribeOutput:
    """Parse the text. Raises ConfigError (STATE_INVALID) for a line that is foreign, cut or contradictory."""
    rows: dict[str, dict[int, Row]] = defaultdict(dict)
    counts: dict[str, int] = {}
    min_in_sync = {}
    constraints: dict[str, str] = {}
    has_offline_column = False
    deleting: dict[str, None] = {}
    lines = _lines(text)
    for number, line in enumerate(lines, 1):
        place = f"{where}:{number}"
        if _DELETING.search(line) and (match := _HEADER.match(line) or _PARTITION.fullmatch(line)):
            deleting[match["topic"]] = None
        elif header := _HEADER.match(line):
            counts[header["topic"]] = int(header["count"])
            if minimum := _MIN_IN_SYNC.search(line):
                min_in_sync[header["topic"]] = int(minimum[1])
            constraints[header["topic"]] = line.partition(f"{CONSTRAINTS}=")[2]
        elif match := _PARTITION.fullmatch(line):
            row = _row(match, constraints.get(match["topic"], ""), place)
            has_offline_column |= _column(match["rest"], "Offline") is not None
            if rows[match["topic"]].setdefault(row.number, row) != row:
                raise _invalid(
                    f"{match['topic']}-{row.number} is listed twice with different values",
                    place,
                    "Keep only one output.",
                )
            if number == len(lines) and not text.endswith("\n") and _may_be_cut(row, line):
                raise _invalid("the last line may be cut short", place, "If it is complete, end it with a line break")
        elif line.strip() and not _PASTED.fullmatch(line.rstrip()):
            raise _invalid(
                f"not a line of `kafka-topics --describe`: {line.strip()[:60]!r}",
                place,
                hint="Save only the tool's output, without its warnings.",
            )
    topics = {name: list(by_number.values()) for name, by_number in rows.items() if name not in deleting}
    partial = _incompleteness(topics, {name: count for name, count in counts.items() if name not in deleting})
    return DescribeOutput(
        topics=topics,
        min_in_sync=min_in_sync,
        has_offline_column=has_offline_column,
        deleting=tuple(deleting),
        partial=partial,
    )


def _lines(text: str) -> list[str]:
    return text.removeprefix("\ufeff").splitlines()


def _row(line: re.Match[str], constraints: str, where: str) -> Row:
    rest = line["rest"]
    isr = _column(rest, "Isr")
    replicas, in_sync = distinct_replicas(tuple(_brokers(line["replicas"])), tuple(isr or ()))
    if not replicas:
        raise _invalid(f"{line['topic']}-{line['number']} has no replicas", where)
    return Row(
        number=int(line["number"]),
        leader=NO_LEADER if line["leader"].lower() == "none" else int(line["leader"]),
        replicas=replicas,
        adding=_column(rest, "Adding Replicas") or (),
        removing=_column(rest, "Removing Replicas") or (),
        in_sync=None if isr is None else in_sync,
        offline=_column(rest, "Offline") or (),
        observers=find_observers(replicas, constraints) or _column(rest, "(?:Live)?Observers") or (),
    )


def _may_be_cut(row: Row, line: str) -> bool:
    """Return whether a line ends before its ISR, or inside an ISR that lacks replicas."""
    if row.in_sync is None:
        return True
    return set(row.in_sync) != set(row.replicas) and bool(re.search(r"Isr:\s*[\d,]*$", line, re.IGNORECASE))


def _incompleteness(topics: Mapping[str, Sequence[Row]], counts: Mapping[str, int]) -> str | None:
    """Return why the output is not complete, or None. Filtered output has no header lines."""
    for name in sorted(topics.keys() | counts.keys()):
        if name not in counts:
            return f"the output is filtered or cut short: topic {name} has no line with its PartitionCount"
        rows = topics.get(name, ())
        if len(rows) != counts[name] or any(row.number >= counts[name] for row in rows):
            return f"the output is filtered or cut short: it lists {len(rows)} of {counts[name]} partitions of {name}"
    return None


def _column(rest: str, name: str) -> list[int] | None:
    """Return the brokers in a column such as `Isr: 1,2`, or None if the line lacks it."""
    match = re.search(rf"(?<![a-z]){name}:[ \t]*([\d,]*)", rest, re.IGNORECASE)
    return None if match is None else _brokers(match[1])


def _brokers(text: str) -> list[int]:
    return [int(b) for b in text.split(",") if b]


def _invalid(message: str, where: str, hint: str | None = None) -> ConfigError:
    return ConfigError(message, where=where, hint=hint, code="STATE_INVALID")
