"""`inventory init` of YARN, Flink and Trino, against servers that give saved answers."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
import yaml

from bdops.errors import BdopsError
from bdops.inventory.discovered import SeedAddress, discover_from_seed, inventory_text, require_valid
from tests.support import servers
from tests.support.answers import deployment_of
from tests.support.flink.builders import ANSWERS
from tests.support.yarn.builders import DATA

HERE = "127.0.0.1"
NODES = (DATA / "server" / "nodes.json").read_text()


def discover(system: str, pages: dict[str, Any], secured_in: Path | None = None) -> tuple[dict[str, Any], str]:
    """The system's section of a valid inventory, and all of its text."""
    ca, tls = servers.certificate(secured_in) if secured_in else (None, None)
    given = {"tls": {"ca": str(ca)}} if ca else {}
    with servers.serving(servers.http({page: json.dumps(output) for page, output in pages.items()}), tls=tls) as port:
        discovery = discover_from_seed(SeedAddress(component=system, host=HERE, port=port), given, timeout_s=20)
    text = inventory_text("prod", {system: discovery}, {system: given})
    require_valid(text, [system])
    return yaml.safe_load(text)["clusters"]["prod"]["components"][system], text


def conf(values: dict[str, str]) -> dict[str, Any]:
    return {"properties": [{"key": f"yarn.resourcemanager.{key}", "value": value} for key, value in values.items()]}


def test_a_standby_resourcemanager_leads_to_the_nodes_of_the_active_one() -> None:
    with servers.serving(servers.http({"nodes": NODES}), address="127.0.0.2") as port:
        pair = {"ha.enabled": "true", "ha.rm-ids": "a, b", "hostname.a": HERE, "webapp.address.b": f"127.0.0.2:{port}"}
        section, text = discover("yarn", {"info": {}, "conf": conf(pair)})
    assert section["instances"]["127.0.0.2/resourcemanager"] == {"http_port": port}
    assert section["roles"]["nodemanager"]["http_port"] == 8042
    assert "rack: r1" in text


def test_a_lone_resourcemanager_keeps_its_address_and_unlisted_nodes_are_noted() -> None:
    alone = {"hostname": "0.0.0.0", "admin.address": "${yarn.resourcemanager.hostname}:8141"}
    section, text = discover("yarn", {"info": {}, "conf": conf(alone)})
    manager = section["roles"]["resourcemanager"]
    assert (manager["hosts"], manager["admin_port"], "listed the nodes" in text) == (HERE, 8141, True)


def test_flink_reports_its_taskmanagers_but_not_its_standbys() -> None:
    section, text = discover("flink", {"config": ANSWERS["jobmanager config"], "taskmanagers": ANSWERS["taskmanagers"]})
    assert (section["roles"]["jobmanager"]["hosts"], "Add them" in text) == (HERE, True)
    assert "127.164." in section["roles"]["taskmanager"]["hosts"]
    on_yarn = [{"key": "execution.target", "value": "yarn-session"}]
    with pytest.raises(BdopsError, match="yarn-session"):
        discover("flink", {"config": on_yarn, "taskmanagers": ANSWERS["taskmanagers"]})


def test_the_trino_coordinator_reports_workers_without_tls_and_a_worker_reports_nothing(tmp_path: Path) -> None:
    columns = [{"name": name} for name in ("node_id", "http_uri", "node_version", "coordinator", "state")]
    rows = [[f"id{n}", f"http://node{n}:8780", "476", n == 1, "inactive" if n == 4 else "active"] for n in (1, 2, 3, 4)]
    info = {"nodeVersion": {"version": "476"}, "coordinator": True}
    pages = {"info": info, "statement": {"nextUri": "/v1/rows"}, "rows": {"columns": columns, "data": rows}}
    section, _ = discover("trino", pages, tmp_path)
    assert section["roles"] == {"coordinator": {"hosts": HERE}, "worker": {"hosts": "node[2-3]"}}
    own = {"hosts": ["node1"], "tls": section["tls"], "instances": {"node1": section["instances"]["node2"]}}
    (worker,) = deployment_of("trino", own).instances
    assert (worker.settings.port, worker.settings.tls) == (8780, None)
    with pytest.raises(BdopsError, match="is a worker"):
        discover("trino", {"info": {**info, "coordinator": False}})
