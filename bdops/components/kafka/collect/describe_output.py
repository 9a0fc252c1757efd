"""The text of `kafka-topics --describe`: partitions, as an operator can always have them, and a state made of them."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bdops.components.kafka.facts.replicas import CONSTRAINTS, observers_of, real_copies
from bdops.errors import ConfigError

NOBODY = -1
"""The leader of a partition without one."""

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
    """A partition. `in_sync` is None where the file does not tell; `offline` are replicas that nobody can read.

    `observers` copy and are not to be in sync (Confluent Server).
    """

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
class Described:
    """What the text says: partitions by topic, and min.insync.replicas of the topics that have one of their own.

    Those that are being deleted (`deleting`) have no partitions here: nobody leads or moves them any more.
    """

    topics: Mapping[str, Sequence[Row]]
    min_in_sync: Mapping[str, int]
    tells_offline: bool = False
    deleting: Sequence[str] = ()
    partial: str | None = None
    """Why the text is known to lack partitions, if it is."""

    def down(self) -> frozenset[int]:
        """Brokers that serve nothing, as far as the text tells.

        Some tools print which replicas are offline: all of such a broker (one that has others as well has lost a disk).
        Apache's does not: there it is in sync with no leader.
        """
        rows = [row for rows in self.topics.values() for row in rows]
        if not self.tells_offline:
            serving = {
                b
                for row in rows
                if row.leader != NOBODY
                for b in (row.replicas if row.in_sync is None else (row.leader, *row.in_sync))
            }
            return frozenset(b for row in rows for b in row.replicas) - serving
        return frozenset(b for row in rows for b in row.offline) - {
            b for row in rows for b in row.replicas if b not in row.offline
        }


def is_described(text: str) -> bool:
    """Whether a text is what `kafka-topics --describe` prints."""
    return any(_PARTITION.fullmatch(line) or _HEADER.match(line) for line in _lines(text)[:50])


def described(text: str, where: str) -> Described:
    """Parse the text. Raises ConfigError (STATE_INVALID) for a line that is foreign, cut or contradictory."""
    rows: dict[str, dict[int, Row]] = defaultdict(dict)
    counts: dict[str, int] = {}
    min_in_sync = {}
    constraints: dict[str, str] = {}
    tells_offline = False
    deleting: dict[str, None] = {}
    lines = _lines(text)
    for number, line in enumerate(lines, 1):
        place = f"{where}:{number}"
        if _DELETING.search(line) and (found := _HEADER.match(line) or _PARTITION.fullmatch(line)):
            deleting[found["topic"]] = None
        elif header := _HEADER.match(line):
            counts[header["topic"]] = int(header["count"])
            if least := _MIN_IN_SYNC.search(line):
                min_in_sync[header["topic"]] = int(least[1])
            constraints[header["topic"]] = line.partition(f"{CONSTRAINTS}=")[2]
        elif found := _PARTITION.fullmatch(line):
            row = _row(found, constraints.get(found["topic"], ""), place)
            tells_offline |= _column(found["rest"], "Offline") is not None
            if rows[found["topic"]].setdefault(row.number, row) != row:
                raise _invalid(f"{found['topic']}-{row.number} is there twice, and differs", place, "Keep one output")
            if number == len(lines) and not text.endswith("\n") and _may_be_cut(row, line):
                raise _invalid("the last line may be cut short", place, "If it is complete, end it with a line break")
        elif line.strip() and not _PASTED.fullmatch(line.rstrip()):
            raise _invalid(
                f"not a line of `kafka-topics --describe`: {line.strip()[:60]!r}",
                place,
                hint="save its output alone, without the tool's warnings",
            )
    topics = {name: list(by_number.values()) for name, by_number in rows.items() if name not in deleting}
    partial = _why_partial(topics, {name: count for name, count in counts.items() if name not in deleting})
    return Described(
        topics=topics, min_in_sync=min_in_sync, tells_offline=tells_offline, deleting=tuple(deleting), partial=partial
    )


def _lines(text: str) -> list[str]:
    return text.removeprefix("\ufeff").splitlines()


def _row(line: re.Match[str], constraints: str, where: str) -> Row:
    rest = line["rest"]
    isr = _column(rest, "Isr")
    replicas, in_sync = real_copies(tuple(_brokers(line["replicas"])), tuple(isr or ()))
    if not replicas:
        raise _invalid(f"{line['topic']}-{line['number']} has no replicas", where)
    return Row(
        number=int(line["number"]),
        leader=NOBODY if line["leader"].lower() == "none" else int(line["leader"]),
        replicas=replicas,
        adding=_column(rest, "Adding Replicas") or (),
        removing=_column(rest, "Removing Replicas") or (),
        in_sync=None if isr is None else in_sync,
        offline=_column(rest, "Offline") or (),
        observers=observers_of(replicas, constraints) or _column(rest, "(?:Live)?Observers") or (),
    )


def _may_be_cut(row: Row, line: str) -> bool:
    """Return whether a line ends before its ISR, or inside an ISR that lacks replicas."""
    if row.in_sync is None:
        return True
    return set(row.in_sync) != set(row.replicas) and bool(re.search(r"Isr:\s*[\d,]*$", line, re.IGNORECASE))


def _why_partial(topics: Mapping[str, Sequence[Row]], counts: Mapping[str, int]) -> str | None:
    """Return why the output is not complete, or None. Filtered output has no header lines."""
    for name in sorted(topics.keys() | counts.keys()):
        if name not in counts:
            return f"the output is filtered or cut short: topic {name} has no line with its PartitionCount"
        rows = topics.get(name, ())
        if len(rows) != counts[name] or any(row.number >= counts[name] for row in rows):
            return f"the output is filtered or cut short: it lists {len(rows)} of {counts[name]} partitions of {name}"
    return None


def _column(rest: str, name: str) -> list[int] | None:
    """The brokers of a column such as `Isr: 1,2`; None when the line has none."""
    found = re.search(rf"(?<![a-z]){name}:[ \t]*([\d,]*)", rest, re.IGNORECASE)
    return None if found is None else _brokers(found[1])


def _brokers(text: str) -> list[int]:
    return [int(b) for b in text.split(",") if b]


def _invalid(message: str, where: str, hint: str | None = None) -> ConfigError:
    return ConfigError(message, where=where, hint=hint, code="STATE_INVALID")
