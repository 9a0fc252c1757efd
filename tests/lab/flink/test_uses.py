"""`why` goes from a job to the Kafka of another cluster of the inventory."""

from __future__ import annotations

import zipfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from bdops.components.flink.lab import servers as flink
from bdops.components.kafka.lab import servers as kafka
from bdops.lab import jars, java
from bdops.lab.lab import Lab
from tests.conftest import Bdops

pytestmark = pytest.mark.lab("flink", "kafka")
CONNECTOR = ("org.apache.flink:flink-connector-kafka:4.0.1-2.0", "org.apache.flink:flink-connector-base:2.3.0")


@pytest.fixture
def failing_job(optional_lab: Lab, optional_bdops: Bdops, tmp_path: Path) -> Iterator[None]:
    """The job `orders` writes to a partition that has no leader."""
    lab, connector = optional_lab, jars.resolve("flink-kafka", CONNECTOR, cache=optional_lab.cache, say=print)
    class_path = f"{lab.class_path('flink')}:{jars.class_path(connector)}"
    source = Path(__file__).with_name("Orders.java")
    lab.run_java([java.require("javac"), "-proc:none", "-cp", class_path, "-d", str(tmp_path), str(source)])
    with zipfile.ZipFile(tmp_path / "orders.jar", "w") as jar:
        jar.writestr("META-INF/MANIFEST.MF", "Manifest-Version: 1.0\nMain-Class: Orders\n")
        jar.write(tmp_path / "Orders.class", "Orders.class")
        for library in connector.glob("*.jar"):
            jar.write(library, f"lib/{library.name}")
    assert optional_bdops("lab", "fault", "kafka-leaderless", "--name", lab.name).returncode == 0
    with flink.rest(lab, timeout_s=120) as rest:
        uploaded = rest.upload(tmp_path / "orders.jar", "orders.jar")
        arguments = [f"{lab.host('node1').address}:{kafka.PORT}", "fault-leaderless"]
        job = rest.call("POST", f"/jars/{uploaded}/run", {"programArgsList": arguments, "parallelism": 1})["jobid"]
        rest.call("DELETE", f"/jars/{uploaded}")
    yield
    with flink.rest(lab, timeout_s=120) as rest:
        rest.call("PATCH", f"/jobs/{job}")
    assert optional_bdops("lab", "fault", "--heal", "--name", lab.name, timeout_s=600).returncode == 0


def two_clusters(lab: Lab, file: Path, uses: list[str]) -> str:
    inventory = yaml.safe_load(lab.inventory.read_text())
    whole = inventory["clusters"][lab.name]
    inventory["clusters"] = {
        "events": whole | {"components": {"kafka": whole["components"]["kafka"]}},
        "streams": whole | {"components": {"flink": whole["components"]["flink"]}, "uses": uses},
    }
    file.write_text(yaml.safe_dump(inventory))
    return str(file)


def codes(explanations: list[dict[str, Any]]) -> list[str]:
    return [code for explanation in explanations for code in (explanation["code"], *codes(explanation["because"]))]


def test_why_goes_from_a_job_to_a_partition_of_a_cluster_that_it_uses(
    optional_lab: Lab, optional_bdops: Bdops, failing_job: None, tmp_path: Path, eventually
) -> None:
    def chain(uses: list[str]) -> list[str]:
        inventory = two_clusters(optional_lab, tmp_path / "inventory.yaml", uses)
        return codes(optional_bdops("why", "orders", "-o", "json", BDOPS_INVENTORY=inventory).json["data"]["why"])

    result = eventually(lambda: "KAFKA_OFFLINE_PARTITIONS" in (chain_codes := chain(["events"])) and chain_codes, 120)
    assert (
        result.index("FLINK_JOB_RESTARTING") < result.index("KAFKA_OFFLINE_PARTITIONS") < result.index("HOST_SERVICE")
    )
    assert "KAFKA_OFFLINE_PARTITIONS" not in chain([])
