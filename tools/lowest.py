"""Tries the lower bounds of pyproject.toml: installs exactly those versions, and runs tests that use each library."""

from __future__ import annotations

import re
import subprocess
import sys
import tomllib
import venv
from pathlib import Path
from tempfile import TemporaryDirectory

ROOT = Path(__file__).parent.parent
TEST_TOOLS = ("pytest", "pytest-timeout", "pytest-xdist", "hypothesis")
TESTS = (
    "tests/contract/test_libraries.py",
    "tests/unit/transport/test_known_hosts.py",
    "tests/unit/inventory/test_yaml_source.py",
    "tests/unit/transport/test_http.py",
    "tests/unit/transport/test_tls.py",
    "tests/unit/render/test_monitoring_formats.py",
)


def lowest_versions() -> list[str]:
    """`name==lower bound` for each library of a full install."""
    project = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
    extras = [wanted for name, wanted in project["optional-dependencies"].items() if name not in ("all", "dev")]
    requirements = [requirement for wanted in (project["dependencies"], *extras) for requirement in wanted]
    return [re.sub(r">=([^,]+).*", r"==\1", requirement) for requirement in requirements]


def pinned_test_tools() -> list[str]:
    return [line for line in (ROOT / "constraints.txt").read_text().split("\n") if line.split("==")[0] in TEST_TOOLS]


def main() -> int:
    with TemporaryDirectory() as folder:
        venv.create(folder, symlinks=True)
        python = Path(folder) / "bin/python"
        pip = (sys.executable, "-m", "pip", "--python", python, "install", "--quiet", "--no-compile")
        code = subprocess.run([*pip, *lowest_versions(), *pinned_test_tools()]).returncode
        pytest = (python, "-m", "pytest", "-q", "-n", "2", "-p", "no:cacheprovider", *TESTS)
        return code or subprocess.run(pytest, cwd=ROOT).returncode


if __name__ == "__main__":
    sys.exit(main())
