"""Copied data, shrinks and restores that fail, as operators told of them. What a report leaves out is healthy."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.state import (
    Decision,
    Disk,
    EsState,
    Explanation,
    Index,
    Repository,
    Shard,
    Snapshot,
    Unassigned,
)
from bdops.logs.matcher import ServerLog, explain, relevant_log_lines
from tests.support.answers import check_of
from tests.support.es.states import GONE, UP, cluster, copies, instance

EARLIER = datetime(2026, 11, 25, tzinfo=UTC) - timedelta(hours=3)
NODES = ("node1", "node2", "node3")
GAVE_UP = "shard has exceeded the maximum number of retries [5] on failed allocation attempts"


def with_logs(state: EsState, **texts: str) -> EsState:
    logs = (
        ServerLog(name=instance(n), lines=tuple(relevant_log_lines(t.splitlines(), LOG_RULES)))
        for n, t in texts.items()
    )
    return replace(state, logs=tuple(logs))


def outside(state: EsState, *names: str, uuid: str | None) -> EsState:
    """These nodes answer, and have no master."""
    servers = (replace(s, master="", cluster_uuid=uuid) if s.name in names else s for s in state.servers or ())
    return replace(state, servers=tuple(servers), members=tuple(m for m in state.members or () if m.name not in names))


def refused(shard: Shard, rules: dict[str, tuple[str, str]]) -> Explanation:
    decisions = tuple(Decision(node=n, decider=rule, explanation=text) for n, (rule, text) in rules.items())
    summary = "cannot allocate because allocation is not permitted to any of the nodes"
    which: dict[str, Any] = {"index": shard.index, "shard": shard.shard, "primary": shard.primary}
    return Explanation(**which, can_allocate="no", summary=summary, decisions=decisions)


def failed(index: str, number: int, details: str) -> Shard:
    why = Unassigned(reason="ALLOCATION_FAILED", failed_attempts=5, details=details, since=EARLIER)
    return copies(index, number, [None], unassigned=why)[0]


def shrink(source: str = "records") -> EsState:
    error = f"failed to create shard, failure IndexNotFoundException[no such index [{source}]]"
    target = failed("shrink-records", 0, f"failed shard on node [id-node1]: {error}")
    shards = [*(s for k, n in enumerate(NODES) for s in copies("records", k, [n])), target]
    indices = [Index(name="records", shards=3, replicas=0, blocks=("write",)), Index(name=target.index, replicas=0)]
    told = refused(target, dict.fromkeys(NODES, ("max_retry", GAVE_UP)))
    return cluster(shards=shards, indices=indices, explanations=(told,))


def cloned() -> EsState:
    def log(me: int, other: int) -> str:
        peer = f"{{node{other}}}{{one-id}}{{start{other}}}{{10.0.0.{other}}}{{10.0.0.{other}:9300}}"
        return (
            f"[2026-11-24T23:59:33,811][INFO ][o.e.d.z.ZenDiscovery     ] [node{me}] failed to send join request to "
            f"master [{peer}], reason [RemoteTransportException[[node{other}][10.0.0.{other}:9300]"
            f"[internal:discovery/zen/join]]; nested: NotMasterException[Node [{peer}] not master for join request]; "
            "], tried [3] times"
        )

    unread: dict[str, Any] = dict.fromkeys(("master", "members", "health", "coordination", "shards", "indices"))
    state = replace(outside(cluster(), *NODES, uuid=None), settings=None, cluster_uuid=None, **unread)
    return with_logs(state, node1=log(1, 2), node2=log(2, 3), node3=log(3, 1))


OTHER_UUID = """\
[2026-11-24T23:59:44,584][INFO ][o.e.c.c.JoinHelper] [node3] failed to join {node1}{a}{b}{10.0.0.1}{10.0.0.1:9300}
Caused by: java.lang.IllegalStateException: failure when sending a validation request to node
Caused by: org.elasticsearch.cluster.coordination.CoordinationStateRejectedException: join validation on cluster \
state with a different cluster uuid u1 than local cluster uuid u0, rejecting"""


def used_before() -> EsState:
    return with_logs(outside(cluster(shards=copies("a", 0, NODES[:2])), "node3", uuid="u0"), node3=OTHER_UUID)


def new_masters() -> EsState:
    roles = {n: ("master",) if n[0] == "m" else ("data",) for n in ("m1", "m2", "m3", "d1", "d2")}
    return with_logs(outside(cluster(roles.keys(), roles=roles), "d1", "d2", uuid="u0"), d1=OTHER_UUID, d2=OTHER_UUID)


def half_upgraded() -> EsState:
    shards = [*copies("a", 0, ["node3", None]), *copies("b", 0, ["node1", "node2"])]
    shards[1] = replace(shards[1], unassigned=Unassigned(reason="INDEX_CREATED", since=EARLIER))
    older = ("node_version", "cannot allocate replica shard to a node with version [7.2.0] since this is older")
    told = refused(shards[1], {"node1": older, "node2": older, "node3": ("same_shard", "a copy is already here")})
    state = cluster(shards=shards, explanations=(told,))
    versions = {"node1": "7.2.0", "node2": "7.2.0", "node3": "7.3.0"}
    return replace(
        state,
        members=tuple(replace(m, version=versions[m.name]) for m in state.members or ()),
        servers=tuple(replace(s, version=versions[s.name]) for s in state.servers or ()),
    )


def alone() -> EsState:
    shards = copies("security-auditlog-2026.11.24", 0, ["node1", None])
    shards[1] = replace(shards[1], unassigned=Unassigned(reason="INDEX_CREATED", since=EARLIER))
    told = refused(shards[1], {"node1": ("same_shard", "a copy of this shard is already allocated to this node")})
    return cluster(["node1"], shards, explanations=(told,))


def tiny_heap() -> EsState:
    log = (
        "[2026-11-24T23:59:20,100][INFO ][o.o.n.Node] [node3] JVM arguments [-Xshare:auto, -Xms8m, -Xmx8m]\n"
        "[2026-11-24T23:59:22,818][ERROR][o.o.b.OpenSearchUncaughtExceptionHandler] [node3] fatal error in thread "
        "[main], exiting\njava.lang.OutOfMemoryError: Java heap space"
    )
    return with_logs(cluster({"node1": UP, "node2": UP, "node3": GONE}), node3=log)


def full_disk() -> EsState:
    error = "EngineCreationFailureException[failed to create engine]; nested: IOException[No space left on device]"
    lost = failed("logs", 0, f"failed shard on node [id-node1]: failed recovery, failure {error}")
    told = refused(lost, {"node1": ("max_retry", GAVE_UP)})
    state = cluster(["node1"], [lost, *copies("logs", 1, ["node1"])], explanations=(told,))
    disks = (Disk(path="/data", total_bytes=10**11, available_bytes=0),)
    return replace(state, servers=tuple(replace(s, disks=disks) for s in state.servers or ()))


def restored(error: str, shards: int = 3) -> EsState:
    """Shard 0 has failed; the others serve, and take writes."""
    details = (
        "failed shard on node [id-node1]: failed recovery, failure RecoveryFailedException[[orders][0]: Recovery "
        f"failed]; nested: IndexShardRestoreFailedException[restore failed]; nested: {error}"
    )
    lost = failed("orders", 0, details)
    text = (
        f"shard has failed to be restored from the snapshot [backup:s1/x] because of [{details}] - manually close or "
        "delete the index [orders] in order to retry to restore the snapshot again or use the reroute API to force "
        "the allocation of an empty primary shard"
    )
    snapshot = Snapshot(name="s1", state="SUCCESS", started_at=EARLIER - timedelta(hours=1), indices=("orders",))
    return cluster(
        shards=[lost, *(s for k in range(1, shards) for s in copies("orders", k, [NODES[k]]))],
        indices=[Index(name="orders", shards=shards, replicas=0)],
        explanations=(refused(lost, dict.fromkeys(NODES, ("restore_in_progress", text))),),
        repositories=(Repository(name="backup", type="fs", snapshots=(snapshot,)),),
    )


UPLOAD = "IOException[Unable to upload object [segments_3] using a single upload]"
MISSING = "IndexShardRestoreFailedException[Failed to recover index]; nested: NoSuchFileException[/backup/x/0/__2]"


def hint(state: EsState, code: str = "ES_UNASSIGNED_SHARDS") -> str:
    return check_of(state, code).hint or ""


def advice_for(log: str) -> str:
    return next(explain(log.split("\n"), LOG_RULES))[0].advice


def test_the_source_of_a_shrink_has_left_its_node() -> None:
    """https://github.com/elastic/elasticsearch/issues/53142"""
    said = hint(shrink())
    assert said.index("require._name") < said.index("retry-failed")


@pytest.mark.parametrize(
    "error",
    [
        "failed to create shard, failure IndexNotFoundException[no such index [records]]",
        "failed to create shard, failure IllegalArgumentException[not all required shards of index [r] are started yet",
    ],
)
def test_the_log_tells_of_the_source_too(error: str) -> None:
    details = f"failed shard on node [id-node1]: {error}"
    assert "require._name" in hint(cluster(shards=[failed("small", 0, details)]))
    assert "require._name" in advice_for(f"[WARN ][o.e.c.r.a.AllocationService] [node1] failing shard [{details}]")


def test_a_split_waits_for_its_source() -> None:
    target = copies("large", 0, [None], unassigned=Unassigned(reason="INDEX_CREATED", since=EARLIER))[0]
    told = refused(target, dict.fromkeys(NODES, ("resize", "source primary shard [[records][0]] is not active")))
    assert "shrink, split or clone" in hint(cluster(shards=[target], explanations=(told,)))


def test_copied_machines_elect_nobody() -> None:
    """https://github.com/elastic/elasticsearch/issues/25305"""
    said = hint(cloned(), "ES_SERVER_LOG")
    assert "copied" in said
    assert "Not the original's" in said


def test_a_node_was_in_another_cluster_before() -> None:
    """https://github.com/lanlin/notes/issues/88"""
    assert "move its `path.data` away" in hint(used_before(), "ES_SERVER_LOG")


def test_new_masters_take_no_old_data_node() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/3798"""
    assert "keep `path.data`" in hint(new_masters(), "ES_NODES")


def test_an_upgrade_goes_on_while_yellow() -> None:
    """https://github.com/elastic/cloud-on-k8s/issues/1643"""
    assert hint(half_upgraded()).startswith("go on with the upgrade")


def test_one_node_is_yellow_for_good() -> None:
    """https://github.com/cozystack/cozystack/issues/4259"""
    assert "lower `index.number_of_replicas`" in hint(alone())


def test_the_heap_is_too_small_to_start() -> None:
    """https://github.com/opensearch-project/opensearch-build/issues/2552"""
    said = hint(tiny_heap(), "ES_SERVER_LOG")
    assert "-Xmx" in said
    assert "aggregations" not in said


def test_shards_do_not_start_on_a_full_disk() -> None:
    """https://github.com/elastic/elasticsearch/issues/15333"""
    said = hint(full_disk())
    assert said.index("make room") < said.index("retry-failed")


def test_what_was_written_since_a_restore_is_not_deleted() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/12254"""
    said = hint(restored(UPLOAD))
    assert said.index("Only if nobody has written to orders") < said.index("delete the index")
    assert "_reindex" in said
    assert "nobody has written" in advice_for("[WARN ][o.e.c.a.s.ShardStateAction] IndexShardRestoreFailedException[x]")


def test_an_index_of_which_nothing_serves_has_no_writes_to_lose() -> None:
    assert "written" not in hint(restored(UPLOAD, shards=1))


@pytest.mark.parametrize("error", ["CorruptIndexException[checksum failed]", "NoSuchFileException[/data/0/_a.si]"])
def test_a_restore_for_one_lost_shard_sets_the_others_back(error: str) -> None:
    lost = failed("orders", 0, f"failed recovery, failure {error}")
    assert "sets back" in hint(cluster(shards=[lost, *copies("orders", 1, ["node1"])]))
    assert "sets back" not in hint(cluster(shards=[lost]))


def test_a_file_of_the_snapshot_is_gone() -> None:
    """https://github.com/elastic/elasticsearch/issues/9433"""
    assert hint(restored(MISSING)).startswith("a file of the snapshot is not there")
