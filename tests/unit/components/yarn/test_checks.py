"""YARN's checks and lists, on a recorded healthy state with one change."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.components.yarn.checks.app_pending import PendingAnalysis, Reason
from bdops.components.yarn.facts import NODE_ADDRESS, workers
from bdops.components.yarn.log_lines import LOG_RULES
from bdops.components.yarn.state import App, EndedApps, ExpectedServer, Node, Queue, YarnState
from bdops.components.yarn.views import reports
from bdops.diagnosis.causes import CauseGraph, Explanation, Problem, find_problems
from bdops.errors import StateUnknown, UsageError
from bdops.logs.matcher import find_exit_cause
from bdops.registry import causation
from tests.support.yarn.builders import GONE, HEALTHY, changed, nm, not_ok, results, with_setting

AM_LIMIT = "Application is added to the scheduler and is not yet activated. Queue's AM resource limit exceeded."


def waits(age_s: float = 700, diagnostics: str = AM_LIMIT, count: int = 1, **more: Any) -> YarnState:
    app = App(**{"id": "a", "state": "ACCEPTED", "queue": "small", "age_s": age_s, "diagnostics": diagnostics, **more})
    return replace(HEALTHY, apps=tuple(replace(app, id=f"application_1_{n}") for n in range(count)))


def failing(failed: int, of: int, node: str | None = None) -> YarnState:
    apps = tuple(App(id=f"a{n}", state="FAILED", user="etl", node=node) for n in range(failed))
    return replace(HEALTHY, ended=EndedApps(window_s=600, count=of, failed=apps))


def with_node(**fields: Any) -> YarnState:
    return replace(HEALTHY, nodes=(*(HEALTHY.nodes or ()), Node(**fields)))


def node(number: int = 4, state_: YarnState = HEALTHY, /, **fields: Any) -> YarnState:
    return changed(state_, "nodes", number, **fields)


BUSY = changed(HEALTHY, "nodemanagers", 1, completed=100, failed=5)
W, C, U = "warning", "critical", "unknown"
CASES = {
    "healthy": (HEALTHY, {}),
    "standby gone": (changed(HEALTHY, "managers", 1, ha_state=None, **GONE), {"YARN_RM_DOWN": C}),
    "login refused": (changed(HEALTHY, "managers", 1, error="401", error_kind="refused"), {"YARN_RM_DOWN": U}),
    "two active": (changed(HEALTHY, "managers", 1, ha_state="active"), {"YARN_RM_ACTIVE": C}),
    "none active": (changed(HEALTHY, "managers", 2, ha_state="standby"), {"YARN_RM_ACTIVE": C}),
    "standby cut off": (changed(HEALTHY, "managers", 1, zookeeper="DISCONNECTED"), {"YARN_RM_ACTIVE": W}),
    "standby with its first word": (changed(HEALTHY, "managers", 1, zookeeper="TERMINATED"), {}),
    "heap full": (changed(HEALTHY, "managers", 2, heap_percent=96), {"YARN_RM_LOAD": C}),
    "heap not told": (changed(HEALTHY, "managers", 2, heap_percent=None), {"YARN_RM_LOAD": U}),
    "any port": (with_setting(HEALTHY, "nodemanagers", 1, NODE_ADDRESS, "0.0.0.0:0"), {"YARN_RECOVERY_OFF": W}),
    "settings not told": (changed(HEALTHY, "nodemanagers", 1, settings=None), {"YARN_RECOVERY_OFF": U}),
    "one of four lost": (node(state="LOST"), {"YARN_NODES_LOST": W}),
    "two of four lost": (node(3, node(state="LOST"), state="SHUTDOWN"), {"YARN_NODES_LOST": C}),
    "ended, and not lost yet": (changed(HEALTHY, "nodemanagers", 4, **GONE), {"YARN_NODES_LOST": W}),
    "port shut": (changed(HEALTHY, "nodemanagers", 4, error="late", error_kind="silent"), {"YARN_NODES_LOST": U}),
    "nodes not asked": (replace(HEALTHY, nodemanagers=None, kept_back=("nodemanagers",)), {}),
    "old entry of a host that is back": (with_node(id="node4.lab.test:45454", state="LOST"), {}),
    "a stranger that was shut down": (with_node(id="spot7:8041", state="SHUTDOWN"), {}),
    "a stranger that is excluded": (with_node(id="old1:-1", state="DECOMMISSIONED"), {}),
    "a stranger that is lost": (with_node(id="spot7:8041", state="LOST"), {"YARN_NODES_LOST": W}),
    "unhealthy": (node(state="UNHEALTHY", health="2/2 local-dirs are bad: /a,/b"), {"YARN_NODES_UNHEALTHY": W}),
    "one bad folder": (node(health="1/4 log-dirs usable space is below"), {"YARN_LOCAL_DIRS": W}),
    "a health script that talks": (node(health="all is well"), {}),
    "draining": (node(state="DECOMMISSIONING"), {"YARN_NODE_DRAINING": W}),
    "drained": (changed(node(state="DECOMMISSIONED"), "nodemanagers", 4, **GONE), {"YARN_NODE_DRAINING": W}),
    "fails all": (changed(BUSY, "nodemanagers", 4, failed=40, completed=3), {"YARN_NODE_FAILS_ALL": W}),
    "fails a few": (changed(BUSY, "nodemanagers", 4, failed=4), {}),
    "all fail alike": (
        changed(changed(BUSY, "nodemanagers", 1, failed=90), "nodemanagers", 4, failed=40, completed=10),
        {},
    ),
    "waits a little": (waits(599), {}),
    "waits": (waits(), {"YARN_APPS_WAITING": W}),
    "waits an hour": (waits(3600), {"YARN_APPS_WAITING": C}),
    "old, with a new attempt": (waits(9e6, attempt_age_s=5), {}),
    "old, just after a failover": (waits(9e6, "Attempt recovered after RM restart"), {}),
    "a burst": (waits(5, count=100), {}),
    "a backlog": (waits(60, count=60), {"YARN_PENDING": W}),
    "fifty of many fail": (failing(50, 1000), {"YARN_APPS_FAILING": W}),
    "most of a few fail": (failing(10, 12), {"YARN_APPS_FAILING": W}),
    "all of very few fail": (failing(3, 3), {}),
}


@pytest.mark.parametrize("name", CASES)
def test_a_change_affects_only_its_own_check(name: str) -> None:
    state, wanted = CASES[name]
    assert not_ok(state) == wanted
    for report in (reports.status, reports.nodes, reports.queues, reports.apps, reports.waiting_apps):
        assert report(state).summary


def test_an_unread_field_is_unknown_rather_than_empty() -> None:
    empty = YarnState(cluster="prod", taken_at=HEALTHY.taken_at)
    assert set(not_ok(empty).values()) == {U}
    with pytest.raises(StateUnknown):
        reports.apps(empty)


AT_ITS_MOST = Queue(path="root.small", used_percent=20, most_percent=20)
FULL = replace(HEALTHY, nodes=tuple(replace(n, free_mb=0) for n in HEALTHY.nodes or ()))


@pytest.mark.parametrize(
    ("state", "why"),
    [
        (waits(), Reason.QUEUE_MASTERS),
        (waits(diagnostics="not yet activated. User's AM resource limit exceeded."), Reason.USER_MASTERS),
        (waits(diagnostics="AM container is launched, waiting for AM container to Register"), Reason.STARTING),
        (waits(state="NEW_SAVING"), Reason.STORE),
        (waits(label="gpu"), Reason.NO_LABEL),
        (replace(waits(), nodes=()), Reason.NO_NODES),
        (replace(waits(diagnostics="Application is Activated"), nodes=FULL.nodes), Reason.NO_MEMORY),
        (replace(waits(diagnostics=""), queues=(AT_ITS_MOST,)), Reason.QUEUE_FULL),
        (replace(waits(diagnostics=""), nodes=None, queues=None), Reason.UNKNOWN),
    ],
)
def test_the_reason_for_a_wait_is_found(state: YarnState, why: Reason) -> None:
    assert PendingAnalysis(state).app_reason((state.apps or ())[0]) is why


def test_the_hint_names_the_setting_of_that_queue() -> None:
    assert "capacity.root.small.maximum-am-resource-percent" in str(results(waits())["YARN_APPS_WAITING"].hint)


def test_failures_blame_the_node_of_all_their_masters() -> None:
    assert results(failing(10, 10, "node3.lab.test"))["YARN_APPS_FAILING"].objects[0].blames == (nm(3),)


def test_applications_are_filtered_by_an_existing_queue() -> None:
    assert reports.apps(HEALTHY, "batch").summary == "1 running, 0 waiting"
    assert reports.apps(HEALTHY, "root").summary == "3 running, 0 waiting"
    with pytest.raises(UsageError):
        reports.apps(HEALTHY, "bat")


def test_a_short_name_that_two_hosts_share_matches_neither() -> None:
    expected = tuple(
        ExpectedServer(instance=f"p/yarn/{h}/n", role="nodemanager", names=(h,)) for h in ("w1.east", "w1.west")
    )
    nodes = (Node(id="W1.East:1", state="RUNNING"), Node(id="w1.north:1", state="RUNNING"))
    matched = workers(replace(HEALTHY, expected=expected, nodes=nodes, nodemanagers=None))
    assert [(w.name, w.state) for w in matched] == [("w1.east", "RUNNING"), ("w1.west", None), ("w1.north", "RUNNING")]


def test_thousands_of_nodes_and_applications_are_checked() -> None:
    nodes = tuple(Node(id=f"w{n}:1", state="RUNNING", free_mb=0) for n in range(2000))
    assert not_ok(replace(waits(count=5000), nodes=nodes, expected=()))["YARN_PENDING"] == W


def test_a_log_explains_why_a_node_exited() -> None:
    line = "WARN NodeStatusUpdaterImpl: Message from ResourceManager: Disallowed NodeManager nodeId"
    assert (exit_cause := find_exit_cause([line], LOG_RULES))
    assert "undrain" in exit_cause[0].advice


def explain_outage(state: YarnState, *details: str) -> tuple[Explanation, ...]:
    """Return the result of `why`, given a finding about each NodeManager's service and its disk."""
    problems = list(find_problems(results(state).values()))
    for n, detail in enumerate(details, 1):
        problems.append(Problem("prod/host", "HOST_SERVICE", f"yarn/node{n}", Severity.CRITICAL, detail, (nm(n),)))
        disk = (f"node{n}:/data", Severity.CRITICAL, f"9{n} % full", (f"prod/node{n}",))
        problems.append(Problem("prod/host", "HOST_DISK_USE", *disk))
    causes = CauseGraph(problems, causation())
    return causes.explain(causes.symptoms())


ALL_GONE = replace(HEALTHY, nodemanagers=tuple(replace(n, **GONE) for n in HEALTHY.nodemanagers or ()))
NODES = ("node1", "node2", "node3", "node4")


def test_why_reports_a_common_fault_once() -> None:
    (lost,) = explain_outage(ALL_GONE, *(f"{node} failed at 10:0{n}" for n, node in enumerate(NODES)))
    (service,) = lost.because
    (disk,) = service.because
    assert (lost.objects, lost.via, len(service.objects), len(disk.objects)) == (NODES, ("",), 4, 4)


def test_why_keeps_nodes_with_other_causes_apart() -> None:
    explanations = explain_outage(ALL_GONE, "failed", "failed", "stopped")
    assert sorted(explanation.objects for explanation in explanations) == [("node1", "node2"), ("node3",), ("node4",)]


def test_waiting_applications_blame_all_nodes_rather_than_one() -> None:
    ill = replace(HEALTHY, nodes=tuple(replace(n, state="UNHEALTHY", health="bad") for n in HEALTHY.nodes or ()))
    (waiting,) = explain_outage(changed(ill, "apps", 1, state="ACCEPTED", age_s=1800))
    assert [cause.objects for cause in waiting.because] == [NODES]


def test_a_streaming_node_is_not_broken_while_its_containers_are_unknown() -> None:
    started_at = HEALTHY.taken_at - timedelta(days=60)
    streams = tuple(
        replace(n, completed=0, failed=12, killed=0, started_at=started_at) for n in HEALTHY.nodemanagers or ()
    )
    state = replace(HEALTHY, nodemanagers=streams)
    idle = changed(state, "nodes", 4, containers=0)
    for variant in (state, idle, replace(state, nodes=None)):
        assert "YARN_NODE_FAILS_ALL" not in not_ok(variant)
