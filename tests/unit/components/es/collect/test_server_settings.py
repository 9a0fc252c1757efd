"""A node's running settings, compared with elasticsearch.yml as people write it."""

from __future__ import annotations

import pytest

from bdops.components.es.collect.server_settings import SUPPORT, running_settings
from bdops.core.server_settings import ServerSettings, Setting, SettingsFile
from bdops.server_settings.compare import file_differences
from bdops.server_settings.formats import parse_settings
from bdops.server_settings.keys import comparable_entries

STARTED = {
    "client.type": "node",
    "cluster.initial_master_nodes": ["node1", "node2"],
    "cluster.name": "elasticsearch",
    "http.type.default": "netty4",
    "node.attr.rack": "r1",
    "node.attr.xpack.installed": "true",
    "node.name": "node1",
    "path.data": ["/data/1", "/data/2"],
    "path.home": "/usr/share/elasticsearch",
    "path.logs": "/var/log/elasticsearch",
    "transport.features.x-pack": "true",
}
FLAT = "node.attr.rack: r1\npath.data: /data/1/, /data/2\n"


def pending(text: str) -> list[str]:
    entries = comparable_entries(SUPPORT, parse_settings("yaml", text))
    server = ServerSettings(name="node1", settings=running_settings(STARTED, {}))
    differences = file_differences(SUPPORT, server, SettingsFile(name="node1", entries=entries, changed=True))
    return [difference.key for difference in differences if difference.state == "pending"]


@pytest.mark.parametrize(
    ("text", "keys"),
    [
        (FLAT, []),
        ("node:\n  attr.rack: r1\npath:\n  data:\n    - /data/1\n    - /data/2\n", []),
        ("node.attr.rack: ${RACK}\nnode.name: ${HOSTNAME}\npath.data: [/data/1, /data/2]\n", []),
        (f"{FLAT}xpack.security.transport.ssl:\n  verification_mode: certificate\n  keystore.path: node.p12\n", []),
        (f"{FLAT}http.max_content_length: 200mb\n", ["http.max_content_length"]),
        ("path.data: /data/1,/data/2\n", ["node.attr.rack"]),
    ],
    ids=["flat", "nested", "variables", "keys that the API omits", "added", "removed"],
)
def test_only_a_real_difference_is_pending(text: str, keys: list[str]) -> None:
    assert pending(text) == keys


def test_a_transient_value_outranks_the_persistent_one_and_the_file() -> None:
    levels = {"persistent": {"a": "2", "b": ["x", "y"]}, "transient": {"a": "3"}, "defaults": {"c": "4"}}
    assert running_settings({"a": "1"}, levels) == {
        "a": Setting(value="3", kind="dynamic", source="transient", started_with="1"),
        "b": Setting(value="x,y", kind="dynamic", source="persistent"),
        "c": Setting(value="4", kind="default", source="default"),
    }
