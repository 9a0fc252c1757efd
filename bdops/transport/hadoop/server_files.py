"""Generate the configuration files of a Hadoop server that bdops runs itself, for a restore test or in the lab."""

from __future__ import annotations

from collections.abc import Mapping
from xml.sax.saxutils import escape

WEBAPPS = ("hdfs", "datanode", "journal", "secondary", "cluster", "node", "static")
"""Hadoop's HTTP servers require these directories on the class path. The jars lack them, and empty ones suffice."""

_LOG4J = """\
log4j.rootLogger=INFO,console
log4j.appender.console=org.apache.log4j.ConsoleAppender
log4j.appender.console.target=System.out
log4j.appender.console.layout=org.apache.log4j.PatternLayout
log4j.appender.console.layout.ConversionPattern=%d{ISO8601} %p %c{2}: %m%n
"""


def log4j(*quiet: str) -> str:
    """Return a log4j.properties that logs to standard output, with the `quiet` loggers limited to warnings."""
    return _LOG4J + "".join(f"log4j.logger.{name}=WARN\n" for name in quiet)


def xml(properties: Mapping[str, str]) -> str:
    """Return a Hadoop configuration file."""
    entries = "".join(
        f"  <property><name>{escape(name)}</name><value>{escape(value)}</value></property>\n"
        for name, value in properties.items()
    )
    return f'<?xml version="1.0"?>\n<configuration>\n{entries}</configuration>\n'
