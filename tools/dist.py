"""Builds what is handed out into dist/, and tries each piece in an empty environment: `make dist`.

The one-file program holds compiled libraries: it runs on this kind of machine and this minor version of Python.
"""

from __future__ import annotations

import platform
import shutil
import subprocess
import sys
import venv
from pathlib import Path
from tempfile import TemporaryDirectory

from bdops import __version__

ROOT = Path(__file__).parent.parent
DIST = ROOT / "dist"
MAX_INSTALL_MIB = 275
"""Of a plain install, without bytecode. The planner's libraries are three quarters of it."""
PYTHON = "{}.{}".format(*sys.version_info[:2])
PLAN = ("kafka", "rebalance", "--balance", "count", "--state")


def main() -> None:
    shutil.rmtree(DIST, ignore_errors=True)
    run(sys.executable, "-m", "build", "--outdir", DIST, ROOT)
    run(sys.executable, "-m", "twine", "check", "--strict", *DIST.iterdir())
    (wheel,) = DIST.glob("*.whl")
    with TemporaryDirectory() as folder:
        home = Path(folder)
        try_wheel(wheel, home)
        venv.create(home / "empty", symlinks=True)
        program = DIST / f"bdops-{__version__}-py{PYTHON}-{sys.platform}-{platform.machine()}.pyz"
        starter = f"/usr/bin/env python{PYTHON}"
        wanted = ("--constraint", ROOT / "constraints.txt", f"{wheel}[watch]")
        run(sys.executable, "-m", "shiv", "-c", "bdops", "-p", starter, "-o", program, "--no-compile", *wanted)
        try_program(program, home, path=home / "empty/bin")
    for file in sorted(DIST.iterdir()):
        print(f"{file.stat().st_size / 2**20:6.1f} MiB  dist/{file.name}")


def try_wheel(wheel: Path, home: Path) -> None:
    """Install the wheel with nothing else, weigh that, and use it."""
    place = home / "installed"
    venv.create(place, symlinks=True)
    run(sys.executable, "-m", "pip", "--python", place / "bin/python", "install", "--no-compile", wheel)
    mib = sum(file.lstat().st_size for file in (place / "lib").rglob("*") if file.is_file()) / 2**20
    print(f"a plain install has {mib:.1f} MiB")
    require(mib <= MAX_INSTALL_MIB, f"that is more than {MAX_INSTALL_MIB} MiB: make the new library an extra")
    require((place / "share/man/man1/bdops.1").exists(), "the wheel has no manual page")
    try_program(place / "bin/bdops", home, path=place / "bin")


def try_program(program: Path, home: Path, *, path: Path) -> None:
    """Run a bdops that has no sources beside it, no index, and only the Python in `path`."""
    env = {"HOME": str(home), "PATH": str(path)}

    def run_bdops(*argv: str | Path, expect: str) -> str:
        done = subprocess.run([program, *argv], env=env, cwd=home, capture_output=True, text=True)
        require(expect in done.stdout + done.stderr, f"{program.name} {argv}:\n{done.stdout}{done.stderr}")
        return done.stdout

    run_bdops("--version", expect=f"bdops {__version__}")
    run_bdops("docs", "recipes", expect="# Recipes")
    run_bdops("docs", "monitoring/prometheus-rules.yaml", expect="alert:")
    run_bdops("run", "nightly", "--help", expect="nightly")
    (home / "inventory.yaml").write_text(run_bdops("docs", "inventory/three-hosts.yaml", expect="clusters:"))
    run_bdops("-i", "inventory.yaml", "inventory", "validate", "-o", "json", expect='"ok"')
    state = ROOT / "tests/unit/components/kafka/data/skewed.json"
    run_bdops("kafka", "check", "--state", state, expect="checks")
    run_bdops(*PLAN, state, "-o", "json", expect='"moved_replicas"')


def run(*argv: str | Path) -> None:
    done = subprocess.run(argv, capture_output=True, text=True)
    require(done.returncode == 0, f"{' '.join(map(str, argv))}:\n{done.stdout}{done.stderr}")


def require(holds: bool, otherwise: str) -> None:
    if not holds:
        sys.exit(f"dist: {otherwise}")


if __name__ == "__main__":
    main()
