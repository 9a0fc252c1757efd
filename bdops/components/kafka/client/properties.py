"""A client's properties, as they work with Kafka's own tools, in the inventory's words.

Passwords stay in the file: what is made of it has references to them. What bdops cannot do is an error.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import fields
from pathlib import Path
from typing import Any, get_args, get_type_hints

from bdops.components.kafka.settings import Sasl, Security
from bdops.core.model import Kerberos, PropertyRef
from bdops.errors import ConfigError
from bdops.transport.java_properties import login_modules, parse_properties
from bdops.user_files.reading import MAX_TEXT_BYTES, read_file

LOGIN = "sasl.jaas.config"
_TOKEN_CLIENT = "sasl.oauthbearer.client.credentials.client."
"""Since Kafka 4.1 beside the login's options."""
USED = {
    "security.protocol", "sasl.mechanism", LOGIN, "sasl.kerberos.service.name", "sasl.oauthbearer.token.endpoint.url",
    "sasl.oauthbearer.scope", f"{_TOKEN_CLIENT}id", f"{_TOKEN_CLIENT}secret", "ssl.endpoint.identification.algorithm",
    "ssl.truststore.location", "ssl.truststore.password", "ssl.truststore.certificates", "ssl.keystore.location",
    "ssl.keystore.password", "ssl.keystore.key", "ssl.keystore.certificate.chain", "ssl.key.password",
}  # fmt: skip
WITHOUT_EFFECT = (
    "ssl.truststore.type", "ssl.keystore.type", "ssl.protocol", "ssl.provider", "ssl.enabled.protocols",
    "ssl.cipher.suites", "ssl.secure.random.implementation", "ssl.trustmanager.algorithm", "ssl.keymanager.algorithm",
    "sasl.kerberos.kinit.cmd", "sasl.kerberos.min.time.before.relogin", "sasl.kerberos.ticket.renew.",
    "sasl.login.refresh.", "sasl.login.retry.", "sasl.login.connect.timeout.ms",
    "sasl.login.read.timeout.ms", "security.providers",
    "sasl.oauthbearer.jwks.", "sasl.oauthbearer.expected.", "sasl.oauthbearer.clock.skew.seconds",
    "sasl.oauthbearer.scope.claim.name", "sasl.oauthbearer.sub.claim.name", "sasl.oauthbearer.header.urlencode",
    "ssl.client.auth", "ssl.principal.mapping.rules", "sasl.enabled.mechanisms",
    "sasl.mechanism.inter.broker.protocol", "security.inter.broker.protocol",
)  # fmt: skip
"""These change neither who logs in nor whom a client trusts: patience, how Java does it, and what brokers alone heed.
A dot ends a beginning."""
_HANDLERS = (
    "OAuthBearerLoginCallbackHandler", "IAMClientCallbackHandler", "JaasClientOauthLoginCallbackHandler",
)  # fmt: skip
"""Classes that do what bdops does by itself for OAUTHBEARER and AWS_MSK_IAM."""
_HANDLER_KEYS = ("sasl.login.callback.handler.class", "sasl.client.callback.handler.class")
_EXTENSION = "extension_"
"""So begin the names of what brokers want to hear beside a token (KIP-342)."""
_IDLE_OPTIONS = {
    "debug", "storeKey", "renewTGT", "doNotPrompt", "isInitiator", "refreshKrb5Config", "serviceName", "useKeyTab",
    "useTicketCache", "awsDebugCreds", "ssl.truststore.type",
}  # fmt: skip


def security_of(security: Security) -> Security:
    """How a listener is secured, read from the properties where the inventory names them. Raises ConfigError."""
    if security.client_properties is None:
        return security
    path = Path(security.client_properties).expanduser()
    content = read_file(path, "the client's properties", MAX_TEXT_BYTES)
    return _Properties(str(path), parse_properties(content, str(path))).security()


def shown(security: Security) -> Mapping[str, Any]:
    """For people: the file, and what it says or why that is not known. Of secrets it has references alone."""
    try:
        found = security_of(security)
    except ConfigError as e:
        return {"client_properties": security.client_properties, "not_known": e.message}
    said = {f.name: getattr(found, f.name) for f in fields(found)}
    return {**said, "client_properties": security.client_properties}


class _Properties:
    def __init__(self, file: str, values: Mapping[str, str]) -> None:
        self._file = file
        self._values = {key: value.strip() for key, value in values.items() if value.strip()}
        self._nameless = not values.get("ssl.endpoint.identification.algorithm", "https").strip()

    def security(self) -> Security:
        for key, value in self._values.items():
            self._require_known(key, value)
        protocol = self._one_of(Security, "protocol", "security.protocol", "PLAINTEXT")
        tls = self._tls() if protocol.endswith("SSL") else {}
        sasl = self._sasl() if protocol.startswith("SASL") else Sasl()
        return Security(protocol=protocol, sasl=sasl, **tls)

    def _require_known(self, key: str, value: str) -> None:
        if key == "config.providers":
            raise self._cannot("take values from a config provider", "write the values themselves into the file")
        if not key.startswith(("ssl.", "sasl.", "security.")) or key in USED:
            return
        if key in _HANDLER_KEYS and value.endswith(_HANDLERS):
            return
        if not any(key == each or (each.endswith(".") and key.startswith(each)) for each in WITHOUT_EFFECT):
            raise self._cannot(f"follow {key}")

    def _tls(self) -> dict[str, Any]:
        get = self._values.get
        for key in ("ssl.truststore.certificates", "ssl.keystore.certificate.chain"):
            if "PRIVATE KEY-----" in get(key, ""):
                raise self._cannot(f"show {key}: it has a private key", "leave the certificates alone in it")
        return {
            "ca": get("ssl.truststore.certificates") or get("ssl.truststore.location"),
            "ca_password": self._secret("ssl.truststore.password"),
            "cert": get("ssl.keystore.certificate.chain") or get("ssl.keystore.location"),
            "key": self._secret("ssl.keystore.key"),
            "key_password": self._secret("ssl.key.password") or self._secret("ssl.keystore.password"),
            "verify_name": not self._nameless,
        }

    def _sasl(self) -> Sasl:
        mechanism = self._one_of(Sasl, "mechanism", "sasl.mechanism", "GSSAPI")
        if LOGIN not in self._values:
            raise ConfigError(
                f"there is no {LOGIN}",
                where=self._file,
                hint="write the section KafkaClient of the file in java.security.auth.login.config there",
            )
        modules = login_modules(self._values[LOGIN], f"{LOGIN} of {self._file}")
        if len(modules) != 1:
            raise ConfigError(f"{LOGIN} has {len(modules)} logins, and a client takes one", where=self._file)
        ((module, options),) = modules
        make = {
            "PlainLoginModule": self._by_password, "ScramLoginModule": self._by_password,
            "Krb5LoginModule": self._by_kerberos, "OAuthBearerLoginModule": self._by_token,
            "IAMLoginModule": lambda _: ({}, set()),
        }.get(module.rpartition(".")[2])  # fmt: skip
        if make is None:
            raise self._cannot(f"log in as {module} does")
        told, used = make(options)
        if beside := {name: value for name, value in options.items() if name.startswith(_EXTENSION)}:
            told["extensions"] = tuple(f"{name.removeprefix(_EXTENSION)}={value}" for name, value in beside.items())
            used |= beside.keys()
        if strange := sorted(options.keys() - used - _IDLE_OPTIONS):
            raise self._cannot(f"follow the option {strange[0]} of {LOGIN}")
        return Sasl(mechanism=mechanism, **told)

    def _by_password(self, options: Mapping[str, str]) -> tuple[dict[str, Any], set[str]]:
        return {
            "user": options.get("username", ""),
            "password": self._option(options, "password"),
        }, {"username", "password"}

    def _by_kerberos(self, options: Mapping[str, str]) -> tuple[dict[str, Any], set[str]]:
        by_keytab = options.get("useKeyTab", "").lower() == "true"
        if by_keytab and "keyTab" not in options:
            raise self._cannot("find the keytab", f"name it in {LOGIN}: keyTab=...")
        who = Kerberos(principal=options.get("principal"), keytab=options["keyTab"] if by_keytab else None)
        service = self._values.get("sasl.kerberos.service.name") or options.get("serviceName") or "kafka"
        return {"kerberos": who, "kerberos_service": service}, {"principal", "keyTab"}

    def _by_token(self, options: Mapping[str, str]) -> tuple[dict[str, Any], set[str]]:
        get = self._values.get
        if any(name.startswith("oauth.") for name in options):
            return self._by_token_of_strimzi(options)
        return {
            "user": options.get("clientId") or get(f"{_TOKEN_CLIENT}id", ""),
            "password": self._option(options, "clientSecret") or self._secret(f"{_TOKEN_CLIENT}secret"),
            "scope": options.get("scope") or get("sasl.oauthbearer.scope"),
            "token_url": get("sasl.oauthbearer.token.endpoint.url"),
            "token_ca": options.get("ssl.truststore.location"),
            "token_ca_password": self._option(options, "ssl.truststore.password"),
        }, {"clientId", "clientSecret", "scope", "ssl.truststore.location", "ssl.truststore.password"}

    def _by_token_of_strimzi(self, options: Mapping[str, str]) -> tuple[dict[str, Any], set[str]]:
        """The names of Strimzi's own login handler, for the same."""
        used = {
            "oauth.client.id", "oauth.client.secret", "oauth.token.endpoint.uri", "oauth.scope",
            "oauth.ssl.truststore.location", "oauth.ssl.truststore.password", "oauth.ssl.truststore.type",
        }  # fmt: skip
        return {
            "user": options.get("oauth.client.id", ""),
            "password": self._option(options, "oauth.client.secret"),
            "scope": options.get("oauth.scope"),
            "token_url": options.get("oauth.token.endpoint.uri"),
            "token_ca": options.get("oauth.ssl.truststore.location"),
            "token_ca_password": self._option(options, "oauth.ssl.truststore.password"),
        }, used

    def _option(self, options: Mapping[str, str], name: str) -> PropertyRef | None:
        return PropertyRef(file=self._file, key=LOGIN, option=name) if options.get(name) else None

    def _secret(self, key: str) -> PropertyRef | None:
        return PropertyRef(file=self._file, key=key) if key in self._values else None

    def _one_of(self, kind: type, field: str, key: str, default: str) -> Any:
        """The value of a property that the inventory's field of a class must know."""
        value = self._values.get(key, default).upper()
        if value not in get_args(get_type_hints(kind)[field]):
            raise self._cannot(f"do {key}={value}")
        return value

    def _cannot(self, what: str, hint: str | None = None) -> ConfigError:
        hint = hint or "take it out of a copy of the file, or say the login in the inventory: docs/kafka.md"
        return ConfigError(f"bdops cannot {what}", where=self._file, hint=hint)
