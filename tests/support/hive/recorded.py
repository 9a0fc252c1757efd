"""What a real Hive has answered to `advice`, kept so that the rules are tested on real plans without a server.

tests/lab/hive/test_advice.py writes the file anew when BDOPS_RECORD is set.
"""

from __future__ import annotations

import gzip
import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from bdops.components.hive.advisor import reports
from bdops.components.hive.advisor.advise import analyze
from bdops.components.hive.advisor.examine import ENGINE, Hive
from bdops.components.hive.advisor.multi_insert import SHARED_GROUPS
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.client.server import Answer, StatementFailed
from bdops.core.step_arguments import as_json, from_json

FILE = Path(__file__).with_name("data") / "advice-4.0.1.json.gz"
NOT_RECORDED = {ENGINE: "tez", SHARED_GROUPS: "true"}
"""The settings of the lab that older recordings lack."""


class Recorded:
    """Answers from `kept`. With a real Hive it asks that, and keeps the answers. `ran`: the measured statements."""

    def __init__(self, kept: dict[str, Any], real: Hive | None = None) -> None:
        self.kept, self.real = kept, real
        self.ran: list[str] = []

    def run(self, sql: str, conf: Mapping[str, str], *, log: bool = False, most_rows: int | None = None) -> Answer:
        key = f"{sql} {json.dumps(conf, sort_keys=True)}"
        self.ran += [sql] * log
        if self.real:
            try:
                self.kept[key] = as_json(self.real.run(sql, conf, log=log, most_rows=most_rows))
            except StatementFailed as e:
                self.kept[key] = {"failed": e.message}
                raise
        elif key not in self.kept and (name := sql.removeprefix("SET ")) in NOT_RECORDED:
            return Answer(columns=("set",), rows=((f"{name}={NOT_RECORDED[name]}",),), log=(), seconds=0)
        if "failed" in self.kept[key]:
            raise StatementFailed(self.kept[key]["failed"])
        return from_json(self.kept[key], Answer)

    def table(self, name: str, partitions: tuple[str, ...]) -> Table:
        key = f"{name} {' '.join(partitions)}"
        if self.real:
            self.kept[key] = as_json(self.real.table(name, partitions))
        return from_json(self.kept[key], Table)

    def view_text(self, name: str) -> str:
        """Not kept: the recorded views are all small."""
        return self.real.view_text(name) if self.real else ""


def load(file: Path = FILE) -> dict[str, Any]:
    return json.loads(gzip.decompress(file.read_bytes()))


def save(kept: dict[str, Any], file: Path = FILE) -> None:
    """The columns of a table keep their order."""
    file.write_bytes(gzip.compress(json.dumps(dict(sorted(kept.items())), indent=0).encode(), mtime=0))


def printed(hive: Hive, text: str, database: str = "told", within_bytes: int | None = None) -> str:
    """What `bdops hive advise` prints of this statement."""
    analysis = analyze(hive, Statement(name="q", text=text, database=database), prove_within_bytes=within_bytes)
    assert analysis
    return "\n".join(line for line, _ in reports.lines(analysis))
