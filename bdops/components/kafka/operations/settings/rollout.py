"""The risks of new values in server.properties. They are those of the same values set dynamically."""

from __future__ import annotations

from collections.abc import Mapping

from bdops.components.kafka.facts.configs import Configs, base_key, resolve, with_values
from bdops.components.kafka.operations.settings import inherited
from bdops.components.kafka.operations.settings.steps import Nodes
from bdops.components.kafka.operations.settings.store import TIMEOUT_S, describe_brokers, new_deadline, unverified
from bdops.components.kafka.snapshots.collect import opened_brokers
from bdops.core.gate import Permission, Reason
from bdops.core.loss import Loss
from bdops.plugin.server_settings import Rollout

_VOTERS = "controller.quorum.voters"
_OFFSETS_RETENTION = "offsets.retention.minutes"
_RISKY_KEYS = inherited.RISKY_KEYS | {_OFFSETS_RETENTION}


def listener_keys(rollout: Rollout) -> list[str]:
    """Return those of the keys that apply a known setting to one listener. Kafka lists them only once they are set."""
    if not any(key.startswith("listener.name.") for key in rollout.changes):
        return []
    with opened_brokers(rollout.deployment, TIMEOUT_S) as brokers:
        nodes = describe_brokers(brokers)
    return [key for key in rollout.changes if any(base_key(configs, key) in configs for configs in nodes.values())]


def refusals(rollout: Rollout) -> list[Reason]:
    """Return the reasons against a rollout."""
    reasons = [] if _RISKY_KEYS.isdisjoint(rollout.changes) else _evaluate(rollout)[0]
    return [*voter_changes(rollout.changes), *reasons]


def voter_changes(changes: Mapping[str, str | None]) -> list[Reason]:
    """Return the reason against a new list of static voters."""
    if changes.get(_VOTERS) is None:
        return []
    harm = "controllers with different lists of voters can form two majorities; use `bdops kafka voters`"
    rule = "KAFKA_SETTINGS_VOTERS"
    return [Reason(rule=rule, verdict=Permission.REFUSE, objects=(_VOTERS,), harm=harm, acceptable=True)]


def losses(rollout: Rollout) -> list[Loss]:
    """Return what the brokers may delete after a rollout. A rollout takes too long for an amount to hold."""
    return [] if _RISKY_KEYS.isdisjoint(rollout.changes) else _evaluate(rollout)[1]


def _evaluate(rollout: Rollout) -> tuple[list[Reason], list[Loss]]:
    names = {instance.name for instance in rollout.instances if "broker" in instance.roles}
    with opened_brokers(rollout.deployment, TIMEOUT_S) as brokers:
        before = {name: configs for name, configs in describe_brokers(brokers, _RISKY_KEYS).items() if name in names}
        after = {name: with_values(configs, "static", rollout.changes) for name, configs in before.items()}
        harms = inherited.measure_harm(brokers, before, after, new_deadline())
        unknown = list(unverified(brokers)) if names - before.keys() else []
    lost = [*inherited.losses(harms, counted=False), *expired_offsets(before, after)]
    return [*unknown, *inherited.reasons(harms)], lost


def expired_offsets(before: Nodes, after: Mapping[str, Configs]) -> list[Loss]:
    """Return the loss of a shorter `offsets.retention.minutes`."""
    values = ([resolve(nodes[name], _OFFSETS_RETENTION) or "" for nodes in (before, after)] for name in before)
    if any(old.isdecimal() and new.isdecimal() and int(new) < int(old) for old, new in values):
        return [Loss(object="committed offsets of inactive groups", kind="deleted", amount=None, unit="offsets")]
    return []
