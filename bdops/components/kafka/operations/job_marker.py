"""The job marker of a Kafka cluster: the single member of a dedicated group, as in the Schema Registry's election.

The group's leader holds the lease. Kafka removes a member that stops sending heartbeats and deletes an empty group, so
a killed bdops leaves nothing behind.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Sequence
from contextlib import closing
from typing import Any

from kafka.protocol.admin.groups import DescribeGroupsRequest
from kafka.protocol.consumer.group import HeartbeatRequest, JoinGroupRequest, LeaveGroupRequest, SyncGroupRequest
from kafka.protocol.metadata import FindCoordinatorRequest

from bdops.components.kafka.client.connection import Connection, raise_for
from bdops.components.kafka.collect.collector import connect_instance
from bdops.core.model import Instance
from bdops.errors import BdopsError, Unreachable
from bdops.plugin.job_marker import LeaseOwner
from bdops.transport.failover import Failover

GROUP = "bdops-lease"
PROTOCOL = "bdops"
SESSION_MS = 45_000
REBALANCE_MS = 20_000
"""The time for the holder to rejoin after another member joins. It sends a heartbeat every 15 s."""
CALL_S, QUICK_CALL_S = 30.0, 8.0
NEEDS = f"READ on group {GROUP}"

_NOT_COORDINATOR = {14, 15, 16}
"""COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR."""
_NO_MEMBER = {22, 25}
"""ILLEGAL_GENERATION, UNKNOWN_MEMBER_ID."""
_REBALANCE = 27
_MEMBER_ID_REQUIRED = 79
_NO_GROUP = 69
"""GROUP_ID_NOT_FOUND, since Kafka 4 (KIP-1043). Earlier versions return a dead group."""


class GroupJobMarker:
    """A JobMarker that uses group membership. It is not thread-safe."""

    def __init__(self, brokers: Sequence[Instance]) -> None:
        self._brokers = {broker.name: broker for broker in brokers}
        self._failover = Failover()
        self._member = ""
        self._generation = -1
        self._posted: LeaseOwner | None = None
        self._is_required = False

    def post(self, owner: LeaseOwner, *, must: bool) -> LeaseOwner | None:
        self._is_required = must
        # A member can change its metadata only by joining again.
        if self._member and self._still_leads() and owner == self._posted:
            return None
        if not self._member:
            for member, other in self._members():
                if other.job != owner.job:
                    return other
                self._leave(member)  # left by a killed process of the same job
        return self._join(owner)

    def holder(self) -> LeaseOwner | None:
        return next((owner for _, owner in self._members()), None)

    def clear(self) -> None:
        if self._member:
            member, self._member = self._member, ""
            self._leave(member)

    def _still_leads(self) -> bool:
        """Send a heartbeat. Return False if the group is rebalancing or has dropped this member."""
        response = self._call_coordinator(
            lambda: HeartbeatRequest(group_id=GROUP, generation_id=self._generation, member_id=self._member)
        )
        if response.error_code in _NO_MEMBER:
            self._member = ""
        elif response.error_code != _REBALANCE:
            raise_for(response.error_code, None, f"heartbeat to group {GROUP}", needs=NEEDS)
            return True
        return False

    def _join(self, owner: LeaseOwner) -> LeaseOwner | None:
        protocol = JoinGroupRequest.JoinGroupRequestProtocol(name=PROTOCOL, metadata=owner.dumped().encode())

        def request() -> Any:
            return JoinGroupRequest(
                group_id=GROUP,
                session_timeout_ms=SESSION_MS,
                rebalance_timeout_ms=REBALANCE_MS,
                member_id=self._member,
                protocol_type=PROTOCOL,
                protocols=[protocol],
            )

        response = self._call_coordinator(request)
        if response.error_code == _MEMBER_ID_REQUIRED:  # KIP-394
            self._member = response.member_id
            response = self._call_coordinator(request)
        if response.error_code:
            self._member = ""
            raise_for(response.error_code, None, f"join group {GROUP}", needs=NEEDS)
        self._member, self._generation = response.member_id, response.generation_id
        if response.leader != self._member:
            # Two joined at the same time, and the other one leads.
            self.clear()
            return self.holder() or LeaseOwner(job="another", command="unknown", by="unknown")
        assignment = SyncGroupRequest.SyncGroupRequestAssignment(member_id=self._member, assignment=b"")
        synced = self._call_coordinator(
            lambda: SyncGroupRequest(
                group_id=GROUP,
                generation_id=self._generation,
                member_id=self._member,
                protocol_type=PROTOCOL,
                protocol_name=PROTOCOL,
                assignments=[assignment],
            )
        )
        raise_for(synced.error_code, None, f"lead group {GROUP}", needs=NEEDS)
        self._posted = owner
        return None

    def _members(self) -> list[tuple[str, LeaseOwner]]:
        response = self._call_coordinator(
            lambda: DescribeGroupsRequest(groups=[GROUP]), lambda a: a.groups[0].error_code
        )
        group = response.groups[0]
        if group.error_code == _NO_GROUP:
            return []
        raise_for(group.error_code, None, f"describe group {GROUP}", needs=NEEDS)
        members = []
        for member in group.members:
            try:
                members.append((member.member_id, LeaseOwner.parse(bytes(member.member_metadata).decode())))
            except (ValueError, TypeError):  # the member is still joining
                members.append((member.member_id, LeaseOwner(job="another", command="unknown", by=member.client_host)))
        return members

    def _leave(self, member: str) -> None:
        # Version 3 and later take a list of members.
        response = self._call_coordinator(
            lambda: LeaveGroupRequest(group_id=GROUP, member_id=member), max_version=2, wait=True
        )
        if response.error_code not in _NO_MEMBER:
            raise_for(response.error_code, None, f"leave group {GROUP}", needs=NEEDS)

    def _call_coordinator(
        self,
        request: Callable[[], Any],
        code: Callable[[Any], int] = lambda response: response.error_code,
        max_version: int | None = None,
        *,
        wait: bool = False,
    ) -> Any:
        """Send a request to each broker until the coordinator responds.

        Unless the marker is required, this makes one pass and does not create __consumer_offsets. `wait` retries until
        the group has a coordinator again, because a restart ends with elections.
        """
        deadline = time.monotonic() + (CALL_S if self._is_required else QUICK_CALL_S)
        error: BdopsError | None = None
        while time.monotonic() < deadline:
            error, elsewhere = None, False
            for name in self._failover.order(self._brokers):
                # A dead or hung broker must leave time for the others.
                connect_by = (time.monotonic() + deadline) / 2 if len(self._brokers) > 1 else deadline
                try:
                    with (
                        self._failover.trying(name),
                        closing(connect_instance(self._brokers[name], connect_by)) as connection,
                    ):
                        response = connection.call(request(), deadline=deadline, max_version=max_version)
                        if code(response) not in _NOT_COORDINATOR:
                            self._prefer(name)
                            return response
                        elsewhere = True
                        if self._is_required:
                            _request_coordinator(connection, deadline)
                except Unreachable as e:
                    error = error or e
            if not elsewhere or not (wait or self._is_required):
                break
            time.sleep(0.2)
        raise error or Unreachable(f"no broker is the coordinator of group {GROUP}", code="KAFKA_NO_COORDINATOR")

    def _prefer(self, name: str) -> None:
        self._brokers = {name: self._brokers[name], **self._brokers}


def _request_coordinator(connection: Connection, deadline: float) -> None:
    """Request a coordinator, which makes Kafka create __consumer_offsets."""
    connection.call(FindCoordinatorRequest(key=GROUP, key_type=0), deadline=deadline, max_version=3)
