"""Matching of allocation filters, as in Elasticsearch 8.19."""

from __future__ import annotations

import pytest

from bdops.components.es.facts.filters import filter_matches
from bdops.components.es.state import Member

NODE = Member(
    name="data-3",
    id="N3",
    address="10.0.0.3:9300",
    host="es-data-3.example.com",
    roles=("data_hot",),
    attributes={"rack": "r1"},
)
SIX = Member(name="six", address="[2001:db8::3]:9300", host="2001:db8::3")
BARE = Member(name="data-3")

CASES: dict[str, tuple[Member, str, str, bool | None]] = {
    "name": (NODE, "_name", "data-1, data-3", True),
    "name_with_a_star": (NODE, "_name", "data-*", True),
    "only_a_star_is_a_wildcard": (NODE, "_name", "data-?", False),
    "id": (NODE, "_id", "N3", True),
    "another_id": (NODE, "_id", "N4", False),
    "ip": (NODE, "_ip", "10.0.0.3", True),
    "another_ip": (NODE, "_ip", "10.0.0.4", False),
    "ip_in_another_spelling": (SIX, "_ip", "2001:0DB8:0:0::3", True),
    "host_by_its_published_name": (NODE, "_host", "es-data-3.example.com", True),
    "host_by_its_address": (NODE, "_host", "10.0.0.3", True),
    "another_host": (NODE, "_host", "es-data-4.example.com", False),
    "host_without_its_domain_may_be_meant": (NODE, "_host", "es-data-3", None),
    "attribute": (NODE, "rack", "r1,r2", True),
    "attribute_that_it_has_not": (NODE, "zone", "a", False),
    "attribute_that_no_state_keeps": (NODE, "xpack.installed", "true", None),
    "tier": (NODE, "_tier", "data_hot", True),
    "another_tier": (NODE, "_tier", "data_cold", False),
    "host_that_was_not_told": (BARE, "_host", "es-data-3.example.com", None),
    "id_that_was_not_told": (BARE, "_id", "N3", None),
    "roles_that_were_not_told": (BARE, "_tier", "data_hot", None),
}


@pytest.mark.parametrize("name", CASES)
def test_a_filter_matches_or_is_unknown(name: str) -> None:
    member, attribute, value, expected = CASES[name]
    assert filter_matches(member, attribute, value) is expected


def test_require_needs_every_value_but_only_one_address() -> None:
    assert filter_matches(NODE, "_name", "data-3,data-*", every=True) is True
    assert filter_matches(NODE, "_name", "data-3,data-4", every=True) is False
    assert filter_matches(NODE, "_ip", "10.0.0.3,10.0.0.4", every=True) is True
