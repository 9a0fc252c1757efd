"""Tokens that a restart loses, what piles up on Hive's hosts, and work that the master of Doris silently leaves out.

The states, and the lines of Hive's logs, are inferred from the reports. The data file is of a real Hive 4.0.1.
"""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.components.doris.gates import rules as doris_gates
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.facts import cluster
from bdops.components.hive.gates import restart as gates
from bdops.components.hive.operations import restart
from bdops.logs.java_libraries import meaning_of
from bdops.logs.matcher import explain
from tests.field.test_hive_doris_old_addresses_and_large_images import doris_advice, read, told
from tests.support.doris.answers import Cluster
from tests.support.hive.states import HEALTHY, M1, changed

SASL, STORE = "hive.metastore.sasl.enabled", "hive.cluster.delegation.token.store.class"
SECURITY = "org.apache.hadoop.hive.metastore.security."


def hive_advice(text: str) -> str:
    assert HIVE.messages
    return " ".join(trouble.advice for trouble, _, _ in explain(text.splitlines(), HIVE.messages))


@pytest.mark.parametrize(
    ("settings", "loses"),
    [
        ({SASL: "true"}, True),
        ({SASL: "true", STORE: f"{SECURITY}MetastoreDelegationTokenManager"}, True),
        ({SASL: "TRUE", STORE: "org.apache.hadoop.hive.thrift.MemoryTokenStore"}, True),
        ({SASL: "true", STORE: f"{SECURITY}DBTokenStore"}, False),
        ({SASL: "true", STORE: f"{SECURITY}ZooKeeperTokenStore"}, False),
        ({SASL: "false"}, False),
    ],
)
def test_a_stop_that_ends_tokens_is_refused(settings: dict[str, str], loses: bool) -> None:
    # https://github.com/trinodb/trino/issues/10534
    assert settings.keys() <= set(cluster.METASTORE_CONF)
    obstacles = gates.gate_facts(changed(HEALTHY, M1, settings=settings)).obstacles
    assert [(one.rule, one.instances) for one in obstacles] == [("HIVE_TOKENS", {M1})] * loses


def test_a_plan_names_the_costs_that_a_yes_names() -> None:
    state = replace(HEALTHY, compactions=None)
    noted = gates.gate_facts(state).notes
    assert noted
    for name, note in noted.items():
        assert note.split("; ")[-1] in " ".join(restart.consequences(state, [name], "restart", 60))


def test_a_token_that_is_not_known_may_have_ended_with_a_restart() -> None:
    said = hive_advice("TTransportException: Peer indicated failure: DIGEST-MD5: IO error acquiring password")
    assert "restart" in said
    assert "delegation-token.cache-ttl" in said


def test_operation_logs_may_stay_open_without_their_sessions() -> None:
    # https://github.com/apache/hive/pull/2432
    said = hive_advice("java.io.FileNotFoundException: /tmp/hive/operation_logs/3f1c/hive_1 (Too many open files)")
    assert "HIVE-24590" in said


def test_why_says_whose_folders_fill_tmp() -> None:
    # https://github.com/TOSIT-IO/tdp-collection/issues/477
    assert "hive.downloaded.resources.dir" in HIVE.causation.unseen["hive"]


@pytest.mark.parametrize("kind", ["NoRouteToHostException", "ConnectException"])
def test_a_caller_without_a_free_port_is_not_sent_to_the_firewall(kind: str) -> None:
    # https://github.com/prestodb/presto/pull/6859
    said = meaning_of(f"TTransportException: java.net.{kind}: Cannot assign requested address")
    assert "ip_local_port_range" in said
    assert "firewall" not in said


def test_a_server_that_cannot_listen_is_still_sent_to_its_address() -> None:
    assert "ip address" in meaning_of("java.net.BindException: Cannot assign requested address")


def test_a_frontend_that_fills_again_and_again_leads_to_a_histogram(tmp_path: Path) -> None:
    # https://github.com/apache/doris/issues/27594
    cluster = Cluster("3.0")
    cluster.frontends["fe2"].old_heap = 78 * 2**30 // 10
    assert "jmap -histo" in told(read(cluster, tmp_path), "DORIS_FE_HEAP")


def test_a_compaction_that_fails_each_time_is_why_versions_pile_up() -> None:
    # https://github.com/apache/doris/issues/58523
    line = "W20251128 15:19:49.4 3 tablet.cpp:1858] failed to do cumulative compaction, tablet=7 : [INVALID_ARGUMENT]\n"
    assert "versions pile up" in doris_advice(line * 3)


@pytest.mark.parametrize(("name", "is_told"), [("fe2", True), ("fe1", False)])
def test_a_master_that_makes_no_dynamic_partitions_is_named(tmp_path: Path, name: str, is_told: bool) -> None:
    # https://github.com/apache/doris/issues/5042
    cluster = Cluster("0.15")
    cluster.frontends[name].config["dynamic_partition_enable"] = "false"
    assert ("dynamic_partition_enable" in told(read(cluster, tmp_path), "DORIS_SETTINGS_LEFT")) == is_told


@pytest.mark.parametrize(
    ("kind", "step", "leads_to"),
    [
        ("BACKUP", "UPLOAD_INFO", "SHOW REPOSITORIES"),
        ("BACKUP", "SAVE_META", "tmp_dir"),
        ("BACKUP", "UPLOADING", "SHOW REPOSITORIES"),
        ("RESTORE", "DOWNLOADING", "SHOW REPOSITORIES"),
        ("BACKUP", "SNAPSHOTING", "be.WARNING"),
    ],
)
def test_a_job_that_stands_leads_to_who_does_its_step(tmp_path: Path, kind: str, step: str, leads_to: str) -> None:
    # https://github.com/apache/doris/issues/3001
    said = told(read(Cluster("0.15", jobs={kind: [(step, 5 * 3600, "")]}), tmp_path), "DORIS_JOBS")
    assert leads_to in said
    assert ("be.WARNING" in said) == (step not in ("UPLOAD_INFO", "SAVE_META"))


def test_a_master_too_full_for_an_image_makes_each_start_long(tmp_path: Path) -> None:
    # https://github.com/apache/doris/issues/3966
    cluster = Cluster("0.15", images={"image_write": (0, 0), "image_push": (0, 0)})
    cluster.frontends["fe2"].old_heap = 6 * 2**30
    state = read(cluster, tmp_path)
    assert "writes no image" in told(state, "DORIS_FE_HEAP")
    notes = doris_gates.gate_facts(state).notes
    assert all("replay" in notes[f"prod/doris/fe{n}/fe"] for n in (1, 2, 3))
    roomy = replace(state, figures=tuple(replace(one, old_heap=2**30) for one in state.figures or ()))
    assert "replay" not in str(doris_gates.gate_facts(roomy).notes)
