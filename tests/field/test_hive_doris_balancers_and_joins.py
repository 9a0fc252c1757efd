"""Hive behind a load balancer, old transactional tables, FEs that do not join, and routine loads without threads."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from bdops.components.doris.log_lines import LOG_RULES as DORIS
from bdops.components.doris.state import Loads, RoutineLoad
from bdops.components.hive.log_lines import LOG_RULES as HIVE
from bdops.components.hive.state import Lock
from bdops.components.trino.log_lines import LOG_RULES as TRINO
from bdops.logs.matcher import LogRules, explain
from tests.field.test_reports_hive_doris import OLAP, result
from tests.support.hive.states import HEALTHY
from tests.unit.components.doris.test_doris_checks import judged, seen, set_

OLD_ACID = (
    "PrestoException: Hive transactional tables are supported with Hive 3.0 and only after a major compaction has "
    "been run"
)
NO_VERSION = "TrinoException: Hive transactional tables are supported since Hive 3.0. Expected `hive.acid.version` in"
NO_THREAD = "failed to send task: errCode = 2, detailMessage = failed to submit task. error code: TOO_MANY_TASKS"


@pytest.mark.parametrize(
    ("known", "text", "said"),
    [
        # https://ultrabug.fr/Tech%20Blog/2017/2017-06-02-load-balancing-hadoop-hive-with-f5-big-ip/
        (HIVE, "GSSException: Failure unspecified at GSS-API level (Mechanism level: Checksum failed)", "balancer"),
        # https://github.com/GoogleCloudDataproc/initialization-actions/pull/278
        (HIVE, "HiveMetaException: Metastore schema version is not compatible. Hive Version: 2.3.0", "-upgradeSchema"),
        # https://github.com/trinodb/trino/issues/5569
        (HIVE, OLD_ACID, "bdops hive compact"),
        (HIVE, NO_VERSION, "bdops hive compact"),
        (TRINO, OLD_ACID, "bdops hive compact"),
        (TRINO, NO_VERSION, "bdops hive compact"),
        # https://github.com/ExpediaGroup/circus-train/issues/166
        (HIVE, "TTransportException: java.net.SocketTimeoutException: Read timed out", "fewer partitions"),
        # https://github.com/apache/doris/issues/5905
        (DORIS, "ERROR Current node is not in the electable_nodes list. will exit", "metadata_failure_recovery"),
        (DORIS, "WARN [BDBEnvironment.setup():110] metadata recovery mode, group has been reset.", "one FE alone"),
        # https://github.com/apache/doris/issues/2158
        (DORIS, "WARN failed to get fe node type from helper node: 10.0.0.1:9010.", "without `--helper`"),
        (DORIS, "WARN current node is not added to the group. please add it first.", "helper is down"),
        # https://github.com/apache/doris/issues/4056
        (DORIS, NO_THREAD, "routine_load_thread_pool_size"),
        (DORIS, "[TOO_MANY_TASKS]no room for a fragment", "SHOW PROCESSLIST"),
        # https://github.com/apache/doris/issues/1793
        (DORIS, '"Message": "body exceed max size, max_body_bytes=10737418240"', "streaming_load_max_mb"),
    ],
)
def test_a_log_leads_to_the_cause(known: LogRules, text: str, said: str) -> None:
    [(trouble, _, _)] = explain([text], known)
    assert said in trouble.advice


def test_a_lock_that_a_killed_insert_left_is_found() -> None:
    # https://iter01.com/573088.html
    then = HEALTHY.taken_at - timedelta(hours=3)
    left = Lock(id=7, table="db.t", waits=False, user="etl", host="edge", acquired_at=then, heard_at=then)
    waiting = replace(left, id=9, waits=True, blocked_by=7, acquired_at=None, heard_at=HEALTHY.taken_at)
    assert "should have ended it" in (result(replace(HEALTHY, locks=(left, waiting)), "HIVE_LOCKS").hint or "")


def test_a_load_into_too_few_tablets_leads_to_the_buckets() -> None:
    # https://github.com/apache/doris/issues/8600
    error = "tablet writer write failed, tablet_id=16817, txn_id=4089, err=-238"
    state = replace(OLAP, loads=(Loads(database="shop", done=0, failed=5, label="l", reason=error),))
    assert "more buckets" in (result(state, "DORIS_LOADS_FAILING").hint or "")


def test_a_routine_load_without_a_thread_leads_to_its_pool() -> None:
    state = replace(OLAP, routine_loads=(RoutineLoad(name="shop.k", paused=True, reason=NO_THREAD),))
    assert "max_routine_load_task_num_per_be" in (result(state, "DORIS_ROUTINE_LOADS").hint or "")


def test_a_third_follower_that_never_joined_is_named_and_not_asked_for(tmp_path: Path) -> None:
    hint = judged(seen(tmp_path, set_("fe3", runs=False, joined=False)))["FE_QUORUM"].hint or ""
    assert "fe3/fe" in hint
    assert "--helper" in hint
    assert "add a third" not in hint


def test_an_observer_that_never_joined_is_no_third_follower(tmp_path: Path) -> None:
    state = seen(tmp_path, set_("fe3", role="OBSERVER", runs=False, joined=False))
    assert "add a third" in (judged(state)["FE_QUORUM"].hint or "")
