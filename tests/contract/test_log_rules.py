"""The log rule files are well formed, and are loaded only when a log is read."""

from __future__ import annotations

import re
import subprocess
import sys
from collections import Counter
from pathlib import Path

import pytest
import yaml

import bdops
from bdops.logs.loader import read_shared_file, read_system_file
from bdops.logs.rules import LogRule
from bdops.logs.subsystems import load_subsystems
from bdops.registry import component
from tests.support.command_tree import complaint
from tests.support.log_cases import SYSTEMS, rules_of

PACKAGE = Path(bdops.__path__[0])
FILES = [*sorted(PACKAGE.glob("components/*/data/log_rules.yaml")), *sorted(PACKAGE.glob("logs/data/*.yaml"))]
VARIABLES = ("_PROPERTIES", "_HEAPSIZE", "_OPTS", "_HOME", "_TMPDIR", "_USER", "_FILE", "_ROLES", "_HOST", "_CONF_DIR")
"""The endings of environment variables that start with a system's name, as check codes do."""


def all_rules(system: str) -> list[LogRule]:
    return [rule for group in rules_of(system).groups.values() for rule in group]


def entries(system: str) -> list[dict[str, str]]:
    return [entry for section in read_system_file(system).values() if isinstance(section, list) for entry in section]


@pytest.mark.parametrize("file", FILES, ids=lambda file: str(file.relative_to(PACKAGE)))
def test_a_file_has_distinct_sections_and_parses_without_libyaml(file: Path) -> None:
    """The Python parser rejects a `?` in a flow list, which libyaml accepts."""
    text = file.read_text()
    assert list(yaml.load(text, Loader=yaml.SafeLoader)) == re.findall(r"^(\w+):", text, re.MULTILINE)


@pytest.mark.parametrize("system", SYSTEMS)
def test_ids_are_unique_and_start_with_the_system(system: str) -> None:
    ids = Counter(entry["id"] for entry in entries(system) if "id" in entry)
    assert [name for name, count in ids.items() if count > 1 or not re.fullmatch(rf"{system}(\.\w+)+", name)] == []


def test_every_shared_rule_is_included_by_several_systems() -> None:
    included = Counter(name for system in SYSTEMS for name in {entry.get("include") for entry in entries(system)})
    assert [rule["id"] for rule in read_shared_file("shared_rules")["rules"] if included[rule["id"]] < 2] == []


@pytest.mark.parametrize("system", SYSTEMS)
def test_no_rule_repeats_the_conditions_of_another_in_its_group(system: str) -> None:
    for group in rules_of(system).groups.values():
        conditions = [(rule.contains, re.compile(rule.pattern), rule.min_count) for rule in group]
        assert len(conditions) == len(set(conditions))


@pytest.mark.parametrize("system", SYSTEMS)
def test_every_fragment_is_used(system: str) -> None:
    text = (PACKAGE / f"components/{system}/data/log_rules.yaml").read_text()
    assert [name for name in read_system_file(system).get("fragments", ()) if f"{{{name}}}" not in text] == []


@pytest.mark.parametrize("system", SYSTEMS)
def test_meanings_and_advice_are_complete_sentences(system: str) -> None:
    texts = [(rule.id, text) for rule in all_rules(system) for text in (rule.meaning, rule.full_advice)]
    assert [(name, text) for name, text in texts if not text.endswith((".", "?")) or "{INCLUDED}" in text] == []


@pytest.mark.parametrize("system", SYSTEMS)
def test_advice_names_existing_checks_and_commands(system: str) -> None:
    codes = {check.code for check in component(system).checks}
    advice = " ".join(rule.full_advice for rule in all_rules(system))
    named = re.findall(rf"\b{system.upper()}_[A-Z_]+", advice)
    assert [code for code in named if code not in codes and not code.endswith(VARIABLES)] == []
    assert [error for line in set(re.findall("`(bdops [^`]*)`", advice)) if (error := complaint(line))] == []


@pytest.mark.parametrize("system", SYSTEMS)
def test_every_pattern_finishes_on_a_long_line_that_almost_matches(system: str) -> None:
    """A pattern that backtracks exponentially runs into the test's timeout."""
    for rule in all_rules(system):
        words = " ".join(re.findall(r"[\w/ ]{5,}", rule.pattern)) or rule.contains[0]
        line = f"{' '.join(rule.contains)} {f'{words} ' * (3000 // len(words) + 1)}"
        assert set(rule.matching_lines(line)) <= {line, ""}, rule.id


@pytest.mark.parametrize("system", ["yarn", "hive", "flink", "trino", "doris"])
def test_no_subsystem_pattern_matches_every_error(system: str) -> None:
    table = load_subsystems(system)
    assert table
    for entry in (*table.subsystems, *table.leads, *table.notes, *table.ids):
        patterns = (entry.pattern, entry.frames, entry.weak_pattern, entry.unless)
        assert not any(re.search(pattern, "x") for pattern in patterns), entry.id


def test_importing_a_component_loads_no_rules() -> None:
    imports = "; ".join(f"import bdops.components.{system}.component" for system in SYSTEMS)
    code = f"{imports}; import bdops.logs.loader as l, sys; sys.exit(l.read_system_file.cache_info().currsize)"
    assert subprocess.run([sys.executable, "-c", code], check=False).returncode == 0
