"""Builds client TLS contexts from the inventory's settings."""

from __future__ import annotations

import ssl
import time
import warnings
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryFile
from threading import Lock

from bdops.core.model import SecretRef, Tls
from bdops.errors import ConfigError
from bdops.transport.keystores import stores

KEPT_S = 60.0
_Failure = tuple[Exception, str | SecretRef | None]
"""The error, and the file that was being loaded."""
_cache: dict[Tls, tuple[float, ssl.SSLContext | _Failure]] = {}
_build_locks: dict[Tls, Lock] = {}


def tls_context(tls: Tls, *, where: str | None = None, code: str | None = None) -> ssl.SSLContext:
    """Return a context, cached per settings because each costs 20 ms or more and there may be hundreds of servers.

    It is rebuilt after a minute, because certificates can be renewed during a job. Raises ConfigError, with `where` and
    `code`, for unusable files or an unavailable secret.
    """
    asked_at = time.monotonic()
    with _build_locks.setdefault(tls, Lock()):
        since, made = _cache.get(tls, (float("-inf"), None))
        # A caller that waited for a failed attempt does not retry, because a password command can be slow to fail.
        if made is None or since < (asked_at if isinstance(made, tuple) else time.monotonic() - KEPT_S):
            made = _build_context(tls)
            _cache[tls] = time.monotonic(), made
    if isinstance(made, ssl.SSLContext):
        return made
    error, source = made
    if isinstance(error, ConfigError):
        raise error
    if isinstance(error, stores.BadStore):
        file, why = _name(source), str(error)
        for key, ref in (("`ca_password`", tls.ca_password), ("`key_password`", tls.key_password)):
            why = why.replace(key, str(ref)) if ref else why
        hint = error.hint.replace("FILE", file)
        raise ConfigError(f"cannot use {file}: {why}", where=where, hint=hint, code=code)
    files = ", ".join(_name(f) for f in (tls.ca, tls.cert, tls.key) if f)
    raise ConfigError(
        f"cannot use the TLS files {files}: {error}",
        where=where,
        hint="`ca`, `cert` and `key` name files on this machine: PEM, PKCS12 or JKS",
        code=code,
    )


def _build_context(tls: Tls) -> ssl.SSLContext | _Failure:
    source: str | SecretRef | None = tls.ca
    try:
        context = _verifying_context(tls)
        if tls.cert:
            source = tls.key or tls.cert
            _load_client_certificate(context, tls, tls.cert)
    except (ConfigError, stores.BadStore, OSError, ValueError) as e:
        return e.with_traceback(None), source  # the traceback's frames hold passwords
    return context


def _verifying_context(tls: Tls) -> ssl.SSLContext:
    """Return a context that verifies servers as configured."""
    if tls.ca is None:
        context = ssl.create_default_context()
    elif stores.is_pem(data := _content(tls.ca)):
        # Comments in PEM files may contain non-ASCII characters.
        context = ssl.create_default_context(cadata=data.decode("ascii", "ignore"))
    else:
        # A truststore holds only public data, so its password file may be world-readable.
        password = _revealed(tls.ca_password, public=True)
        context = ssl.create_default_context(cadata=stores.authorities(data, password))
    # Python 3.13 rejects CAs without a key usage, such as those that Elasticsearch generates.
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    # Trust any listed certificate even if it is not a root, as Java does.
    context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
    context.check_hostname = tls.verify and tls.verify_name
    if not tls.verify:
        context.verify_mode = ssl.CERT_NONE
        # urllib3 would warn on every connection, although the inventory asks for this.
        warnings.filterwarnings("ignore", message="Unverified HTTPS request")
    return context


def _load_client_certificate(context: ssl.SSLContext, tls: Tls, cert: str) -> None:
    password, own = _revealed(tls.key_password), _content(cert)
    if not stores.is_pem(own):
        if tls.key not in (None, cert):
            raise stores.BadStore(f"the key is in {cert}, which is a keystore", "Remove `key`.")
        own, password = stores.identity(own, password, tls.key_alias), None
    elif isinstance(tls.key, SecretRef):
        own = stores.rewrap_pem(_revealed(tls.key) or "").encode() + b"\n" + own
    elif tls.key:
        own = _content(tls.key) + b"\n" + own
    with _in_memory(own) as file:
        try:
            # Without a password argument, OpenSSL would prompt on the terminal.
            context.load_cert_chain(file, password=password or "")
        except ssl.SSLError as e:
            if "MISMATCH" in (e.reason or ""):
                raise stores.BadStore(
                    "it is not the key of the certificate",
                    f"Check that both were renewed, and that the client certificate comes first in {_name(cert)}.",
                ) from None
            if b"PRIVATE KEY-----" not in own:
                raise stores.BadStore("it has no private key in PEM", "Set `key` to the key's file.") from None
            if b"ENCRYPTED" in own:
                wrong = stores.wrong_password("key_password", "openssl pkey -noout -in FILE")
                raise (wrong if password else stores.no_password("key_password")) from None
            raise


@contextmanager
def _in_memory(data: bytes) -> Iterator[str]:
    """Yield a path for APIs that accept only files. The data is never on disk, and disappears with the process."""
    # Python builds from uv and conda lack memfd_create, because they target an older glibc.
    with TemporaryFile(dir="/dev/shm") as file:
        file.write(data)
        file.flush()
        yield f"/proc/self/fd/{file.fileno()}"


def _content(text_or_file: str) -> bytes:
    if stores.is_pem(text_or_file.encode()):
        return stores.rewrap_pem(text_or_file).encode()
    return Path(text_or_file).expanduser().read_bytes()


def _name(source: str | SecretRef | None) -> str:
    """Name a certificate source in a message."""
    return "the certificates in the inventory" if stores.is_pem(str(source).encode()) else str(source)


def _revealed(ref: SecretRef | None, *, public: bool = False) -> str | None:
    if ref is None:
        return None
    from bdops.transport.secrets import reveal

    return reveal(ref, public=public)
