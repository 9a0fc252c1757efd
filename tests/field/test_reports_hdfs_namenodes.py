"""NameNodes and JournalNodes as operators described them in public, each with what is right to say.

A state is the healthy one of the unit tests, with what the report tells put into it.
"""

from __future__ import annotations

import json
from copy import deepcopy
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.checks.model import CheckResult, Severity
from bdops.components.hdfs.collect import parse
from bdops.components.hdfs.collect.collector import starting_state
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.gates.stop import gate_facts
from bdops.components.hdfs.operations.progress import verify_started
from bdops.components.hdfs.state import HdfsState, NameNodeState
from bdops.core.gate import GateResult, Permission, evaluate
from bdops.transport.hadoop.http import HttpServer
from tests.support.answers import checks_of
from tests.support.servers import answers, serving
from tests.unit.components.hdfs.test_states import DATA, state_of

HEALTHY = json.loads((DATA / "healthy.json").read_text())
OF_ACTIVE = (
    "journal_streams", "replicated_blocks", "ec_groups", "pending", "corrupt_files", "degraded_blocks", "survey",
    "rolling_upgrade", "backups",
)  # fmt: skip
NOBODY_ACTIVE = {"namenodes.0.state": "standby", **dict.fromkeys(OF_ACTIVE)}


def gone(host: int) -> dict[str, Any]:
    """The NameNode of a host whose process has ended."""
    return {
        "instance": f"prod/hdfs/node{host}/namenode",
        "error": f"nothing listens on port 8020 of 10.0.{host}.1",
        "error_kind": "not_running",
    }


def loading(host: int) -> dict[str, Any]:
    """The NameNode of a host that has its image half loaded."""
    doing = "it loads its image (43% done)"
    name = f"prod/hdfs/node{host}/namenode"
    heap = {"heap_used_bytes": 8 << 30, "heap_max_bytes": 16 << 30}
    return {"instance": name, "state": "initializing", "ready": False, "not_ready_reason": doing, **heap}


def with_third(**node: Any) -> dict[str, Any]:
    """A third NameNode, on a host without a failover controller."""
    name = "prod/hdfs/node3/namenode"
    place = {"name": name, "role": "namenode", "host": "node3", "address": "10.0.3.1", "port": 8020, "nn_id": "nn3"}
    third = node if "error" in node else {**HEALTHY["namenodes"][1], "instance": name, **node}
    return {"expected": [*HEALTHY["expected"], place], "namenodes": [*deepcopy(HEALTHY["namenodes"]), third]}


def check(state: HdfsState, code: str) -> CheckResult:
    return checks_of(state)[code]


def can_stop(state: HdfsState, *instances: str) -> GateResult:
    """`instances` without cluster and component."""
    return evaluate(gate_facts(state), [f"prod/hdfs/{i}" for i in instances])


def rules(answer: GateResult) -> set[str]:
    return {r.rule for r in answer.reasons}


def test_a_namenode_that_loads_its_image_is_not_started_again(tmp_path: Path) -> None:
    """Its RPC port opens last. It was taken for dead and started anew, again and again, and never came up.

    https://github.com/stackabletech/hdfs-operator/issues/488
    """
    state = state_of({"namenodes.1": loading(2)}, tmp_path)
    found = check(state, "HDFS_NAMENODE_DOWN")
    assert (found.severity, "43% done" in found.objects[0].detail) == (Severity.WARNING, True)
    assert (found.hint or "").startswith("wait, and do not restart it")
    assert {r.code for r in checks_of(state).values() if r.severity is Severity.UNKNOWN} == set()
    assert can_stop(state, "node1/namenode").verdict is Permission.WAIT
    assert can_stop(state, "node4/datanode").verdict is Permission.OK


def test_the_web_server_of_a_namenode_tells_that_it_starts() -> None:
    """The same: the web port answers long before the other, which is refused."""
    loads = {"LoadingFsImagePercentComplete": 1.0, "LoadingEditsPercentComplete": 0.25, "SafeModePercentComplete": 0.0}
    memory = {"HeapMemoryUsage": {"used": 8, "max": 9}}
    body = json.dumps({"beans": [{**loads, **memory}]})
    page = f"HTTP/1.1 200 OK\r\nContent-Length: {len(body)}\r\nConnection: close\r\n\r\n{body}"
    with serving(answers(page)) as port, HttpServer("127.0.0.1", port, user="hdfs", timeout_s=5) as http:
        found = starting_state(NameNodeState(instance="nn2"), http)
    assert found is not None
    assert (found.state, found.not_ready_reason) == ("initializing", "it loads its edits (25% done)")
    assert (found.error, found.heap_max_bytes) == (None, 9)


def test_a_namenode_that_has_loaded_all_does_not_start() -> None:
    """Then a refused port is a wrong port in the inventory."""
    done = dict.fromkeys(("LoadingFsImagePercentComplete", "LoadingEditsPercentComplete"), 1.0)
    assert parse.starting({**done, "SavingCheckpointPercentComplete": 1.0, "SafeModePercentComplete": 0.3}) is None


def test_two_standbys_whose_failover_controllers_run(tmp_path: Path) -> None:
    """The active one was restarted, and the controllers' sessions with ZooKeeper were not what it knew.

    https://support.huaweicloud.com/intl/en-us/cmpntguide-mrs/mrs_01_1706.html
    """
    state = state_of(NOBODY_ACTIVE, tmp_path)
    found = check(state, "HDFS_ACTIVE_NAMENODE")
    assert found.severity is Severity.CRITICAL
    assert "restart them, one after the other" in (found.hint or "")


@pytest.mark.parametrize(
    ("changes", "advice"),
    [
        ({"zkfcs": []}, "-transitionToActive nn1"),
        ({"zkfcs.1.error": "Connection refused"}, "start the failover controllers: prod/hdfs/node2/zkfc"),
        ({"namenodes.0": loading(1), "namenodes.1": gone(2)}, "wait for prod/hdfs/node1/namenode"),
        ({"namenodes.0": gone(1), "namenodes.1": gone(2), "journalnodes": []}, "see HDFS_NAMENODE_DOWN"),
        (
            {"journalnodes.0.error": "Connection refused", "journalnodes.1.error": "Connection refused"},
            "start the JournalNodes first",
        ),
    ],
)
def test_what_keeps_a_namenode_from_becoming_active(changes: dict[str, Any], advice: str, tmp_path: Path) -> None:
    """The same, with other things that are wrong: each wants another act."""
    assert advice in (check(state_of({**NOBODY_ACTIVE, **changes}, tmp_path), "HDFS_ACTIVE_NAMENODE").hint or "")


def test_without_a_standby_the_active_namenode_is_not_restarted(tmp_path: Path) -> None:
    """The standby was down for two weeks: no checkpoint since, and the disks of the JournalNodes filled up.

    https://community.cloudera.com/t5/Support-Questions/standby-NameNode-failure-to-start-root-cause-analysis/m-p/311700
    """
    old = {"namenodes.0.checkpoint_at": "2026-11-09T12:00:00Z", "namenodes.0.last_txid": 60080000}
    state = state_of({**old, "namenodes.1": gone(2)}, tmp_path)
    hint = check(state, "HDFS_CHECKPOINT_AGE").hint or ""
    assert "start the standby (prod/hdfs/node2/namenode)" in hint
    assert "Do not restart the active NameNode before: it would have to read 60000000 transactions again" in hint
    assert can_stop(state, "node1/namenode").verdict is Permission.REFUSE


def test_namenodes_that_ended_for_the_disks_of_the_journalnodes(tmp_path: Path) -> None:
    """All five disks were full; the JournalNodes answered all the same. The advice was to look after ZooKeeper.

    https://wikitech.wikimedia.org/wiki/Incidents/2022-05-31_Analytics_Hadoop_failure
    """
    state = state_of({**NOBODY_ACTIVE, "datanodes": None, "namenodes.0": gone(1), "namenodes.1": gone(2)}, tmp_path)
    hint = check(state, "HDFS_ACTIVE_NAMENODE").hint or ""
    assert "the disks of these have room" in hint
    assert "ZooKeeper" not in hint


def test_blocks_that_were_not_reported_after_a_failover_are_not_lost(tmp_path: Path) -> None:
    """Thousands of blocks were missing for hours: the new active NameNode had refused reports while it started.

    https://github.com/apache/hadoop/pull/467
    """
    late = {"datanodes.2.block_report_age_s": None, "datanodes.2.blocks": 0, "namenodes.0.reported_datanodes": 3}
    state = state_of({**late, "replicated_blocks.missing": 20000, "replicated_blocks.low_redundancy": 60000}, tmp_path)
    hint = check(state, "HDFS_MISSING_BLOCKS").hint or ""
    assert hint.startswith("delete nothing: the NameNode waits for the block reports of prod/hdfs/node3/datanode")


def test_no_checkpoints_for_the_directory_of_the_image_was_given_up(tmp_path: Path) -> None:
    """Its disk had been full. Writes need not stop to have it back.

    https://www.alibabacloud.com/help/en/emr/emr-on-ecs/user-guide/handle-the-issue-that-a-large-amount-of-disk-space-is-occupied-by-the-editlog-directory-of-the-namenode-or-journalnode
    """
    old = {f"namenodes.{n}.checkpoint_at": "2026-11-20T12:00:00Z" for n in (0, 1)}
    state = state_of({**old, "namenodes.1.failed_name_dirs": ["/mnt/disk1/hdfs/name"]}, tmp_path)
    assert "HDFS_NAME_DIR_FAILED" in (check(state, "HDFS_CHECKPOINT_AGE").hint or "")
    hint = check(state, "HDFS_NAME_DIR_FAILED").hint or ""
    assert "-restoreFailedStorage true" in hint
    assert "saveNamespace" not in hint


LOW = "Safe mode is ON. Resources are low on NN. Please add or free up more resources then turn off safe mode manually."


def test_a_standby_that_stays_in_safe_mode_is_not_waited_for(tmp_path: Path) -> None:
    """Its disk has room again. Only the active NameNode looks whether that is so, and a standby never leaves.

    https://github.com/apache/hadoop/pull/6518
    """
    state = state_of({"namenodes.1.safe_mode": True, "namenodes.1.safe_mode_reason": LOW}, tmp_path)
    found = check(state, "HDFS_SAFE_MODE")
    assert (found.severity, "-safemode leave" in (found.hint or "")) == (Severity.WARNING, True)
    answer = can_stop(state, "node1/namenode")
    assert {r.verdict for r in answer.reasons if r.rule == "HDFS_STANDBY"} == {Permission.REFUSE}


def test_an_observer_that_is_down_holds_up_nothing(tmp_path: Path) -> None:
    """It was stopped for maintenance. Neither the standby nor the active NameNode could be restarted.

    https://github.com/apache/hadoop/pull/2430
    """
    state = state_of(with_third(**gone(3)), tmp_path)
    assert check(state, "HDFS_NAMENODE_DOWN").severity is Severity.WARNING
    assert can_stop(state, "node2/namenode").verdict is Permission.OK
    assert can_stop(state, "node1/namenode").verdict is Permission.OK


def test_an_observer_is_no_standby(tmp_path: Path) -> None:
    """The same with the standby down: the observer will never take over, and is not waited for."""
    changes = with_third(state="observer")
    changes["namenodes"][1] = gone(2)
    state = state_of(changes, tmp_path)
    assert check(state, "HDFS_NAMENODE_DOWN").severity is Severity.CRITICAL
    answer = can_stop(state, "node1/namenode")
    assert {r.verdict for r in answer.reasons if r.rule == "HDFS_STANDBY"} == {Permission.REFUSE}


def test_the_restart_of_an_observer_ends(tmp_path: Path) -> None:
    """It is back when it serves reads: that it could take over was waited for."""
    view = HdfsView(state_of(with_third(state="observer"), tmp_path))
    assert verify_started(view, "prod/hdfs/node3/namenode", {}).done


def test_safe_mode_after_datanodes_were_taken_away_for_good(tmp_path: Path) -> None:
    """The cluster was scaled down to one DataNode. The others cannot be started: there are none.

    https://blogs.msdn.microsoft.com/bigdatasupport/2016/03/16/hdinsight-hdfs-can-stay-in-safe-mode-after-a-scale-down/
    """
    said = "The reported blocks 75 needs additional 12 blocks to reach the threshold 0.9900 of total blocks 87."
    held = {"namenodes.0.safe_mode": True, "namenodes.0.safe_mode_reason": said}
    held |= {f"namenodes.0.{key}": 1 for key in ("live_datanodes", "reported_datanodes")}
    dead = {f"datanodes.{n}.live": False for n in (1, 2, 3)}
    state = state_of({**held, **dead}, tmp_path)
    assert "gone for good: take them out of the inventory" in (check(state, "HDFS_SAFE_MODE").hint or "")
    away = {f"prod/hdfs/node{n}/datanode" for n in (2, 3, 4)}
    state = replace(state, expected=tuple(e for e in state.expected or () if e.name not in away))
    assert "blocks --missing" in (check(state, "HDFS_SAFE_MODE").hint or "")


def test_calls_that_wait_are_why_namenodes_fail_over(tmp_path: Path) -> None:
    """Too many calls: the failover controller's own question came too late. Nothing showed it.

    http://people.apache.org/~liuml07/2017/06/26/My-HA-HDFS-cluster-NameNodes-are-failing-over-too-frequently/
    """
    clients = {"name": "RpcActivityForPort8020", "RpcQueueTimeAvgTime": 12500.5, "CallQueueLength": 6400}
    service = {"name": "RpcActivityForPort8021", "RpcQueueTimeAvgTime": 0.2, "CallQueueLength": 0}
    wait_ms, waiting = parse.rpc_queue([service, clients])
    assert (wait_ms, waiting) == (12500.5, 6400)
    found = check(
        state_of({"namenodes.0.rpc_wait_ms": wait_ms, "namenodes.0.rpc_waiting": waiting}, tmp_path), "HDFS_RPC_QUEUE"
    )
    assert (found.severity, "6400 wait now" in found.objects[0].detail) == (Severity.CRITICAL, True)
    assert "TopUserOpCounts" in (found.hint or "")


# Ten more


def test_a_standby_is_not_made_anew_while_a_rolling_upgrade_is_under_way(tmp_path: Path) -> None:
    """It came without the image to roll back to, and wrote over the version of the others' directories.

    https://github.com/apache/hadoop/pull/6583
    """
    upgrade = {"under_way": True, "rollback_image": True, "started_at": "2026-11-22T12:00:00Z"}
    state = state_of({"rolling_upgrade": upgrade, "namenodes.1": gone(2)}, tmp_path)
    hint = check(state, "HDFS_NAMENODE_DOWN").hint or ""
    assert "`-rollingUpgrade started`" in hint
    assert "No `-bootstrapStandby`" in hint


def test_the_namenode_of_the_old_version_stays(tmp_path: Path) -> None:
    """The standby was given a new version without an upgrade, and ends at once. The other would, too.

    https://github.com/stackabletech/hdfs-operator/issues/362
    """
    state = state_of({"namenodes.1": gone(2)}, tmp_path)
    assert (check(state, "HDFS_NAMENODE_DOWN").hint or "").startswith("read its log")
    assert can_stop(state, "node1/namenode").verdict is Permission.REFUSE


def test_a_standby_that_ends_over_an_edit(tmp_path: Path) -> None:
    """One edit could not be applied. It was to be started, again and again; a restart of the active one ends HDFS.

    https://shuzhiduo.com/A/MAzAYy0yz9
    """
    hint = check(state_of({"namenodes.1": gone(2)}, tmp_path), "HDFS_NAMENODE_DOWN").hint or ""
    assert "do not restart the active NameNode" in hint
    assert hint.index("-saveNamespace") < hint.index("-bootstrapStandby")


def test_a_namenode_that_hangs_is_looked_at_before_it_is_started(tmp_path: Path) -> None:
    """The standby hung for half a minute now and then, while it counted quotas. It ran; the advice was to start it.

    http://people.apache.org/~liuml07/2017/05/30/My-Standby-NameNode-hangs-from-time-to-time/
    """
    hangs = {**gone(2), "error": "no answer to getServiceStatus within 5 s", "error_kind": "silent"}
    state = state_of({"namenodes.1": hangs}, tmp_path)
    assert "jstack" in (check(state, "HDFS_NAMENODE_DOWN").hint or "")
    assert can_stop(state, "node1/namenode").verdict is Permission.UNKNOWN


def test_two_namenodes_that_read_edits_are_waited_for(tmp_path: Path) -> None:
    """Both processes ran, and no command was answered for hours: no checkpoint had been made for long.

    https://discuss.pivotal.io/hc/en-us/articles/201298766-Namenode-busy-replaying-edit-logs-HDFS-cluster-is-unavailable-What-next-
    """
    state = state_of({**NOBODY_ACTIVE, "namenodes.0": loading(1), "namenodes.1": loading(2)}, tmp_path)
    hint = check(state, "HDFS_ACTIVE_NAMENODE").hint or ""
    assert hint.startswith("wait for prod/hdfs/node1/namenode, prod/hdfs/node2/namenode")


def with_new_journalnodes(**changes: Any) -> dict[str, Any]:
    """Two JournalNodes more in the inventory, which the NameNodes do not know."""
    new = [f"prod/hdfs/jn{n}/journalnode" for n in (4, 5)]
    places = [
        {"name": name, "role": "journalnode", "host": name.split("/")[2], "address": f"10.0.9.{n}", "port": 8485}
        for n, name in enumerate(new)
    ]
    nodes = [*deepcopy(HEALTHY["journalnodes"]), *({"instance": name, "promised_epoch": 0} for name in new)]
    return {"expected": [*HEALTHY["expected"], *places], "journalnodes": nodes, **changes}


def test_journalnodes_that_the_namenodes_do_not_know_are_no_reserve(tmp_path: Path) -> None:
    """They were added, and the NameNodes not restarted. "4 of 5 take edits; 1 more may fail", with two of three left.

    https://zdatainc.com/2015/09/add-journalnode-to-ambari-managed-hadoop-cluster/
    """
    down = {"journalnodes.0.error": "Connection refused", "journalnodes.0.error_kind": "not_running"}
    state = state_of(with_new_journalnodes(**down), tmp_path)
    assert "the next failure stops the NameNodes" in check(state, "HDFS_JOURNAL_QUORUM").summary
    state = state_of(with_new_journalnodes(), tmp_path)
    found = check(state, "HDFS_JOURNAL_QUORUM")
    assert (found.severity, len(found.objects)) == (Severity.WARNING, 2)
    assert "dfs.namenode.shared.edits.dir" in (found.hint or "")
    assert can_stop(state, "node1/journalnode").verdict is Permission.REFUSE


def test_a_journalnode_under_another_address_is_no_new_one(tmp_path: Path) -> None:
    """The same check, where a NameNode names the JournalNode of its own host 127.0.1.1, as Debian does."""
    state = state_of({"journal_streams.0.address": "127.0.1.1:8485"}, tmp_path)
    assert check(state, "HDFS_JOURNAL_QUORUM").severity is Severity.OK


def test_two_namenodes_that_were_formatted_each_for_itself(tmp_path: Path) -> None:
    """Both were set up at once. The second knew no files; the advice was to restart the DataNodes.

    https://github.com/stackabletech/hdfs-operator/issues/294
    """
    pools = {"namenodes.0.block_pool": "BP-1", "namenodes.1.block_pool": "BP-2"}
    state = state_of({**pools, "namenodes.1.reported_datanodes": 0, "namenodes.1.live_datanodes": 0}, tmp_path)
    found = check(state, "HDFS_STANDBY_LAG")
    assert (found.severity, "-bootstrapStandby" in (found.hint or "")) == (Severity.CRITICAL, True)
    assert can_stop(state, "node1/namenode").verdict is Permission.REFUSE


def test_no_active_namenode_for_the_old_one_cannot_be_fenced(tmp_path: Path) -> None:
    """The other NameNode found no active one to copy from, before fencing was set up.

    https://github.com/hortonworks/ansible-hortonworks/issues/45
    """
    state = state_of({**NOBODY_ACTIVE, "namenodes.1": gone(2)}, tmp_path)
    assert "fencing that fails" in (check(state, "HDFS_ACTIVE_NAMENODE").hint or "")


def test_the_next_journalnode_waits_for_the_one_before(tmp_path: Path) -> None:
    """One was restarted, and answers; it takes no edits before the next segment. A second restart ended the NameNode.

    https://github.com/apache/hadoop/pull/6684
    """
    state = state_of({f"journalnodes.{n}.txns_written": 10 * n for n in range(3)}, tmp_path)
    answer = can_stop(state, "node2/journalnode")
    assert (answer.verdict, rules(answer)) == (Permission.WAIT, {"HDFS_JOURNAL_QUORUM"})


def test_safe_mode_that_somebody_turned_on(tmp_path: Path) -> None:
    """Jobs failed over their leases for it.

    https://github.com/astrolabsoftware/fink-broker/issues/635
    """
    said = 'It was turned on manually. Use "hdfs dfsadmin -safemode leave" to turn safe mode off.'
    state = state_of({"namenodes.0.safe_mode": True, "namenodes.0.safe_mode_reason": said}, tmp_path)
    found = check(state, "HDFS_SAFE_MODE")
    assert (found.severity, (found.hint or "").startswith("ask who turned it on")) == (Severity.CRITICAL, True)


def test_of_two_active_namenodes_the_one_that_writes_no_more_is_stopped(tmp_path: Path) -> None:
    """The old one was not fenced, and answers readers with what was. Which one that is was left to the operator.

    https://community.cloudera.com/t5/Community-Articles/How-QJM-Works-in-Namenode-HA/m-p/245900
    """
    state = state_of({"namenodes.1.state": "active", "namenodes.1.last_txid": 90000}, tmp_path)
    assert (check(state, "HDFS_ACTIVE_NAMENODE").hint or "").startswith("stop prod/hdfs/node1/namenode")
    assert check(state_of({"namenodes.1.state": "active"}, tmp_path), "HDFS_ACTIVE_NAMENODE").hint


def test_a_namenode_that_refuses_the_question_is_not_to_be_started(tmp_path: Path) -> None:
    """It runs: the user of the inventory may not ask, or it still starts."""
    refuses = {**gone(2), "error": "Access denied for user tester", "error_kind": "answered"}
    hint = check(state_of({"namenodes.1": refuses}, tmp_path), "HDFS_NAMENODE_DOWN").hint or ""
    assert hint.startswith("it runs, and answers with an error")
