"""Upgrades that nobody finished, and certificates that run out."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.kafka.checks.lagging_replicas import hint_of_protocol, not_understood
from bdops.components.kafka.facts.cluster import blamed_instances, instance_names, not_in_inventory
from bdops.components.kafka.facts.servers import KafkaView, Standing, short_name
from bdops.components.kafka.facts.versions import PROTOCOL, order, protocol_of, release_of_level
from bdops.components.kafka.state import KafkaState, Server
from bdops.core.shell import command, quote
from bdops.core.units import format_duration, format_list, plural

_DAY_S = 86400
_LATE_SHARE = 0.25
"""Whoever renews certificates by itself does so while a third of their time is left."""

_HINT_OF_METADATA = (
    "when the new version has proved itself: `kafka-features.sh upgrade --metadata {release}` (Kafka 4: "
    "`--release-version {release}`). There may be no way back to the old version after that. Is it refused because of "
    "a broker that is gone? Then `bdops kafka decommission NUMBER` makes Kafka forget it. A controller that is gone "
    "cannot be forgotten: keep the old level then, it does no harm"
)
_HINT_OF_PROTOCOL = (
    "when the new version has proved itself: set inter.broker.protocol.version={release} in server.properties of every "
    "broker, and restart them one by one. There is no way back to the old version after that"
)
_HINT_OF_OLDER = (
    "finish the upgrade: install the new version on the servers that are named, and restart them one by one"
)
_HINT_OF_KRAFT = (
    "leave ZooKeeper running: the brokers that are named need it. When the active controller's log says that the "
    "migration is complete, restart them one by one with process.roles=broker and without zookeeper.connect"
)


_HINT_OF_SPLIT = (
    "has {them} just been started? Then look again in a minute. Else restart no other broker: the controllers have not "
    "got ZooKeeper's metadata, and know no topics. Start {them} as before, with zookeeper.connect and without "
    "process.roles. Begin anew with zookeeper.metadata.migration.enable=true on the controllers and on all brokers"
)


def split_by_kraft(state: KafkaState) -> tuple[str, ...]:
    """Brokers that follow controllers of KRaft, where those with ZooKeeper do not see them, nor they those.

    In a migration all see each other: the controllers take ZooKeeper's brokers in first (KIP-866).
    """
    names = instance_names(state)
    registered = {names.get(b.id) for b in state.brokers or ()}
    brokers = {e.name for e in state.expected or () if "broker" in e.roles}
    answer = [s for s in state.servers or () if s.name in brokers and not s.error]
    seen = {s.by_zookeeper for s in answer if s.name in registered}
    others = {s.by_zookeeper for s in answer if s.name not in registered}
    if len(seen) != 1 or len(others) != 1 or seen == others:
        return ()
    return tuple(s.name for s in answer if not s.by_zookeeper)


def _newest(server: Server) -> str | None:
    """The release of a server: what it knows of metadata.version tells it better than its requests."""
    return release_of_level(server.metadata_newest) or server.release


def _older(servers: tuple[Server, ...]) -> Iterator[Finding]:
    """Servers of an older release than others. Forks, and releases that are too new for our table, tell none."""
    told = {s.name: release for s in servers if (release := _newest(s))}
    newest = max(told.values(), key=order, default="")
    for name, release in told.items():
        if order(release) < order(newest):
            yield Finding(name, Severity.WARNING, f"speaks Kafka {release}, and others {newest}", (name,))


def _ahead(state: KafkaState) -> Iterator[Finding]:
    """Brokers that the older ones do not understand."""
    ahead, known = not_understood(state)
    for name in blamed_instances(ahead, instance_names(state)):
        detail = f"speaks to the others with a newer {PROTOCOL} than {known}, and one of them knows no newer"
        yield Finding(name, Severity.WARNING, detail, (name,))


def _judge_upgrade(state: KafkaState, limits: Limits) -> Verdict | None:
    servers = tuple(s for s in state.servers or () if not s.error)
    behind = tuple(s for s in servers if s.by_zookeeper)
    if apart := split_by_kraft(state):
        findings = tuple(
            Finding(name, Severity.CRITICAL, "follows controllers that do not know the brokers with ZooKeeper", (name,))
            for name in apart
        )
        hint = _HINT_OF_SPLIT.format(them=format_list((name.rsplit("/", 1)[-1] for name in apart), 3))
        return Verdict("two clusters: one with ZooKeeper, and one with KRaft", findings, hint=hint)
    if behind and len(behind) < len(servers):
        findings = tuple(
            Finding(
                s.name, Severity.WARNING, "still follows ZooKeeper, and others follow controllers of KRaft", (s.name,)
            )
            for s in behind
        )
        return Verdict(
            f"half way from ZooKeeper to KRaft: {plural(len(behind), 'broker')} to go", findings, hint=_HINT_OF_KRAFT
        )
    if older := tuple(_older(servers)):
        summary = f"{len(older)} of {plural(len(servers), 'server')} run an older version"
        return Verdict(
            summary, (*_ahead(state), *older), hint=hint_of_protocol(state) or _held_up(state) or _HINT_OF_OLDER
        )
    return _in_force(state, servers)


def _held_up(state: KafkaState) -> str | None:
    """What to do while a server is out. One that cannot start with the new version tells no version at all."""
    view = KafkaView(state)
    out = [
        name
        for name, standing in view.standing.items()
        if standing is not Standing.UP or (name in view.numbers and view.follows(view.numbers[name]) is False)
    ]
    if not out:
        return None
    return (
        f"restart no other server yet. First these must be back: {format_list(map(short_name, out), 4)} "
        f"({view.why(out[0])}). "
        f"If that lasts, `{command('bdops logs', out[0])}` says why: the next server may fail in the same way"
    )


def _hint_of_gone(state: KafkaState) -> str | None:
    """What to do before the level can rise: Kafka asks all that are registered, those that nobody has any more too."""
    gone = sorted(not_in_inventory(state, (b.id for b in state.brokers or () if b.fenced)))
    if not gone:
        return None
    return (
        f"is broker {format_list(map(str, gone), 4)} gone for good? Then "
        f"`{command('bdops kafka decommission', gone[0])}` first. While "
        "it is registered with the old version, Kafka refuses the new level"
    )


def _in_force(state: KafkaState, servers: tuple[Server, ...]) -> Verdict | None:
    """Whether servers of one release still speak to each other as those of an older one."""
    runs = next((release for s in servers if (release := _newest(s))), None)
    if runs is None:
        return None
    if all(s.by_zookeeper for s in servers):
        told = {c[PROTOCOL] for b, c in (state.broker_configs or {}).items() if b and c.get(PROTOCOL)}
        what, used, hint = PROTOCOL, min(told, key=order, default=None), _HINT_OF_PROTOCOL
    else:
        levels = [s.metadata_version for s in servers if s.metadata_version]
        what, used = "metadata.version", release_of_level(min(levels, default=None))
        hint = _hint_of_gone(state) or _HINT_OF_METADATA
    if used is None or order(used) >= order(runs):
        return Verdict(f"all servers speak Kafka {runs}")
    finding = Finding(what, Severity.WARNING, f"is {used}, and all servers know {runs}: new features are off")
    return Verdict(
        f"the upgrade to Kafka {runs} is not finished", (finding,), hint=hint.format(release=quote(protocol_of(runs)))
    )


def _judge_certificates(state: KafkaState, limits: Limits) -> Verdict | None:
    limit = limits["left"]
    findings, left = [], []
    for s in state.servers or ():
        if s.certificate_until is None:
            continue
        left_s = (s.certificate_until - state.taken_at).total_seconds()
        left.append(left_s)
        whole_s = (s.certificate_until - s.certificate_from).total_seconds() if s.certificate_from else 0
        severity = limit.severity(left_s)
        if severity is not Severity.OK and (not whole_s or left_s < whole_s * _LATE_SHARE):
            when = f"runs out on {s.certificate_until:%Y-%m-%d}, in {format_duration(left_s)}"
            detail = f"its certificate {when if left_s > 0 else 'has run out'}"
            findings.append(Finding(s.name, severity, detail, (s.name,)))
    if not left:
        return None
    summary = (
        f"certificates of {plural(len(findings), 'server')} run out soon"
        if findings
        else f"the certificates last for {format_duration(min(left))}"
    )
    return Verdict(summary, tuple(findings), (limit.metric(round(min(left)), "certificate_left"),))


CHECKS: tuple[Check[KafkaState], ...] = (
    Check("KAFKA_UPGRADE_UNFINISHED", _judge_upgrade, needs=("servers",), uses=("broker_configs", "topics", "brokers")),
    Check(
        "KAFKA_CERTIFICATE",
        _judge_certificates,
        needs=("servers",),
        thresholds=(Threshold("left", "s", 14 * _DAY_S, 3 * _DAY_S, bad="below"),),
    ),
)
