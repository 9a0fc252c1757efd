"""A script's settings that bdops keeps from Hive are named."""

from __future__ import annotations

import pytest

from bdops.components.hive.advisor.advise import Analysis
from bdops.components.hive.advisor.batch import note_withheld_settings
from bdops.components.hive.advisor.script import statements

FORMAT = "SET hive.input.format=org.apache.hadoop.hive.ql.io.HiveInputFormat;"


def notes(script: str) -> list[str]:
    advices = [Analysis(statement=statement) for statement in statements(script, database="shop", name="q")]
    return [" ".join(item.notes) for item in note_withheld_settings(advices)]


def test_each_is_named_once_where_it_first_holds() -> None:
    before, first, second = notes(f"SELECT 1; {FORMAT} SELECT 2; SELECT 3")
    assert (before, "SET of hive.input.format" in first, second) == ("", True, "")


@pytest.mark.parametrize(
    "settings",
    [
        "SET hive.auto.convert.join=false;",
        "SET hive.cli.print.header=true; SET hivevar:day=1; SET day=1; SET tez.job.name=x;",
        "SET hive.merge.tezfiles=true;",
        f"{FORMAT} RESET;",
        f"{FORMAT} RESET hive.input.format;",
    ],
)
def test_others_are_not(settings: str) -> None:
    assert notes(f"{settings} SELECT 1") == [""]
