"""The host checks, on hand-built states."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.collect.state_file import load_state, save_state
from bdops.components.host.checks.services import evaluate_service
from bdops.components.host.state import DataDir, HostService, HostState, ObservedHost
from tests.support.answers import checks_of
from tests.support.host_builders import data_dir, host, state


def bad(hosts: HostState) -> dict[str, tuple[str, list[str]]]:
    return {
        code: (r.severity.value, [f.object for f in r.objects])
        for code, r in checks_of(hosts).items()
        if r.severity.value != "ok"
    }


def test_healthy_hosts_have_no_findings() -> None:
    assert bad(state(host(1), host(2), host(3))) == {}


@pytest.mark.parametrize(
    ("code", "severity"),
    [
        ("SSH_REFUSED", "critical"),
        ("SSH_TIMEOUT", "critical"),
        ("SSH_NOT_ASKED", "unknown"),
        ("HOST_KEY_CHANGED", "critical"),
        ("SSH_AUTH", "unknown"),
        ("HOST_KEY_UNKNOWN", "unknown"),
    ],
)
def test_an_unreachable_host_is_reported_only_by_host_reachable(code: str, severity: str) -> None:
    lost = ObservedHost(name="node4", error="why", error_code=code, hint="do this")
    hosts = state(host(1), host(2), host(3), lost)
    assert bad(hosts) == {"HOST_REACHABLE": (severity, ["node4"])}
    assert checks_of(hosts)["HOST_REACHABLE"].hint == "do this"


def test_no_host_at_all_leaves_everything_unknown() -> None:
    lost = ObservedHost(name="node1", error="why", error_code="SSH_REFUSED")
    problems = bad(state(lost))
    assert problems.pop("HOST_REACHABLE")[0] == "critical"
    assert {severity for severity, _ in problems.values()} == {"unknown"}
    assert len(problems) == 4


@pytest.mark.parametrize(
    ("offset_s", "severity"), [(0.4, None), (0.6, "warning"), (-0.6, "warning"), (9.0, "critical")]
)
def test_a_clock_is_compared_with_the_median_of_the_hosts(offset_s: float, severity: str | None) -> None:
    problems = bad(state(host(1), host(2), host(3, offset_s=offset_s)))
    assert problems == ({"HOST_CLOCK_SKEW": (severity, ["node3"])} if severity else {})


def test_this_machines_wrong_clock_is_one_finding_and_not_one_for_each_host() -> None:
    hosts = state(*(host(i, offset_s=60 + i / 100) for i in range(1, 9)))
    assert bad(hosts) == {"HOST_CLOCK_SKEW": ("warning", ["this machine"])}


def test_the_uncertainty_of_a_slow_round_trip_is_subtracted() -> None:
    slow = replace(host(3, offset_s=0.9), clock_error_s=0.8)
    assert bad(state(host(1), host(2), slow)) == {}


def test_two_hosts_that_differ_are_evaluated_with_this_machine_as_the_third() -> None:
    assert bad(state(host(1), host(2, offset_s=3.0))) == {"HOST_CLOCK_SKEW": ("warning", ["node2"])}


@pytest.mark.parametrize(("used", "free", "severity"), [(79, 21, None), (80, 20, "warning"), (90, 10, "critical")])
def test_disk_use_is_evaluated_as_df_counts_it(used: int, free: int, severity: str | None) -> None:
    problems = bad(state(host(1, dirs=(data_dir(used=used, free=free),))))
    assert problems == ({"HOST_DISK_USE": (severity, ["node1:/data"])} if severity else {})


def test_space_that_is_reserved_for_root_does_not_count_as_free() -> None:
    # 100 GiB, 86 used, 5 left to others: 95 % full for a server that is not root.
    assert bad(state(host(1, dirs=(data_dir(used=86, free=5),))))["HOST_DISK_USE"][0] == "critical"


def test_directories_on_one_filesystem_are_one_finding_that_names_them_all() -> None:
    dirs = (data_dir("/data/1", used=95, free=5), data_dir("/data/2", used=95, free=5))
    hosts = state(host(1, dirs=dirs))
    assert bad(hosts) == {"HOST_DISK_USE": ("critical", ["node1:/data"])}
    detail = checks_of(hosts)["HOST_DISK_USE"].objects[0].detail
    assert "/data/1" in detail
    assert "/data/2" in detail


def test_a_data_directory_that_does_not_exist_is_a_finding() -> None:
    hosts = state(host(1, dirs=(DataDir(path="/data/1", exists=False),)))
    assert bad(hosts) == {"HOST_DISK_USE": ("critical", ["node1:/data/1"])}
    assert checks_of(hosts)["HOST_DISK_USE"].cause == "host.disk.directory_missing"


def test_a_data_directory_that_was_not_reported_is_unknown() -> None:
    hosts = state(host(1, dirs=(data_dir("/data/9"),)))
    assert bad(hosts)["HOST_DISK_USE"] == ("unknown", ["node1:/data/1"])


def test_inodes_are_evaluated_on_their_own() -> None:
    hosts = state(host(1, dirs=(data_dir(inodes_used=950),)))
    assert bad(hosts) == {"HOST_INODE_USE": ("critical", ["node1:/data"])}


@pytest.mark.parametrize(
    ("service", "serving", "severity"),
    [
        ("running", True, "ok"),
        ("running", False, "critical"),
        ("running", None, "unknown"),
        ("stopped", True, "warning"),
        ("stopped", False, "critical"),
        ("stopped", None, "critical"),
        ("failed", False, "critical"),
        ("failed", True, "warning"),
        ("absent", True, "critical"),
        ("starting", False, "warning"),
        ("unknown", True, "unknown"),
    ],
)
def test_the_service_managers_state_is_compared_with_the_api(service: str, serving: bool | None, severity: str) -> None:
    seen = HostService(instance="prod/zk/node1", state=service)  # type: ignore[arg-type]
    finding = evaluate_service(seen, serving)
    assert (finding.severity.value if finding else "ok") == severity


def test_a_service_that_runs_and_does_not_serve_blames_its_instance() -> None:
    hosts = state(host(1), host(2), node2=False)
    (finding,) = checks_of(hosts)["HOST_SERVICE"].objects
    assert (finding.object, finding.blames) == ("zk/node2", ("prod/zk/node2",))
    assert finding.cause == "host.service.not_serving"
    assert checks_of(hosts)["HOST_SERVICE"].summary == "1 of 2 services is running but not serving: zk/node2"


def test_without_the_apis_answers_services_are_unknown() -> None:
    hosts = replace(state(host(1)), serving=None)
    assert bad(hosts) == {"HOST_SERVICE": ("unknown", [])}


def test_a_state_survives_saving_and_loading(tmp_path: Path) -> None:
    hosts = state(host(1), ObservedHost(name="node2", error="why", error_code="SSH_AUTH"))
    save_state(hosts, tmp_path / "state.json")
    assert load_state(tmp_path / "state.json", {"host": HostState}) == hosts
