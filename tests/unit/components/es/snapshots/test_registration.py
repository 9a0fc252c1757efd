"""Registering a disabled repository again."""

from __future__ import annotations

from bdops.components.es.snapshots.registration import definition, parse_disabled, register_target

FOLDER = definition("fs", {"location": "/backups"})


def test_a_disabled_repository_is_registered_again_with_its_settings() -> None:
    """As `_cluster/state/metadata` of 8.19 tells it after another cluster has written to the repository."""
    answer = {"metadata": {"repositories": {"s3": {"generation": 12}, "lab.backups": {"generation": -3}}}}
    assert parse_disabled(answer) == {"lab.backups"}
    assert parse_disabled({}) == frozenset()
    assert register_target("s3", FOLDER, FOLDER) is None
    target = register_target("lab.backups", FOLDER, FOLDER, is_disabled=True)
    assert target is not None
    assert "Elasticsearch has disabled it" in target.note
