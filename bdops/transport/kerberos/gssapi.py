"""The initiator side of GSSAPI (RFC 2744), on the system's MIT krb5 through ctypes.

No Python package provides this without a compiler, and the library is present wherever OpenSSH or curl is. Calls can
wait a minute for a KDC, so `login.py` adds a deadline. A Context is not thread-safe.
"""

from __future__ import annotations

import ctypes
from ctypes import POINTER, byref, c_char_p, c_int, c_size_t, c_uint32, c_void_p
from functools import cache
from typing import Any

LIBRARY = "libgssapi_krb5.so.2"
DELEGATE, MUTUAL, REPLAY, SEQUENCE, CONFIDENTIAL, INTEGRITY = 1, 2, 4, 8, 16, 32
_INITIATE, _CONTINUE, _FAILED = 1, 1, 0xFFFF0000
_FOREVER = 0xFFFFFFFF
_GSS_CODE, _MECHANISM_CODE = 1, 2


class _Buffer(ctypes.Structure):
    _fields_ = (("length", c_size_t), ("value", c_void_p))


class _Oid(ctypes.Structure):
    _fields_ = (("length", c_uint32), ("elements", c_void_p))


class _OidSet(ctypes.Structure):
    _fields_ = (("count", c_size_t), ("elements", POINTER(_Oid)))


class _Pair(ctypes.Structure):
    _fields_ = (("key", c_char_p), ("value", c_char_p))


class _Store(ctypes.Structure):
    _fields_ = (("count", c_uint32), ("elements", POINTER(_Pair)))


_BYTES = [  # These must stay alive, because C has only their addresses.
    ctypes.create_string_buffer(der, len(der))
    for der in map(
        bytes.fromhex, ("2a864886f712010202", "2b0601050502", "2a864886f71201020201", "2a864886f71201020104")
    )
]
Mechanism = _Oid
Kind = _Oid
KERBEROS, SPNEGO, PRINCIPAL, SERVICE = (_Oid(len(raw), ctypes.cast(raw, c_void_p)) for raw in _BYTES)

_STATUS, _SIZE = POINTER(c_uint32), POINTER(c_uint32)
_BUFFER, _HANDLE, _OID = POINTER(_Buffer), POINTER(c_void_p), POINTER(_Oid)
_CALLS: dict[str, tuple[Any, ...]] = {
    "gss_import_name": (_STATUS, _BUFFER, _OID, _HANDLE),
    "gss_acquire_cred_from": (
        _STATUS, c_void_p, c_uint32, POINTER(_OidSet), c_int, POINTER(_Store), _HANDLE, c_void_p, _SIZE,
    ),
    "gss_init_sec_context": (
        _STATUS, c_void_p, _HANDLE, c_void_p, _OID, c_uint32, c_uint32, c_void_p, _BUFFER, c_void_p, _BUFFER,
        POINTER(c_uint32), c_void_p,
    ),
    "gss_get_mic": (_STATUS, c_void_p, c_uint32, _BUFFER, _BUFFER),
    "gss_wrap": (_STATUS, c_void_p, c_int, c_uint32, _BUFFER, POINTER(c_int), _BUFFER),
    "gss_unwrap": (_STATUS, c_void_p, _BUFFER, _BUFFER, POINTER(c_int), c_void_p),
    "gss_wrap_size_limit": (_STATUS, c_void_p, c_int, c_uint32, c_uint32, _SIZE),
    "gss_display_status": (_STATUS, c_uint32, c_int, _OID, POINTER(c_uint32), _BUFFER),
    "gss_release_buffer": (_STATUS, _BUFFER),
    "gss_release_name": (_STATUS, _HANDLE),
    "gss_release_cred": (_STATUS, _HANDLE),
    "gss_delete_sec_context": (_STATUS, _HANDLE, c_void_p),
}  # fmt: skip


class GssError(Exception):
    """An error of the library. `code` is the mechanism's minor status."""

    def __init__(self, major: int, minor: int) -> None:
        self.major, self.code = major, minor
        super().__init__(_status_text(minor, _MECHANISM_CODE) if minor else _status_text(major, _GSS_CODE))


@cache
def _library() -> ctypes.CDLL:
    """Load the library. Raises OSError if it is not installed."""
    library = ctypes.CDLL(LIBRARY)
    for name, types in _CALLS.items():
        call = getattr(library, name)
        call.argtypes, call.restype = types, c_uint32
    return library


def _call(name: str, *args: Any) -> int:
    """Call a function, and return its major status. Raises GssError."""
    minor = c_uint32()
    major = int(getattr(_library(), name)(byref(minor), *args))
    if major & _FAILED:
        raise GssError(major, minor.value)
    return major


def _status_text(status: int, kind: int) -> str:
    more, texts = c_uint32(0), []
    while True:
        out = _Buffer()
        _library().gss_display_status(byref(c_uint32()), status, kind, byref(KERBEROS), byref(more), byref(out))
        texts.append(_take_buffer(out).decode(errors="replace"))
        if not more.value:
            return "; ".join(texts)


def _take_buffer(buffer: _Buffer) -> bytes:
    data = ctypes.string_at(buffer.value, buffer.length) if buffer.value else b""
    _library().gss_release_buffer(byref(c_uint32()), byref(buffer))
    return data


def _make_buffer(data: bytes) -> _Buffer:
    raw = ctypes.create_string_buffer(data, len(data))
    buffer = _Buffer(len(data), ctypes.cast(raw, c_void_p))
    buffer.kept = raw
    return buffer


class _Owned:
    """A library handle that is released with its owner."""

    release: str
    more: tuple[Any, ...] = ()

    def __init__(self) -> None:
        self.handle = c_void_p()

    def __del__(self) -> None:
        if self.handle:
            getattr(_library(), self.release)(byref(c_uint32()), byref(self.handle), *self.more)


class Name(_Owned):
    """A name of one of two kinds.

    A PRINCIPAL is `user@REALM` or `service/host@REALM`, and needs no DNS. A SERVICE is `service@host`, whose full name
    and realm the library finds as krb5.conf specifies.
    """

    release = "gss_release_name"

    def __init__(self, text: str, kind: Kind = PRINCIPAL) -> None:
        super().__init__()
        _call("gss_import_name", byref(_make_buffer(text.encode())), byref(kind), byref(self.handle))


class Credential(_Owned):
    """A principal's credential, from a keytab or from the ticket cache. `left_s` is its lifetime, or None if unlimited.

    A credential from a keytab expires with its ticket, so acquire one for each connection. That is free while the
    ticket is valid. Raises GssError.
    """

    release = "gss_release_cred"

    def __init__(self, principal: str | None = None, *, keytab: str | None = None, cache: str | None = None) -> None:
        super().__init__()
        sources = {b"client_keytab": keytab, b"ccache": cache}
        pairs = [_Pair(key, value.encode()) for key, value in sources.items() if value]
        store = _Store(len(pairs), (_Pair * len(pairs))(*pairs))
        # SPNEGO finds no credential unless it is requested explicitly.
        mechanisms = _OidSet(2, (_Oid * 2)(KERBEROS, SPNEGO))
        name, left_s = Name(principal) if principal else None, c_uint32()
        _call(
            "gss_acquire_cred_from",
            name.handle if name else None,
            _FOREVER,
            byref(mechanisms),
            _INITIATE,
            byref(store) if pairs else None,
            byref(self.handle),
            None,
            byref(left_s),
        )
        self.left_s = None if left_s.value == _FOREVER else left_s.value


class Context(_Owned):
    """A security context with one server. It is `complete` when the server has authenticated itself.

    With `delegate`, a forwardable ticket is passed to the server.
    """

    release = "gss_delete_sec_context"
    more = (None,)

    def __init__(
        self, server: Name, credential: Credential, *, mechanism: Mechanism = KERBEROS, delegate: bool = False
    ) -> None:
        super().__init__()
        self.complete = False
        self._server, self._credential, self._mechanism = server, credential, mechanism
        self._flags = MUTUAL | REPLAY | SEQUENCE | CONFIDENTIAL | INTEGRITY | (DELEGATE if delegate else 0)

    def step(self, token: bytes = b"") -> bytes:
        """Process the server's token, and return the next token to send. Raises GssError."""
        out = _Buffer()
        major = _call(
            "gss_init_sec_context",
            self._credential.handle,
            byref(self.handle),
            self._server.handle,
            byref(self._mechanism),
            self._flags,
            0,
            None,
            byref(_make_buffer(token)),
            None,
            byref(out),
            byref(c_uint32()),
            None,
        )
        self.complete = not major & _CONTINUE
        return _take_buffer(out)

    def sign(self, data: bytes) -> bytes:
        """Return a message integrity code. Raises GssError."""
        out = _Buffer()
        _call("gss_get_mic", self.handle, 0, byref(_make_buffer(data)), byref(out))
        return _take_buffer(out)

    def wrap(self, data: bytes, *, encrypted: bool) -> bytes:
        """Protect data for sending, with encryption if requested. Raises GssError."""
        out, was_encrypted = _Buffer(), c_int()
        _call("gss_wrap", self.handle, int(encrypted), 0, byref(_make_buffer(data)), byref(was_encrypted), byref(out))
        return _take_buffer(out)

    def unwrap(self, data: bytes) -> tuple[bytes, bool]:
        """Return the server's data, and whether it was encrypted. Raises GssError if it was altered."""
        out, was_encrypted = _Buffer(), c_int()
        _call("gss_unwrap", self.handle, byref(_make_buffer(data)), byref(out), byref(was_encrypted), None)
        return _take_buffer(out), bool(was_encrypted.value)

    def most_bytes(self, token_bytes: int, *, encrypted: bool) -> int:
        """Return how many bytes fit into a token of this size."""
        limit = c_uint32()
        _call("gss_wrap_size_limit", self.handle, int(encrypted), 0, token_bytes, byref(limit))
        return limit.value
