"""Do indices that follow those of another cluster (cross-cluster replication) get what is written there?"""

from __future__ import annotations

import re
from collections.abc import Sequence

from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Verdict
from bdops.components.es.facts.nodes import is_opensearch
from bdops.components.es.state import EsState, Follower
from bdops.core.units import format_list, plural

_ANEW = (
    "After more than 12 h it may have to be made anew, and what this copy alone has is lost. Delete it only when the "
    "leader is there and whole: "
)
_AGAIN = (
    "if nobody paused it on purpose: `POST INDEX/_ccr/pause_follow`, then `POST INDEX/_ccr/resume_follow`. "
    f"{_ANEW}then `PUT INDEX/_ccr/follow`"
)
_AGAIN_OPENSEARCH = (
    "if nobody paused it on purpose: `POST _plugins/_replication/INDEX/_resume` with `{}`. "
    f"{_ANEW}`_stop` it, delete it, and `_start` it"
)
"""A leader keeps what a follower has not read for 12 hours (`index.soft_deletes.retention_lease.period`)."""


_LEADER_GONE = (
    "the other cluster has no such index any more. Was it deleted on purpose? Then end the replication; this copy "
    "keeps its data: "
)
_LET_GO = (
    "`POST INDEX/_ccr/pause_follow`, `POST INDEX/_close`, `POST INDEX/_ccr/unfollow`, `POST INDEX/_open`. Its policy "
    "goes on then"
)


def _hint(state: EsState, stopped: Sequence[Follower]) -> str:
    if all(re.search(r"index_not_found|IndexNotFound|no such index", f.reason or "") for f in stopped):
        stop = "`POST _plugins/_replication/INDEX/_stop` with `{}`" if is_opensearch(state) else _LET_GO
        return f"{_LEADER_GONE}{stop}"
    return _AGAIN_OPENSEARCH if is_opensearch(state) else _AGAIN


def _followers(state: EsState, limits: Limits) -> Verdict | None:
    if not state.followers:
        return None
    stopped = [f for f in state.followers if f.stopped]
    metrics = (Metric("stopped_followers", len(stopped)),)
    if not stopped:
        return Verdict(f"{plural(len(state.followers), 'index', 'indices')} follow another cluster", metrics=metrics)
    findings = tuple(
        Finding(f.index, Severity.WARNING, f"{f.stopped}{f': {f.reason}' if f.reason else ''}") for f in stopped
    )
    verb = "gets" if len(stopped) == 1 else "get"
    return Verdict(
        f"{len(stopped)} of {plural(len(state.followers), 'follower')} {verb} nothing new from the other cluster: "
        + format_list((f"{f.object} is {f.detail}" for f in findings), 3),
        findings,
        metrics,
        hint=_hint(state, stopped),
    )


CHECKS: tuple[Check[EsState], ...] = (
    Check("ES_FOLLOWERS", _followers, needs=("followers",), uses=("members", "servers")),
)
