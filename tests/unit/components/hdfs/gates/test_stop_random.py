"""On random nameservices, no stop that the safety checks allow loses anything in an independent model."""

from __future__ import annotations

from hypothesis import HealthCheck, event, given, settings
from hypothesis import strategies as st

from bdops.components.hdfs.gates.stop import gate_facts
from bdops.core.gate import Permission, evaluate
from bdops.core.waves import Candidate, largest_safe_set, plan_waves
from tests.support.hdfs.model import World, harm, state_of, worlds
from tests.support.sampling import examples

EVERYTHING = settings(max_examples=examples(500), deadline=None, suppress_health_check=[HealthCheck.too_slow])


@EVERYTHING
@given(world=worlds(), data=st.data())
def test_an_allowed_stop_loses_nothing(world: World, data: st.DataObject) -> None:
    facts = gate_facts(state_of(world))
    candidates = data.draw(st.sets(st.sampled_from(sorted(facts.names)), min_size=1, max_size=4))
    if evaluate(facts, candidates).verdict is Permission.OK:
        event("judged ok")
        assert harm(world, candidates, single_too=True) == []


@EVERYTHING
@given(world=worlds(), data=st.data())
def test_accepted_risks_lose_only_what_they_name(world: World, data: st.DataObject) -> None:
    facts = gate_facts(state_of(world))
    accepted = ("HDFS_SINGLE_COPY", "HDFS_SURVEY", "HDFS_SILENT", "HDFS_MISSING")
    candidates = data.draw(st.sets(st.sampled_from(sorted(facts.names)), min_size=1, max_size=4))
    if len(world.namenodes) > 1 and evaluate(facts, candidates, accepted).verdict is Permission.OK:
        event("judged ok")
        assert harm(world, candidates, single_too=False) == []


@EVERYTHING
@given(world=worlds())
def test_no_wave_of_all_datanodes_and_no_largest_set_loses_anything(world: World) -> None:
    facts = gate_facts(state_of(world))
    names = [n for n in sorted(facts.names) if n.endswith("/datanode")]
    for wave in plan_waves([Candidate(name=n) for n in names], facts):
        if len(wave) > 1:
            event("more than one at once")
            assert harm(world, set(wave), single_too=True) == []
    assert harm(world, set(largest_safe_set(sorted(facts.names), facts).names), single_too=True) == []
