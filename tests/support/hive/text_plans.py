"""Queries whose text plans were recorded from Hive 4.0.1."""

from __future__ import annotations

from tests.support.hive import recorded

FILE = recorded.FILE.with_name("text-plans-4.0.1.json.gz")


ORPHANS = "SELECT t.id FROM tiny t LEFT JOIN uncounted u ON t.id = u.id WHERE u.code IS NULL"


QUERIES = (
    (ORPHANS, "a match in which u.code is NULL", True),
    ("SELECT id FROM uncounted WHERE code > 2", "optimizer", False),
    ("SELECT id FROM uncounted WHERE code > 2 DISTRIBUTE BY id", "has distribute by", True),
    ("SELECT sum(b * coalesce(a, 0)) FROM uncounted", "vectorized_decimals", True),
    (ORPHANS.replace("uncounted", r"(SELECT * FROM uncounted WHERE nvl(code, '') <> '\001')"), "u.code is NULL", True),
)


NEED_THE_OPTIMIZER = (
    "SELECT t.code, u.a FROM tiny t JOIN uncounted u USING (id)",
    "SELECT id FROM uncounted EXCEPT SELECT id FROM tiny",
)
