"""Renders an HTML template. Every value passes through one function that redacts and escapes it."""

from __future__ import annotations

from datetime import UTC, datetime
from functools import lru_cache
from typing import Any

from jinja2 import Environment, PackageLoader, StrictUndefined

from bdops.core.sanitize import sanitize
from bdops.core.units import format_duration, format_list, plural
from bdops.render.cells import format_cell
from bdops.render.html.charts import heading, table_charts

MAX_TEXT = 2000
"""The number of characters after which a value is truncated."""


def page(template: str, **values: Any) -> str:
    """Render the template `check`, `plan` or `report`."""

    @lru_cache(maxsize=4096)
    def cleaned_text(text: str) -> str:
        text = sanitize(text, lines=True)
        return text if len(text) <= MAX_TEXT else f"{text[:MAX_TEXT]}... ({len(text)} characters)"

    def cleaned(value: Any) -> Any:
        # A macro's output is already escaped.
        return value if hasattr(value, "__html__") or isinstance(value, int | float) else cleaned_text(str(value))

    environment = Environment(
        loader=PackageLoader("bdops.render.html"),
        autoescape=True,
        finalize=cleaned,
        undefined=StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
    )
    environment.filters |= {
        "cell": format_cell,
        "charts": table_charts,
        "cleaned": cleaned,
        "duration": format_duration,
        "heading": heading,
        "listed": format_list,
        "moment": _moment,
        "plural": plural,
        "sentence": lambda text: text[:1].upper() + text[1:],
    }
    return environment.get_template(f"{template}.html").render(values)


def _moment(at: datetime | str) -> str:
    """Format a time in UTC, because the page may be read in another time zone."""
    time = datetime.fromisoformat(at) if isinstance(at, str) else at
    return f"{time.astimezone(UTC):%Y-%m-%d %H:%M:%S} UTC"
