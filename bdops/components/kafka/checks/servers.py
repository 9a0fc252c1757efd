"""Check that servers respond and that brokers are registered."""

from __future__ import annotations

from collections.abc import Sequence

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Verdict
from bdops.components.kafka.checks.broker_ids import diagnose_id_mismatch, id_mismatches
from bdops.components.kafka.checks.common import format_count_of_total
from bdops.components.kafka.checks.last_replica import diagnose_down_last_replica, diagnose_removed_last_replica
from bdops.components.kafka.facts.cluster import has_process, instance_names, short_name
from bdops.components.kafka.facts.upgrades import split_by_kraft
from bdops.components.kafka.log_lines import LOG_RULES
from bdops.components.kafka.state import Broker, ExpectedServer, KafkaState, Server
from bdops.core.units import format_list, plural
from bdops.errors import Unreachable
from bdops.logs.check import exit_hint, log_check

_STARTING = "its process is starting or recovering its logs"
_EXPIRED = "certificate has expired"
"""OpenSSL's message."""


def _is_starting(state: KafkaState, server: Server) -> bool:
    """Return whether a broker's port is closed while its process already fetches the metadata log."""
    is_broker = any(s.name == server.name and "broker" in s.roles for s in state.expected or ())
    ids = (node_id for node_id, name in instance_names(state).items() if name == server.name)
    return server.refused and is_broker and any(has_process(state, node_id) for node_id in ids)


def _is_unreachable(server: Server) -> bool:
    """Return False if bdops failed to authenticate, which says nothing about the server's health."""
    return server.error_code in (None, Unreachable.default_code)


def _check_unreachable(state: KafkaState, limits: Limits) -> Verdict:
    servers = [s for s in state.servers or () if s.name not in state.decommissioned]
    failed = [s for s in servers if s.error]
    metrics = (Metric("answering", len(servers) - len(failed)),)
    if not failed:
        return Verdict(f"{plural(len(servers), 'server')} responding", metrics=metrics)
    findings = tuple(
        Finding(
            s.name,
            Severity.CRITICAL if _is_unreachable(s) else Severity.UNKNOWN,
            f"{s.error}; {_STARTING}" if _is_starting(state, s) else str(s.error),
            (s.name,),
        )
        for s in failed
    )
    names = [s.name for s in failed]
    summary = (
        f"{format_count_of_total(len(failed), len(servers), 'server')} {_status(failed)}: "
        f"{format_list(map(short_name, names), 3)}"
    )
    last_replica = diagnose_down_last_replica(state, [b for b, name in instance_names(state).items() if name in names])
    if from_logs := exit_hint(state.logs, LOG_RULES, names):
        # The warning about an empty disk comes first, because the log's advice may be to replace that disk.
        return Verdict(summary, findings, metrics, advice=[*last_replica[:1], from_logs, *last_replica[1:]])
    advice = _diagnose_running_process(state, failed) or last_replica or _diagnose_unreachable(failed)
    return Verdict(summary, findings, metrics, advice=advice)


def _status(failed: Sequence[Server]) -> str:
    if all(s.refused for s in failed):
        return "down"
    if all(s.unresponsive for s in failed):
        return "not responding"
    return "unreachable" if any(map(_is_unreachable, failed)) else "inaccessible"


def _diagnose_running_process(state: KafkaState, failed: Sequence[Server]) -> list[Advice]:
    """Name the cause if the servers are running, so that starting them is the wrong action."""
    if any(_EXPIRED in str(s.error) for s in failed):
        return [Advice("kafka.server.certificate_expired")]
    if all(_is_starting(state, s) for s in failed):
        return [Advice("kafka.server.starting", instance=failed[0].name)]
    if all(s.unresponsive for s in failed):
        return [Advice("kafka.server.hung", instance=failed[0].name)]
    return []


def _diagnose_unreachable(failed: Sequence[Server]) -> list[Advice]:
    if down := [s.name for s in failed if s.refused]:
        return [Advice("kafka.server.down", servers=[short_name(name) for name in down], instance=down[0])]
    if unreachable := [s.name for s in failed if _is_unreachable(s)]:
        servers = [short_name(name) for name in unreachable]
        return [Advice("kafka.server.unreachable", servers=servers, instance=unreachable[0])]
    return []


def _check_missing(state: KafkaState, limits: Limits) -> Verdict:
    names = instance_names(state)
    registered = {names.get(b.id) for b in state.brokers or () if not b.unlisted}
    brokers = [s for s in state.expected or () if "broker" in s.roles and s.name not in state.decommissioned]
    missing = [s for s in brokers if s.name not in registered]
    summary = (
        f"{format_count_of_total(len(missing), len(brokers), 'broker')} not registered: "
        f"{format_list((short_name(s.name) for s in missing), 3)}"
        if missing
        else f"{plural(len(brokers), 'broker')} registered"
    )
    return Verdict(
        summary,
        tuple(_missing_finding(state, s) for s in missing),
        (Metric("registered", len(brokers) - len(missing)),),
        advice=_diagnose_missing(state, missing) if missing else [],
        notices=[Advice("kafka.broker.decommissioned", instances=state.decommissioned)] if state.decommissioned else [],
    )


def _missing_finding(state: KafkaState, server: ExpectedServer) -> Finding:
    node_id = server.node_id
    if any(b.id == node_id and b.unlisted for b in state.brokers or ()):
        detail = f"broker {node_id} is up, but lacks the listener that bdops uses, so clients there cannot see it"
        return Finding(server.name, Severity.WARNING, detail, (server.name,))
    if node_id is None:
        detail = (
            f"no broker advertises {server.address or server.host}:{server.port}; set node_id if it uses another name"
        )
    elif node_id in id_mismatches(state):
        detail = f"broker {node_id} is not registered, and broker {id_mismatches(state)[node_id]} has its address"
    elif _is_in_other_cluster(state, server):
        detail = f"broker {node_id} responds but is not registered, so it may belong to another cluster"
    elif has_process(state, node_id):
        # Before Kafka 4.0 fenced brokers are not format_list, and a starting broker is fenced.
        detail = f"broker {node_id} is not registered; {_STARTING}"
    else:
        detail = f"broker {node_id} is not registered"
    return Finding(server.name, Severity.CRITICAL, detail, (server.name,))


def _diagnose_missing(state: KafkaState, missing: Sequence[ExpectedServer]) -> list[Advice]:
    if advice := diagnose_id_mismatch(state):
        return advice
    if all(_is_in_other_cluster(state, s) for s in missing):
        return [Advice("kafka.broker.other_cluster")]
    down = {s.name for s in state.servers or () if s.refused}
    return diagnose_down_last_replica(state, [s.node_id for s in missing if s.node_id is not None and s.name in down])


def _is_in_other_cluster(state: KafkaState, server: ExpectedServer) -> bool:
    """Return whether an unregistered broker responds without following this cluster's controllers."""
    if state.quorum is None or state.quorum.leader_id is None or server.node_id is None:
        return False
    responds = any(s.name == server.name and not s.error for s in state.servers or ())
    return responds and (server.name in split_by_kraft(state) or not has_process(state, server.node_id))


def _check_fenced(state: KafkaState, limits: Limits) -> Verdict:
    names = instance_names(state)
    expected = {s.name for s in state.expected or () if "broker" in s.roles}
    fenced = [b.id for b in state.brokers or () if b.fenced]
    removed = [b for b in fenced if names.get(b) not in expected]
    metrics = (Metric("fenced", len(fenced)),)
    if not fenced:
        return Verdict("no broker is fenced", metrics=metrics)
    findings = []
    for broker in fenced:
        name = names.get(broker, f"broker {broker}")
        if broker in removed:
            findings.append(Finding(name, Severity.WARNING, "fenced, and not a broker in the inventory"))
        else:
            detail = f"fenced; {_STARTING}" if has_process(state, broker) else "fenced, so it serves no partitions"
            findings.append(Finding(name, Severity.CRITICAL, detail, (name,)))
    summary = f"{format_count_of_total(len(fenced), len(state.brokers or ()), 'broker')} fenced"
    return Verdict(summary, tuple(findings), metrics, advice=_diagnose_fenced(state, fenced, removed))


def _diagnose_fenced(state: KafkaState, fenced: Sequence[int], removed: Sequence[int]) -> list[Advice]:
    if all(has_process(state, b) for b in fenced):
        return [Advice("kafka.broker.catching_up")]
    if advice := diagnose_removed_last_replica(state, removed) or diagnose_down_last_replica(state, fenced):
        return advice
    return [Advice("kafka.broker.stale_registration", broker=removed[0])] if removed == fenced else []


def _unknown_finding(broker: Broker) -> Finding:
    address = f"{broker.host}:{broker.port}" if broker.host else "an unknown address"
    detail = f"registered at {address}, rack {broker.rack or 'none'}"
    return Finding(f"broker {broker.id}", Severity.WARNING, detail, (f"broker {broker.id}",))


def _check_unknown(state: KafkaState, limits: Limits) -> Verdict:
    findings = tuple(_unknown_finding(b) for b in state.brokers or () if b.id not in instance_names(state))
    if not findings:
        return Verdict("every broker is in the inventory")
    summary = f"{format_count_of_total(len(findings), len(state.brokers or ()), 'broker')} not in the inventory"
    return Verdict(summary, findings, advice=diagnose_id_mismatch(state))


CHECKS: tuple[Check[KafkaState], ...] = (
    Check(
        "KAFKA_SERVER_UNREACHABLE", _check_unreachable, needs=("servers",), uses=("logs", "quorum", "brokers", "topics")
    ),
    log_check("KAFKA_SERVER_LOG", LOG_RULES),
    Check("KAFKA_BROKER_MISSING", _check_missing, needs=("brokers", "expected"), uses=("quorum", "servers", "topics")),
    Check("KAFKA_BROKER_FENCED", _check_fenced, needs=("brokers",), uses=("quorum", "topics")),
    Check("KAFKA_BROKER_UNKNOWN", _check_unknown, needs=("brokers", "expected")),
)
