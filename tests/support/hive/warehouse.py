"""A fake Hive for proofs, which records what it is asked to run."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass

from bdops.components.hive.advisor.tables.facts import Part, Table
from bdops.components.hive.advisor.tables.problems import MIB
from bdops.components.hive.client.server import Answer

PART = Part(files=1, size_bytes=MIB, rows=1_000_000, accurate=True)


TABLE = Table(database="d", name="t", format="orc", columns={"i": "int"}, parts=(PART,))


QUERY = "SELECT i FROM t WHERE i + 1 = 2"


@dataclass
class Warehouse:
    """One table, of which every plan reads all. `ran` are the statements that are more than a question."""

    one: Table = TABLE
    on_disk: object = MIB
    stage: str = "Tez"
    ran: tuple[str, ...] = ()

    def table(self, name: str, partitions: tuple[str, ...]) -> Table:
        return self.one

    def view_text(self, name: str) -> str:
        return ""

    def run(self, sql: str, conf: Mapping[str, str], *, log: bool = False, most_rows: int | None = None) -> Answer:
        read = [{"partitionName": f"d@t@{name}"} for name in self.one.partitions]
        scan = {"TableScan": {"database:": "d", "table:": "t"}}
        answers = {
            "USE": [],
            "EXPLAIN DEPENDENCY": [json.dumps({"input_tables": [{"tablename": "d@t"}], "input_partitions": read})],
            "EXPLAIN FORMATTED": [json.dumps({"STAGE PLANS": {"Stage-1": {self.stage: scan}}})],
            "SHOW FUNCTIONS": ["abs", "d.mine"],
            "SHOW TABLE": ["tableName:t", "totalNumberFiles:1", f"totalFileSize:{self.on_disk}"],
        }
        lines = next((lines for start, lines in answers.items() if sql.startswith(start)), None)
        self.ran += (sql,) * (lines is None)
        return Answer(columns=(), rows=tuple((line,) for line in lines or ()), log=(), seconds=0)
