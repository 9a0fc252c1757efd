"""Where groups and moves stand at this moment, and the window of earlier observations that this one joins."""

from __future__ import annotations

import time
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from functools import partial
from typing import Any, TypeVar

from bdops.collect.parallel import Collected, read_all
from bdops.components.kafka.client import groups, queries
from bdops.components.kafka.client.connection import Connection
from bdops.components.kafka.collect.history import (
    Observation,
    behind,
    copied_bytes,
    grown,
    history_file,
    kept,
    may_move,
    read_history,
    without_offset,
    write_history,
)
from bdops.components.kafka.operations.transactions.find import Search, of_leaders
from bdops.components.kafka.state import (
    Group,
    GroupSample,
    OpenTransaction,
    ReassignmentSample,
    Term,
    split_partition,
)

T = TypeVar("T")
V = TypeVar("V")

QUICK_SAMPLE_GAP_S = 0.7
"""Between two observations of one run, where there is no history."""


@dataclass(frozen=True, slots=True)
class Sampler:
    """Takes the samples of one reading. `found` and `unread` are the reader's: what else was read, and what was not."""

    cluster: str
    of_broker: Mapping[int, Connection]
    found: dict[str, Any]
    unread: dict[str, str]
    deadline: float

    def sample(self, committed: Mapping[str, Mapping[str, int]]) -> None:
        """Add an observation to the window, and put the window into `found`. `committed` was read with the groups."""
        groups_read = "groups" in self.found and "topics" in self.found
        moves_read = "reassignments" in self.found and "log_dirs" in self.found
        cluster_id = self.found.get("cluster_id")
        file = history_file(self.cluster, cluster_id) if cluster_id else None
        first = self._observation(committed if groups_read else {})
        window = list(kept(read_history(file, first.at, first.worth_knowing))) if file else []
        more = not window and groups_read and may_move(self.found["groups"], first.offsets)
        window.append(first)
        throttled = any(connection.was_throttled for connection in self.of_broker.values())
        if more and not throttled and self._left() > 2 * QUICK_SAMPLE_GAP_S:
            time.sleep(QUICK_SAMPLE_GAP_S)
            window.append(self._observation(self._committed_again()))
        try:
            if file:
                write_history(file, window)
        except OSError as e:
            self.unread["history"] = f"{file} cannot be written, so there is no window: {e.strerror}"
        self._take_terms(window)
        if groups_read:
            self._take_groups(window)
        else:
            self.unread["group_samples"] = self.unread.get("groups") or self.unread.get("topics", "not read")
        if moves_read:
            self.found["reassignment_samples"] = tuple(
                ReassignmentSample(at=o.at, copied_bytes=o.copied_bytes)
                for o in window
                if o.copied_bytes or o is window[-1]
            )
        else:
            why = self.unread.get("reassignments") or self.unread.get("log_dirs", "not read")
            self.unread["reassignment_samples"] = why

    def recall_terms(self) -> None:
        """Who was the controller, for a gate. It asks often, and adds nothing to the window: that is for the checks."""
        cluster_id = self.found.get("cluster_id")
        now = self._observation({})
        earlier = read_history(history_file(self.cluster, cluster_id), now.at, {}) if cluster_id else ()
        self._take_terms([*earlier, now])

    def _take_terms(self, window: list[Observation]) -> None:
        self.found["terms"] = tuple(
            Term(at=o.at, leader_id=o.controller[0], epoch=o.controller[1]) for o in window if o.controller
        )

    def _take_groups(self, window: list[Observation]) -> None:
        """The samples, with what explains a lag: the log's start, open transactions, topics that a group has left."""
        last = window[-1]
        late = behind(last.offsets)
        names = {name for mine in late.values() for name in mine}
        ends = {name: end for offsets in last.offsets.values() for name, (_, end) in offsets.items()}
        stable = _merged(self._of_leaders(queries.stable_offsets, names).values)
        held = {name: offset for name, offset in stable.items() if offset < (ends[name] or 0)}
        starts = _merged(self._of_leaders(queries.log_starts, names).values)
        samples = [
            GroupSample(at=o.at, offsets=o.offsets, uncommitted=o.uncommitted)
            for o in window
            if o.offsets or o.uncommitted or o is last
        ]
        transactions = self._transactions({name: (ends[name] or 0) - offset for name, offset in held.items()})
        samples[-1] = replace(samples[-1], starts=starts, stable=held, transactions=transactions)
        self.found["group_samples"] = tuple(samples)
        self._take_left(late, grown([o.uncommitted for o in window]))

    def _take_left(self, late: Mapping[str, Iterable[str]], unread: Mapping[str, Iterable[str]]) -> None:
        """Note of each group with members which topics it has left, and which partitions no member has.

        Where that is not told, it counts as consuming.
        """
        topics = {group: {split_partition(name)[0] for name in names} for group, names in late.items()}
        left = self._of_coordinators(groups.left_topics, topics)
        passed_over = self._of_coordinators(groups.passed_over, unread)
        self.found["groups"] = tuple(
            replace(g, left=left.get(g.name, g.left), passed_over=passed_over.get(g.name, ()))
            if g.name in left or g.name in passed_over
            else g
            for g in self.found["groups"]
        )

    def _of_coordinators(
        self, question: Callable[..., Any], wanted: Mapping[str, Iterable[str]]
    ) -> dict[str, tuple[str, ...]]:
        """Ask the coordinator of each group with members about things of that group."""
        by_coordinator: dict[int, dict[Group, Iterable[str]]] = defaultdict(dict)
        for group in self.found["groups"] if wanted else ():
            if group.has_members and group.name in wanted and group.coordinator in self.of_broker:
                by_coordinator[group.coordinator][group] = wanted[group.name]
        tasks = {
            str(n): partial(question, self.of_broker[n], groups, self.deadline) for n, groups in by_coordinator.items()
        }
        return _merged(read_all(tasks, timeout_s=self._left()).values)

    def _transactions(self, held: Mapping[str, int]) -> tuple[OpenTransaction, ...]:
        """Who holds `read_committed` consumers back, by how many records of each partition."""
        search = Search(self.of_broker, self.found.get("topics", ()), self.deadline, self.unread)
        return search.holding(held)

    def _observation(self, committed: Mapping[str, Mapping[str, int]]) -> Observation:
        """Where groups and moves stand now."""
        wanted = {name for partitions in committed.values() for name in partitions}
        missing = without_offset(self.found.get("groups", ()), committed, self.found.get("topics", ()))
        wanted.update(*missing.values())
        ends = _merged(self._of_leaders(queries.log_ends, wanted).values)
        return Observation(
            at=datetime.now(UTC),
            offsets={group: {n: (offset, ends.get(n)) for n, offset in o.items()} for group, o in committed.items()},
            copied_bytes=copied_bytes(self.found.get("reassignments", ()), self.found.get("log_dirs", ())),
            controller=(quorum.leader_id, quorum.epoch) if (quorum := self.found.get("quorum")) else None,
            # One without any record was never read, and never had to be.
            uncommitted={
                group: mine for group, names in missing.items() if (mine := {n: ends[n] for n in names if ends.get(n)})
            },
        )

    def _committed_again(self) -> dict[str, dict[str, int]]:
        tasks = {
            str(n): partial(groups.groups_of, connection, n, self.deadline, known_visible=True)
            for n, connection in self.of_broker.items()
        }
        answers = read_all(tasks, timeout_s=self._left())
        return {group: offsets for part in answers.values.values() for group, offsets in part[1].items()}

    def _of_leaders(self, question: Callable[..., Any], partitions: Iterable[str]) -> Collected:
        return of_leaders(self.of_broker, self.found.get("topics", ()), question, partitions, self.deadline)

    def _left(self) -> float:
        return max(0.0, self.deadline - time.monotonic())


def _merged(parts: Mapping[str, Mapping[T, V]]) -> dict[T, V]:
    """The answers of several servers, each about things of its own, as one."""
    return {key: value for part in parts.values() for key, value in part.items()}
