"""The files that come with bdops: playbooks, pages of the documentation, examples."""

from __future__ import annotations

from pathlib import Path

EXAMPLES = ("examples", "inventory", "monitoring", "playbooks")
"""The folders of files that people copy and change."""


def shipped_playbooks() -> dict[str, Path]:
    """The playbooks by their names."""
    return {file.stem: file for file in sorted(_folder("playbooks").glob("*.yaml"))}


def shipped_pages() -> dict[str, Path]:
    """The Markdown pages of the documentation by their names: `recipes`."""
    return {file.stem: file for file in sorted(_folder("docs").glob("*.md"))}


def shipped_examples() -> dict[str, Path]:
    """The files of EXAMPLES, and the schemas of saved states, by folder and name: `monitoring/nagios.cfg`."""
    files = [file for name in EXAMPLES for file in sorted(_folder(name).glob("*.*"))]
    files += sorted(_folder("docs").glob("*.schema.json"))
    return {f"{file.parent.name}/{file.name}": file for file in files}


def _folder(name: str) -> Path:
    """A wheel has the folders inside the package (pyproject.toml); the sources have them beside it."""
    package = Path(__file__).parents[1]
    installed = package / "shipped_files"
    return (installed if installed.is_dir() else package.parent) / name
