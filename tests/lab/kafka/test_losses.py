"""With default options, an undo, a restore or a deletion loses nothing that the operator did not ask for."""

from __future__ import annotations

import time
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from bdops.components.kafka.lab import client, load
from bdops.components.kafka.operations.offsets.losses import committed_offsets
from bdops.components.kafka.snapshots import requests
from bdops.components.kafka.snapshots.collect import opened_brokers, read_metadata
from bdops.components.kafka.snapshots.content import acl_text
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support.kafka.heartbeats import share_member, streams_member

pytestmark = pytest.mark.lab("kafka")
KEPT, LOST, GROUP = "test-loss-kept", "test-loss-lost", "test-loss-group"
HOUR_MS = 3_600_000


@pytest.fixture(autouse=True)
def cleaned(lab: Lab) -> Iterator[None]:
    yield
    client.delete_topics(lab, [KEPT, LOST])


def topics_file(folder: Path, topics: dict[str, object]) -> str:
    (folder / "topics.yaml").write_text(yaml.safe_dump({"topics": topics}))
    return str(folder / "topics.yaml")


def retention_ms(lab: Lab) -> int:
    return int((client.state_of(lab, "topic_configs").topic_configs or {})[KEPT]["retention.ms"])


def test_an_undo_that_shortens_retention_is_refused_and_counts_the_records(
    lab: Lab, bdops: Bdops, tmp_path: Path
) -> None:
    client.create_topic(lab, KEPT, [[1, 2, 3]], {"retention.ms": str(HOUR_MS)})
    file = topics_file(tmp_path, {KEPT: {"partitions": 1, "settings": {"retention.ms": "30d"}}})
    applied = bdops("kafka", "topics", "apply", file, "--yes", "-o", "json")
    assert applied.returncode == 0, applied.stderr
    with client.producer(lab, acks="all") as producer:
        for age_ms in [48 * HOUR_MS] * 100 + [0] * 7:
            producer.send(KEPT, value=b"x", timestamp_ms=int(time.time() * 1000) - age_ms)
    undo = ("jobs", "undo", applied.json["data"]["job"])

    refused = bdops(*undo, "--yes")
    assert (refused.returncode, "KAFKA_TOPIC_RETENTION" in refused.stderr) == (5, True), refused.stderr
    assert retention_ms(lab) == 720 * HOUR_MS

    plan = bdops(*undo, "--accept-risk", "KAFKA_TOPIC_RETENTION", "--dry-run", "-o", "json")
    assert [(x["object"], x["amount"]) for x in plan.json["data"]["losses"]] == [(f"topic {KEPT}", 100)]


def test_a_restore_keeps_offsets_of_intact_topics_and_acls_outside_its_topics(
    lab: Lab, bdops: Bdops, tmp_path: Path
) -> None:
    deployment = lab.deployment("kafka")
    rule = {"resource_type": "topic", "pattern": "literal", "host": "*", "operation": "read", "permission": "allow"}
    revoked, needed = ({**rule, "principal": "User:bob", "resource_name": name} for name in ("test-salaries", LOST))

    def change_acls(request, *acls: dict[str, str]) -> None:
        with opened_brokers(deployment, 10) as brokers:
            brokers.any(lambda c, d: request(c, acls, d), time.monotonic() + 20)

    def our_acls() -> set[str]:
        return read_metadata(deployment, timestamps=False).part("acls").keys() & {acl_text(revoked), acl_text(needed)}

    def snapshot(*argv: str):
        done = bdops("kafka", "snapshot", *argv, "--destination", str(tmp_path))
        assert done.returncode == 0, done.stderr
        return done

    for name in (KEPT, LOST):
        client.create_topic(lab, name, [[1, 2, 3]])
        load.fill(lab, name, [0], 100)
        client.commit(lab, GROUP, name, {0: 10})
    try:
        change_acls(requests.create_acls, revoked, needed)
        lab.wait("the ACLs", lambda: len(our_acls()) == 2, 30)
        snapshot("create", "--name", "one", "--yes")
        change_acls(requests.delete_acls, revoked, needed)
        client.commit(lab, GROUP, KEPT, {0: 100})
        client.delete_topics(lab, [LOST])
        lab.wait("the ACLs to be gone", lambda: not our_acls(), 30)

        snapshot("restore", "--topic", "test-loss-*", "--yes")
        assert committed_offsets(deployment, GROUP) == {f"{KEPT}-0": 100, f"{LOST}-0": 0}
        assert our_acls() == {acl_text(needed)}

        snapshot("restore", "--topic", KEPT, "--offsets", "offset", "--yes")
        assert committed_offsets(deployment, GROUP)[f"{KEPT}-0"] == 10
        saved = max(r["snapshot"] for r in snapshot("list", "-o", "json").json["data"]["snapshots"] if r["hold"])
        snapshot("restore", saved, "--topic", KEPT, "--offsets", "offset", "--yes")
        assert committed_offsets(deployment, GROUP)[f"{KEPT}-0"] == 100
    finally:
        change_acls(requests.delete_acls, revoked, needed)
        client.delete_group(lab, GROUP)


def test_a_topic_is_not_deleted_while_a_share_group_and_a_streams_group_read_it(
    lab: Lab, bdops: Bdops, tmp_path: Path
) -> None:
    client.create_topic(lab, KEPT, [[1, 2, 3]])
    # The share member joins before its topic exists, so that the lab gets no __share_group_state.
    with share_member(lab, "test-share", LOST), streams_member(lab, "test-streams", KEPT):
        client.create_topic(lab, LOST, [[1, 2, 3]])
        file = topics_file(tmp_path, {})
        refused = bdops("kafka", "topics", "apply", file, "--delete", LOST, "--delete", KEPT, "--yes")
    assert refused.returncode == 5, refused.stderr
    assert "read by test-share" in refused.stderr
    assert "read by test-streams" in refused.stderr
    assert {KEPT, LOST} <= {t.name for t in client.state_of(lab, "topics").topics or ()}
