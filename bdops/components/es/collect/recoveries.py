"""Copies on their way: how many of their bytes have come, and why one gets no node, as Elasticsearch tells it."""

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

ASK_S = 3.0
"""All nodes with such a copy are asked, and one of them may hang."""
EXPLAIN_S = 20.0
LONG_S = 600.0
"""A copy that has been on its way for so long is watched."""
WATCH_S = 3.0
"""For so long: at the usual 40 MB/s a node sends 200 pieces of 512 KB meanwhile, for all of its copies together."""
_WANTED = "id,type,stage,total_time_in_millis,target.name,index.size.*_in_bytes,translog.recovered"

Arrival = tuple[str, int, str | None]
"""A copy by its index, its shard, and the node that is getting it; None while it waits for one."""


@dataclass(frozen=True, slots=True)
class Recoveries:
    """What progress and errors are told with. `entry` gives a node that answers."""

    entry: Callable[[], Node]

    def copied_bytes(self, indices: Collection[str]) -> Mapping[Arrival, int]:
        """What has come of each copy of these indices that is being made; nothing where that is not told in time."""
        wanted = {
            "active_only": "true",
            "ignore_unavailable": "true",
            "filter_path": "*.shards.id,*.shards.target.name,*.shards.index.size.recovered_in_bytes",
        }
        try:
            answers = [self.entry().get(f"{names}/_recovery", wanted, timeout_s=ASK_S) for names in name_lists(indices)]
            return {
                (index, one["id"], one["target"]["name"]): one["index"]["size"]["recovered_in_bytes"]
                for answer in answers
                for index, found in answer.items()
                for one in found["shards"]
            }
        except (BdopsError, KeyError):
            return {}

    def explained(self, shard: Shard) -> Mapping[str, Any]:
        """The answer of `_cluster/allocation/explain` about a copy. Raises BdopsError."""
        asked: dict[str, Any] = {"index": shard.index, "shard": shard.shard, "primary": shard.primary}
        if shard.node:
            asked["current_node"] = shard.node
        found: Mapping[str, Any] = self.entry().post("_cluster/allocation/explain", asked, timeout_s=EXPLAIN_S)
        return found

    def why(self, shard: Shard) -> str:
        """Why a copy does not leave its node, or gets none, in Elasticsearch's words."""
        try:
            told = self.explained(shard)
        except BdopsError as e:
            return f"{shard.name}: Elasticsearch does not say why: {e.message}"
        found = parse.explanation(told)
        # That a node with a copy takes no second one is no news. Nor is it that a restore has failed.
        telling = sorted(found.decisions, key=lambda d: d.decider in ("same_shard", "restore_in_progress"))
        rules = format_list((f"{d.node}: {d.decider}: {d.explanation}" for d in telling), 2)
        words = rules or told.get("move_explanation") or found.summary or "Elasticsearch names no rule"
        return f"{shard.name}: {words}"


def watched(node: Node, shards: Iterable[Shard], left_s: Callable[[], float]) -> tuple[Recovery, ...]:
    """The copies that nodes are sending, of these shards; nobody is asked where there are none. Raises BdopsError.

    Elasticsearch does not tell when a copy last got on. So where one has been on its way for long, it is asked twice.
    """
    indices = {s.index for s in shards if s.state in ("INITIALIZING", "RELOCATING")}
    wanted = {
        "active_only": "true",
        "ignore_unavailable": "true",
        "expand_wildcards": "all",
        "filter_path": ",".join(f"*.shards.{name}" for name in _WANTED.split(",")),
    }

    def now() -> tuple[Recovery, ...]:
        asked = (
            node.get(f"{names}/_recovery", wanted, timeout_s=min(ASK_S, left_s())) for names in name_lists(indices)
        )
        return tuple(one for answer in asked for one in sent(answer))

    first = now() if indices else ()
    if all(one.running_s < LONG_S for one in first) or left_s() < WATCH_S + 1:
        return first
    time.sleep(WATCH_S)
    return compared(first, now())


def sent(answer: Mapping[str, Any]) -> tuple[Recovery, ...]:
    """Those of `_recovery` that come from another node. One from a disk or a snapshot gets on by whole files."""
    return tuple(
        Recovery(
            index=index,
            shard=one["id"],
            node=one["target"]["name"],
            stage=one["stage"],
            running_s=one["total_time_in_millis"] / 1000,
            copied_bytes=one["index"]["size"]["recovered_in_bytes"],
            total_bytes=one["index"]["size"]["total_in_bytes"] - one["index"]["size"].get("reused_in_bytes", 0),
            operations=one["translog"]["recovered"],
        )
        for index, found in answer.items()
        for one in found["shards"]
        if one["type"] == "PEER"
    )


def compared(before: Iterable[Recovery], after: Iterable[Recovery]) -> tuple[Recovery, ...]:
    """The later ones, each with `still_s` where it is old and nothing but its time has changed."""
    then = {replace(one, running_s=0): one.running_s for one in before if one.running_s >= LONG_S}
    found = ((one, then.get(replace(one, running_s=0))) for one in after)
    return tuple(one if since is None else replace(one, still_s=one.running_s - since) for one, since in found)


@dataclass
class Meter:
    """Counts the bytes that are still to be copied. `copied_bytes` is that of Recoveries."""

    copied_bytes: Callable[[Collection[str]], Mapping[Arrival, int]]
    _come: dict[Arrival, int] = field(default_factory=dict, init=False)

    def left_bytes(self, copies: Iterable[tuple[Arrival, int]]) -> int:
        """Of these copies, each with its size. An answer that is missing once does not set the count back."""
        every = list(copies)
        if flying := {index for (index, _, to), _ in every if to}:
            self._come |= self.copied_bytes(flying)
        return sum(max(0, size - self._come.get(copy, 0)) for copy, size in every)


def watching(read: Callable[[], EsState]) -> Callable[[], EsState]:
    """`read` for one wait. It raises StateUnknown when the routing table stays unread, as without a master."""
    sight = ProgressTimeout("the routing table")

    def watched() -> EsState:
        state = read()
        sight.require(None if state.shards is not None else state.unread.get("shards", "no answer"))
        return state

    return watched
