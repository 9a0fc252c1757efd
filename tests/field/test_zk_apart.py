"""ZooKeeper servers that are not one ensemble, or not ZooKeeper: as operators described them in public."""

from __future__ import annotations

import re
import subprocess
from contextlib import ExitStack
from pathlib import Path

import pytest

from bdops.checks.model import Severity
from bdops.components.zk.collect import host_files
from bdops.components.zk.collect.collector import read_state
from bdops.core.gate import Permission
from tests.field.test_zk_ensembles import can_stop, checks, deployment, files_of, host, lines, read, server
from tests.field.test_zk_other_data import hints
from tests.field.test_zk_servers import MODES, THREE, instances, judged
from tests.support.answers import check_of
from tests.support.servers import serving
from tests.support.zk.builders import state_of
from tests.support.zk.servers import words
from tests.unit.components.zk.test_client import unused_port


def test_a_server_that_began_an_ensemble_of_its_own_is_no_example_for_the_others() -> None:
    """DNS was away when it started, and it took itself for the first. "Restart node2 and node3" was said: they would
    have taken over its list of members, and its empty tree.

    https://github.com/pravega/zookeeper-operator/issues/240
    """
    own = server("leader", 1, lines(1), zxid="0x100000004", znodes=5, synced_followers=0)
    state = read(own, server("follower", 2, THREE), server("leader", 3, THREE, synced_followers=1))
    for code in ("ZK_LEADER", "ZK_CONFIG", "ZK_QUORUM"):
        assert code not in hints(state) or "Copy the dataDir of all servers" in hints(state)[code]
    assert "estart" not in hints(state)["ZK_CONFIG"]
    assert {can_stop(state, n).verdict for n in (1, 2, 3)} == {Permission.REFUSE}


def own_address(number: int) -> str:
    """Three members, as a server has them that knows itself by another address than the others do."""
    return THREE.replace(f"=node{number}:", f"=10.0.0.{number}:").replace("=node", "=52.1.1.")


@pytest.mark.parametrize("lists", [[lines(1, 2, 3), *[lines(1, 2, 3, 4)] * 3], [own_address(n) for n in (1, 2, 3)]])
def test_an_old_leader_that_does_not_know_of_the_new_one_has_no_ensemble_of_its_own(lists: list[str]) -> None:
    """It stood still, and says that it leads until it has missed its followers. The lists differ while a voter is
    added, or for good. "Two ensembles run" was said, with the advice to move the data of one away.
    """
    modes = ("leader", "follower", "leader", "follower")
    state = read(*(server(mode, n, own) for n, (mode, own) in enumerate(zip(modes, lists, strict=False), start=1)))
    assert check_of(state, "ZK_LEADER").severity is Severity.CRITICAL
    assert not any("version-2" in hint for hint in hints(state).values())
    assert can_stop(state, 2).verdict is not Permission.OK


def test_servers_of_two_ensembles_in_one_inventory_are_not_to_be_joined() -> None:
    """Weird errors happened. Advice was to give the servers of one a vote in the other.

    https://github.com/ClickHouse/ClickHouse/issues/5161
    """
    west = THREE.replace("node", "west")
    state = read(
        server("follower", 1, THREE),
        server("leader", 2, THREE),
        server("follower", 1, west, zxid="0x900000001", znodes=90),
        server("leader", 3, west, zxid="0x900000001", znodes=90),
        myid=False,
    )
    for code in ("ZK_LEADER", "ZK_CONFIG"):
        assert hints(state)[code].startswith("These are two ensembles")
    assert not any("a vote" in hint for hint in hints(state).values())


def test_nobody_is_said_to_lead_where_those_that_may_were_not_understood() -> None:
    """Two servers of ClickHouse Keeper serve, and the third is down: "no server leads" was critical.

    https://github.com/ClickHouse/ClickHouse/issues/54173
    """
    keeper = words({"srvr": "ClickHouse Keeper version: v23.7.5.30-stable\nMode: leader\n", "mntr": "", "conf": ""})
    with ExitStack() as stack:
        ports = {n: stack.enter_context(serving(keeper)) for n in (1, 2)}
        state = read_state(deployment(instances({**ports, 3: unused_port()})), timeout_s=4)
    assert check_of(state, "ZK_LEADER").severity is Severity.UNKNOWN


def test_a_follower_without_a_vote_is_counted_apart() -> None:
    """One that was to leave, and still follows: no harm, and good to know.

    https://github.com/elastic/docs-content/pull/6211
    """
    more = {"synced_followers": 3, "synced_non_voting_followers": 1}
    state = read(*(server(mode, n, THREE, **(more if mode == "leader" else {})) for n, mode in MODES.items()))
    assert checks(state) == {}
    assert "2 of 2 followers synced, 1 without a vote" in check_of(state, "ZK_SYNCED_FOLLOWERS").summary


@pytest.mark.parametrize("observer", [4, None])
def test_an_observer_that_the_others_count_as_a_voter_is_no_reserve(observer: int | None) -> None:
    """`peerType=observer` in its own zoo.cfg, and no `:observer` in those of the others: they wait for its vote. It was
    counted as a fourth voter in step, and one more might have stopped.

    https://github.com/deric/puppet-zookeeper/pull/19
    """
    four = lines(1, 2, 3, 4)
    voters = (server("follower", 1, four), server("follower", 2, four), server("leader", 3, four, synced_observers=1))
    state = read(*voters, server("observer", 4, lines(1, 2, 3, 4, observer=observer)), observer=observer)
    found = checks(state)["ZK_QUORUM"]
    assert (found.severity, [f.object for f in found.objects]) == (Severity.WARNING, ["node4"])
    assert "`:observer`" in (found.hint or "")
    assert [can_stop(state, n).verdict for n in (1, 4)] == [Permission.REFUSE, Permission.OK]
    assert can_stop(state, 1, accept=("ZK_NO_SPARE",)).verdict is Permission.OK


def test_an_observer_that_the_inventory_has_as_a_voter_is_no_reserve() -> None:
    """No server told who votes. With that accepted one of two voters might have stopped, and nothing been served."""
    closed = {w: f"{w} is not executed because it is not in the whitelist.\n" for w in ("mntr", "conf", "isro")}
    modes = ("follower", "leader", "observer")
    state = read(*({**server(mode, n, ""), **closed} for n, mode in enumerate(modes, start=1)))
    answer = can_stop(state, 1, accept=("ZK_CONFIG_UNREAD", "ZK_LEADER_UNTOLD"))
    assert (answer.verdict, [r.rule for r in answer.reasons]) == (Permission.REFUSE, ["ZK_NO_SPARE"])
    found = check_of(state, "ZK_QUORUM")
    assert [f.detail for f in found.objects] == ["it is an observer, and a voter by the inventory"]
    assert "`conf` tells who votes" in (found.hint or "")


def test_a_rack_that_alone_holds_the_quorum_is_named() -> None:
    """All pods were on one machine, and each of them might have failed.

    https://github.com/Altinity/clickhouse-operator/issues/806
    """
    state = state_of("leader", "follower", "follower", rack="a")
    assert "any 1 of them may fail, but not all of rack a" in check_of(state, "ZK_QUORUM").summary
    assert "rack" not in check_of(state_of("leader", "follower", "follower"), "ZK_QUORUM").summary


IN_A_CONTAINER = """\
1 2 0:50 / / rw,relatime master:1 - overlay overlay rw,lowerdir=/var/lib
2 1 8:1 /var/lib/kubelet/pods/7f/volumes/kubernetes.io~empty-dir/data /bitnami/zookeeper rw - ext4 /dev/sda1 rw
3 1 8:16 / /data rw,relatime - ext4 /dev/sdb rw
"""


@pytest.mark.parametrize(
    ("folder", "kept"),
    [
        ("/var/lib/zookeeper/log", False),
        ("/bitnami/zookeeper/data", False),
        ("/data/zk", True),
        ("/database", False),
        ("/opt/zookeeper/task", True),
    ],
)
def test_data_on_no_volume_is_told_before_it_is_lost(tmp_path: Path, folder: str, kept: bool) -> None:
    """Topics were gone after a reboot: ZooKeeper's chart keeps its data in an `emptyDir` unless told otherwise, and one
    image had a volume for its snapshots alone. A link that leads to a volume is one.

    https://github.com/helm/charts/issues/17468, https://github.com/Yolean/kubernetes-kafka/pull/227
    """
    (tmp_path / "mountinfo").write_text(IN_A_CONTAINER)
    if folder.startswith("/opt"):
        (tmp_path / "root/opt").mkdir(parents=True)
        (tmp_path / "root/opt/zookeeper").symlink_to("/proc/self")
    else:
        (tmp_path / f"root{folder}").mkdir(parents=True)
    function = re.search(r"^passing\(\).*?^}", host_files.SCRIPT, re.DOTALL | re.MULTILINE)
    assert function
    script = f'try() {{ "$@"; }}\nprocess=$1 root=$1/root\n{function[0]}\npassing "$2"'
    argv = ["sh", "-c", script, "sh", str(tmp_path), folder]
    said = subprocess.run(argv, capture_output=True, text=True, check=True).stdout
    assert said == ("" if kept else "@passing\n")
    files = files_of(host("", 1).replace("@end", f"@folder {folder}\n{said}@df - 100 40 60 40% {folder}\n@end"))
    found = judged(files)["ZK_DATA_DISK"]
    assert (found.severity, "a volume" in (found.hint or "")) == (Severity.OK if kept else Severity.WARNING, not kept)
