"""Runs database client programs on this machine."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Mapping, Sequence
from contextlib import ExitStack
from pathlib import Path

from bdops.components.hive.settings import Database
from bdops.core.units import format_duration
from bdops.errors import Unreachable


def inherited_env(*names: str) -> dict[str, str]:
    """Return these variables from our own environment."""
    return {name: os.environ[name] for name in names if name in os.environ}


def run_program(
    database: Database, argv: Sequence[str], env: Mapping[str, str], *, timeout_s: float, given: str | Path
) -> subprocess.CompletedProcess[str]:
    """Run a program with a string or a file as its input. Raises Unreachable on timeout."""
    with ExitStack() as stack:
        try:
            return subprocess.run(
                argv,
                input=given if isinstance(given, str) else None,
                stdin=stack.enter_context(given.open("rb")) if isinstance(given, Path) else None,
                env=env,
                capture_output=True,
                text=True,
                errors="replace",
                timeout=timeout_s,
            )
        except subprocess.TimeoutExpired:
            raise Unreachable(f"no answer within {format_duration(timeout_s)}", where=database.where) from None
