"""Changes and checks the lab metastore's database."""

from __future__ import annotations

from collections.abc import Mapping

from bdops.checks.model import CheckResult
from bdops.components.hive.client.server import Server
from bdops.components.hive.collect.collector import read_state
from bdops.components.hive.lab import servers
from bdops.components.hive.settings import METASTORE, SERVER
from bdops.lab.lab import Lab
from tests.support.hive.states import result

URL = "javax.jdo.option.ConnectionURL"


def ids(lab: Lab, *statements: str) -> list[int]:
    """The first column of the last answer."""
    with Server(servers.instance(lab, SERVER, "node3"), timeout_s=300) as server:
        return sorted(row[0] for row in [server.execute(statement) for statement in statements][-1].rows)


def restart_with(lab: Lab, changed: Mapping[str, str]) -> None:
    for role in (SERVER, METASTORE):
        for host in servers.HOSTS[role]:
            lab.stop(role, host)
            servers.write_site(lab, role, host, changed)
    for role in (METASTORE, SERVER):
        for host in servers.HOSTS[role]:
            lab.start(role, host)
        servers.await_serving(lab, role, servers.HOSTS[role])


def checked(lab: Lab, code: str) -> CheckResult:
    return result(read_state(lab.deployment("hive"), timeout_s=60), code)
