"""`parts.yaml` of each system is a whole table, and is read only where there is an error to explain."""

from __future__ import annotations

import re
import subprocess
import sys
from pathlib import Path

import pytest

import bdops.components
from bdops.logs.loader import load_subsystems

SYSTEMS = sorted(page.parent.name for page in Path(bdops.components.__path__[0]).glob("*/parts.yaml"))


@pytest.mark.parametrize("system", SYSTEMS)
def test_no_pattern_of_a_part_fits_every_error(system: str) -> None:
    table = load_subsystems(system)
    notes = (note for notes in (*table.leads, *table.notes, *table.ids) for note in notes)
    for part in (*table.parts, *notes):
        assert not any(re.search(pattern, "x") for pattern in (part.words, part.code, part.weak, part.unless))


def test_a_system_is_loaded_without_the_reading_of_errors() -> None:
    loads = "; ".join(f"import bdops.components.{system}.component" for system in SYSTEMS)
    code = f"import sys; {loads}; sys.exit('yaml' in sys.modules or 'bdops.logs.subsystems' in sys.modules)"
    assert subprocess.run([sys.executable, "-c", code], check=False).returncode == 0
