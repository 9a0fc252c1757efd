"""The pages of checks, in Markdown. They are read only when they are shown.

A component's `data/checks.md` has a section for each check code. This package's `data/checks.md` has the shared
sections, under the code without the component's name. The placeholder `{name}` stands for one of the check's `words`,
for the component's name (`{component}`), or for the section `name`.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import replace
from functools import cache, partial
from pkgutil import get_data
from typing import Any

from bdops.checks.model import Check, CheckText

REMEDY = "\n\nWhat to do: "


def with_texts(checks: Iterable[Check[Any]]) -> tuple[Check[Any], ...]:
    """Return the checks with a loader for their pages."""
    return tuple(replace(check, text=partial(check_text, check.code, check.words)) for check in checks)


def check_text(code: str, words: Mapping[str, object]) -> CheckText:
    """Return a check's page. Raises KeyError for a missing section or placeholder."""
    prefix, _, shared = code.partition("_")
    component = prefix.lower()
    sections = read_sections(component)
    known = {**sections, "component": component, **words}
    text = re.sub(r"\{(\w+)\}", lambda name: str(known[name[1]]), sections.get(code) or sections[shared])
    meaning, _, remedy = text.partition(REMEDY)
    return CheckText(meaning, remedy)


@cache
def read_sections(component: str) -> Mapping[str, str]:
    """Return the shared sections and a component's own, by heading."""
    sections = {}
    for package in ("bdops.checks", f"bdops.components.{component}"):
        page = (get_data(package, "data/checks.md") or b"").decode()
        for section in f"\n{page}".split("\n## ")[1:]:
            heading, _, text = section.partition("\n")
            sections[heading] = text.strip()
    return sections
