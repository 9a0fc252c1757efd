"""Supported ssh_config options are read as OpenSSH reads them (`ssh -G`), and the rest are rejected."""

from __future__ import annotations

import getpass
import subprocess
from pathlib import Path
from typing import Any

import pytest

from bdops.errors import ConfigError
from bdops.transport.ssh.config import settings_of
from tests.support.inventory_builders import errors_of, load

CONFIG = """
# A comment
Host node1
    HostName 10.0.0.1
    Port 2201
    IdentityFile ~/.ssh/one
    IdentityFile "/keys/with space"

Host node[1] node2 *.prod.example.com !bad.prod.example.com
    User=ops
    Port 2202
    IdentityFile /keys/%h-%r-%p
    GSSAPIAuthentication yes
    GSSAPIDelegateCredentials no
    ConnectTimeout 7

host BASTION
    HostName %h.example.com
    ProxyJump none
    IdentitiesOnly yes
    IdentityFile /keys/b
    identitiesonly no

Host *
    ProxyJump jumper@bastion:2222
    UserKnownHostsFile /known/%h
    User last
    ForwardAgent yes   # cannot matter
    StrictHostKeyChecking ask
    ServerAliveInterval 30
    GSSAPIAuthentication no
    GSSAPIDelegateCredentials yes

Match all
    User never
    ConnectTimeout 3
"""


def settings(folder: Path, text: str, word: str) -> dict[str, Any]:
    file = folder / "config"
    file.write_text(text)
    return dict(settings_of(file, word))


@pytest.mark.parametrize(
    "word", ["node1", "node2", "a.prod.example.com", "bad.prod.example.com", "BASTION", "bastion", "other", "NODE1"]
)
def test_settings_match_openssh(tmp_path: Path, word: str) -> None:
    ours = settings(tmp_path, CONFIG, word)
    done = subprocess.run(["ssh", "-G", "-F", str(tmp_path / "config"), word], capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    theirs: dict[str, list[str]] = {}
    for line in done.stdout.splitlines():
        name, _, value = line.partition(" ")
        theirs.setdefault(name, []).append(value)
    assert ours.get("address", word.lower()) == theirs["hostname"][0]
    assert ours.get("user") == theirs["user"][0]
    assert str(ours.get("port", 22)) == theirs["port"][0]
    assert ours.get("jump") == theirs.get("proxyjump", [None])[0]
    assert ours.get("connect_timeout_s") == float(theirs["connecttimeout"][0])
    if "keys" in ours:
        # ssh -G leaves the tokens in identity files as they are.
        home = str(Path.home())
        tokens = {"%h": ours.get("address", word), "%r": ours["user"], "%p": str(ours.get("port", 22)), "~": home}
        expected = theirs["identityfile"]
        for token, value in tokens.items():
            expected = [each.replace(token, value) for each in expected]
        assert list(ours["keys"]) == expected
    assert ours.get("identities_only", False) == (theirs["identitiesonly"] == ["yes"])
    for field, name in (("gssapi", "gssapiauthentication"), ("gssapi_delegate", "gssapidelegatecredentials")):
        assert ours[field] == (theirs[name] == ["yes"])


def test_tokens_are_expanded(tmp_path: Path) -> None:
    text = "IdentityFile %d/%u/%n/%%\nUserKnownHostsFile ~/known-%h\nHost x\nHostName %h.example.com\nUser me"
    expanded = settings(tmp_path, text, "x")
    assert expanded["keys"] == (f"{Path.home()}/{getpass.getuser()}/x/%",)
    assert expanded["known_hosts"] == f"{Path.home()}/known-x.example.com"
    assert expanded["address"] == "x.example.com"


@pytest.mark.parametrize("option", ["PasswordAuthentication", "KbdInteractiveAuthentication"])
@pytest.mark.parametrize("value", ["yes", "no"])
def test_password_authentication_may_be_enabled(tmp_path: Path, option: str, value: str) -> None:
    """bdops sends only the password from the inventory."""
    assert settings(tmp_path, f"Host *\n{option} {value}\nUser ops", "node1") == {"user": "ops"}


def test_the_options_for_kerberos_that_only_some_distributions_have(tmp_path: Path) -> None:
    text = "GSSAPIServerIdentity node1.corp.example\nGSSAPITrustDns yes\nGSSAPIKeyExchange yes"
    assert settings(tmp_path, text, "x") == {"server_name": "node1.corp.example", "gssapi_trust_dns": True}


@pytest.mark.parametrize("value", ["none", "SSH_AUTH_SOCK"])
def test_the_agent_can_be_switched_off(tmp_path: Path, value: str) -> None:
    assert settings(tmp_path, f"IdentityAgent {value}", "x") == {"agent": value != "none"}


@pytest.mark.parametrize(
    ("line", "words"),
    [
        ("ProxyCommand nc %h %p", "proxycommand nc"),
        ("HostKeyAlias other", "hostkeyalias"),
        ("StrictHostKeyChecking no", "stricthostkeychecking no"),
        ("CertificateFile /c", "certificatefile"),
        ("Ciphers aes128-ctr", "ciphers"),
        ("Include other", "include"),
        ("SetEnv A=b", "setenv"),
        ("RemoteCommand true", "remotecommand"),
        ("BindAddress 10.0.0.9", "bindaddress"),
        ("ProxyJump a,b", "ProxyJump a,b"),
        ("IdentityAgent /run/agent", "IdentityAgent /run/agent"),
        ("UserKnownHostsFile /a /b", "UserKnownHostsFile /a /b"),
        ("NoSuchOption x", "nosuchoption"),
    ],
)
def test_an_unsupported_option_is_an_error_where_it_applies(tmp_path: Path, line: str, words: str) -> None:
    with pytest.raises(ConfigError) as caught:
        settings(tmp_path, f"Host x\n  User me\n  {line}\n", "x")
    assert caught.value.where == f"{tmp_path}/config:3"
    assert words in caught.value.message
    assert caught.value.hint
    assert settings(tmp_path, f"Host x\n  User me\n  {line}\n", "y") == {}


def test_a_match_block_is_an_error_for_every_host(tmp_path: Path) -> None:
    with pytest.raises(ConfigError, match="match exec") as caught:
        settings(tmp_path, 'Host x\n  User me\nMatch exec "true"\n  User other\n', "x")
    assert caught.value.where == f"{tmp_path}/config:3"


@pytest.mark.parametrize(
    ("line", "words"),
    [
        ("Port many", "Port many: expected a number"),
        ("Port 0", "expected a number"),
        ("IdentitiesOnly maybe", "expected yes or no"),
        ("GSSAPIAuthentication maybe", "expected yes or no"),
        ("Port", "expected an option and its value"),
        ('User "me', "unterminated quote"),
        ("User a b", "takes one value"),
        ("IdentityFile /k/%i", "%i cannot be expanded"),
        ("IdentityFile ${HOME}/k", "cannot be expanded"),
    ],
)
def test_a_syntax_error_names_its_line(tmp_path: Path, line: str, words: str) -> None:
    with pytest.raises(ConfigError) as caught:
        settings(tmp_path, f"\n{line}\n", "x")
    assert words in caught.value.message
    assert caught.value.where == f"{tmp_path}/config:2"


def test_a_changed_file_is_reread_and_a_missing_one_is_an_error(tmp_path: Path) -> None:
    assert settings(tmp_path, "User first", "x") == {"user": "first"}
    assert settings(tmp_path, "User another", "x") == {"user": "another"}
    with pytest.raises(ConfigError, match="cannot read the ssh_config"):
        settings_of(tmp_path / "absent", "x")


INVENTORY = """
clusters:
  c:
    ssh: {config: CONFIG, port: 22}
    hosts:
      node1: {}
      node2: {address: 10.9.9.9, ssh: {user: mine}}
"""


def test_the_inventory_wins_over_the_ssh_config(tmp_path: Path) -> None:
    config = tmp_path / "config"
    config.write_text("Host node1\n HostName 10.0.0.1\n Port 2201\n User ops\nHost 10.9.*\n User other\n Port 9\n")
    loaded = load(tmp_path, INVENTORY.replace("CONFIG", str(config)))
    first, two = loaded.clusters[0].hosts
    # The inventory sets port 22 explicitly, although it is the default.
    assert (first.address, first.ssh.port, first.ssh.user) == ("10.0.0.1", 22, "ops")
    assert (two.address, two.ssh.port, two.ssh.user) == ("10.9.9.9", 22, "mine")
    origin = loaded.origins.explain("c/node1", "ssh.user").said
    assert (origin.value, origin.level) == ("ops", f"ssh_config {config}")
    assert origin.origin
    assert origin.origin.line == 4


def test_an_ssh_config_that_is_not_supported_is_an_error_of_the_inventory_with_both_lines(tmp_path: Path) -> None:
    config = tmp_path / "config"
    config.write_text("Host *\n  ProxyCommand nc %h %p\n")
    (error,) = errors_of(tmp_path, INVENTORY.replace("CONFIG", str(config)))
    assert f"{config}:2" in error.message
    assert error.where is not None
    assert error.where.endswith("inv.yaml:4")
