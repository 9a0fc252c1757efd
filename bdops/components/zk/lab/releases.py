"""The ZooKeeper releases that the lab can run."""

from __future__ import annotations

from dataclasses import dataclass
from enum import Enum
from typing import TYPE_CHECKING, cast

from bdops.lab.model import Release

if TYPE_CHECKING:
    from bdops.lab.lab import Lab


class Config(Enum):
    """The kind of zoo.cfg that a release gets."""

    FULL = "all that bdops can use: four-letter words, the AdminServer, a membership that can change"
    STOCK = "what the zoo.cfg of a distribution has, and its members"


@dataclass(frozen=True, slots=True, kw_only=True)
class ZkRelease(Release):
    config: Config = Config.FULL
    version: tuple[int, int]


def _release(version: str, config: Config = Config.FULL, *, securable: bool = False) -> ZkRelease:
    major, minor, _ = map(int, version.split("."))
    number = (major, minor)
    admin_server = (
        f"io.dropwizard.metrics:metrics-core:{'4.2.37' if number >= (3, 7) else '3.2.6'}",
        "org.xerial.snappy:snappy-java:1.1.10.8",
        "org.eclipse.jetty:jetty-server:9.4.58.v20250814",
        "org.eclipse.jetty:jetty-servlet:9.4.58.v20250814",
        "com.fasterxml.jackson.core:jackson-databind:2.18.2",
        "commons-cli:commons-cli:1.5.0",
    )
    return ZkRelease(
        name=f"{major}.{minor}",
        version=number,
        config=config,
        securable=securable,
        artifacts=(
            f"org.apache.zookeeper:zookeeper:{version}",
            f"org.slf4j:slf4j-simple:{'2.0.13' if number >= (3, 9) else '1.7.36'}",
            *(admin_server if number >= (3, 5) else ()),
        ),
    )


RELEASES = (
    _release("3.9.5", securable=True),
    _release("3.8.4", Config.STOCK),
    _release("3.5.10"),
    _release("3.4.14", Config.STOCK),
)


def release_of(lab: Lab) -> ZkRelease:
    return cast(ZkRelease, lab.release("zk"))
