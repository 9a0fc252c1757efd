"""ZK_CONFIG: all servers and the inventory agree on the members of the ensemble."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.components.zk.checks import diagnosis
from bdops.components.zk.checks.findings import server_finding
from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.ensemble import short_name
from bdops.components.zk.facts.servers import SyncStatus, sync_statuses, wildcard_address_fault
from bdops.components.zk.state import ExpectedServer, Server, ZkState
from bdops.core.units import format_list, plural


def check_config(state: ZkState, limits: Limits) -> Verdict:
    source = ensemble.config_source(state)
    servers = [s for s in ensemble.all_servers(state) if s.serving is not False or s.members]
    if source is None or source.members is None:
        return _without_members(state, servers)
    findings = (
        *filter(None, (_config_difference(server, source) for server in servers)),
        *_inventory_differences(state, source),
        *_wrong_ids(state),
        *_wildcard_addresses(state, servers),
    )
    version = source.config_version or "unknown"
    if findings:
        affected = format_list(dict.fromkeys(finding.object for finding in findings))
        summary = f"membership mismatch on {affected}, compared with {short_name(source.name)} (version {version})"
        return Verdict(summary, findings, advice=_diagnose(state, source, servers))
    removed = Advice("zk.config.removed_members", servers=[*map(short_name, state.removed)]) if state.removed else None
    summary = f"all servers and the inventory agree on {plural(len(source.members), 'member')} (version {version})"
    return Verdict(summary, notices=[removed])


def _without_members(state: ZkState, servers: Sequence[Server]) -> Verdict:
    standalone = [s for s in servers if s.mode == "standalone"]
    if not standalone:
        serving = any(s.serving for s in servers)
        advice = diagnosis.diagnose_unknown_members(state) if serving else diagnosis.diagnose_outage(state)
        return Verdict("no server reported its configuration", severity=Severity.UNKNOWN, advice=[advice])
    if len(ensemble.all_servers(state)) == 1:
        return Verdict("a standalone server has no members")
    findings = tuple(filter(None, (_config_difference(server, server) for server in standalone)))
    return Verdict("no server lists the others in its zoo.cfg", findings, advice=[Advice("zk.config.standalone")])


def _config_difference(server: Server, source: Server) -> Finding | None:
    if server.mode == "standalone":
        return server_finding(server.name, Severity.CRITICAL, "runs in standalone mode, outside the ensemble")
    if server.members is None or source.members is None:
        reason = server.error or server.session_error or server.words_error or "configuration not reported"
        return server_finding(server.name, Severity.UNKNOWN, reason)
    if not ensemble.same_voters(server, source):
        detail = (
            f"has the voters {ensemble.describe_members(server.members)}, but {short_name(source.name)} has "
            f"{ensemble.describe_members(source.members)}"
        )
        return server_finding(server.name, Severity.CRITICAL, detail)
    if None not in (server.config_version, source.config_version) and server.config_version != source.config_version:
        detail = (
            f"has configuration version {server.config_version}, but {short_name(source.name)} has "
            f"{source.config_version}"
        )
        return server_finding(server.name, Severity.WARNING, detail)
    return None


def _inventory_differences(state: ZkState, source: Server) -> Iterator[Finding]:
    if state.expected is None:
        return
    names = ensemble.names_by_id(state)
    expected = {e.name: e for e in state.expected}
    members = {names.get(m.id, f"server.{m.id}"): m for m in source.members or ()}
    unidentified = ensemble.unidentified_servers(state)
    candidates = " or ".join(name for name in members if name not in expected)
    for name in unidentified:
        yield server_finding(name, Severity.UNKNOWN, f"may be {candidates}; set its `myid` in the inventory")
    for name, member in members.items():
        if name not in expected and not unidentified:
            detail = f"in the configuration ({member.address or member.client}), but not in the inventory"
            yield Finding(name, Severity.WARNING, detail)
        elif name in expected and member.role != expected[name].role:
            detail = f"{member.role} in the configuration, but {expected[name].role} in the inventory"
            yield server_finding(name, Severity.WARNING, detail)
    for name, server in expected.items():
        if name not in members and name not in unidentified:
            yield from _non_member(state, server, source)
    yield from _id_conflicts(state)


def _non_member(state: ZkState, server: ExpectedServer, source: Server) -> Iterator[Finding]:
    if server.role != "observer":
        yield server_finding(server.name, Severity.CRITICAL, "not in the configuration, so it has no vote")
    elif source.observers_known and server.name not in ensemble.serving_observers(state):
        yield server_finding(
            server.name, Severity.WARNING, "an observer in the inventory, but not in the configuration"
        )


def _id_conflicts(state: ZkState) -> Iterator[Finding]:
    ids = {s.name: s.myid for s in state.servers or () if s.myid is not None}
    for server in state.expected or ():
        if server.myid is not None and ids.get(server.name, server.myid) != server.myid:
            detail = f"has ID {ids[server.name]}, but {server.myid} in the inventory"
            yield server_finding(server.name, Severity.WARNING, detail)
    for id, count in Counter(ids.values()).items():
        if count > 1:
            names = sorted(name for name in ids if ids[name] == id)
            detail = f"shares ID {id} with {', '.join(map(short_name, names[1:]))}"
            yield Finding(short_name(names[0]), Severity.CRITICAL, detail, tuple(names))


def _wrong_ids(state: ZkState) -> list[Finding]:
    """Find servers that run with another server's ID. Shared IDs are reported by `_id_conflicts`."""
    servers = {s.name: s for s in state.servers or ()}
    claims = Counter(s.myid for s in servers.values())
    findings = []
    for name, owner in ensemble.servers_with_wrong_id(state).items():
        id, severity = servers[name].myid, Severity.WARNING if servers[name].serving else Severity.CRITICAL
        if claims[id] == 1:
            findings.append(
                server_finding(name, severity, f"runs with ID {id}, but server.{id} is {short_name(owner)}")
            )
    return findings


def _wildcard_addresses(state: ZkState, servers: Sequence[Server]) -> list[Finding]:
    return [
        server_finding(server.name, Severity.WARNING if server.serving else Severity.CRITICAL, reason)
        for server in servers
        if (reason := wildcard_address_fault(state, server))
    ]


def _diagnose(state: ZkState, source: Server, servers: Sequence[Server]) -> list[Advice | None]:
    if cause := _diagnose_identity(state, servers) or _diagnose_resize(state, source):
        return [cause]
    membership = [diagnosis.diagnose_stale_voters(state), diagnosis.diagnose_missing_votes(state)]
    if not any(membership) and any(s.changed_file and s.serving for s in servers):
        return [diagnosis.diagnose_unknown_members(state)]
    return membership


def _diagnose_identity(state: ZkState, servers: Sequence[Server]) -> Advice | None:
    """Explain servers whose mode, role, ID or address differs from what the others expect."""
    if any(s.mode == "standalone" for s in servers):
        return Advice("zk.config.standalone")
    if split := diagnosis.diagnose_split(state):
        return split
    if SyncStatus.OBSERVING in sync_statuses(state).values():
        return Advice("zk.config.observer_counted_as_voter")
    if duplicate := diagnosis.diagnose_duplicate_id(state):
        return duplicate
    if _wrong_ids(state):
        return Advice("zk.config.wrong_id")
    return Advice("zk.config.wildcard_address") if _wildcard_addresses(state, servers) else None


def _diagnose_resize(state: ZkState, source: Server) -> Advice | None:
    """Explain servers that list more or fewer voters than the leader."""
    changed = next((s for s in state.servers or () if s.serving and ensemble.is_resized(s, source)), None)
    if changed is None:
        return None
    unchanged = [s.name for s in state.servers or () if s.members and ensemble.same_voters(s, source)]
    names = ensemble.names_by_id(state)
    staying = {names.get(m.id) for m in changed.members or ()}
    if staying.intersection(unchanged) <= ensemble.restartable_with_new_voters(state, changed, source):
        return Advice("zk.config.resize_unfinished", servers=[*map(short_name, unchanged)])
    return Advice("zk.config.resize_unsafe")


CHECKS: tuple[Check[ZkState], ...] = (Check("ZK_CONFIG", check_config, needs=("servers",)),)
