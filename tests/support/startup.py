"""Reports which modules a bdops process imports."""

from __future__ import annotations

import json
import os
import subprocess
import sys

HEAVY = {
    "rich", "paramiko", "kafka", "kazoo", "elasticsearch", "elastic_transport", "pydantic", "yaml", "httpx",
    "google", "ClusterShell", "platformdirs", "prometheus_client", "filelock", "tenacity", "asyncio", "http", "email",
    "numpy", "orjson", "ortools", "highspy", "urllib3", "jinja2",
}  # fmt: skip


BASE_MODULES = {
    "bdops", "bdops.__main__", "bdops.cli", "bdops.cli.application", "bdops.cli.options", "bdops.cli.session",
    "bdops.commands", "bdops.commands.root", "bdops.core", "bdops.core.units", "bdops.errors", "bdops.registry",
    "bdops.cli.help", "bdops.render", "bdops.render.errors", "bdops.core.shell",
}  # fmt: skip


RUN = """
import json, sys
import os
from bdops.__main__ import main, run
try:
    main() if "_BDOPS_COMPLETE" in os.environ else run(sys.argv[1:])
except SystemExit:
    pass
print("\\nLOADED " + json.dumps(sorted(sys.modules)))
"""


def loaded(*argv: str, **env: str) -> set[str]:
    done = subprocess.run(
        [sys.executable, "-c", RUN, *argv], capture_output=True, text=True, env={**os.environ, **env}, timeout=60
    )
    assert "LOADED " in done.stdout, done.stderr
    return set(json.loads(done.stdout.rsplit("LOADED ", 1)[1]))


def bdops_modules(modules: set[str]) -> set[str]:
    return {m for m in modules if m.split(".")[0] == "bdops"}


def heavy(modules: set[str]) -> set[str]:
    return {m.split(".")[0] for m in modules} & HEAVY
