"""The advice for JournalNodes that cannot write. The wrong way to initialize one discards edits."""

from __future__ import annotations

from dataclasses import replace

import pytest

from tests.support.answers import check_of
from tests.support.hdfs.states import healthy, with_namenodes

EMPTY = {"error": "JournalNotFormattedException", "error_kind": "answered", "last_txid": None}
FULL = {"error": "No space left on device", "error_kind": "answered", "last_txid": None}
DOWN = {"error": "Connection refused", "error_kind": "not_running", "last_txid": None}


@pytest.mark.parametrize(
    ("journals", "cause"),
    [
        (({}, {}, EMPTY), "one_empty"),
        (({}, {"last_txid": 5}, EMPTY), "majority_empty"),
        (({}, EMPTY, EMPTY), "majority_empty"),
        (({"last_txid": None}, EMPTY, EMPTY), "majority_empty_source_unknown"),
        (({}, DOWN, EMPTY), "start_others_first"),
        ((EMPTY, EMPTY, EMPTY), "all_empty"),
        (({}, {}, FULL), "disk_full"),
        (({}, {}, DOWN), "down"),
    ],
)
def test_the_cause_without_an_active_namenode(journals: tuple[dict[str, object], ...], cause: str) -> None:
    state = with_namenodes(healthy(), state="standby")
    nodes = tuple(replace(node, **fields) for node, fields in zip(state.journalnodes or (), journals, strict=True))
    result = check_of(replace(state, journalnodes=nodes, journal_streams=None), "HDFS_JOURNAL_QUORUM")
    assert result.cause == f"hdfs.journal.{cause}"
