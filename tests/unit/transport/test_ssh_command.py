"""The end of a command, between paramiko's own client and server."""

from __future__ import annotations

import socket
import threading
import time

import paramiko

from bdops.transport.ssh.command import _collect


class Open(paramiko.ServerInterface):
    def check_auth_none(self, username: str) -> int:
        return paramiko.AUTH_SUCCESSFUL

    def get_allowed_auths(self, username: str) -> str:
        return "none"

    def check_channel_request(self, kind: str, chanid: int) -> int:
        return paramiko.OPEN_SUCCEEDED


def test_a_finished_commands_output_is_read_even_after_the_deadline() -> None:
    ours, theirs = socket.socketpair()
    server, client = paramiko.Transport(theirs), paramiko.Transport(ours)
    try:
        server.add_server_key(paramiko.ECDSAKey.generate())
        server.start_server(event=threading.Event(), server=Open())
        client.start_client(timeout=30)
        client.auth_none("somebody")
        channel = client.open_session(timeout=30)
        channel.fileno()
        there = server.accept(30)
        there.sendall(b"hello")
        there.send_exit_status(0)
        there.close()
        assert channel.status_event.wait(30)
        while not channel.closed:
            time.sleep(0.01)
        results: list[object] = []
        late = time.monotonic() - 1
        reader = threading.Thread(target=lambda: results.append(_collect(channel, late, 100, None)), daemon=True)
        reader.start()
        reader.join(5)
        assert results
        (stdout, _, _), _, ended = results[0]  # type: ignore[misc]
        assert (bytes(stdout), ended) == (b"hello", True)
    finally:
        client.close()
        server.close()
