"""The one test of YARN on real servers that every run has."""

from __future__ import annotations

from functools import partial

import pytest

from tests.support.labs import against, own_lab
from tests.support.yarn import lab as kit


@pytest.mark.timeout(900)
def test_yarn_starts_is_healthy_and_a_node_keeps_its_containers_over_a_restart(home, new_state_dir, eventually) -> None:
    with own_lab("yarn", ["yarn"], ["yarn"], home=home, state_dir=new_state_dir()) as lab:
        bdops = partial(against, lab, home=home)
        assert kit.not_ok(bdops) == {}
        before = eventually(lambda: len(running := kit.containers(lab)) == 15 and running, 60)
        host = min(before).partition("/")[0]
        assert "still run" in kit.done(bdops, "yarn", "restart", f"{host}/nodemanager")
        assert kit.containers(lab) == before
