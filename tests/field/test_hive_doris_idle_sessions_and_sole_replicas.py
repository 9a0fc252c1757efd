"""Sessions that keep room in YARN, deltas that a reader does not take, and tablets that had one replica.

The data file has what a real Hive 4.0.1 answered.
"""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.components.doris import state as doris
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.state import Session
from bdops.components.hive.views import lists
from bdops.components.trino.component import COMPONENT as TRINO
from bdops.logs.matcher import explain
from bdops.plugin.component import Component
from tests.field.test_hive_doris_before_an_alarm import WELL
from tests.field.test_reports_hive_doris import result
from tests.support.hive.recorded import Recorded, load, printed
from tests.support.hive.states import HEALTHY, S4, changed

FILE = Path(__file__).with_name("data") / "hive-searches-and-partition-keys.json.gz"
TOLD = {
    # http://cloudsqale.com/2018/10/05/simple-hive-queries-with-predicates-compressed-text-vs-orc-files/
    "SELECT * FROM clicks WHERE referral_id = 'abc'": "Are the files gzip",
    # https://github.com/trinodb/trino/issues/3014
    "SELECT max(ds) FROM logged WHERE ds IS NOT NULL": "hive.optimize.metadataonly",
    # https://github.com/trinodb/trino/issues/3113 (Hive itself prunes through the cast)
    "SELECT DISTINCT device_id FROM logged WHERE cast(ds AS date) >= cast('2020-02-01' AS date) "
    "AND cast(ds AS date) <= cast('2020-02-02' AS date)": "2 of 12 partitions",
}
SPLIT = "PrestoException: Error opening Hive split hdfs://nn/w/t/delta_0000001_0000002/bucket_00000 (offset=0): "
NO_INDEX = SPLIT + "rowsInRowGroup must be greater than zero"
LOGS = [
    # https://github.com/bitsondatadev/trino-getting-started/issues/48
    (HIVE, "PoolInitializationException: Failed to initialize pool: Too many connections", "max_connections"),
    # https://github.com/trinodb/trino/issues/22756
    (HIVE, "TTransportException: node1:9083: java.net.SocketTimeoutException: Read timed out", "fewer partitions"),
    # https://github.com/trinodb/trino/issues/3436
    (HIVE, NO_INDEX, "minor compaction"),
    (TRINO, NO_INDEX, "minor compaction"),
    (TRINO, SPLIT + "an error that nobody knows", "SHOW COMPACTIONS"),
    # https://github.com/apache/doris/issues/19776
    (DORIS, "errCode = 2, detailMessage = tablet 2061984 has few healthy replica: 1", "SHOW TABLET"),
    (DORIS, "shadow tablet 17 has few healthy replicas", "be.WARNING"),
    (DORIS, "rollup tablet 17 has few healthy replicas: [], rollup job: 9", "be.WARNING"),
]


@pytest.mark.parametrize("text", TOLD)
def test_a_slow_query_is_told_what_it_reads(text: str) -> None:
    hive = Recorded(load(FILE))
    assert TOLD[text] in printed(hive, text)


@pytest.mark.parametrize(("component", "text", "said"), LOGS)
def test_an_error_leads_to_its_cause(component: Component[Any], text: str, said: str) -> None:
    assert component.messages
    [(trouble, _, _)] = explain([text], component.messages)
    assert said in trouble.advice


@pytest.mark.parametrize(("idle_s", "is_named"), [(1800, True), (20, False), (None, False)])
def test_an_idle_session_may_keep_its_application(idle_s: int | None, is_named: bool) -> None:
    # https://github.com/apache/superset/issues/5153
    state = changed(HEALTHY, S4, sessions=(Session(id="s", user="superset", age_s=1900, idle_s=idle_s),))
    assert ("tez.session.am.dag.submit.timeout.secs" in lists.sessions(state).summary) is is_named


def test_why_leads_from_an_application_that_stays_to_the_sessions() -> None:
    assert "bdops hive sessions" in HIVE.causation.unseen["hive"]


@pytest.mark.parametrize(
    ("database", "said"),
    [
        ("__internal_schema", "`ReplicationNum` of 1"),  # https://github.com/apache/doris/issues/59312
        ("shop", "sync_tablet_meta"),  # https://github.com/apache/doris/issues/39080
    ],
)
def test_lost_tablets_lead_to_what_prevents_the_next_loss(database: str, said: str) -> None:
    lost = doris.Database(id=2, name=database, tablets=40, counts={"Unrecoverable": 4})
    assert said in (result(replace(WELL, databases=(lost,)), "DORIS_TABLETS_UNHEALTHY").hint or "")
