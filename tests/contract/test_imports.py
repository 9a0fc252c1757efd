"""Imports point down the list of layers, every component has the same shape, and each library has one home."""

from __future__ import annotations

import re
import sys
from graphlib import TopologicalSorter
from pathlib import Path

import pytest

from bdops.registry import COMPONENTS
from tests.support.imports import MODULES, SOURCE, Import, parse_imports, source_imports

TESTS = Path(__file__).parents[1]

LAYERS = (
    "__main__", "commands", "components", "cli", "upgrades", "snapshots", "server_settings", "playbooks", "lab",
    "jobs", "collect", "inventory", "transport", "render", "plugin", "history", "diagnosis", "logs", "checks",
    "placement", "user_files", "storage", "registry", "core", "errors", "__init__",
)  # fmt: skip
"""A module may import from its own layer and from later ones. `registry` imports upward only by name or lazily."""

COMPONENT_PARTS = {
    "__init__", "component", "settings", "state", "client", "collect", "facts", "checks", "gates", "operations",
    "snapshots", "views", "commands", "lab", "log_lines", "proto", "advisor",
}  # fmt: skip

LIBRARY_HOMES = {
    "apprise": ("render/notification.py",),
    "elasticsearch": ("components/es/client",),
    "google": ("transport/hadoop", "components/hdfs", "components/yarn/proto"),
    "http": ("transport", "lab/supervision.py"),
    "impala": ("components/hive/client",),
    "javaproperties": ("transport/java_properties.py",),
    "jinja2": ("playbooks/templates.py", "render/html/page.py"),
    "kafka": ("components/kafka",),
    "kazoo": ("transport/zookeeper", "components/zk", "components/flink/collect", "components/hive/client"),
    "paramiko": ("transport/ssh",),
    "prometheus_client": ("render/prometheus.py",),
    "pymysql": ("transport/mysql.py", "components/doris/client", "components/hive/client/mysql.py"),
    "rich": ("render",),
    "selectolax": ("components/hive/client",),
    "textual": ("render/screen.py",),
    "thrift": ("components/hive/client",),
    "thriftpy2": ("components/hive/client",),
    "typer": ("__main__.py", "cli", "commands", *(f"components/{name}/commands" for name in (*COMPONENTS, "host"))),
    "urllib.request": ("transport",),
    "urllib3": ("transport", "components/es/client"),
}


def internal_imports() -> list[Import]:
    return [item for item in source_imports() if item.imported in MODULES]


def layer(module: str) -> str:
    return (*module.split("."), "__init__")[1]


def component_of(module: str) -> str | None:
    return (*module.split("."), None)[2] if layer(module) == "components" else None


def test_every_package_is_a_known_layer() -> None:
    assert {layer(module) for module in MODULES} == set(LAYERS)


def test_imports_point_down_the_layers() -> None:
    upward = [
        str(item)
        for item in internal_imports()
        if LAYERS.index(layer(item.imported)) < LAYERS.index(layer(item.importer)) and item.importer != "bdops.registry"
    ]
    assert not upward, "\n".join(upward)


def test_only_a_components_commands_use_the_command_line_layer() -> None:
    misplaced = [
        str(item)
        for item in internal_imports()
        if (name := component_of(item.importer))
        and layer(item.imported) in ("cli", "render")
        and not item.importer.startswith(f"bdops.components.{name}.commands")
    ]
    assert not misplaced, "\n".join(misplaced)


def test_there_are_no_import_cycles() -> None:
    graph: dict[str, set[str]] = {}
    for item in internal_imports():
        if not item.for_types_only:
            graph.setdefault(item.importer, set()).add(item.imported)
    TopologicalSorter(graph).prepare()


def test_a_component_is_imported_only_by_itself() -> None:
    foreign = [
        str(item)
        for item in source_imports()
        if item.imported.startswith("bdops.components.") and component_of(item.imported) != component_of(item.importer)
    ]
    assert not foreign, "\n".join(foreign)


@pytest.mark.parametrize("name", [*COMPONENTS, "host"])
def test_a_component_has_only_the_standard_parts(name: str) -> None:
    parts = {(*module.split("."), "__init__")[3] for module in MODULES if component_of(module) == name}
    assert parts - COMPONENT_PARTS == set()


def test_each_client_library_has_one_home() -> None:
    misplaced = []
    for item in source_imports():
        homes = LIBRARY_HOMES.get(item.imported) or LIBRARY_HOMES.get(item.imported.split(".")[0])
        if homes and not MODULES[item.importer].relative_to(SOURCE).as_posix().startswith(homes):
            misplaced.append(str(item))
    assert not misplaced, "\n".join(misplaced)


def test_core_uses_only_the_standard_library() -> None:
    allowed = {"bdops", *sys.stdlib_module_names}
    external = [
        str(item)
        for item in source_imports()
        if layer(item.importer) == "core"
        and item.imported.split(".")[0] not in allowed
        and (item.importer, item.imported) != ("bdops.core.step_arguments", "pydantic")
    ]
    assert not external, "\n".join(external)


def test_no_test_imports_another_test_module() -> None:
    shared = [
        str(item)
        for path in sorted(TESTS.rglob("*.py"))
        for item in parse_imports(path.relative_to(TESTS.parent).as_posix(), path)
        if re.match(r"tests\.(?!support\.)(.*\.)?test_", item.imported)
    ]
    assert not shared, "\n".join(shared)


def test_the_placement_solver_names_no_system() -> None:
    """Only the docstring of `bdops/placement/__init__.py` maps the solver's terms to those of the systems."""
    system_term = re.compile(
        r"kafka|broker|(?<!arg)partition|replica|topic|(?<!backt)rack|log.?dir|min\.insync", re.IGNORECASE
    )
    for path in (*(SOURCE / "placement").glob("*.py"), *(TESTS / "unit/placement").glob("*.py")):
        if path != SOURCE / "placement/__init__.py":
            for number, line in enumerate(path.read_text().splitlines(), 1):
                assert not system_term.search(line), f"{path}:{number}: {line.strip()}"
