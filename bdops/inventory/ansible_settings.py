"""Imports racks, server IDs and TLS from the variables of common Ansible roles, such as Confluent's and Elastic's."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Mapping
from typing import Any

from bdops.inventory.ansible_connection import is_true

_NESTED = ("kafka_controller_custom_properties", "kafka_broker_custom_properties", "es_config")
"""Mappings whose keys are the server's own settings."""

_RACK = (
    "rack",
    "broker_rack",
    "kafka_broker_rack",
    "kafka_rack",
    "broker.rack",
    "node.attr.rack",
    "rack_id",
    "rack_name",
)
_IDS = {
    "kafka": ("node_id", ("broker_id", "kafka_broker_id", "kafka_node_id", "broker.id", "node.id", "node_id")),
    "zk": ("myid", ("zookeeper_id", "zookeeper_myid", "zk_id", "zk_myid", "myid")),
}  # fmt: skip
_TLS = {
    "kafka": ("kafka_ssl_enabled", "ssl_enabled"),
    "zk": ("zookeeper_ssl_enabled", "zk_ssl_enabled", "ssl_enabled"),
    "es": ("es_enable_http_ssl", "xpack.security.http.ssl.enabled", "ssl_enabled"),
}
_PORTS = {
    "kafka": ("port", ("kafka_port", "kafka_broker_port")),
    "zk": ("client_port", ("zookeeper_client_port", "zk_client_port")),
    "es": ("port", ("es_http_port", "es_api_port", "http.port")),
}
_MECHANISMS = {
    "plain": "PLAIN", "scram": "SCRAM-SHA-512", "scram256": "SCRAM-SHA-256", "kerberos": "GSSAPI",
    "oauth": "OAUTHBEARER",
}  # fmt: skip
_RELEVANT = re.compile(
    r"(?:^|_)(?:ssl|tls|sasl|kerberos|listeners?|rack|myid|(?:broker|node|server|zookeeper|zk)_id)(?:_|$)"
)


class HostVariables:
    """The variables of one host. It remembers which of them were imported, to name the others."""

    def __init__(self, variables: Mapping[str, Any], note: Callable[[str], None]) -> None:
        self._note = note
        self._unused = {key for key in variables if _RELEVANT.search(key)}
        self._values = dict(variables)
        for key in _NESTED:
            if isinstance(nested := variables.get(key), Mapping):
                self._values |= nested

    def rack(self) -> str | None:
        """Return the host's rack."""
        rack = self._first(_RACK)
        return None if rack is None else str(rack)

    def settings(self, component: str) -> dict[str, Any]:
        """Return the settings of the host's server of this component."""
        extra: dict[str, Any] = {}
        for table in (_IDS, _PORTS):
            field, names = table.get(component, ("", ()))
            if (number := self._first(names, r"\d{1,10}")) is not None:
                extra[field] = int(number)
        has_tls = is_true(self._first(_TLS.get(component, ())))
        if has_tls:
            self._note(f"{component} uses TLS; set its CA and port, which are not imported")
        if component == "kafka":
            return extra | self._kafka_security(has_tls=has_tls)
        return extra | ({"tls": {}} if has_tls else {})

    def note_unused(self) -> None:
        """Name the variables that concern racks, IDs or security and were not imported."""
        for key in sorted(self._unused):
            self._note(f"{key} is not imported as a setting")

    def _kafka_security(self, *, has_tls: bool) -> dict[str, Any]:
        mechanism = _MECHANISMS.get(self._first(("sasl_protocol",), "|".join((*_MECHANISMS, "none"))))
        if not mechanism:
            return {"security": {"protocol": "SSL"}} if has_tls else {}
        self._note("kafka uses SASL; add the credentials under security.sasl")
        return {"security": {"protocol": "SASL_SSL" if has_tls else "SASL_PLAINTEXT", "sasl": {"mechanism": mechanism}}}

    def _first(self, names: Collection[str], pattern: str = r"[^{}]+") -> Any:
        """Return the value of the first of these variables. A template is not evaluated, so it gives None."""
        for name in names:
            if (value := self._values.get(name)) is not None:
                if isinstance(value, str | int | float) and re.fullmatch(pattern, str(value)):
                    self._unused.discard(name)
                    return value
                self._unused.add(name)
                break
        return None
