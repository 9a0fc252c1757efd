"""Servers: who answers, and who is registered?"""

from __future__ import annotations

from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Verdict
from bdops.components.kafka.checks.broker_ids import at_addresses, hint_of_numbers
from bdops.components.kafka.checks.last_replica import hint_of_last_copies
from bdops.components.kafka.checks.partitions import hint_of_needed
from bdops.components.kafka.checks.versions import split_by_kraft
from bdops.components.kafka.facts.cluster import blamed_instances, has_process, instance_names
from bdops.components.kafka.log_lines import LOG_RULES
from bdops.components.kafka.state import ExpectedServer, KafkaState
from bdops.core.shell import command
from bdops.core.units import format_list, plural
from bdops.errors import Unreachable
from bdops.logs.check import hint_from_logs, log_check


def _judge_unreachable(state: KafkaState, limits: Limits) -> Verdict:
    servers = [s for s in state.servers or () if s.name not in state.decommissioned]
    brokers = {s.name for s in state.expected or () if "broker" in s.roles}
    starting = brokers & {name for number, name in instance_names(state).items() if has_process(state, number)}
    findings = tuple(
        # Who is not let in, or cannot be for want of a file, does not know how the server is.
        Finding(
            s.name,
            Severity.CRITICAL if s.error_code in (None, Unreachable.default_code) else Severity.UNKNOWN,
            f"{s.error}, {_STARTS}" if s.refused and s.name in starting else s.error,
            (s.name,),
        )
        for s in servers
        if s.error
    )
    good = len(servers) - len(findings)
    silent = {s.name for s in servers if s.error}
    by_logs = hint_from_logs(state.logs, LOG_RULES, silent)
    last_copies = hint_of_last_copies(state, [b for b, name in instance_names(state).items() if name in silent])
    return Verdict(
        f"{good} of {plural(len(servers), 'server')} answer",
        findings,
        (Metric("answering", good),),
        hint=(f"{by_logs}.\nThen {last_copies}" if by_logs and last_copies else by_logs)
        or (_HINT_OF_EXPIRED if any("certificate has expired" in f.detail for f in findings) else None)
        or (_HINT_OF_START if findings and all(_STARTS in f.detail for f in findings) else None)
        or (_HINT_OF_HANGING if findings and all(_HANGS in f.detail for f in findings) else None)
        or last_copies,
    )


_HANGS = "connected, but no answer"
"""Of a server that takes connections, so that there is a process."""
_HINT_OF_HANGING = (
    "its process is there and hangs: do not start a second one. Is it stopped (`ps -o stat` shows T)? Does it wait for "
    "its disk (D; `dmesg`, a network volume)? Does its log tell of long garbage collections? Mend that first. A "
    "process that is killed recovers its logs at the next start"
)
_HINT_OF_EXPIRED = (
    "renew the certificates of the servers that are named, and restart them one by one. Clients refuse them too, and "
    "so do the other brokers"
)


_HINT_OF_APART = (
    "compare with the other brokers: `node.id` (each its own), `cluster.id` in meta.properties, and "
    "`controller.quorum.voters` or `zookeeper.connect`"
)


def _judge_missing(state: KafkaState, limits: Limits) -> Verdict:
    names = instance_names(state)
    registered = {names.get(b.id) for b in state.brokers or () if not b.unlisted}
    unlisted = {b.id for b in state.brokers or () if b.unlisted}
    brokers = [s for s in state.expected or () if "broker" in s.roles and s.name not in state.decommissioned]
    missing = [s for s in brokers if s.name not in registered]
    refusing = {s.name for s in state.servers or () if s.refused}
    findings = tuple(
        Finding(
            s.name,
            Severity.WARNING,
            f"broker {s.node_id} serves, and has no listener of the name that bdops asks over: clients there miss it",
            (s.name,),
        )
        if s.node_id in unlisted
        else Finding(
            s.name,
            Severity.CRITICAL,
            _why_missing(state, s)
            if s.node_id is not None
            else f"no broker advertises {s.address or s.host}:{s.port}; set node_id if it advertises another name",
            (s.name,),
        )
        for s in missing
    )
    good = len(brokers) - len(findings)
    return Verdict(
        f"{good} of {plural(len(brokers), 'broker')} of the inventory registered{_decommissioned_note(state)}",
        findings,
        (Metric("registered", good),),
        hint=hint_of_numbers(state)
        or (_HINT_OF_APART if missing and all(_is_apart(state, s) for s in missing) else None)
        or hint_of_last_copies(state, [s.node_id for s in missing if s.node_id is not None and s.name in refusing]),
    )


def _decommissioned_note(state: KafkaState) -> str:
    if not state.decommissioned:
        return ""
    return f"; decommissioned and still in the inventory: {format_list(state.decommissioned, 3)}"


_HINT_OF_START = (
    "wait: the log of that broker says how far it is. A restart begins its recovery anew: let no liveness probe do "
    "that. If its log has not moved for minutes, it hangs: then restart it"
)
_STARTS = "and its process runs: it starts, or recovers its logs after a crash; leave it alone"


def _is_apart(state: KafkaState, server: ExpectedServer) -> bool:
    """Whether a broker answers, and neither follows the controllers nor is registered: it has others, or is alone."""
    if state.quorum is None or state.quorum.leader_id is None or server.node_id is None:
        return False
    answers = any(s.name == server.name and not s.error for s in state.servers or ())
    return answers and (server.name in split_by_kraft(state) or not has_process(state, server.node_id))


def _why_missing(state: KafkaState, server: ExpectedServer) -> str:
    """Before Kafka 4.0 a fenced broker is not listed, and one that starts is fenced."""
    why = f"broker {server.node_id} is not registered"
    if server.node_id is not None and (other := at_addresses(state).get(server.node_id)) is not None:
        return f"{why}, and at its address is broker {other}"
    if _is_apart(state, server):
        return f"{why}, and it answers: it may be in a cluster of its own"
    return f"{why}, {_STARTS}" if server.node_id is not None and has_process(state, server.node_id) else why


def _why_fenced(state: KafkaState, broker: int) -> str:
    if has_process(state, broker):
        return f"fenced, {_STARTS}"
    return "registered and fenced: it leads nothing and counts in no in-sync set"


def _judge_fenced(state: KafkaState, limits: Limits) -> Verdict:
    names = instance_names(state)
    meant = {s.name for s in state.expected or () if "broker" in s.roles}
    fenced = [b for b in state.brokers or () if b.fenced]
    findings = tuple(
        Finding(
            names.get(b.id, f"broker {b.id}"),
            Severity.CRITICAL if names.get(b.id) in meant else Severity.WARNING,
            _why_fenced(state, b.id)
            if names.get(b.id) in meant
            else "registered and fenced, and no broker of the inventory (any more)",
            blamed_instances((b.id,), names) if names.get(b.id) in meant else (),
        )
        for b in fenced
    )
    forgotten = [b.id for b in fenced if names.get(b.id) not in meant]
    return Verdict(
        f"{plural(len(findings), 'broker')} fenced" if findings else "no broker is fenced",
        findings,
        (Metric("fenced", len(findings)),),
        hint=(_HINT_OF_START if fenced and all(has_process(state, b.id) for b in fenced) else None)
        or hint_of_needed(state, forgotten)
        or hint_of_last_copies(state, [b.id for b in fenced])
        or (
            f"a broker that will not come back is removed by `{command('bdops kafka decommission', forgotten[0])}`"
            if forgotten and len(forgotten) == len(fenced)
            else None
        ),
    )


def _judge_unknown(state: KafkaState, limits: Limits) -> Verdict:
    names = instance_names(state)
    findings = tuple(
        Finding(
            f"broker {b.id}",
            Severity.WARNING,
            f"registered at {f'{b.host}:{b.port}' if b.host else 'an address that is not told'}, "
            f"rack {b.rack or 'none'}, and not in the inventory",
            (f"broker {b.id}",),
        )
        for b in state.brokers or ()
        if b.id not in names
    )
    summary = (
        f"{plural(len(findings), 'broker')} unknown to the inventory"
        if findings
        else "the inventory knows every broker"
    )
    return Verdict(summary, findings, hint=hint_of_numbers(state))


CHECKS: tuple[Check[KafkaState], ...] = (
    Check(
        "KAFKA_SERVER_UNREACHABLE", _judge_unreachable, needs=("servers",), uses=("logs", "quorum", "brokers", "topics")
    ),
    log_check("KAFKA_SERVER_LOG", LOG_RULES),
    Check("KAFKA_BROKER_MISSING", _judge_missing, needs=("brokers", "expected"), uses=("quorum", "servers", "topics")),
    Check("KAFKA_BROKER_FENCED", _judge_fenced, needs=("brokers",), uses=("quorum", "topics")),
    Check("KAFKA_BROKER_UNKNOWN", _judge_unknown, needs=("brokers", "expected")),
)
