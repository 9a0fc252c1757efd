"""Locates the files that ship with bdops: playbooks, manual pages and examples."""

from __future__ import annotations

from pathlib import Path

EXAMPLES = ("examples", "inventory", "monitoring", "playbooks")
"""The directories with files for users to copy and edit."""


def shipped_playbooks() -> dict[str, Path]:
    """Return the shipped playbooks by name."""
    return {file.stem: file for file in sorted(_folder("playbooks").glob("*.yaml"))}


def shipped_pages() -> dict[str, Path]:
    """Return the manual's Markdown pages by name, such as `recipes`."""
    return {file.stem: file for file in sorted(_folder("docs").glob("*.md"))}


def shipped_examples() -> dict[str, Path]:
    """Return the example files and state schemas by relative path, such as `monitoring/nagios.cfg`."""
    files = [file for name in EXAMPLES for file in sorted(_folder(name).glob("*.*"))]
    files += sorted(_folder("docs").glob("*.schema.json"))
    return {f"{file.parent.name}/{file.name}": file for file in files}


def _folder(name: str) -> Path:
    """Return a data directory. A wheel has it inside the package, and a source tree next to the package."""
    package = Path(__file__).parents[1]
    installed = package / "shipped_files"
    return (installed if installed.is_dir() else package.parent) / name
