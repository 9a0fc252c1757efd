"""Queries running recoveries: their progress, and why a copy gets no node."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from bdops.components.es.client.http import Node
from bdops.components.es.client.names import name_lists
from bdops.components.es.collect import parse
from bdops.components.es.state import EsState, Recovery, Shard
from bdops.core.units import format_list
from bdops.errors import BdopsError
from bdops.jobs.progress_timeout import ProgressTimeout

REQUEST_S = 3.0
"""A short timeout, because the request goes to all nodes with a recovery, and one of them may hang."""
EXPLAIN_S = 20.0
LONG_S = 600.0
"""A recovery that has run for this long is watched."""
WATCH_S = 3.0
"""At the default 40 MB/s, a node sends 200 chunks of 512 KB in this time, over all its recoveries."""
_WANTED = "id,type,stage,total_time_in_millis,target.name,index.size.*_in_bytes,translog.recovered"

Arrival = tuple[str, int, str | None]
"""A copy as (index, shard, target node). The node is None while the copy waits for one."""


@dataclass(frozen=True, slots=True)
class Recoveries:
    """Provides progress and explanations for jobs. `entry` returns a responding node."""

    entry: Callable[[], Node]

    def copied_bytes(self, indices: Collection[str]) -> Mapping[Arrival, int]:
        """Return the bytes that each recovering copy of these indices has received, or nothing after an error."""
        wanted = {
            "active_only": "true",
            "ignore_unavailable": "true",
            "filter_path": "*.shards.id,*.shards.target.name,*.shards.index.size.recovered_in_bytes",
        }
        try:
            responses = [
                self.entry().get(f"{names}/_recovery", wanted, timeout_s=REQUEST_S) for names in name_lists(indices)
            ]
            return {
                (index, recovery["id"], recovery["target"]["name"]): recovery["index"]["size"]["recovered_in_bytes"]
                for response in responses
                for index, entry in response.items()
                for recovery in entry["shards"]
            }
        except (BdopsError, KeyError):
            return {}

    def explained(self, shard: Shard) -> Mapping[str, Any]:
        """Return the response of `_cluster/allocation/explain` for a copy. Raises BdopsError."""
        request: dict[str, Any] = {"index": shard.index, "shard": shard.shard, "primary": shard.primary}
        if shard.node:
            request["current_node"] = shard.node
        entry: Mapping[str, Any] = self.entry().post("_cluster/allocation/explain", request, timeout_s=EXPLAIN_S)
        return entry

    def why(self, shard: Shard) -> str:
        """Return Elasticsearch's explanation of why a copy does not move or is unassigned."""
        try:
            response = self.explained(shard)
        except BdopsError as e:
            return f"{shard.name}: Elasticsearch does not say why: {e.message}"
        explanation = parse.explanation(response)
        # These two deciders only state the obvious, so they come last.
        decisions = sorted(explanation.decisions, key=lambda d: d.decider in ("same_shard", "restore_in_progress"))
        rules = format_list((f"{d.node}: {d.decider}: {d.explanation}" for d in decisions), 2)
        text = rules or response.get("move_explanation") or explanation.summary or "Elasticsearch names no rule"
        return f"{shard.name}: {text}"


def watch_recoveries(node: Node, shards: Iterable[Shard], left_s: Callable[[], float]) -> tuple[Recovery, ...]:
    """Return the peer recoveries of these shards. Without any, nothing is requested. Raises BdopsError.

    Elasticsearch does not report when a recovery last made progress, so long-running ones are sampled twice.
    """
    indices = {s.index for s in shards if s.state in ("INITIALIZING", "RELOCATING")}
    wanted = {
        "active_only": "true",
        "ignore_unavailable": "true",
        "expand_wildcards": "all",
        "filter_path": ",".join(f"*.shards.{name}" for name in _WANTED.split(",")),
    }

    def now() -> tuple[Recovery, ...]:
        request = (
            node.get(f"{names}/_recovery", wanted, timeout_s=min(REQUEST_S, left_s())) for names in name_lists(indices)
        )
        return tuple(recovery for response in request for recovery in parse_recoveries(response))

    first = now() if indices else ()
    if all(recovery.running_s < LONG_S for recovery in first) or left_s() < WATCH_S + 1:
        return first
    time.sleep(WATCH_S)
    return mark_stalled(first, now())


def parse_recoveries(response: Mapping[str, Any]) -> tuple[Recovery, ...]:
    """Parse the peer recoveries in `_recovery`. Those from a disk or a snapshot only progress by whole files."""
    return tuple(
        Recovery(
            index=index,
            shard=recovery["id"],
            node=recovery["target"]["name"],
            stage=recovery["stage"],
            running_s=recovery["total_time_in_millis"] / 1000,
            copied_bytes=recovery["index"]["size"]["recovered_in_bytes"],
            total_bytes=recovery["index"]["size"]["total_in_bytes"]
            - recovery["index"]["size"].get("reused_in_bytes", 0),
            operations=recovery["translog"]["recovered"],
        )
        for index, entry in response.items()
        for recovery in entry["shards"]
        if recovery["type"] == "PEER"
    )


def mark_stalled(before: Iterable[Recovery], after: Iterable[Recovery]) -> tuple[Recovery, ...]:
    """Return the later sample, with `still_s` set on long-running recoveries that made no progress."""
    then = {replace(recovery, running_s=0): recovery.running_s for recovery in before if recovery.running_s >= LONG_S}
    pairs = ((recovery, then.get(replace(recovery, running_s=0))) for recovery in after)
    return tuple(
        recovery if since is None else replace(recovery, still_s=recovery.running_s - since)
        for recovery, since in pairs
    )


@dataclass
class Meter:
    """Counts the bytes that remain to be copied. `copied_bytes` is `Recoveries.copied_bytes`."""

    copied_bytes: Callable[[Collection[str]], Mapping[Arrival, int]]
    _received: dict[Arrival, int] = field(default_factory=dict, init=False)

    def left_bytes(self, copies: Iterable[tuple[Arrival, int]]) -> int:
        """Return the remaining bytes of these (copy, size) pairs. One missing response does not reset the count."""
        all_copies = list(copies)
        if recovering := {index for (index, _, to), _ in all_copies if to}:
            self._received |= self.copied_bytes(recovering)
        return sum(max(0, size - self._received.get(copy, 0)) for copy, size in all_copies)


def with_progress_timeout(read: Callable[[], EsState]) -> Callable[[], EsState]:
    """Wrap `read` for one wait. It raises StateUnknown if the routing table stays unreadable."""
    timeout = ProgressTimeout("the routing table")

    def watched() -> EsState:
        state = read()
        timeout.record(None if state.shards is not None else state.unread.get("shards", "no response"))
        return state

    return watched
