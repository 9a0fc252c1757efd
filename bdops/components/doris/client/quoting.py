"""Names and strings in Doris statements. Any client can choose a table's name or a load's label."""

from __future__ import annotations

import re


def quoted(*names: str) -> str:
    """Return a name for a statement that bdops runs: `shop`.`orders`."""
    return ".".join("`" + name.replace("`", "``") + "`" for name in names)


def identifier(dotted: str) -> str:
    """Return `database` or `database.name` for a suggested statement, with quotes only where they are needed."""
    names = dotted.split(".", 1)
    return ".".join(name if re.fullmatch(r"[A-Za-z_]\w*", name, re.ASCII) else quoted(name) for name in names)


def backend_literal(address: str) -> str:
    """Return a BE's address as the statements of the manual write it."""
    return literal(address, '"')


def literal(text: str, quote: str = "'") -> str:
    """Return a string constant."""
    return quote + text.replace("\\", "\\\\").replace(quote, "\\" + quote) + quote
