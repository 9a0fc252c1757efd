"""Finalizes an upgrade by raising the cluster's feature levels."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from bdops.components.kafka.client import queries
from bdops.components.kafka.client.features import raise_features
from bdops.components.kafka.facts.features import ELIGIBLE_LEADERS, KRAFT_VERSION, FeatureChange, features_to_raise
from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.operations.upgrade import cluster as servers
from bdops.components.kafka.operations.upgrade.configs import MIN_ISR, Configs
from bdops.core.loss import Loss
from bdops.core.model import Instance
from bdops.core.plan import Step, Target
from bdops.core.step_arguments import as_json, step_arguments
from bdops.errors import OperationFailed, Refused
from bdops.plugin.driver import ActionContext

FINALIZE = "finalize"
MIN_ISR_RULE = "KAFKA_UPGRADE_BROKER_MIN_ISR"
POLL_S = 0.3


@dataclass(frozen=True, slots=True, kw_only=True)
class Finalization:
    """The features to raise, in one request."""

    features: tuple[FeatureChange, ...]


def pending_features(instances: Sequence[Instance], release: str) -> tuple[FeatureChange, ...]:
    """Return what `finalize` would raise. `instances` are all servers. Raises BdopsError."""
    supported = servers.ask_all((i, lambda connection, deadline: connection.supported_features) for i in instances)
    return features_to_raise(servers.finalized_features(instances), supported.values(), release)


def plan(cluster: KafkaView, instances: Sequence[Instance], release: str) -> tuple[Target, ...]:
    """Return the step, if there is a feature to raise. Raises Refused if the controller's validation fails."""
    features = pending_features(instances, release)
    if not features:
        return ()
    try:
        _send(instances, features, validate_only=True)
    except OperationFailed as e:
        raise Refused(
            f"the controller rejects the new feature levels, so nothing was changed: {e.message}",
            hint="Every registered broker and controller must support them, also one that is not in the inventory.",
            code="UPGRADE_INCOMPLETE",
        ) from None
    notes = list(map(str, features))
    if any(feature.name == KRAFT_VERSION for feature in features):
        notes.append("the quorum becomes dynamic, and controller.quorum.voters no longer decides its members")
    name, args = f"{cluster.state.cluster}/kafka", as_json(Finalization(features=features))
    return (Target(name=name, acts=(FINALIZE,), note="; ".join(notes), args=args),)


def perform(instances: Sequence[Instance], step: Step, context: ActionContext) -> None:
    """Raise the levels that are still too low, and wait until every server has them."""
    features = step_arguments(step, Finalization).features
    if remaining := _remaining(features, servers.finalized_features(instances)):
        _send(instances, remaining, validate_only=True)
        _send(instances, remaining, validate_only=False)
    for instance in instances:
        while behind := _remaining(features, servers.finalized_features([instance])):
            if context.timeout_s <= 0:
                raise OperationFailed(f"{instance.name} has not applied {behind[0]}", code="ACT_TIMEOUT")
            context.waiting(f"{instance.name} to apply {behind[0].name}")
            context.wait(POLL_S)


def losses(cluster: KafkaView, instances: Sequence[Instance], step: Step) -> Iterator[Loss]:
    """Yield the old feature levels, and the minimums that eligible leader replicas replace."""
    remaining = _remaining(step_arguments(step, Finalization).features, servers.finalized_features(instances))
    if remaining:
        what = "the feature levels that allow a rollback"
        yield Loss(object=what, kind="overwritten", amount=len(remaining), unit="levels", announced_by=(FINALIZE,))
    if any(feature.name == ELIGIBLE_LEADERS and not feature.old for feature in remaining):
        brokers = [i for i in instances if "broker" in i.roles]
        default = servers.ask_any(brokers, lambda c, deadline: queries.broker_configs(c, None, deadline, (MIN_ISR,)))
        configs = servers.server_configs(cluster, brokers if MIN_ISR in default else instances)
        yield from min_isr_losses(cluster, configs, default.get(MIN_ISR))


def min_isr_losses(cluster: KafkaView, configs: Mapping[str, Configs], default: str | None) -> Iterator[Loss]:
    """Yield each broker's min.insync.replicas that eligible leader replicas remove or hide (KIP-966).

    Without a cluster-wide `default`, Kafka creates one from the file of whichever controller is active.
    """
    controllers = (c for name, c in configs.items() if "controller" in cluster.servers[name].roles)
    later = {default} if default else {c.effective.get(MIN_ISR) for c in controllers if MIN_ISR not in c.own}
    for name, broker in configs.items():
        value = broker.effective.get(MIN_ISR)
        if cluster.is_broker(name) and (MIN_ISR in broker.own or later != {value}):
            what = f"{MIN_ISR}={value} of {name}"
            yield Loss(object=what, kind="overwritten", amount=1, unit="settings", rule=MIN_ISR_RULE)


def _remaining(features: Sequence[FeatureChange], finalized: Mapping[str, int]) -> list[FeatureChange]:
    return [feature for feature in features if finalized.get(feature.name, 0) < feature.new]


def _send(instances: Sequence[Instance], features: Sequence[FeatureChange], *, validate_only: bool) -> None:
    levels = {feature.name: feature.new for feature in features}
    brokers = [i for i in instances if "broker" in i.roles]
    servers.ask_any(brokers, lambda c, deadline: raise_features(c, levels, deadline, validate_only=validate_only))
