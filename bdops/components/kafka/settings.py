"""The Kafka keys of the inventory."""

from __future__ import annotations

from dataclasses import dataclass, fields
from typing import ClassVar, Literal

from bdops.core.model import Kerberos, LogFiles, SecretRef, Tls
from bdops.plugin.component import ComponentSettings, Role
from bdops.plugin.driver import RestartRules

_STRICT = {"extra": "forbid"}


@dataclass(frozen=True, slots=True, kw_only=True)
class Sasl:
    """SASL credentials."""

    __pydantic_config__: ClassVar = _STRICT

    mechanism: Literal["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "GSSAPI", "OAUTHBEARER", "AWS_MSK_IAM"] = (
        "SCRAM-SHA-512"
    )
    """The client's `sasl.mechanism`. GSSAPI is Kerberos. AWS_MSK_IAM needs botocore and AWS credentials."""
    user: str = ""
    """The user name, or the client ID with OAUTHBEARER."""
    password: SecretRef | None = None
    """The password, or the client secret with OAUTHBEARER."""
    kerberos: Kerberos | None = None
    """The Kerberos identity for GSSAPI. The default is the ticket from `kinit`."""
    kerberos_service: str = "kafka"
    """The first part of the servers' principals (`sasl.kerberos.service.name`)."""
    server_name: str | None = None
    """The host name in the server's principal. The default is its address, or the name that the address resolves to."""
    token_url: str | None = None
    """The token endpoint for OAUTHBEARER (`sasl.oauthbearer.token.endpoint.url`)."""
    token_ca: str | None = None
    """The CAs to trust at the token endpoint, in the format of `ca`. The default is the system's CAs."""
    token_ca_password: SecretRef | None = None
    """The password of `token_ca`, if it is a truststore."""
    scope: str | None = None
    """The OAuth scope to request."""
    extensions: tuple[str, ...] = ()
    """SASL extensions (KIP-342), such as `logicalCluster=lkc-...` and `identityPoolId=pool-...` for Confluent Cloud."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Security(Tls):
    """The security settings of the listener that bdops uses."""

    protocol: Literal["PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"] = "PLAINTEXT"
    """`security.protocol` of the listener."""
    sasl: Sasl = Sasl()
    """The credentials for SASL_PLAINTEXT and SASL_SSL."""
    client_properties: str | None = None
    """A properties file for Kafka's own tools (`--command-config`). It replaces all other security keys."""

    def __post_init__(self) -> None:
        Tls.__post_init__(self)
        conflicting = [
            f.name for f in fields(self) if f.name != "client_properties" and getattr(self, f.name) != f.default
        ]
        if self.client_properties is not None and conflicting:
            raise ValueError(
                f"client_properties replaces the other keys: remove {', '.join(conflicting)}, or client_properties"
            )


@dataclass(frozen=True, slots=True, kw_only=True)
class KafkaRestartRules(RestartRules):
    """The timeouts and conditions of a rolling restart."""

    max_behind_ms: float = 5000.0
    """The largest metadata lag at which a server is caught up, and a voter counts toward the majority."""
    move_leaders: bool = True
    """Whether to move leadership away before stopping a broker. Otherwise its controlled shutdown does it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Settings:
    """One server's settings."""

    __pydantic_config__: ClassVar = _STRICT

    node_id: int | None = None
    """Kafka's `node.id`. It identifies the instance whatever its listeners advertise."""
    port: int = 9092
    """The port of the broker listener that bdops uses."""
    controller_port: int = 9093
    """The port of the controller listener."""
    security: Security = Security()
    """The security settings of the broker listener."""
    controller_security: Security | None = None
    """The security settings of the controller listener. The default is `security`."""
    data_dirs: tuple[str, ...] = ()
    """Kafka's `log.dirs`. bdops checks their disks, and looks for the logs there before a start."""
    metadata_dir: str | None = None
    """Kafka's `metadata.log.dir`. The default is one of `data_dirs`."""
    LOGS: ClassVar = LogFiles(places=("/var/log/kafka",), names={"": "^server[.]|^kafka[.]|kafkaserver|kafka-broker"})
    log_dir: str | None = None
    """The directory of the server's log files. bdops checks its disk, and `bdops host look` fetches the logs."""
    snapshot_dir: str | None = None
    """The directory for metadata snapshots on the machine that runs bdops, preferably shared storage.

    The default is in the state directory.
    """
    snapshot_max_age_h: float = 26.0
    """The maximum age of the newest good snapshot, if `snapshot_dir` is set. Twice this age is critical."""
    backup_proved_max_age_d: float | None = None
    """The maximum age of the last successful restore test. By default none is required."""
    kafka_home: str | None = None
    """A Kafka installation on the machine that runs bdops, for restore tests. The default is the lab's jars."""
    restart: KafkaRestartRules = KafkaRestartRules()
    """The timeouts and conditions of a rolling restart."""


SETTINGS = ComponentSettings(
    type=Settings,
    roles=(
        Role(name="controller", ports=("controller_port",), other_names=("kraft_controller",)),
        Role(name="broker", ports=("port",), other_names=("broker",)),
    ),
    shared_process=True,
    snapshot_files=(".metadata", ".metadata.gz"),
)
