"""Client properties files are translated into inventory settings without leaking secrets."""

from __future__ import annotations

import json
from pathlib import Path
from time import monotonic
from typing import Any

import pytest

from bdops.components.kafka.client.connection import Endpoint, connect
from bdops.components.kafka.client.properties import effective_security
from bdops.components.kafka.collect.endpoints import describe_login
from bdops.components.kafka.settings import Sasl, Security
from bdops.core.model import Kerberos, SecretRef
from bdops.errors import ConfigError
from bdops.transport.secrets import reveal
from tests.support.cli import bdops
from tests.support.servers import certificate, serving, silent
from tests.support.stores import pkcs12_truststore

JAAS = "org.apache.kafka.common.security"


def read(folder: Path, text: str, *, mode: int = 0o600) -> Security:
    file = folder / "client.properties"
    file.write_text(text)
    file.chmod(mode)
    parsed = effective_security(Security(client_properties=str(file)))
    assert "canary" not in repr(parsed)
    return parsed


def secret(ref: SecretRef | None) -> str:
    assert ref is not None
    return reveal(ref)


def test_the_inventory_shows_the_files_settings_and_no_secret_of_it(tmp_path: Path) -> None:
    properties = tmp_path / "client.properties"
    file = tmp_path / "inventory.yaml"
    kafka = {"hosts": "node1", "security": {"client_properties": str(properties)}}
    file.write_text(json.dumps({"clusters": {"prod": {"hosts": {"node1": {}}, "components": {"kafka": kafka}}}}))

    def security() -> dict[str, Any]:
        done = bdops("inventory", "show", "-i", str(file), "-o", "json", home=tmp_path)
        assert "canary" not in done.stdout + done.stderr
        kafka = done.json["data"]["clusters"]["prod"]["components"]["kafka"]
        assert kafka["instances"]["prod/kafka/node1"]["settings"]["security"] == kafka["settings"]["security"]
        return kafka["settings"]["security"]

    unread = security()
    assert unread == {"client_properties": str(properties), "not_known": unread["not_known"]}
    login = f'{JAAS}.plain.PlainLoginModule required username="ops" password="canary";'
    properties.write_text(f"security.protocol=SASL_SSL\nsasl.mechanism=PLAIN\nsasl.jaas.config={login}\n")
    properties.chmod(0o600)
    parsed = security()
    assert (parsed["protocol"], parsed["sasl"]["user"]) == ("SASL_SSL", "ops")
    assert parsed["client_properties"] == str(properties)


def test_a_password_over_tls_with_stores(tmp_path: Path) -> None:
    parsed = read(
        tmp_path,
        f"""# as kafka-topics.sh --command-config has it
bootstrap.servers = broker1:9094
request.timeout.ms: 5000
security.protocol=SASL_SSL
sasl.mechanism=SCRAM-SHA-512
sasl.jaas.config={JAAS}.scram.ScramLoginModule required \\
    username="ops" \\
    password="can\\\\\\\\ary\\\\"=1;";
ssl.truststore.type=JKS
ssl.truststore.location=/etc/kafka/trust.jks
ssl.truststore.password=trust-canary
ssl.keystore.location=/etc/kafka/key.p12
ssl.keystore.password= key-canary \t
ssl.enabled.protocols=TLSv1.2,TLSv1.3
""",
    )
    assert (parsed.protocol, parsed.sasl.mechanism, parsed.sasl.user) == ("SASL_SSL", "SCRAM-SHA-512", "ops")
    assert secret(parsed.sasl.password) == 'can\\ary"=1;'
    assert (parsed.ca, parsed.cert, parsed.verify_name) == ("/etc/kafka/trust.jks", "/etc/kafka/key.p12", True)
    assert (secret(parsed.ca_password), secret(parsed.key_password)) == ("trust-canary", "key-canary")
    assert str(parsed.sasl.password) == f"sasl.jaas.config of {tmp_path}/client.properties"


def test_the_keys_own_password_and_certificates_without_files(tmp_path: Path) -> None:
    parsed = read(
        tmp_path,
        """security.protocol=SSL
ssl.truststore.type=PEM
ssl.truststore.certificates=-----BEGIN CERTIFICATE----- \\
 ca \\
 -----END CERTIFICATE-----
ssl.keystore.type=PEM
ssl.keystore.certificate.chain=-----BEGIN CERTIFICATE-----\\n own\\n-----END CERTIFICATE-----
ssl.keystore.key=-----BEGIN PRIVATE KEY-----\\ncanary\\n-----END PRIVATE KEY-----
ssl.key.password=key-canary
ssl.endpoint.identification.algorithm=
""",
    )
    assert (parsed.ca or "").startswith("-----BEGIN CERTIFICATE-----")
    assert "own" in (parsed.cert or "")
    assert isinstance(parsed.key, SecretRef)
    assert "canary" in secret(parsed.key)
    assert secret(parsed.key_password) == "key-canary"
    assert (parsed.verify, parsed.verify_name) == (True, False)


LOGINS = {
    "PLAIN": (
        f"sasl.mechanism=PLAIN\nsasl.jaas.config={JAAS}.plain.PlainLoginModule required username=ops password='x';",
        {"mechanism": "PLAIN", "user": "ops"},
    ),
    "a keytab": (
        (
            "sasl.kerberos.service.name=kfk\nsasl.jaas.config=com.sun.security.auth.module.Krb5LoginModule required "
            'useKeyTab=true storeKey=true keyTab="/etc/ops.keytab" principal="ops@REALM";'
        ),
        {
            "mechanism": "GSSAPI",
            "kerberos": Kerberos(principal="ops@REALM", keytab="/etc/ops.keytab"),
            "kerberos_service": "kfk",
        },
    ),
    "the tickets of kinit": (
        "sasl.jaas.config=com.sun.security.auth.module.Krb5LoginModule required useTicketCache=true;",
        {"mechanism": "GSSAPI", "kerberos": Kerberos(), "kerberos_service": "kafka"},
    ),
    "a token": (
        (
            f"sasl.mechanism=OAUTHBEARER\nsasl.oauthbearer.token.endpoint.url=https://login/token\n"
            f"sasl.login.callback.handler.class={JAAS}.oauthbearer.secured.OAuthBearerLoginCallbackHandler\n"
            f"sasl.jaas.config={JAAS}.oauthbearer.OAuthBearerLoginModule required "
            'clientId="ops" clientSecret="x" scope="kafka";'
        ),
        {"mechanism": "OAUTHBEARER", "user": "ops", "token_url": "https://login/token", "scope": "kafka"},
    ),
    "a token of Kafka 4.1": (
        (
            f"sasl.mechanism=OAUTHBEARER\nsasl.oauthbearer.token.endpoint.url=https://login/token\n"
            "sasl.oauthbearer.client.credentials.client.id=ops\nsasl.oauthbearer.client.credentials.client.secret=x\n"
            f"sasl.jaas.config={JAAS}.oauthbearer.OAuthBearerLoginModule required ;"
        ),
        {"mechanism": "OAUTHBEARER", "user": "ops", "token_url": "https://login/token"},
    ),
    "MSK": (
        (
            "sasl.mechanism=AWS_MSK_IAM\nsasl.jaas.config=software.amazon.msk.auth.iam.IAMLoginModule required;\n"
            "sasl.client.callback.handler.class=software.amazon.msk.auth.iam.IAMClientCallbackHandler"
        ),
        {"mechanism": "AWS_MSK_IAM"},
    ),
}


@pytest.mark.parametrize("name", LOGINS)
def test_each_way_to_log_in_is_understood(name: str, tmp_path: Path) -> None:
    text, wanted = LOGINS[name]
    sasl = read(tmp_path, f"security.protocol=SASL_PLAINTEXT\n{text}\n").sasl
    assert {key: getattr(sasl, key) for key in wanted} == wanted
    assert not wanted.get("user") or secret(sasl.password) == "x"


@pytest.mark.parametrize(
    ("text", "why"),
    [
        ("security.protocol=SASL_SSL", "sasl.jaas.config is not set"),
        ("security.protocol=TLS", "cannot use security.protocol=TLS"),
        ("config.providers=file", "cannot use a config provider"),
        ("ssl.engine.factory.class=com.corp.Factory", "cannot apply ssl.engine.factory.class"),
        ("sasl.client.callback.handler.class=com.corp.Vault", "cannot apply sasl.client.callback.handler.class"),
        ("password=C:\\ucanary", "without four hexadecimal digits after it$"),
        ("security.protocol=SSL\nssl.keystore.certificate.chain=-----BEGIN PRIVATE KEY-----canary", "a private key"),
        (f"sasl.jaas.config={JAAS}.plain.PlainLoginModule required password=canary", "not understood"),
        (f"sasl.jaas.config={JAAS}.plain.PlainLoginModule required password=;", "not understood"),
        ('sasl.jaas.config=com.corp.Login required password="canary";', "cannot authenticate with com.corp.Login"),
        (f'sasl.jaas.config={JAAS}.scram.ScramLoginModule required tokenauth="true";', "apply the option tokenauth"),
    ],
)
def test_unsupported_properties_are_reported_without_secrets(text: str, why: str, tmp_path: Path) -> None:
    protocol = "" if "protocol" in text else "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\n"
    with pytest.raises(ConfigError, match=why) as caught:
        read(tmp_path, protocol + text)
    assert "client.properties" in (caught.value.where or "")
    assert "canary" not in f"{caught.value}{caught.value.hint}{caught.value.where}"


def test_a_password_that_others_may_read_is_refused_but_not_that_of_a_truststore(tmp_path: Path) -> None:
    parsed = read(tmp_path, "security.protocol=SSL\nssl.truststore.password=a\nssl.keystore.password=b", mode=0o644)
    assert parsed.ca_password is not None
    assert reveal(parsed.ca_password, public=True) == "a"
    with pytest.raises(ConfigError, match="open to others"):
        secret(parsed.key_password)


def test_broker_only_properties_are_ignored(tmp_path: Path) -> None:
    parsed = read(tmp_path, "security.protocol=SSL\nssl.client.auth=required\nsasl.enabled.mechanisms=PLAIN")
    assert parsed == Security(protocol="SSL")


def test_a_certificate_in_the_file_is_not_the_name_of_the_login() -> None:
    pem = "-----BEGIN CERTIFICATE-----\nMII\n-----END CERTIFICATE-----"
    assert describe_login(Security(protocol="SSL", cert=pem)) == "a certificate"
    assert describe_login(Security(protocol="SSL", cert="/me.pem")) == "the certificate /me.pem"


def test_client_properties_exclude_other_security_keys() -> None:
    with pytest.raises(ValueError, match="remove protocol, sasl, or client_properties"):
        Security(client_properties="x", protocol="SASL_SSL", sasl=Sasl(user="ops"))


def test_a_missing_properties_file_is_an_error(tmp_path: Path) -> None:
    with pytest.raises(ConfigError, match="No such file"):
        effective_security(Security(client_properties=str(tmp_path / "x")))


def test_connection_errors_name_the_properties_file(tmp_path: Path) -> None:
    """In words of the inventory, which has nothing but the file's name."""
    ca, context = certificate(tmp_path)
    pkcs12_truststore(tmp_path / "trust.p12", ca)
    file = tmp_path / "client.properties"
    file.write_text(f"security.protocol=SSL\nssl.truststore.location={tmp_path}/trust.p12\n")
    with serving(silent, tls=context) as port:
        for more, why in (
            ("", "it needs a password"),
            ("ssl.truststore.password=x", "ssl.truststore.password of .* does not"),
        ):
            file.write_text(file.read_text() + more)
            with pytest.raises(ConfigError, match=why) as caught:
                connect(
                    Endpoint("b1", "127.0.0.1", port), Security(client_properties=str(file)), deadline=monotonic() + 5
                )
            assert f"The security settings are in {file}" in (caught.value.hint or "")
