"""What checks mean and what to do about them: Markdown in the components' folders, read when a text is shown.

`checks.md` of a component has a section for each of its checks, under its code. `bdops/components/checks.md` has the
sections that several components share, under the code without the component's name. In a text, `{name}` stands for one
of the check's `words`, for the component's name (`{component}`), or for the section `name`.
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
    """The checks, each with the way to its text. Nothing is read yet."""
    return tuple(replace(check, text=partial(check_text, check.code, check.words)) for check in checks)


def check_text(code: str, words: Mapping[str, object]) -> CheckText:
    """The text of one check, with its words filled in. KeyError: there is no such section or word."""
    prefix, _, shared = code.partition("_")
    component = prefix.lower()
    sections = read_sections(component)
    known = {**sections, "component": component, **words}
    text = re.sub(r"\{(\w+)\}", lambda name: str(known[name[1]]), sections.get(code) or sections[shared])
    meaning, _, remedy = text.partition(REMEDY)
    return CheckText(meaning, remedy)


@cache
def read_sections(component: str) -> Mapping[str, str]:
    """The sections of a component's texts and the shared ones, by their headings."""
    sections = {}
    for package in ("bdops.checks", f"bdops.components.{component}"):
        page = (get_data(package, "data/checks.md") or b"").decode()
        for section in f"\n{page}".split("\n## ")[1:]:
            heading, _, text = section.partition("\n")
            sections[heading] = text.strip()
    return sections
