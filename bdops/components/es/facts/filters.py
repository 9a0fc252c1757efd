"""Matches allocation filters against nodes, as Elasticsearch does. None means that the result is unknown.

Source: `DiscoveryNodeFilters` and `FilterAllocationDecider`. `_host` matches the publish host and the address. Only `*`
is a wildcard. With `require`, every value must match.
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
"""Attributes that every node has, and that a state omits."""


def filter_matches(member: Member, attribute: str, value: str, *, every: bool = False) -> bool | None:
    """Return whether any of the comma-separated patterns matches the node, or all of them with `every`."""
    results = [_matches(member, attribute, p.strip()) for p in value.split(",") if p.strip()]
    # For addresses, one match is enough in every kind of filter.
    return all_of(results) if every and attribute not in _ADDRESSES else any_of(results)


def any_of(results: Iterable[bool | None]) -> bool | None:
    """Return a three-valued OR, in which None is unknown."""
    values = set(results)
    return True if True in values else None if None in values else False


def all_of(results: Iterable[bool | None]) -> bool | None:
    """Return a three-valued AND, in which None is unknown."""
    values = set(results)
    return False if False in values else None if None in values else True


def _matches(member: Member, attribute: str, pattern: str) -> bool | None:
    if attribute in _NAMES:
        return _wildcard_match(pattern, member.name)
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
    return actual is not None and _wildcard_match(pattern, actual)


def _is_address(member: Member, pattern: str) -> bool | None:
    """Compare an address without its port. IPv6 addresses have several spellings."""
    if member.address is None:
        return None
    address = member.address.rsplit(":", 1)[0].strip("[]")
    return _wildcard_match(pattern, address) or _normalized(pattern) == _normalized(address)


def _is_host(member: Member, pattern: str) -> bool | None:
    """Compare a host name. One that only differs in case or domain is unknown: it does not match, but may be meant."""
    if member.host is None:
        return None
    if _wildcard_match(pattern, member.host):
        return True
    alike = pattern.lower().partition(".")[0] == member.host.lower().partition(".")[0]
    return None if alike and not is_ip(pattern) else False


def _normalized(text: str) -> object:
    """Return the parsed IP address, or the text if it is not one."""
    try:
        return ip_address(text)
    except ValueError:
        return text


def _wildcard_match(pattern: str, text: str) -> bool:
    return re.fullmatch(".*".join(map(re.escape, pattern.split("*"))), text, re.DOTALL) is not None
