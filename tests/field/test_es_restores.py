"""Restores of Elasticsearch and OpenSearch, and where snapshots are kept, as operators told of them in public.

What a report leaves out is healthy.
"""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.es.client.http import Node
from bdops.components.es.collect import snapshot_records
from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.snapshots import planning
from bdops.components.es.snapshots.replacement import require_not_newer
from bdops.components.es.snapshots.repository import EsVault
from bdops.components.es.state import Disk, Repository
from bdops.errors import Refused
from bdops.logs.matcher import explain
from bdops.snapshots.planning import RequestInfo
from tests.field.test_common_es import by_path
from tests.field.test_es_stuck import ended, means
from tests.field.test_reports_es_shards import hint, without_node
from tests.field.test_reports_es_snapshots import NOW, taken
from tests.support.es.states import cluster, copies
from tests.support.servers import serving
from tests.unit.components.es.test_es_client import instance
from tests.unit.components.es.test_es_states import assert_live_run_tells_as_much

_MAIN = (
    "[2022-07-13T07:47:49,123][ERROR][o.o.b.OpenSearchUncaughtExceptionHandler] [m-2] uncaught exception in "
    "thread [main]\norg.opensearch.bootstrap.StartupException: "
)


# Shards, users and masters that wait


@pytest.mark.parametrize(
    "root",
    [
        "shard allocated for local recovery (post api), should exist, but doesn't, current files: []",
        "no segments* file found in store(MMapDirectory@/d/indices/u/0/index)",
    ],
)
def test_a_primary_without_files_may_have_them_on_a_disk_that_is_not_mounted(root: str) -> None:
    """https://github.com/elastic/elasticsearch/issues/28006"""
    info = {"reason": "ALLOCATION_FAILED", "failed_attempts": 5, "details": f"IndexShardRecoveryException[{root}]"}
    said = hint(cluster(["node1"], without_node("l", [None], info)))
    assert "bring the disk back that it had. Only if that is gone, restore it from a snapshot" in said
    assert "written since. Then try again" in said
    assert "remove-corrupted-data" not in said


# Restores that fail


@pytest.mark.parametrize(
    ("nested", "cause"),
    [
        # https://github.com/elastic/elasticsearch/issues/26865
        ("FileAlreadyExistsException[/data/nodes/0/indices/crX/4/index/_22g.si]", "an earlier try failed"),
        # https://github.com/elastic/elasticsearch/issues/19954
        ("NoSuchFileException[/backup/indices/31/1/snap-31.dat]", "whether all nodes see the same folder"),
        # https://github.com/elastic/elasticsearch/issues/9275
        ("CorruptIndexException[checksum failed (hardware problem?) : expected=1 actual=2]", "use an older one"),
    ],
)
def test_a_shard_that_was_not_restored_is_no_damage_of_its_node(nested: str, cause: str) -> None:
    details = (
        f"failed recovery, failure RecoveryFailedException[[l][4]: Recovery failed on {{d}}]; nested: "
        f"IndexShardRestoreFailedException[restore failed]; nested: {nested}; "
    )
    info = {"reason": "ALLOCATION_FAILED", "failed_attempts": 5, "details": details}
    said = hint(cluster(shards=without_node("l", [None], info)))
    assert cause in said
    assert "delete the index that could not be restored, and restore it again" in said
    assert "retry-failed" not in said
    assert "remove-corrupted-data" not in said
    assert "could not be restored" in means(f"[2017-10-02T19:50:28,790][WARN ][o.e.c.a.s.ShardStateAction] {details}")


def test_a_restore_that_is_still_tried_is_left_alone() -> None:
    details = (
        "failed recovery; nested: IndexShardRestoreFailedException[restore failed]; nested: "
        "SocketTimeoutException[Read timed out]; "
    )
    said = hint(
        cluster(
            shards=without_node("l", [None], {"reason": "ALLOCATION_FAILED", "failed_attempts": 2, "details": details})
        )
    )
    assert "delete" not in said


def test_what_is_mounted_from_a_snapshot_is_tried_again_and_not_deleted() -> None:
    """Its shards come out of the snapshot whenever a node is lost; only a restore that was asked for is given up."""
    details = (
        "failed recovery; nested: IndexShardRestoreFailedException[restore failed]; nested: "
        "SocketTimeoutException[Read timed out]; "
    )
    info = {"reason": "ALLOCATION_FAILED", "failed_attempts": 5, "details": details}
    state = cluster(shards=without_node("l", [None], info))
    mounted = tuple(replace(i, mounted_from="r/s") for i in state.indices or ())
    said = hint(replace(state, indices=mounted))
    assert "retry-failed" in said
    assert "delete" not in said


@pytest.mark.parametrize(("version", "waits"), [("2.11.0", True), ("8.11.0", False)])
def test_policies_delete_nothing_in_a_red_opensearch(version: str, waits: bool) -> None:
    """https://github.com/opensearch-project/index-management/issues/1127"""
    full = (Disk(path="/d", total_bytes=1000, available_bytes=20),)
    state = cluster(shards=copies("l", 0, [None]))
    state = replace(state, servers=tuple(replace(s, disks=full, version=version) for s in state.servers or ()))
    assert ("do not wait for the policies" in hint(state, "ES_DISK")) is waits
    assert_live_run_tells_as_much(state)


# Nodes that do not understand each other, and slow ones


def test_a_master_that_took_a_node_in_at_last_refuses_it_no_more() -> None:
    refused = "[2019-08-13T14:46:32,200][INFO ][o.e.c.c.JoinHelper] [e2] failed to join {e0} with JoinRequest{x}"
    joined = (
        "[2019-08-13T14:46:42,200][INFO ][o.e.c.s.ClusterApplierService] [e2] master node changed {previous "
        "[], current [{e0}]}"
    )
    assert means(f"{refused}\n{joined}") == ""


def test_an_error_that_java_tells_itself_is_known() -> None:
    """https://sevenmachines.org/post/2016-01-09-elasticsearch-a-struggling-master/"""
    assert "heap was too small" in ended(
        "Exception: java.lang.OutOfMemoryError thrown from the UncaughtExceptionHandler in thread "
        '"elasticsearch[i][http][T#8]"'
    )


# Storage of snapshots


@pytest.mark.parametrize(
    ("said", "helps"),
    [
        # https://github.com/elastic/elasticsearch-cloud-aws/issues/123
        ("AmazonS3Exception: Access Denied (Service: Amazon S3; Status Code: 403; Error Code: AccessDenied;", "/*"),
        # https://github.com/elastic/elasticsearch/issues/47270
        ("storage_exception: The specified account does not exist.", "not found by its name"),
        # https://github.com/elastic/elasticsearch/issues/24192
        ("[a][0] failed to create snapshot; SocketTimeoutException: Read timed out", "too slow, or away"),
        # https://github.com/xco-sk/eck-custom-resources/issues/41
        ("path is not accessible on master node: Unable to find client with name [default]", "keystore add"),
        ("RequestTimeTooSkewed", "the clock of a node is wrong"),
        ("AuthorizationHeaderMalformed; the region 'us-east-1' is wrong", "in another region"),
        ("AccessDeniedException[/mnt/backup/index-12]", "the same user id"),
    ],
)
def test_a_storage_says_what_it_lacks(said: str, helps: str) -> None:
    assert helps in hint(cluster(repositories=(Repository(name="r", type="s3", error=said),)), "ES_BACKUP_FAILED")
    assert "snapshot" in means(f"[2014-10-14 20:42:24,679][WARN ][snapshots] [r:s] failed to finalize snapshot; {said}")


def test_a_first_pod_that_waits_for_the_others_needs_them() -> None:
    """https://github.com/opensearch-project/opensearch-k8s-operator/issues/685"""
    assert "until there is a master" in means(
        "[2023-12-07T16:51:54,777][INFO ][o.o.s.c.ConfigurationRepository] [main-0] Wait for cluster to be "
        "available ..."
    )


# systemd, and OpenSearch's copies by segments


def test_as_many_files_as_the_server_asks_for() -> None:
    """It had 65,535, one too few. https://github.com/elastic/elasticsearch/issues/26538"""
    line = "[1]: max file descriptors [65535] for elasticsearch process is too low, increase to at least [65536]"
    ((trouble, _, _),) = explain([line], LOG_RULES)
    assert "LimitNOFILE=65536" in trouble.advice


# Programs that write, and people who should not


def test_a_new_index_is_no_demand() -> None:
    assert means("[2017-01-17T22:41:30,100][INFO ][x] [n1] [readme] creating index, cause [api], templates []") == ""


# Licences and pods


def test_a_pod_that_waited_for_its_disk_and_got_it_did_not_end_of_that() -> None:
    events = """Last State: Terminated
Warning  FailedScheduling  9m  default-scheduler  pod has unbound immediate PersistentVolumeClaims
Normal   Scheduled         9m  default-scheduler  Successfully assigned es/es-0 to h1
Warning  FailedMount       9m  kubelet            MountVolume.SetUp failed for volume "certs"
Normal   Pulled            8m  kubelet            Container image "elasticsearch:8.11.0" already present on machine
"""
    assert "it was killed" in ended(f"{events}Reason: OOMKilled")
    assert ended(events) == ""


# Other clusters, and certificates that all have


def test_an_old_index_in_a_snapshot_is_no_reason_to_install_the_old_version() -> None:
    old = "org.apache.lucene.index.IndexFormatTooOldException: Format version is not supported"
    assert "too old for this version" in ended(f"{_MAIN}{old}")
    restore = (
        f"[2024-01-01T00:00:00,000][WARN ][o.e.i.c.IndicesClusterStateService] [n] [l][0] failed to restore "
        f"snapshot\nCaused by: {old}"
    )
    assert "too old for this version" not in means(restore)


@pytest.mark.parametrize(
    ("made_by", "cluster", "refused"),
    [
        ("7.6.0", "7.5.0", True),
        ("7.17.9", "7.17.5", True),
        ("8.12.0-8.12.2", "8.12.2", False),
        ("8.12.1-[8512000]", "8.12.0", True),
        ("7.17.0", "8.1.0", False),
        ("8.12.0-8.12.2", "8.11.4", True),
        ("7.10.2", "2.19.0", False),
        ("3.3.0", "2.19.0", True),
        (None, "8.1.0", False),
        ("8.1.0", "", False),
        ("2.19.0", "", False),
    ],
)
def test_a_snapshot_of_a_newer_version_is_refused_before_anything_is_closed(
    made_by: str | None, cluster: str, refused: bool
) -> None:
    """The server refuses it too, when what lives is closed, or deleted.

    https://github.com/elastic/elasticsearch/pull/55225
    """
    (record,) = snapshot_records.records("s3", {"snapshots": [taken("s", 1, "orders", version=made_by)]})
    if refused:
        with pytest.raises(Refused, match="which cannot restore it"):
            require_not_newer(record, cluster)
    else:
        require_not_newer(record, cluster)


@pytest.mark.parametrize("into_place", [True, False])
def test_the_master_is_asked_for_its_version_when_a_restore_is_planned(into_place: bool) -> None:
    answers = {
        "/_nodes/_master": {"nodes": {"a": {"version": "8.11.4"}}},
        "/_snapshot/s3/_all": {"snapshots": [taken("s", 1, "orders", version="8.12.0", uuid="u")]},
        "/_cluster/state/metadata": {},
    }
    wish = planning.Wish(snapshot="s", prefix=None if into_place else "old-")
    with serving(by_path(answers)) as port:
        vault = EsVault("s3", lambda: Node(instance(port)))
        with pytest.raises(Refused, match=r"this cluster is of 8\.11\.4"):
            planning.restore(vault, "prod", wish, RequestInfo("anna", None, NOW))
