"""What bdops says of lines of logs that people have pasted in public: `logs/SYSTEM.md`.

Below each heading are the lines, after notes that begin with `> `. The heading is a part of what they mean, and nothing
else may be told. It has several parts (`one | another`) where they mean several things, and none where they are no
trouble.
"""

from __future__ import annotations

from pathlib import Path

import pytest

from bdops.logs.matcher import explain, find_exit_cause, relevant_log_lines
from bdops.registry import component

PAGES = sorted((Path(__file__).parent / "logs").glob("*.md"))


def cases(page: Path) -> list[tuple[str, list[str]]]:
    """Each heading with its lines."""
    sections = (section.splitlines() for section in f"\n{page.read_text()}".split("\n##")[1:])
    return [(means.strip(), [line for line in lines if not line.startswith("> ")]) for means, *lines in sections]


@pytest.mark.parametrize(("system", "means", "lines"), [(page.stem, *case) for page in PAGES for case in cases(page)])
def test_a_log_is_explained(system: str, means: str, lines: list[str]) -> None:
    known = component(system).messages
    assert known
    found = [trouble for trouble, *_ in explain(lines, known)]
    parts = means.split(" | ") if means else []
    assert len(found) == len(parts)
    assert all(part in trouble.means for part, trouble in zip(parts, found, strict=True))
    ended = find_exit_cause([*relevant_log_lines(lines, known)], known)
    assert ([ended[0]] if ended else []) == [trouble for trouble in found if trouble in known.ends]
