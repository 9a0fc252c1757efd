"""Class path and configuration for a metastore that bdops starts, in a restore test or in the lab."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from pathlib import Path
from xml.sax.saxutils import escape

METASTORE_MAIN = "org.apache.hadoop.hive.metastore.HiveMetaStore"
LAUNCHER = Path(__file__).with_name("OnOneHost.java")
OPENS = tuple(
    f"--add-opens=java.base/java.{package}=ALL-UNNAMED"
    for package in (
        "net",
        "nio",
        "io",
        "lang",
        "lang.reflect",
        "util",
        "util.regex",
        "util.concurrent",
        "util.concurrent.atomic",
    )
)
"""Hive 4.0 is written for Java 8, and uses reflection on these packages."""
SECOND_COPIES = ("hadoop-client-api-", "slf4j-reload4j-", "slf4j-log4j12-", "asm-3.", "HikariCP-java7-")
"""Jars that duplicate the classes of another jar."""
LOG4J = """status = error
appender.out.type = Console
appender.out.name = out
appender.out.layout.type = PatternLayout
appender.out.layout.pattern = %d{ISO8601} %5p [%t] %c{2}: %m%n
rootLogger.level = info
rootLogger.appenderRef.out.ref = out
"""


def class_path(folders: Iterable[Path]) -> str:
    """Return the class path of these directories, with hive-exec first as in Hive's own script."""
    jars = [jar for folder in folders for jar in sorted(folder.glob("*.jar")) if not jar.name.startswith(SECOND_COPIES)]
    return ":".join(map(str, sorted(jars, key=lambda jar: not jar.name.startswith("hive-exec"))))


def site_xml(values: Mapping[str, object]) -> str:
    """Render a hive-site.xml."""
    lines = (
        f"  <property><name>{key}</name><value>{escape(str(value).lower() if isinstance(value, bool) else str(value))}"
        "</value></property>\n"
        for key, value in values.items()
    )
    return f"<configuration>\n{''.join(lines)}</configuration>\n"
