"""A restart does not silently drop the rows of tables in a memory catalog."""

from __future__ import annotations

from bdops.components.trino.client import Trino
from bdops.lab.lab import Lab
from tests.conftest import Bdops


def test_a_restart_is_refused_while_a_memory_table_exists(optional_lab: Lab, optional_bdops: Bdops) -> None:
    def run(sql: str) -> None:
        with Trino(optional_lab.deployment("trino").instances[0], 120) as trino:
            result = trino.run(sql)
        assert (result.error, result.unfinished) == (None, None)

    restart = ("trino", "restart", "node4", "--dry-run", "--timeout", "60s", "-o", "json")
    run("CREATE TABLE memory.default.kept AS SELECT 1 AS id")
    try:
        assert optional_bdops(*restart).json["errors"][0]["code"] == "TRINO_MEMORY_TABLES"
        accepted = optional_bdops(*restart, "--accept-risk", "TRINO_MEMORY_TABLES")
        assert [(loss["amount"], loss["unit"]) for loss in accepted.json["data"]["losses"]] == [(1, "tables")]
    finally:
        run("DROP TABLE memory.default.kept")
    assert optional_bdops(*restart).json["data"]["losses"] == []
