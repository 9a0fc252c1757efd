"""Runs the real bdops, as a user, cron or a monitoring system would."""

from __future__ import annotations

import json
import os
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryFile
from typing import IO, Any

from tests.support import warm


@dataclass(frozen=True)
class Ran:
    returncode: int
    stdout: str
    stderr: str

    @property
    def json(self) -> dict[str, Any]:
        return json.loads(self.stdout)


def environment(home: Path) -> dict[str, str]:
    """Return the environment of a user who has only a home directory."""
    clean = {k: v for k, v in os.environ.items() if not k.startswith(("BDOPS_", "XDG_"))}
    return {**clean, "HOME": str(home), "BDOPS_STATE_DIR": str(home / "state")}


def bdops(*argv: str, home: Path, timeout_s: float = 60, **env: str) -> Ran:
    """Run bdops with its own home directory, isolated from any config file, lab or inventory."""
    return ran(*argv, env={**environment(home), **env}, timeout_s=timeout_s)


def ran(*argv: str, env: Mapping[str, str], timeout_s: float, module: str = "bdops.__main__") -> Ran:
    """Run bdops, or the `main` of another module, with just this environment."""
    with TemporaryFile() as out, TemporaryFile() as err:
        code = warm.run(argv, env, out, err, timeout_s, module)
        stdout, stderr = (_text(file) for file in (out, err))
    assert "Traceback" not in stderr, stderr
    return Ran(code, stdout, stderr)


def _text(file: IO[bytes]) -> str:
    file.seek(0)
    return file.read().decode()


INVENTORY = """\
version: 1
clusters:
  prod:
    hosts:
      node1: {address: 127.0.0.1}
    components:
      zk: {hosts: node1, client_port: 1, admin_port: 2}
"""
