"""Discovers a ZooKeeper ensemble from one of its servers."""

from __future__ import annotations

from bdops.components.zk.client.session import ensemble_config
from bdops.components.zk.collect.parse import conf_fields
from bdops.components.zk.state import Member
from bdops.core.model import Instance
from bdops.plugin.discovery import DiscoveredServer, Discovery, reachable_address


def discover(instance: Instance, timeout_s: float) -> Discovery:
    """Read the members from `/zookeeper/config`, which exists since ZooKeeper 3.5."""
    text, _ = ensemble_config(instance, timeout_s=timeout_s)
    members: tuple[Member, ...] = conf_fields(text).get("members", ())
    if not members:
        alone = DiscoveredServer(
            address=instance.host.address,
            roles=("participant",),
            settings={"client_port": instance.settings.client_port},
        )
        return Discovery(servers=[alone], notes=("ZooKeeper reports no other servers; add them if there are any",))
    return Discovery(servers=[discovered_server(m, instance) for m in members])


def discovered_server(member: Member, seed: Instance) -> DiscoveredServer:
    """Convert a member. One without a client port gets that of the `seed` server."""
    quorum = (member.address or "").split("|")[0]
    host, peer, election = quorum.rsplit(":", 2)
    own, _, port = (member.client or "").rpartition(":")
    if seed.settings.tls:
        port = ""  # The members list the plain-text port.
    return DiscoveredServer(
        # A server may list itself as 0.0.0.0.
        address=reachable_address((own.strip("[]"), host.strip("[]")), seed.host.address),
        roles=(member.role,),
        settings={
            "myid": member.id,
            "client_port": int(port or seed.settings.client_port),
            "peer_port": int(peer),
            "election_port": int(election),
        },
    )
