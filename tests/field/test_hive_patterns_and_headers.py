"""Headers that cost rows, and a gain that is just below what counts."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.hive.advisor import reports
from bdops.components.hive.advisor.tables.definition import rows_lost_in_blocks
from bdops.components.hive.advisor.tables.facts import Part, Table
from tests.support.hive.queries import BAD
from tests.unit.components.hive.advisor.test_rules import advised


def test_a_gain_below_two_is_not_rounded_up_to_two() -> None:
    found = advised(BAD["HIDDEN_FILTER"], 1 << 30)
    [tip] = found.tips
    assert tip.proof
    old = tip.proof.old
    close = replace(tip.proof, old=replace(old, rows=1990), new=replace(old, rows=1000))
    said = "\n".join(line for line, _ in reports.lines(replace(found, tips=(replace(tip, proof=close),))))
    assert "no gain on all of its data: 1.9 times less work (2 are needed)" in said


@pytest.mark.parametrize(
    ("skips", "files", "mib", "is_told"),
    [(True, 1, 78, True), (True, None, 78, True), (True, 1, 30, False), (True, 100, 78, False), (False, 1, 78, False)],
)
def test_a_header_costs_a_row_of_each_block(skips: bool, files: int | None, mib: int, is_told: bool) -> None:
    # https://github.com/apache/hive/pull/2838
    parts = (Part(files=files, size_bytes=mib << 20),)
    table = Table(database="d", name="t", format="text", skips_lines=skips, parts=parts)
    assert ("loses a row" in " ".join(rows_lost_in_blocks(table))) is is_told
