"""The `acls` and `quotas` sections of the topics file, on brokers that enforce them."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from bdops.lab import security
from tests.support import job_control
from tests.support.cli import Ran
from tests.support.labs import UP_TIMEOUT_S
from tests.support.secured import Secured, secured_lab

pytestmark = [pytest.mark.thorough, pytest.mark.timeout(UP_TIMEOUT_S)]
TOPICS = ("kafka", "topics")
OWN = f"User:{security.OPERATOR}"
GRANT = {"principal": "User:billing", "allow": ["describe", "read"], "topic": "bill-", "prefixed": True}
QUOTA = {"user": "billing", "client-id": "(default)", "limits": {"producer_byte_rate": "10MiB"}}


@pytest.fixture(scope="module")
def secured(home: Path, new_state_dir, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Secured]:
    scratch = tmp_path_factory.mktemp("access")
    with secured_lab("kafka", home=home, state_dir=new_state_dir(), scratch=scratch) as cluster:
        yield cluster


def write(secured: Secured, data: dict[str, Any]) -> str:
    (secured.scratch / "topics.yaml").write_text(yaml.safe_dump(data))
    return str(secured.scratch / "topics.yaml")


def apply(secured: Secured, data: dict[str, Any], *more: str, code: int = 0) -> Ran:
    return secured.run(*TOPICS, "apply", write(secured, data), "--yes", "-o", "json", *more, code=code)


def undo(secured: Secured, done: Ran) -> None:
    secured.run("jobs", "undo", done.json["data"]["job"], "--yes")


def exported(secured: Secured) -> dict[str, Any]:
    return yaml.safe_load(secured.run(*TOPICS, "export", "--acls", "--quotas").stdout)


def test_a_grant_and_a_quota_are_applied_replaced_and_undone(secured: Secured) -> None:
    first = exported(secured)
    assert yaml.safe_load(secured.run(*TOPICS, "export").stdout).keys() == {"topics"}
    secured.run(*TOPICS, "diff", write(secured, first), "--all", "--detailed-exitcode")
    wanted = {"acls": [GRANT], "quotas": [QUOTA]}
    secured.run(*TOPICS, "diff", write(secured, wanted), "--detailed-exitcode", code=6)

    granted = apply(secured, wanted)
    second = exported(secured)
    assert second == {**first, "acls": [GRANT, *first["acls"]], "quotas": [QUOTA]}

    limits = {"producer_byte_rate": "default", "request_percentage": 12.5}
    wanted = {"acls": [{**GRANT, "allow": ["write"]}], "quotas": [{**QUOTA, "limits": limits}]}
    replaced = apply(secured, wanted, "--delete", "acl=allow User:billing *")
    assert sorted(p.loss.kind for p in job_control.newest_plan(secured.lab).losses) == [*["deleted"] * 2, "overwritten"]
    now = exported(secured)
    assert (now["acls"][0]["allow"], now["quotas"][0]["limits"]) == (["write"], {"request_percentage": 12.5})

    undo(secured, replaced)
    assert exported(secured) == second
    undo(secured, granted)
    assert exported(secured) == first


def test_a_refusal_comes_before_any_change(secured: Secured) -> None:
    before, topic = exported(secured), {"topics": {"test-access": {"partitions": 1}}}
    denial = {"principal": "User:*", "deny": "describe", "topic": "ord", "prefixed": True}
    assert apply(secured, {**topic, "acls": [denial]}, code=5).json["errors"][0]["code"] == "KAFKA_ACL_OWN_USER"
    revoke = ("--delete", f"acl=allow {OWN} from * to alter cluster kafka-cluster")
    apply(secured, {**topic, "acls": []}, *revoke, "--accept-risk", "KAFKA_ACL_OWN_USER", code=5)
    denial = {"principal": f"User:{security.ADMIN}", "deny": "all", "cluster": "kafka-cluster"}
    assert apply(secured, {"acls": [denial]}, code=5).json["errors"][0]["code"] == "KAFKA_ACL_BROKER_USER"
    misspelt = {"user": "billing", "limits": {"producer_rate": 5}}
    assert apply(secured, {**topic, "quotas": [misspelt]}, code=3).json["errors"][0]["code"] == "TOPICS_INVALID"
    assert exported(secured) == before


@pytest.mark.parametrize(("when", "event"), [("after", "act_announced"), ("before", "act_ended")])
def test_a_killed_job_is_resumed_and_undone(secured: Secured, when: str, event: str) -> None:
    before, wanted = exported(secured), {"acls": [GRANT]}
    reader = f"acl=allow User:{security.READER} *"
    argv = (*TOPICS, "apply", write(secured, wanted), "--delete", reader, "--yes")
    job_control.killed(secured.lab, secured.home, when, event, *argv)
    job = job_control.job_folders(secured.lab)[0].name
    secured.run("jobs", "resume", job, "--yes")
    assert {acl["principal"] for acl in exported(secured)["acls"]} == {"User:billing", OWN}
    secured.run("jobs", "undo", job, "--yes")
    assert exported(secured) == before
