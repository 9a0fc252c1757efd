"""A job that is killed at any journal event restarts a container or pod exactly once.

The commands are real programs, whose restart shows only after several queries.
"""

from __future__ import annotations

import itertools
import json
import os
from contextlib import closing
from dataclasses import replace
from pathlib import Path

import pytest

from bdops.core.model import Service, Ssh
from bdops.errors import ExitCode
from bdops.jobs.actions import detached_id, perform, settle
from bdops.jobs.journal import Journal
from bdops.transport.services import kubernetes
from bdops.transport.services.actions import process_to_data, read_process
from bdops.transport.services.local import LocalService
from bdops.transport.ssh.pool import SshPool
from tests.support import job_simulation
from tests.support.containers import install
from tests.support.job_simulation import THREE, SimDriver, World, carry_out, instance_of, plan_of

# The threads of a killed process end silently.
pytestmark = pytest.mark.filterwarnings("ignore::pytest.PytestUnhandledThreadExceptionWarning")

# After a restart, the queries find the old server twice, then none twice, and then the new one.
KUBECTL = """\
cd "${0%/*}"
case " $* " in
*" create "*) echo restart >>restarts ;;
*" get "*)
  [ -s restarts ] || exec cat old
  read -r queries <queries; echo $((queries + 1)) >queries
  case $queries in 0 | 1) cat terminating ;; 2 | 3) ;; *) cat new ;; esac ;;
esac"""


def pod(**metadata: str) -> str:
    status = {"containerStatuses": [{"name": "server", "state": {"running": {}}}]}
    return json.dumps({"metadata": metadata, "spec": {"containers": [{"name": "server"}]}, "status": status})


@pytest.mark.parametrize(
    ("service", "outputs"),
    [
        (
            Service(manager="commands", run_on="here", restart=("kubectl", "create"), identity=("kubectl", "get")),
            ("1", "1", "2"),
        ),
        (
            Service(manager="kubernetes", pod="a", namespace="n", context="c"),
            (pod(uid="1"), pod(uid="1", deletionTimestamp="now"), pod(uid="2")),
        ),
    ],
    ids=["commands", "kubernetes"],
)
def test_a_resume_never_repeats_a_restart(
    service: Service, outputs: tuple[str, ...], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    install(tmp_path, "kubectl", KUBECTL)
    for name, output in zip(("old", "terminating", "new"), outputs, strict=True):
        (tmp_path / name).write_text(output)
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    monkeypatch.setenv("BDOPS_STATE_DIR", str(tmp_path))
    monkeypatch.setattr(os, "fsync", lambda file: None)
    monkeypatch.setattr(kubernetes, "POLL_S", 0)
    monkeypatch.setattr(SimDriver, "rules", replace(SimDriver.rules, verify_timeout_s=60, act_timeout_s=60))
    server = replace(instance_of(THREE[0]), service=service)
    monkeypatch.setattr(
        job_simulation, "instance_of", lambda name: replace(instance_of(name, Ssh(none=True)), service=service)
    )
    planned = {server.name: process_to_data(read_process(SshPool(()), server).process)}
    for moment in itertools.count(4):
        (tmp_path / "restarts").write_text("")
        (tmp_path / "queries").write_text("0\n")
        world, journal = World(THREE, setting="all"), tmp_path / f"journal{moment}"
        plan = plan_of(world)
        plan = replace(plan, waves=plan.waves[:1], processes=planned)
        unharmed, _ = carry_out(world, plan, journal, dies_at=moment)
        outcome = unharmed or carry_out(world, plan, journal)[0]
        assert outcome is not None
        assert (outcome.exit_code, (tmp_path / "restarts").read_text()) == (ExitCode.OK, "restart\n"), moment
        assert not list(tmp_path.glob("acts/*")), moment
        if unharmed:
            break
    assert moment > 20


def test_a_resume_repeats_a_stop_that_failed_while_the_job_was_dead(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("BDOPS_STATE_DIR", str(tmp_path))
    (running := tmp_path / "running").touch()
    identity = ("sh", "-c", '[ ! -e "$0" ] || echo 1', str(running))
    service = Service(manager="commands", run_on="here", identity=identity, stop=("rm", str(running)), start=("true",))
    monkeypatch.setattr(
        job_simulation, "instance_of", lambda name: replace(instance_of(name, Ssh(none=True)), service=service)
    )
    world = World(THREE, setting="all")
    plan = plan_of(world, "stop")
    step = plan.steps[0]
    with closing(Journal(tmp_path / "journal")) as journal:
        run = job_simulation.run_of(world, plan, journal)
        run.announce(step, "stop")
        earlier = LocalService(step.name, service).record(detached_id(run, step, "stop"))
        earlier.start(("false",))
        earlier.wait(timeout_s=10)
        settle(run, step, "stop")
        perform(run, step, "stop", restart=False)
    assert not running.exists()
