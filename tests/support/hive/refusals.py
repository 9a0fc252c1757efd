"""Statements that Hive rejects, with its errors."""

from __future__ import annotations

import yaml

from tests.support.hive.states import DATA

CASES = yaml.safe_load((DATA / "refusals.yaml").read_text(encoding="utf-8"))


JOINED = "FROM t a JOIN t b ON a.id = b.id"


WRITES = {
    "INSERT OVERWRITE t SELECT * FROM t": "needs the word TABLE",
    "INSERT OVERWRITE TABLE t SELECT * FROM t": None,
    "INSERT OVERWRITE TABLE t INSERT OVERWRITE TABLE t SELECT * FROM t": "another INSERT",
    "INSERT OVERWRITE LOCAL DIRECTORY '/tmp/a insert into b' SELECT * FROM t": None,
    "INSERT OVERWRITE LOCAL DIRECTORY '/tmp/unused' SELECT * FROM t": None,
    "INSERT INTO t WITH w AS (SELECT * FROM t) SELECT * FROM w": "before the INSERT",
    "WITH w AS (SELECT * FROM t) INSERT INTO t SELECT * FROM w": None,
    "INSERT INTO t PARTITION (ds = '1') SELECT * FROM t": "ds is no partition key",
    "CREATE TABLE made STORED AS ORC SELECT id FROM t": "AS is missing",
    "CREATE TABLE made STORED AS ORC AS -- all\n(SELECT id, id FROM t)": None,
    f"CREATE TABLE made AS SELECT * {JOINED}": "are called id",
    f"CREATE TABLE made AS SELECT a.id, b.id {JOINED}": "are called id",
    f"CREATE TABLE IF NOT EXISTS t AS SELECT a.id, b.id {JOINED}": None,
    "CREATE TABLE made AS SELECT a.id, b.id FROM (SELECT named_struct('id', 1) a, named_struct('id', 2) b) s": None,
    f"CREATE TABLE made AS SELECT a.*, b.id AS other {JOINED}": None,
    f"CREATE TABLE made AS SELECT * {JOINED.replace('JOIN', 'LEFT SEMI JOIN')}": None,
}
"""Statements on a table `t` without partitions, and why Hive refuses them."""
