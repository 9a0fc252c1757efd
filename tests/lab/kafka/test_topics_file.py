"""Topics kept in a file: `bdops kafka topics export`, `diff` and `apply` on real brokers."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from bdops.components.kafka.lab import client as kafka_client
from bdops.components.kafka.lab import load as kafka_load
from bdops.lab.lab import Lab
from tests.conftest import Bdops

pytestmark = pytest.mark.lab("kafka")
OLD, NEW = "test-file-old", "test-file-new"
Write = Callable[[dict[str, Any]], str]


@pytest.fixture
def file(lab: Lab, tmp_path: Path) -> Iterator[Write]:
    """Writes the file of some topics. The cluster has OLD, with records."""

    def write(topics: dict[str, Any]) -> str:
        (tmp_path / "topics.yaml").write_text(yaml.safe_dump({"topics": topics}))
        return str(tmp_path / "topics.yaml")

    kafka_client.create_topic(lab, OLD, [[1, 2, 3]], {"retention.ms": "259200000", "segment.ms": "3600000"})
    kafka_load.fill(lab, OLD, [0], 10)
    yield write
    kafka_client.delete_topics(lab, [OLD, NEW])


def exported(bdops: Bdops) -> dict[str, Any]:
    return yaml.safe_load(bdops("kafka", "topics", "export", "--topic", "test-file-*").stdout)["topics"]


def test_what_is_exported_does_not_differ_until_somebody_changes_a_topic(
    lab: Lab, bdops: Bdops, file: Write, eventually
) -> None:
    topics = exported(bdops)
    assert topics == {OLD: {"partitions": 1, "replicas": 3, "settings": {"retention.ms": "3d", "segment.ms": "1h"}}}
    assert bdops("kafka", "topics", "--topic", "export").returncode == 0, "a value is no command"
    diff = ("kafka", "topics", "diff", file(topics), "--detailed-exitcode", "-o", "json")
    assert bdops(*diff).returncode == 0
    kafka_client.set_configs(lab, "topic", OLD, {"max.message.bytes": "5000"})
    drift = eventually(lambda: (ran := bdops(*diff)).returncode == 6 and ran, 30)
    assert [(d["what"], d["cluster"]) for d in drift.json["data"]["differences"]] == [("max.message.bytes", "5000")]


@pytest.mark.thorough  # two jobs, and ten runs of bdops
def test_a_file_is_applied_and_an_undo_puts_the_settings_back(bdops: Bdops, file: Write) -> None:
    new = {"partitions": 2, "replicas": 3, "settings": {"min.cleanable.dirty.ratio": 1, "cleanup.policy": "compact"}}
    wrong = bdops("kafka", "topics", "apply", file({NEW: new, OLD: {"partitions": 1, "settings": {"x": 1}}}), "--yes")
    assert (wrong.returncode, "topics.yaml:" in wrong.stderr) == (3, True), wrong.stderr

    path = file({NEW: new, OLD: {"partitions": 3, "settings": {"retention.ms": "1d"}}})
    refused = bdops("kafka", "topics", "apply", path, "--yes")
    assert (refused.returncode, "up to 10 records" in refused.stderr) == (5, True), refused.stderr
    assert NEW not in exported(bdops)

    done = bdops("kafka", "topics", "apply", path, "--yes", "--accept-risk", "KAFKA_TOPIC_RETENTION", "-o", "json")
    assert done.returncode == 0, done.stderr
    assert f"{OLD}: segment.ms stays 1h" in done.stderr
    now = exported(bdops)
    assert now[OLD] == {"partitions": 3, "replicas": 3, "settings": {"retention.ms": "1d", "segment.ms": "1h"}}
    assert (now[NEW]["partitions"], now[NEW]["settings"]["cleanup.policy"]) == (2, "compact")
    assert bdops("kafka", "topics", "apply", path, "--yes").stdout.endswith("nothing to do\n")

    undone = bdops("jobs", "undo", done.json["data"]["job"], "--yes")
    assert undone.returncode == 0, undone.stderr
    now = exported(bdops)
    assert (now[OLD]["settings"]["retention.ms"], now[OLD]["partitions"], NEW in now) == ("3d", 3, True)


@pytest.mark.thorough  # a member joins and leaves, and two jobs run
def test_only_what_is_named_is_deleted_and_not_while_it_is_read(lab: Lab, bdops: Bdops, file: Write) -> None:
    apply = ("kafka", "topics", "apply", "--yes")
    assert bdops(*apply, file({OLD: {"partitions": 1, "settings": {"segment.ms": "default"}}})).returncode == 0
    path = file({})
    assert bdops(*apply, path).stdout.endswith("nothing to do\n")
    assert bdops(*apply, path, "--delete", "__consumer_offsets").returncode == 2
    kafka_client.consume_until(lab, OLD, OLD, {0: 5})
    with kafka_client.member(lab, OLD, OLD):
        refused = bdops(*apply, path, "--delete", OLD)
        assert (refused.returncode, f"read by {OLD}" in refused.stderr) == (5, True), refused.stderr
    assert exported(bdops)[OLD]["settings"] == {"retention.ms": "3d"}
    refused = bdops(*apply, path, "--delete", OLD)
    assert (refused.returncode, "written to in the last" in refused.stderr) == (5, True), refused.stderr
    done = bdops(*apply, path, "--delete", OLD, "--accept-risk", "KAFKA_TOPIC_IN_USE")
    assert done.returncode == 0, done.stderr
    assert bdops("kafka", "topics", "export", "--topic", OLD).returncode == 2
    kafka_client.delete_group(lab, OLD)


@pytest.mark.thorough
def test_a_first_acl_that_shuts_others_out_must_be_accepted(bdops: Bdops, tmp_path: Path) -> None:
    """This lab has `allow.everyone.if.no.acl.found`."""
    acls = [{"principal": p, "allow": ["all"], "topic": NEW} for p in ("User:ANONYMOUS", "User:billing")]
    (path := tmp_path / "acls.yaml").write_text(yaml.safe_dump({"acls": acls}))
    apply = ("kafka", "topics", "apply", str(path), "--yes", "-o", "json")
    refused = bdops(*apply)
    assert (refused.returncode, refused.json["errors"][0]["code"]) == (5, "KAFKA_ACL_DEFAULT")
    done = bdops(*apply, "--accept-risk", "KAFKA_ACL_DEFAULT")
    assert done.returncode == 0, done.stderr
    diff = ("kafka", "topics", "diff", str(path), "--detailed-exitcode")
    assert bdops(*diff).returncode == 0
    assert bdops("jobs", "undo", done.json["data"]["job"], "--yes").returncode == 0
    assert bdops(*diff).returncode == 6
