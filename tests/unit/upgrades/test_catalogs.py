"""Every component's upgrade data is valid, and the Java version is parsed."""

from __future__ import annotations

from pathlib import Path

import pytest

import bdops
from bdops.upgrades.catalog import read_catalog
from bdops.upgrades.java import parse_java_release
from bdops.upgrades.versions import numbers, release_line

FILES = sorted(Path(bdops.__file__).parent.glob("components/*/data/upgrade*.yaml"))
MAX_ADVICE = 160


@pytest.mark.parametrize("file", FILES, ids=lambda file: f"{file.parents[1].name}/{file.name}")
def test_a_catalog_is_consistent(file: Path) -> None:
    component = file.parents[1].name
    catalog = read_catalog(component, file.name)
    assert list(catalog.releases) == sorted(set(catalog.releases), key=numbers)
    limits = {version for path in catalog.paths for version in (*path.old, *path.new)}
    assert {release_line(version) for version in limits if len(numbers(version)) > 1} <= set(catalog.releases)
    source = "".join(path.read_text() for path in (file.parents[1] / "operations").rglob("*.py"))
    for code, rule in catalog.rules.items():
        assert code.startswith(f"{component.upper()}_UPGRADE_")
        assert len(rule.advice) <= MAX_ADVICE, code
        assert rule.severity == "notice" or f'"{code}"' in source, f"{code} has no condition"


@pytest.mark.parametrize(
    ("text", "major"),
    [('JAVA_VERSION="17.0.9"\n', 17), ('JAVA_VERSION="1.8.0_392"\n', 8), ('JAVA_VERSION="11"', 11), ("", None)],
)
def test_the_java_version_is_read_from_a_release_file(text: str, major: int | None) -> None:
    assert parse_java_release(text) == major
