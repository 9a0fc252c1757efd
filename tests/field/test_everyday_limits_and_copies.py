"""Everyday tasks from public threads: offsets of another group, a limit for disks, a directory that is full."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

import pytest

from bdops.components.es.commands.indices import _wish
from bdops.components.es.operations.retention.capacity import room_of
from bdops.components.es.operations.retention.selection import aged, choose
from bdops.components.es.operations.retention.usage import IndexFacts
from bdops.components.es.state import Disk, EsState, ShardSize
from bdops.components.kafka.operations.elections import plan as lost
from bdops.components.kafka.operations.offsets.plan import Now, Place, Reset, partitions, reset_targets
from bdops.components.kafka.operations.topics.difference import differences
from bdops.components.kafka.operations.topics.file import Wanted
from bdops.components.kafka.operations.topics.plan import apply_targets
from bdops.components.kafka.state import Group
from bdops.components.zk.operations import members
from bdops.core.step_arguments import step_arguments
from bdops.errors import Refused, StateUnknown, UsageError
from bdops.logs.matcher import explain
from bdops.registry import component
from tests.support.answers import check_of
from tests.support.es import states as es
from tests.support.zk.builders import state_of
from tests.unit.components.kafka import test_losses as losses
from tests.unit.components.kafka import test_topics_file as topics
from tests.unit.components.zk import test_upkeep as upkeep

NOW, GB = datetime(2026, 12, 25, 12, tzinfo=UTC), 10**9
ALL = ("t-0", "t-1", "u-0")
STOPPED = Now(
    group=Group(name="g", state="Empty", protocol="consumer"),
    committed={"t-0": 50, "t-1": 50},
    topics={"t": 2, "u": 1},
    starts=dict.fromkeys(ALL, 10),
    ends=dict.fromkeys(ALL, 100),
)


def offsets(to: str, now: Now, *wanted: str) -> dict[str, int]:
    targets = reset_targets("g", Place.parse(to, NOW), partitions(now, "g", wanted), now)
    return {p: at for target in targets for p, at in step_arguments(target, Reset).offsets.items()}


def advice(system: str, line: str) -> str:
    known = component(system).messages
    assert known
    ((trouble, *_),) = explain([line] * 5, known)
    return trouble.advice


def test_a_time_is_taken_as_kafkas_own_tool_writes_it() -> None:
    """https://github.com/dpkp/kafka-python/issues/2030"""
    now = replace(STOPPED, since={"t-0": 20, "t-1": 100})
    assert offsets("2020-04-05T13:56:00.000", now, "t") == {"t-0": 20, "t-1": 100}


def test_one_corrupt_record_is_skipped() -> None:
    """https://github.com/redpanda-data/console/issues/346"""
    assert offsets("+1", STOPPED, "t:1") == {"t-1": 51}


def test_a_group_takes_the_offsets_of_another() -> None:
    """There was no way to ask for it. https://github.com/redpanda-data/console/issues/96"""
    assert Place.parse("group:a:b", NOW).group == "a:b"
    now = replace(STOPPED, of_other={"t-0": 70, "u-0": 3, "gone-0": 9})
    assert offsets("group:old", replace(now, group=None, committed={})) == {"t-0": 70, "u-0": 10}
    assert offsets("group:old", now, "t") == {"t-0": 70}, "where the other has no offset, nothing is guessed"
    with pytest.raises(UsageError, match="old has no offset of t-1"):
        offsets("group:old", now, "t:1")
    with pytest.raises(UsageError, match="no place"):
        Place.parse("group:", NOW)


def test_an_offset_of_a_former_topic_of_that_name_is_not_copied() -> None:
    """It was moved to the end of the log, and so all records were skipped."""
    with pytest.raises(Refused, match="beyond the end of t-1"):
        offsets("group:old", replace(STOPPED, of_other={"t-0": 100, "t-1": 101}))


def test_a_file_adds_partitions_takes_none_away_and_renames_nothing() -> None:
    """https://github.com/devshawn/kafka-gitops/issues/83"""
    live = {"t": topics.live()}
    assert "from 3 to 6" in apply_targets({"t": Wanted(partitions=6)}, live, ())[0].note
    assert [bool(d.left) for d in differences({"t": Wanted(partitions=2)}, live)] == [True]
    assert [t.name for t in apply_targets({"u": Wanted(partitions=3)}, live, ())] == ["u"]


def test_unstable_offsets_lead_to_the_list_of_transactions() -> None:
    """https://github.com/redpanda-data/redpanda/issues/6423"""
    line = "OffsetFetchResponse: pending [0] offset -1, metadata 0 byte(s): UNSTABLE_OFFSET_COMMIT"
    assert "`bdops kafka transactions" in advice("kafka", line)


def test_the_only_replica_is_started_again_or_given_up() -> None:
    """https://besthub.dev/articles/understanding-kafka-partition-failover-when-a-broker-goes-offline-2759def02999"""
    view = losses.lost(4)
    assert "start broker 4" in (check_of(view.state, "KAFKA_OFFLINE_PARTITIONS").hint or "")
    (target,) = lost.empty_targets(view, lost.without_leader(view, ["t-0"]), {"t-0": lost.Remains()})
    assert "All its records will be lost" in target.note


def test_an_observer_gets_a_vote_in_one_change() -> None:
    """https://github.com/pravega/zookeeper-operator/issues/70"""
    state = state_of("leader", "follower", "follower", "observer")
    voter = replace(members.member_named(state, "4"), role="participant")
    assert [m.role for m in members.plan_change(state, voter, None).after] == ["participant"] * 4
    assert upkeep.rules(state, voter) == []


DAYS = [f"logs-2026.12.{day}" for day in range(20, 26)]


def with_disks(used_gb: int) -> EsState:
    """Two nodes of 100 GB have 10 GB of each day each. A third is full of something else."""
    both = ("node1", "node2")
    state = es.cluster(shards=[copy for name in DAYS for copy in es.copies(name, 0, both)])
    used = {"node1": used_gb, "node2": used_gb, "node3": 99}
    servers = tuple(
        replace(s, disks=(Disk(path="/d", total_bytes=100 * GB, available_bytes=(100 - used[s.name]) * GB),))
        for s in state.servers or ()
    )
    sizes = tuple(ShardSize(index=i, shard=0, node=n, docs=1, store_bytes=10 * GB) for i in DAYS for n in both)
    return replace(state, servers=servers, sizes=sizes)


def going_over(state: EsState, over: str, **more: Any) -> list[str]:
    wish = _wish(["logs-*"], over=over, foreign_files=True, **more)
    indices = aged(state, [IndexFacts(name=name) for name in DAYS], wish, {})
    wish = replace(wish, over_bytes=room_of(state, indices, wish).fits_bytes)
    return [one.facts.name for one in choose(indices, wish, NOW)[0]]


def test_the_oldest_go_until_the_disks_are_below_a_percentage() -> None:
    """There was no way to ask for it. https://github.com/elastic/elasticsearch/issues/24370"""
    assert [going_over(with_disks(used), "80%") for used in (60, 80, 81, 95)] == [[], [], DAYS[:1], DAYS[:2]]
    assert going_over(with_disks(95), "80%", min_age="4d") == DAYS[:1]


def test_nothing_goes_for_disks_that_something_else_fills_or_that_do_not_tell() -> None:
    with pytest.raises(Refused, match="even without"):
        going_over(with_disks(95), "30%")
    state = with_disks(95)
    first, *others = state.servers or ()
    with pytest.raises(StateUnknown, match="node1"):
        going_over(replace(state, servers=(replace(first, disks=None), *others)), "80%")
    with pytest.raises(StateUnknown, match=DAYS[0]):
        going_over(replace(state, sizes=(state.sizes or ())[1:]), "80%")
    for no_limit in ("0%", "100%", "nan%"):
        with pytest.raises(UsageError):
            _wish(["logs-*"], over=no_limit)


def test_a_disk_that_two_nodes_share_counts_once() -> None:
    state = with_disks(95)
    one_host = replace(state, members=tuple(replace(m, host="h") for m in state.members or ()))
    assert going_over(one_host, "80%") == DAYS[:1]


def weeks_going(made: dict[str, datetime | None], now: datetime) -> list[str]:
    wish = _wish(["syslog-*"], older_than="8w", date_format="%G.%V")
    facts = [IndexFacts(name=f"syslog-{week}", created_at=at) for week, at in made.items()]
    state = replace(es.cluster(), taken_at=now)
    return [one.facts.name[-7:] for one in choose(aged(state, facts, wish, {}), wish, now)[0]]


def test_weekly_indices_go_after_eight_weeks() -> None:
    """https://github.com/elastic/curator/issues/181"""
    weeks = dict.fromkeys(("2015.01", "2015.25", "2015.26", "2015.34"))
    assert weeks_going(weeks, datetime(2015, 8, 20, tzinfo=UTC)) == ["2015.01", "2015.25"]


def test_week_one_that_was_made_in_december_is_not_a_year_old() -> None:
    """A writer that joins the calendar's year with the ISO week. Its index of today was deleted.

    https://github.com/wazuh/wazuh-dashboard-plugins/issues/8027
    """
    now = datetime(2025, 12, 30, tzinfo=UTC)
    assert weeks_going({"2025.01": datetime(2025, 12, 29, tzinfo=UTC), "2025.52": None}, now) == []
    january = {"2025.01": datetime(2024, 12, 30, tzinfo=UTC), "2025.49": None}
    assert weeks_going(january, now.replace(day=10)) == ["2025.01"]


@pytest.mark.parametrize(
    ("line", "named"),
    [
        ("The directory item limit of /progress/temp is exceeded: limit=1048576 items=1048576", "max-directory-items"),
        ("The maximum path component name limit of x in directory /a is exceeded: limit=255", "max-component-length"),
        ("java.io.IOException: File has reached the limit on maximum number of blocks (", "max-blocks-per-file"),
        ("Quota by storage type : SSD on path : /hot is exceeded. quota = 1 GB", "-count -q -h -t"),
    ],
)
def test_a_limit_of_the_namenode_is_not_taken_for_a_quota(line: str, named: str) -> None:
    """A directory without a quota was said to have reached it.

    https://github.com/Azure/azure-event-hubs-spark/issues/181
    """
    assert named in advice("hdfs", line)
