"""Parses the imports of source files."""

from __future__ import annotations

import ast
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from pathlib import Path

import bdops

SOURCE = Path(bdops.__file__).parent


MODULES = {
    ".".join(("bdops", *path.relative_to(SOURCE).with_suffix("").parts)).removesuffix(".__init__"): path
    for path in sorted(SOURCE.rglob("*.py"))
    if not path.name.endswith("_pb2.py")
}


@dataclass(frozen=True)
class Import:
    importer: str
    imported: str
    line: int
    for_types_only: bool

    def __str__(self) -> str:
        return f"{self.importer}:{self.line} imports {self.imported}"


def parse_imports(module: str, path: Path) -> Iterator[Import]:
    """Yield a file's imports, including those inside functions."""
    statements = [(node, False) for node in ast.parse(path.read_text()).body]
    while statements:
        node, for_types_only = statements.pop()
        if isinstance(node, ast.Import):
            yield from (Import(module, alias.name, node.lineno, for_types_only) for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            assert node.module, f"{path}:{node.lineno} has a relative import"
            assert node.level == 0, f"{path}:{node.lineno} has a relative import"
            names = (f"{node.module}.{alias.name}" for alias in node.names)
            for name in {name if name in MODULES or module.startswith("tests") else node.module for name in names}:
                yield Import(module, name, node.lineno, for_types_only)
        else:
            guarded = isinstance(node, ast.If) and getattr(node.test, "id", None) == "TYPE_CHECKING"
            for block in ("body", "orelse", "finalbody", "handlers", "cases"):
                statements += [(child, for_types_only or guarded) for child in getattr(node, block, ())]


@cache
def source_imports() -> list[Import]:
    return [item for module, path in MODULES.items() for item in parse_imports(module, path)]
