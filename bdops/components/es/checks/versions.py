"""ES_VERSIONS: mixed versions, archived settings, and indices that block the next major upgrade."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.components.es.checks.common import instances
from bdops.components.es.facts.mixed_versions import major_version, too_old_indices
from bdops.components.es.facts.nodes import node_versions, parse_version, version_key
from bdops.components.es.facts.setting_keys import READ_ONLY
from bdops.components.es.facts.stale_settings import archived_settings
from bdops.components.es.state import EsState
from bdops.core.indexes import group_by
from bdops.core.units import format_list


def check_versions(state: EsState, limits: Limits) -> Verdict | None:
    by_node = node_versions(state)
    if not by_node:
        return None
    nodes = group_by(by_node, by_node.__getitem__)
    *older, newest = sorted(nodes, key=version_key)
    outdated = [
        Finding(node, Severity.WARNING, f"runs {version}, others run {newest}", instances(state, (node,)))
        for version in older
        for node in nodes[version]
    ]
    stale = [
        Finding(f"{s.level} {s.name}", Severity.WARNING, f"archived settings: {s.value}")
        for s in archived_settings(state)
    ]
    if older:
        summary = "mixed versions: " + "; ".join(f"{v} on {format_list(nodes[v], 4)}" for v in (*older, newest))
    else:
        summary = (
            "archived settings block changes to all other cluster settings" if stale else f"all nodes run {newest}"
        )
    advice = [
        *(_diagnose_upgrade(state, nodes, older, newest) if older else ()),
        _diagnose_archived(state) if stale else None,
    ]
    return Verdict(summary, (*outdated, *stale), advice=advice, notices=[_notice_old_indices(state, nodes)])


def _diagnose_upgrade(
    state: EsState, nodes: Mapping[str, Sequence[str]], older: Sequence[str], newest: str
) -> Iterator[Advice]:
    if not state.members or any(member.name in nodes[newest] for member in state.members):
        yield Advice("es.versions.finish_upgrade", nodes=[node for version in older for node in nodes[version]])
        return
    # The next upgraded node may fail to join too, and its vote would be lost.
    yield Advice("es.versions.not_joined", nodes=nodes[newest])
    if parse_version(older[0])[0] != parse_version(newest)[0]:
        yield Advice("es.versions.major_upgrade")


def _diagnose_archived(state: EsState) -> Advice:
    if state.settings and any(state.settings.value(name) == "true" for name in READ_ONLY):
        return Advice("es.versions.archived_and_read_only")
    return Advice("es.versions.archived_settings")


def _notice_old_indices(state: EsState, running: Iterable[str]) -> Advice | None:
    """Find the indices, including system indices, with which the next major version does not start."""
    following = max(major_version(state, version) for version in running) + 1
    names = [index.name for index in too_old_indices(state, following)]
    return Advice("es.versions.old_indices", indices=names, next=following) if names else None


CHECKS: tuple[Check[EsState], ...] = (
    Check(
        "ES_VERSIONS",
        check_versions,
        needs=("servers",),
        uses=("indices", "members", "settings"),
        expected_in_rollout=True,
    ),
)
