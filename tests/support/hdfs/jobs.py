"""Helpers for tests that run HDFS jobs under client load."""

from __future__ import annotations

import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from bdops.components.hdfs.lab import config
from bdops.components.hdfs.lab import servers as hdfs
from bdops.lab import java
from bdops.lab.lab import Lab
from bdops.lab.supervision import clean_environment
from tests.support import job_control

SOURCE = Path(__file__).parent / "java" / "HdfsObserver.java"


QUIET = """\
log4j.rootLogger=ERROR,e
log4j.appender.e=org.apache.log4j.ConsoleAppender
log4j.appender.e.target=System.err
log4j.appender.e.layout=org.apache.log4j.PatternLayout
log4j.appender.e.layout.ConversionPattern=%d %p %c: %m%n
"""


def compiled_clients(lab: Lab, folder: Path) -> list[str]:
    """Compile the client program against the lab's Hadoop, and return its command line."""
    argv = [java.require("javac"), "-proc:none", "-cp", lab.class_path("hdfs"), "-d", str(folder), str(SOURCE)]
    lab.run_java(argv, timeout_s=120)
    (folder / "quiet.properties").write_text(QUIET)
    first_node = hdfs.node(lab, "node1")
    return lab.java(
        heap_mb=160,
        class_path=f"{folder}:{first_node.conf_dir}:{lab.folder / 'hdfs-classes'}:{lab.class_path('hdfs')}",
        main="HdfsObserver",
        options=[f"-Dbdops.address={first_node.address}", f"-Dlog4j.configuration=file:{folder / 'quiet.properties'}"],
    )


@contextmanager
def observed(lab: Lab, clients: list[str]) -> Iterator[job_control.Observed]:
    """Run the clients during the block. The report is filled in afterwards."""

    def addresses(hosts: Any, port: int) -> dict[str, str]:
        return {host: f"{lab.host(host).address}:{port}" for host in hosts}

    spec = {
        "java": clients,
        "env": {**clean_environment(lab.folder), "HADOOP_USER_NAME": config.USER},
        "namenodes": addresses(hdfs.NAMENODES.values(), 9870),
        "journalnodes": addresses(hdfs.JOURNALS, 8485),
        "datanodes": addresses(hdfs.DATANODES, 9867),
    }
    with job_control.observing("hdfs", json.dumps(spec), timeout_s=300) as report:
        yield report


def assert_nothing_is_left(lab: Lab) -> None:
    """Assert that no override, action or lease remains. An unreleased lease expires within a minute."""
    assert not job_control.newest_state(lab).active_overrides
    lab.wait("leases to be gone", lambda: not job_control.remains(lab), 70)
