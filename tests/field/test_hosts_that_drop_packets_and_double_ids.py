"""A kernel that drops packets under any system, and one fault of the metastore in the words of each database."""

from __future__ import annotations

import pytest

from bdops.logs.matcher import explain
from bdops.registry import component
from bdops.render.logs import log_report

SYSTEMS = ("kafka", "hdfs", "es", "zk", "yarn", "hive", "doris", "flink", "trino")


def meant(system: str, *lines: str) -> list[str]:
    known = component(system).messages
    assert known
    return [trouble.means for trouble, _, _ in explain(lines, known)]


@pytest.mark.parametrize("system", SYSTEMS)
def test_a_full_table_of_connections_is_named(system: str) -> None:
    [means] = meant(system, "[Wed Feb 20 16:38:36 2019] nf_conntrack: table full, dropping packet")
    assert "drops packets" in means


@pytest.mark.parametrize(
    ("error", "is_of_an_id"),
    [
        ("Violation of PRIMARY KEY constraint 'SDS_PK'. Cannot insert duplicate key in object 'dbo.SDS'", True),
        ("ORA-00001: unique constraint (HIVE.SDS_PK) violated", True),
        ("Violation of PRIMARY KEY constraint 'TABLE_PARAMS_PK'. Cannot insert duplicate key", False),
        ("ORA-00001: unique constraint (HIVE.TABLE_PARAMS_PK) violated", False),
        ("ORA-00001: unique constraint (HIVE.UNIQUETABLE) violated", False),
    ],
)
def test_an_id_that_was_given_out_twice(error: str, is_of_an_id: bool) -> None:
    [means] = meant("hive", f"java.sql.SQLException: {error}")
    assert ("gave out an id" in means) is is_of_an_id


def test_the_words_to_search_for_are_those_of_the_deepest_cause() -> None:
    lines = [
        "2020-08-10T09:12:01,412 ERROR [t] metastore.RetryingHMSHandler: javax.jdo.JDODataStoreException: failed",
        "Caused by: java.sql.SQLException: Some words that nobody knows.",
    ]
    report = log_report(lines, component("hive").messages, "hive")
    assert (report.summary or "").endswith("with your version: java.sql.SQLException: Some words that nobody knows.")
    assert ".. " not in str(report.tables[0].rows)
