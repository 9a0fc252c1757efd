"""Advice about a step that can lose data includes a warning, or the condition under which it is safe."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from bdops import components
from bdops.logs.loader import load_rules

SYSTEMS = sorted(file.parent.name for file in Path(components.__file__).parent.glob("*/logs.yaml"))
WARNINGS = {
    r"`RECOVER.*DROP TABLE.*FORCE": "ID AS new_name",
    r"(?:with|use) INSERT OVERWRITE": "copy|new folder",
    r"restore (?:or load )?the partition": "new table",
    r"manual on `metadata_failure_recovery`": "cut off",
    r"INSERT OVERWRITE(?:, after| writes it)": "skip.header",
    r"DELETE the old ones": "only then INSERT",
    r"SET FILEFORMAT": "field.delim",
    r"widen types": "before the point",
    r"Then `SET LOCATION`": "copy them back",
    r"cbo.enable=false": "NOT IN",
    r"LATERAL VIEW explode": "OUTER",
    r"keep one of each": "key is NULL",
    r"ABORT TRANSACTIONS": "other table",
    r"source a new `uid`": "offsets of all",
    r"\.\.\. DROP PARTITION|or drop the partition": "m=01",
    r"(?i)run a query again": "can crash",
    r"swapoff": "fits|more memory free",
    r"rmadmin -refreshNodes`": "drains",
    r"-importCheckpoint": "lost",
    r"ignore-parse-errors": "drops",
    r"sync_partition_metadata` with DROP": "sound partitions",
    r"--cascade=orphan`, and apply": "volume claim",
    r"dataLogDir a disk": "loses",
}
"""The warning that each risky step requires."""


@pytest.mark.parametrize(("step", "warning"), WARNINGS.items())
def test_a_risky_step_comes_with_its_warning(step: str, warning: str) -> None:
    troubles = (one for system in SYSTEMS for kind in load_rules(system).values() for one in kind)
    risky = [trouble.full_advice for trouble in troubles if re.search(step, trouble.full_advice)]
    assert risky, "no advice names this step any more"
    assert not (bare := [advice for advice in risky if not re.search(warning, advice)]), "\n".join(bare)
