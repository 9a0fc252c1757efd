"""Statements that wait inside HiveServer2, for the compiler or for a thread. Hive calls them all RUNNING."""

from __future__ import annotations

import pytest

from bdops.components.hive.advisor.running import slow_compiles
from bdops.components.hive.client.sessions import free_server
from bdops.components.hive.facts import stages
from bdops.components.hive.lab import servers
from bdops.components.hive.settings import SERVER
from bdops.errors import Unreachable
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support.hive.lab.job_cases import PATIENT
from tests.support.hive.lab.queue_cases import (
    HOST,
    LOAD,
    clients,
    configured,
    later,
    test_one_statement_that_compiles_holds_up_all,
    test_statements_wait_for_a_thread,
    with_stages,
)
from tests.support.hive.states import result

__all__ = ["test_one_statement_that_compiles_holds_up_all", "test_statements_wait_for_a_thread"]


def test_advice_passes_over_a_jammed_server(optional_lab: Lab, eventually, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(stages, "JAM_S", 0.001)
    jammed, free = (servers.instance(optional_lab, SERVER, host) for host in (HOST, "node3"))
    with clients(optional_lab) as run:
        run(LOAD)
        eventually(lambda: with_stages(optional_lab, {stages.COMPILING: 1}), 90)
        with free_server([jammed, free], timeout_s=60) as server:
            assert server.instance is free
        with pytest.raises(Unreachable, match=r"no HiveServer2 is free: .*its compiler: it has been compiling"):
            free_server([jammed], timeout_s=60)
    with free_server([jammed], timeout_s=60) as server:
        assert server.execute("SHOW DATABASES").rows


def test_a_statement_that_jams_one_server_is_not_sent_to_another(
    optional_lab: Lab, optional_bdops: Bdops, eventually
) -> None:
    def slow() -> str | None:
        return next(iter(slow_compiles(optional_lab.deployment("hive"))), None)

    with clients(optional_lab) as run:
        run("INSERT OVERWRITE DIRECTORY '{}' SELECT id FROM queued")
        done = optional_bdops("hive", "advise", eventually(slow, 90), *PATIENT)
    assert (done.returncode != 0, "could block another server" in " ".join(done.stderr.split())) == (True, True), done


@pytest.mark.thorough
def test_the_limit_of_parallel_compilation_is_named(optional_lab: Lab, eventually) -> None:
    # https://github.com/CandyDream6/hexo-blog, the post of 2021-09-12: loads time out behind a limit of three
    limited = {"hive.driver.parallel.compilation": True, "hive.driver.parallel.compilation.global.limit": 3}
    with configured(optional_lab, limited), clients(optional_lab) as run:
        for _ in range(5):
            run(LOAD)
        state = eventually(lambda: with_stages(optional_lab, {stages.COMPILING: 3, stages.TO_COMPILE: 2}), 90)
    assert "at most 3 at a time" in result(later(state, 60), "HIVE_COMPILE_QUEUE").advice[-1].text
