"""The Hadoop versions that the lab can run, and their differences."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, cast

from bdops.lab.model import Release

if TYPE_CHECKING:
    from bdops.lab.lab import Lab

_OPENED = ("lang", "lang.reflect", "util", "io", "nio", "net")


@dataclass(frozen=True, slots=True, kw_only=True)
class HdfsRelease(Release):
    """A Hadoop release with its full `version`, and the JVM `options` that it needs on a newer Java.

    `units` means that its configuration accepts times such as `1s`.
    """

    version: str
    options: tuple[str, ...] = ()
    units: bool = True
    erasure_coding: bool = True


def _artifacts(version: str, *more: str) -> tuple[str, ...]:
    return (
        *(f"org.apache.hadoop:{name}:{version}" for name in ("hadoop-common", "hadoop-hdfs", "hadoop-hdfs-client")),
        *more,
    )


def _before_3_5(version: str, *more: str, hadoop_2: bool = False) -> HdfsRelease:
    return HdfsRelease(
        name=version.rpartition(".")[0],
        version=version,
        artifacts=_artifacts(version, *more),
        requires=("zk",),
        options=(
            *(f"--add-opens=java.base/java.{p}=ALL-UNNAMED" for p in _OPENED),
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
        ),
        units=not hadoop_2,
        erasure_coding=not hadoop_2,
    )


RELEASES = (
    HdfsRelease(name="3.5", version="3.5.0", artifacts=_artifacts("3.5.0"), requires=("zk",)),
    # Maven would take an older jackson-core than its databind needs.
    _before_3_5("3.4.1", "com.fasterxml.jackson.core:jackson-core:2.12.7"),
    _before_3_5("3.3.6"),
    # Its own client of ZooKeeper is too old for Java 17, which has no JAXB either.
    _before_3_5(
        "2.10.2",
        "javax.xml.bind:jaxb-api:2.3.1",
        "javax.activation:activation:1.1.1",
        "org.apache.zookeeper:zookeeper:3.5.10",
        hadoop_2=True,
    ),
)


def release_of(lab: Lab, host: str | None = None) -> HdfsRelease:
    return cast(HdfsRelease, lab.release("hdfs", host))
