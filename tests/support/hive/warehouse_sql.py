"""Queries in the style of public warehouses, with answers recorded from Hive 4.0.1."""

from __future__ import annotations

from tests.support.hive import recorded

FILE = recorded.FILE.with_name("warehouse-sql-4.0.1.json.gz")


DAY = "ds = '2026-01-10'"


FULL = "FULL JOIN tiny {0} ON a.id = {0}.id AND a.code = {0}.code"


CASES = {
    "SELECT * FROM raw WHERE 1 = 0": ("reads no file", "TEXT_FORMAT"),
    "SELECT * FROM orders WHERE id NOT IN (SELECT id FROM tiny WHERE 1 = 0)": ("reads 1 file", "may be wrong"),
    f"SELECT * FROM events WHERE 'one' IN ('all', 'x') AND {DAY}": ("needs no row", "MSCK"),
    "SELECT * FROM events LIMIT 0": ("needs no row", "MSCK"),
    "SELECT * FROM events WHERE ds = 'x'": ("no_partition_matches", "no_rows_needed"),
    f"SELECT count(*) FROM events a LEFT JOIN (SELECT * FROM raw WHERE {DAY}) b ON a.id = b.id": (
        "is on shop.raw, and this table has none",
        "does not get through",
    ),
    "SELECT count(b.code) FROM events a LEFT JOIN events b ON a.id = b.id WHERE a.ds IN (SELECT max(ds) FROM events)": (
        "b has no condition on ds",
        "NEWEST_BY_SUBQUERY",
    ),
    "SELECT count(*) FROM events WHERE ds IN (SELECT max(ds) FROM events)": ("IN ('2026-01-30')", "ALL_PARTITIONS"),
    "SELECT count(*) FROM orders WHERE user_id != NULL": ("never true", "optimizer"),
    "SELECT sum(amount) FROM events WHERE ds = (SELECT max(ds) FROM events WHERE ds <= '2026-01-10')": (
        "must fit the subquery's WHERE",
        "2026-01-30",
    ),
    "SELECT count(code) FROM events WHERE ds >= date_add('2026-01-21', -30)": ("rules out none", "deterministic"),
    f"SELECT 1 FROM tiny a {FULL.format('b')} {FULL.format('c')}": (
        "coalesce(a.id, b.id) and coalesce(a.code, b.code)",
        "will refuse",
    ),
    "SELECT n FROM tiny LATERAL VIEW explode(array(7, 30)) t AS n": ("reads", "lateral_view_drops_rows"),
}
"""Each query, with text that the advice must contain and text that it must not."""
