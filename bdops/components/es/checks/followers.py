"""ES_FOLLOWERS: whether follower indices of cross-cluster replication still replicate."""

from __future__ import annotations

import re
from collections.abc import Sequence

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Verdict
from bdops.components.es.facts.nodes import is_opensearch
from bdops.components.es.state import EsState, Follower
from bdops.core.units import format_list, plural


def check_followers(state: EsState, limits: Limits) -> Verdict | None:
    if not state.followers:
        return None
    stopped = [follower for follower in state.followers if follower.stopped]
    metrics = (Metric("stopped_followers", len(stopped)),)
    total = plural(len(state.followers), "follower index", "follower indices")
    if not stopped:
        return Verdict(f"{total} replicating", metrics=metrics)
    findings = tuple(
        Finding(f.index, Severity.WARNING, ": ".join(filter(None, (f.stopped, f.reason)))) for f in stopped
    )
    summary = f"{len(stopped)} of {total} not replicating: {format_list((f.index for f in stopped), 3)}"
    return Verdict(summary, findings, metrics, advice=[_diagnose(state, stopped)])


def _diagnose(state: EsState, stopped: Sequence[Follower]) -> Advice:
    leader_deleted = all(re.search(r"index_not_found|IndexNotFound|no such index", f.reason or "") for f in stopped)
    if is_opensearch(state):
        return (
            Advice("es.followers.leader_deleted_opensearch")
            if leader_deleted
            else Advice("es.followers.resume_opensearch")
        )
    return Advice("es.followers.leader_deleted") if leader_deleted else Advice("es.followers.resume")


CHECKS: tuple[Check[EsState], ...] = (
    Check("ES_FOLLOWERS", check_followers, needs=("followers",), uses=("members", "servers")),
)
