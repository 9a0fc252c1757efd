"""A JSON hosts file keeps each DataNode's `upgradeDomain` and other fields through every change."""

from __future__ import annotations

import json
from typing import Any

import pytest

from bdops.transport.hadoop.hosts_file import add_exclusions, parse_exclusions, readmitted, remove_exclusions

DATANODE = "10.0.0.1:9866"
NAMES = {DATANODE, "10.0.0.1", "dn1", "dn1:9866"}
FIELDS = {"upgradeDomain": "ud1", "owner": "storage"}
OTHER = {"hostName": "dn2", "upgradeDomain": "ud2"}
RESTING = {"hostName": "10.0.0.1", "port": 9866, "adminState": "IN_MAINTENANCE", "maintenanceExpireTimeInMS": 5000}
FILES = [[{"hostName": "dn1", **FIELDS}, OTHER], [RESTING | FIELDS, OTHER], [RESTING | FIELDS]]


def assert_fields_kept(text: str) -> None:
    """The NameNode takes the upgrade domain from any one of a DataNode's entries."""
    own = [entry for entry in json.loads(text) if entry["hostName"] in NAMES]
    assert own
    assert all(FIELDS.items() <= entry.items() for entry in own)


def allowed(text: str) -> set[str]:
    """The hosts that may register. An empty set allows all."""
    return {entry["hostName"] for entry in json.loads(text) if "adminState" not in entry}


@pytest.mark.parametrize("until", [None, 9000.0])
@pytest.mark.parametrize("entries", FILES)
def test_fields_survive_a_decommission_an_abort_and_a_recommission(
    entries: list[dict[str, Any]], until: float | None
) -> None:
    before = json.dumps(entries)
    out = add_exclusions(before, [DATANODE], combined=True, until=until, aliases={DATANODE: NAMES})
    assert_fields_kept(out)
    assert parse_exclusions(out, 10) == {DATANODE: "IN_MAINTENANCE" if until else "DECOMMISSIONED"}
    for back in (remove_exclusions(out, {DATANODE}), readmitted(out, NAMES)):
        assert_fields_kept(back)
        assert not parse_exclusions(back, 10)
        assert bool(allowed(back) & NAMES) == bool(allowed(back)) == bool(allowed(before))


def test_a_recommission_moves_the_fields_to_the_remaining_entry() -> None:
    entries = [{"hostName": "dn1"}, {"hostName": "10.0.0.1", "adminState": "DECOMMISSIONED", **FIELDS}]
    assert json.loads(readmitted(json.dumps(entries), NAMES)) == [{"hostName": "dn1", **FIELDS}]
