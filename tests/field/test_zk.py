"""ZooKeeper ensembles as operators have them; each case was got wrong once."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.checks.model import Severity
from bdops.collect.state_file import load_state
from bdops.components.zk.collect import host_files
from bdops.components.zk.facts import ensemble
from bdops.components.zk.gates.rules import gate_facts
from bdops.components.zk.state import DataDirectory, Member, ServerFiles, ZkState
from bdops.components.zk.views import reports
from bdops.core.gate import Permission, evaluate
from tests.support.answers import checks_of
from tests.support.zk.builders import change, name_of, state_of

DATA = Path(__file__).parent / "data"


def test_status_does_not_count_a_voter_that_has_much_to_catch_up_with() -> None:
    """Three voters, one 5,000 transactions behind: `status` said that one may stop, `can-stop` that none may."""
    state = state_of("leader", "follower", "behind", missing=5000)
    facts = reports.status(state).facts
    assert (facts["caught_up"], facts["may_stop"]) == (["node1", "node2"], 0)
    assert "node3: 5000 transactions behind" in facts["why_no_more"]
    assert checks_of(state)["ZK_QUORUM"].severity is Severity.WARNING


def test_weights_that_are_not_told_are_no_spare_and_the_risk_can_be_accepted() -> None:
    """Weights 1, 1, 0 in zoo.cfg: `status` said that one may stop, and it was the last that held the quorum."""
    state = load_state(DATA / "zk-weight-zero.json", {"zk": ZkState})
    assert reports.status(state).facts["may_stop"] is None
    assert checks_of(state)["ZK_QUORUM"].severity is Severity.UNKNOWN
    answer = evaluate(gate_facts(state), ["prod/zk/node1"])
    assert answer.verdict is Permission.UNKNOWN
    assert {r.override for r in answer.reasons} == {"--accept-risk ZK_WEIGHTED"}
    assert evaluate(gate_facts(state), ["prod/zk/node1"], ["ZK_WEIGHTED"]).verdict is Permission.OK


def test_weights_that_are_not_told_are_unknown_to_status_too_and_no_shut_way_in() -> None:
    state = load_state(DATA / "zk-weight-zero.json", {"zk": ZkState})
    hint = checks_of(state)["ZK_QUORUM"].hint or ""
    assert "way in" not in hint
    assert "--accept-risk ZK_WEIGHTED" in hint
    report = reports.status(state)
    assert report.status == "unknown"
    assert report.summary == "3 of 3 servers serving; whether all votes count alike is not told"


UNTOLD = (
    "pending_syncs", "synced_followers", "synced_observers", "peer_state", "leader_id", "myid", "watches",
    "data_size_bytes", "open_files", "max_open_files",
)  # fmt: skip


def with_srvr_alone(session: bool = True) -> ZkState:
    """As Kafka ships it: no AdminServer, no words but `srvr`; the members are from `/zookeeper/config`."""
    state = state_of("follower", "leader", "follower")
    refused = "connection refused: nothing listens there"
    return replace(
        state,
        servers=tuple(
            replace(
                s,
                **dict.fromkeys(UNTOLD),
                closed=("admin", "words"),
                session=session,
                admin_error=refused,
                words_error="the words mntr, conf, isro are not executed because they are not in the whitelist",
                version="3.8.4",
                znodes=10,
                requests_received=5000,
                outstanding_requests=0,
                latency_avg_ms=0.4,
            )
            for s in state.servers or ()
        ),
    )


def bad(state: ZkState) -> dict[str, str]:
    return {code: r.summary for code, r in checks_of(state).items() if r.severity is not Severity.OK}


def test_an_ensemble_as_kafka_ships_it_is_ok_and_can_be_restarted() -> None:
    """Six checks were UNKNOWN for ever, and no server could be restarted, whatever was accepted."""
    state = with_srvr_alone()
    assert {c: s for c, s in bad(state).items() if "_BACKUP_" not in c} == {}
    assert evaluate(gate_facts(state), [name_of(1)]).verdict is Permission.OK
    assert evaluate(gate_facts(state), [name_of(1), name_of(3)]).verdict is Permission.REFUSE


def test_without_a_session_the_leaders_missing_counts_are_no_proof() -> None:
    answer = evaluate(gate_facts(with_srvr_alone(session=False)), [name_of(1)])
    assert answer.verdict is Permission.UNKNOWN
    assert {r.override for r in answer.reasons} == {"--accept-risk ZK_LEADER_UNTOLD"}


def spelled_by_each(leader: int, own: str) -> ZkState:
    """Each server has the others by name, and itself in another way (`own`)."""
    state = state_of(*("leader" if n == leader else "follower" for n in (1, 2, 3)))
    for n in (1, 2, 3):
        members = tuple(
            Member(id=i, address=f"{own.format(i) if i == n else f'node{i}.example.com'}:2888:3888") for i in (1, 2, 3)
        )
        state = change(state, n, members=members, myid=None)
    return replace(state, expected=tuple(replace(e, myid=None) for e in state.expected or ()))


@pytest.mark.parametrize("own", ["0.0.0.0", "10.0.0.{}"])
def test_a_server_may_spell_itself_in_another_way_than_the_others_do(own: str) -> None:
    """The Docker image has `server.N=0.0.0.0` for itself: that were "other voters", and no restart was allowed."""
    state = spelled_by_each(1, own)
    assert checks_of(state)["ZK_CONFIG"].objects == ()
    assert evaluate(gate_facts(state), [name_of(2)]).verdict is Permission.OK
    assert ensemble.voter_fingerprint(state) == ensemble.voter_fingerprint(spelled_by_each(3, own))


def test_other_voters_are_still_found() -> None:
    state = state_of("leader", "follower", "follower")
    members = tuple(Member(id=i, address=f"10.0.0.{i + 6 * (i == 3)}:2888:3888") for i in (1, 2, 3))
    assert "other voters" in checks_of(change(state, 2, members=members))["ZK_CONFIG"].objects[0].detail


def test_a_healthy_ensemble_with_unknown_names_is_not_said_to_have_no_vote() -> None:
    """zoo.cfg has names, the inventory addresses and other names: "it has no vote" was CRITICAL for all of them."""
    state = spelled_by_each(1, "node{}.example.com")
    expected = tuple(replace(e, host=f"rack7-{e.host}") for e in state.expected or ())
    state = replace(state, expected=expected)
    checks = checks_of(state)
    assert {f.severity for f in checks["ZK_CONFIG"].objects} == {Severity.UNKNOWN}
    assert "set `myid`" in checks["ZK_CONFIG"].objects[0].detail
    assert Severity.CRITICAL not in {r.severity for r in checks.values()}


def test_a_disk_that_fills_is_seen_without_data_dirs_in_the_inventory() -> None:
    """Autopurge was off and the log's disk at 94 %: all checks were OK, until the server could write no more."""
    folder = DataDirectory(
        path="/data/zk", mount="/data", used_bytes=94 << 30, available_bytes=6 << 30, held_bytes=90 << 30
    )
    files = (ServerFiles(name=name_of(1), config="/etc/zoo.cfg", changed=False, purge_interval_h=0, folders=(folder,)),)
    checks = checks_of(replace(state_of("leader"), files=files))
    assert checks["ZK_DATA_DISK"].severity is Severity.CRITICAL
    assert "94 % full" in checks["ZK_DATA_DISK"].objects[0].detail
    assert checks["ZK_AUTOPURGE"].severity is Severity.WARNING
    silent = (ServerFiles(name=name_of(1), error="no route to the host"),)
    checks = checks_of(replace(state_of("leader"), files=silent))
    assert {checks[c].severity for c in ("ZK_DATA_DISK", "ZK_AUTOPURGE")} == {Severity.UNKNOWN}


HOST_SAYS = """@now 1000000.5 5000.00 100
@process 42 400000
@config 900000 /opt/kafka/config/zookeeper.properties
 # comment
 dataDir=/tmp/zookeeper
 clientPort=2181
 server.1=node1:2888:3888
 server.2=node2:2888:3888
@myid 2
@folder /tmp/zookeeper
@df /dev/vda1 1000 600 400 60% /
@du 128\t/tmp/zookeeper
@end
"""


def test_the_file_that_a_server_was_started_with_tells_members_id_and_folders() -> None:
    (running,) = host_files.parse_processes(HOST_SAYS)
    told = running.membership()
    assert ([m.id for m in told["members"]], told["myid"], told["config_version"]) == ([1, 2], 2, "0")
    assert running.folders[0].mount == "/"
    assert running.folders[0].held_bytes == 128 * 1024


def test_a_file_changed_after_the_start_is_not_what_runs() -> None:
    (running,) = host_files.parse_processes(HOST_SAYS.replace("@config 900000", "@config 999999"))
    assert running.changed
    assert running.membership() == {}


@pytest.mark.parametrize(
    ("at", "changed"),
    [("999000.2", False), ("999000.7", True), ("999000", True), ("998999", False)],
)
def test_a_config_may_be_written_in_the_second_of_the_start(at: str, changed: bool) -> None:
    """`cp zoo.cfg; systemctl restart`. It began at 999000.5; busybox tells whole seconds, which leave it open."""
    told = f"@now 1000000.5 5000.00 100\n@process 42 400000\n@config {at} /conf/zoo.cfg\n clientPort=2181\n@end\n"
    (running,) = host_files.parse_processes(told)
    assert running.changed is changed
