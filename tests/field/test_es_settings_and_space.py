"""Settings, heap, disks and backups of Elasticsearch and OpenSearch, as operators told of them in public.

What a report leaves out is healthy. Right from the start were:
https://github.com/elastic/cloud-on-k8s/issues/2627 (a node that is removed before its shards have left it)
https://github.com/elastic/cloud-on-k8s/issues/3399 (two masters that find each other, and elect none)
https://github.com/elastic/elasticsearch/issues/74319 (a data stream that is restored over one that lives)
https://github.com/opensearch-project/opensearch-k8s-operator/issues/1173 (a filter of a comma alone)
https://github.com/wazuh/wazuh/issues/3962 (one node, and 535 replicas without one)
https://github.com/elastic/cloud-on-k8s/issues/1824 (two nodes on one host that is to be emptied)
https://github.com/elastic/cloud-on-k8s/issues/4055 (copies that wait for their turn for hours)
https://github.com/elastic/elasticsearch/issues/155212 (a snapshot that is written, and does not end)
https://github.com/elastic/elasticsearch/issues/100028 (a frozen node that is to go while another's shard is lost)
https://github.com/opensearch-project/opensearch-k8s-operator/issues/524 (settings that a restart left behind)
https://github.com/ministryofjustice/cloud-platform/issues/6648 (an index that is in cold storage already)
https://github.com/elastic/cloud-on-k8s/issues/2936 (a master may go though a data node is away)
https://github.com/elastic/cloud-on-k8s/issues/9187 (copies that are being moved are in sync)
https://github.com/upmc-enterprises/elasticsearch-operator/issues/37 (a green cluster that lacks two data nodes)
https://github.com/Graylog2/graylog2-server/issues/5990 (read-only for ever, in Elasticsearch 6.5)
https://github.com/rancher/community-catalog/issues/591 (three of three masters must be there)
https://github.com/opensearch-project/OpenSearch/issues/16139 (an alias that another index writes by now)
https://github.com/opensearch-project/opensearch-k8s-operator/issues/1355 (two nodes that stay excluded)
https://github.com/elastic/cloud-on-k8s/issues/2104 (one node that has lost its disk, and with it the cluster)
https://github.com/elastic/cloud-on-k8s/issues/4282 (masters that are taken out of their cluster at each start)
https://github.com/elastic/curator/issues/365 (deletions that take minutes)
https://github.com/elastic/elasticsearch/issues/89486 (a node whose replacement is away)
https://github.com/elastic/elasticsearch/issues/101958 (an index that is mounted already)
"""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.checks.model import Severity
from bdops.components.es.client.snapshot_errors import mended_by
from bdops.components.es.facts.stale_settings import stale_settings
from bdops.components.es.operations.driver import EsDriver
from bdops.components.es.state import Breaker, ClusterSettings, Disk, EsState, Index, ShardSize
from bdops.errors import OperationFailed
from tests.field.test_common_es import by_path
from tests.field.test_reports_es_shards import explained, hint, without_node
from tests.field.test_reports_es_snapshots import holding, taken, with_indices
from tests.support.answers import check_of
from tests.support.es.states import WATERMARKS, cluster, copies
from tests.support.servers import serving
from tests.unit.components.es.test_es_client import deployment, instance
from tests.unit.components.es.test_es_states import assert_live_run_tells_as_much

GIB = 2**30
ISM = "archived.plugins.index_state_management"


def versioned(state: EsState, version: str) -> EsState:
    return replace(state, servers=tuple(replace(s, version=version) for s in state.servers or ()))


# Settings


def test_settings_of_the_version_before_are_in_the_way_of_all_others() -> None:
    """After the upgrade to OpenSearch 3 each change of a cluster setting was refused, whatever it was.

    https://github.com/opensearch-project/OpenSearch/issues/18515
    """
    old = {f"{ISM}.template_migration.control": "-1", f"{ISM}.metadata_migration.status": "secret"}
    state = versioned(cluster(settings=ClusterSettings(defaults=WATERMARKS, persistent=old)), "3.0.0")
    found = check_of(state, "ES_VERSIONS")
    assert found.severity is Severity.WARNING
    assert "no other cluster setting can be changed" in found.summary
    (left,) = stale_settings(state)
    assert (left.key, left.fixable) == ("persistent/archived.*", True), "one alone could not be removed"
    assert "secret" not in f"{left.value}{found.summary}"
    assert_live_run_tells_as_much(state)


def test_a_read_only_cluster_with_such_settings_takes_one_request_for_both() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/2609"""
    both = {f"{ISM}.template_migration.control": "-1", "cluster.blocks.read_only": "true"}
    state = versioned(cluster(settings=ClusterSettings(defaults=WATERMARKS, persistent=both)), "1.2.4")
    body = '`{"persistent": {"archived.*": null, "cluster.blocks.read_only": null}}`'
    assert body in hint(state, "ES_VERSIONS"), "a level is asked for"


def test_a_restart_that_cannot_set_anything_says_what_is_in_the_way() -> None:
    refused = {"error": {"reason": f"unknown setting [{ISM}.template_migration.control]"}}
    with serving(by_path({"/_cluster/state/master_node": {"master_node": "a"}}, refused)) as port:
        actor = EsDriver(deployment(instance(port)))
        with pytest.raises(OperationFailed, match="unknown setting") as caught:
            actor._set("persistent", "cluster.routing.allocation.enable", "primaries", 5)
    assert "`bdops doctor --fix`" in (caught.value.hint or "")


def test_settings_of_all_indices_are_not_those_of_the_servers_own() -> None:
    """`PUT _all/_settings` is refused as a whole where an index of the servers' own is among them.

    https://github.com/elastic/elasticsearch/issues/89692
    """
    lost = {"reason": "NODE_LEFT", "delayed": True, "at": "2026-11-24T10:00:00Z"}
    assert "`PUT *,-.*/_settings`" in hint(cluster(shards=without_node("a", ["node1", None], lost)))


# Heap and disks


@pytest.mark.parametrize(
    ("version", "fields_mb", "garbage"), [("7.1.1", 1, True), ("7.1.1", 400, False), ("7.17.0", 1, False)]
)
def test_a_heap_full_of_garbage_is_not_mended_by_a_restart(version: str, fields_mb: int, garbage: bool) -> None:
    """The collector was told to begin late, and the node refused requests before it did.

    https://github.com/elastic/elasticsearch/issues/43556
    """
    breakers = {
        "parent": Breaker(used_bytes=1_026_207_274, limit_bytes=1_020_054_732, refused=5210),
        "fielddata": Breaker(used_bytes=fields_mb << 20, limit_bytes=GIB),
    }
    state = versioned(cluster(), version)
    full = {"heap_used_bytes": 1_026_207_274, "heap_max_bytes": GIB, "breakers": breakers}
    state = replace(state, servers=tuple(replace(s, **full) for s in state.servers or ()))
    assert ("InitiatingHeapOccupancyPercent" in hint(state, "ES_HEAP")) is garbage


def test_a_disk_may_be_full_of_files_that_were_deleted() -> None:
    """`df` had two terabytes more than `du`: the node had deleted files open.

    https://github.com/elastic/elasticsearch/issues/15716
    """
    size = ShardSize(index="events", shard=0, node="node1", docs=1, store_bytes=2500 * GIB)
    state = cluster(shards=copies("events", 0, ["node1", "node2"]), sizes=(size,))
    disk = Disk(path="/mnt", total_bytes=5000 * GIB, available_bytes=100 * GIB)
    full = replace(state, servers=tuple(replace(s, disks=(disk,)) for s in state.servers or ()))
    assert "`lsof +L1`" in hint(full, "ES_DISK")


@pytest.mark.parametrize(("free_gib", "said"), [(12, True), (50, False)])
def test_hot_nodes_that_fill_up_because_warm_ones_are_full(free_gib: int, said: bool) -> None:
    """The policy had set what the index asks for, and did not wait. The index stayed where it was, without a word.

    https://github.com/opensearch-project/security/issues/834
    """
    kinds = {"hot1": "hot", "hot2": "hot", "warm1": "warm"}
    warm = Index(name="logs-1", replicas=0, allocation={"index.routing.allocation.require.temp": "warm"})
    state = cluster(tuple(kinds), copies("logs-1", 0, ["hot1"]), indices=[warm])
    disk = Disk(path="/d", total_bytes=100 * GIB, available_bytes=free_gib * GIB)
    state = replace(
        state,
        members=tuple(replace(m, attributes={"temp": kinds[m.name]}) for m in state.members or ()),
        servers=tuple(replace(s, disks=(disk,)) if s.name == "warm1" else s for s in state.servers or ()),
    )
    found = check_of(state, "ES_ALLOCATION_CONFLICT")
    assert ("the disk of warm1 is over the low watermark" in found.summary) is said
    assert (found.severity is Severity.WARNING) is said
    assert_live_run_tells_as_much(state)


@pytest.mark.parametrize("version", ["6.8.0", "8.1.0"])
def test_data_may_be_in_another_folder_of_the_same_disk(version: str) -> None:
    """The old container had not let go of its lock, so the new one began with an empty `nodes/1`.

    https://github.com/pires/kubernetes-elasticsearch-cluster/issues/62
    """
    shards = without_node("idx", [None], {"reason": "CLUSTER_RECOVERED"})
    found = explained(shards[0], {"node1": {"found": False}}, can="no_valid_shard_copy")
    state = versioned(cluster(shards=shards, explanations=found), version)
    assert ("a second folder in `path.data`" in hint(state)) is (version < "8")


# Backups


def test_an_archive_of_the_storage_is_no_place_for_a_repository() -> None:
    """https://github.com/elastic/elasticsearch-cloud-aws/issues/220"""
    why = "The operation is not valid for the object's storage class (Status Code: 403; Error Code: InvalidObjectState)"
    assert "(Glacier)" in (mended_by(why) or "")


def test_a_snapshot_of_a_mounted_index_is_no_snapshot_of_it() -> None:
    """A policy deleted what was mounted, with the snapshot behind it. Those of each night had only its name.

    https://github.com/elastic/elasticsearch/issues/91034
    """
    mounted = Index(name="restored-logs", replicas=0, from_snapshot=True, mounted_from="s3/logs")
    state = with_indices("orders", repositories=(holding(taken("nightly", 1, "orders", "restored-logs")),))
    found = check_of(replace(state, indices=(*(state.indices or ()), mounted)), "ES_BACKUP_MISSING")
    assert found.severity is Severity.OK
    assert "1 mounted: a snapshot of these has no data" in found.summary
    assert "mounted" not in check_of(state, "ES_BACKUP_MISSING").summary


def test_a_drain_of_the_node_that_a_shrink_asks_for_names_that_filter() -> None:
    """https://github.com/elastic/cloud-on-k8s/issues/2077"""
    pinned = Index(name="logs", replicas=1, allocation={"index.routing.allocation.require._id": "id-node2"})
    drain = {"cluster.routing.allocation.exclude._name": "node2"}
    state = cluster(
        shards=copies("logs", 0, ["node2", "node3"]),
        indices=[pinned],
        settings=ClusterSettings(defaults=WATERMARKS, transient=drain),
    )
    found = check_of(state, "ES_ALLOCATION_EXCLUDES")
    assert "index.routing.allocation.require._id is id-node2" in found.summary
    assert "set what is named to `null` for the index" in (found.hint or "")
