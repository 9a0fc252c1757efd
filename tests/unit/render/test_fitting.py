"""Tables and lines on a terminal."""

from __future__ import annotations

import io
from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from bdops.core.report import Column, Table
from bdops.render.table import write_table
from bdops.render.text import TextWriter, wrapped
from tests.support.captures import Terminal

NOW = datetime(2026, 3, 1, 12, tzinfo=UTC)


def lines(columns: list[Column], rows: list[dict[str, object]], width: int, *, whole: bool = False, fold: str = ""):
    out = io.StringIO()
    page = TextWriter(out)
    page.width = width
    write_table(Table(name="t", columns=tuple(columns), rows=rows, fold=fold), columns, page, whole=whole, now=NOW)
    return out.getvalue().splitlines()


words = st.text("abc/_-.1", min_size=2, max_size=40)
cells = st.lists(words, min_size=1, max_size=6).map(" ".join)


@settings(max_examples=40)
@given(st.lists(st.lists(cells, min_size=5, max_size=5), min_size=1, max_size=3), st.integers(50, 130))
def test_any_table_fits_with_every_word_whole(rows: list[list[str]], width: int) -> None:
    table_lines = lines([Column(key) for key in "vwxyz"], [dict(zip("vwxyz", row, strict=True)) for row in rows], width)
    assert max(map(len, table_lines)) <= width
    assert {word for row in rows for cell in row for word in cell.split()} <= set(" ".join(table_lines).split())


def test_minor_columns_go_first_and_are_named_and_others_move_below() -> None:
    columns = [Column("name"), Column("version", minor=True), Column("state"), Column("problem")]
    rows = [{"name": "prod/kafka/node1", "version": "3.9.1", "state": "down", "problem": "nothing listens on its port"}]
    assert lines(columns, rows, 30) == [
        "NAME              STATE",
        "prod/kafka/node1  down",
        "  problem: nothing listens on",
        "    its port",
        "-v also shows: version",
    ]
    assert "3.9.1" in "".join(lines(columns, rows, 30, whole=True))


def test_a_column_that_is_empty_in_the_first_rows_is_not_lost() -> None:
    rows = [{"name": "x" * 20, "problem": "lost" if n == 600 else None} for n in range(601)]
    assert lines([Column("name"), Column("problem")], rows, 25)[-1] == "  problem: lost"


def test_times_are_ages() -> None:
    times = [NOW - timedelta(minutes=5), "2026-02-20T12:00:00Z", NOW + timedelta(hours=3), "2026-02-20T12:00:00"]
    table_lines = lines([Column("at")], [{"at": at} for at in times], 80)
    assert table_lines[1:] == ["5m ago", "9d ago", "in 3h", "2026-02-20T12:00:00"]


def test_like_rows_are_folded_and_all_names_stay() -> None:
    rows = [{"wave": 1 + n // 5, "name": f"prod/node{n}"} for n in (1, 2, 4, 5)]
    table_lines = lines([Column("wave"), Column("name")], rows, 80, fold="name")
    assert table_lines[1:] == ["1     prod/node[1-2,4]", "2     prod/node5"]


@pytest.mark.parametrize("command", ["`bdops kafka restart prod/kafka/node3`", "bdops jobs resume 1 --accept-risk X"])
def test_a_command_stays_in_one_piece(command: str) -> None:
    assert any(command in line for line in wrapped(f"hint: if that is acceptable: {command}", 40, 2))


@pytest.mark.parametrize(("no_color", "expected"), [("", "\x1b[2mhint: wait\x1b[0m\n"), ("1", "hint: wait\n")])
def test_a_hint_is_dim_unless_colours_are_off(no_color: str, expected: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("NO_COLOR", no_color)
    monkeypatch.setenv("TERM", "xterm")
    out = Terminal()
    TextWriter(out).hint("wait", 0)
    assert out.getvalue() == expected
