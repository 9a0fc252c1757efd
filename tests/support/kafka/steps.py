"""Build job steps from the targets of a Kafka plan."""

from __future__ import annotations

from bdops.core.plan import Step, Target


def step_of(target: Target) -> Step:
    return Step(id="1", component="kafka", name=target.name, acts=target.acts, args=target.args)
