"""Requests for a KRaft cluster's feature levels (KIP-584, KIP-1022), and for the servers that must support them.

Every `deadline` is a time.monotonic() value. All functions raise Unreachable, NotAuthorised or OperationFailed.
"""

from __future__ import annotations

import time
from collections.abc import Mapping

from kafka.protocol.admin import DescribeClusterRequest, UpdateFeaturesRequest

from bdops.components.kafka.client.alter import ALTER_CLUSTER
from bdops.components.kafka.client.connection import Connection, raise_for

_CONTROLLERS = 2
"""The endpoint type of DescribeCluster."""


def raise_features(connection: Connection, levels: Mapping[str, int], deadline: float, *, validate_only: bool) -> None:
    """Raise the finalized levels. Since Kafka 4.0 either all of them change, or none."""
    request = UpdateFeaturesRequest(
        timeout_ms=max(1, int((deadline - time.monotonic()) * 1000)),
        feature_updates=[
            UpdateFeaturesRequest.FeatureUpdateKey(feature=name, max_version_level=level)
            for name, level in levels.items()
        ],
        validate_only=validate_only,
    )
    response = connection.call(request, deadline=deadline, min_version=1)
    raise_for(response.error_code, response.error_message, "update features", needs=ALTER_CLUSTER)
    for result in response.results or ():
        raise_for(result.error_code, result.error_message, f"update {result.feature}", needs=ALTER_CLUSTER)


def registered_controllers(connection: Connection, deadline: float) -> frozenset[int]:
    """Return the IDs of the registered controllers, from a controller's own listener (KIP-919)."""
    response = connection.call(DescribeClusterRequest(endpoint_type=_CONTROLLERS), deadline=deadline, min_version=1)
    raise_for(response.error_code, response.error_message, "describe controllers", needs=ALTER_CLUSTER)
    return frozenset(controller.broker_id for controller in response.brokers)
