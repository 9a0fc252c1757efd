"""A client's side of TLS, made of what the inventory says."""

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
"""Why there is no context, and the file that was at hand."""
_kept: dict[Tls, tuple[float, ssl.SSLContext | _Failure]] = {}
_making: dict[Tls, Lock] = {}


def tls_context(tls: Tls, *, where: str | None = None, code: str | None = None) -> ssl.SSLContext:
    """One for all servers with the same settings: each costs 20 ms or more, and there may be hundreds of servers.

    It is made anew after a minute, as certificates are renewed while a job runs. Raises ConfigError for files that
    cannot be used, and for a secret that is not to be had. `where` and `code` are those of the error.
    """
    asked_at = time.monotonic()
    with _making.setdefault(tls, Lock()):
        since, made = _kept.get(tls, (float("-inf"), None))
        # Who waited for an attempt that failed does not try again: a password's command may take long to fail.
        if made is None or since < (asked_at if isinstance(made, tuple) else time.monotonic() - KEPT_S):
            made = _made(tls)
            _kept[tls] = time.monotonic(), made
    if isinstance(made, ssl.SSLContext):
        return made
    error, at_hand = made
    if isinstance(error, ConfigError):
        raise error
    if isinstance(error, stores.BadStore):
        file, why = _name(at_hand), str(error)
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


def _made(tls: Tls) -> ssl.SSLContext | _Failure:
    at_hand: str | SecretRef | None = tls.ca
    try:
        context = _trusting(tls)
        if tls.cert:
            at_hand = tls.key or tls.cert
            _show_who_we_are(context, tls, tls.cert)
    except (ConfigError, stores.BadStore, OSError, ValueError) as e:
        return e.with_traceback(None), at_hand  # it is kept, and the passwords there are not to be
    return context


def _trusting(tls: Tls) -> ssl.SSLContext:
    """What is said of the servers: whom we trust, and with what."""
    if tls.ca is None:
        context = ssl.create_default_context()
    elif stores.is_pem(data := _content(tls.ca)):
        # Comments in such files may have any letters.
        context = ssl.create_default_context(cadata=data.decode("ascii", "ignore"))
    else:
        # It opens what everybody may know: others may read this password too.
        password = _revealed(tls.ca_password, public=True)
        context = ssl.create_default_context(cadata=stores.authorities(data, password))
    # Python 3.13 refuses authorities without a key usage, such as those that Elasticsearch makes.
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    # As Java does: what is named is trusted, be it no root but the server's own certificate.
    context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
    context.check_hostname = tls.verify and tls.verify_name
    if not tls.verify:
        context.verify_mode = ssl.CERT_NONE
        # urllib3 warns with every connection, and the inventory wants it so.
        warnings.filterwarnings("ignore", message="Unverified HTTPS request")
    return context


def _show_who_we_are(context: ssl.SSLContext, tls: Tls, cert: str) -> None:
    password, own = _revealed(tls.key_password), _content(cert)
    if not stores.is_pem(own):
        if tls.key not in (None, cert):
            raise stores.BadStore(f"the key is in {cert}, which is a keystore", "leave out `key`")
        own, password = stores.identity(own, password, tls.key_alias), None
    elif isinstance(tls.key, SecretRef):
        own = stores.rewrap_pem(_revealed(tls.key) or "").encode() + b"\n" + own
    elif tls.key:
        own = _content(tls.key) + b"\n" + own
    with _in_memory(own) as file:
        try:
            # Without any password OpenSSL would ask for one at the terminal.
            context.load_cert_chain(file, password=password or "")
        except ssl.SSLError as e:
            if "MISMATCH" in (e.reason or ""):
                raise stores.BadStore(
                    "it is not the key of the certificate",
                    f"was only one of the two renewed? Our own certificate must be the first one in {_name(cert)}",
                ) from None
            if b"PRIVATE KEY-----" not in own:
                raise stores.BadStore("it has no private key in PEM", "let `key` name the key's file") from None
            if b"ENCRYPTED" in own:
                wrong = stores.wrong_password("key_password", "openssl pkey -noout -in FILE")
                raise (wrong if password else stores.no_password("key_password")) from None
            raise


@contextmanager
def _in_memory(data: bytes) -> Iterator[str]:
    """A file for who takes nothing else: on no disk, and gone with this process whatever ends it."""
    # Not by memfd_create: Python has it only where it was built for a newer glibc, and those of uv and conda are not.
    with TemporaryFile(dir="/dev/shm") as file:
        file.write(data)
        file.flush()
        yield f"/proc/self/fd/{file.fileno()}"


def _content(text_or_file: str) -> bytes:
    if stores.is_pem(text_or_file.encode()):
        return stores.rewrap_pem(text_or_file).encode()
    return Path(text_or_file).expanduser().read_bytes()


def _name(said: str | SecretRef | None) -> str:
    """For messages."""
    return "the certificates in the inventory" if stores.is_pem(str(said).encode()) else str(said)


def _revealed(ref: SecretRef | None, *, public: bool = False) -> str | None:
    if ref is None:
        return None
    from bdops.transport.secrets import reveal

    return reveal(ref, public=public)
