"""Arrows between packages point one way, and each client library has one home."""

from __future__ import annotations

import ast
import re
import sys
from collections.abc import Iterator
from functools import cache
from graphlib import TopologicalSorter
from pathlib import Path

import pytest

import bdops

ROOT = Path(bdops.__file__).parent
SOURCES = sorted(p for p in ROOT.rglob("*.py") if not p.name.endswith("_pb2.py"))

MAY_IMPORT = {
    "errors": set(),
    "files": {"errors"},
    "user_files": {"core", "errors"},
    "folders": {"core", "errors"},
    "registry": {"core"},
    "arguments": {"core", "errors"},
    "drain": {"core", "errors"},
    "sight": {"core", "errors"},
    "core": set(),
    "late_methods": set(),
    "shipped": set(),
    "placement": {"core", "errors"},
    "hosts": {"core", "errors", "files"},
    "net": {"hosts", "core", "errors"},
    "hadoop": {"net", "hosts", "core", "errors"},
    "readings": {"net", "hosts", "core", "errors", "files"},
    "snapshots": {"readings", "registry", "arguments", "core", "errors", "files", "folders"},
    "inventory": {"hosts", "registry", "core", "errors"},
    "playbooks": {"inventory", "arguments", "core", "errors"},
    "jobs": {"hosts", "arguments", "drain", "core", "errors", "files"},
    "render": {"core", "errors"},
    "history": {"core", "errors"},
    "components": {
        "placement", "snapshots", "readings", "net", "hosts", "arguments", "drain", "sight", "core", "errors", "files",
        "hadoop", "folders", "__init__",
    },
    "lab": {"readings", "inventory", "hosts", "core", "errors", "files", "folders", "registry", "__init__"},
    "cli": {
        "jobs", "inventory", "playbooks", "history", "render", "lab", "snapshots", "readings", "hosts", "arguments",
        "drain", "core", "errors", "files", "folders", "registry", "shipped",
    },
    "__main__": {"commands", "cli", "render", "errors", "registry", "late_methods"},
    "__init__": set(),
}  # fmt: skip
"""Of each room, the rooms that it may import from, besides itself. `components` is a component's folder without the
two rooms in it that stand higher: its lab and its commands."""
MAY_IMPORT["components/lab"] = {
    "components", "lab", "snapshots", "readings", "net", "hosts", "core", "errors", "files", "hadoop",
}  # fmt: skip
for reader in ("cli", "components", "inventory", "jobs", "playbooks", "readings", "snapshots"):
    MAY_IMPORT[reader].add("user_files")
MAY_IMPORT["commands"] = MAY_IMPORT["cli"] | {"cli", "__init__"}
MAY_IMPORT["components/commands"] = MAY_IMPORT["cli"] | {"cli", "components", "placement"}

HOME_OF = {
    "paramiko": {"hosts/ssh"},
    "kafka": {"components/kafka"},
    "kazoo": {"net/zookeeper", "components/zk", "components/flink/leader.py", "components/hive/client"},
    "impala": {"components/hive/client"},
    "thrift": {"components/hive/client"},
    "selectolax": {"components/hive/client"},
    "thriftpy2": {"components/hive/client"},
    "pymysql": {"net/mysql.py", "components/doris/sql.py", "components/hive/client/mysql.py"},
    "elasticsearch": {"components/es/calls.py"},
    "google": {"hadoop", "components/hdfs", "components/yarn/proto"},
    "typer": {"cli", "commands", "components/*/commands", "__main__.py"},
    "rich": {"render"},
    "textual": {"render/screen.py"},
    "prometheus_client": {"render/prometheus.py"},
    "apprise": {"render/notification.py"},
    "jinja2": {"playbooks/values.py", "render/html/page.py"},
    "javaproperties": {"hosts/properties.py"},
    "urllib3": {"net", "components/es/client.py", "components/es/refusals.py"},
    "urllib.request": {"net"},
    # supervisord's XML-RPC, by the standard library's client of it.
    "http": {"net", "lab/supervision.py"},
}


@cache
def imports_of(path: Path) -> tuple[tuple[str, int], ...]:
    return tuple(_imports(path))


def _imports(path: Path) -> Iterator[tuple[str, int]]:
    for node in ast.walk(ast.parse(path.read_text())):
        if isinstance(node, ast.Import):
            yield from ((alias.name, node.lineno) for alias in node.names)
        elif isinstance(node, ast.ImportFrom) and node.level == 0 and node.module:
            yield node.module, node.lineno
            if node.module == "bdops":
                yield from ((f"bdops.{alias.name}", node.lineno) for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            raise AssertionError(f"{path}:{node.lineno}: relative imports hide arrows")


def room_of(path: Path) -> str:
    """The package, or of a component its lab and its commands, which stand higher than the rest of its folder."""
    parts = path.relative_to(ROOT).parts
    if parts[0] == "components" and len(parts) > 3 and parts[2] in ("lab", "commands"):
        return f"components/{parts[2]}"
    return parts[0].removesuffix(".py")


FILES = {".".join(("bdops", *p.relative_to(ROOT).with_suffix("").parts)).removesuffix(".__init__"): p for p in SOURCES}


@pytest.mark.parametrize("path", SOURCES, ids=lambda p: str(p.relative_to(ROOT)))
def test_a_module_imports_only_what_its_room_may(path: Path) -> None:
    room = room_of(path)
    for name, line in imports_of(path):
        if name in FILES:
            assert room_of(FILES[name]) in MAY_IMPORT[room] | {room}, f"{path}:{line}: {room} may not import {name}"


def imports_at_run_time(module: str) -> set[str]:
    """The modules of bdops that a module imports, in its functions too, less those for types alone."""
    tree = ast.parse(FILES[module].read_text())
    for node in ast.walk(tree):
        if isinstance(node, ast.If) and ast.unparse(node.test) == "TYPE_CHECKING":
            node.body = [ast.Pass()]
    found = set()
    for node in ast.walk(tree):
        if isinstance(node, ast.ImportFrom) and node.module:
            found |= {full if (full := f"{node.module}.{a.name}") in FILES else node.module for a in node.names}
    return found & set(FILES)


def test_no_imports_run_in_a_circle() -> None:
    TopologicalSorter({module: imports_at_run_time(module) for module in FILES}).prepare()


@pytest.mark.parametrize("path", SOURCES, ids=lambda p: str(p.relative_to(ROOT)))
def test_a_client_library_has_one_home(path: Path) -> None:
    here = path.relative_to(ROOT)
    for name, line in imports_of(path):
        homes = HOME_OF.get(name) or HOME_OF.get(name.split(".")[0])
        if homes:
            found = any(here.as_posix().startswith(home) or here.match(f"{home}/*.py") for home in homes)
            assert found, f"{path}:{line} imports {name}"


def test_core_stands_on_the_standard_library_alone() -> None:
    for path in SOURCES:
        if room_of(path) == "core":
            for name, line in imports_of(path):
                top = name.split(".")[0]
                assert top == "bdops" or top in sys.stdlib_module_names, f"{path}:{line} imports {name}"


def test_only_a_component_itself_knows_its_folder() -> None:
    for path in SOURCES:
        parts = path.relative_to(ROOT).parts
        for name, line in imports_of(path):
            other = name.split(".")
            if other[:2] == ["bdops", "components"] and len(other) > 2:
                assert parts[:2] == ("components", other[2]), f"{path}:{line} imports {name}"


def test_the_planner_of_moves_speaks_of_no_system() -> None:
    """Its words are in the docstring of `bdops/placement/__init__.py`, which alone says what a system calls them."""
    foreign = re.compile(r"kafka|broker|(?<!arg)partition|replica|topic|rack|log.?dir|min\.insync", re.IGNORECASE)
    tests = Path(__file__).parents[1] / "unit" / "placement"
    for path in (*(ROOT / "placement").glob("*.py"), *tests.glob("*.py")):
        if path != ROOT / "placement" / "__init__.py":
            for number, line in enumerate(path.read_text().splitlines(), 1):
                assert not foreign.search(line), f"{path}:{number}: {line.strip()}"
