"""Labs that tests start for themselves, and take down with all that is in them."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

import pytest

from bdops.lab import kdc
from bdops.lab.lab import Lab
from bdops.lab.processes import lab_processes
from bdops.storage.directories import cache_dir
from tests.support import requirements
from tests.support.cli import Ran
from tests.support.cli import bdops as run_bdops

UP_TIMEOUT_S = 2400
"""The first run on a machine fetches all servers from Maven Central."""


@contextmanager
def own_lab(name: str, up: Sequence[str], load: Sequence[str], *, home: Path, state_dir: Path) -> Iterator[Lab]:
    """`bdops lab up` and `lab load` with these words, and at the end `lab down --destroy`.

    Fails, and with it every test that wants it, when it does not come up, or leaves a process.
    """
    if "--kerberos" in up:
        requirements.realm()
    env = {"BDOPS_STATE_DIR": str(state_dir), "BDOPS_CACHE_DIR": str(cache_dir())}

    def bdops(*argv: str) -> Ran:
        return run_bdops("lab", *argv, "--name", name, home=home, timeout_s=UP_TIMEOUT_S, **env)

    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("BDOPS_STATE_DIR", str(state_dir))
        try:
            for argv in (("up", *up), ("load", *load)):
                done = bdops(*argv)
                if done.returncode != 0:
                    pytest.fail(f"`bdops lab {' '.join(argv)}` failed:\n{done.stdout}\n{done.stderr}", pytrace=False)
            yield Lab.open(name)
        finally:
            down = bdops("down", "--destroy")
            left = lab_processes(state_dir / "labs" / name)
            assert down.returncode == 0, f"{down.stdout}\n{down.stderr}"
            assert not left, f"`bdops lab down` left processes: {left}"


def of_lab(lab: Lab) -> dict[str, str]:
    """The environment that gives bdops a lab's inventory, state and jars."""
    return {
        "BDOPS_STATE_DIR": str(lab.folder.parent.parent),
        "BDOPS_CACHE_DIR": str(lab.cache),
        "BDOPS_INVENTORY": str(lab.inventory),
    }


def against(lab: Lab, *argv: str, home: Path, timeout_s: float = 180, **more: str) -> Ran:
    """A command of bdops with a lab's inventory, state and jars."""
    return run_bdops(*argv, home=home, timeout_s=timeout_s, **{**of_lab(lab), **more})


def kinit(lab: Lab, cache: str, *, lifetime_s: int) -> None:
    """A ticket of the lab's operator in a cache, as a person has one."""
    subprocess.run(
        ["kinit", "-k", "-t", kdc.keytab(lab, kdc.OPERATOR), "-l", f"{lifetime_s}s", "-c", cache, kdc.OPERATOR],
        env={"KRB5_CONFIG": str(kdc.config_file(lab)), "PATH": os.environ["PATH"]},
        check=True,
    )
