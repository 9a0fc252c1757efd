"""`logs.yaml` of each system has the messages that bdops knows: no entry stands in the way of another."""

from __future__ import annotations

import re
import time
from pathlib import Path

import pytest
import yaml

import bdops.components
from bdops.logs.loader import load_rules
from bdops.registry import component
from tests.support.command_tree import complaint

PAGES = sorted(Path(bdops.components.__path__[0]).glob("*/logs.yaml"))
VARIABLES = ("_PROPERTIES", "_HEAPSIZE", "_OPTS", "_HOME", "_TMPDIR", "_USER", "_FILE", "_ROLES", "_HOST", "_CONF_DIR")
"""How variables of the environment end that have the name of a system in front, as the codes of checks do."""


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.parent.name)
def test_every_entry_is_told_for_something_of_its_own(page: Path) -> None:
    for troubles in load_rules(page.parent.name).values():
        told = [(trouble.contains, re.compile(trouble.pattern), trouble.min_count) for trouble in troubles]
        assert len(told) == len(set(told))


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.parent.name)
def test_a_page_is_read_where_yaml_has_no_library_in_c(page: Path) -> None:
    """That reader refuses a `?` in a list in brackets, which the other takes."""
    assert yaml.load(page.read_text(), Loader=yaml.SafeLoader)


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.parent.name)
def test_no_list_is_there_twice(page: Path) -> None:
    """YAML would keep the second alone, and `families.yaml` is the end of the same page."""
    text = "".join(one.read_text() for one in (page, page.with_name("families.yaml")) if one.exists())
    names = re.findall(r"^(\w+):", text, re.MULTILINE)
    assert len(names) == len(set(names))


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.parent.name)
def test_every_word_is_used(page: Path) -> None:
    text = "".join(one.read_text() for one in (page, page.with_name("families.yaml")) if one.exists())
    words = re.findall(r"^  ([A-Z_]+): ", text.partition("\nends:")[0], re.MULTILINE)
    assert [word for word in words if f"{{{word}}}" not in text] == []


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.parent.name)
def test_an_advice_names_checks_and_commands_that_there_are(page: Path) -> None:
    name = page.parent.name
    codes = {check.code for check in component(name).checks}
    troubles = [trouble for found in load_rules(name).values() for trouble in found]
    advice = " ".join(trouble.full_advice for trouble in troubles)
    named = re.findall(rf"\b{name.upper()}_[A-Z_]+", advice)
    assert [code for code in named if code not in codes and not code.endswith(VARIABLES)] == []
    assert [found for line in re.findall("`(bdops [^`]*)`", advice) if (found := complaint(line))] == []


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.parent.name)
def test_no_pattern_is_slow_in_a_long_line_that_is_nearly_its_own(page: Path) -> None:
    """One took half a minute for an exception of 4 kB."""
    for trouble in (trouble for found in load_rules(page.parent.name).values() for trouble in found):
        words = " ".join(re.findall(r"[\w/ ]{5,}", trouble.pattern)) or trouble.contains[0]
        began = time.process_time()
        trouble.matching_lines(f"{' '.join(trouble.contains)} {f'{words} ' * (3000 // len(words) + 1)}")
        assert time.process_time() - began < 2, trouble.meaning
