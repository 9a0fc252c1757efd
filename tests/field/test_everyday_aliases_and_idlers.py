"""Everyday tasks from public threads: members without work, indices by alias, and directories with nothing in them."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.es.commands.indices import _wish
from bdops.components.es.operations.retention import steps
from bdops.components.es.operations.retention.selection import WITHIN, Aged, aged, choose
from bdops.components.es.operations.retention.usage import IndexFacts, facts_of
from bdops.components.hdfs.operations.usage.quotas import quota_list
from bdops.components.hdfs.operations.usage.small_files import count_files, small_files
from bdops.components.hdfs.snapshots.calls import Entry
from bdops.components.hdfs.state import QuotaUse
from bdops.components.kafka.client.groups import Member
from bdops.components.kafka.operations.elections import plan as lost
from bdops.components.kafka.operations.offsets.plan import Now
from bdops.components.kafka.operations.topics.file import Wanted
from bdops.components.kafka.operations.topics.plan import apply_targets
from bdops.components.kafka.views.lag import pace_of, together
from bdops.components.kafka.views.members import members_report
from bdops.components.zk.operations import members
from bdops.core.step_arguments import step_arguments
from bdops.errors import StateUnknown, UsageError
from tests.field.test_everyday import MIB, RUNS
from tests.field.test_everyday_limits_and_copies import DAYS, NOW, STOPPED, advice, offsets, with_disks
from tests.support.answers import check_of
from tests.support.es import states as es
from tests.support.zk.builders import state_of
from tests.unit.components.kafka import test_losses as losses
from tests.unit.components.kafka import test_topics_file as topics


def why_idle(
    sizes: dict[str, int], *held: tuple[str, ...], wants: tuple[str, ...] | None, state: str = "Stable"
) -> str:
    found = [Member(id=str(n), client="c", host="h", topics=wants, partitions=p) for n, p in enumerate(held)]
    now = Now(group=replace(RUNS, state=state), committed={}, topics=sizes)
    return str(members_report(found, now).facts.get("why some have none"))


def test_a_second_consumer_of_one_partition_is_told_why_it_has_none() -> None:
    """It was only counted. https://github.com/confluentinc/confluent-kafka-dotnet/issues/975"""
    said = why_idle({"t": 1}, ("t-0",), (), wants=("t",))
    assert said.startswith("2 members share 1 partition")
    assert "topics apply" in said


def test_other_reasons_for_a_member_without_a_partition() -> None:
    assert "assignor" in why_idle({"t": 1, "u": 1}, ("t-0", "u-0"), (), wants=("t", "u"))
    assert "no topic typo" in why_idle({"t": 1}, (), wants=("typo",))
    assert "no member has" in why_idle({"t": 2}, ("t-0",), (), wants=("t",))
    assert "not settled" in why_idle({"t": 2}, ("t-0",), (), wants=("t",), state="Reconciling")
    assert "not told" in why_idle({"t": 1}, ("t-0",), (), wants=None)
    assert why_idle({"t": 1}, ("t-0",), wants=("t",)) == "None"


def test_a_topic_without_traffic_adds_no_time_to_the_lag() -> None:
    """https://github.com/seglo/kafka-lag-exporter/issues/37"""
    busy = pace_of([(t, t * 10) for t in range(16)], [(0, 5), (15, 155)], 0, 1)
    emptied = pace_of([(t, 400) for t in range(16)], [(0, 500), (15, 500)], 500, None)
    both = together([busy, emptied])
    assert (both.lag, both.behind_s) == (5, 1)


def test_a_group_reads_again_from_a_moment_on() -> None:
    """https://github.com/aiven/aiven-client/issues/397"""
    assert offsets("2025-01-20T08:00Z", replace(STOPPED, since={"t-0": 20, "t-1": 100})) == {"t-0": 20, "t-1": 100}


def test_a_topic_that_comes_into_the_file_keeps_its_settings() -> None:
    """https://github.com/devshawn/kafka-gitops/issues/62"""
    live = topics.live({"cleanup.policy": "delete", "max.compaction.lag.ms": "9223372036854775807"})
    assert not apply_targets({"t": Wanted(partitions=3)}, {"t": live}, ())


def test_the_last_broker_in_sync_is_started_before_one_that_lags_is_elected() -> None:
    """https://www.besthub.dev/articles/why-does-kafka-partition-lose-its-leader-a-deep-dive-into-index-corruption-and-recovery-9baae7ab413c"""
    view = losses.lost(4, 2)
    assert (check_of(view.state, "KAFKA_OFFLINE_PARTITIONS").hint or "").startswith("start broker 4")
    (p,) = lost.without_leader(view, ["t-0"]).values()
    assert "will be lost" in lost.stale_target(view, "t-0", p, lost.Remains(ends={2: 980}), None).note


def test_one_of_two_members_is_not_removed_after_it_has_gone() -> None:
    """https://github.com/vespa-engine/vespa/pull/16481"""
    state = state_of("looking", "refused")
    with pytest.raises(StateUnknown, match="while there is a quorum") as refusal:
        members.member_named(state, "2")
    assert "ZK_QUORUM" in (refusal.value.hint or "")
    assert "dynamicConfigFile" in (check_of(state, "ZK_QUORUM").hint or "")


OLD, TODAY = "log-2026.05.06", "log-2026.12.25"
ALIASES = {"a1": [OLD], "b1": [OLD], "c1": [OLD, TODAY], "a2": [TODAY], "b2": [TODAY], "a0": []}


def with_aliases(aliases: dict[str, list[str]], **how: bool) -> dict[str, IndexFacts]:
    indices = {n: {"settings": {"index": {"uuid": n}}, "aliases": some} for n, some in aliases.items()}
    return facts_of({"indices": indices}, {n: {"aliases": dict.fromkeys(some, how)} for n, some in aliases.items()})


def going_by_alias(indices: dict[str, list[str]], **more: Any) -> list[Aged]:
    wish = _wish(["*"], older_than="30d", age_by="alias", keep=0, **more)
    return choose(aged(es.cluster(), with_aliases(indices).values(), wish, {}), wish, NOW)[0]


def test_indices_go_by_the_date_in_their_alias() -> None:
    """There was no way to ask for it. https://github.com/elastic/curator/issues/1051"""
    assert [one.facts.name for one in going_by_alias(ALIASES)] == ["a1", "b1"]
    others = {**ALIASES, "x1": ["audit-2026.01.01"], "y1": ["audit-2026.01.01"]}
    assert [one.facts.name for one in going_by_alias(others, aliases=("log-*",))] == ["a1", "b1"]
    with pytest.raises(UsageError) as slip:
        _wish(["log-*"]).unmatched(ALIASES)
    assert "--alias" in (slip.value.hint or "")


def test_the_job_does_not_stop_at_the_index_that_it_has_left_alone_in_an_alias() -> None:
    going = going_by_alias({"a1": [OLD], "b1": [OLD]})
    first, last = (step_arguments(t, steps.OfIndex) for t in steps.targets(steps.DELETE, going, _wish(["*"]), NOW))

    def refused(args: steps.OfIndex, *aliases: str, **how: bool) -> bool:
        facts = with_aliases({args.index: list(aliases)}, **how)[args.index]
        return bool(list(steps.against(es.cluster(), replace(args, documents=5), facts, None, 5)))

    assert not refused(last, OLD)
    assert refused(first, OLD), "somebody else has left it alone"
    assert refused(last, OLD, "new")
    assert refused(last, OLD, is_write_index=True)


def test_closed_indices_without_a_size_are_not_said_to_fit() -> None:
    """Before version 7.2 no node tells their size.

    https://github.com/Security-Onion-Solutions/securityonion-elastic/pull/31
    """
    state, wish = with_disks(95), _wish(["logs-*"], over="80GB")
    facts = [IndexFacts(name=name, open=name not in DAYS[:3]) for name in DAYS]
    assert [one.facts.name for one in choose(aged(state, facts, wish, {}), wish, NOW)[0]] == DAYS[:2]
    state = replace(state, sizes=tuple(size for size in state.sizes or () if size.index in DAYS[3:]))
    going, staying = choose(aged(state, facts, wish, {}), wish, NOW)
    assert (going, sorted(staying.pop(WITHIN))) == ([], DAYS[3:])
    assert "--older-than" in next(iter(staying))


@pytest.mark.parametrize("depth", [2, 3])
def test_empty_directories_are_found_as_small_files_are(depth: int) -> None:
    """https://github.com/trinodb/trino/issues/17346"""
    folder = Entry(kind="dir", inode=1, size_bytes=0, modified_ms=0, block_bytes=0, replication=0)
    tree = {
        "/": {b"tmp": folder, b"w": folder},
        "/tmp": {b"staging": folder},
        "/tmp/staging": {str(n).encode(): folder for n in range(900)},
        "/w": {b"f": replace(folder, kind="file", size_bytes=3)},
    }

    class Tree:
        is_over = False

        def page(self, folder: str, after: bytes) -> tuple[dict[bytes, Entry], bool]:
            return tree.get(folder, {}), False

    source: Any = Tree()
    report = small_files(count_files(source, "/", depth=depth, small_bytes=MIB, tell=print), small_bytes=MIB, top=5)
    assert [(r["path"], r["empty_directories"]) for r in report.tables[0].rows] == [("/tmp/staging", 900), ("/w", 0)]
    assert "max-directory-items" in advice("hdfs", "The directory item limit of /tmp/staging is exceeded: limit=9")


def test_a_quota_that_was_set_below_what_is_there() -> None:
    """https://dbmentors.blogspot.com/2017/06/managing-hdfs-quotas.html"""
    report = quota_list(
        {"/u": QuotaUse(path="/u", names=2, names_quota=1, space_bytes=3 * MIB)}, ["/u"], over_percent=0
    )
    assert [row["used_percent"] for row in report.tables[0].rows] == [200]
    assert "whole block" in advice("hdfs", "DSQuotaExceededException: The DiskSpace quota of /u is exceeded")
