"""A ZooKeeper ensemble as one of its servers tells of it."""

from __future__ import annotations

from bdops.components.zk.client.session import ensemble_config
from bdops.components.zk.collect.parse import conf_fields
from bdops.components.zk.state import Member
from bdops.core.model import Instance
from bdops.plugin.discovery import DiscoveredServer, Discovery, reachable_address


def discover(instance: Instance, timeout_s: float) -> Discovery:
    """The members, by the znode that every client may read (from ZooKeeper 3.5 on). Raises what the session does."""
    text, _ = ensemble_config(instance, timeout_s=timeout_s)
    members: tuple[Member, ...] = conf_fields(text).get("members", ())
    if not members:
        alone = DiscoveredServer(
            address=instance.host.address,
            roles=("participant",),
            settings={"client_port": instance.settings.client_port},
        )
        return Discovery(servers=[alone], notes=("ZooKeeper tells of no other server: add them if there are any",))
    return Discovery(servers=[found(m, instance) for m in members])


def found(member: Member, asked: Instance) -> DiscoveredServer:
    """One member. The server that was `asked` has the client port of those that do not tell theirs. Pure."""
    quorum = (member.address or "").split("|")[0]
    host, peer, election = quorum.rsplit(":", 2)
    own, _, port = (member.client or "").rpartition(":")
    if asked.settings.tls:
        port = ""  # they tell the port without TLS
    return DiscoveredServer(
        # A server may have itself as 0.0.0.0 among the members.
        address=reachable_address((own.strip("[]"), host.strip("[]")), asked.host.address),
        roles=(member.role,),
        settings={
            "myid": member.id,
            "client_port": int(port or asked.settings.client_port),
            "peer_port": int(peer),
            "election_port": int(election),
        },
    )
