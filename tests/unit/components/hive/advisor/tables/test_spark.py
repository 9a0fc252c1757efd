"""What is not known of a table of Spark is not shown as zero."""

from __future__ import annotations

from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.overview import _row


def test_without_registered_partitions_its_size_is_not_known() -> None:
    table = Table(database="a", name="t", format="other", spark_format="orc", serde="OrcSerde", keys={"ds": "string"})
    assert [_row(table)[key] for key in ("format", "files", "bytes")] == ["orc", None, None]
