"""Advice that names a step which can lose data says so, or says when the step is safe."""

from __future__ import annotations

import re

import pytest

from tests.support.log_cases import SYSTEMS, rules_of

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
    r"rmadmin -refreshNodes`": "draining",
    r"-importCheckpoint": "lost",
    r"ignore-parse-errors": "drops",
    r"sync_partition_metadata` with DROP": "sound partitions",
    r"--cascade=orphan`, and apply": "volume claim",
    r"dataLogDir a dedicated disk": "loses",
}
"""For each risky step, the words that must accompany it."""


@pytest.mark.parametrize(("step", "warning"), WARNINGS.items())
def test_a_risky_step_comes_with_its_warning(step: str, warning: str) -> None:
    rules = (rule for system in SYSTEMS for group in rules_of(system).groups.values() for rule in group)
    risky = [rule for rule in rules if re.search(step, rule.full_advice)]
    assert risky, "no advice names this step any more"
    assert [rule.id for rule in risky if not re.search(warning, rule.full_advice)] == []
