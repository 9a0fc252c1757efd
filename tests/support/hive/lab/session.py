"""Sessions on a real Hive, and calls of the advisor through them."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path

import pytest

from bdops.components.hive.advisor.advise import Analysis, analyze
from bdops.components.hive.advisor.examine import Hive, open_hive
from bdops.components.hive.advisor.plan import counters_in
from bdops.components.hive.advisor.prove import MEASURING, MOST_ROWS, Proof, same_rows
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.advisor.tables.problems import Problem
from bdops.components.hive.client.server import Answer, Server
from bdops.components.hive.lab import servers, warehouse
from bdops.components.hive.settings import SERVER
from bdops.lab.lab import Lab
from tests.conftest import Bdops

UNCACHED = {**MEASURING, "hive.query.results.cache.enabled": "false", "hive.optimize.index.filter": "true"}


STATEMENT_S = 900


@pytest.fixture(scope="module")
def real(optional_lab: Lab) -> Iterator[Hive]:
    with open_hive(optional_lab.deployment("hive"), timeout_s=120, deadline_s=STATEMENT_S) as connection:
        yield connection


@dataclass(frozen=True, slots=True)
class Owner:
    """Somebody who follows the advice, in a session of their own. What they make is dropped after the test."""

    lab: Lab
    server: Server
    undo: ExitStack

    def run(self, *statements: str) -> None:
        for statement in statements:
            self.server.execute(statement, deadline_s=STATEMENT_S)

    def measured(self, text: str) -> Answer:
        return self.server.execute(text, conf=UNCACHED, log=True, deadline_s=STATEMENT_S, most_rows=MOST_ROWS + 1)

    def own(self, table: str) -> str:
        """The name, free for a table of this test."""
        warehouse.drop(self.lab, self.run, table)
        self.undo.callback(warehouse.drop, self.lab, self.run, table)
        return table

    def twin(self, table: str) -> str:
        """The name of another table with the same fault."""
        warehouse.TABLES[table](self.lab, self.run, twin := self.own(f"{table}_twin"))
        return twin

    def files_of_ten_rows(self, count: int) -> list[Path]:
        """ORC files that share no row: copies of one would pack far too well together."""
        made = f"SELECT *, id DIV 10 n FROM orders WHERE id < {10 * count}"
        self.run(
            *(f"SET hive.exec.max.dynamic.partitions{where}={count}" for where in ("", ".pernode")),
            f"CREATE EXTERNAL TABLE {self.own('tens')} PARTITIONED BY (n) STORED AS ORC AS {made}",
        )
        return list(warehouse.folder(self.lab, "tens").glob("*/0*"))


@pytest.fixture
def owner(optional_lab: Lab) -> Iterator[Owner]:
    with Server(servers.instance(optional_lab, SERVER, "node3"), timeout_s=300) as server, ExitStack() as undo:
        server.execute("USE shop")
        yield Owner(optional_lab, server, undo)


def advised(hive: Hive, text: str, within_bytes: int | None = 1 << 30) -> Analysis:
    analysis = analyze(hive, Statement(name="q", text=text, database="shop"), prove_within_bytes=within_bytes)
    assert analysis
    assert not analysis.not_proved
    return analysis


def problem_of(hive: Hive, rule: str, text: str) -> Problem:
    (problem,) = (tip.problem for tip in advised(hive, text).suggestions if tip.problem.rule == rule)
    return problem


def compared(rule: str, old: Answer, new: Answer) -> Proof:
    before, after = (counters_in(answer.log, answer.seconds) for answer in (old, new))
    proof = Proof(old=before, new=after, equal=same_rows(old.rows, new.rows), result_rows=len(old.rows), on="")
    print(rule, proof)
    return proof


def problems(bdops: Bdops, *words: str) -> set[tuple[str, str]]:
    rows = bdops("hive", "tables", *words, "--problems", "-o", "json", timeout_s=120).json["data"]["problems"]
    return {(row["table"], row["rule"]) for row in rows}
