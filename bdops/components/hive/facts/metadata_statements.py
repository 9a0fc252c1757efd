"""Statements that start no job, and still take minutes on a table with many partitions. Pure."""

from __future__ import annotations

import re

_BY_FORM = {
    r"msck\s": "MSCK lists all folders of the table, and asks the metastore for all its partitions. Where the new ones "
    "are known, ALTER TABLE ... ADD IF NOT EXISTS PARTITION takes only these",
    r"desc(?:ribe)?\s(?!\s*(?:database|schema|function)\s)(?!.*\bpartition\s*\()": "DESCRIBE of a table may fetch all "
    "its partitions, to add up their statistics. In Hive 4, `SET hive.describe.partitionedtable.ignore.stats=true` "
    "leaves that out. SHOW COLUMNS and SHOW CREATE TABLE fetch none",
    r"alter\s+table\s.*\bcascade[\s;]*$": "with CASCADE the metastore writes each partition anew, in one transaction "
    "of its database. Run it when little else uses the table",
}
_IF_LARGE = {
    r"show\s+(?:extended\s+)?tables\b": "Has the database tens of thousands of tables? HiveServer2 checks the rights "
    "on each. With 100,000 that took Hive 4.0.1 four minutes (HIVE-29740). Ask with a LIKE, or drop unused tables",
    r"alter\s+table\s+\S+\s+rename\s+to\s": "Has the table many partitions? A rename may write each partition and "
    "its statistics anew, in one transaction of the database. If it ends in a timeout, look which name the table has "
    "before you try again, with a higher `hive.metastore.client.socket.timeout`",
    r"alter\s+table\s+\S+\s+(?:change|(?:add|replace)\s+columns)\b": "Has the table many partitions? Even without "
    "CASCADE the metastore may read each partition, for the statistics of its columns",
    r"drop\s+table\s|drop\s+(?:database|schema)\s.*\bcascade\b"
    r"|alter\s+table\s+\S+\s+drop\s[^<>]*[<>]": "Are there many partitions? The metastore works on each partition and "
    "its folder. Next time take some hundreds in a statement",
}
"""Everyday statements: worth a word only when one has taken long."""


def why_slow(text: str) -> str | None:
    return _lead(_BY_FORM, text)


def why_it_took_long(text: str) -> str | None:
    return why_slow(text) or _lead(_IF_LARGE, text)


def _lead(by_form: dict[str, str], text: str) -> str | None:
    return next((lead for form, lead in by_form.items() if re.match(rf"(?is)\s*(?:{form})", text)), None)
