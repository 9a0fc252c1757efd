"""Every declared dependency is imported, and every imported library is declared."""

from __future__ import annotations

import re
import sys
import tomllib
from importlib.metadata import packages_distributions
from pathlib import Path

from tests.support.imports import source_imports

PROJECT = tomllib.loads((Path(__file__).parents[2] / "pyproject.toml").read_text())["project"]


def normal(name: str) -> str:
    return re.sub(r"[-_.]+", "-", re.split(r"[\s<>=!~;\[]", name, maxsplit=1)[0]).lower()


def test_every_library_that_is_imported_is_declared_and_every_declared_one_is_imported() -> None:
    declared = {normal(d) for d in PROJECT["dependencies"]}
    optional = {normal(d) for name, extra in PROJECT["optional-dependencies"].items() if name != "dev" for d in extra}
    distributions = packages_distributions()
    used = set()
    for top in {item.imported.split(".")[0] for item in source_imports()} - {"bdops", *sys.stdlib_module_names}:
        used |= {normal(d) for d in distributions.get(top, [top])}
    generated = {"protobuf"}  # imported by the generated code
    assert used - optional <= declared
    assert declared <= used | generated
