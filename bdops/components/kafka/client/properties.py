"""Convert a Kafka client properties file to the inventory's security settings.

Passwords stay in the file, and the result only refers to them. An unsupported setting is an error.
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
"""Since Kafka 4.1, an alternative to the login module's options."""
USED = {
    "security.protocol", "sasl.mechanism", LOGIN, "sasl.kerberos.service.name", "sasl.oauthbearer.token.endpoint.url",
    "sasl.oauthbearer.scope", f"{_TOKEN_CLIENT}id", f"{_TOKEN_CLIENT}secret", "ssl.endpoint.identification.algorithm",
    "ssl.truststore.location", "ssl.truststore.password", "ssl.truststore.certificates", "ssl.keystore.location",
    "ssl.keystore.password", "ssl.keystore.key", "ssl.keystore.certificate.chain", "ssl.key.password",
}  # fmt: skip
IGNORED = (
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
"""Settings that affect neither identity nor trust: timeouts, Java specifics and broker-only keys.

A trailing dot marks a prefix.
"""
_HANDLERS = (
    "OAuthBearerLoginCallbackHandler", "IAMClientCallbackHandler", "JaasClientOauthLoginCallbackHandler",
)  # fmt: skip
"""The handlers whose behavior bdops implements for OAUTHBEARER and AWS_MSK_IAM."""
_HANDLER_KEYS = ("sasl.login.callback.handler.class", "sasl.client.callback.handler.class")
_EXTENSION = "extension_"
"""The prefix of SASL extensions (KIP-342)."""
_IGNORED_OPTIONS = {
    "debug", "storeKey", "renewTGT", "doNotPrompt", "isInitiator", "refreshKrb5Config", "serviceName", "useKeyTab",
    "useTicketCache", "awsDebugCreds", "ssl.truststore.type",
}  # fmt: skip


def effective_security(security: Security) -> Security:
    """Return the effective security settings, reading the properties file if one is set. Raises ConfigError."""
    if security.client_properties is None:
        return security
    path = Path(security.client_properties).expanduser()
    content = read_file(path, "the client's properties", MAX_TEXT_BYTES)
    return _Properties(str(path), parse_properties(content, str(path))).security()


def describe_security(security: Security) -> Mapping[str, Any]:
    """Return the effective settings for display, or the error. Secrets appear only as references."""
    try:
        effective = effective_security(security)
    except ConfigError as e:
        return {"client_properties": security.client_properties, "not_known": e.message}
    values = {f.name: getattr(effective, f.name) for f in fields(effective)}
    return {**values, "client_properties": security.client_properties}


class _Properties:
    def __init__(self, file: str, values: Mapping[str, str]) -> None:
        self._file = file
        self._values = {key: value.strip() for key, value in values.items() if value.strip()}
        self._skips_name_check = not values.get("ssl.endpoint.identification.algorithm", "https").strip()

    def security(self) -> Security:
        for key, value in self._values.items():
            self._require_known(key, value)
        protocol = self._one_of(Security, "protocol", "security.protocol", "PLAINTEXT")
        tls = self._tls() if protocol.endswith("SSL") else {}
        sasl = self._sasl() if protocol.startswith("SASL") else Sasl()
        return Security(protocol=protocol, sasl=sasl, **tls)

    def _require_known(self, key: str, value: str) -> None:
        if key == "config.providers":
            raise self._unsupported("use a config provider", "Write the values directly into the file.")
        if not key.startswith(("ssl.", "sasl.", "security.")) or key in USED:
            return
        if key in _HANDLER_KEYS and value.endswith(_HANDLERS):
            return
        if not any(key == known or (known.endswith(".") and key.startswith(known)) for known in IGNORED):
            raise self._unsupported(f"apply {key}")

    def _tls(self) -> dict[str, Any]:
        get = self._values.get
        for key in ("ssl.truststore.certificates", "ssl.keystore.certificate.chain"):
            if "PRIVATE KEY-----" in get(key, ""):
                raise self._unsupported(
                    f"use {key}, because it contains a private key", "Keep only certificates in it."
                )
        return {
            "ca": get("ssl.truststore.certificates") or get("ssl.truststore.location"),
            "ca_password": self._secret("ssl.truststore.password"),
            "cert": get("ssl.keystore.certificate.chain") or get("ssl.keystore.location"),
            "key": self._secret("ssl.keystore.key"),
            "key_password": self._secret("ssl.key.password") or self._secret("ssl.keystore.password"),
            "verify_name": not self._skips_name_check,
        }

    def _sasl(self) -> Sasl:
        mechanism = self._one_of(Sasl, "mechanism", "sasl.mechanism", "GSSAPI")
        if LOGIN not in self._values:
            raise ConfigError(
                f"{LOGIN} is not set",
                where=self._file,
                hint="Copy the KafkaClient section of the java.security.auth.login.config file into it.",
            )
        modules = login_modules(self._values[LOGIN], f"{LOGIN} of {self._file}")
        if len(modules) != 1:
            raise ConfigError(
                f"{LOGIN} has {len(modules)} login modules, but a client needs exactly one", where=self._file
            )
        ((module, options),) = modules
        make = {
            "PlainLoginModule": self._password_login, "ScramLoginModule": self._password_login,
            "Krb5LoginModule": self._kerberos_login, "OAuthBearerLoginModule": self._oauth_login,
            "IAMLoginModule": lambda _: ({}, set()),
        }.get(module.rpartition(".")[2])  # fmt: skip
        if make is None:
            raise self._unsupported(f"authenticate with {module}")
        settings, used = make(options)
        if extensions := {name: value for name, value in options.items() if name.startswith(_EXTENSION)}:
            settings["extensions"] = tuple(
                f"{name.removeprefix(_EXTENSION)}={value}" for name, value in extensions.items()
            )
            used |= extensions.keys()
        if unknown := sorted(options.keys() - used - _IGNORED_OPTIONS):
            raise self._unsupported(f"apply the option {unknown[0]} of {LOGIN}")
        return Sasl(mechanism=mechanism, **settings)

    def _password_login(self, options: Mapping[str, str]) -> tuple[dict[str, Any], set[str]]:
        return {
            "user": options.get("username", ""),
            "password": self._option(options, "password"),
        }, {"username", "password"}

    def _kerberos_login(self, options: Mapping[str, str]) -> tuple[dict[str, Any], set[str]]:
        by_keytab = options.get("useKeyTab", "").lower() == "true"
        if by_keytab and "keyTab" not in options:
            raise self._unsupported("find the keytab", f"Set keyTab in {LOGIN}.")
        kerberos = Kerberos(principal=options.get("principal"), keytab=options["keyTab"] if by_keytab else None)
        service = self._values.get("sasl.kerberos.service.name") or options.get("serviceName") or "kafka"
        return {"kerberos": kerberos, "kerberos_service": service}, {"principal", "keyTab"}

    def _oauth_login(self, options: Mapping[str, str]) -> tuple[dict[str, Any], set[str]]:
        get = self._values.get
        if any(name.startswith("oauth.") for name in options):
            return self._strimzi_login(options)
        return {
            "user": options.get("clientId") or get(f"{_TOKEN_CLIENT}id", ""),
            "password": self._option(options, "clientSecret") or self._secret(f"{_TOKEN_CLIENT}secret"),
            "scope": options.get("scope") or get("sasl.oauthbearer.scope"),
            "token_url": get("sasl.oauthbearer.token.endpoint.url"),
            "token_ca": options.get("ssl.truststore.location"),
            "token_ca_password": self._option(options, "ssl.truststore.password"),
        }, {"clientId", "clientSecret", "scope", "ssl.truststore.location", "ssl.truststore.password"}

    def _strimzi_login(self, options: Mapping[str, str]) -> tuple[dict[str, Any], set[str]]:
        """Read the options of Strimzi's login handler."""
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
        """Return a property's value, which must be one that the inventory field allows."""
        value = self._values.get(key, default).upper()
        if value not in get_args(get_type_hints(kind)[field]):
            raise self._unsupported(f"use {key}={value}")
        return value

    def _unsupported(self, action: str, hint: str | None = None) -> ConfigError:
        hint = hint or "Remove it from a copy of the file, or set the credentials in the inventory (docs/kafka.md)."
        return ConfigError(f"bdops cannot {action}", where=self._file, hint=hint)
