"""The function calls that `--prove` tries, and their notes. The lab's test_reports.py runs them on a real Hive."""

from __future__ import annotations

import pytest

from bdops.components.hive.advisor import conversions
from tests.support.hive.contexts import explained


def calls(text: str) -> list[conversions.Call]:
    """The view reads `t` only where the query reads the view."""
    return conversions.calls(
        explained(f"SELECT {text}", view=f"SELECT id, code x FROM d.{'t' if ' v' in text else 'u'}")
    )


@pytest.mark.parametrize(
    ("text", "trials"),
    [
        ("CAST( t.code AS decimal(9, 2)) FROM t", ["cast(`code` AS decimal(9, 2))"]),
        ("datediff(x, '20260101'), year(x) FROM (SELECT code x FROM t) s", ["to_date(`code`)"]),
        ("cast(id AS date), own.year(code), datediff(code, `id`), nvl(year(code), 0) FROM t", []),
        ("cast(code AS int) FROM t WHERE isnotnull(cast(code AS int))", []),
        ("cast(code AS int) FROM t WHERE code IS NOT NULL", ["cast(`code` AS int)"]),
        ("cast(x AS int) FROM v", []),
        ("count(cast(code AS int)) FROM t", []),
        ("coalesce(n, 0) FROM (SELECT cast(code AS int) n FROM t) s", []),
        ("to_date(code), length(code) FROM t", ["to_date(`code`)"]),
    ],
)
def test_only_a_plain_call_on_a_text_of_a_table_is_tried(text: str, trials: list[str]) -> None:
    assert [call.trial for call in calls(text)] == trials


@pytest.mark.parametrize(
    ("condition", "leaves_out"),
    [
        *((form, True) for form in ("code = '7'", "1 = 0", "id > 1", "substr(code, 1, 1) = '7'", "id IS NOT NULL")),
        ("NOT (code IS NULL OR code IN ('a', 'b'))", True),
        *((form, False) for form in ("1 = 1", "code IS NOT NULL AND code <> ''", "cast(code AS int) > 7")),
    ],
)
def test_a_condition_may_keep_the_failing_texts_from_a_call(condition: str, leaves_out: bool) -> None:
    text = f"cast(code AS int) FROM t WHERE {condition}"
    assert conversions.may_leave_out(explained(f"SELECT {text}").query, *calls(text)) is leaves_out


def test_a_note_has_no_letter_or_digit_of_a_value() -> None:
    (call,) = calls("cast(code AS int) FROM t")
    assert "such as 'aaaa a-9'" in (conversions.note(call, [("किरण é-7", None), ("1", 1)]) or "")
    assert not conversions.note(call, [("x", None), ("1", 1), ("0", 0)])


@pytest.mark.parametrize(
    ("texts", "is_reported"),
    [(("9", "10"), True), (("-85.0", "-97.2"), True), (("09", "10"), False), (("9", "10", "a"), False)],
)
def test_the_largest_of_numbers_in_texts_is_doubted_where_their_order_differs(
    texts: tuple[str, ...], is_reported: bool
) -> None:
    (call,) = calls("max(code) OVER (PARTITION BY id), min(code), max(id) FROM t")
    rows = [(text, None if text.isalpha() else float(text)) for text in texts]
    assert ("max_compares_strings" in str(conversions.note(call, rows))) is is_reported
