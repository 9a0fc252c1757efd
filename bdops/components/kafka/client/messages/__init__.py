"""Requests that the client library lacks, of its own protocol classes: a name, and a schema beside this."""

from __future__ import annotations

from kafka.protocol.api_message import ApiMessage


class UnregisterBrokerRequest(ApiMessage, load_json=__name__):  # type: ignore[call-arg]
    """Forget a broker that is down for good (KIP-500; API key 64)."""


class UnregisterBrokerResponse(ApiMessage, load_json=__name__):  # type: ignore[call-arg]
    """Its answer."""


class ConsumerGroupDescribeRequest(ApiMessage, load_json=__name__):  # type: ignore[call-arg]
    """The members of groups of the newer protocol, and what they consume (KIP-848; API key 69)."""


class ConsumerGroupDescribeResponse(ApiMessage, load_json=__name__):  # type: ignore[call-arg]
    """Its answer."""


class ShareGroupDescribeRequest(ApiMessage, load_json=__name__):  # type: ignore[call-arg]
    """The members of share groups, with their subscriptions (KIP-932; API key 77)."""


class ShareGroupDescribeResponse(ApiMessage, load_json=__name__):  # type: ignore[call-arg]
    """The response to ShareGroupDescribeRequest."""


class StreamsGroupDescribeRequest(ApiMessage, load_json=__name__):  # type: ignore[call-arg]
    """The topologies and members of streams groups (KIP-1071; API key 89)."""


class StreamsGroupDescribeResponse(ApiMessage, load_json=__name__):  # type: ignore[call-arg]
    """The response to StreamsGroupDescribeRequest."""
