"""Troubles of Doris that show in the cluster's state and not in a log, as its manuals tell them."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import pytest

from bdops.components.doris.collect.collector import read_state
from bdops.components.doris.gates.rules import READINGS, gate_facts
from bdops.components.doris.state import DorisState
from bdops.components.doris.views.lists import remains
from tests.support.doris.answers import Cluster
from tests.support.doris.stand_in import served
from tests.unit.components.doris.test_doris_checks import Change, judged, set_, wrong
from tests.unit.components.doris.test_doris_gates import against

DOCS = "https://github.com/apache/doris-website/blob/master/docs"
UPGRADE = f"{DOCS}/admin-manual/cluster-management/upgrade.md"
SCALING = f"{DOCS}/admin-manual/cluster-management/elastic-expansion.md"
DISKS = f"{DOCS}/admin-manual/maint-monitor/disk-capacity.md"
REPAIR = f"{DOCS}/admin-manual/maint-monitor/tablet-repair-and-balance.md"
METADATA = f"{DOCS}/admin-manual/trouble-shooting/metadata-operation.md"
ROUTINE = f"{DOCS}/faq/routineload-faq.md"
FAQ = f"{DOCS}/faq/install-faq.md"
SKILLS = "https://github.com/apache/doris-skills/blob/main/skills/doris-debug"
SET_CONFIG = (
    "https://doris.apache.org/docs/3.x/sql-manual/sql-statements/cluster-management/instance-management/"
    "SET-FRONTEND-CONFIG/"
)
COMPACTION = f"{DOCS}/admin-manual/trouble-shooting/compaction.md"
RESTORE = "https://github.com/apache/doris/wiki/Backup-&-Restore"
PULL = "https://github.com/apache/doris/pull"
HOUR = 3600


@dataclass(frozen=True)
class Then:
    """A change of the state, for what the stand-in cannot answer."""

    change: Callable[[DorisState], DorisState]


def members(names: str, **values: Any) -> Then:
    def those(found: Any) -> Any:
        return tuple(replace(one, **values) if one.name[:3] in names else one for one in found)

    return Then(lambda state: replace(state, frontends=those(state.frontends), backends=those(state.backends)))


def figures(**values: Any) -> Then:
    return Then(lambda state: replace(state, figures=tuple(replace(one, **values) for one in state.figures or ())))


def config(names: str = "fe2", **values: str) -> Change:
    return set_(names, config=values)


def job(kind: str, state: str, ago_s: float = 13 * HOUR) -> Change:
    return set_(jobs={kind: [(state, ago_s, "")]})


def three_backends(cluster: Cluster) -> None:
    del cluster.backends["be4"]


Changes = tuple[Change | Then, ...]


def state_of(folder: Path, changes: Changes, readings: frozenset[str] | None = None) -> DorisState:
    """Each BE is on a host of its own, and fe2 is the master."""
    cluster = Cluster("3.0")
    for change in changes:
        if not isinstance(change, Then):
            change(cluster)
    with served(cluster, folder) as doris:
        state = read_state(doris.deployment, timeout_s=30, readings=readings)
    apart = (replace(be, address=f"10.0.0.{be.id % 100}:9050") for be in state.backends or ())
    state = replace(state, backends=tuple(apart))
    for change in changes:
        if isinstance(change, Then):
            state = change.change(state)
    return state


ALL = "be1 be2 be3 be4"
DRAINS = (set_("be4", draining=True), set_(wrong={"ReplicaRelocating": [7]}))
DRAINED = set_("be4", draining=True, tablets=0)
DEAD = set_("be1", runs=False)
MISSING = set_(wrong={"ReplicaMissing": [7]})
FULL = set_("be1", disks={"/data/1": 99.5})
LOPSIDED = set_("be1", disks={"/data/1": 88, "/data/2": 5})
PAUSED = set_(routine_loads=[("PAUSED", "ErrorReason{code=errCode = 2, msg='failed to allocate task'}")])
SCHEDULER_OFF = config(disable_tablet_scheduler="true")
BUSY = set_(ended=[("VISIBLE", 30, "")] * 1000)
SMALL_DISKS = Then(lambda state: replace(state, disks=tuple(replace(d, free_bytes=2**30) for d in state.disks or ())))

STOPS: dict[str, tuple[str, Changes, str, str]] = {
    "a switch of the master alone": (SET_CONFIG, (config(disable_balance="true"),), "fe2", "`disable_balance` is true"),
    "an FE before all BEs": (UPGRADE, (members("be1", version="3.1.0"),), "fe1", "upgrade be2/be"),
    "the master before an FE": (UPGRADE, (members(f"{ALL} fe1", version="3.1.0"),), "fe2", "upgrade fe3/fe first"),
    "an old FE under a new master": (UPGRADE, (members(f"{ALL} fe2", version="3.1.0"),), "fe1", "only with 3.1"),
    "a BE with a full disk": (DISKS, (FULL,), "be1", "may not start again"),
    "a BE beside a full disk": (DISKS, (FULL,), "be2", "no majority"),
    "a BE beside one with too many versions": (
        f"{SKILLS}/compaction/SKILL.md",
        (set_("be1", score=1900),),
        "be2",
        "be1/be is far behind in compaction",
    ),
    "a BE while nothing is repaired": (UPGRADE, (SCHEDULER_OFF,), "be1", "are not repaired"),
    "a BE with very many tablets": (REPAIR, (set_("be1", tablets=600_000),), "be1", "600,000 tablets"),
    "a BE under a master without heartbeats": (FAQ, (set_(heard_ago_s=420),), "be1", "heartbeat"),
    "a BE that leaves": (SCALING, DRAINS, "be4", "its decommission"),
    "a BE in a restore": (RESTORE, (job("RESTORE", "DOWNLOADING", 60),), "be1", "restore"),
    "the master while a change waits for a load": (
        f"{PULL}/26428",
        (job("schema_change", "WAITING_TXN", 60), set_(transactions=[("COMMITTED", 120, "")])),
        "fe2",
        "wait for each other",
    ),
    "an FE with a huge journal": (METADATA, (figures(journal_bytes=30 * 2**30),), "fe1", "journal has 30"),
    "an FE whose clients fit nowhere else": (FAQ, (set_("fe1 fe2 fe3", connections=750),), "fe1", "750 connections"),
    "a follower beside a full heap": (METADATA, (set_("fe3", old_heap=8 * 10**9),), "fe1", "heap of fe3/fe"),
    "a BE under routine loads": (ROUTINE, (members(f"{ALL} fe1 fe2 fe3", version="2.1.6"),), "be1", "RESUME"),
    "the master with a paused routine load": (
        f"{PULL}/37876",
        (PAUSED, members(f"{ALL} fe1 fe2 fe3", version="2.0.4")),
        "fe2",
        "shop.clicks",
    ),
}


LOSSES: dict[str, tuple[str, Changes, str, str]] = {
    "partitions are kept by the master alone": (
        SET_CONFIG,
        (config("fe1 fe3", dynamic_partition_enable="true"), config(dynamic_partition_enable="false")),
        "fe2",
        "`dynamic_partition_enable` is false here and true on fe1/fe",
    ),
    "the recycle bin is long on the master alone": (
        SET_CONFIG,
        (config("fe1 fe3", catalog_trash_expire_second="86400"), config(catalog_trash_expire_second="864000")),
        "fe2",
        "`catalog_trash_expire_second` is 864000",
    ),
    "the next master makes empty tablets": (
        SET_CONFIG,
        (config(recover_with_empty_tablet="false"), config("fe3", recover_with_empty_tablet="true")),
        "fe2",
        "true on fe3/fe",
    ),
    "a BE while lost tablets are made empty": (REPAIR, (config(recover_with_empty_tablet="true"),), "be1", "empty"),
    "a BE at the end of a restore": (RESTORE, (job("RESTORE", "COMMITTING", 60),), "be1", "damage"),
    "the master at the end of a restore": (RESTORE, (job("RESTORE", "COMMITTING", 60),), "fe2", "damage"),
}


@pytest.mark.parametrize("case", LOSSES)
def test_a_stop_that_can_lose_data_gets_no_yes(case: str, tmp_path: Path) -> None:
    _, changes, host, words = LOSSES[case]
    state = state_of(tmp_path, changes, READINGS)
    assert against(state, host) != "ok"
    assert any(words in one.harm for one in gate_facts(state).obstacles)


@pytest.mark.parametrize("case", STOPS)
def test_a_yes_to_a_stop_names_its_risk(case: str, tmp_path: Path) -> None:
    _, changes, host, words = STOPS[case]
    state = state_of(tmp_path, changes, READINGS)
    assert against(state, host) == "ok"
    assert words in gate_facts(state).notes.get(f"prod/doris/{host}/{host[:2]}", "")


@pytest.mark.parametrize(
    ("changes", "host", "words"),
    [
        ((set_("fe3", role="OBSERVER"),), "fe1", "the master may end too"),
        ((set_("fe1 fe3", role="OBSERVER"),), "fe2", "observers stop serving"),
        ((set_("fe1 fe3", role="OBSERVER"), config(dynamic_partition_enable="false")), "fe2", "a start forgets"),
    ],
)
def test_whoever_gives_up_the_majority_learns_what_follows(
    changes: Changes, host: str, words: str, tmp_path: Path
) -> None:
    # See METADATA and SET_CONFIG.
    state = state_of(tmp_path, changes, READINGS)
    assert against(state, host, "DORIS_FE_MAJORITY") == "ok"
    assert words in gate_facts(state).notes[f"prod/doris/{host}/fe"]


@pytest.mark.parametrize(
    ("changes", "host"),
    [
        ((), "be1"),
        ((), "fe1"),
        ((members("be1", version="3.1.0"),), "be2"),
        ((members(ALL, version="3.1.0"),), "fe1"),
        ((members(f"{ALL} fe1 fe3", version="3.1.0"),), "fe2"),
        ((config("fe1 fe2 fe3", disable_balance="true"),), "fe2"),
        ((set_("fe1", role="OBSERVER", config={"disable_balance": "true"}),), "fe2"),
        ((set_("fe1 fe2 fe3", connections=400),), "fe1"),
        ((set_("be1", score=1900),), "be1"),
    ],
)
def test_a_stop_in_good_order_has_no_warning(changes: Changes, host: str, tmp_path: Path) -> None:
    note = gate_facts(state_of(tmp_path, changes, READINGS)).notes.get(f"prod/doris/{host}/{host[:2]}", "")
    assert note in ("", "it is the master: loads and changes of tables fail until another one is elected")


SYMPTOMS: dict[str, tuple[str, Changes, str, str]] = {
    "a drain ends at dropped tables": (FAQ, (DRAINS[0],), "DRAIN_STUCK", "SHOW PROC '/colocation_group"),
    "a drain lacks hosts": (
        SCALING,
        (three_backends, set_("be3", draining=True), set_(tables={"orders": (3, ("be1", "be2", "be3"))}), DRAINS[1]),
        "DRAIN_STUCK",
        "too few",
    ),
    "a drain lacks room": (SCALING, (*DRAINS, set_(ALL, disks={"/d": 87})), "DRAIN_STUCK", "Add disks"),
    "a drain to tiny disks": (DISKS, (*DRAINS, SMALL_DISKS), "DRAIN_STUCK", "2.0 GiB free"),
    "a drain after an upgrade": (UPGRADE, (*DRAINS, SCHEDULER_OFF), "DRAIN_STUCK", "scheduler on again"),
    "an empty BE is kept": (FAQ, (DRAINED, config(drop_backend_after_decommission="false")), "DRAIN_STUCK", "is false"),
    "an empty BE has a WAL": (f"{PULL}/39955", (DRAINED,), "DRAIN_STUCK", "group_commit_wal_path"),
    "a drain waits for a load": (
        REPAIR,
        (*DRAINS, set_(transactions=[("PREPARE", 2 * HOUR, "")])),
        "DRAIN_STUCK",
        "load_0",
    ),
    "a dead BE of three": (REPAIR, (three_backends, DEAD, MISSING), "TABLETS_UNHEALTHY", "add a BE"),
    "a dead BE, and no repairs": (UPGRADE, (DEAD, MISSING, SCHEDULER_OFF), "TABLETS_UNHEALTHY", "scheduler on again"),
    "a dead BE of four": (REPAIR, (DEAD, MISSING), "TABLETS_UNHEALTHY", "repairs the rest"),
    "repairs queue": (
        REPAIR,
        (MISSING, set_(scheduled=[("PENDING", "", 5)] * 200 + [("FINISHED", "", 5)])),
        "TABLETS_UNHEALTHY",
        "schedule_slot_num",
    ),
    "a tag is gone": (REPAIR, (set_(wrong={"ReplicaMissingForTag": [7]}),), "TABLETS_UNHEALTHY", "replication_alloc"),
    "a new BE stays empty": (SCALING, (set_("be4", tablets=0),), "TABLET_COUNTS", "storage medium"),
    "the balance is off": (
        UPGRADE,
        (set_("be4", tablets=0), config(disable_balance="true")),
        "TABLET_COUNTS",
        "switched off",
    ),
    "the balance counts replicas only": (
        REPAIR,
        (set_("be1", disks={"/d": 88}), config(tablet_rebalancer_type="Partition")),
        "DISK",
        "`tablet_rebalancer_type` is Partition",
    ),
    "the same before an alarm": (
        REPAIR,
        (set_("be1", disks={"/d": 58}), config(tablet_rebalancer_type="Partition")),
        "TABLET_COUNTS",
        "`tablet_rebalancer_type` is Partition",
    ),
    "a new disk stays empty": (FAQ, (LOPSIDED,), "DISK", "ADMIN REBALANCE DISK"),
    "disks are not balanced": (FAQ, (LOPSIDED, config(disable_disk_balance="true")), "DISK", "disk_balance` is true"),
    "DELETE frees nothing": (DISKS, (set_(ALL, disks={"/d": 92}),), "DISK", "`DELETE`"),
    "a BE is too full to start": (DISKS, (FULL, DEAD), "DISK", "`trash`"),
    "a full disk stops a change": (DISKS, (FULL, job("schema_change", "RUNNING")), "JOBS", "DORIS_DISK"),
    "a full disk stops a restore": (DISKS, (FULL, job("RESTORE", "DOWNLOADING")), "JOBS", "DORIS_DISK"),
    "a change waits for repairs that are off": (
        UPGRADE,
        (MISSING, SCHEDULER_OFF, job("schema_change", "PENDING")),
        "JOBS",
        "disable_tablet_scheduler",
    ),
    "a change is slow": (f"{SKILLS}/compaction/SKILL.md", (job("schema_change", "RUNNING"),), "JOBS", "alter_tablet_w"),
    "a backup is slow": (RESTORE, (job("BACKUP", "UPLOADING"),), "JOBS", "by partition"),
    "a backup waits for a BE": (RESTORE, (DEAD, job("BACKUP", "SNAPSHOTING")), "JOBS", "start be1/be"),
    "small loads outrun compaction": (ROUTINE, (set_(ALL, score=600), BUSY), "COMPACTION", "max_batch_interval"),
    "compaction has too few threads": (
        f"{SKILLS}/compaction/SKILL.md",
        (set_(ALL, score=600), BUSY),
        "COMPACTION",
        "compaction_task_num_per_disk",
    ),
    "a table of logs gathers files": (COMPACTION, (set_(ALL, score=1200), BUSY), "COMPACTION", "`time_series`"),
    "compaction lacks room": (DISKS, (FULL, set_("be1", score=600)), "COMPACTION", "needs room"),
    "a routine load waits for a dead BE": (f"{PULL}/2958", (DEAD, PAUSED), "ROUTINE_LOADS", "max_tolerable_backend"),
    "a release was skipped": (UPGRADE, (members("fe1 fe2 fe3", version="2.0.4"),), "VERSIONS", "skips 2.1"),
    "the master was first": (
        UPGRADE,
        (members(f"{ALL} fe2", version="3.1.0"), set_("be1", started_ago_s=HOUR)),
        "VERSIONS",
        "the master",
    ),
    "the FEs were first": (UPGRADE, (members("fe1", version="3.1.0"),), "VERSIONS", "all BEs first"),
    "an FE is down in an upgrade": (
        METADATA,
        (set_("fe1", runs=False), members(f"{ALL} fe2 fe3", version="3.1.0")),
        "FE_DOWN",
        "older release",
    ),
    "the journal grows": (METADATA, (figures(journal_bytes=30 * 2**30),), "FE_IMAGE", "70 %"),
    "an FE lags": (METADATA, (set_("fe1", behind=60_000),), "FE_LAG", "fe.gc.log"),
    "a BE's memory grows": (f"{SKILLS}/node/SKILL.md", (set_("be1", memory_gb=57),), "BE_MEMORY", "Memory Summary"),
}


@pytest.mark.parametrize("case", SYMPTOMS)
def test_a_check_leads_to_the_cause(case: str, tmp_path: Path) -> None:
    _, changes, code, words = SYMPTOMS[case]
    result = judged(state_of(tmp_path, changes))[code]
    assert words in " ".join((result.summary, *(found.detail for found in result.objects), result.hint or ""))


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ((DRAINED,), "group_commit_wal_path"),
        ((DEAD, members("be1", instance=None)), "Do not drop it"),
        (DRAINS, "DORIS_DRAIN_STUCK"),
    ],
)
def test_doctor_advises_no_drop_that_loses_rows(changes: Changes, words: str, tmp_path: Path) -> None:
    [row] = remains(state_of(tmp_path, changes)).tables[0].rows
    assert words in row["remedy"]


@pytest.mark.parametrize(
    "changes",
    [
        (members("be1 be2", version="3.1.0"), set_("be1", started_ago_s=HOUR)),
        (members(f"{ALL} fe1", version="3.1.0"), set_("be1", started_ago_s=HOUR)),
        (*DRAINS, set_(scheduled=[("FINISHED", "", 5)])),
        (set_("be4", tablets=0, started_ago_s=HOUR),),
        (set_("be4", tablets=0, tag='{"location" : "etl"}'),),
        (set_(wrong={"Redundant": [7], "ColocateMismatch": [8]}),),
        (job("BACKUP", "UPLOADING", 2 * HOUR),),
        (config(tablet_rebalancer_type="Partition", disable_disk_balance="true"),),
        (config(drop_backend_after_decommission="false"), DRAINED),
    ],
)
def test_usual_work_is_no_alarm(changes: Changes, tmp_path: Path) -> None:
    assert wrong(state_of(tmp_path, changes)) == {}
