"""Diagnoses for `bdops inventory init`: a rejected first connection, and unreachable servers."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bdops.core.units import plural

if TYPE_CHECKING:
    from bdops.core.model import Instance
    from bdops.inventory.discovered import SeedAddress
    from bdops.plugin.discovery import Discovery


PROBE_TIMEOUT_S = 10.0
"""The probe timeout. Waiting for a ZooKeeper session may take half of it."""


def connection_hint(seed: SeedAddress, instance: Instance, port_key: str, known: str | None) -> str | None:
    """Suggest a corrected command line from what listens on the server's port, or else return the `known` hint."""
    from bdops.cli.endpoints import all_signatures, instance_endpoints
    from bdops.collect.probes import ProbeTarget, probe_all

    endpoint = next(d for d in instance_endpoints(instance) if d.port_key == port_key)
    result = probe_all(
        [ProbeTarget(seed.component, "", endpoint)], all_signatures(), timeout_s=PROBE_TIMEOUT_S, waiting_s=0
    )[0]
    if result.other_service:
        return f"{result.said}: name {endpoint.system}"
    if result.change:
        return f"Judging by what listens on that port, use {_as_option(result.change, seed, port_key)}"
    return known or (None if result.listens else result.hint)


def _as_option(change: str, named: SeedAddress, port_key: str) -> str:
    """Convert an inventory line to the equivalent command-line option."""
    key, _, value = change.partition(": ")
    if " " in value and not value.startswith("{"):
        return change  # This is a sentence, not a value.
    if key in (port_key, "address"):
        place = f"{named.host}:{value}" if key == port_key else f"{value}{f':{named.port}' if named.port else ''}"
        return f"--{named.component} {'https://' if named.tls else ''}{place}"
    quote = "'" if value.startswith("{") else ""
    return f"--setting {quote}{named.component}.{key}={value}{quote}"


def check_reachability(seed: SeedAddress, discovery: Discovery, port_key: str) -> Discovery:
    """Add a note about servers whose advertised address is unreachable, as behind NAT or in containers.

    A single server instead gets the address that it was reached at.
    """
    from bdops.collect.probes import unreachable_ports

    unreachable = unreachable_ports(
        {(s.address, s.settings[port_key]) for s in discovery.servers if port_key in s.settings}
    )
    if not unreachable:
        return discovery
    if len(discovery.servers) == 1:
        (server,) = discovery.servers
        port = {port_key: seed.port} if seed.port else {}
        return replace(discovery, servers=[replace(server, address=seed.host, settings={**server.settings, **port})])
    first = ":".join(map(str, unreachable[0]))
    note = (
        f"{len(unreachable)} of {plural(len(discovery.servers), 'server')} of {seed.component} cannot be "
        f"reached from here at"
        f" their advertised address ({first}). Enter reachable addresses, or run bdops in their network"
    )
    return replace(discovery, notes=(*discovery.notes, note))
