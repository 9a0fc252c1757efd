"""The cluster and node settings that each major version no longer has.

Sources: "Migrating to 8.0" and the breaking changes of 9.0, and a comparison of `ClusterSettings` in 7.17.29, 8.19.21,
9.5.3, and OpenSearch 2.19.4 and 3.3.0. Other plugins' settings are not covered.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from bdops.server_settings.keys import any_of

_GATEWAY = tuple(f"gateway.{kind}_{of}nodes" for kind in ("expected", "recover_after") for of in ("", "master_"))
_LEGACY_ROLES = ("data", "ingest", "master", "ml", "remote_cluster_client", "transform", "voting_only")
_ALWAYS_ENABLED = ("enrich", "flattened", "ilm", "monitoring", "rollup", "slm", "sql", "transform", "vectors")
_PROFILE = ("receive_buffer_size", "reuse_address", "send_buffer_size", "tcp_keep_alive", "tcp_no_delay")

_REMOVED_IN: Mapping[int, tuple[str, ...]] = {
    3: (
        *_GATEWAY,
        "cluster.service.slow_master_task_logging_threshold",
        "compatibility.override_main_response_version",
        "wlm.query_group.*",
    ),
    8: (
        *_GATEWAY,
        *(f"node.{role}" for role in _LEGACY_ROLES),
        *(f"xpack.{feature}.enabled" for feature in _ALWAYS_ENABLED),
        # The class leaves out the replacements, such as `PROFILE.tcp.reuse_address`.
        *(f"transport.profiles.*[!p].{option}" for option in _PROFILE),
        "bootstrap.system_call_filter",
        "client.transport.*",
        "cluster.join.timeout",
        "cluster.remote.connect",
        "cluster.routing.allocation.*._tier",
        "cluster.routing.allocation.disk.include_relocations",
        "cluster.routing.allocation.shard_state.reroute.priority",
        "discovery.zen.*",
        "gateway.auto_import_dangling_indices",
        "http.content_type.required",
        "http.tcp_no_delay",
        "indices.breaker.accounting.*",
        "network.tcp.connect_timeout",
        "node.local_storage",
        "node.max_local_storage_nodes",
        "pidfile",
        "processors",
        "repositories.fs.compress",
        "search.remote.*",
        "thread_pool.listener.*",
        "transport.profiles.*.xpack.security.type",
        "transport.tcp.compress",
        "transport.tcp.connect_timeout",
        "transport.tcp.port",
        "transport.tcp_no_delay",
        "xpack.monitoring.exporters.*.auth.password",
        "xpack.security.authc.accept_default_password",
        "xpack.security.authz.store.roles.index.cache.*",
    ),
    9: (
        "client.type",
        "cluster.routing.allocation.disk.watermark.enable_for_single_data_node",
        "indices.write_ack_delay_*",
        "tracing.apm.*",
        "xpack.searchable.snapshot.allocate_on_rolling_restart",
    ),
}


def removed_settings(keys: Iterable[str], major: int) -> list[str]:
    """Return those of these keys that were removed in this major version."""
    return sorted(filter(any_of(_REMOVED_IN.get(major, ())), keys))
