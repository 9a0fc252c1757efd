from __future__ import annotations

from pathlib import Path

import pytest
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from bdops.core.model import Ssh
from bdops.transport.ssh.auth import _keys


@pytest.mark.parametrize(("mode", "taken"), [(0o600, True), (0o400, True), (0o644, False), (0o640, False)])
def test_a_private_key_that_others_may_read_is_refused_as_ssh_does(tmp_path: Path, mode: int, taken: bool) -> None:
    file = tmp_path / "id"
    file.write_bytes(Ed25519PrivateKey.generate().private_bytes(Encoding.PEM, PrivateFormat.OpenSSH, NoEncryption()))
    file.chmod(mode)
    tried: list[str] = []
    assert bool(list(_keys(Ssh(keys=(str(file),), agent=False), tried, 5))) == taken
    assert taken or f"chmod 600 {file}" in tried[0]


@pytest.mark.parametrize(
    "text", ["", "a word", "PuTTY-User-Key-File-3: ssh-rsa", "-----BEGIN OPENSSH PRIVATE KEY-----"]
)
def test_an_invalid_key_is_reported(tmp_path: Path, text: str) -> None:
    file = tmp_path / "id"
    file.write_text(text)
    tried: list[str] = []
    assert not list(_keys(Ssh(keys=(str(file),), agent=False), tried, 5))
    assert "not a private key" in tried[0]
