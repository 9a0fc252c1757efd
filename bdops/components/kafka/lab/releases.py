"""The Kafka versions that the lab can run, and how their configurations differ."""

from __future__ import annotations

from dataclasses import dataclass
from enum import Enum
from typing import TYPE_CHECKING, cast

from bdops.lab.model import Release

if TYPE_CHECKING:
    from bdops.lab.lab import Lab


class Quorum(Enum):
    """How the controller is elected."""

    DYNAMIC = "controllers, whose set can change (KIP-853)"
    STATIC = "controllers, named in controller.quorum.voters"
    ZOOKEEPER = "ZooKeeper"


@dataclass(frozen=True, slots=True, kw_only=True)
class KafkaRelease(Release):
    """A Kafka release. `log4j` is the major version of its logging library."""

    quorum: Quorum = Quorum.DYNAMIC
    log4j: int = 2

    @property
    def by_zookeeper(self) -> bool:
        return self.quorum is Quorum.ZOOKEEPER


# Without an SLF4J binding, nothing is logged.
_LOG4J_2 = "org.apache.logging.log4j:log4j-slf4j-impl:2.25.4"
_RELOAD4J = "org.slf4j:slf4j-reload4j:1.7.36"


def _artifacts(version: str, binding: str) -> tuple[str, ...]:
    return f"org.apache.kafka:kafka_2.13:{version}", f"org.apache.kafka:kafka-tools:{version}", binding


def _before_4(name: str, version: str, quorum: Quorum) -> KafkaRelease:
    return KafkaRelease(
        name=name,
        artifacts=_artifacts(version, _RELOAD4J),
        requires=("zk",) if quorum is Quorum.ZOOKEEPER else (),
        quorum=quorum,
        log4j=1,
    )


RELEASES = (
    KafkaRelease(name="4.3", artifacts=_artifacts("4.3.1", _LOG4J_2), securable=True),
    _before_4("3.9", "3.9.1", Quorum.STATIC),
    _before_4("3.6", "3.6.2", Quorum.STATIC),
    _before_4("3.9-zk", "3.9.1", Quorum.ZOOKEEPER),
    _before_4("2.8-zk", "2.8.2", Quorum.ZOOKEEPER),
)


def release_of(lab: Lab, host: str | None = None) -> KafkaRelease:
    return cast(KafkaRelease, lab.release("kafka", host))
