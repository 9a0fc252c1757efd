"""Requests that change one allocation filter and keep the others in effect."""

from __future__ import annotations

from typing import Any

import pytest

from bdops.components.es.facts.filter_changes import requests

NAME, IP = "cluster.routing.allocation.exclude._name", "cluster.routing.allocation.exclude._ip"
ZONE = "cluster.routing.allocation.require.zone"


def levels(persistent: dict[str, Any], transient: dict[str, Any] | None = None) -> dict[str, dict[str, Any]]:
    return {"persistent": persistent, "transient": transient or {}}


@pytest.mark.parametrize("others", [{}, {IP: ""}, {ZONE: "a"}])
def test_one_request_suffices_without_other_exclusions(others: dict[str, str]) -> None:
    assert requests(levels(others), "persistent", NAME, "a") == ({"persistent": {NAME: "a"}},)


def test_other_exclusions_are_resent_at_their_effective_level() -> None:
    assert requests(levels({IP: "hidden"}, {IP: "10.0.0.1"}), "persistent", NAME, "a") == (
        {"persistent": {NAME: "a,a"}, "transient": {IP: "10.0.0.1,10.0.0.1"}},
        {"persistent": {NAME: "a"}, "transient": {IP: "10.0.0.1"}},
    )


def test_a_removal_keeps_a_list_a_list() -> None:
    assert requests(levels({NAME: "a", IP: ["x", "y"]}), "persistent", NAME, None) == (
        {"persistent": {NAME: None, IP: ["x", "y", "x"]}},
        {"persistent": {IP: ["x", "y"]}},
    )


def test_a_retry_after_a_kill_between_the_requests_still_changes_the_setting() -> None:
    first, _ = requests(levels({NAME: "a,a", IP: "x,x"}), "persistent", NAME, "a")
    assert first == {"persistent": {NAME: "a,a,a", IP: "x,x,x"}}


def test_a_drain_that_is_run_again_puts_a_forgotten_exclusion_back_in_force() -> None:
    assert len(requests(levels({NAME: "a", IP: "x"}), "persistent", NAME, "a")) == 2
