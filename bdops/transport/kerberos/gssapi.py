"""GSSAPI as an initiator needs it, by the system's MIT krb5 (RFC 2744; MIT's extension gss_acquire_cred_from).

The library is wherever OpenSSH or curl is. By ctypes, as no package of Python's has it without a compiler. Its calls
may wait for a KDC for a minute: `bdops.transport.kerberos.login` gives them a deadline. A Context is
for one thread at a time.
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
_OF_GSS, _OF_MECHANISM = 1, 2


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


_BYTES = [  # kept, as C has only their addresses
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
    """What the library refuses. `code` is the mechanism's own number, which says why; its text is the message."""

    def __init__(self, major: int, minor: int) -> None:
        self.major, self.code = major, minor
        super().__init__(_text(minor, _OF_MECHANISM) if minor else _text(major, _OF_GSS))


@cache
def _library() -> ctypes.CDLL:
    """Raises OSError where there is none."""
    found = ctypes.CDLL(LIBRARY)
    for name, types in _CALLS.items():
        call = getattr(found, name)
        call.argtypes, call.restype = types, c_uint32
    return found


def _call(name: str, *args: Any) -> int:
    """The call's result. Raises GssError."""
    minor = c_uint32()
    major = int(getattr(_library(), name)(byref(minor), *args))
    if major & _FAILED:
        raise GssError(major, minor.value)
    return major


def _text(status: int, kind: int) -> str:
    more, texts = c_uint32(0), []
    while True:
        out = _Buffer()
        _library().gss_display_status(byref(c_uint32()), status, kind, byref(KERBEROS), byref(more), byref(out))
        texts.append(_taken(out).decode(errors="replace"))
        if not more.value:
            return "; ".join(texts)


def _taken(buffer: _Buffer) -> bytes:
    data = ctypes.string_at(buffer.value, buffer.length) if buffer.value else b""
    _library().gss_release_buffer(byref(c_uint32()), byref(buffer))
    return data


def _given(data: bytes) -> _Buffer:
    raw = ctypes.create_string_buffer(data, len(data))
    buffer = _Buffer(len(data), ctypes.cast(raw, c_void_p))
    buffer.kept = raw
    return buffer


class _Owned:
    """A handle of the library, released with its owner."""

    release: str
    more: tuple[Any, ...] = ()

    def __init__(self) -> None:
        self.handle = c_void_p()

    def __del__(self) -> None:
        if self.handle:
            getattr(_library(), self.release)(byref(c_uint32()), byref(self.handle), *self.more)


class Name(_Owned):
    """A PRINCIPAL is `user@REALM` or `service/host@REALM`: no DNS is asked.

    A SERVICE is `service@host`: the library finds the host's full name and realm, as krb5.conf says.
    """

    release = "gss_release_name"

    def __init__(self, text: str, kind: Kind = PRINCIPAL) -> None:
        super().__init__()
        _call("gss_import_name", byref(_given(text.encode())), byref(kind), byref(self.handle))


class Credential(_Owned):
    """A principal's own: of a keytab, from which the library gets its tickets, else of the ticket cache.

    Raises GssError. One from a keytab ends with its ticket, so it is to be had anew for each connection: that costs
    nothing while there is a ticket. `left_s`: how long it is good for; None: for ever.
    """

    release = "gss_release_cred"

    def __init__(self, principal: str | None = None, *, keytab: str | None = None, cache: str | None = None) -> None:
        super().__init__()
        told = {b"client_keytab": keytab, b"ccache": cache}
        pairs = [_Pair(key, value.encode()) for key, value in told.items() if value]
        store = _Store(len(pairs), (_Pair * len(pairs))(*pairs))
        # SPNEGO must be asked for, or it finds none.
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
    """A login to one server, and the protection of what is then said. `complete` when the server has proved itself.

    With `delegate` the server gets our ticket too, if that may be forwarded.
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
        """What to tell the server next, after what it said. Raises GssError."""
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
            byref(_given(token)),
            None,
            byref(out),
            byref(c_uint32()),
            None,
        )
        self.complete = not major & _CONTINUE
        return _taken(out)

    def sign(self, data: bytes) -> bytes:
        """What proves that the data are ours. Raises GssError."""
        out = _Buffer()
        _call("gss_get_mic", self.handle, 0, byref(_given(data)), byref(out))
        return _taken(out)

    def wrap(self, data: bytes, *, encrypted: bool) -> bytes:
        """Sealed, and where it must be, encrypted. Raises GssError."""
        out, was = _Buffer(), c_int()
        _call("gss_wrap", self.handle, int(encrypted), 0, byref(_given(data)), byref(was), byref(out))
        return _taken(out)

    def unwrap(self, data: bytes) -> tuple[bytes, bool]:
        """What the server said, and whether it was encrypted. Raises GssError for what was changed on its way."""
        out, was = _Buffer(), c_int()
        _call("gss_unwrap", self.handle, byref(_given(data)), byref(out), byref(was), None)
        return _taken(out), bool(was.value)

    def most_bytes(self, token_bytes: int, *, encrypted: bool) -> int:
        """How much fits into a token of this size."""
        found = c_uint32()
        _call("gss_wrap_size_limit", self.handle, int(encrypted), 0, token_bytes, byref(found))
        return found.value
