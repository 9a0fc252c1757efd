"""Whether a table is still the one that a plan was made for. A job can wait for days, and names are used again."""

from __future__ import annotations

from hashlib import sha256
from typing import Any

from bdops.components.hive.client.metastore import any_metastore
from bdops.components.hive.settings import METASTORE, with_role
from bdops.components.hive.tables import catalog
from bdops.components.hive.tables.collect import ANSWER_S
from bdops.core.model import Deployment
from bdops.core.timeouts import request_timeout


def fingerprint(told: Any) -> str | None:
    """Of when a `told_table` was made, its folder, format and columns; None if it is gone. Writes do not change it.

    Hive 2 and 3 tell no id of a table.
    """
    if not told:
        return None
    columns = [(one.name, one.type) for one in (*(told.sd.cols or ()), *(told.partitionKeys or ()))]
    return sha256(repr((told.createTime, told.sd.location, told.sd.inputFormat, columns)).encode()).hexdigest()[:16]


def change(deployment: Deployment, table: str, planned: str | None) -> str | None:
    """In words, if its fingerprint is not the `planned` one. An older bdops saved none. Raises as `told_table`."""
    if planned is None:
        return None
    with any_metastore(with_role(deployment, METASTORE), timeout_s=request_timeout(ANSWER_S)) as metastore:
        now = fingerprint(catalog.told_table(metastore, table))
    how = "altered or replaced" if now else "dropped or renamed"
    return None if now == planned else f"{table} was {how} after the plan was made"
