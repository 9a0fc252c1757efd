"""What the inventory may say of Kafka."""

from __future__ import annotations

from dataclasses import dataclass, fields
from typing import ClassVar, Literal

from bdops.core.model import Kerberos, LogFiles, SecretRef, Tls
from bdops.plugin.component import ComponentSettings, Role
from bdops.plugin.driver import RestartRules

_STRICT = {"extra": "forbid"}


@dataclass(frozen=True, slots=True, kw_only=True)
class Sasl:
    """How a client says who it is."""

    __pydantic_config__: ClassVar = _STRICT

    mechanism: Literal["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "GSSAPI", "OAUTHBEARER", "AWS_MSK_IAM"] = (
        "SCRAM-SHA-512"
    )
    """`sasl.mechanism` of the client. GSSAPI is Kerberos; AWS_MSK_IAM needs the package botocore, and its login."""
    user: str = ""
    """The user's name; with OAUTHBEARER the client's id."""
    password: SecretRef | None = None
    """The user's password; with OAUTHBEARER the client's secret."""
    kerberos: Kerberos | None = None
    """Who bdops is, with GSSAPI; null: whoever ran `kinit`."""
    kerberos_service: str = "kafka"
    """The first part of the servers' principals (`sasl.kerberos.service.name`)."""
    server_name: str | None = None
    """The host's name in the server's principal; null: its address, or that one's name."""
    token_url: str | None = None
    """Where OAUTHBEARER gets its tokens (`sasl.oauthbearer.token.endpoint.url`)."""
    token_ca: str | None = None
    """The authorities to trust there, as in `ca`; null: the system's."""
    token_ca_password: SecretRef | None = None
    """The password of `token_ca`, where that is a truststore."""
    scope: str | None = None
    """The scope that is asked for."""
    extensions: tuple[str, ...] = ()
    """What the brokers want to hear beside the token (KIP-342): `logicalCluster=lkc-...` and `identityPoolId=pool-...`
    in Confluent's cloud."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Security(Tls):
    """How the listener that bdops connects to is secured."""

    protocol: Literal["PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"] = "PLAINTEXT"
    """`security.protocol` of the listener."""
    sasl: Sasl = Sasl()
    """Who bdops says it is, with the two protocols of SASL."""
    client_properties: str | None = None
    """A file of properties that works with Kafka's own tools (`--command-config`): it says all of this, and nothing
    else may stand beside it."""

    def __post_init__(self) -> None:
        Tls.__post_init__(self)
        beside = [f.name for f in fields(self) if f.name != "client_properties" and getattr(self, f.name) != f.default]
        if self.client_properties is not None and beside:
            raise ValueError(f"client_properties says it all: leave out {', '.join(beside)}, or client_properties")


@dataclass(frozen=True, slots=True, kw_only=True)
class KafkaRestartRules(RestartRules):
    """How patient a job is, and what it asks of a server before and after its restart."""

    max_behind_ms: float = 5000.0
    """A server that reached the end of the metadata log longer ago than this does not follow it, and as a voter does
    not count for the majority."""
    move_leaders: bool = True
    """Whether leaderships are moved away before a broker is stopped; else its controlled shutdown does that."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Settings:
    """One server's settings."""

    __pydantic_config__: ClassVar = _STRICT

    node_id: int | None = None
    """Kafka's `node.id`; with it an instance is known whatever its listeners say."""
    port: int = 9092
    """The brokers' listener that bdops connects to."""
    controller_port: int = 9093
    """The controllers' listener."""
    security: Security = Security()
    """How the brokers' listener is secured."""
    controller_security: Security | None = None
    """How the controllers' listener is secured; null: as the brokers'."""
    data_dirs: tuple[str, ...] = ()
    """Kafka's `log.dirs` on the host: their disks are checked, and a start looks for the logs there."""
    metadata_dir: str | None = None
    """Kafka's `metadata.log.dir` on the host; null: it is one of `data_dirs`."""
    LOGS: ClassVar = LogFiles(places=("/var/log/kafka",), names={"": "^server[.]|^kafka[.]|kafkaserver|kafka-broker"})
    log_dir: str | None = None
    """The folder on the host with the server's own log files: its disk is checked, and `bdops host look` brings
    their ends."""
    snapshot_dir: str | None = None
    """The folder, on the machine that bdops runs on, of the snapshots of the cluster's metadata; null: one below bdops'
    own state folder. A folder that other machines have too is better."""
    snapshot_max_age_h: float = 26.0
    """How old the newest good snapshot may be, where there is a `snapshot_dir`; critical at twice the age."""
    backup_proved_max_age_d: float | None = None
    """How old the last drill that proved a snapshot may be; null: none is asked for."""
    kafka_home: str | None = None
    """An unpacked Kafka on the machine that bdops runs on, whose jars a drill runs; null: the lab's jars."""
    restart: KafkaRestartRules = KafkaRestartRules()
    """How patient a restart is, and what it asks for."""


SETTINGS = ComponentSettings(
    type=Settings,
    roles=(
        Role(name="controller", ports=("controller_port",), other_names=("kraft_controller",)),
        Role(name="broker", ports=("port",), other_names=("broker",)),
    ),
    shared_process=True,
    snapshot_files=(".metadata", ".metadata.gz"),
)
