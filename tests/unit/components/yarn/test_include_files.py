"""A drain or failover must not shut down a node that the include file lacks."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.components.yarn import facts, gates
from bdops.components.yarn.operations import drain, restart
from bdops.components.yarn.operations.exclude_files import with_host_files
from bdops.components.yarn.state import IncludeFile, YarnState
from bdops.core.gate import Permission, evaluate
from bdops.core.plan import Step
from bdops.errors import OperationFailed
from bdops.transport.ssh.pool import SshPool
from tests.support.answers import deployment_of
from tests.support.sshd import running_sshd
from tests.support.yarn.builders import HEALTHY, changed, nm, rm, with_setting


def including(*names: str, manager: int = 2, error: str | None = None, state: YarnState = HEALTHY) -> YarnState:
    state = with_setting(state, "managers", manager, facts.INCLUDE_PATH, "/etc/hadoop/include")
    return replace(state, included=(IncludeFile(instance=rm(manager), names=names, error=error),))


ALL = tuple(f"node{n}.lab.test" for n in (1, 2, 3, 4))


@pytest.mark.parametrize(
    ("names", "is_refused"),
    [
        ((), False),
        (ALL, False),
        (ALL[1:], True),
        (ALL[:3], False),
        (("127.233.1.1", *ALL[1:]), False),
        (("node1", *ALL[1:]), True),
        (("NODE1.lab.test", *ALL[1:]), True),
    ],
    ids=["empty", "whole", "one lacks", "the drained one lacks", "by address", "by a short name", "in capitals"],
)
def test_a_drain_shuts_down_no_node_that_the_include_file_lacks(names: tuple[str, ...], is_refused: bool) -> None:
    reasons = gates.drain_reasons(including(*names), [nm(4)])
    assert [r.rule for r in reasons] == [gates.EXCLUDE_DIFFERS] * is_refused
    assert (drain.force_obstacle(including(*names), [nm(4)]) is not None) is is_refused


def test_an_include_file_that_cannot_be_read_is_not_an_empty_one() -> None:
    for state in (including(error="no login"), replace(including(), included=None)):
        assert evaluate(gates.stop_facts(state), [rm(2)]).verdict is Permission.UNKNOWN
        assert gates.drain_reasons(state, [nm(4)])
        assert drain.force_obstacle(state, [nm(4)])


DEPLOYMENT = deployment_of("yarn", {"roles": {"resourcemanager": {"hosts": ["node1"]}}})


@pytest.mark.parametrize(
    ("state", "actions", "message"),
    [
        (including(*ALL[1:]), (restart.DRAIN,), "node1.lab.test, which would be shut down"),
        (including(*ALL[:3]), (restart.DRAIN, restart.UNDRAIN), "not be readmitted"),
        (
            including(*ALL[:3], state=changed(HEALTHY, "nodes", 4, state="DECOMMISSIONED")),
            (restart.UNDRAIN,),
            "stay excluded",
        ),
    ],
)
def test_an_action_fails_before_it_changes_a_file(state: YarnState, actions: tuple[str, ...], message: str) -> None:
    step = Step(id="1", component="yarn", name="node4", acts=actions, args={"nodes": [nm(4)]})
    no_pool: Any = None
    context: Any = SimpleNamespace(accepts=lambda rule: False, has_override=lambda object, key: False, attempt=1)
    with pytest.raises(OperationFailed, match=message):
        getattr(drain.Drainer(no_pool, DEPLOYMENT, lambda: state), actions[0])(step, context)


def test_the_include_file_is_read_from_the_host(tmp_path: Path, eventually: Callable[..., object]) -> None:
    (file := tmp_path / "include").write_text("Node1 node2 # node3\n\n#node4\n")
    manager = replace((HEALTHY.managers or ())[0], settings={facts.INCLUDE_PATH: str(file)})
    (folder := tmp_path / "sshd").mkdir()
    with running_sshd(folder, "127.77.34.2", eventually) as host, SshPool([host]) as pool:
        instance = replace(DEPLOYMENT.instances[0], host=host)
        state = replace(HEALTHY, managers=(replace(manager, instance=instance.name),))
        inspected = with_host_files(pool, replace(DEPLOYMENT, instances=(instance,)), state, timeout_s=60)
    assert (inspected.included, inspected.excluded) == (
        (IncludeFile(instance=instance.name, names=("Node1", "node2")),),
        (),
    )
