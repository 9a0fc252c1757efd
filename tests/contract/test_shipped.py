"""The distribution: bdops works without its extras, and includes its manual and release notes."""

from __future__ import annotations

import re
import subprocess
import sys
from pathlib import Path

import pytest

from bdops.storage.resources import shipped_pages
from tests.support.cli import bdops
from tools.release import release_notes

ROOT = Path(__file__).parents[2]
INSTALL_BY_NAME = re.compile(r"(?:pipx?|uv tool) install +(?:--?[\w-]+ +)*['\"]?bdops\b(?!\S* @)")


def test_no_page_or_hint_installs_bdops_by_name() -> None:
    """The name is not registered in a package index, so anyone could publish a package under it."""
    folders = ("bdops", "docs", "inventory", "man", "monitoring", "playbooks", "tools")
    files = [ROOT / "README.md", ROOT / "CONTRIBUTING.md", *(f for name in folders for f in (ROOT / name).rglob("*"))]
    texts = {file: file.read_text(errors="replace") for file in files if file.is_file() and file.suffix != ".pyc"}
    assert [str(file.relative_to(ROOT)) for file, text in texts.items() if INSTALL_BY_NAME.search(text)] == []


@pytest.mark.parametrize(
    ("topic", "begins", "lacks"),
    [
        ("security", "# Security\n", "# Snapshots"),
        ("docs/security.md", "# Security\n", "# Snapshots"),
        ("kafka_at_min_isr", "### KAFKA_AT_MIN_ISR\n", "### KAFKA_REASSIGNMENT_STUCK"),
        ("ACT_RUNNING", "\n| code | exit | says | next |\n| --- | --- | --- | --- |\n| ACT_RUNNING |", "ACT_TIMEOUT"),
        ("inventory/three-hosts.yaml", (ROOT / "inventory/three-hosts.yaml").read_text(), "```"),
    ],
    ids=["page", "page as hints name it", "check", "error", "example"],
)
def test_docs_prints_the_requested_page(topic: str, begins: str, lacks: str, tmp_path: Path) -> None:
    output = bdops("docs", topic, home=tmp_path).stdout
    assert output.startswith(begins)
    assert lacks not in output


def test_docs_lists_its_pages_and_suggests_one_for_a_typo(tmp_path: Path) -> None:
    assert {"recipes", "monitoring/nagios.cfg"} <= set(bdops("docs", "-o", "name", home=tmp_path).stdout.split())
    done = bdops("docs", "recipe", home=tmp_path)
    assert done.returncode == 2
    assert "Did you mean `bdops docs recipes`?" in done.stderr


def test_docs_prints_the_schema_of_a_state(tmp_path: Path) -> None:
    output = bdops("docs", "state-doris.schema.json", home=tmp_path).stdout
    assert output == (ROOT / "docs/state-doris.schema.json").read_text()


def test_the_index_names_every_page() -> None:
    indexes = "".join((ROOT / f"docs/{name}.md").read_text() for name in ("index", "commands", "checks"))
    linked = set(re.findall(r"\]\(([\w-]+)\.md\)", indexes))
    assert set(shipped_pages()) - linked == {"index"}


def test_the_site_builds_without_broken_links_or_network_resources(tmp_path: Path) -> None:
    command = [sys.executable, "-m", "mkdocs", "build", "--strict", "--site-dir", tmp_path]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=280)
    assert done.returncode == 0, done.stderr
    assert (tmp_path / "recipes.html").exists()
    for page in tmp_path.glob("*.html"):
        assert re.findall(r'<(?:script|link|img)[^>]*="(?:https?:)?//[^>]*>', page.read_text()) == [], page.name


def test_release_notes_are_the_first_section_of_the_changelog_that_has_text() -> None:
    changelog = "# Changelog\n\n## Unreleased\n\n## 0.2.0 (2027-01-02)\n\n### New\n- b\n\n## 0.1.0\n\n- a\n"
    assert release_notes(changelog, "0.2.0") == "# bdops 0.2.0\n\n### New\n- b\n"
    with pytest.raises(ValueError, match="begins with 'Unreleased'"):
        release_notes(changelog.replace("Unreleased\n", "Unreleased\n- c\n"), "0.2.0")
