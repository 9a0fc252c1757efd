"""Lines that healthy servers of the lab write as they start. They are no reason why one has ended."""

from __future__ import annotations

import pytest

from bdops.logs.matcher import find_exit_cause
from bdops.registry import component

HARMLESS = {
    "flink": "[main] INFO org.apache.flink.core.fs.FileSystem - Hadoop is not in the classpath/dependencies.",
    "hdfs": "WARN server.AuthenticationFilter: Unable to initialize FileSignerSecretProvider, falling back to use "
    "random secrets. Reason: Could not read signature secret file: /home/hdfs/hadoop-http-auth-signature-secret",
    "kafka": "INFO [BrokerServer id=1] Finished waiting for the controller to acknowledge that we are caught up",
}


@pytest.mark.parametrize("system", HARMLESS)
def test_a_server_that_was_killed_is_not_explained_by_a_line_of_its_start(system: str) -> None:
    assert find_exit_cause([HARMLESS[system]], component(system).messages) is None
