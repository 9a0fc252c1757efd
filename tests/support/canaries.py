"""Known passwords and odd names for tests to plant, and the ways to look for them afterwards."""

from __future__ import annotations

import re
import shutil
import subprocess
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

CANARY = "k4nary"
"""Every planted password has this word at its start and at its end, so a leak of either half is found."""

ODD_NAME = "a$(touch X); <b>'$(touch X)'"
"""It runs `touch` unquoted, in double quotes, and in single quotes that are not escaped."""
ODD_INDEX = "a$(mark);'$(mark)'"
"""Elasticsearch allows no spaces, capitals or angle brackets in the name of an index."""

FILES = {
    "server.properties": """\
delegation.token.max.lifetime.ms=604800000
ssl.keystore.password=k4nary;a,b&c d k4nary
#ssl.key.password = k4nary-old
ssl.keystore.key=-----BEGIN PRIVATE KEY----- \\
  k4nary \\
  -----END PRIVATE KEY-----
listener.name.a.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \\
  username="admin" password="k4nary; k4nary" \\
  user_alice="k4nary\\" k4nary";
DigestAuthenticationProvider.superDigest=super:k4nary/k4nary=
""",
    "server-jaas.conf": """\
Server {
  org.apache.zookeeper.server.auth.DigestLoginModule required
  // the administrator
  user_super="k4nary k4nary"
  user_bob=k4nary;
};
""",
    "core-site.xml": """\
<configuration>
  <property><name>fs.defaultFS</name><value>hdfs://prod</value></property>
  <property><name>ha.zookeeper.auth</name><value>digest:hdfs:k4nary k4nary</value></property>
  <property>
    <value>k4nary &amp; k4nary</value>
    <description>The value comes first.</description>
    <name>ssl.server.keystore.keypassword</name>
  </property>
  <!-- <property><name>fs.s3a.secret.key</name><value><![CDATA[k4nary<k4nary]]></value></property> -->
</configuration>
""",
    "elasticsearch.yml": """\
cluster.name: prod
xpack.security.authc.realms.ldap.one.bind_password: k4nary # k4nary
s3:
  access:
    key: "k4nary k4nary"
  secret_key: |
    k4nary

    k4nary
node.name: node1
""",
    "connector.json": '{"name": "sink", "config": {"connection.password": "k4nary\\" k4nary", "tasks.max": 2}}\n',
    "kafka-env.sh": """\
export KAFKA_OPTS="-Djavax.net.ssl.keyStorePassword=k4nary;k4nary -Xmx1g"
export DB_PASSWORD_PROD='k4nary k4nary'
""",
}
"""Configuration files as servers have them."""

_PROGRAMS = (
    "bdops", "hdfs", "hadoop", "yarn", "flink", "curl", "ssh", "kill", "beeline", "sudo", "systemctl", "rm", "ls", "du",
    "df",
)  # fmt: skip
_PROGRAM = rf"(?:{'|'.join(_PROGRAMS)}|[\w-]+\.sh)"
_WORD = r"""(?:\$'(?:[^'\\]|\\.)*'|'[^']*'|"(?:[^"\\]|\\.)*"|\$\([^)]*\)|[^\s`])+"""
_IN_PROSE = rf"(?:^|[:;,] |\(|\b(?:with|by|[Rr]un|[Tt]hen|see) )({_PROGRAM}(?:(?<![.,;:]) (?!\(){_WORD})+)"
_ODD = re.compile(r"\$\((?:touch|mark)")


def texts_of(data: Any) -> Iterator[str]:
    """Yield every string in JSON data."""
    if isinstance(data, str):
        yield data
    elif isinstance(data, dict | list):
        for inner in data.values() if isinstance(data, dict) else data:
            yield from texts_of(inner)


def suggested_commands(texts: Iterable[str]) -> set[str]:
    """Return the commands with an odd name in them, as a person would copy them from these messages."""
    commands: set[str] = set()
    for text in filter(_ODD.search, texts):
        commands.update(re.findall(rf"`({_PROGRAM} [^`]*)`", text))
        commands.update(re.findall(_IN_PROSE, re.sub(r"`[^`]*`", "``", text), re.MULTILINE))
    return set(filter(_ODD.search, commands))


def unsafe_commands(commands: Iterable[str], folder: Path) -> list[str]:
    """Run each command in bash, and return those that executed a part of a name.

    The shell finds no real program: every name leads to a stub, and the stubs `touch` and `mark` leave a file.
    """
    stubs = "enable -n kill; command_not_found_handle() { :; }; touch() { : > X; }; mark() { : > X; }\n"
    unsafe = []
    for command in sorted(commands):
        argv = [shutil.which("bash") or "bash", "-c", stubs + command]
        subprocess.run(argv, cwd=folder, env={"PATH": str(folder)}, input=b"", capture_output=True, timeout=30)
        if (folder / "X").exists():
            (folder / "X").unlink()
            unsafe.append(command)
    return unsafe
