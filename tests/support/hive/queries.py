"""Queries on the lab's warehouse: bad ones, each with the finding that it must get, and good ones that get none."""

BAD = {
    "SMALL_FILES": "SELECT country, sum(amount) FROM clicks GROUP BY country",
    "NEWEST_BY_SUBQUERY": "SELECT sum(amount) FROM events WHERE ds = (SELECT max(ds) FROM events)",
    "OR_OVER_PARTITIONS": "SELECT sum(amount) FROM events WHERE id = 5 OR ds = '2026-01-07'",
    "HIDDEN_FILTER": "SELECT code, amount FROM orders WHERE cast(id AS string) = '123456'",
    "NOT_SORTED": "SELECT sum(amount) FROM orders WHERE user_id BETWEEN 500 AND 520",
    "NO_BLOOM_FILTER": "SELECT id FROM orders WHERE code = '8d969eef6ecad3c29a3a6292'",
    "TEXT_FORMAT": "SELECT country, sum(amount) FROM raw GROUP BY country",
    "COUNT_BY_SCAN": "SELECT count(*) FROM orders",
    "NOT_COMPACTED": "SELECT sum(amount) FROM accounts",
    "MANY_PARTITIONS": "SELECT sum(amount) FROM crowd.t1 WHERE ds >= '2023-03-01'",
    "NO_STATISTICS": "SELECT max(o.code), max(v.code) FROM orders o JOIN visits v ON o.id = v.id WHERE v.amount < 10",
    "STALE_STATISTICS": "SELECT max(e.code), max(s.code) FROM events e JOIN stock s ON e.id = s.id "
    "WHERE e.ds = '2026-01-07'",
    "SKEWED_KEY": "SELECT max(a.code), max(b.code) FROM orders a LEFT JOIN orders b ON a.user_id = b.id",
    "NEARLY_BROADCAST": "SELECT max(o.code), max(o.country), max(e.code) FROM orders o "
    "LEFT JOIN events e ON o.id = e.id AND e.ds <= '2026-01-18'",
    "CROSS_PRODUCT": "SELECT max(u.user_id + t.amount) FROM users u, tiny t",
}
MORE_BAD = {
    "SORT_OF_ALL": "SELECT id, amount FROM orders ORDER BY amount",
    "HIDDEN_FILTER": "SELECT code FROM orders o WHERE o.id + 1 = 123457 -- the next one",
    "ALL_PARTITIONS": "SELECT country, sum(amount) FROM events GROUP BY country",
}
GOOD = (
    "SELECT sum(amount) FROM events WHERE ds = '2026-01-07'",
    "SELECT sum(amount) FROM events WHERE substr(ds, 9, 2) = '07'",
    "SELECT sum(amount) FROM events WHERE cast(ds AS date) = DATE '2026-01-07'",
    "SELECT sum(amount) FROM events WHERE date_format(ds, 'yyyyMMdd') = '20260107'",
    "SELECT sum(amount) FROM events WHERE ds = '2026-01-07' OR ds = '2026-01-08'",
    "SELECT count(DISTINCT user_id) FROM events WHERE ds IN ('2026-01-07', '2026-01-08')",
    "SELECT country, count(*) FROM events WHERE ds BETWEEN '2026-01-01' AND '2026-01-15' GROUP BY country",
    "SELECT * FROM events LIMIT 10",
    "SELECT code FROM orders WHERE id = 123456",
    "SELECT code FROM orders WHERE user_id < '50000'",
    "SELECT sum(amount) FROM orders WHERE id BETWEEN 1000 AND 2000",
    "SELECT sum(amount) FROM orders WHERE country = 'de'",
    "SELECT id, amount FROM orders ORDER BY amount DESC, id LIMIT 10",
    "SELECT country, sum(amount) AS total FROM orders GROUP BY country ORDER BY total",
    "SELECT c.name, sum(o.amount) FROM orders o JOIN countries c ON o.country = c.country GROUP BY c.name",
    "SELECT count(*) FROM countries",
    "SELECT count(*) FROM orders WHERE amount > (SELECT avg(amount) FROM tiny)",
    "WITH d AS (SELECT * FROM events WHERE ds = '2026-01-07') SELECT country, max(amount) FROM d GROUP BY country",
    "SELECT id, rank() OVER (PARTITION BY country ORDER BY amount) FROM events WHERE ds = '2026-01-07'",
    "SELECT sum(e.amount) FROM events e JOIN tiny t ON e.ds = concat('2026-01-0', t.id) WHERE t.id = 7 OR t.amount < 0",
)

NOT_REWRITTEN = (
    (
        "SELECT count(t.id) FROM tiny t LEFT JOIN (SELECT id FROM orders WHERE id + 1 = 8) o ON o.id = t.id "
        "WHERE NOT isnotnull(o.id)"
    ),
    "SELECT count(t.id) FROM tiny t WHERE (EXISTS (SELECT 1 FROM orders o WHERE o.id = t.id AND o.id + 1 = 8)) = false",
    (
        "MERGE INTO accounts a USING (SELECT id FROM orders WHERE id + 1 = 8) o ON a.id = o.id "
        "WHEN NOT MATCHED THEN INSERT (id) VALUES (o.id)"
    ),
    (
        "FROM (SELECT id FROM orders WHERE id + 1 = 8) o INSERT INTO tiny (id) SELECT id "
        "INSERT INTO accounts (id) SELECT id GROUP BY id WITH ROLLUP"
    ),
)
"""Hive could give other rows for `id = 7`. Only the plan or the rest of the statement shows that."""


def nested(depth: int, step: str = "SELECT concat(x, x, x, x) AS x FROM ({}) t") -> str:
    """https://issues.apache.org/jira/browse/HIVE-28264"""
    text = "SELECT title AS x FROM books"
    for _ in range(depth):
        text = step.format(text)
    return f"SELECT x FROM ({text}) t WHERE x = 'a'"
