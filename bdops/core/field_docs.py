"""Reads the docstrings of fields from the source, for the schemas and the reference pages.

Only `make generate` and tests use this module.
"""

from __future__ import annotations

import ast
import inspect
import textwrap
from itertools import pairwise


def field_docstrings(kind: type, package: str = "bdops.") -> dict[str, str]:
    """Return the string below each field or member of a class and of its bases in `package`, in their order."""
    docstrings = {}
    for base in reversed(kind.__mro__):
        if not base.__module__.startswith(package):
            continue
        (definition,) = ast.parse(textwrap.dedent(inspect.getsource(base))).body
        assert isinstance(definition, ast.ClassDef)
        for field, text in pairwise(definition.body):
            match field, text:
                case (
                    ast.AnnAssign(target=ast.Name(id=name)) | ast.Assign(targets=[ast.Name(id=name)]),
                    ast.Expr(value=ast.Constant(value=str(docstring))),
                ):
                    docstrings[name] = " ".join(docstring.split())
    return docstrings
