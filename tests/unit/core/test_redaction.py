"""What is taken for a secret in what servers' files, commands and logs look like, and what is not."""

from __future__ import annotations

import json
import time

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bdops.core.redaction import HIDDEN, redact, redact_config, redact_data, remember_secret
from tests.support.canaries import CANARY, FILES

SECRET = "hunter2"


@pytest.mark.parametrize(
    "text",
    [
        "ssl.keystore.password=hunter2",
        "ssl.keystore.password = hunter2  # old",
        "xpack.security.http.ssl.keystore.secure_password: hunter2",
        '{"api_key": "hunter2", "a": 1}',
        "{'token':'hunter2'}",
        'sasl.jaas.config=x.PlainLoginModule required username="a" password="hunter2";',
        "<property><name>ssl.server.keystore.password</name><value>hunter2</value></property>",
        "java -Djavax.net.ssl.trustStorePassword=hunter2 -cp x",
        "tool --admin-password hunter2 --verbose",
        "https://elastic:hunter2@node1:9200/_cat",
        "Authorization: Basic hunter2",
        "-----BEGIN RSA PRIVATE KEY-----\nhunter2\n-----END RSA PRIVATE KEY-----",
        "-----BEGIN PRIVATE KEY-----\nhunter2 cut off",
        "export DB_PASSWORD=hunter2",
        "CREATE USER ops IDENTIFIED BY 'hunter2'",
        "GET https://store.example/b/f?sv=1&sig=hunter2",
    ],
)
def test_a_secret_is_hidden(text: str) -> None:
    assert SECRET not in redact_config(text)
    assert HIDDEN in redact_config(text)


@pytest.mark.parametrize(
    "text",
    ["broker.id=3", "log.dirs=/data/kafka", "2026-11-26 INFO leader elected", "a: b", "http://node1:9870/jmx"],
)
def test_text_without_secrets_is_unchanged(text: str) -> None:
    assert redact_config(text) == text


def test_data_is_redacted_by_its_names_and_its_texts() -> None:
    redacted = redact_data({"password": "hunter2", "rows": [{"line": "token=hunter2"}], "count": 3, "token": None})
    assert redacted == {"password": HIDDEN, "rows": [{"line": f"token={HIDDEN}"}], "count": 3, "token": None}


@pytest.mark.parametrize(
    "text",
    ["a" * 500_000, "a.a-" * 125_000, "-" * 500_000, "--a" * 160_000, "token" * 100_000, 'token="' * 70_000,
     "<name>" * 80_000, "://:" * 125_000, "-----BEGIN " * 45_000, " " * 500_000, "token= " * 70_000,
     "a.LoginModule required /* " * 9_000, "<value><![CDATA[token" * 10_000, "<a key" * 40_000,
     "a:\n token:\n" * 20_000,
     "token=" + "\\" * 300_000, "a/" * 150_000 + "token=", "token-" * 40_000 + "=1", "a.token=;" * 30_000,
     "token: a" + ",a" * 150_000, "token\n" + " " * 300_000, "password:x:" * 20_000,
     "PWD=/" * 50_000, "token" + " " * 300_000],
    ids=lambda text: repr(text[:12]),
)  # fmt: skip
def test_a_long_log_of_anything_takes_linear_time(text: str) -> None:
    def seconds(length: int) -> float:
        began = time.process_time()
        redact_config(text[:length])
        return time.process_time() - began

    # 40 times the text would take 1,600 times as long with a pattern that is quadratic.
    assert seconds(200_000) < 200 * seconds(5_000) + 1


@given(st.text())
def test_what_is_redacted_once_is_redacted(text: str) -> None:
    once = redact_config(text)
    assert redact_config(once) == once


def test_names_of_secrets_are_the_same_for_data_and_for_text() -> None:
    assert redact_data({"api-key": SECRET, "private.key": SECRET, "tokens": 5}) == {
        "api-key": HIDDEN, "private.key": HIDDEN, "tokens": 5,
    }  # fmt: skip


@pytest.mark.parametrize("name", FILES)
@pytest.mark.parametrize("line_end", ["\n", "\r\n"])
def test_no_part_of_a_password_is_left_in_a_file(name: str, line_end: str) -> None:
    text = FILES[name].replace("\n", line_end)
    redacted = redact_config(text)
    assert CANARY not in redacted
    assert redacted.splitlines()[0] == text.splitlines()[0] or CANARY in text.splitlines()[0]
    assert redact_config(redacted) == redacted


@pytest.mark.parametrize(
    ("text", "redacted"),
    [
        ("ssl.key.password=a;b,c&d e\nbroker.id=1", "ssl.key.password=***\nbroker.id=1"),
        ("ssl.key.password hunter2", "ssl.key.password ***"),
        ("ssl.key.password:a b", "ssl.key.password:***"),
        ("conf/server.properties:12:ssl.key.password=a b", "conf/server.properties:12:ssl.key.password=***"),
        ('x.LoginModule required\r// who\ruser_a="b";', "x.LoginModule required\r// who\ruser_a=***;"),
        ('  user_admin="a b"', "  user_admin=***"),
        ('x.LoginModule required username="u" user_u="a b";', 'x.LoginModule required username="u" user_u=***;'),
        ("x.PlainLoginModule required user_u=&quot;a b&quot;;", "x.PlainLoginModule required user_u=***;"),
        ('<property name="db.password" value="a b"/>', '<property name="db.password" value="***"/>'),
        ("<keyStorePassword>a b</keyStorePassword>", "<keyStorePassword>***</keyStorePassword>"),
        ("env:\n- name: DB_PASSWORD\n  value: a b\n- name: N\n  value: c",
         "env:\n- name: DB_PASSWORD\n  value: ***\n- name: N\n  value: c"),
        ("passwords:\n- a\n- b\nport: 1", "passwords:\n***\nport: 1"),
        ('{"keystore": {"key": "a"}, "password": 1234, "n": 1}',
         '{"keystore": {"key": "***"}, "password": "***", "n": 1}'),
        ('{"password": "a b", "cut sh', '{"password": ***, "cut sh'),
        ("java -Dzookeeper.DigestAuthenticationProvider.superDigest=super:a/b= -cp x",
         "java -Dzookeeper.DigestAuthenticationProvider.superDigest=*** -cp x"),
        ("jdbc:mysql://db/x?password=a;b,c&useSSL=false", "jdbc:mysql://db/x?password=***&useSSL=false"),
    ],
)  # fmt: skip
def test_the_whole_value_goes_and_nothing_else(text: str, redacted: str) -> None:
    assert redact_config(text) == redacted


@pytest.mark.parametrize(
    "text",
    [
        "delegation.token.max.lifetime.ms=604800000",
        "password.encoder.iterations=4096",
        "hadoop.security.credential.provider.path=jceks://file/etc/x.jceks",
        "sasl.oauthbearer.token.endpoint.url=https://login.example/token",
        "ssl.keystore.location=/etc/ssl/keystore.jks",
        "ssl.key.password = [hidden]",
        "ssl.key.password=${file:/etc/secrets:key}",
        "password: {file: /etc/bdops/kafka}",
        "password:\n  env: KAFKA_PASSWORD",
        "<property><name>dfs.block.access.token.enable</name><value>true</value></property>",
        "a.b.SecretManager$InvalidToken: expired",
        'SELECT 1 FROM t WHERE user_id="5"',
    ],
)
def test_settings_about_secrets_stay(text: str) -> None:
    assert redact_config(text) == text


@pytest.mark.parametrize(
    "text",
    [
        "reset-password: 3 partitions are offline",
        "user-token: under min ISR",
        "SECRET_UNAVAILABLE: the file is missing",
        "secrets-0, password-resets-1: no leader",
        "cannot connect to vault-secret:9092",
        "b.yaml:4: parameters.db_password: unknown field",
    ],
)
def test_names_of_topics_hosts_and_codes_stay_in_messages(text: str) -> None:
    assert redact(text) == text


def test_rows_and_argument_lists_are_redacted_by_the_names_in_them() -> None:
    rows = [
        {"setting": "ldap.bind_password", "old": "a", "new": "b"},
        {"args": ("--password", "a", "--topic", "token")},
    ]
    assert redact_data(rows) == [
        {"setting": "ldap.bind_password", "old": HIDDEN, "new": HIDDEN},
        {"args": ("--password", HIDDEN, "--topic", "token")},
    ]


def test_a_resolved_secret_is_removed_in_every_spelling() -> None:
    for value in ('pink "cow"/7', "orange", "zookeeper", "abc"):
        remember_secret(value)
    assert redact('rejected pink "cow"/7 at /x/pink%20%22cow%22%2F7') == "rejected *** at /x/***"
    assert redact(json.dumps(['pink "cow"/7'])) == '["***"]'
    assert redact("orange, oranges, zookeeper, abc") == "***, oranges, zookeeper, abc"


@pytest.mark.parametrize(
    ("text", "redacted"),
    [
        ("http-server.https.truststore.key=a b", "http-server.https.truststore.key=***"),
        ("gcs.json-key=e30=", "gcs.json-key=***"),
        ("gcs.json-key-file-path=/etc/key.json", "gcs.json-key-file-path=/etc/key.json"),
        ("ELASTIC_PW=a b", "ELASTIC_PW=***"),
        ('  hash: "$2y$12$88IFVl6IfIwCFh5aQYfOmuXVL9j2hz/GusQb35o.4sdTDAEMTOD.K"', '  hash: "***"'),
        ("sshpass -phunter2 ssh node1", "sshpass -p*** ssh node1"),
        ("ldap: {bind_password: two words, order: 1}", "ldap: {bind_password: ***, order: 1}"),
        ("sasl: {user: a, password: {env: B}}", "sasl: {user: a, password: {env: B}}"),
        ('Environment="ES_PASSWORD=two words" "A=b"', 'Environment="ES_PASSWORD=***" "A=b"'),
    ],
)
def test_passwords_of_trino_opensearch_and_systemd(text: str, redacted: str) -> None:
    assert redact_config(text) == redacted


@pytest.mark.parametrize(
    ("change", "redacted"),
    [
        ("[ldap.bind_password] from [] to [a; b]", "[ldap.bind_password] from [] to [***]"),
        ("[ldap.bind_password] from [a]b] to [c] d]", "[ldap.bind_password] from [***] to [***]"),
        ("[indices.breaker.limit] from [70%] to [80%]", "[indices.breaker.limit] from [70%] to [80%]"),
    ],
)
def test_a_changed_setting_in_the_log_of_elasticsearch(change: str, redacted: str) -> None:
    assert redact(f"[node1] updating {change}\n") == f"[node1] updating {redacted}\n"


@pytest.mark.parametrize(
    ("line", "redacted"),
    [
        ("10:00 INFO set ssl.key.password=correct horse battery", "10:00 INFO set ssl.key.password=***"),
        ("10:00 INFO ssl.key.password = correct horse\r\nnext", "10:00 INFO ssl.key.password = ***\r\nnext"),
        ("INFO {user=a, password=correct horse, port=1}", "INFO {user=a, password=***, port=1}"),
        ("INFO login user=a password=correct horse port=1", "INFO login user=a password=*** port=1"),
        ("INFO Config(password=correct horse) is loaded", "INFO Config(password=***) is loaded"),
        ("INFO jdbc:mysql://db/x?password=correct horse&a=1 failed", "INFO jdbc:mysql://db/x?password=***&a=1 failed"),
        ("INFO ldap.bind_password: c0rrect horse", "INFO ldap.bind_password: ***"),
        ("INFO bad password=a b (kafka.server.KafkaConfig)", "INFO bad password=*** (kafka.server.KafkaConfig)"),
        ("cannot open 'x?password=correct horse': refused", "cannot open 'x?password=***': refused"),
        ("INFO password=null and no keytab", "INFO password=null and no keytab"),
        ("INFO token=abc123 has expired", "INFO token=*** has expired"),
    ],
)
def test_an_unquoted_password_with_spaces_in_a_log_line(line: str, redacted: str) -> None:
    assert (redact(line), redact(redacted)) == (redacted, redacted)


@pytest.mark.parametrize(
    "line",
    [
        "GET /webhdfs/v1/x?op=OPEN&delegation=hunter2&offset=0 HTTP/1.1",
        'Set-Cookie: hadoop.auth="u=a&p=a&t=kerberos&e=1&s=hunter2"; Path=/',
        "AlterableConfig(name='ssl.key.password', configOperation=0, value='hunter2')",
        "ConfigEntry(name=ssl.key.password, value=hunter2, source=x)",
        'INFO request {"name":"ssl.key.password","configOperation":0,"value":"hunter2"}',
        "xpack.notification.slack.account.x.secure_url: hunter2",
        "cloud.auth: elastic:hunter2",
        "ALTER ROLE hive PASSWORD 'hunter2'",
        "SET PASSWORD FOR 'a'@'%' = 'hunter2'",
        "CREATE USER a IDENTIFIED WITH mysql_native_password AS 'hunter2'",
        "0 */8 * * * echo hunter2 | kinit hdfs",
        "echo 'a:hunter2' | sudo chpasswd",
        "ipmitool -U a -P hunter2 power cycle",
        "docker login -u a -p hunter2",
        "elasticsearch-users useradd a -p hunter2",
        "machine node1 login a password hunter2",
        "git clone https://hunter2_0123456789abcdef@git.example.com/ops.git",
        "POST https://ops.webhook.office.com/webhookb2/1-2@3-4/IncomingWebhook/hunter2/5 failed",
        "curl https://discord.com/api/webhooks/123/hunter2",
        "rejected eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJhIn0.hunter2",
        "root:$6$salt$hunter2abcdefghijklmnopqrstuv:19000:0",
        "-----BEGIN PGP PRIVATE KEY BLOCK-----\nhunter2",
    ],
)
def test_credentials_in_access_logs_crontabs_and_statements(line: str) -> None:
    assert (SECRET in redact(line), SECRET in redact_config(line)) == (False, False)
