"""Successive decommissions and maintenance periods on real hosts files."""

from __future__ import annotations

import json
import subprocess
import time
from collections.abc import Collection, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.components.hdfs.operations.decommission.hosts_files import HostsFile, HostsFiles
from bdops.components.hdfs.operations.decommission.steps import DecommissionArgs, Decommissioner
from bdops.core.plan import Step
from bdops.core.step_arguments import as_json
from bdops.plugin.driver import Override
from bdops.transport.ssh.results import Completed
from tests.support.hdfs.states import state_of

HERE = "10.0.4.1:9866"


class Local:
    """An SSH pool that runs a host's commands locally."""

    def run(self, host: object, argv: Sequence[str], *, stdin: bytes = b"", timeout_s: float) -> Completed:
        done = subprocess.run(argv, input=stdin, capture_output=True, timeout=timeout_s, check=False)
        return Completed(
            exit_status=done.returncode,
            stdout=done.stdout.decode(),
            stderr=done.stderr.decode(),
            truncated=False,
            sent_at=0,
            answered_at=None,
            stdout_bytes=done.stdout,
        )


@dataclass(frozen=True, slots=True)
class Files(HostsFiles):
    """The hosts files of NameNodes that are not running, and so are not refreshed."""

    there: tuple[HostsFile, ...] = ()

    def locate(self, *, for_maintenance: bool = False) -> tuple[HostsFile, ...]:
        return self.there

    def refresh(self, datanodes: Collection[str], *, out: bool) -> None: ...


@dataclass
class Ledger:
    """An action context that keeps the recorded overrides."""

    loans: dict[tuple[str, str], Override] = field(default_factory=dict)

    def override(self, object: str, key: str) -> Override | None:
        return self.loans.get((object, key))

    def record_override(self, object: str, key: str, *, previous: str | None, value: str | None) -> None:
        self.loans[object, key] = Override(component="hdfs", object=object, key=key, previous=previous, value=value)


def taken_out(file: Path, state: Any, for_s: float | None) -> Ledger:
    """Begin to remove the fourth DataNode from service, and stop before HDFS has released it."""
    namenode: Any = SimpleNamespace(name="nn", service=None, host=SimpleNamespace(name="node1"))
    files = Files(Local(), [namenode], (HostsFile(namenode=namenode, path=str(file), combined=True),))  # type: ignore[arg-type]
    ledger = Ledger()

    def killed() -> Any:
        raise InterruptedError

    action = "decommission" if for_s is None else "maintenance"
    args = as_json(DecommissionArgs(datanodes=(HERE,), for_s=for_s))
    step = Step(id="1", component="hdfs", name="x", acts=(action,), args=args)
    with pytest.raises(InterruptedError):
        Decommissioner(files, lambda: state, killed, list).action(action).perform(step, ledger)  # type: ignore[arg-type]
    return ledger


@pytest.mark.parametrize("for_s", [None, 60.0])
def test_expired_maintenance_does_not_block_a_decommission(tmp_path: Path, for_s: float | None) -> None:
    """The expired entry stays in the file, so the next job must write and record its own."""
    file = tmp_path / "hosts.json"
    over = {"hostName": "10.0.4.1", "port": 9866, "adminState": "IN_MAINTENANCE"}
    file.write_text(json.dumps([{**over, "maintenanceExpireTimeInMS": int(1000 * time.time()) - 1}]))
    ledger = taken_out(file, state_of({}, tmp_path), for_s)
    (entry,) = json.loads(file.read_text())
    assert entry["adminState"] == ("DECOMMISSIONED" if for_s is None else "IN_MAINTENANCE")
    assert entry.get("maintenanceExpireTimeInMS", 2**60) > 1000 * time.time()
    assert [json.loads(override.value or "") for override in ledger.loans.values()] == [{"nn": [str(file), [HERE]]}]
