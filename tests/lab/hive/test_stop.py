"""The stop and the start of a HiveServer2, a minor compaction and a proof, each from the command line."""

from __future__ import annotations

from pathlib import Path

from bdops.components.hive.advisor.examine import open_hive
from bdops.components.hive.advisor.prove import refuse_local_mode
from bdops.components.hive.client.discovery import read_discovery
from bdops.components.hive.client.server import Server
from bdops.components.hive.facts import cluster
from bdops.components.hive.lab import servers as hive
from bdops.components.hive.settings import SERVER
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.hive.queries import BAD

PATIENT = ("--timeout", "30s")


def registered(lab: Lab) -> list[str]:
    znodes = read_discovery(lab.deployment("hive").settings, 30).znodes
    return sorted(cluster.address_in(znode).partition(":")[0] for znode in znodes)


def test_a_minor_compaction_merges_the_deltas_and_writes_no_base(optional_lab: Lab, optional_bdops: Bdops) -> None:
    with Server(hive.instance(optional_lab, SERVER, "node4"), timeout_s=180) as server:
        server.execute("DROP TABLE IF EXISTS few_deltas")
        server.execute("CREATE TABLE few_deltas (id int) STORED AS ORC TBLPROPERTIES ('transactional'='true')")
        for id in (1, 2):
            server.execute(f"INSERT INTO few_deltas VALUES ({id})", conf={"hive.stats.autogather": "false"})
        done = optional_bdops("hive", "compact", "few_deltas", "--minor", "--yes", *PATIENT, timeout_s=300)
        assert done.returncode == 0, done.stderr
        # A delta is named by its first and its last write: delta_0000001_0000002_v0000042.
        names = [path.name.split("_") for path in (hive.warehouse(optional_lab) / "managed" / "few_deltas").iterdir()]
        assert [name for name in names if name[0] == "base"] == []
        assert sum(name[0] == "delta" and name[1] != name[2] for name in names) == 1, names
        assert sorted(server.execute("SELECT id FROM few_deltas").rows) == [(1,), (2,)]


def test_a_proof_is_reported_in_json(optional_bdops: Bdops) -> None:
    argv = ("hive", "advise", BAD["HIDDEN_FILTER"], "--database", "shop", "--prove", "-o", "json")
    done = optional_bdops(*argv, "--timeout", "120s", timeout_s=600)
    assert done.returncode == 0, done.stdout + done.stderr
    data = done.json["data"]
    (finding,) = (entry for entry in data["findings"] if entry["rule"] == "HIDDEN_FILTER")
    proof = finding["proof"]
    assert (proof["verdict"], proof["equal"]) == ("proved", True), proof
    assert proof["old"]["rows"] >= 2 * proof["new"]["rows"], proof
    assert finding["statements"]
    assert [entry["not_proved"] for entry in data["queries"]] == [None]


def test_no_proof_runs_inside_hiveserver2_unless_the_inventory_allows_it(
    optional_lab: Lab, optional_bdops: Bdops, tmp_path: Path
) -> None:
    inventory = optional_lab.inventory.read_text().replace("prove_in_local_mode: true", "prove_in_local_mode: false")
    (file := tmp_path / "inventory.yaml").write_text(inventory)
    argv = ("hive", "advise", BAD["HIDDEN_FILTER"], "--database", "shop", *PATIENT)
    refused = optional_bdops(*argv, "--prove", BDOPS_INVENTORY=str(file), timeout_s=300)
    assert (refused.returncode, "tez.local.mode" in refused.stderr) == (5, True), refused.stderr
    assert "HIDDEN_FILTER" in optional_bdops(*argv, BDOPS_INVENTORY=str(file), timeout_s=300).stdout
    with open_hive(optional_lab.deployment("hive"), timeout_s=120, deadline_s=120) as on_yarn:
        on_yarn.run("SET tez.local.mode=false", {})
        refuse_local_mode(on_yarn)


def test_a_hiveserver2_is_stopped_and_started_and_the_last_one_stays(optional_lab: Lab, optional_bdops: Bdops) -> None:
    lab, bdops = optional_lab, optional_bdops
    try:
        stopped = bdops("hive", "stop", "node4", "--yes", *PATIENT, timeout_s=600)
        assert stopped.returncode == 0, stopped.stderr
        assert (lab.pid(SERVER, "node4"), registered(lab)) == (None, ["node3"])
        assert hive.serves(hive.instance(lab, SERVER, "node3"))
        last = bdops("hive", "stop", "node3", "--dry-run", *PATIENT)
        assert (last.returncode, "HIVE_LAST_SERVER" in last.stderr) == (5, True), last.stderr
        started = bdops("hive", "start", "node4", "--yes", *PATIENT, timeout_s=700)
        assert started.returncode == 0, started.stderr
        assert (registered(lab), hive.healthy(lab)) == (["node3", "node4"], None)
        assert job_control.remains(lab) == []
    finally:
        job_control.abort_open(lab, bdops)
        lab.start(SERVER, "node4")
        hive.await_serving(lab, SERVER, ["node4"])
