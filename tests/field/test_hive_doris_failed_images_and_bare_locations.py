"""Images that begin to fail, locations without a scheme, a session's lost folder, and offsets that go back."""

from __future__ import annotations

from pathlib import Path

import pytest

from bdops.components.doris.gates.rules import gate_facts
from bdops.components.doris.log_lines import LOG_RULES as DORIS
from bdops.components.hive.log_lines import LOG_RULES as HIVE
from bdops.core.gate import Permission
from bdops.logs.matcher import LogRules
from tests.field.test_hive_doris_before_an_alarm import WELL
from tests.field.test_hive_doris_full_pools_and_queues import master
from tests.field.test_hive_doris_old_addresses_and_large_images import read
from tests.field.test_hive_doris_sound_disks_and_other_clients import said, timed_out
from tests.field.test_hive_families import advised
from tests.field.test_reports_hive_doris import result
from tests.support.doris.answers import Cluster

TABLE = "Database Name: shop, Table Name: orders"
GONE = "java.io.FileNotFoundException: File does not exist: hdfs://nn/"
SESSION = f"{GONE}tmp/hive/ana/_tez_session_dir/40c4"
WENT_BACK = "2024-07-29 15:57:28,122 WARN (scheduler|55) Kafka offset fallback. partition: 0, cache offset: 5"


@pytest.mark.parametrize(
    ("known", "text", "words"),
    [
        # https://github.com/mattshma/bigdata/issues/44
        (HIVE, "MetaException(message:Wrong FS: hdfs://nn:8020/w/t, expected: hdfs://ha)", "-updateLocation"),
        # https://github.com/cloudera-labs/hive-sre/issues/55
        (HIVE, f"{TABLE}, Location: /w/orders, Error: missing location scheme.", "SET LOCATION"),
        # What else the validation says of a location, also in the words of an older release.
        (HIVE, f"{TABLE}, location: /w/orders, error: missing location scheme", "SET LOCATION"),
        (HIVE, f"{TABLE}, Location: hdfs://ha, Error: missing location path.", "SET LOCATION"),
        (HIVE, f"{TABLE}, Error: empty location", "SET LOCATION"),
        (HIVE, f"{TABLE}, Location: hdfs://nn:8020/w/orders, Error: mismatched server.", "-updateLocation"),
        # https://github.com/apache/hive/pull/4015
        (HIVE, f"{SESSION}/.tez/application_1_7/tez.session.local-resources.pb", "client end"),
        (HIVE, f"{SESSION}-resources/hive-exec.jar", "client end"),
        (HIVE, f"{GONE}w/orders/000000_0", "overwrite the table"),
        # https://github.com/trinodb/trino/issues/19350
        (HIVE, timed_out("getPartitionNamesByFilter"), "partitions"),
        # https://github.com/apache/doris/pull/39181
        (DORIS, WENT_BACK, "topic changed"),
        # https://github.com/apache/doris/issues/7629
        (DORIS, "I0105 10:53:46.8 2 c.h:86] ApiVersionRequest failed: Local: Bad message format", "version.fallback"),
    ],
)
def test_a_log_leads_to_the_cause(known: LogRules, text: str, words: str) -> None:
    assert words in said(known, text)


def test_not_in_is_named() -> None:
    # https://blog.51cto.com/u_15127650/4783454
    assert "NOT EXISTS" in " ".join(advised("SELECT id FROM orders WHERE id NOT IN (SELECT user_id FROM orders)").notes)


def test_partitions_ask_for_a_tag_that_no_backend_has(tmp_path: Path) -> None:
    # https://github.com/apache/doris/issues/22671
    error = 'Failed to find enough backend. replication tag: {"location" : "tag1"}'
    state = read(Cluster("3.0", jobs={"DYNAMIC PARTITION TABLES": [("ERROR", 60, error)]}), tmp_path)
    found = result(state, "DORIS_JOBS")
    assert "tag1" in found.objects[0].detail
    assert "table's tag" in (found.hint or "")


def test_a_full_disk_refuses_an_update(tmp_path: Path) -> None:
    # https://github.com/apache/doris/issues/49252
    assert "DORIS_DISK" in said(DORIS, "detailMessage = disk /data/1 on backend 10001 exceed limit usage")
    cluster = Cluster("3.0")
    cluster.backends["be1"].disks = {"/data/1": 95.3}
    assert "95 % full" in result(read(cluster, tmp_path), "DORIS_DISK").objects[0].detail


@pytest.mark.parametrize(("written", "failed"), [(40, 25), (40, 1), (None, 3)])
def test_earlier_images_do_not_make_a_stop_safe(written: int | None, failed: int) -> None:
    # https://github.com/apache/doris/issues/1801
    [obstacle] = gate_facts(master(images_written=written, failed={"image_write": failed})).obstacles
    assert (obstacle.rule, obstacle.verdict, obstacle.acceptable) == ("DORIS_FE_NO_IMAGE", Permission.REFUSE, True)
    assert obstacle.instances == {fe.instance for fe in WELL.frontends or ()}


def test_an_image_that_was_only_not_sent_forbids_no_stop() -> None:
    assert not gate_facts(master(images_written=40, failed={"image_push": 3})).obstacles
