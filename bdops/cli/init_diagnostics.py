"""What `bdops inventory init` finds out by itself: why a first server does not let us in, and who is not reached."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bdops.core.units import plural

if TYPE_CHECKING:
    from bdops.core.model import Instance
    from bdops.inventory.discovered import SeedAddress
    from bdops.plugin.discovery import Discovery


LOOK_S = 10.0
"""Half of it may be spent on a session of ZooKeeper that does not come."""


def advice(named: SeedAddress, one: Instance, port_key: str, known: str | None) -> str | None:
    """What to write on the command line instead, by what listens at the server's port; else what is `known`."""
    from bdops.cli.endpoints import doors_of, signs
    from bdops.collect.probes import ProbeTarget, probe_all

    door = next(d for d in doors_of(one) if d.port_key == port_key)
    visit = probe_all([ProbeTarget(named.component, "", door)], signs(), timeout_s=LOOK_S, waiting_s=0)[0]
    if visit.said.startswith("this is"):
        return f"{visit.said}: name {door.system}"
    if visit.change:
        return f"by what listens there it would be {_words(visit.change, named, port_key)}"
    return known or (None if visit.listens else visit.hint)


def _words(change: str, named: SeedAddress, port_key: str) -> str:
    """A line of the inventory as a word of the command line. Pure."""
    key, _, value = change.partition(": ")
    if " " in value and not value.startswith("{"):
        return change  # it has more to say than a value
    if key in (port_key, "address"):
        place = f"{named.host}:{value}" if key == port_key else f"{value}{f':{named.port}' if named.port else ''}"
        return f"--{named.component} {'https://' if named.tls else ''}{place}"
    quote = "'" if value.startswith("{") else ""
    return f"--setting {quote}{named.component}.{key}={value}{quote}"


def from_here(named: SeedAddress, found: Discovery, port_key: str) -> Discovery:
    """With a note of the servers that are not reached at the address that they tell, as behind NAT or in containers.

    One that is alone is at the address at which it was asked.
    """
    from bdops.collect.probes import unreachable_ports

    lost = unreachable_ports({(s.address, s.settings[port_key]) for s in found.servers if port_key in s.settings})
    if not lost:
        return found
    if len(found.servers) == 1:
        (one,) = found.servers
        port = {port_key: named.port} if named.port else {}
        return replace(found, servers=[replace(one, address=named.host, settings={**one.settings, **port})])
    first = ":".join(map(str, lost[0]))
    note = (
        f"{len(lost)} of {plural(len(found.servers), 'server')} of {named.component} cannot be reached from here at "
        f"the address that they tell ({first}): write the ones by which they can, or run bdops in their network"
    )
    return replace(found, notes=(*found.notes, note))
