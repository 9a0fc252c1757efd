"""The cluster state that a follower returns is the elected master's."""

from __future__ import annotations

from contextlib import closing

import pytest

from bdops.components.es.collect.cluster_state import (
    STATE_PARAMS,
    STATE_PATH,
    VERSION_PARAMS,
    VERSION_PATH,
    state_version,
)
from bdops.components.es.lab.api import any_node, node_of
from bdops.components.es.lab.servers import HOSTS
from bdops.components.es.operations.driver import EsDriver
from bdops.lab.lab import Lab

pytestmark = pytest.mark.lab("es")
CALL_S = 60.0
INDEX = "state-version"


def test_every_node_has_a_copy_that_includes_the_published_version(lab: Lab, eventually) -> None:
    published = state_version(any_node(lab).get(VERSION_PATH, VERSION_PARAMS, timeout_s=CALL_S))
    assert published.master_name in HOSTS
    local = {**STATE_PARAMS, "local": "true"}

    def is_current(host: str) -> bool:
        return state_version(node_of(lab, host).get(STATE_PATH, local, timeout_s=CALL_S)).includes(published)

    eventually(lambda: all(map(is_current, HOSTS)), CALL_S)


def test_the_next_poll_sees_a_changed_index_setting(lab: Lab) -> None:
    node = any_node(lab)
    node.put(INDEX, {"settings": {"number_of_replicas": 0}}, timeout_s=CALL_S)
    try:
        with closing(EsDriver(lab.deployment("es"))) as driver:
            for limit in (1001, 1002):
                node.put(f"{INDEX}/_settings", {"index.mapping.total_fields.limit": limit}, timeout_s=CALL_S)
                indices = driver.read(timeout_s=CALL_S).indices or ()
                assert [index.most_fields for index in indices if index.name == INDEX] == [limit]
    finally:
        node.delete(INDEX, timeout_s=CALL_S)
