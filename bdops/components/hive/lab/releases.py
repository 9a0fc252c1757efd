"""The Hive versions that a lab can run, each with the Hadoop and Tez that it was built against."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from itertools import pairwise
from typing import TYPE_CHECKING, cast

from bdops.lab.model import Release

if TYPE_CHECKING:
    from bdops.lab.lab import Lab


@dataclass(frozen=True, slots=True, kw_only=True)
class HiveRelease(Release):
    """A Hive release. `scripts` is the artifact with the schema SQL, and `schema` names the scripts to run.

    `site` has the hive-site.xml settings that it needs in addition to those of Hive 4.
    """

    scripts: str
    schema: tuple[str, ...] = ("hive-schema-4.0.0",)
    site: Mapping[str, object] = field(default_factory=dict)

    @property
    def before_3(self) -> bool:
        return self.name < "3"

    @property
    def before_4(self) -> bool:
        return self.name < "4"


def release_of(lab: Lab) -> HiveRelease:
    return cast(HiveRelease, lab.release("hive"))


_HADOOP = ("common", "hdfs", "mapreduce-client-core", "mapreduce-client-common")
_BEFORE_4 = {
    # Compactions are MapReduce jobs, which a metastore runs.
    "hive.compactor.worker.threads": 1,
    "mapreduce.framework.name": "local",
    "hive.exec.dynamic.partition.mode": "nonstrict",
}
RELEASES = (
    HiveRelease(
        name="4.0",
        scripts="hive-standalone-metastore-server",
        requires=("zk",),
        securable=True,
        artifacts=(
            # The SAML dependencies are not on Maven Central. HBase is large and unused here.
            "org.apache.hive:hive-service:4.0.1 -net.shibboleth.tool -org.opensaml -org.apache.hbase",
            "org.apache.hive:hive-exec:4.0.1",
            # The schema scripts are not in any jar.
            "org.apache.hive:hive-standalone-metastore-server:4.0.1:tar.gz:bin",
            "org.apache.hive:hive-standalone-metastore-server:4.0.1",
            "org.apache.hadoop:hadoop-common:3.3.6",
            "org.apache.hadoop:hadoop-mapreduce-client-core:3.3.6",
            "org.apache.hadoop:hadoop-mapreduce-client-common:3.3.6",
            "org.apache.tez:tez-dag:0.10.4",
            "org.apache.tez:tez-mapreduce:0.10.4",
            "org.apache.tez:tez-runtime-library:0.10.4",
            "org.postgresql:postgresql:42.7.3",
            # Maven would choose older ones than Hive needs.
            "com.fasterxml.jackson.core:jackson-annotations:2.16.1",
            "org.antlr:antlr-runtime:3.5.2",
        ),
    ),
    HiveRelease(
        name="3.1",
        schema=("hive-schema-3.1.0",),
        scripts="hive-standalone-metastore",
        requires=("zk",),
        java=8,
        securable=True,
        artifacts=(
            "org.apache.hive:hive-service:3.1.3 -org.apache.hbase -org.pentaho -jdk.tools -co.cask.tephra",
            "org.apache.hive:hive-exec:3.1.3 -org.pentaho -jdk.tools",
            "org.apache.hive:hive-standalone-metastore:3.1.3:tar.gz:bin",
            "org.apache.hadoop:hadoop-common:3.1.0 -jdk.tools",
            "org.apache.hadoop:hadoop-mapreduce-client-core:3.1.0",
            "org.apache.hadoop:hadoop-mapreduce-client-common:3.1.0",
            "org.apache.tez:tez-dag:0.9.1 -org.mortbay.jetty -javax.servlet",
            "org.apache.tez:tez-mapreduce:0.9.1",
            "org.apache.tez:tez-runtime-library:0.9.1",
            "org.postgresql:postgresql:42.7.3",
            "com.lmax:disruptor:3.3.6",
            # Tez would bring those of Hadoop 2.
            "org.apache.hadoop:hadoop-hdfs:3.1.0",
            "org.apache.hadoop:hadoop-yarn-api:3.1.0",
            "org.apache.hadoop:hadoop-yarn-server-common:3.1.0",
        ),
        site=_BEFORE_4,
    ),
    HiveRelease(
        name="2.3",
        scripts="hive-standalone-metastore",
        schema=(
            "hive-schema-1.2.0",
            *(f"upgrade-{a}.0-to-{b}.0" for a, b in pairwise(("1.2", "2.0", "2.1", "2.2", "2.3"))),
        ),
        requires=("zk",),
        java=8,
        securable=True,
        artifacts=(
            "org.apache.hive:hive-service:2.3.10 -org.apache.hbase -org.pentaho -jdk.tools -co.cask.tephra",
            "org.apache.hive:hive-exec:2.3.10 -org.pentaho -jdk.tools",
            "org.apache.hive:hive-standalone-metastore:3.1.3:tar.gz:bin",
            *(f"org.apache.hadoop:hadoop-{part}:2.7.7 -jdk.tools" for part in _HADOOP),
            *(f"org.apache.tez:tez-{part}:0.9.1" for part in ("dag", "mapreduce", "runtime-library")),
            "org.postgresql:postgresql:42.7.3",
            "com.lmax:disruptor:3.3.6",
        ),
        # Otherwise a client gets no statement log, and so no counters.
        site=_BEFORE_4 | {"hive.async.log.enabled": False},
    ),
)
