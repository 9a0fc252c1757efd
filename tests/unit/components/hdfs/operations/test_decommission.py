"""The safety checks, hosts file edits and progress of a decommission or maintenance."""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.components.hdfs.facts.placement import unreported_since_failover
from bdops.components.hdfs.gates.stop import gate_facts
from bdops.components.hdfs.operations.decommission import replication, steps
from bdops.components.hdfs.operations.decommission.feasibility import hosts_file_names, obstacles
from bdops.components.hdfs.operations.decommission.hosts_files import COMBINED_CLASS, PROVIDER, hosts_file
from bdops.components.hdfs.operations.decommission.replication import (
    ReplicationChange,
    after_replication_change,
    plan_replication_change,
)
from bdops.components.hdfs.operations.decommission.steps import DecommissionArgs, Decommissioner, describe_wait, targets
from bdops.components.hdfs.operations.decommission.stop import after_decommission, targets_with_stop
from bdops.components.hdfs.state import (
    BlockCounts,
    BlockState,
    DataNodeProbe,
    HdfsState,
    Pending,
    SingleCopies,
    WantedCopies,
)
from bdops.components.hdfs.state import Leaving as HowFar
from bdops.core.gate import evaluate
from bdops.core.plan import TAKEN_DOWN, Step
from bdops.core.step_arguments import as_json, step_arguments
from bdops.errors import OperationFailed, Refused, StateUnknown, Unreachable, UsageError
from bdops.transport.hadoop.hosts_file import (
    add_exclusions,
    maintenance_expiry_times,
    parse_exclusions,
    readmitted,
    remove_exclusions,
)
from tests.support.answers import check_of
from tests.support.hdfs.states import state_of

NODES = {n: f"10.0.{n}.1:9866" for n in (1, 2, 3, 4)}
THREE = WantedCopies(copies=3, blocks=9, files=("/usual",))
FOUR = WantedCopies(copies=4, blocks=2, files=("/everywhere",))
GROUP = WantedCopies(copies=4, blocks=1, striped=True, files=("/ec",))


@pytest.fixture
def healthy(tmp_path: Path) -> HdfsState:
    """Two racks of two DataNodes with much free space, and files with three replicas."""
    return filled(wanting(state_of({}, tmp_path), THREE), 6 * 10**12)


def wanting(state: HdfsState, *wanted: WantedCopies, complete: bool = True) -> HdfsState:
    assert state.survey is not None
    return replace(state, survey=replace(state.survey, wanted=wanted, complete=complete))


def with_datanode(state: HdfsState, number: int, **changes: Any) -> HdfsState:
    return replace(
        state,
        datanodes=tuple(replace(d, **changes) if d.uuid == f"dn-{number}" else d for d in state.datanodes or ()),
    )


def filled(state: HdfsState, remaining_bytes: int) -> HdfsState:
    nodes = []
    for d in state.datanodes or ():
        volumes = tuple(replace(v, remaining_bytes=remaining_bytes) for v in d.volumes)
        nodes.append(replace(d, volumes=volumes))
    return replace(state, datanodes=tuple(nodes))


def written(*on: int) -> BlockState:
    where = tuple(NODES[n] for n in on)
    return BlockState(
        file="/log", block="blk_1", length_bytes=1, wanted=3, live=len(on), locations=where, being_written=True
    )


def refused(
    state: HdfsState, *leave: int, blocks: Sequence[BlockState] | None = (), copies: int = 3
) -> dict[str, bool]:
    """Return the rules that object, and whether each risk can be accepted."""
    result = obstacles(state, [NODES[n] for n in leave], copies=copies, written=blocks)
    return {r.rule: r.acceptable for r in result}


def test_a_datanode_may_leave_when_the_others_can_hold_all_replicas(healthy: HdfsState) -> None:
    assert refused(healthy, 4) == {}


def test_enough_datanodes_must_stay_for_the_replication_factor(healthy: HdfsState) -> None:
    assert refused(healthy, 1, 4) == {"HDFS_LEAVE_COPIES": False}
    # It would finish, because dfs.replication is 3, but the files would stay under-replicated.
    assert refused(wanting(healthy, FOUR), 4) == {"HDFS_LEAVE_COPIES": True}
    assert refused(wanting(healthy, replace(FOUR, copies=10)), 4) == {}
    groups = replace(wanting(healthy, GROUP), ec_groups=BlockCounts(low_redundancy=0, missing=0, corrupt=0, total=1))
    assert refused(groups, 4) == {"HDFS_LEAVE_COPIES": False}


def test_unexamined_files_may_need_more_replicas(healthy: HdfsState) -> None:
    assert refused(wanting(healthy, complete=False), 4) == {}
    assert refused(wanting(healthy, complete=False), 1, 4) == {"HDFS_LEAVE_COPIES": True}


def test_a_whole_rack_is_named(healthy: HdfsState) -> None:
    assert refused(wanting(healthy, replace(THREE, copies=2)), 3, 4, copies=2) == {"HDFS_LEAVE_RACK": True}


def test_the_data_must_fit_below_the_usage_limit(healthy: HdfsState) -> None:
    assert refused(filled(healthy, 10**12), 4) == {"HDFS_LEAVE_ROOM": True}
    # ARCHIVE replicas have no fallback storage type.
    disks = with_datanode(healthy, 4, volumes=tuple(replace(v, kind="ARCHIVE") for v in healthy.datanodes[3].volumes))  # type: ignore[index]
    assert refused(disks, 4) == {"HDFS_LEAVE_ROOM": True}
    # Blocks that are already replicated need no more space.
    begun = with_datanode(filled(healthy, 10**12), 4, admin_state="decommissioning", leaving=HowFar(low_redundancy=900))
    assert refused(begun, 4) == {}


def test_a_dead_datanode_may_leave_unless_blocks_are_missing(healthy: HdfsState) -> None:
    dead = with_datanode(healthy, 4, live=False)
    assert refused(dead, 4) == {}
    assert refused(filled(with_datanode(dead, 3, live=False), 10**12), 4) == {}
    lacking = replace(dead, replicated_blocks=BlockCounts(low_redundancy=0, missing=2, corrupt=0))
    assert refused(lacking, 4) == {"HDFS_LEAVE_DOWN": True}


def test_maintenance_must_end_before_a_decommission(healthy: HdfsState) -> None:
    assert "HDFS_LEAVE_OTHERWISE" in refused(with_datanode(healthy, 4, admin_state="in_maintenance"), 4)
    assert refused(with_datanode(healthy, 4, admin_state="decommissioning"), 4) == {}


def test_maintenance_has_fewer_obstacles(healthy: HdfsState) -> None:
    rest = obstacles(healthy, [NODES[1], NODES[4]], copies=None, written=[written(4)])
    assert [r.rule for r in rest] == ["HDFS_LEAVE_WRITTEN"]


def test_an_open_block_with_no_other_replica_is_awaited(healthy: HdfsState) -> None:
    assert refused(healthy, 4, blocks=[written(4)]) == {"HDFS_LEAVE_WRITTEN": False}
    assert refused(healthy, 4, blocks=[written(3, 4), written(1)]) == {}
    gone = with_datanode(healthy, 3, admin_state="decommissioned")
    assert "HDFS_LEAVE_WRITTEN" in refused(gone, 4, blocks=[written(3, 4)])
    assert refused(healthy, 4, blocks=None) == {"HDFS_LEAVE_WRITTEN": True}


def test_unknown_data_allows_no_decommission(healthy: HdfsState) -> None:
    assert refused(replace(healthy, survey=None), 4) == {"HDFS_LEAVE_READING": False}


def test_datanodes_without_a_block_report_since_a_failover_are_named(healthy: HdfsState) -> None:
    assert unreported_since_failover(healthy) == ()
    nodes = tuple(replace(n, state_since=healthy.taken_at - timedelta(hours=1)) for n in healthy.namenodes or ())
    late = with_datanode(replace(healthy, namenodes=nodes), 4, block_report_age_s=60.0)
    assert unreported_since_failover(late) == ("node1.example:9866", "node2.example:9866", "node3.example:9866")


# The hosts files

LISTED = '[{"hostName": "a"}, {"hostName": "b", "port": 9866, "adminState": "DECOMMISSIONED"}]'
ALONE = '[{"hostName": "b", "adminState": "DECOMMISSIONED"}]'


def test_hosts_file_entries_are_added_and_removed() -> None:
    before = "a b # old ones\nc"
    after = add_exclusions(before, ["10.0.0.1:9866"], combined=False)
    assert after == "a b # old ones\nc\n10.0.0.1:9866\n"
    assert set(parse_exclusions(after, 0)) == {"a", "b", "c", "10.0.0.1:9866"}
    assert remove_exclusions(after, {"10.0.0.1:9866"}) == before + "\n"
    assert remove_exclusions(after, {"b", "c"}) == "a # old ones\n10.0.0.1:9866\n"
    assert remove_exclusions(before, {"d"}) == before


@pytest.mark.parametrize("before", ["", "[]", LISTED])
def test_the_json_file_gets_an_entry_of_its_own(before: str) -> None:
    after = add_exclusions(before, ["10.0.0.1:9866"], combined=True)
    entry = {"hostName": "10.0.0.1", "port": 9866, "adminState": "DECOMMISSIONED"}
    assert json.loads(after) == [*json.loads(before or "[]"), entry]
    assert json.loads(remove_exclusions(after, {"10.0.0.1:9866"})) == json.loads(before or "[]")


def test_maintenance_gets_a_new_end_and_no_second_entry() -> None:
    first = add_exclusions("", ["10.0.0.1:9866"], combined=True, until=100.5)
    again = add_exclusions(first, ["10.0.0.1:9866"], combined=True, until=200)
    assert [e["maintenanceExpireTimeInMS"] for text in (first, again) for e in json.loads(text)] == [100500, 200000]
    assert parse_exclusions(again, 199) == {"10.0.0.1:9866": "IN_MAINTENANCE"}
    assert json.loads(readmitted(again, {"10.0.0.1:9866"})) == []


def test_a_recommissioned_datanode_stays_in_the_include_list() -> None:
    """With any entry in service, the NameNode rejects all unlisted DataNodes."""
    assert json.loads(readmitted(LISTED, {"b", "b:9866"})) == [{"hostName": "a"}, {"hostName": "b", "port": 9866}]
    assert json.loads(readmitted(ALONE, {"b", "b:9866"})) == []


def test_an_invalid_hosts_file_is_not_edited() -> None:
    for text in ("[1]", "[", '[{"adminState": "NORMAL"}]', '{"hostName": "a"}\n{"hostName": "b"}'):
        with pytest.raises(ValueError):
            parse_exclusions(text, 0)


def test_the_file_is_the_one_that_the_namenode_reads() -> None:
    namenode: Any = SimpleNamespace(name="prod/hdfs/node1/namenode")
    both = {"dfs.hosts": "/etc/all", "dfs.hosts.exclude": "/etc/out"}
    provider = {PROVIDER: COMBINED_CLASS}
    assert (hosts_file(namenode, both).path, hosts_file(namenode, both | provider).path) == ("/etc/out", "/etc/all")
    with pytest.raises(Refused, match=r"dfs\.hosts\.exclude is not set"):
        hosts_file(namenode, {"dfs.hosts": "/etc/in", "dfs.hosts.exclude": ""})
    with pytest.raises(Refused, match="Cloudera Manager"):
        hosts_file(namenode, {"dfs.hosts.exclude": "/var/run/cloudera-scm-agent/process/9-hdfs-NAMENODE/out.txt"})


def test_a_datanode_is_found_by_all_its_names(healthy: HdfsState) -> None:
    names = hosts_file_names(healthy, [NODES[3]])
    assert {"10.0.3.1", "node3", "node3.example", "node3.example:9866"} <= names
    assert not any("node4" in name for name in names)


# The end


def test_the_datanodes_of_a_host_leave_and_nothing_else(healthy: HdfsState) -> None:
    (target,) = targets(healthy, ["prod/hdfs/node1/namenode", "prod/hdfs/node1/datanode"], "decommission")
    assert step_arguments(target, DecommissionArgs) == DecommissionArgs(datanodes=(NODES[1],))
    with pytest.raises(UsageError):
        targets(healthy, ["prod/hdfs/node1/namenode"], "decommission")
    without = replace(healthy, datanodes=())
    with pytest.raises(Refused, match="does not know"):
        targets(without, ["prod/hdfs/node1/datanode"], "decommission")
    assert targets(without, ["prod/hdfs/node1/datanode"], "recommission")
    unread = replace(healthy, datanodes=None, unread={"datanodes": "a failover"})
    for action in ("decommission", "recommission"):
        with pytest.raises(StateUnknown, match="a failover"):
            targets(unread, ["prod/hdfs/node1/datanode"], action)


FOURTH = "prod/hdfs/node4/datanode"


def test_a_datanode_is_drained_verified_and_stopped(healthy: HdfsState) -> None:
    drain, stop = targets_with_stop(healthy, [FOURTH, "prod/hdfs/node1/namenode"], lambda _: "its host is away")
    assert (drain.acts, stop.acts, stop.instance) == (("gate", "decommission"), ("empty", "stop"), FOURTH)
    assert drain.rank < stop.rank
    assert drain.args[TAKEN_DOWN] == [FOURTH]


def test_a_dead_datanode_is_stopped_only_if_its_host_is_reachable(healthy: HdfsState) -> None:
    silent = (DataNodeProbe(instance=FOURTH, error="no answer", error_kind="silent"),)
    dead = replace(with_datanode(healthy, 4, live=False), datanode_probes=silent)
    assert len(targets_with_stop(dead, [FOURTH], lambda _: None)) == 2
    forgotten = replace(dead, datanodes=tuple(d for d in dead.datanodes or () if d.live))
    for state in (dead, forgotten):
        (drain,) = targets_with_stop(state, [FOURTH], lambda _: "its host is away")
        assert "is not stopped: its host is away" in drain.note
    request = step_arguments(drain, DecommissionArgs)
    assert describe_wait(forgotten, request.datanodes, forgotten=request.forgotten) is None


def test_replicas_on_a_decommissioned_datanode_do_not_block_its_stop(healthy: HdfsState) -> None:
    def rules(state: HdfsState, *, being_written: int = 0) -> set[str]:
        assert state.survey is not None
        single = (SingleCopies(address=NODES[4], blocks=1, files=("/one",), being_written=being_written),)
        facts = gate_facts(replace(state, survey=replace(state.survey, single=single)), {"low_redundancy": -1})
        return {r.rule for r in evaluate(facts, [FOURTH, "prod/hdfs/node1/datanode"]).reasons if FOURTH in r.instances}

    assert rules(healthy) == {"HDFS_SINGLE_COPY", "HDFS_UNDER_REPLICATED", "HDFS_RACKS"}
    done = with_datanode(healthy, 4, admin_state="decommissioned")
    assert rules(done) == set()
    assert rules(done, being_written=1) == {"HDFS_SINGLE_COPY"}


def test_the_plan_reports_only_obstacles_that_outlast_the_decommission(healthy: HdfsState) -> None:
    def rules(state: HdfsState) -> set[str]:
        return {r.rule for r in evaluate(gate_facts(state), [FOURTH]).reasons}

    assert healthy.survey is not None
    single = (SingleCopies(address=NODES[4], blocks=1, files=("/one",), being_written=1),)
    log = BlockState(file="/log", block="b", length_bytes=1, wanted=1, live=1, locations=(NODES[4],))
    survey = replace(healthy.survey, single=single, being_written=(log,), complete=False)
    state = replace(with_datanode(healthy, 3, admin_state="decommissioning"), survey=survey)
    assert rules(state) == {"HDFS_SINGLE_COPY", "HDFS_BLOCK", "HDFS_DRAIN", "HDFS_SURVEY"}
    assert rules(after_decommission(state, [FOURTH])) == {"HDFS_SURVEY"}


def test_a_datanode_is_empty_when_it_has_no_open_block(monkeypatch: pytest.MonkeyPatch) -> None:
    def waited(*readings: Sequence[BlockState]) -> list[str]:
        messages: list[str] = []
        left = iter(readings)
        context: Any = SimpleNamespace(waiting=messages.append, wait=lambda _: None, pause_if_due=lambda: None)
        step = Step(
            id="1", component="hdfs", name="x", acts=("empty",), args=as_json(DecommissionArgs(datanodes=(NODES[4],)))
        )
        unused: Any = None
        Decommissioner(unused, unused, unused, lambda: [next(left, readings[-1])]).action("empty").perform(
            step, context
        )
        return messages

    assert waited([written(1, 2, 4)], [written(1, 2, 3)]) == ["writers to finish 1 block there: /log"]
    monkeypatch.setattr(steps, "STALLED_S", 0.0)
    with pytest.raises(OperationFailed, match="still being written there: /log"):
        waited([written(1, 2, 4)])


def test_only_the_active_namenode_ends_a_decommission(healthy: HdfsState) -> None:
    left = HowFar(low_redundancy=45000)
    leaves = with_datanode(healthy, 4, admin_state="decommissioning", leaving=left)
    assert "45000 blocks to be replicated, about 2.5 TiB" in (describe_wait(leaves, [NODES[4]]) or "")
    assert describe_wait(with_datanode(leaves, 4, blocks=0), [NODES[4]]) == "45000 blocks to be replicated"
    assert "to come back" in (describe_wait(with_datanode(leaves, 4, live=False), [NODES[4]]) or "")
    assert "to scan" in (describe_wait(with_datanode(leaves, 4, leaving=HowFar(low_redundancy=0)), [NODES[4]]) or "")
    assert "in service again" in (describe_wait(healthy, [NODES[4]]) or "")
    assert "to be known" in (describe_wait(replace(healthy, datanodes=()), [NODES[4]]) or "")
    done = with_datanode(healthy, 4, admin_state="decommissioned")
    assert describe_wait(done, [NODES[4]]) is None
    assert "active NameNode" in (describe_wait(replace(done, namenodes=()), [NODES[4]]) or "")


def run_decommission(
    readings: Sequence[HdfsState],
    blocks: Sequence[Sequence[BlockState] | Exception],
    for_s: float | None = None,
    refreshed: list[None] | None = None,
) -> list[str]:
    """Run a decommission or maintenance of the fourth DataNode, and return its messages. The last state repeats."""
    refreshed = [] if refreshed is None else refreshed
    waited: list[str] = []
    states, written_then = iter(readings), iter(blocks)
    last: dict[str, Any] = {}

    def each() -> list[HdfsState]:
        last["state"] = next(states, last.get("state"))
        return [last["state"]]

    def being_written() -> list[Sequence[BlockState]]:
        open_blocks = next(written_then, ())
        if isinstance(open_blocks, Exception):
            raise open_blocks
        return [open_blocks]

    context: Any = SimpleNamespace(
        waiting=waited.append, say=waited.append, keep=lambda *_: None, wait=lambda _: None, pause_if_due=lambda: None
    )
    context.accepts = lambda rule: False
    args = as_json(DecommissionArgs(datanodes=(NODES[4],), for_s=for_s))
    step = Step(id="1", component="hdfs", name="x", acts=("decommission",), args=args)
    files: Any = SimpleNamespace(locate=lambda **_: (), refresh=lambda *_, **__: refreshed.append(None))
    Decommissioner(files, lambda: readings[-1], each, being_written).action("decommission").perform(step, context)
    return waited


def test_a_writer_that_cannot_close_its_file_ends_the_wait(healthy: HdfsState) -> None:
    done = with_datanode(healthy, 4, admin_state="decommissioned")
    assert len(run_decommission([done], [Unreachable("a failover"), [written(1, 4)]])) == 1
    with pytest.raises(OperationFailed, match="/log: being written"):
        run_decommission([done], [[written(4)]])


def test_a_stall_is_reported(healthy: HdfsState, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(steps, "STALLED_S", 0.0)
    monkeypatch.setattr(
        Decommissioner, "obstacles", lambda self, request: obstacles(self.whole(), request.datanodes, copies=3)
    )
    stuck = with_datanode(healthy, 4, admin_state="decommissioning", leaving=HowFar(low_redundancy=7))
    gone = with_datanode(with_datanode(stuck, 3, live=False), 2, live=False)
    with pytest.raises(OperationFailed, match=r"7 blocks to be replicated.*HDFS_LEAVE_COPIES"):
        run_decommission([gone], [])


def test_other_replications_do_not_hide_a_stall(healthy: HdfsState, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(steps, "LONG_WAIT_S", 0.0)
    busy = replace(healthy, pending=Pending(reconstruction=3))
    stuck = with_datanode(busy, 4, admin_state="decommissioning", leaving=HowFar(low_redundancy=7))
    readings = [*[stuck] * 5, with_datanode(healthy, 4, admin_state="decommissioned")]
    monkeypatch.setattr(
        Decommissioner, "obstacles", lambda self, request: obstacles(stuck, request.datanodes, copies=3)
    )
    assert any("It keeps waiting" in message for message in run_decommission(readings, []))
    too_few = with_datanode(stuck, 3, live=False)
    monkeypatch.setattr(
        Decommissioner, "obstacles", lambda self, request: obstacles(too_few, request.datanodes, copies=3)
    )
    with pytest.raises(OperationFailed, match="HDFS_LEAVE_COPIES"):
        run_decommission(readings, [])


def test_an_unreachable_namenode_ends_the_wait(healthy: HdfsState, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(steps, "LONG_WAIT_S", 0.0)
    blind = replace(healthy, datanodes=None, unread={"datanodes": "refused"})
    done = with_datanode(healthy, 4, admin_state="decommissioned")
    with pytest.raises(StateUnknown, match="refused"):
        run_decommission([*[blind] * 5, done], [])
    with pytest.raises(StateUnknown, match="a failover"):
        run_decommission([done], [Unreachable("a failover")] * 5)


@pytest.mark.parametrize(("for_s", "ends"), [(3600.0, 1), (0.0, 4)])
def test_maintenance_is_extended_while_replication_runs(healthy: HdfsState, for_s: float, ends: int) -> None:
    entering = with_datanode(healthy, 4, admin_state="entering_maintenance", leaving=HowFar(low_redundancy=7))
    refreshed: list[None] = []
    messages = run_decommission(
        [entering, with_datanode(healthy, 4, admin_state="in_maintenance")], [], for_s, refreshed
    )
    assert (len(refreshed), "in maintenance until" in messages[-1]) == (ends, True)


def block_of(path: str, wanted: int, *, striped: bool = False) -> BlockState:
    return BlockState(file=path, block="b", length_bytes=1, wanted=wanted, live=wanted, striped=striped)


def test_only_files_with_too_many_replicas_are_lowered(monkeypatch: pytest.MonkeyPatch) -> None:
    blocks = [block_of("/one", 1), block_of("/usual", 3), block_of("/everywhere", 4), block_of("/ec", 9, striped=True)]
    assert plan_replication_change(blocks, ["/every"], 3, 2) == ReplicationChange(copies=2, files={"/everywhere": 4})
    assert plan_replication_change(blocks, [], 4, 2) is None
    with pytest.raises(Refused, match="too few for 4 replicas"):
        plan_replication_change(blocks, [], 3, 4)
    with pytest.raises(Refused, match="/everywhere: in a directory with snapshots"):
        plan_replication_change(blocks, ["/"], 3, 3)
    monkeypatch.setattr(replication, "MAX_FILES", 1)
    with pytest.raises(Refused, match="too many to undo"):
        plan_replication_change(blocks, [], 2, 2)


def test_the_feasibility_check_assumes_only_the_listed_files_are_lowered(healthy: HdfsState) -> None:
    def named(state: HdfsState) -> set[str]:
        fewer = ReplicationChange(copies=3, files={"/everywhere": 4})
        return {
            o
            for r in obstacles(after_replication_change(state, [NODES[4]], fewer), [NODES[4]], copies=3)
            for o in r.objects
        }

    assert named(wanting(healthy, THREE, FOUR)) == set()
    assert named(wanting(healthy, THREE, replace(FOUR, files=("/everywhere", "/new")), GROUP)) == {"/new", "/ec"}


def test_the_end_of_a_maintenance_is_read_from_the_hosts_file() -> None:
    text = add_exclusions(add_exclusions("[]", ["Dn1:9866"], combined=True, until=1000.5), ["dn2:9866"], combined=True)
    assert (maintenance_expiry_times(text), maintenance_expiry_times("dn1\n")) == ({"dn1:9866": 1000.5}, {})


@pytest.mark.parametrize(
    ("live", "left_s", "severity", "cause"),
    [
        (False, 7200, "warning", "hdfs.leaving.in_maintenance"),
        (False, 600, "critical", "hdfs.leaving.maintenance_ending"),
        (True, 600, "warning", "hdfs.leaving.in_maintenance"),
        (False, None, "warning", "hdfs.leaving.in_maintenance"),
    ],
)
def test_a_datanode_that_is_still_down_near_the_end_of_its_maintenance(
    healthy: HdfsState, live: bool, left_s: float | None, severity: str, cause: str
) -> None:
    first, *others = healthy.datanodes or ()
    in_maintenance = replace(first, live=live, admin_state="in_maintenance", maintenance_left_s=left_s)
    result = check_of(replace(healthy, datanodes=(in_maintenance, *others)), "HDFS_DATANODE_LEAVING")
    assert (result.severity.value, result.cause) == (severity, cause)
