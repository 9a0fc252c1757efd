"""First starts, policies and slow recoveries, as operators of Elasticsearch and OpenSearch told them.

What a report leaves out is healthy.
"""

from __future__ import annotations

from dataclasses import replace

from bdops.components.es.client.errors import non_json_error
from bdops.components.es.state import ClusterSettings, Lifecycle, Queue, Repository, Shard, StuckIndex
from tests.field.test_es_stop import asked, rules, with_settings
from tests.field.test_reports_es_shards import explained, hint, without_node
from tests.field.test_reports_es_slow import advice
from tests.support.answers import check_of
from tests.support.es.states import cluster, copies


def after_failing(error: str, ilm: str | None = None) -> str:
    stuck = StuckIndex(index="test-000001", action="rollover", error=error)
    return hint(cluster(lifecycle=Lifecycle(indices=ilm, stuck=(stuck,))), "ES_LIFECYCLE")


def test_a_repository_is_registered_in_spite_of_its_error() -> None:
    """https://github.com/elastic/elasticsearch/issues/108248"""
    error = "file url [file:/mount/backups] doesn't match any of the locations specified by path.repo"
    state = cluster(repositories=(Repository(name="old", type="url", error=error, complete=False),))
    assert "`path.repo`" in hint(state, "ES_BACKUP_FAILED")


def test_the_only_node_needs_a_restart() -> None:
    """https://github.com/elastic/cloud-on-k8s/issues/2087"""
    state = cluster(["node1"], copies("a", 0, ["node1"]))
    assert rules(state, "node1") == {"ES_NO_REPLICA": "refuse", "ES_ONLY_MASTER": "refuse"}
    assert asked(state, "node1", accepted=["ES_NO_REPLICA", "ES_ONLY_MASTER"]).verdict.value == "ok"


def test_a_new_node_gets_most_of_the_shards_of_the_day() -> None:
    """https://github.com/elastic/elasticsearch/issues/32230"""
    state = cluster()
    *old, new = state.servers or ()
    busy = replace(new, queues={"write": Queue(waiting=9800, most=10000, refused=250000)})
    idle = [replace(s, queues={"write": Queue(waiting=0, most=10000)}) for s in old]
    found = check_of(replace(state, servers=(*idle, busy)), "ES_QUEUES")
    assert "node3" in found.summary
    assert "more of the busy shards" in (found.hint or "")


def test_a_node_runs_and_has_no_users_yet() -> None:
    """https://github.com/wazuh/wazuh/issues/33174"""
    error = non_json_error(503, b"OpenSearch Security not initialized.", "https://node1:9200")
    state = cluster(["node1"])
    servers = tuple(replace(s, error=str(error), error_kind="unreachable", master=None) for s in state.servers or ())
    said = hint(replace(state, servers=servers, members=None, master=None), "ES_NODES")
    assert "Only for a cluster that never had it, make it: `securityadmin.sh`" in said


def test_the_keystore_is_older_than_the_package() -> None:
    """https://github.com/elastic/elasticsearch/issues/50631"""
    line = (
        "org.elasticsearch.bootstrap.BootstrapException: org.elasticsearch.cli.UserException: unable to create "
        "temporary keystore at [/etc/elasticsearch/elasticsearch.keystore.tmp], write permissions required"
    )
    assert "`elasticsearch-keystore upgrade`" in advice(line)


def test_the_lock_file_is_changed_during_the_start() -> None:
    """https://github.com/elastic/elasticsearch/issues/105619"""
    line = (
        '{"log.level":"ERROR","message":"fatal exception while booting Elasticsearch",'
        '"error.type":"org.apache.lucene.store.AlreadyClosedException","error.message":"Underlying file changed by an '
        'external force at 2024-02-19T12:02:08Z, (lock=NativeFSLock(path=/data/elasticsearch/node.lock))"}'
    )
    assert "two processes or containers" in advice(line)


def test_no_setting_can_be_changed_since_version_3() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/18756"""
    old = {"archived.plugins.index_state_management.template_migration.control": "-1"}
    state = cluster(settings=ClusterSettings(persistent=old))
    state = replace(state, members=tuple(replace(m, version="3.1.0") for m in state.members or ()))
    assert '"archived.*": null' in hint(state, "ES_VERSIONS")


def test_the_rollover_is_done_and_there_is_no_alias_to_copy() -> None:
    """https://github.com/opensearch-project/index-management/issues/1488"""
    said = after_failing("Successfully rolled over but failed to copy alias from [index=test-000001]")
    assert "take `copy_alias` out" in said
    assert said == after_failing("Validation Failed: 1: Must specify at least one alias action;")


def test_each_product_is_told_its_own_settings_for_a_rollover() -> None:
    error = "Missing rollover_alias index setting"
    assert "rollover_skip" in after_failing(error)
    assert "index.lifecycle" not in after_failing(error)
    assert "index.lifecycle.indexing_complete" in after_failing(error, ilm="RUNNING")


def test_a_node_is_removed_before_it_is_empty() -> None:
    """https://github.com/opensearch-project/opensearch-k8s-operator/issues/961"""
    shards = copies("a", 0, ["node3", "node1"], state="RELOCATING", relocating_to="node2")
    state = with_settings({"cluster.routing.allocation.exclude._name": "node3"}, shards)
    assert rules(state, "node3")["ES_DRAIN"] == "wait"


def test_large_copies_take_hours_to_come_back() -> None:
    """https://github.com/elastic/helm-charts/issues/215"""
    waiting = without_node("a", ["node1", None], {"reason": "NODE_LEFT", "at": "2026-11-24T20:00:00Z"})
    ahead = [*copies("b", 0, ["node1"]), Shard(index="b", shard=0, primary=False, state="INITIALIZING", node="node3")]
    why = explained(waiting[1], {}, can="throttled")
    assert "`indices.recovery.max_bytes_per_sec`" in hint(cluster(shards=[*waiting, *ahead], explanations=why))
