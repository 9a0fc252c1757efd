"""The board of a Kafka cluster: the one member of a group of its own, as the Schema Registry elects its leader.

Whoever leads the group has the cluster in hand. A member that sends no heartbeat is put out of the group by Kafka,
and a group without members vanishes, so a killed bdops leaves nothing behind.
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
"""For the holder to join again when another has joined: it looks every 15 s."""
CALL_S, QUICK_CALL_S = 30.0, 8.0
NEEDS = f"READ on group {GROUP}"

_ELSEWHERE = {14, 15, 16}
"""COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR."""
_NO_MEMBER = {22, 25}
"""ILLEGAL_GENERATION, UNKNOWN_MEMBER_ID."""
_REBALANCE = 27
_MEMBER_ID_REQUIRED = 79
_NO_GROUP = 69
"""GROUP_ID_NOT_FOUND, of Kafka 4 (KIP-1043); earlier ones answer with a group that is dead."""


class GroupBoard:
    """core.board.Board. Not for several threads at once."""

    def __init__(self, brokers: Sequence[Instance]) -> None:
        self._brokers = {broker.name: broker for broker in brokers}
        self._failover = Failover()
        self._member = ""
        self._generation = -1
        self._patient = False

    def post(self, owner: LeaseOwner, *, must: bool) -> LeaseOwner | None:
        self._patient = must
        if self._member and self._still_leads():
            return None
        if not self._member:
            for member, other in self._members():
                if other.job != owner.job:
                    return other
                self._leave(member)  # the same job's, of a process that was killed
        return self._join(owner)

    def holder(self) -> LeaseOwner | None:
        return next((owner for _, owner in self._members()), None)

    def clear(self) -> None:
        if self._member:
            member, self._member = self._member, ""
            self._leave(member)

    def _still_leads(self) -> bool:
        """A heartbeat. False when the group wants its members to join again, or does not know this one any more."""
        answer = self._ask(
            lambda: HeartbeatRequest(group_id=GROUP, generation_id=self._generation, member_id=self._member)
        )
        if answer.error_code in _NO_MEMBER:
            self._member = ""
        elif answer.error_code != _REBALANCE:
            raise_for(answer.error_code, None, f"heartbeat to group {GROUP}", needs=NEEDS)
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

        answer = self._ask(request)
        if answer.error_code == _MEMBER_ID_REQUIRED:  # KIP-394
            self._member = answer.member_id
            answer = self._ask(request)
        if answer.error_code:
            self._member = ""
            raise_for(answer.error_code, None, f"join group {GROUP}", needs=NEEDS)
        self._member, self._generation = answer.member_id, answer.generation_id
        if answer.leader != self._member:
            # Two came at the same moment: the other one leads.
            self.clear()
            return self.holder() or LeaseOwner(job="another", command="not told", by="somebody else")
        assignment = SyncGroupRequest.SyncGroupRequestAssignment(member_id=self._member, assignment=b"")
        synced = self._ask(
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
        return None

    def _members(self) -> list[tuple[str, LeaseOwner]]:
        answer = self._ask(lambda: DescribeGroupsRequest(groups=[GROUP]), lambda a: a.groups[0].error_code)
        group = answer.groups[0]
        if group.error_code == _NO_GROUP:
            return []
        raise_for(group.error_code, None, f"describe group {GROUP}", needs=NEEDS)
        found = []
        for member in group.members:
            try:
                found.append((member.member_id, LeaseOwner.parse(bytes(member.member_metadata).decode())))
            except (ValueError, TypeError):  # it is joining right now, and not told yet
                found.append((member.member_id, LeaseOwner(job="another", command="not told", by=member.client_host)))
        return found

    def _leave(self, member: str) -> None:
        # Version 3 and later name several members.
        answer = self._ask(lambda: LeaveGroupRequest(group_id=GROUP, member_id=member), max_version=2, wait=True)
        if answer.error_code not in _NO_MEMBER:
            raise_for(answer.error_code, None, f"leave group {GROUP}", needs=NEEDS)

    def _ask(
        self,
        request: Callable[[], Any],
        code: Callable[[Any], int] = lambda answer: answer.error_code,
        max_version: int | None = None,
        *,
        wait: bool = False,
    ) -> Any:
        """The coordinator's answer: the brokers are asked until one of them is it.

        Once only, and without making Kafka's topic of the groups, where nothing depends on it. `wait`: until the group
        has a coordinator again, as a restart ends with elections.
        """
        deadline = time.monotonic() + (CALL_S if self._patient else QUICK_CALL_S)
        error: BdopsError | None = None
        while time.monotonic() < deadline:
            error, elsewhere = None, False
            for name in self._failover.order(self._brokers):
                # One that is switched off, or hangs, must leave time for the others.
                connect_by = (time.monotonic() + deadline) / 2 if len(self._brokers) > 1 else deadline
                try:
                    with (
                        self._failover.trying(name),
                        closing(connect_instance(self._brokers[name], connect_by)) as connection,
                    ):
                        answer = connection.call(request(), deadline=deadline, max_version=max_version)
                        if code(answer) not in _ELSEWHERE:
                            self._ask_first(name)
                            return answer
                        elsewhere = True
                        if self._patient:
                            _have_a_coordinator(connection, deadline)
                except Unreachable as e:
                    error = error or e
            if not elsewhere or not (wait or self._patient):
                break
            time.sleep(0.2)
        raise error or Unreachable(f"no broker is the coordinator of group {GROUP}", code="KAFKA_NO_COORDINATOR")

    def _ask_first(self, name: str) -> None:
        self._brokers = {name: self._brokers[name], **self._brokers}


def _have_a_coordinator(connection: Connection, deadline: float) -> None:
    """Kafka makes the topic of the groups when it is first asked for a coordinator."""
    connection.call(FindCoordinatorRequest(key=GROUP, key_type=0), deadline=deadline, max_version=3)
