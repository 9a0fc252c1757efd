"""A real ensemble that exposes only what ZooKeeper's and Kafka's defaults allow."""

from __future__ import annotations

from typing import Any

import pytest

from bdops.components.zk.lab import servers as zk
from bdops.components.zk.lab.faults import heal_admin, heal_words, set_option

pytestmark = pytest.mark.lab("zk")


@pytest.mark.thorough  # zk=3.8 of tests/lab/versions has a distribution's settings
def test_an_ensemble_with_srvr_alone_is_ok_and_is_restarted(bdops: Any, lab: Any) -> None:
    try:
        for host in zk.HOSTS:
            set_option(lab, host, "4lw.commands.whitelist", "srvr")
            set_option(lab, host, "admin.enableServer", "false")
            zk.await_serving(lab, [host])
        checked = bdops("zk", "check", "-o", "json")
        assert checked.returncode == 0, checked.stdout
        restarted = bdops("zk", "restart", "node2", "--yes")
        assert restarted.returncode == 0, restarted.stderr
    finally:
        heal_words(lab, None)
        heal_admin(lab, None)
