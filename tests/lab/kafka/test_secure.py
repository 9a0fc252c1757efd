"""Kafka with TLS, SASL and ACLs: bdops against real brokers that ask who it is, and let it do no more than it must."""

from __future__ import annotations

import base64
import json
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from functools import partial
from pathlib import Path
from socket import socket
from typing import Any

import pytest

from bdops.components.kafka.component import COMPONENT
from bdops.components.kafka.lab import client as kafka_client
from bdops.components.kafka.lab import servers as kafka
from bdops.components.kafka.lab import users as kafka_users
from bdops.components.kafka.settings import Sasl, Security
from bdops.components.kafka.snapshots.collect import read_metadata
from bdops.components.kafka.state import KafkaState
from bdops.core.model import Deployment, SecretRef
from bdops.lab import kdc, security
from bdops.lab.lab import Lab
from tests.support import stores
from tests.support.labs import UP_TIMEOUT_S
from tests.support.secured import Secured, secured_lab
from tests.support.servers import serving

pytestmark = pytest.mark.timeout(UP_TIMEOUT_S)

WRONG = "wrong-canary"


@pytest.fixture(scope="module")
def secured(home: Path, new_state_dir, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Secured]:
    scratch = tmp_path_factory.mktemp("secured")
    with secured_lab("kafka", "--kerberos", home=home, state_dir=new_state_dir(), scratch=scratch) as secured_cluster:
        yield secured_cluster


def test_kerberos_is_a_login_as_well(secured: Secured, eventually) -> None:
    """Of a principal that the ACLs know by its first part; the servers have names that no DNS knows."""
    tls = {"protocol": "SASL_SSL", "ca": str(security.ca_file(secured.lab))}

    def by_kerberos(kafka: dict[str, Any], _: object) -> None:
        for host, own in kafka["instances"].items():
            sasl = {"mechanism": "GSSAPI", "kerberos": kdc.inventory(secured.lab), "server_name": kdc.host_name(host)}
            own["security"] = {**tls, "sasl": sasl}

    inventory = secured.inventory(by_kerberos)
    eventually(lambda: secured.run("kafka", "check", code=None, inventory=inventory).returncode == 0, 60)
    assert secured.run("kafka", "status", "-o", "json", inventory=inventory).json["status"] == "ok"


def test_a_token_is_fetched_for_a_client_and_its_secret(secured: Secured) -> None:
    """The brokers accept unsigned tokens. The token endpoint requires the client's secret."""
    now = int(time.time())
    claims = {"sub": security.OPERATOR, "iat": now, "exp": now + 600}
    parts = ({"alg": "none"}, claims)
    token = ".".join(base64.urlsafe_b64encode(json.dumps(p).encode()).decode().rstrip("=") for p in parts) + "."
    asked: list[bytes] = []

    def endpoint(connection: socket) -> None:
        request = connection.recv(65536)
        while b"grant_type" not in request and (more := connection.recv(65536)):
            request += more
        asked.append(request)
        body = json.dumps({"access_token": token, "token_type": "Bearer", "expires_in": 600}).encode()
        connection.sendall(b"HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: %d\r\n\r\n" % len(body) + body)

    with serving(endpoint) as port:
        sasl = {
            "mechanism": "OAUTHBEARER",
            "user": "bdops",
            "password": secured.secret("client-canary"),
            "token_url": f"http://127.0.0.1:{port}/token",
            "scope": "kafka",
        }
        tls = {"protocol": "SASL_SSL", "ca": str(security.ca_file(secured.lab))}
        inventory = secured.with_settings(security={**tls, "sasl": sasl})
        assert secured.run("kafka", "status", "-o", "json", inventory=inventory).json["status"] == "ok"
    assert b"grant_type=client_credentials&scope=kafka" in asked[0]
    assert base64.b64encode(b"bdops:client-canary") in asked[0]


def test_properties_and_stores_of_java_are_taken_as_kafkas_own_tools_take_them(secured: Secured) -> None:
    lab, folder = secured.lab, secured.scratch
    own = stores.pkcs12_keystore(folder / "own.p12", security.pem(lab, security.CLIENT).both, "client")
    trust = stores.jks_truststore(folder / "trust.jks", security.ca_file(lab))
    properties = folder / "client.properties"
    security.write_secret(
        properties,
        f"""security.protocol=SASL_SSL
sasl.mechanism=PLAIN
sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \\
    username="{security.OPERATOR}" password="{security.password(lab, security.OPERATOR)}";
ssl.truststore.location={trust}
ssl.truststore.password={stores.PASSWORD}
ssl.keystore.type=PKCS12
ssl.keystore.location={own}
ssl.keystore.password={stores.PASSWORD}
""",
    )
    broker = lab.deployment("kafka").instances[-1]
    arguments = ("--command-config", str(properties), "--list", "--exclude-internal")
    args = ("--bootstrap-server", f"{broker.host.address}:{broker.settings.port}", *arguments)
    tool = lab.java(
        heap_mb=64, class_path=lab.class_path("kafka"), main="org.apache.kafka.tools.TopicCommand", args=args
    )
    theirs = {line for line in lab.run_java(tool).stdout.splitlines() if " " not in line}
    inventory = secured.with_settings(security={"client_properties": str(properties)}, controller_security=None)
    assert secured.run("kafka", "status", "-o", "json", inventory=inventory).json["status"] == "ok"
    ours = secured.run("kafka", "topics", "-o", "name", inventory=inventory).stdout.splitlines()
    assert theirs
    assert theirs <= {name.rpartition("/")[2] for name in ours}
    shown = secured.run("inventory", "show", "-o", "yaml", inventory=inventory).stdout
    assert str(properties) in shown


def login(secured: Secured, user: str, mechanism: str, password: dict[str, str] | None = None) -> Path:
    """The inventory for another user, or another way to log in."""
    sasl = {
        "mechanism": mechanism,
        "user": user,
        "password": password or {"file": str(security.password_file(secured.lab, user))},
    }
    tls = {"protocol": "SASL_SSL", "ca": str(security.ca_file(secured.lab))}
    return secured.with_settings(
        security={**tls, "sasl": sasl}, controller_security={**tls, "sasl": {**sasl, "mechanism": "PLAIN"}}
    )


def read(secured: Secured, user: str, *readings: str, **changes: Any) -> KafkaState:
    """The state as a user sees it, who logs in by SCRAM unless `changes` of the security say other."""
    wanted = frozenset(readings) if readings else None
    return COMPONENT.read_state(as_user(secured.lab, user, **changes), timeout_s=8, readings=wanted)


def as_user(lab: Lab, user: str, **changes: Any) -> Deployment:
    deployment = lab.deployment("kafka")
    sasl = Sasl(mechanism="SCRAM-SHA-512", user=user, password=secret(lab, user))
    login_settings = replace(Security(protocol="SASL_SSL", ca=str(security.ca_file(lab)), sasl=sasl), **changes)
    instances = (replace(i, settings=replace(i.settings, security=login_settings)) for i in deployment.instances)
    return replace(deployment, instances=tuple(instances))


def secret(lab: Lab, user: str) -> SecretRef:
    return SecretRef(file=str(security.password_file(lab, user)))


@pytest.mark.parametrize(
    ("user", "mechanism"),
    [(security.OPERATOR, "SCRAM-SHA-512"), (security.OPERATOR, "PLAIN"), (security.READER, "SCRAM-SHA-512")],
)
def test_the_reader_sees_the_whole_healthy_cluster(secured: Secured, user: str, mechanism: str, eventually) -> None:
    inventory = login(secured, user, mechanism)
    eventually(lambda: secured.run("kafka", "check", code=None, inventory=inventory).returncode == 0, 60)
    shown = secured.run("kafka", "status", "-o", "json", inventory=inventory).json
    assert shown["status"] == "ok"
    assert read(secured, user).unread == {}


def test_a_restart_and_a_snapshot_with_no_more_than_the_documented_acls(secured: Secured) -> None:
    assert secured.run("kafka", "can-stop", "node4", "-o", "json").json["data"]
    done = secured.run("kafka", "restart", "node4", "--yes", "--reason", "new certificate", "-o", "json")
    assert done.json["data"]["done"] == 1
    secured.run("kafka", "snapshot", "create", "--name", "one", "--yes", "--destination", str(secured.scratch / "b"))
    listed = secured.run("kafka", "snapshot", "list", "--destination", str(secured.scratch / "b"), "-o", "json").json
    (snapshot,) = listed["data"]["snapshots"]
    assert snapshot["counts"]


REFUSED: dict[str, tuple[Callable[[Secured], Path], int, int, str]] = {
    "a wrong password by SCRAM": (
        lambda s: login(s, security.OPERATOR, "SCRAM-SHA-512", s.secret(WRONG)),
        *(3, 4),
        "authentication failed for user 'operator'",
    ),
    "a wrong password by PLAIN": (
        lambda s: login(s, security.OPERATOR, "PLAIN", s.secret(WRONG)),
        *(3, 4),
        "authentication failed for user 'operator'",
    ),
    "another mechanism": (lambda s: login(s, security.OPERATOR, "SCRAM-SHA-256"), 3, 4, "it offers"),
    "another authority": (
        lambda s: s.with_settings(security=tls_of(s, ca=str(other_authority(s.scratch)))),
        *(3, 4),
        "certificate is not accepted",
    ),
    "a name that is in no certificate": (Secured.by_another_name, 3, 4, "certificate is not accepted"),
    "plaintext": (lambda s: s.with_settings(security={}), 3, 4, "uses TLS"),
    "TLS without a login": (
        lambda s: s.with_settings(security={"protocol": "SSL", "ca": str(security.ca_file(s.lab))}),
        *(3, 3),
        "requires SASL",
    ),
}
"""What is changed, the exit codes of a check and of a list, and what is said. Servers that answer, and do not let us
in, are unknown to a check, and not down."""


def tls_of(secured: Secured, **more: str) -> dict[str, Any]:
    password = {"file": str(security.password_file(secured.lab, security.OPERATOR))}
    return {"protocol": "SASL_SSL", "sasl": {"user": security.OPERATOR, "password": password}, **more}


def other_authority(folder: Path) -> Path:
    file = folder / "other-ca.crt"
    file.write_bytes(security.CertificateAuthority.make("somebody else").pem)
    return file


@pytest.mark.parametrize("name", REFUSED)
def test_each_security_mismatch_gets_a_specific_error(name: str, secured: Secured) -> None:
    change, check_code, list_code, words = REFUSED[name]
    inventory = change(secured)
    started = time.monotonic()
    check = secured.run("kafka", "check", "-o", "json", code=check_code, inventory=inventory)
    topics = secured.run("kafka", "topics", "-o", "json", code=list_code, inventory=inventory)
    assert time.monotonic() - started < 20
    assert words in check.stdout
    (error,) = topics.json["errors"]
    assert words in error["message"]
    assert error["hint"]
    assert WRONG not in check.stdout + check.stderr + topics.stdout + topics.stderr


def test_a_controller_is_asked_over_tls_too(secured: Secured) -> None:
    """A server that is a controller alone: what bdops then has of it is its listener for controllers."""
    lab = secured.lab
    deployment = lab.deployment("kafka")
    alone = [replace(i, roles=frozenset({"controller"})) for i in deployment.instances if "controller" in i.roles]
    state = COMPONENT.read_state(replace(deployment, instances=tuple(alone)), timeout_s=8)
    assert all(s.error is None for s in state.servers or ())
    assert state.quorum is not None
    assert {v.id for v in state.quorum.voters} == {1, 2, 3}


@contextmanager
def without(lab: Lab, user: str, kind: str, operation: str) -> Iterator[None]:
    """The user lacks one of its ACLs meanwhile."""
    from kafka.admin import (
        ACLFilter,
        ACLOperation,
        ACLPermissionType,
        ACLResourcePatternType,
        ResourcePatternFilter,
        ResourceType,
    )

    pattern = ResourcePatternFilter(ResourceType[kind.upper()], None, ACLResourcePatternType.ANY)
    acl_filter = ACLFilter(f"User:{user}", None, ACLOperation[operation.upper()], ACLPermissionType.ANY, pattern)
    with kafka_client.admin(lab) as client:
        client.delete_acls([acl_filter])
    try:
        yield
    finally:
        kafka_users.create_users(lab)


AFFECTED_FIELDS = {
    ("cluster", "describe"): "groups",
    ("cluster", "describe_configs"): "broker_configs",
    ("topic", "describe"): "topics",
    ("topic", "describe_configs"): "topic_configs",
    ("group", "describe"): "groups/",
}
"""What is not read without an ACL. Topics and groups a server would leave out without a word."""


@pytest.mark.parametrize(("kind", "operation"), [(k, o) for k, ops in kafka_users.READER_ACLS.items() for o in ops])
def test_each_acl_of_the_reader_is_needed_and_named_where_it_lacks(
    kind: str, operation: str, secured: Secured, eventually
) -> None:
    what = {"cluster": "the cluster", "topic": "all topics", "group": "all groups"}[kind]
    name = "".join(word.capitalize() for word in operation.split("_"))

    def is_reported() -> bool:
        unread = read(secured, security.READER).unread
        return any(
            f"lacks {name} on {what}" in w for k, w in unread.items() if k.startswith(AFFECTED_FIELDS[kind, operation])
        )

    with without(secured.lab, security.READER, kind, operation):
        eventually(is_reported, 15)
    eventually(lambda: read(secured, security.READER).unread == {}, 15)


def test_a_snapshot_by_a_user_who_may_not_see_all_topics_is_known_to_be_partial(secured: Secured, eventually) -> None:
    def is_reported() -> bool:
        parsed = read_metadata(as_user(secured.lab, security.READER), timestamps=False)
        return "lacks Describe on all topics" in parsed.unread.get("topics", "")

    with without(secured.lab, security.READER, "topic", "describe"):
        eventually(is_reported, 15)


def test_what_the_reader_may_not_do_is_refused_with_the_acl_that_it_lacks(secured: Secured) -> None:
    inventory = login(secured, security.READER, "SCRAM-SHA-512")
    done = secured.run("kafka", "leaders", "move-away", "node4", "--yes", code=7, inventory=inventory)
    assert "lacks Alter on the cluster" in done.stderr
    assert "bdops jobs resume" in done.stderr
    secured.run("jobs", "abort", "--yes", inventory=inventory)


@pytest.mark.thorough  # four jobs
def test_topics_and_offsets_are_changed_with_the_documented_acls_and_hidden_topics_are_not_missing(
    secured: Secured, eventually
) -> None:
    file, reader = secured.scratch / "topics.yaml", login(secured, security.READER, "SCRAM-SHA-512")
    file.write_text("topics: {test-acls: {partitions: 1}}")
    refused = secured.run("kafka", "topics", "apply", str(file), "--dry-run", code=4, inventory=reader)
    assert "lacks Create on topic test-acls" in refused.stderr
    secured.run("kafka", "topics", "apply", str(file), "--yes")
    secured.run("kafka", "topics", "diff", str(file), "--detailed-exitcode", inventory=reader)
    kafka_client.commit(secured.lab, "test-acls", "test-acls", {0: 0})
    for words in (("lag", "--over", "0"), ("members", "test-acls"), ("transactions",)):
        secured.run("kafka", *words, inventory=reader)
    with without(secured.lab, security.READER, "topic", "describe"):
        diff = partial(secured.run, "kafka", "topics", "diff", str(file), code=None, inventory=reader)
        eventually(lambda: "lacks Describe on topic test-acls" in diff().stderr, 30)
    secured.run("kafka", "delete-offsets", "test-acls", "--yes")
    file.write_text("topics: {test-acls: {partitions: 2, settings: {retention.ms: 30d}}}")
    secured.run("kafka", "topics", "apply", str(file), "--yes")
    file.write_text("topics: {}")
    secured.run("kafka", "topics", "apply", str(file), "--delete", "test-acls", "--yes")


def test_servers_that_were_up_are_found_up_again(secured: Secured) -> None:
    """A second `up` of a secured lab changes nothing, and its inventory has no secret in it."""
    before = secured.secrets()
    done = secured.run("lab", "up", "kafka", "--name", secured.lab.name)
    assert "is up" in done.stdout
    assert secured.secrets() == before
    assert kafka.serving(secured.lab)


def test_no_secret_appears_in_output_or_files(secured: Secured) -> None:
    secured.run("kafka", "check", "-vv", code=None)
    assert "KAFKA_" in secured.notified(login(secured, security.OPERATOR, "PLAIN", secured.secret(WRONG)))
    secured.assert_no_secret_got_out()
    secured.assert_only_the_owner_may_look()
