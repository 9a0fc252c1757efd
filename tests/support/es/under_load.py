"""Runs clients against a lab's Elasticsearch during a job, and evaluates what they saw."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from bdops.components.es.lab import servers as es
from bdops.components.es.lab.api import any_node
from bdops.lab.lab import Lab
from tests.support import job_control

INDEX = "observed"
CALL_S = 30.0


@contextmanager
def observed(lab: Lab) -> Iterator[job_control.Observed]:
    """Clients work while this lasts; afterwards the report is there, and the index of their documents is gone."""
    node = any_node(lab)
    node.delete(INDEX, timeout_s=CALL_S)
    mapping = {"properties": {"n": {"type": "long"}, "text": {"type": "text"}}}
    body = {"settings": {"number_of_shards": 2, "number_of_replicas": 1}, "mappings": mapping}
    node.put(INDEX, body, {"wait_for_active_shards": "all"}, timeout_s=CALL_S)
    urls = ",".join(f"http://{lab.host(h).address}:{es.HTTP_PORT}" for h in es.HOSTS)
    try:
        with job_control.observing("es", INDEX, urls, timeout_s=120) as report:
            yield report
    finally:
        any_node(lab).delete(INDEX, timeout_s=CALL_S)


def master_of(lab: Lab) -> str:
    params = {"filter_path": "master_node,nodes.*.name"}
    view = any_node(lab).get("_cluster/state/master_node,nodes", params, timeout_s=CALL_S)
    return str(view["nodes"][view["master_node"]]["name"])


def assert_well_observed(report: job_control.Observed) -> None:
    """Every acknowledged document is there once, all requests were served, one node was down at most."""
    assert report["violations"] == []
    assert report["documents"] > 200
    assert report["stored"] >= report["documents"]
    assert report["most_down"] <= 1, report["down_seen"]
    assert report["fewest_members"] >= 2
    assert report["most_masters"] == 1
    assert report["samples"] > 20
