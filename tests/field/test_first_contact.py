"""Operators between their inventory and the first right answer: what they had written, and what their servers say.

Beside test_logins.py, whose small servers these are too.
"""

from __future__ import annotations

import json
import socket
import subprocess
import threading
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path

import pytest

from bdops.checks.model import Severity
from bdops.components.es.client.errors import trust_hint
from bdops.components.es.collect.discovery import parse_node as es_node
from bdops.components.kafka.collect.discovery import VOTERS, described
from bdops.components.kafka.state import Broker
from bdops.components.zk.client import four_letter
from bdops.core.model import Deployment, Host, Kerberos, Service, Ssh
from bdops.errors import BdopsError, ConfigError, NotAuthorised, StateUnknown, Unreachable, UsageError
from bdops.inventory.ansible import import_inventory
from bdops.inventory.discovered import SeedAddress, discover_from_seed, seed_instance
from bdops.inventory.load import load_inventory
from bdops.registry import component
from bdops.transport.http_errors import untrusted_hint
from bdops.transport.kerberos.login import NO_KEY, kerberos_error
from bdops.transport.services.managers import status_queries, statuses
from bdops.transport.ssh import connect
from bdops.transport.ssh.pool import SshPool
from tests.support.answers import check_of
from tests.support.servers import answers, serving
from tests.support.sshd import own_address, running_sshd
from tests.unit.collect.test_doors import unused_port
from tests.unit.components.hdfs.test_discovery import told
from tests.unit.components.host.test_checks import host as host_with
from tests.unit.components.host.test_checks import state


class TestLocalhost:
    """A broker that advertises localhost: who asked it by its address was then sent to their own machine.

    https://github.com/apache/gravitino/issues/3271
    """

    @pytest.mark.parametrize("host", ["localhost", "127.0.1.1"])
    def test_a_broker_is_where_it_was_asked(self, host: str) -> None:
        """127.0.1.1 is what Debian's /etc/hosts makes of a machine's own name."""
        one = seed_instance(SeedAddress.of("kafka", "192.168.1.44:19092"), {})
        broker, told = Broker(id=1, host=host, port=9092), {VOTERS: f"1@{host}:9093"}
        found = described(one, [broker], 1, told, by_zookeeper=False)
        assert [(s.address, s.settings["port"], s.settings["controller_port"]) for s in found.servers] == [
            ("192.168.1.44", 19092, 9093)
        ]
        assert any("advertised.listeners" in note for note in found.notes)

    def test_so_are_a_namenode_and_a_node_of_elasticsearch(self, monkeypatch: pytest.MonkeyPatch) -> None:
        conf = {"fs.defaultFS": "hdfs://localhost:9000", "dfs.namenode.rpc-address": "", "dfs.nameservices": ""}
        assert told(monkeypatch, conf, "nn1").servers[0].address == "nn1"
        assert es_node({"name": "a", "http": {"publish_address": "127.0.0.1:9200"}}, "es1").address == "es1"


@pytest.mark.parametrize("text", ["zk1:2181,zk2:2181,zk3:2181/kafka", "zk1:2181/kafka,zk2:2181/kafka"])
def test_a_connection_string_as_clients_have_it(text: str) -> None:
    """https://github.com/karafka/karafka/issues/59"""
    assert SeedAddress.of("zk", text) == SeedAddress(component="zk", host="zk1", port=2181)


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("https://ops:pw@my.host:443", "--setting es.user"),
        ("https://ops:p@ss,pw@my.host:443", "--setting es.user"),
        ("https://my.host/elasticsearch/", "proxy"),
    ],
)
def test_a_url_with_more_than_an_address(text: str, said: str) -> None:
    """Login and path were dropped, and what was then found at the root was not Elasticsearch.

    https://github.com/ElasticHQ/elasticsearch-HQ/issues/503
    """
    with pytest.raises(UsageError) as caught:
        SeedAddress.of("es", text)
    assert said in caught.value.message + (caught.value.hint or "")
    assert "pw@" not in caught.value.message


def test_nodes_that_have_no_address() -> None:
    """AWS hides them behind one: `KeyError: 'ip'`.

    https://github.com/elastic/elasticsearch-js/issues/1178
    """
    node = {"name": "600909800c2a", "version": "7.4.2", "roles": ["ingest", "master", "data"]}
    body = json.dumps({"nodes": {"fQOZTtH-T02SgbQWbiEL7w": node}})
    head = f"HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: {len(body)}\r\n\r\n"
    with serving(answers(head + body)) as port, pytest.raises(StateUnknown, match="does not say where its 1 node"):
        discover_from_seed(SeedAddress.of("es", f"127.0.0.1:{port}"), {}, timeout_s=5)


def test_the_port_of_the_file_system_for_that_of_the_web_pages() -> None:
    """https://github.com/mtth/hdfs/issues/171"""
    ipc = "It looks like you are making an HTTP request to a Hadoop IPC port."
    page = answers(f"HTTP/1.1 404 Not Found\r\nContent-type: text/plain\r\n\r\n{ipc}")
    with serving(page) as port, pytest.raises(BdopsError) as caught:
        discover_from_seed(SeedAddress.of("hdfs", f"hdfs://127.0.0.1:{port}"), {}, timeout_s=5)
    assert "50070 in Hadoop 2" in (caught.value.hint or "")


def test_a_zookeeper_at_another_port() -> None:
    """It was all the same to the client whether nothing listened there or nobody led: no session.

    https://github.com/stackabletech/documentation/pull/732
    """
    with pytest.raises(Unreachable) as caught:
        discover_from_seed(SeedAddress.of("zk", f"127.0.0.1:{unused_port()}"), {}, timeout_s=1)
    assert "connection refused" in caught.value.message
    assert "clientPort" in (caught.value.hint or "")


def test_a_chain_without_its_middle() -> None:
    """The right authority was named, and the advice was to name it, or another one.

    https://github.com/elastic/elasticsearch/issues/31725
    """
    assert "does not send the certificates between" in trust_hint("unable to get local issuer certificate")


@pytest.mark.parametrize(
    ("why", "word"),
    [
        ("IP address mismatch, certificate is not valid for '10.0.0.5'.", "verify_name"),
        ("certificate is not yet valid", "clock"),
        ("EE certificate key too weak", "longer key"),
        ("self-signed certificate in certificate chain", "security.ca"),
    ],
)
def test_another_certificate_is_another_matter(why: str, word: str) -> None:
    assert word in untrusted_hint(why, "security")


def test_a_keytab_with_keys_of_an_old_type() -> None:
    """Made with rc4-hmac alone. `No key table entry found` sounded as if it had no key of that user.

    https://github.com/danielqsj/kafka_exporter/issues/371
    """
    keytab = Kerberos(principal="demouser@EXAMPLE.COM", keytab="/etc/demo.keytab")
    found = kerberos_error(NO_KEY, "No key table entry found for demouser@EXAMPLE.COM", keytab, "kafka/b1")
    assert "encryption type" in found.message
    assert "klist -ekt" in (found.hint or "")
    assert "-norandkey" in (found.hint or ""), "a new key ends the logins of all who have the old one"


@pytest.mark.parametrize(
    "said",
    [
        "sudo: sorry, you must have a tty to run sudo",
        "ops is not in the sudoers file.  This incident will be reported.",
        "Sorry, user ops is not allowed to execute '/opt/zk status' as root on node1.",
    ],
)
def test_a_sudo_that_does_not_let_us(said: str) -> None:
    """A service by plain commands seemed stopped, and for the others a shut way in was looked for.

    https://github.com/rundeck/rundeck/issues/3475
    """
    service = Service(manager="commands", sudo=True, status=("/opt/zk", "status"))
    status = statuses(status_queries({"zk": service})[0], 1, said)["zk"]
    assert status.state == "unknown"
    one = host_with(1, service="unknown")
    found = check_of(state(one), "HOST_SERVICE")
    assert found.severity is Severity.UNKNOWN
    assert "sudoers" in (found.hint or "")


@pytest.fixture
def host(tmp_path: Path, eventually: Callable[..., object]) -> Iterator[Host]:
    with running_sshd(tmp_path, own_address(2), eventually, "MaxAuthTries 3") as one:
        yield one


def enter(host: Host) -> None:
    with SshPool([host]) as pool:
        pool.run(host, ["true"], timeout_s=10)


def test_a_host_key_that_an_authority_vouches_for(host: Host, tmp_path: Path) -> None:
    """ssh was in, and the tool asked whether the host was known.

    https://github.com/paramiko/paramiko/issues/771
    """
    known = tmp_path / "trusted"
    known.write_text(f"@cert-authority * {Path(f'{host.ssh.keys[0]}.pub').read_text()}")
    with pytest.raises(NotAuthorised) as caught:
        enter(replace(host, ssh=replace(host.ssh, known_hosts=str(known))))
    assert "@cert-authority" in (caught.value.hint or "")


class TestAnAgentWithManyKeys:
    """The server hangs up before the right one: its file, which has a passphrase, was named in vain.

    https://github.com/paramiko/paramiko/issues/1390
    """

    @pytest.fixture
    def agent(
        self, host: Host, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, eventually: Callable[..., object]
    ) -> Iterator[None]:
        key, socket = host.ssh.keys[0], str(tmp_path / "agent")
        monkeypatch.setenv("SSH_AUTH_SOCK", socket)
        with subprocess.Popen(["ssh-agent", "-D", "-a", socket], stdout=subprocess.DEVNULL) as running:
            try:
                eventually(Path(socket).exists, 10)
                for n in range(4):
                    other = str(tmp_path / f"other{n}")
                    subprocess.run(["ssh-keygen", "-qt", "ed25519", "-N", "", "-f", other], check=True)
                    subprocess.run(["ssh-add", "-q", other], check=True)
                subprocess.run(["ssh-add", "-q", key], check=True)
                subprocess.run(["ssh-keygen", "-qp", "-P", "", "-N", "word", "-f", key], check=True)
                yield
            finally:
                running.terminate()

    @pytest.mark.usefixtures("agent")
    def test_signs_for_the_named_one_first(self, host: Host) -> None:
        for name in (host.ssh.keys[0], f"{host.ssh.keys[0]}.pub"):
            enter(replace(host, ssh=replace(host.ssh, agent=True, keys=(name,))))

    @pytest.mark.usefixtures("agent")
    def test_is_told_to_name_one(self, host: Host, monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
        monkeypatch.setenv("HOME", str(tmp_path))
        with pytest.raises(NotAuthorised, match="after 3 keys, and may take no more"):
            enter(replace(host, ssh=replace(host.ssh, agent=True, keys=())))


@pytest.fixture
def dumb_agent(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """It answers SSH_AGENT_FAILURE to whatever it is asked (draft-miller-ssh-agent, 3.1)."""
    path = str(tmp_path / "dumb")
    monkeypatch.setenv("SSH_AUTH_SOCK", path)
    with socket.socket(socket.AF_UNIX) as listener:
        listener.bind(path)
        listener.listen()

        def serve() -> None:
            connection, _ = listener.accept()
            with connection:
                connection.recv(100)
                connection.sendall(b"\0\0\0\1\5")

        threading.Thread(target=serve, daemon=True).start()
        yield


@pytest.mark.usefixtures("dumb_agent")
def test_an_agent_that_gives_no_keys(host: Host) -> None:
    """`could not get keys from ssh-agent` ended the whole command, as a bug.

    https://github.com/paramiko/paramiko/issues/1905
    """
    with pytest.raises(NotAuthorised, match="the ssh agent: could not get keys"):
        enter(replace(host, ssh=replace(host.ssh, agent=True, keys=("/nowhere",))))


def test_a_host_key_that_the_system_knows(host: Host, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """ssh reads /etc/ssh/ssh_known_hosts, where administrators put the keys of all hosts.

    https://github.com/ansible/ansible/pull/6902
    """
    monkeypatch.setenv("HOME", str(tmp_path))
    host, system = replace(host, ssh=replace(host.ssh, known_hosts=Ssh().known_hosts)), Path(host.ssh.known_hosts)
    monkeypatch.setattr(connect, "SYSTEM_KNOWN_HOSTS", system)
    enter(host)
    monkeypatch.setattr(connect, "SYSTEM_KNOWN_HOSTS", tmp_path)  # like a file that we may not read
    with pytest.raises(NotAuthorised, match="the host key is not known"):
        enter(host)


@pytest.mark.parametrize(
    ("lines", "said"),
    [
        (("KexAlgorithms curve25519-sha256@libssh.org", "Ciphers chacha20-poly1305@openssh.com,aes256-ctr"), None),
        (("Ciphers chacha20-poly1305@openssh.com",), "add aes256-gcm@openssh.com to `Ciphers`"),
    ],
)
def test_a_hardened_sshd(
    tmp_path: Path, eventually: Callable[..., object], lines: tuple[str, ...], said: str | None
) -> None:
    """Who allows only the newest was told to update an old server.

    https://github.com/paramiko/paramiko/issues/509
    """
    with running_sshd(tmp_path, own_address(3), eventually, *lines) as host:
        if said is None:
            enter(host)
            return
        with pytest.raises(Unreachable) as caught:
            enter(host)
        assert said in (caught.value.hint or "")


def test_a_second_factor(tmp_path: Path, eventually: Callable[..., object]) -> None:
    """The key was accepted, and it was said that there was none.

    https://github.com/paramiko/paramiko/issues/412
    """
    lines = "AuthenticationMethods publickey,password", "PasswordAuthentication yes"
    wanted = pytest.raises(NotAuthorised, match="accepted; the server also wants password")
    with running_sshd(tmp_path, own_address(3), eventually, *lines) as host, wanted:
        enter(host)


def test_names_that_this_machine_cannot_resolve() -> None:
    """Brokers in Docker are called by the ids of their containers. Of ZooKeeper it was said that its quorum is lost,
    and how to make a new one.

    https://github.com/confluentinc/confluent-kafka-go/issues/70
    """
    for name, code in (
        ("kafka", "KAFKA_SERVER_UNREACHABLE"),
        ("zk", "ZK_QUORUM"),
        ("es", "ES_NODES"),
        ("hdfs", "HDFS_NAMENODE_DOWN"),
    ):
        one = seed_instance(SeedAddress.of(name, "9c95dafd9323.invalid"), {})
        deployment = Deployment(cluster="prod", component=name, instances=(one,), settings=one.settings)
        found = check_of(component(name).read_state(deployment, timeout_s=5), code)
        assert found.severity is Severity.UNKNOWN, found
        assert "does not resolve" in found.objects[0].detail


def test_more_connections_than_zookeeper_allows_one_machine() -> None:
    """It hangs up at once, and says why in its own log alone.

    https://github.com/yahoo/CMAK/issues/923
    """
    with serving(lambda _: None) as port, pytest.raises(Unreachable) as caught:
        four_letter.send_command("srvr", ("127.0.0.1", port), timeout_s=2)
    assert "maxClientCnxns" in (caught.value.hint or "")


def test_an_inventory_of_ansible(tmp_path: Path) -> None:
    """https://github.com/sleighzy/ansible-zookeeper/issues/27"""
    file = tmp_path / "hosts.ini"
    file.write_text("zoo1 ansible_host=192.168.1.101\n\n[zookeeper-nodes]\nzoo1 zookeeper_id=1\n")
    text, _ = import_inventory(file, "prod")
    assert "zk: {hosts: '@zookeeper-nodes'}" in text
    assert "zoo1: zookeeper_id is not imported" in text
    with pytest.raises(ConfigError) as caught:
        load_inventory(file, {})
    assert "import-ansible" in (caught.value.hint or "")
