"""Requests that kafka-python lacks. Each class loads the JSON schema of the same name in this package."""

from __future__ import annotations

from kafka.protocol.api_message import ApiMessage


class UnregisterBrokerRequest(ApiMessage, load_json=__name__):  # type: ignore[call-arg]
    """Unregisters a broker that is permanently gone (KIP-500; API key 64)."""


class UnregisterBrokerResponse(ApiMessage, load_json=__name__):  # type: ignore[call-arg]
    """The response to UnregisterBrokerRequest."""


class ConsumerGroupDescribeRequest(ApiMessage, load_json=__name__):  # type: ignore[call-arg]
    """The members and assignments of groups that use the consumer protocol (KIP-848; API key 69)."""


class ConsumerGroupDescribeResponse(ApiMessage, load_json=__name__):  # type: ignore[call-arg]
    """The response to ConsumerGroupDescribeRequest."""


class ShareGroupDescribeRequest(ApiMessage, load_json=__name__):  # type: ignore[call-arg]
    """The members of share groups, with their subscriptions (KIP-932; API key 77)."""


class ShareGroupDescribeResponse(ApiMessage, load_json=__name__):  # type: ignore[call-arg]
    """The response to ShareGroupDescribeRequest."""


class StreamsGroupDescribeRequest(ApiMessage, load_json=__name__):  # type: ignore[call-arg]
    """The topologies and members of streams groups (KIP-1071; API key 89)."""


class StreamsGroupDescribeResponse(ApiMessage, load_json=__name__):  # type: ignore[call-arg]
    """The response to StreamsGroupDescribeRequest."""


class AddRaftVoterRequest(ApiMessage, load_json=__name__):  # type: ignore[call-arg]
    """Adds a voter to a dynamic quorum (KIP-853; API key 80)."""


class AddRaftVoterResponse(ApiMessage, load_json=__name__):  # type: ignore[call-arg]
    """The response to AddRaftVoterRequest."""


class RemoveRaftVoterRequest(ApiMessage, load_json=__name__):  # type: ignore[call-arg]
    """Removes a voter from a dynamic quorum (KIP-853; API key 81)."""


class RemoveRaftVoterResponse(ApiMessage, load_json=__name__):  # type: ignore[call-arg]
    """The response to RemoveRaftVoterRequest."""
