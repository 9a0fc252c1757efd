"""Several nameservices on the same DataNodes: the gate proved one of them, and said yes for the DataNode."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.checks.engine import required_fields
from bdops.checks.model import Severity
from bdops.components.hdfs.checks import CHECKS
from bdops.components.hdfs.collect.collector import read_state
from bdops.components.hdfs.gates.stop import gate_facts
from bdops.components.hdfs.settings import SETTINGS
from bdops.components.hdfs.state import BlockPool, HdfsState, SingleCopies
from bdops.core.gate import GateResult, Permission, evaluate
from bdops.errors import BdopsError
from bdops.inventory.load import load_inventory
from bdops.inventory.origins import LoadedInventory
from tests.support.answers import check_of, checks_of
from tests.unit.components.hdfs.test_states import state_of

INVENTORY = """
version: 1
clusters:
  ns1:
    hosts: {dn1: {address: 10.0.1.1}, dn2: {address: 10.0.2.1}}
    components:
      hdfs:
        nameservice: ns1
        roles: {namenode: {hosts: dn1}, datanode: {hosts: "dn[1-2]"}}
  ns2:
    hosts: {dn1: {address: 10.0.1.1}, dn2: {address: 10.0.2.1}}
    components:
      hdfs:
        nameservice: ns2
        roles: {namenode: {hosts: dn2}, datanode: {hosts: "dn[1-2]"}}
"""


def loaded(folder: Path, text: str) -> LoadedInventory:
    file = folder / "inventory.yaml"
    file.write_text(text)
    return load_inventory(file, {"hdfs": SETTINGS})


def test_two_nameservices_may_have_the_same_datanodes(tmp_path: Path) -> None:
    """It was refused as a conflict of ports: "give one of them another port"."""
    first, second = (c.deployments[0] for c in loaded(tmp_path, INVENTORY).clusters)
    assert [d.name for d in first.beside] == ["ns2/hdfs"]
    assert [d.name for d in second.beside] == ["ns1/hdfs"]


def test_two_namenodes_may_not_be_on_one_port(tmp_path: Path) -> None:
    with pytest.raises(BdopsError, match=r"namenode .* are both on port"):
        loaded(tmp_path, INVENTORY.replace("{hosts: dn2}", "{hosts: dn1}"))


def two(folder: Path) -> tuple[HdfsState, HdfsState]:
    """Our nameservice, and another on the same DataNodes, with other NameNodes."""
    ours = state_of({}, folder)
    theirs = replace(
        ours,
        cluster="archive",
        nameservice="archive",
        expected=tuple(replace(e, name=e.name.replace("prod/", "archive/")) for e in ours.expected or ()),
        namenodes=tuple(replace(n, instance=n.instance.replace("prod/", "archive/")) for n in ours.namenodes or ()),
        zkfcs=tuple(replace(z, instance=z.instance.replace("prod/", "archive/")) for z in ours.zkfcs or ()),
        journalnodes=tuple(
            replace(j, instance=j.instance.replace("prod/", "archive/")) for j in ours.journalnodes or ()
        ),
        datanode_probes=tuple(
            replace(p, instance=p.instance.replace("prod/", "archive/")) for p in ours.datanode_probes or ()
        ),
    )
    return ours, theirs


def stop_first(state: HdfsState) -> GateResult:
    return evaluate(gate_facts(state), [state.expected_of("datanode")[0].name])


def test_the_only_copy_of_another_nameservices_file_is_seen(tmp_path: Path) -> None:
    ours, theirs = two(tmp_path)
    assert stop_first(replace(ours, beside=(theirs,))).verdict is Permission.OK
    assert theirs.survey is not None
    first = ours.expected_of("datanode")[0]
    single = (SingleCopies(address=f"{first.address}:{first.port}", blocks=1, files=("/theirs",)),)
    theirs = replace(theirs, survey=replace(theirs.survey, single=single))
    answer = stop_first(replace(ours, beside=(theirs,)))
    assert (answer.verdict, [r.objects for r in answer.reasons]) == (Permission.REFUSE, [("/theirs",)])
    assert answer.reasons[0].harm.startswith("nameservice archive: ")


def test_a_nameservice_that_could_not_be_read_is_no_yes(tmp_path: Path) -> None:
    ours, theirs = two(tmp_path)
    silent = HdfsState(cluster="archive", taken_at=ours.taken_at, nameservice="archive", expected=theirs.expected)
    assert stop_first(replace(ours, beside=(silent,))).verdict is Permission.UNKNOWN


def test_a_block_pool_of_no_nameservice_in_the_inventory_is_no_yes(tmp_path: Path) -> None:
    ours, _ = two(tmp_path)
    pools = (BlockPool(id="BP-1", namenodes=("nn1",)), BlockPool(id="BP-2", namenodes=("nn9",)))
    namenodes = tuple(replace(n, block_pool="BP-1") for n in ours.namenodes or ())
    state = replace(ours, namenodes=namenodes, block_pools=pools)
    answer = stop_first(state)
    assert (answer.verdict, [r.rule for r in answer.reasons]) == (Permission.UNKNOWN, ["HDFS_FEDERATION"])
    assert "nn9" in answer.reasons[0].harm
    assert stop_first(replace(state, block_pools=pools[:1])).verdict is Permission.OK


POOLS = "HDFS_BLOCK_POOL_UNKNOWN"


def of_pool(state: HdfsState, pool: str | None) -> HdfsState:
    """A nameservice with this block pool, on DataNodes that have two."""
    pools = (BlockPool(id="BP-1", namenodes=("nn1",)), BlockPool(id="BP-2", namenodes=("nn9",)))
    namenodes = tuple(replace(n, block_pool=pool) for n in state.namenodes or ())
    return replace(state, namenodes=namenodes, block_pools=pools)


def test_all_checks_of_a_federation_that_the_inventory_has_whole_are_ok(tmp_path: Path) -> None:
    ours, theirs = two(tmp_path)
    ours, theirs = of_pool(ours, "BP-1"), of_pool(theirs, "BP-2")
    for state in (replace(ours, beside=(theirs,)), replace(theirs, beside=(ours,))):
        found = checks_of(state)
        assert POOLS in found
        assert [code for code, r in found.items() if r.severity is not Severity.OK] == []


def test_a_check_names_the_nameservice_that_the_inventory_lacks(tmp_path: Path) -> None:
    found = check_of(of_pool(two(tmp_path)[0], "BP-1"), POOLS)
    assert (found.severity, [f.object for f in found.objects]) == (Severity.WARNING, ["BP-2"])
    assert "nn9" in found.objects[0].detail


def test_a_block_pool_may_be_that_of_a_nameservice_that_does_not_answer(tmp_path: Path) -> None:
    ours, theirs = two(tmp_path)
    found = check_of(replace(of_pool(ours, "BP-1"), beside=(of_pool(theirs, None),)), POOLS)
    assert found.severity is Severity.UNKNOWN
    assert "archive" in found.summary
    assert check_of(of_pool(ours, None), POOLS).severity is Severity.UNKNOWN


def test_block_pools_that_no_datanode_tells_are_not_known(tmp_path: Path) -> None:
    state = replace(two(tmp_path)[0], unread={"block_pools": "no DataNode tells its block pools"})
    assert check_of(state, POOLS).severity is Severity.UNKNOWN
    assert "enabled: false" in (check_of(state, POOLS).hint or "")


def test_checks_ask_for_the_block_pools_and_the_other_nameservices(tmp_path: Path) -> None:
    """Nothing listens at these addresses."""
    here = INVENTORY.replace("10.0.1.1", "127.0.91.1").replace("10.0.2.1", "127.0.92.1")
    first = loaded(tmp_path, here).clusters[0].deployments[0]
    state = read_state(first, timeout_s=10, readings=required_fields(CHECKS, {}) - {"logs"})
    assert [(s.nameservice, len(s.namenodes or ())) for s in state.beside] == [("ns2", 1)]
    assert "no DataNode tells its block pools" in check_of(state, POOLS).summary
