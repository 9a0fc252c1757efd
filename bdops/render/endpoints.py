"""What `bdops doctor connect` found, for people: like doors of a cluster in one line, those that are shut with why."""

from __future__ import annotations

import re
import sys
from collections.abc import Sequence
from itertools import groupby
from typing import TextIO

from bdops.core.sanitize import sanitize_all
from bdops.core.units import plural
from bdops.plugin.endpoints import ProbeResult
from bdops.render.text import DIM, GREEN, MAGENTA, RED, TextWriter

_COLOURS = {"open": GREEN, "shut": RED, "none": MAGENTA}
_OF_ONE_HOST = re.compile(r"SHA256:\S+")
"""In messages that are otherwise the same for many hosts."""


def show_doors(visits: Sequence[ProbeResult], *, verbose: int, stream: TextIO | None = None) -> None:
    """Print a block for each component and for the hosts. With `verbose` each server has lines of its own."""
    page = TextWriter(stream or sys.stdout)
    for subject, group in groupby(sanitize_all(list(visits)), key=lambda v: v.subject):
        page.line(subject)
        lines = like_ones(list(group), apart=bool(verbose))
        heads = [(_doors(same), _servers(same)) for same in lines]
        widths = [max(len(head[n]) for head in heads) for n in (0, 1)]
        for same, (doors, servers) in zip(lines, heads, strict=True):
            state = same[0].state
            painted = page.painted(state, _COLOURS[state])
            page.line(f"  {painted}  {doors:<{widths[0]}}  {servers:<{widths[1]}}  {_words(same, verbose)}", hang=10)
            if advice := _advice(same):
                page.line("        " + advice.replace("\n", "\n" + " " * 14), paint=DIM)
    page.line(summary(visits))


def summary(visits: Sequence[ProbeResult]) -> str:
    """`3 of 14 doors are shut`."""
    counted = [v for v in visits if v.state != "none"]
    shut = sum(v.state == "shut" for v in counted)
    if not shut:
        return f"{plural(len(counted), 'door')}: all open" if counted else "there is no door to go to"
    return f"{shut} of {plural(len(counted), 'door')} {'is' if shut == 1 else 'are'} shut"


def like_ones(visits: Sequence[ProbeResult], *, apart: bool = False) -> list[list[ProbeResult]]:
    """Those of which the same is to be said together, the shut ones last; `apart`: each server for itself. Pure.

    First the servers of one door; then the doors that are shut to the same servers for the same reason.
    """
    by_door: dict[tuple[object, ...], list[ProbeResult]] = {}
    for v in visits:
        key: tuple[object, ...] = (v.door, v.port, v.state, v.login, _reason(v), v.change, v.server if apart else None)
        by_door.setdefault(key, []).append(v)
    groups: dict[tuple[object, ...], list[ProbeResult]] = {}
    for key, same in by_door.items():
        first = same[0]
        why = (_reason(first), first.change, *(v.server for v in same)) if first.state == "shut" else key
        groups.setdefault(why, []).extend(same)
    order = list(dict.fromkeys((v.door, v.port) for v in visits))
    return sorted(
        groups.values(), key=lambda same: (same[0].state == "shut", order.index((same[0].door, same[0].port)))
    )


def _reason(visit: ProbeResult) -> str:
    return _OF_ONE_HOST.sub("", visit.said.replace(visit.address or "\0", ""))


def _doors(same: Sequence[ProbeResult]) -> str:
    """`clients 2181, AdminServer 8080`."""
    return ", ".join(dict.fromkeys(f"{v.door} {v.port}" if v.port else v.door for v in same))


def _servers(same: Sequence[ProbeResult]) -> str:
    """`node[1-3]`; of processes `node[1-3]/datanode`."""
    from ClusterShell.NodeSet import RESOLVER_NOGROUP, NodeSet

    return str(NodeSet.fromlist([v.server for v in same if v.server], resolver=RESOLVER_NOGROUP)) or "all"


def _words(same: Sequence[ProbeResult], verbose: int) -> str:
    first = same[0]
    if first.state == "none":
        return "the inventory says that there are no logins"
    login = f"as {first.login}" if first.login and first.state == "open" else ""
    found = [first.said, login, _certificates(same), *(_more(first) if verbose else ())]
    return "; ".join(word for word in found if word) or "answers"


def _advice(same: Sequence[ProbeResult]) -> str | None:
    first = same[0]
    if first.state != "shut":
        return None
    if first.change:
        return f"change: {first.change}"
    differ = len({v.hint for v in same}) > 1
    return f"hint: {first.hint}{f' (for {first.server})' if differ else ''}" if first.hint else None


def _certificates(same: Sequence[ProbeResult]) -> str:
    """The one that ends first. Not every server need have shown its own in time."""
    ends = {v.certificate.until: v.certificate for v in same if v.certificate and v.certificate.until}
    if not ends:
        return ""
    until = min(ends)
    shown = ends[until]
    trust = {True: "trusted", False: "not trusted", None: "not checked"}[shown.trusted]
    by = f" (signed by {shown.issuer})" if shown.trusted is False and shown.issuer else ""
    return f"certificate {trust}{by}, until {until:%Y-%m-%d}"


def _more(visit: ProbeResult) -> list[str]:
    found = [f"at {visit.address}"] if visit.address else []
    if visit.resolves_to:
        found[-1] += f" ({', '.join(visit.resolves_to)})"
    if visit.speaks:
        found.append(f"what answers is {visit.speaks}")
    if visit.certificate and visit.certificate.names:
        found.append(f"certificate of {', '.join(visit.certificate.names)} by {visit.certificate.issuer}")
    return found
