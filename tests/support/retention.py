"""What the retention sequences on real systems share. tests/unit/snapshots has the state machine that they sample."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.cli import Ran


@dataclass(frozen=True)
class Snapshots:
    """The snapshot commands of one system, on a destination that only this test uses."""

    lab: Lab
    bdops: Bdops
    component: str
    destination: str

    def run(self, *argv: str, code: int = 0) -> Ran:
        done = self.bdops(self.component, "snapshot", *argv, "--destination", self.destination, "--yes", timeout_s=300)
        assert done.returncode == code, f"{argv}: {done.stdout}{done.stderr}"
        return done

    def create(self, *names: str, options: Sequence[str] = ()) -> None:
        for name in names:
            self.run("create", "--name", name, *options)

    def prune(self) -> None:
        """Prune by a rule that by itself keeps only the newest snapshot."""
        self.run("prune", "--keep", "1y", "--min-good", "1")

    def fail_restore_test(self, name: str) -> None:
        self.run("drill", name, code=1)
        assert job_control.newest_state(self.lab).status == "aborted"
        assert not job_control.drills(self.lab)
