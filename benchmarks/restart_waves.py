"""CPU time of planning a rolling restart of every instance, on generated states of two sizes.

    python -m benchmarks.restart_waves [SYSTEM ...] [--shape NAME]

It is the part of `restart --dry-run` that needs no servers: the gate's facts, the waves, and the gate's verdict on
each instance and each wave. The growth includes reading the state from its file, which stands in for collecting it.
"""

from __future__ import annotations

import argparse
import gc
import sys
import time
from pathlib import Path

from bdops.collect.state_file import load_state, state_schema
from bdops.collect.survey import state_locations
from bdops.core.gate import Permission, evaluate
from bdops.core.waves import Candidate, plan_waves
from bdops.registry import component
from benchmarks import states
from benchmarks.growth import ALLOWED_EXCESS, add_state_options, saved_state, start_up_s


def plan_s(system: str, path: Path) -> float:
    """Print the figures of one plan, and return its CPU time."""
    known = component(system)
    assert known.gate is not None
    began = time.process_time()
    state = load_state(path, {system: known.state})
    loaded = time.process_time()
    facts, places = known.gate(state), state_locations(state)
    names = sorted(facts.names)
    waves = plan_waves([Candidate(name=n, rack=places[n].rack if n in places else None) for n in names], facts)
    refused = sum(evaluate(facts, (name,)).verdict is not Permission.OK for name in names)
    if any(len(wave) > 1 and evaluate(facts, wave).verdict is not Permission.OK for wave in waves):
        raise SystemExit(f"The gate refuses a wave of {path.name}.")
    ended = time.process_time()
    print(
        f"{system}: {len(names):,} instances in {len(waves):,} waves, {refused:,} refused; "
        f"{loaded - began:.2f} s to load, {ended - loaded:.2f} s to plan"
    )
    return ended - began


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    add_state_options(parser)
    options = parser.parse_args()
    gc.set_threshold(500_000)  # As bdops.__main__ does.
    target, met = ALLOWED_EXCESS * options.scales[-1] / options.scales[0], True
    for system in options.systems:
        state_schema(component(system).state)
        shape = options.shape or states.generator(system).SHAPES[0]
        saved = [saved_state(system, scale, shape, options) for scale in options.scales]
        start_up = start_up_s(system, saved[0], options)
        times = [start_up + plan_s(system, state.path) for state in saved]
        print(f"{system}: growth {times[-1] / times[0]:.1f} with {start_up:.2f} s of start-up; target {target:g}")
        met &= times[-1] <= target * times[0]
    return 0 if met else 1


if __name__ == "__main__":
    sys.exit(main())
