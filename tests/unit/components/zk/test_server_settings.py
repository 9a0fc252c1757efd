"""ZooKeeper's running settings, and the ports whose certificates are checked."""

from __future__ import annotations

import pytest

from bdops.components.zk.collect.certificates import tls_ports
from bdops.components.zk.collect.server_settings import canonical, conf_values, property_settings, reported_settings
from bdops.components.zk.settings import Settings
from bdops.components.zk.state import Server
from bdops.core.model import Tls

CONF = """\
clientPort=2181
secureClientPort=-1
dataDir=/data/version-2
dataDirSize=67108880
dataLogDir=/data/version-2
tickTime=2000
maxClientCnxns=60
minSessionTimeout=4000
maxSessionTimeout=60000
serverId=1
membership: 
server.1=a:2888:3888:participant;0.0.0.0:2181
version=0
"""  # noqa: W291 - as the server prints it


def test_defaults_and_what_is_no_setting_are_recognized():
    settings = reported_settings(conf_values(CONF))
    assert {key: (s.value, s.kind) for key, s in settings.items() if s.kind != "default"} == {
        "clientPort": ("2181", "static"),
        "dataDir": ("/data", "file"),
        "tickTime": ("2000", "file"),
        "maxSessionTimeout": ("60000", "file"),
        "server.1": ("a:2888:3888:participant;0.0.0.0:2181", "static"),
    }


def test_java_properties_get_the_keys_of_zoo_cfg():
    settings = property_settings({"zookeeper.snapCount": "5", "zookeeper.log.dir": "/log", "user.name": "zk"})
    assert {key: s.value for key, s in settings.items() if s.kind != "default"} == {"snapCount": "5"}
    assert settings["skipACL"].value is None


@pytest.mark.parametrize(
    ("key", "in_file", "reported", "is_same"),
    [
        ("server.1", "a:2888:3888", "a:2888:3888:participant;0.0.0.0:2181", True),
        ("server.1", "a:2888:3888", "a:2888:3888:observer", False),
        ("dataDir", "/data/", "/data", True),
    ],
)
def test_equivalent_values(key, in_file, reported, is_same):
    assert (canonical(key, in_file) == canonical(key, reported)) is is_same


@pytest.mark.parametrize(
    ("settings", "version", "values", "ports"),
    [
        (Settings(), "3.9.5", {"secureClientPort": "-1"}, {}),
        (Settings(), "3.9.5", {"secureClientPort": "2281", "sslQuorum": "true"}, {"secure": 2281, "quorum": 3888}),
        (Settings(), "3.5.5", {"sslQuorum": "true"}, {}),
        (Settings(), None, {"sslQuorum": "true"}, {}),
        (
            Settings(tls=Tls(), admin_tls=True),
            "3.9.5",
            {"secureClientPort": "2181", "sslQuorum": "true"},
            {"client": 2181, "admin": 8080},
        ),
    ],
)
def test_only_ports_that_use_tls_get_a_handshake(settings, version, values, ports):
    assert tls_ports(settings, Server(name="a", mode="follower", version=version), values) == ports
