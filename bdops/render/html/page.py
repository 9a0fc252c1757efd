"""A template and its values to the text of a page. One function redacts and escapes every value."""

from __future__ import annotations

from datetime import UTC, datetime
from functools import lru_cache
from typing import Any

from jinja2 import Environment, PackageLoader, StrictUndefined

from bdops.core.sanitize import sanitize
from bdops.core.units import format_duration, format_list, plural
from bdops.render.html.charts import charts_of, heading
from bdops.render.report import format_cell

MAX_TEXT = 2000
"""Characters of one value."""


def page(template: str, **values: Any) -> str:
    """The page of `check`, `plan` or `report`."""

    @lru_cache(maxsize=4096)
    def cleaned_text(text: str) -> str:
        text = sanitize(text, lines=True)
        return text if len(text) <= MAX_TEXT else f"{text[:MAX_TEXT]}... ({len(text)} characters)"

    def cleaned(value: Any) -> Any:
        # What a macro has made is escaped already.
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
        "charts": charts_of,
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
    """In UTC: the page is read in other zones than it was made in."""
    found = datetime.fromisoformat(at) if isinstance(at, str) else at
    return f"{found.astimezone(UTC):%Y-%m-%d %H:%M:%S} UTC"
