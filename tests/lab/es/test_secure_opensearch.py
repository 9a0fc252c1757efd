"""OpenSearch with its security plugin: bdops against real nodes that ask who it is."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest

from bdops.components.es.component import COMPONENT
from bdops.components.es.lab import load as es_load
from bdops.core.model import SecretRef
from bdops.lab import security
from tests.support.labs import UP_TIMEOUT_S
from tests.support.secured import Secured, secured_lab

pytestmark = [pytest.mark.timeout(UP_TIMEOUT_S), pytest.mark.thorough]

OWN = ".opendistro_security"


@pytest.fixture(scope="module")
def secured(home: Path, new_state_dir, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Secured]:
    scratch = tmp_path_factory.mktemp("secured")
    with secured_lab("es", release="opensearch-2.19", home=home, state_dir=new_state_dir(), scratch=scratch) as secured:
        yield secured


def as_user(secured: Secured, user: str) -> Path:
    return secured.with_settings(user=user, password={"file": str(security.password_file(secured.lab, user))})


@pytest.mark.parametrize("user", [security.OPERATOR, security.READER])
def test_who_may_read_sees_all_of_it_and_all_is_well(user: str, secured: Secured, eventually) -> None:
    inventory = as_user(secured, user)
    eventually(lambda: secured.run("es", "check", code=None, inventory=inventory).returncode == 0, 60)
    deployment = secured.lab.deployment("es")
    login = {"user": user, "password": SecretRef(file=str(security.password_file(secured.lab, user)))}
    instances = tuple(replace(i, settings=replace(i.settings, **login)) for i in deployment.instances)
    state = COMPONENT.read_state(replace(deployment, instances=instances), timeout_s=10)
    assert set(state.unread) <= {"stability"}, "which no OpenSearch tells"
    assert {shard.index for shard in state.shards or ()} == {*es_load.INDICES, OWN}


def test_the_certificates_of_both_ports_and_the_file_of_each_node_are_read(secured: Secured) -> None:
    deployment = secured.lab.deployment("es")
    state = COMPONENT.read_state(deployment, timeout_s=20)
    assert {(c.instance, c.listener) for c in state.certificates or ()} == {
        (instance.name, port) for instance in deployment.instances for port in ("http", "transport")
    }
    assert [(Path(file.path or "").name, file.problem) for file in state.settings_files or ()] == [
        ("opensearch.yml", None)
    ] * len(deployment.instances)


def test_a_restart_with_no_more_than_the_documented_permissions(secured: Secured) -> None:
    """Its index has a copy on every node (`auto_expand_replicas: 0-all`), and is in no restart's way."""
    done = secured.run("es", "restart", "node3", "--yes", "--reason", "new certificate", "-o", "json")
    assert done.json["data"]["done"] == 1


def test_a_restore_leaves_the_users_out_and_reports_what_the_plugin_refuses(secured: Secured) -> None:
    secured.run("es", "snapshot", "create", "--name", "one", "--global-state", "--yes")
    assert f"without the system indices {OWN}" in secured.run("es", "snapshot", "drill", "one", "--yes").stderr
    for asked in (("--index", OWN), ("--global-state",)):
        done = secured.run("es", "snapshot", "restore", "one", *asked, "--yes", code=None)
        assert "requires the admin certificate" in done.stderr, (asked, done.returncode, done.stderr)
        secured.run("jobs", "abort", "--yes", code=None)


def test_what_the_reader_may_not_do_is_refused_with_the_permission_that_it_lacks(secured: Secured) -> None:
    inventory = as_user(secured, security.READER)
    done = secured.run("es", "snapshot", "create", "--name", "two", "--yes", code=None, inventory=inventory)
    secured.run("jobs", "abort", "--yes", code=None)
    assert "the user reader is not allowed to do this: it lacks cluster:admin/snapshot/" in done.stderr
