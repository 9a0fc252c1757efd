"""Checks that a table is still the one that a plan was made for. A job can wait for days, and names are reused."""

from __future__ import annotations

from hashlib import sha256
from typing import Any

from bdops.components.hive.advisor.tables import catalog
from bdops.components.hive.advisor.tables.collect import ANSWER_S
from bdops.components.hive.client.metastore import any_metastore
from bdops.components.hive.settings import METASTORE, with_role
from bdops.core.model import Deployment
from bdops.core.timeouts import request_timeout


def fingerprint(reported: Any) -> str | None:
    """Hash a Thrift table's creation time, location, format and columns. None if the table is gone.

    Writes do not change the hash. Hive 2 and 3 report no table ID that could be used instead.
    """
    if not reported:
        return None
    columns = [(column.name, column.type) for column in (*(reported.sd.cols or ()), *(reported.partitionKeys or ()))]
    return sha256(
        repr((reported.createTime, reported.sd.location, reported.sd.inputFormat, columns)).encode()
    ).hexdigest()[:16]


def change(deployment: Deployment, table: str, planned: str | None) -> str | None:
    """Describe the change if the table's fingerprint differs from `planned`. Plans of older releases have none."""
    if planned is None:
        return None
    with any_metastore(with_role(deployment, METASTORE), timeout_s=request_timeout(ANSWER_S)) as metastore:
        now = fingerprint(catalog.fetch_table(metastore, table))
    how = "altered or replaced" if now else "dropped or renamed"
    return None if now == planned else f"{table} was {how} after the plan was made"
