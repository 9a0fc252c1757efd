"""Requests that read and change the voters of a dynamic KRaft quorum (KIP-853). Brokers forward them to its leader.

Every `deadline` is a time.monotonic() value. All functions raise Unreachable, NotAuthorised or OperationFailed.
"""

from __future__ import annotations

import base64
import time
import uuid
from collections.abc import Sequence

from bdops.components.kafka.client.alter import ALTER_CLUSTER
from bdops.components.kafka.client.connection import Connection, raise_for
from bdops.components.kafka.client.messages import AddRaftVoterRequest, RemoveRaftVoterRequest
from bdops.components.kafka.client.queries import fetch_quorum, parse_voter
from bdops.components.kafka.facts.voters import Listener, Replica, ReplicaKey, VoterSet
from bdops.errors import Unreachable


def describe_voters(connection: Connection, deadline: float) -> VoterSet:
    """Return the voters and observers with their directory IDs. Raises Unreachable while there is no leader."""
    response = fetch_quorum(connection, deadline)
    quorum = response.topics[0].partitions[0] if response else None
    if response is None or quorum is None or quorum.leader_id < 0:
        raise Unreachable("the metadata quorum has no leader", hint="bdops docs KAFKA_QUORUM")
    everyone = [*quorum.current_voters, *quorum.observers]
    # A leader that has removed itself is an observer until it resigns.
    leader = max((r for r in everyone if r.replica_id == quorum.leader_id), key=lambda r: r.last_caught_up_timestamp)
    replicas = [
        Replica(
            key=ReplicaKey(r.replica_id, _encode(r.replica_directory_id)),
            lag_ms=parse_voter(r, leader).lag_ms,
            fetched_at_ms=max(r.last_fetch_timestamp, r.last_caught_up_timestamp),
        )
        for r in everyone
    ]
    count = len(quorum.current_voters)
    return VoterSet(
        leader_id=quorum.leader_id,
        voters=tuple(replicas[:count]),
        observers=tuple(replicas[count:]),
        listeners={
            node.node_id: tuple(Listener(x.name, x.host, x.port) for x in node.listeners)
            for node in response.nodes or ()
        },
    )


def add_voter(
    connection: Connection, cluster_id: str, key: ReplicaKey, listeners: Sequence[Listener], deadline: float
) -> None:
    """Make an observer a voter. The leader responds once a majority of the new voters has the change."""
    request = AddRaftVoterRequest(
        cluster_id=cluster_id,
        # The leader must give up before the connection does.
        timeout_ms=max(1, int((deadline - time.monotonic()) * 500)),
        voter_id=key.id,
        voter_directory_id=_decode(key.directory),
        listeners=[AddRaftVoterRequest.Listener(name=x.name, host=x.host, port=x.port) for x in listeners],
    )
    response = connection.call(request, deadline=deadline)
    raise_for(response.error_code, response.error_message, f"add voter {key.id}", needs=ALTER_CLUSTER)


def remove_voter(connection: Connection, cluster_id: str, key: ReplicaKey, deadline: float) -> None:
    """Remove a voter. A leader that removes itself then resigns."""
    request = RemoveRaftVoterRequest(cluster_id=cluster_id, voter_id=key.id, voter_directory_id=_decode(key.directory))
    response = connection.call(request, deadline=deadline)
    raise_for(response.error_code, response.error_message, f"remove voter {key.id}", needs=ALTER_CLUSTER)


def _encode(directory: uuid.UUID | None) -> str:
    return base64.urlsafe_b64encode(directory.bytes).decode().rstrip("=") if directory and directory.int else ""


def _decode(directory: str) -> uuid.UUID:
    return uuid.UUID(bytes=base64.urlsafe_b64decode(directory + "=="))
