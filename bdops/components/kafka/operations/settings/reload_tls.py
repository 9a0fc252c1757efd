"""Makes brokers load their renewed keystores without a restart.

A broker reads a listener's keystore again when its path is set as a dynamic value, even to the same path. That value
is removed afterwards, because it would hide a later change in server.properties.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Mapping
from contextlib import closing
from dataclasses import dataclass
from datetime import UTC, datetime

from bdops.checks.expiry import ListenerCertificate
from bdops.components.kafka.client import alter
from bdops.components.kafka.client.configs import BROKER
from bdops.components.kafka.collect.certificates import handshake
from bdops.components.kafka.collect.collector import connect_instance
from bdops.components.kafka.facts.configs import UNSET, Configs, Listener, listeners
from bdops.components.kafka.operations.settings.steps import pool_size
from bdops.components.kafka.operations.settings.store import TIMEOUT_S, connection_to, describe_brokers, new_deadline
from bdops.components.kafka.snapshots.collect import opened_brokers
from bdops.core.model import Deployment, Instance
from bdops.core.plan import Step, Target
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_list
from bdops.errors import BdopsError, OperationFailed, Refused
from bdops.plugin.driver import ActionContext

RELOAD_TLS = "reload-tls"
HANDSHAKE_S = 5.0
RELOAD_S = 30.0
PAUSE_S = 0.3
_KEYSTORE = "ssl.keystore.location"


@dataclass(frozen=True, slots=True, kw_only=True)
class Reload:
    """The arguments of a step on one broker.

    `paths` are the values to set, and `temporary` the keys among them that had no dynamic value. `serials` has the
    serial number at planning time for each of the `listeners` that bdops can reach.
    """

    broker: int
    listeners: tuple[Listener, ...]
    paths: Mapping[str, str]
    temporary: tuple[str, ...]
    serials: Mapping[str, str | None]
    network_threads: int = 3


def keystore_paths(configs: Configs) -> dict[Listener, str]:
    """Return the keystore file of each TLS listener that a broker can reload."""
    return {
        listener: path
        for listener in listeners(configs)
        if listener.uses_tls
        and not listener.is_controller
        and (path := configs.get(listener.key(_KEYSTORE), UNSET).value or configs.get(_KEYSTORE, UNSET).value)
    }


def plan_reload(deployment: Deployment, names: Collection[str], say: Callable[[str], None]) -> tuple[Target, ...]:
    """Return one target for each selected broker. Raises Refused or Unreachable."""
    selected = [instance for instance in deployment.instances if instance.name in names]
    with opened_brokers(deployment, TIMEOUT_S) as brokers:
        nodes = describe_brokers(brokers)
        ids = {i.name: connection_to(brokers, i.name)[0] for i in selected if "broker" in i.roles}
    targets = tuple(
        _target(instance, ids[instance.name], nodes[instance.name], rank)
        for rank, instance in enumerate(selected)
        if instance.name in ids
    )
    if controllers := [instance.name for instance in selected if instance.name not in ids]:
        say(f"{format_list(controllers, 3)}: a dedicated controller needs a restart to load a new certificate")
    return targets


def _target(instance: Instance, broker: int, configs: Configs, rank: int) -> Target:
    paths = keystore_paths(configs)
    if not paths:
        message = "the broker has no TLS listener with a keystore file; nothing was changed"
        raise Refused(message, where=instance.name, code="TLS_NOT_RELOADABLE")
    with_tls = tuple(listener for listener in listeners(configs) if listener.uses_tls)
    shown = _certificates(instance, with_tls)
    if shown.keys().isdisjoint(listener.name for listener in paths):
        message = "bdops can reach none of the broker's TLS listeners to verify a reload; nothing was changed"
        raise Refused(message, where=instance.name, code="TLS_NOT_RELOADABLE")
    values = {listener.key(_KEYSTORE): path for listener, path in paths.items()}
    reload = Reload(
        broker=broker,
        listeners=with_tls,
        paths=values,
        temporary=tuple(key for key in values if configs.get(key, UNSET).own is None),
        serials={name: certificate.serial for name, certificate in shown.items()},
        network_threads=pool_size(configs.get("num.network.threads", UNSET).value) or 1,
    )
    note = "; ".join(f"{x.name} from {path}, now {_describe(shown.get(x.name))}" for x, path in paths.items())
    return Target(name=instance.name, acts=(RELOAD_TLS,), rank=rank, role="broker", note=note, args=as_json(reload))


def _certificates(instance: Instance, with_tls: Collection[Listener]) -> dict[str, ListenerCertificate]:
    """Return the certificate of each listener that completes a handshake."""
    shown = {}
    for listener in with_tls:
        try:
            shown[listener.name] = handshake(instance, listener, request_timeout(HANDSHAKE_S))
        except BdopsError:
            continue
    return shown


def _describe(certificate: ListenerCertificate | None) -> str:
    if certificate is None:
        return "an unknown certificate"
    return f"serial {certificate.serial}, valid until {certificate.expires_at:%Y-%m-%d}"


def _instance(deployment: Deployment, step: Step) -> Instance:
    return next(instance for instance in deployment.instances if instance.name == step.name)


def reload(deployment: Deployment, step: Step, context: ActionContext) -> None:
    """Reload one broker's keystores, and verify its new certificates. Raises OperationFailed."""
    instance, work = _instance(deployment, step), step_arguments(step, Reload)
    # This connection survives the reload, even if bdops does not trust the new certificate.
    with closing(connect_instance(instance, new_deadline())) as connection:
        alter.set_configs(connection, BROKER, str(work.broker), work.paths, new_deadline())
        try:
            shown = _await_new_serial(instance, work, context)
        finally:
            if work.temporary:
                alter.set_configs(connection, BROKER, str(work.broker), dict.fromkeys(work.temporary), new_deadline())
    if shown is None:
        _require_usable(instance, work, _certificates(instance, _reachable(work)))
        raise OperationFailed(
            "the broker does not present a new certificate",
            where=instance.name,
            hint="Replace its keystore file, or see in its log why it rejected the file. If it already had the new "
            "certificate, abort the job and select the other brokers with --on.",
            code="TLS_NOT_RELOADED",
        )
    for listener in work.listeners:
        certificate = shown.get(listener.name)
        is_old = certificate is not None and certificate.serial == work.serials.get(listener.name)
        remark = " (needs a restart)" if listener.is_controller else " (unchanged)"
        context.say(f"{listener.name} has {_describe(certificate)}{remark if is_old else ''}")
    _require_usable(instance, work, shown)


def _reachable(work: Reload) -> list[Listener]:
    return [listener for listener in work.listeners if listener.name in work.serials]


def _has_new_serial(work: Reload, shown: Mapping[str, ListenerCertificate]) -> bool:
    names = (x.name for x in work.listeners if not x.is_controller and x.name in work.serials and x.name in shown)
    return any(shown[name].serial != work.serials[name] for name in names)


def _await_new_serial(
    instance: Instance, work: Reload, context: ActionContext
) -> dict[str, ListenerCertificate] | None:
    """Return the certificates once a new one is presented steadily, or None at the deadline.

    Each network thread loads the keystore for itself, and the threads take new connections in turn.
    """
    deadline = time.monotonic() + request_timeout(RELOAD_S)
    earlier, repeats = None, 0
    while repeats or time.monotonic() < deadline:
        context.waiting("a new serial number")
        context.wait(PAUSE_S)
        shown = _certificates(instance, _reachable(work))
        repeats = repeats + 1 if shown == earlier and _has_new_serial(work, shown) else 0
        if repeats >= work.network_threads:
            return shown
        earlier = shown
    return None


def _require_usable(instance: Instance, work: Reload, shown: Mapping[str, ListenerCertificate]) -> None:
    """Raise OperationFailed before the next broker gets a certificate that clients would reject."""
    now = datetime.now(UTC)
    problems = [f"{name} completes no handshake" for name in work.serials if name not in shown]
    problems += [
        f"the new certificate of {name} is not valid now"
        for name, certificate in shown.items()
        if certificate.serial != work.serials[name]
        and not (certificate.valid_from or now) <= now < certificate.expires_at
    ]
    try:
        connect_instance(instance, new_deadline()).close()
    except BdopsError as e:
        problems.append(e.message)
    if problems:
        raise OperationFailed(
            f"clients may reject the broker after the reload: {format_list(problems, 3)}",
            where=instance.name,
            hint="Put a valid keystore back. If bdops cannot connect to the broker, restart the broker to load it.",
            code="TLS_RELOAD_BROKE",
        )


def remove_temporary(deployment: Deployment, step: Step) -> None:
    """Remove the dynamic values that an interrupted step may have left."""
    work = step_arguments(step, Reload)
    if work.temporary:
        with closing(connect_instance(_instance(deployment, step), new_deadline())) as connection:
            alter.set_configs(connection, BROKER, str(work.broker), dict.fromkeys(work.temporary), new_deadline())
