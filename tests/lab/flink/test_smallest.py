"""Flink comes up, is found healthy, and its job outlives the restart of its TaskManager."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from pathlib import Path

import pytest

from tests.support.flink.tally import counting
from tests.support.labs import UP_TIMEOUT_S, against, own_lab


@pytest.mark.timeout(UP_TIMEOUT_S)
def test_up_check_and_one_restart(home: Path, new_state_dir: Callable[[], Path]) -> None:
    with own_lab("flink", ["flink"], ["flink"], home=home, state_dir=new_state_dir()) as lab:
        bdops = partial(against, lab, home=home)
        lab.wait("the checks to find nothing", lambda: bdops("flink", "check").returncode == 0, 40)
        servers = bdops("flink", "status", "-o", "json").json["data"]["servers"]
        busy = next(server["server"] for server in servers if server.get("jobs"))
        with counting(lab):
            done = bdops("flink", "restart", f"{lab.name}/flink/{busy}", "--yes")
            assert done.returncode == 0, done.stderr
