"""Notes on SQL from public warehouses. tests/lab/hive/test_everyday_sql.py records the answers."""

from __future__ import annotations

import pytest

from tests.support.hive import recorded
from tests.support.hive.recorded import Recorded, printed
from tests.support.hive.warehouse_sql import CASES, FILE


@pytest.mark.parametrize(("text", "words"), CASES.items())
def test_the_notes_are_true_of_this_query(text: str, words: tuple[str, str]) -> None:
    output = printed(Recorded(recorded.load(FILE)), text, "shop")
    assert (words[0] in output, words[1] in output) == (True, False), output
