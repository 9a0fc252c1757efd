"""Sample group offsets and reassignment progress, and combine the sample with the history."""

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
    copied_bytes,
    growing_partitions,
    history_file,
    lagging_partitions,
    may_progress,
    read_history,
    thin_out,
    without_offset,
    write_history,
)
from bdops.components.kafka.operations.transactions.find import Search, query_leaders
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
"""The gap between two samples of one run, when there is no history."""


@dataclass(frozen=True, slots=True)
class Sampler:
    """Adds the sampled fields to a collection run. `fields` and `unread` are shared with the collector."""

    cluster: str
    connections_by_id: Mapping[int, Connection]
    fields: dict[str, Any]
    unread: dict[str, str]
    deadline: float

    def sample(self, committed: Mapping[str, Mapping[str, int]]) -> None:
        """Take a sample, save it, and put the window into `fields`. `committed` was fetched with the groups."""
        has_groups = "groups" in self.fields and "topics" in self.fields
        cluster_id = self.fields.get("cluster_id")
        file = history_file(self.cluster, cluster_id) if cluster_id else None
        first = self._observation(committed if has_groups else {})
        window = [*(thin_out(read_history(file, first.at, first.relevant_partitions)) if file else ()), first]
        if (
            len(window) == 1
            and has_groups
            and may_progress(self.fields["groups"], first.offsets)
            and self._can_resample()
        ):
            time.sleep(QUICK_SAMPLE_GAP_S)
            window.append(self._observation(self._committed_again()))
        try:
            if file:
                write_history(file, window)
        except OSError as e:
            self.unread["history"] = f"cannot write {file}, so there is no history: {e.strerror}"
        self._take_terms(window)
        if has_groups:
            self._take_groups(window)
        else:
            self.unread["group_samples"] = self.unread.get("groups") or self.unread.get("topics", "not read")
        self._take_reassignments(window)

    def _can_resample(self) -> bool:
        is_throttled = any(connection.was_throttled for connection in self.connections_by_id.values())
        return not is_throttled and self._remaining_s() > 2 * QUICK_SAMPLE_GAP_S

    def _take_reassignments(self, window: list[Observation]) -> None:
        if "reassignments" in self.fields and "log_dirs" in self.fields:
            self.fields["reassignment_samples"] = tuple(
                ReassignmentSample(at=o.at, copied_bytes=o.copied_bytes)
                for o in window
                if o.copied_bytes or o is window[-1]
            )
        else:
            error = self.unread.get("reassignments") or self.unread.get("log_dirs", "not read")
            self.unread["reassignment_samples"] = error

    def recall_terms(self) -> None:
        """Load the controller history for a gate. Gates run often, so this saves no sample."""
        cluster_id = self.fields.get("cluster_id")
        now = self._observation({})
        earlier = read_history(history_file(self.cluster, cluster_id), now.at, {}) if cluster_id else ()
        self._take_terms([*earlier, now])

    def _take_terms(self, window: list[Observation]) -> None:
        self.fields["terms"] = tuple(
            Term(at=o.at, leader_id=o.controller[0], epoch=o.controller[1]) for o in window if o.controller
        )

    def _take_groups(self, window: list[Observation]) -> None:
        """Store the group samples, with the log starts, open transactions and abandoned topics that explain a lag."""
        last = window[-1]
        lagging = lagging_partitions(last.offsets)
        names = {name for entries in lagging.values() for name in entries}
        ends = {name: end for offsets in last.offsets.values() for name, (_, end) in offsets.items()}
        stable = _merged(self._query_leaders(queries.stable_offsets, names).values)
        held = {name: offset for name, offset in stable.items() if offset < (ends[name] or 0)}
        starts = _merged(self._query_leaders(queries.log_starts, names).values)
        samples = [
            GroupSample(at=o.at, offsets=o.offsets, uncommitted=o.uncommitted)
            for o in window
            if o.offsets or o.uncommitted or o is last
        ]
        transactions = self._transactions({name: (ends[name] or 0) - offset for name, offset in held.items()})
        samples[-1] = replace(samples[-1], starts=starts, stable=held, transactions=transactions)
        self.fields["group_samples"] = tuple(samples)
        self._take_assignments(lagging, growing_partitions([o.uncommitted for o in window]))

    def _take_assignments(self, lagging: Mapping[str, Iterable[str]], unread: Mapping[str, Iterable[str]]) -> None:
        """Record each active group's abandoned topics and unassigned partitions. If unknown, it counts as consuming."""
        topics = {group: {split_partition(name)[0] for name in names} for group, names in lagging.items()}
        left = self._query_coordinators(groups.unconsumed_topics, topics)
        passed_over = self._query_coordinators(groups.unassigned_partitions, unread)
        self.fields["groups"] = tuple(
            replace(g, left=left.get(g.name, g.left), passed_over=passed_over.get(g.name, ()))
            if g.name in left or g.name in passed_over
            else g
            for g in self.fields["groups"]
        )

    def _query_coordinators(
        self, request: Callable[..., Any], wanted: Mapping[str, Iterable[str]]
    ) -> dict[str, tuple[str, ...]]:
        """Send a request about each active group to its coordinator."""
        by_coordinator: dict[int, dict[Group, Iterable[str]]] = defaultdict(dict)
        for group in self.fields["groups"] if wanted else ():
            if group.has_members and group.name in wanted and group.coordinator in self.connections_by_id:
                by_coordinator[group.coordinator][group] = wanted[group.name]
        tasks = {
            str(n): partial(request, self.connections_by_id[n], groups, self.deadline)
            for n, groups in by_coordinator.items()
        }
        return _merged(read_all(tasks, timeout_s=self._remaining_s()).values)

    def _transactions(self, held: Mapping[str, int]) -> tuple[OpenTransaction, ...]:
        """Find the transactions that block `read_committed` consumers.

        `held` is the blocked record count by partition.
        """
        search = Search(self.connections_by_id, self.fields.get("topics", ()), self.deadline, self.unread)
        return search.blocking(held)

    def _observation(self, committed: Mapping[str, Mapping[str, int]]) -> Observation:
        wanted = {name for partitions in committed.values() for name in partitions}
        missing = without_offset(self.fields.get("groups", ()), committed, self.fields.get("topics", ()))
        wanted.update(*missing.values())
        ends = _merged(self._query_leaders(queries.log_ends, wanted).values)
        return Observation(
            at=datetime.now(UTC),
            offsets={group: {n: (offset, ends.get(n)) for n, offset in o.items()} for group, o in committed.items()},
            copied_bytes=copied_bytes(self.fields.get("reassignments", ()), self.fields.get("log_dirs", ())),
            controller=(quorum.leader_id, quorum.epoch) if (quorum := self.fields.get("quorum")) else None,
            # An empty partition needs no committed offset.
            uncommitted={
                group: entries
                for group, names in missing.items()
                if (entries := {n: ends[n] for n in names if ends.get(n)})
            },
        )

    def _committed_again(self) -> dict[str, dict[str, int]]:
        tasks = {
            str(n): partial(groups.fetch_groups, connection, n, self.deadline, known_visible=True)
            for n, connection in self.connections_by_id.items()
        }
        results = read_all(tasks, timeout_s=self._remaining_s())
        return {group: offsets for part in results.values.values() for group, offsets in part[1].items()}

    def _query_leaders(self, request: Callable[..., Any], partitions: Iterable[str]) -> Collected:
        return query_leaders(self.connections_by_id, self.fields.get("topics", ()), request, partitions, self.deadline)

    def _remaining_s(self) -> float:
        return max(0.0, self.deadline - time.monotonic())


def _merged(parts: Mapping[str, Mapping[T, V]]) -> dict[T, V]:
    """Merge the results of several servers."""
    return {key: value for part in parts.values() for key, value in part.items()}
