"""What is good until a day comes: versions, licences and certificates."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Iterable

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.es.checks.common import instances
from bdops.components.es.facts.indices import is_internal
from bdops.components.es.facts.nodes import age, is_opensearch, numbers, versions
from bdops.components.es.facts.stale_settings import archived
from bdops.components.es.state import EsState, Index
from bdops.core.units import format_duration, format_list, plural

DAY_S = 86400
_FIRST = 5
"""The oldest major version of Elasticsearch that bdops knows. OpenSearch has not come so far."""
NEW_LICENSE = (
    "install a new one: `PUT _license`; or go on with the free one: `POST _license/start_basic?acknowledge=true`, "
    "which ends what only the paid one has"
)


_KEPT = "settings of an older version, while which no other cluster setting can be changed"
_END_KEPT = (
    '`bdops doctor --fix`, or `PUT _cluster/settings` with `{"persistent": {"archived.*": null}, "transient": '
    '{"archived.*": null}}`: they have no effect any more. Until then `bdops es restart` cannot begin'
)


_READ_ONLY = ("cluster.blocks.read_only", "cluster.blocks.read_only_allow_delete")


def _end_kept(state: EsState) -> str:
    """A cluster that is read-only takes a request that ends both, and none that ends one of them."""
    if not (state.settings and any(state.settings.value(n) == "true" for n in _READ_ONLY)):
        return _END_KEPT
    both: dict[str, dict[str, None]] = defaultdict(dict)
    for left in archived(state):
        both[left.level][left.name] = None
    for level in ("persistent", "transient"):
        both[level] |= dict.fromkeys(n for n in _READ_ONLY if n in getattr(state.settings, level))
    body = json.dumps({level: names for level, names in both.items() if names})
    return f"the cluster is read-only too, so end both in one request: `PUT _cluster/settings` with `{body}`"


def _versions(state: EsState, limits: Limits) -> Verdict | None:
    """A mix is fine during a rolling upgrade, and only then."""
    nodes: dict[str, list[str]] = defaultdict(list)
    for name, version in versions(state).items():
        nodes[version].append(name)
    if not nodes:
        return None
    old = _too_old(state, nodes)
    text = f"; {old}" if old else ""
    kept = tuple(Finding(f"{a.level} {a.name}", Severity.WARNING, f"{a.value}: {_KEPT}") for a in archived(state))
    if len(nodes) == 1:
        text += "".join(f"; {f.detail}" for f in kept[:1])
        return Verdict(f"all nodes run {next(iter(nodes))}{text}", kept, hint=_end_kept(state) if kept else None)
    by_age = sorted(nodes, key=age)
    behind = [name for version in by_age[:-1] for name in nodes[version]]
    findings = tuple(
        Finding(name, Severity.WARNING, f"runs {version}, others {by_age[-1]}", instances(state, (name,)))
        for version in by_age[:-1]
        for name in nodes[version]
    )
    told = "; ".join(f"{version}: {format_list(nodes[version], 4)}" for version in by_age)
    return Verdict(
        f"nodes of different versions: {told}{text}",
        (*findings, *kept),
        hint=_held_up(state, nodes[by_age[-1]], other_major=numbers(by_age[0])[0] != numbers(by_age[-1])[0])
        or f"go on with the upgrade: {format_list(behind, 4)}. Until then copies that a newer node wrote go "
        f"to no older "
        "one, and none may be set back to the older version",
    )


def _held_up(state: EsState, newest: Iterable[str], *, other_major: bool) -> str | None:
    """What to do while no node of the newest version has joined: the next one may not either, and its vote is lost."""
    if not state.members or {m.name for m in state.members} & set(newest):
        return None
    hint = (
        f"stop no other node yet: the newest version has not joined the cluster ({format_list(newest, 4)}). If that "
        "lasts, `bdops es log FILE` with its log says why"
    )
    if other_major:
        hint += (
            ". A new major version joins only the last minor version before it (7.17, 8.19; OpenSearch 2.19). If the "
            "others are older, plan their upgrade to that first: ask `bdops es can-stop` before each stop"
        )
    return hint


def _too_old(state: EsState, running: Iterable[str]) -> str | None:
    """The indices with which the next major version does not start: the servers' own too."""
    opensearch = is_opensearch(state)

    def major_of(version: str) -> int:
        """To OpenSearch, Elasticsearch 7 is its own version 1."""
        first = numbers(version)[0]
        return first - 6 if opensearch and first >= _FIRST else first

    major = max(map(major_of, running))
    mine = (i for i in state.indices or () if i.created_by and major_of(i.created_by) < major)
    old = sorted((i.name for i in mine if not (i.from_snapshot or _stays_readable(i, major))), key=is_internal)
    if not old:
        return None
    return (
        f"{plural(len(old), 'index', 'indices')} from before version {major}, with which version {major + 1} does not "
        f"start: {format_list(old, 3)}"
    )


def _stays_readable(index: Index, major: int) -> bool:
    """From version 9 on the next one takes old indices that nobody can write to (`IndexMetadataVerifier`)."""
    return major >= 8 and (index.sealed or not index.open)


def _license(state: EsState, limits: Limits) -> Verdict | None:
    assert state.license is not None
    found = state.license
    if found.type is None:
        return None
    if found.expires_at is None and found.status == "active":
        return Verdict(f"{found.type}, which does not end")
    left_s = (found.expires_at - state.taken_at).total_seconds() if found.expires_at else 0.0
    days = limits["days_left"].metric(round(left_s / DAY_S, 1))
    if found.status != "active" or left_s <= 0:
        text = (
            f"the {found.type} licence is {'expired' if found.status == 'active' else found.status}: the cluster's "
            "health and statistics are refused, and so is what only it allows"
        )
        return Verdict(text, (Finding(found.type, Severity.CRITICAL, text),), (days,), hint=NEW_LICENSE)
    text = f"the {found.type} licence ends in {format_duration(left_s)}, on {found.expires_at:%Y-%m-%d}"
    severity = limits["days_left"].severity(left_s / DAY_S)
    findings = () if severity is Severity.OK else (Finding(found.type, severity, text),)
    return Verdict(text, findings, (days,))


def _certificates(state: EsState, limits: Limits) -> Verdict | None:
    assert state.servers is not None
    told = [(s, c) for s in state.servers for c in s.certificates or ()]
    if not told:
        return None
    findings = []
    for server, certificate in told:
        left_s = (certificate.expires_at - state.taken_at).total_seconds()
        severity = limits["days_left"].severity(left_s / DAY_S)
        if severity is not Severity.OK:
            when = f"runs out in {format_duration(left_s)}" if left_s > 0 else "has run out"
            text = f"{when}, on {certificate.expires_at:%Y-%m-%d}"
            findings.append(Finding(f"{server.name}:{certificate.path}", severity, text, (server.instance,)))
    first = min(c.expires_at for _, c in told)
    days = limits["days_left"].metric(round((first - state.taken_at).total_seconds() / DAY_S, 1))
    if not findings:
        return Verdict(f"the first of {plural(len(told), 'certificate')} runs out on {first:%Y-%m-%d}", (), (days,))
    return Verdict(format_list((f"{f.object} {f.detail}" for f in findings), 3), tuple(findings), (days,))


CHECKS: tuple[Check[EsState], ...] = (
    Check("ES_VERSIONS", _versions, needs=("servers",), uses=("indices", "members", "settings")),
    Check(
        "ES_LICENSE",
        _license,
        needs=("license",),
        thresholds=(Threshold("days_left", "", 14, 3, bad="below"),),
        words={"new_license": NEW_LICENSE},
    ),
    Check(
        "ES_CERTIFICATES",
        _certificates,
        needs=("servers",),
        thresholds=(Threshold("days_left", "", 14, 3, bad="below"),),
    ),
)
