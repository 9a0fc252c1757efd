"""Passwords in the settings and errors of saved states reach no output. This covers systems without a secured lab."""

from __future__ import annotations

import json
import sys
from pathlib import Path
from socket import socket
from typing import Any

import pytest

from bdops.__main__ import run
from bdops.cli.session import Session
from bdops.collect.state_file import load_state, save_state
from bdops.commands.root import root_command
from bdops.core.model import SecretRef
from bdops.registry import COMPONENTS, component
from bdops.render.notification import send
from bdops.transport.secrets import reveal
from tests.support.canaries import CANARY
from tests.support.sample_states import states
from tests.support.servers import serving

SETTINGS = {"settings", "conf", "persistent", "transient"}
ERRORS = {"error", "diagnostics", "message", "reason", "sql"}
URL = f"jdbc:mysql://db/x?password={CANARY};{CANARY}"


def with_passwords(data: Any, key: str = "") -> Any:
    if isinstance(data, list):
        return [with_passwords(inner, key) for inner in data]
    if isinstance(data, dict):
        masked = {name: with_passwords(inner, name) for name, inner in data.items()}
        is_flat = key in SETTINGS and all(isinstance(value, str) for value in data.values())
        return masked | ({"ldap.bind_password": f"{CANARY} {CANARY}", "store.url": URL} if is_flat else {})
    return f"{data} {URL}" if isinstance(data, str) and key in ERRORS else data


def commands_with_state(name: str) -> list[str]:
    """Return a system's commands that accept a saved state and need no arguments."""
    group: Any = root_command().get_command(None, name)  # type: ignore[attr-defined]
    params = {verb: group.get_command(None, verb).params for verb in group.list_commands(None)}
    return [
        verb
        for verb, own in params.items()
        if any("--state" in p.opts for p in own) and not any(p.required or p.name == "accept_risk" for p in own)
    ]


@pytest.fixture(autouse=True)
def _no_configuration(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    for variable in ("HOME", "XDG_CONFIG_HOME", "BDOPS_STATE_DIR"):
        monkeypatch.setenv(variable, str(tmp_path))
    monkeypatch.delenv("BDOPS_INVENTORY", raising=False)


@pytest.mark.parametrize("name", COMPONENTS)
def test_no_format_shows_a_password_of_a_state(name: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    planted = (json.dumps(with_passwords(data)) for data, _ in states(name, odd=False))
    data = json.loads(max(planted, key=lambda text: text.count(CANARY)))
    data["unread"] = {**data.get("unread", {}), "settings": f"cannot open {URL}"}
    file, page = tmp_path / "state.json", tmp_path / "page.html"
    file.write_text(json.dumps(data))
    for verb in commands_with_state(name):
        for output in ("table", "json", "yaml", "name", *(("nagios", "prometheus") if verb == "check" else ())):
            html = ("--html", str(page)) if output == "table" else ()
            run([name, verb, "--state", str(file), "-v", "-o", output, *html])
            printed = "".join(capsys.readouterr()) + page.read_text()
            assert "internal error" not in printed
            assert CANARY not in printed, (verb, output, printed[: printed.find(CANARY)][-200:])
    save_state(load_state(file, {name: component(name).state}), tmp_path / "saved.json")
    assert CANARY not in (tmp_path / "saved.json").read_text()


def test_neither_a_print_nor_a_traceback_has_a_resolved_secret(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    def careless_command(*_: object) -> None:
        value = reveal(SecretRef(env="PLANTED"))
        print("out", value)
        print("err", value, file=sys.stderr)
        raise KeyError(value)

    monkeypatch.setenv("PLANTED", CANARY)
    monkeypatch.setattr(Session, "inventory", careless_command)
    assert run(["inventory", "show", "-vv"]) == 70
    out, err = capsys.readouterr()
    assert out == "out ***\n"
    assert err.startswith("err ***\nTraceback")
    assert CANARY not in err


def test_a_notification_has_no_password() -> None:
    received = bytearray()

    def receiver(connection: socket) -> None:
        while not received.endswith(b"}") and (more := connection.recv(65536)):
            received.extend(more)
        connection.sendall(b"HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n")

    with serving(receiver) as port:
        send(f"json://127.0.0.1:{port}/", f"cannot open {URL}", f"cannot open {URL}", where="a test")
    assert received.count(b"password=***") == 2
    assert CANARY.encode() not in received
