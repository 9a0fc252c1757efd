"""Fetch a cluster's ACLs and quotas, and what can be known about its authorizer."""

from __future__ import annotations

import time
from typing import TYPE_CHECKING

from bdops.components.kafka.client.groups import allowed_on_cluster
from bdops.components.kafka.client.properties import effective_security
from bdops.components.kafka.operations.access.file import Access, Acls
from bdops.components.kafka.operations.access.gate import ALLOW_EVERYONE, Authorizer
from bdops.components.kafka.snapshots import queries
from bdops.components.kafka.snapshots.collect import Brokers, opened_brokers
from bdops.components.kafka.snapshots.content import OPERATIONS, code_of
from bdops.core.timeouts import request_timeout
from bdops.errors import Refused, Unreachable

if TYPE_CHECKING:
    from bdops.components.kafka.settings import Security
    from bdops.core.model import Deployment

TIMEOUT_S = 60.0
_SUPER_USERS = "super.users"


def new_deadline() -> float:
    return time.monotonic() + request_timeout(TIMEOUT_S)


def read_access(deployment: Deployment, timeout_s: float = TIMEOUT_S, *, acls: bool, quotas: bool) -> Access:
    """Return the requested sections. Raises NotAuthorised, Unreachable, or Refused without an authorizer."""
    if not (acls or quotas):
        return Access()
    deadline = time.monotonic() + request_timeout(timeout_s)
    with opened_brokers(deployment, timeout_s) as brokers:
        return Access(
            acls=live_acls(brokers, deadline) if acls else None,
            quotas=brokers.any(queries.describe_quotas, deadline) if quotas else None,
        )


def live_acls(brokers: Brokers, deadline: float) -> Acls:
    """Return all ACLs. Raises Refused if the cluster has no authorizer."""
    acls = brokers.any(queries.describe_acls, deadline)
    if acls is None:
        hint = "Set authorizer.class.name on the servers, or leave the ACLs out."
        raise Refused("the cluster has no authorizer, so it has no ACLs", hint=hint, code="KAFKA_NO_AUTHORIZER")
    return acls


def read_authorizer(deployment: Deployment, brokers: Brokers, deadline: float) -> Authorizer:
    """Query every responding broker, because each has its own settings. A hidden value is None."""
    if not brokers.connections:
        raise Unreachable("no broker with a known ID responds", hint="bdops kafka status")
    settings = [
        {config.name: config.value for config in result.configs}
        for broker, connection in brokers.connections.items()
        for result in queries.describe_configs(connection, queries.BROKER, [str(broker)], deadline)
    ]
    has_super_users = any(_SUPER_USERS in present for present in settings)
    allowed = brokers.any(allowed_on_cluster, deadline)
    own = {
        _principal(effective_security(security))
        for instance in deployment.instances
        for security in (instance.settings.security, instance.settings.controller_security)
        if security is not None
    }
    return Authorizer(
        may_be_open=any(str(present.get(ALLOW_EVERYONE, "false")).lower() != "false" for present in settings),
        has_super_users=has_super_users,
        own=frozenset(filter(None, own)),
        may_be_super_user=has_super_users and (allowed is None or code_of(OPERATIONS, "cluster-action") in allowed),
    )


def _principal(security: Security) -> str | None:
    """Return the principal of a login, or None if the servers derive it from a certificate, a ticket or a token."""
    if security.protocol == "PLAINTEXT":
        return "User:ANONYMOUS"
    is_named = security.protocol.startswith("SASL") and security.sasl.mechanism.startswith(("PLAIN", "SCRAM"))
    return f"User:{security.sasl.user}" if is_named else None
