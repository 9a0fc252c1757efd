"""A client's own limit, a metastore that was away for a while, drains that do not end, and rows written one by one.

The data file has what a real Hive 4.0.1 answered.
"""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.components.doris import state as doris
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.logs.matcher import explain
from tests.field.test_hive_doris_before_an_alarm import WELL, first_be
from tests.field.test_reports_hive_doris import result
from tests.support.hive.recorded import Recorded, load, printed

FILE = Path(__file__).with_name("data") / "hive-counts-and-single-rows.json.gz"
SLOW = {
    # https://github.com/cweijan/vscode-database-client/issues/1683
    "SELECT count(*) FROM t": "COUNT_BY_SCAN",
}
REFUSED = (
    "Could not connect to meta store using any of the URIs provided. Most recent failure: "
    "org.apache.thrift.transport.TTransportException: java.net.ConnectException: Connection refused"
)
LOGGED = [
    # https://github.com/cloudera/hue/issues/2650
    ("hive", "Too many open sessions. Stop a running query before starting a new one", "max_number_of_sessions"),
    # https://github.com/streamsets/tutorials/issues/47
    ("hive", REFUSED, "connections open"),
    # https://github.com/apache/doris/issues/220
    ("doris", "ERROR 1050 (42S01): Failed to find enough host in all backends. need: 3", "replication_num"),
    # https://github.com/apache/doris/issues/9273
    ("doris", "ERROR (heartbeat mgr|22) write bdb failed. will exit. journalId: 200667", "no majority"),
    # https://github.com/apache/doris/issues/18766
    (
        "doris",
        "at com.sleepycat.je.rep.InsufficientLogException.initRepImpl(Unknown Source)",
        "--helper",
    ),
]


@pytest.mark.parametrize(("text", "words"), SLOW.items())
def test_a_slow_statement_is_explained(text: str, words: str) -> None:
    hive = Recorded(load(FILE))
    assert words in printed(hive, text)


@pytest.mark.parametrize(("system", "line", "words"), LOGGED)
def test_a_message_leads_to_its_cause(system: str, line: str, words: str) -> None:
    messages = (HIVE if system == "hive" else DORIS).messages
    assert messages
    [(trouble, _, _)] = explain([line], messages)
    assert words in trouble.advice


def test_a_drain_waits_for_tablets_that_only_the_master_counts() -> None:
    # https://github.com/apache/doris/issues/3119
    state = first_be(draining=True, tablets=54_336, data_bytes=0)
    assert "lost count" in (result(state, "DORIS_TABLET_COUNTS").hint or "")


@pytest.mark.parametrize(
    ("leaving", "empty", "is_blamed"), [("default", "default", False), ("hot", "hot", False), ("default", "hot", True)]
)
def test_the_tag_of_empty_backends_is_blamed_only_if_no_tablet_has_it(
    leaving: str, empty: str, is_blamed: bool
) -> None:
    # https://github.com/apache/doris/issues/8514
    first, *others = WELL.backends or ()
    backends = (
        replace(first, draining=True, tablets=1, group=leaving),
        *(replace(be, tablets=0, group=empty) for be in others),
    )
    databases = (doris.Database(id=1, name="shop", tablets=1, counts={"ReplicaRelocating": 1}),)
    state = replace(WELL, backends=backends, databases=databases, spreads=(doris.Spread(table="shop.t", replicas=1),))
    assert ("names that tag" in result(state, "DORIS_TABLET_COUNTS").summary) is is_blamed
    assert ("add a BE" if is_blamed else "history_tablets") in (result(state, "DORIS_DRAIN_STUCK").hint or "")
