"""The balancer's plan, duration, bandwidth and exit handling."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.components.hdfs.operations.rebalance import balancer
from bdops.components.hdfs.operations.rebalance.balancer import (
    Balancer,
    BalancerArgs,
    balancer_command,
    require_possible,
)
from bdops.components.hdfs.operations.rebalance.bandwidth import Strain, adapt_bandwidth
from bdops.components.hdfs.operations.rebalance.imbalance import (
    BalanceGoal,
    measure_imbalance,
    obstacles,
    without_blocks_in_transit,
)
from bdops.components.hdfs.operations.rebalance.report import plan_report
from bdops.components.hdfs.state import ExpectedInstance, HdfsState
from bdops.core.plan import Step
from bdops.core.step_arguments import as_json
from bdops.errors import OperationFailed, Refused, StateUnknown
from bdops.transport.detached import DetachedState
from tests.support.hdfs.states import state_of

MB = 1 << 20
FIVE = BalanceGoal(threshold=5)
FIRST, SECOND, THIRD, NEW = (f"prod/hdfs/node{n}/datanode" for n in (1, 2, 3, 4))


@pytest.fixture
def one_empty(tmp_path: Path) -> HdfsState:
    """Four DataNodes of 400 MB, one of them empty."""
    used = {"dn-1": 124 * MB, "dn-2": 124 * MB, "dn-3": 124 * MB, "dn-4": 0}
    state = state_of({}, tmp_path)
    nodes = []
    for d in state.datanodes or ():
        node_used = used[d.uuid or ""]
        volume = replace(
            d.volumes[0], capacity_bytes=400 * MB, used_bytes=node_used, remaining_bytes=400 * MB - node_used
        )
        nodes.append(
            replace(d, volumes=(volume,), capacity_bytes=400 * MB, used_bytes=node_used, blocks=node_used // MB)
        )
    return replace(state, datanodes=tuple(nodes))


def of_version(state: HdfsState, version: str) -> HdfsState:
    return replace(state, namenodes=tuple(replace(n, version=version) for n in state.namenodes or ()))


def test_the_bytes_to_move_match_the_balancers_formula(one_empty: HdfsState) -> None:
    """The average is 23.25%, so the empty DataNode needs 18.25% to come within 5 points."""
    imbalance = measure_imbalance(one_empty, FIVE)
    assert imbalance.to_move_bytes == int(0.1825 * 400 * MB)
    assert (imbalance.over, imbalance.under) == ((FIRST, SECOND, THIRD), (NEW,))
    assert measure_imbalance(one_empty, BalanceGoal(threshold=25)).to_move_bytes == 0


def test_the_files_of_other_programs_count_from_hadoop_3_4_on(one_empty: HdfsState) -> None:
    nodes = tuple(replace(d, volumes=(replace(d.volumes[0], remaining_bytes=MB),)) for d in one_empty.datanodes or ())
    state = replace(one_empty, datanodes=nodes)
    assert measure_imbalance(of_version(state, "3.3.6"), FIVE).under == (NEW,)
    assert measure_imbalance(of_version(state, "3.4.0"), FIVE).under == ()


def test_space_reserved_for_blocks_in_transit_is_not_progress(one_empty: HdfsState) -> None:
    before = of_version(one_empty, "3.5.0")
    *old, new = before.datanodes or ()
    taking = replace(new, volumes=(replace(new.volumes[0], used_bytes=4 * MB, remaining_bytes=280 * MB),))
    during = replace(before, datanodes=(*old, taking))
    assert measure_imbalance(during, FIVE).to_move_bytes == 0
    assert measure_imbalance(without_blocks_in_transit(during, before), FIVE).to_move_bytes == 70 * MB


def test_the_busiest_datanode_determines_the_duration(one_empty: HdfsState) -> None:
    assert measure_imbalance(one_empty, FIVE).seconds(MB) == pytest.approx(73 + 10)
    report = plan_report(one_empty, FIVE, MB, brief=True)
    assert report.facts["_seconds"] == 83
    assert [row["datanode"] for row in report.tables[0].rows] == [NEW, FIRST, SECOND, THIRD]
    new, first, *_ = report.tables[0].rows
    assert new["used_before"] < new["used_after"] == pytest.approx(new["average"] - 5, abs=0.01)
    assert first["used_before"] > first["used_after"] == pytest.approx(first["average"] + 5, abs=0.01)
    assert plan_report(one_empty, FIVE, None, brief=True).facts["_seconds"] is None


def test_only_selected_datanodes_must_reach_the_threshold(one_empty: HdfsState) -> None:
    source, target = replace(FIVE, sources=(FIRST,)), replace(FIVE, targets=(NEW,))
    assert [b.datanode for b in measure_imbalance(one_empty, source).beyond] == [FIRST]
    assert [b.datanode for b in measure_imbalance(one_empty, target).beyond] == [NEW]
    assert measure_imbalance(one_empty, replace(FIVE, sources=(NEW,))).beyond == ()
    assert balancer_command("hadoop", "hdfs", one_empty, source, small_blocks=False)[-2:] == (
        "-source",
        "10.0.1.1:9866",
    )
    require_possible(of_version(one_empty, "3.5.0"), target)
    with pytest.raises(Refused, match=r"--target needs Hadoop 3\.5, but the version is 3\.4\.1"):
        require_possible(of_version(one_empty, "3.4.1"), target)
    with pytest.raises(Refused, match="not live"):
        require_possible(of_version(one_empty, "3.5.0"), replace(FIVE, sources=("prod/hdfs/node9/datanode",)))


def test_small_blocks_are_not_left_out_where_there_are_no_others(one_empty: HdfsState) -> None:
    assert measure_imbalance(one_empty, FIVE).small_blocks
    assert not measure_imbalance(with_large_blocks(one_empty), FIVE).small_blocks
    assert "dfs.balancer.getBlocks.min-block-size=1" in balancer_command(
        "hadoop", "hdfs", one_empty, FIVE, small_blocks=True
    )
    assert balancer_command("hadoop", "hdfs", one_empty, FIVE, small_blocks=False)[-2:] == ("-threshold", "5")


def with_large_blocks(state: HdfsState) -> HdfsState:
    return replace(state, datanodes=tuple(replace(d, blocks=1) for d in state.datanodes or ()))


def test_unknown_usage_is_not_balanced(one_empty: HdfsState) -> None:
    with pytest.raises(StateUnknown):
        measure_imbalance(replace(one_empty, datanodes=None), FIVE)
    assert [r.rule for r in obstacles(replace(one_empty, datanodes=None), FIVE)] == ["HDFS_BALANCE_READING"]
    assert [r.rule for r in obstacles(one_empty, FIVE, locked=True)] == ["HDFS_BALANCE_FOREIGN"]
    assert list(obstacles(one_empty, FIVE)) == []


def test_a_plan_for_5000_datanodes(one_empty: HdfsState) -> None:
    four = one_empty.datanodes or ()
    nodes = tuple(replace(four[n % 4], address=f"dn{n}", volumes=four[n % 4].volumes * 12) for n in range(5000))
    expected = tuple(
        ExpectedInstance(name=f"p/hdfs/dn{n}", role="datanode", host=f"dn{n}", address=f"dn{n}", port=9866)
        for n in range(5000)
    )
    report = plan_report(replace(one_empty, datanodes=nodes, expected=expected), FIVE, MB, brief=False)
    assert len(list(report.tables[0].rows)) == 5000


def test_the_bandwidth_is_halved_under_strain() -> None:
    def after(rate: int, last: tuple[int, int], now: tuple[int, int]) -> int:
        before, then = (Strain(late=late, lacking=lacking) for late, lacking in (last, now))
        return adapt_bandwidth(rate * MB, 100 * MB, first=Strain(late=1, lacking=7), last=before, now=then)[0] // MB

    assert after(40, (1, 7), (1, 7)) == 45, "existing problems do not count"
    assert after(99, (1, 7), (0, 0)) == 100
    assert after(40, (1, 7), (2, 7)) == 20
    assert after(40, (1, 7), (1, 90)) == 20
    assert after(20, (1, 90), (1, 50)) == 20
    assert after(1, (2, 7), (2, 7)) == 1


def ran(state: HdfsState, monkeypatch: pytest.MonkeyPatch, ends: Sequence[tuple[int | None, str]]) -> list[bool]:
    """Run a balancer with these exits, and return whether each run included small blocks.

    Output `even` balances the cluster.
    """
    counted: list[bool] = []
    left, states = iter(ends), [state]

    def run(*_: object, small_blocks: bool) -> DetachedState:
        counted.append(small_blocks)
        status, output = next(left)
        if output == "even":
            states.append(replace(state, datanodes=(state.datanodes or ())[:3]))
        return DetachedState(
            state="lost" if status is None else "ended", started=True, exit_status=status, output=output
        )

    monkeypatch.setattr(Balancer, "_run", run)
    monkeypatch.setattr(balancer, "SETTLE_S", 0.0)
    step = Step(id="1", component="hdfs", name="x", acts=("balance",), args=as_json(BalancerArgs(aim=FIVE, act="x")))
    context: Any = SimpleNamespace(
        **dict.fromkeys(("say", "waiting", "wait", "release_override", "pause_if_due"), lambda *_: None)
    )
    unused: Any = None
    Balancer(unused, unused, lambda: states[-1]).action().perform(step, context)
    return counted


def test_exit_statuses_are_explained(one_empty: HdfsState, monkeypatch: pytest.MonkeyPatch) -> None:
    locked = (252, "java.io.IOException: Another Balancer is running..  Exiting ...")
    closing = (252, "org.apache.hadoop.hdfs.protocol.RecoveryInProgressException: Failed to APPEND_FILE")
    assert ran(with_large_blocks(one_empty), monkeypatch, [locked, closing, (253, ""), (0, "even")]) == [
        False,
        False,
        False,
        True,
    ]
    with pytest.raises(OperationFailed, match="can move nothing more, but there is still at least 73"):
        ran(one_empty, monkeypatch, [(253, "")])
    with pytest.raises(OperationFailed, match="exited with status 249: Balancer exiting as upgrade"):
        ran(one_empty, monkeypatch, [(249, "Balancer exiting as upgrade is not finalized\n")])
    monkeypatch.setattr(balancer, "LOCKED_S", -1.0)
    with pytest.raises(OperationFailed, match="another balancer or mover is running"):
        ran(one_empty, monkeypatch, [locked, locked])


def test_the_step_is_not_done_while_a_datanode_is_beyond_the_threshold(
    one_empty: HdfsState, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert len(ran(one_empty, monkeypatch, [(0, ""), (137, ""), (0, "even")])) == 3
    with pytest.raises(OperationFailed, match="considers the cluster balanced"):
        ran(one_empty, monkeypatch, [(0, "")] * 3)
