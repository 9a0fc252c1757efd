"""Which nodes an allocation filter means, as Elasticsearch matches them, or that it cannot be told. Pure.

Source: `DiscoveryNodeFilters` and `FilterAllocationDecider` of Elasticsearch. `_host` is compared with the name under
which a node is published and with its address; only `*` is a wildcard; of `require` every value must match.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from ipaddress import ip_address

from bdops.components.es.state import Member
from bdops.core.model import is_ip

_NAMES = ("_name", "name")
_ADDRESSES = ("_ip", "_host_ip", "_publish_ip")
_NOT_KEPT = ("xpack.", "ml.")
"""Attributes that every node has, and that a state leaves out."""


def means(member: Member, attribute: str, value: str, *, every: bool = False) -> bool | None:
    """Whether one of the comma-separated patterns matches the node (`every`: all of them). None: it cannot be told."""
    answers = [_matches(member, attribute, p.strip()) for p in value.split(",") if p.strip()]
    # Elasticsearch is content with one matching address, whatever the kind of filter.
    return all_of(answers) if every and attribute not in _ADDRESSES else any_of(answers)


def any_of(answers: Iterable[bool | None]) -> bool | None:
    """True when one is, None when that hangs on what is not known."""
    found = set(answers)
    return True if True in found else None if None in found else False


def all_of(answers: Iterable[bool | None]) -> bool | None:
    """False when one is, None when that hangs on what is not known."""
    found = set(answers)
    return False if False in found else None if None in found else True


def _matches(member: Member, attribute: str, pattern: str) -> bool | None:
    if attribute in _NAMES:
        return _like(pattern, member.name)
    if attribute == "_id":
        return None if member.id is None else pattern == member.id
    if attribute in _ADDRESSES:
        return _is_address(member, pattern)
    if attribute == "_host":
        return any_of((_is_address(member, pattern), _is_host(member, pattern)))
    if attribute == "_tier":
        return None if member.roles is None else bool({"data", pattern} & set(member.roles))
    if attribute.startswith(_NOT_KEPT):
        return None
    actual = member.attributes.get(attribute)
    return actual is not None and _like(pattern, actual)


def _is_address(member: Member, pattern: str) -> bool | None:
    """Addresses are compared without their port; IPv6 has many spellings."""
    if member.address is None:
        return None
    address = member.address.rsplit(":", 1)[0].strip("[]")
    return _like(pattern, address) or _spelled(pattern) == _spelled(address)


def _is_host(member: Member, pattern: str) -> bool | None:
    """A name that differs in case or domain alone: Elasticsearch does not match it, but it may be meant."""
    if member.host is None:
        return None
    if _like(pattern, member.host):
        return True
    alike = pattern.lower().partition(".")[0] == member.host.lower().partition(".")[0]
    return None if alike and not is_ip(pattern) else False


def _spelled(text: str) -> object:
    """The address itself; a text that is none as it is."""
    try:
        return ip_address(text)
    except ValueError:
        return text


def _like(pattern: str, text: str) -> bool:
    return re.fullmatch(".*".join(map(re.escape, pattern.split("*"))), text, re.DOTALL) is not None
