"""Wrappers such as Ambari and Airflow quote the command that failed, with its password."""

from __future__ import annotations

import pytest

from bdops.core.redaction import redact


@pytest.mark.parametrize(
    "command",
    [
        "schematool -dbType mysql -userName hive -passWord hunter2 -verbose",
        "schematool -dbType postgres -passWord hunter2 -verbose",
        "sqoop import --password 'my hunter2' -verbose",
        "['schematool', '-passWord', 'hunter2', '-verbose']",
        '["beeline", "-n", "etl", "-p", "hunter2", "-verbose"]',
        "keytool -list -storepass hunter2 -srckeypass hunter2 -verbose",
        "openssl pkcs12 -passin pass:hunter2 -verbose",
        "hadoop credential create db -value hunter2 -verbose",
        "ldapsearch -x -w hunter2 -verbose",
        "beeline -p '-hunter2' -verbose",
        "sqoop --password '-hunter2' -verbose",
        "['curl', '-u', 'root:hunter2', '-verbose']",
        "sshpass -p hunter2 ssh -verbose",
        "curl --user root:hunter2 -verbose",
        "MYSQL_PWD=hunter2 mysqldump -verbose",
        "zkCli.sh addauth digest admin:hunter2 -verbose",
        "psql -c \"ALTER USER hive WITH PASSWORD 'hunter2'\" -verbose",
        "LOCATION 's3a://AKIA7:hunter2/K7+x@bucket/t' -verbose",
        "('fs.s3a.server-side-encryption.key'='hunter2') -verbose",
        "('kafka.consumer.basic.auth.user.info'='bob:hunter2') -verbose",
        "jdbc:sqlserver://db;password={ab;hunter2}; -verbose",
        "('password'= -- prod 'hunter2') -verbose",
        "bindPassword={SSHA}hunter2 -verbose",
        "password={ab}}hunter2}; -verbose",
        "sqoop --connect jdbc:oracle:thin:hive/hunter2@db:1521 -verbose",
        "TBLPROPERTIES ('jaas'='Login password=\\'hunter2\\';') -verbose",
        "TBLPROPERTIES ('es.net.http.auth.pass'='hunter2') -verbose",
        "TBLPROPERTIES ('x.password'='it''s hunter2', 'y.password'='it\\'s hunter2') -verbose",
        "SELECT aes_decrypt(unbase64(trim('a,)')),\n unhex('hunter2')) -verbose",
        "tool --password 'abc\\' --api-key 'hunter2' -verbose",
        "psql postgresql://hive:a@hunter2@db/metastore -verbose",
    ],
)
def test_the_password_goes_and_the_rest_stays(command: str) -> None:
    assert "hunter2" not in redact(command)
    assert "-verbose" in redact(command)


@pytest.mark.parametrize(
    "text",
    [
        "ERROR [main] -Token has expired",
        "ERROR - password authentication failed for user 'hive'",
        "jdbc:hive2://node1:10000;principal=hive@EXAMPLE.ORG",
        "ssh -p 2222 node1",
        "hdfs://nn1:8020 owner=hive@EXAMPLE.ORG",
    ],
)
def test_a_cause_stays(text: str) -> None:
    assert redact(text) == text


@pytest.mark.parametrize(
    "header", ['-H "Authorization":"Basic {}" ', "{{'Authorization': 'Bearer {}'}}", "{{Authorization=[Basic {}]}}"]
)
def test_a_header_is_hidden_in_quotes_and_maps_too(header: str) -> None:
    assert redact(header.format("YWRtaW46cHc=")) == header.format("***")
