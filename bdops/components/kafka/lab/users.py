"""Security settings of the lab's Kafka: TLS and SASL on every listener, PLAIN and SCRAM users, and ACLs.

The servers and the lab itself log in as a super user. The bdops user has only the ACLs listed in docs/security.md.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from bdops.components.kafka.lab import client as kafka_client
from bdops.errors import OperationFailed
from bdops.lab import kdc, security
from bdops.lab.lab import Lab

MODULES = "org.apache.kafka.common.security"

Acls = Mapping[str, tuple[str, ...]]
"""Allowed operations by resource type. They apply to all resources of that type."""

READER_ACLS: Acls = {
    "cluster": ("describe", "describe_configs"),
    "topic": ("describe", "describe_configs"),
    "group": ("describe",),
}
OPERATOR_ACLS: Acls = {
    "cluster": (*READER_ACLS["cluster"], "alter", "alter_configs"),
    "topic": (*READER_ACLS["topic"], "alter", "alter_configs", "create", "delete", "read"),
    "group": (*READER_ACLS["group"], "read", "delete"),
}
ACLS: Mapping[str, Acls] = {security.READER: READER_ACLS, security.OPERATOR: OPERATOR_ACLS}
"""These must match docs/security.md."""


def server_settings(lab: Lab, host: str) -> dict[str, object]:
    """Return a server's security settings. SCRAM users are added later, when the cluster is running."""
    files = security.pem(lab, host)
    users = (security.ADMIN, *ACLS)
    user_options = " ".join(f'user_{user}="{security.password(lab, user)}"' for user in users)
    plain = (
        f'{MODULES}.plain.PlainLoginModule required username="{security.ADMIN}" '
        f'password="{security.password(lab, security.ADMIN)}" {user_options};'
    )
    return {
        "super.users": f"User:{security.ADMIN}",
        "sasl.enabled.mechanisms": "SCRAM-SHA-512,PLAIN,OAUTHBEARER" + (",GSSAPI" if lab.kerberos else ""),
        # Without a verification key, unsigned tokens are accepted.
        "listener.name.secure.oauthbearer.sasl.jaas.config": (
            f'{MODULES}.oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub="{security.ADMIN}";'
        ),
        **(_kerberos_settings(lab, host) if lab.kerberos else {}),
        "sasl.mechanism.inter.broker.protocol": "PLAIN",
        "sasl.mechanism.controller.protocol": "PLAIN",
        "listener.name.secure.plain.sasl.jaas.config": plain,
        "listener.name.secure.scram-sha-512.sasl.jaas.config": f"{MODULES}.scram.ScramLoginModule required;",
        # Controllers must authenticate each other before they can read SCRAM users from the metadata log.
        "listener.name.controller.sasl.enabled.mechanisms": "PLAIN",
        "listener.name.controller.plain.sasl.jaas.config": plain,
        "ssl.keystore.type": "PEM",
        "ssl.keystore.location": files.both,
        "ssl.truststore.type": "PEM",
        "ssl.truststore.location": security.ca_file(lab),
    }


def _kerberos_settings(lab: Lab, host: str) -> dict[str, object]:
    return {
        "sasl.kerberos.service.name": "kafka",
        "listener.name.secure.gssapi.sasl.jaas.config": kdc.jaas_login(lab, "kafka", host),
    }


def inventory(lab: Lab) -> dict[str, Any]:
    """Return the inventory's login settings: `operator`, with SCRAM for brokers and PLAIN for controllers."""
    login = {"user": security.OPERATOR, "password": {"file": str(security.password_file(lab, security.OPERATOR))}}
    tls = {"protocol": "SASL_SSL", "ca": str(security.ca_file(lab))}
    return {
        "security": {**tls, "sasl": {"mechanism": "SCRAM-SHA-512", **login}},
        "controller_security": {**tls, "sasl": {"mechanism": "PLAIN", **login}},
    }


def create_users(lab: Lab) -> bool:
    """Create the SCRAM users and their ACLs on a running cluster, and return True. Safe to repeat."""
    from kafka.admin import (
        ACL,
        ACLOperation,
        ACLPermissionType,
        ResourcePattern,
        ResourceType,
        ScramMechanism,
        UserScramCredentialUpsertion,
    )

    wanted = [
        ACL(
            f"User:{user}",
            "*",
            ACLOperation[operation.upper()],
            ACLPermissionType.ALLOW,
            ResourcePattern(ResourceType[kind.upper()], "kafka-cluster" if kind == "cluster" else "*"),
        )
        for user, acls in ACLS.items()
        for kind, operations in acls.items()
        for operation in operations
    ]
    logins = [
        UserScramCredentialUpsertion(user, ScramMechanism.SCRAM_SHA_512, security.password(lab, user)) for user in ACLS
    ]
    with kafka_client.admin(lab) as client:
        failed = client.create_acls(wanted)["failed"]
        if failed:
            raise OperationFailed(f"Kafka rejected an ACL: {failed[0]}")
        refused = [why for why in client.alter_user_scram_credentials(logins).values() if why]
        if refused:
            raise OperationFailed(f"Kafka rejected a user: {refused[0]}")
    return True
