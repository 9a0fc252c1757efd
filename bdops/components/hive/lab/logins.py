"""Configures the lab's Hive for Kerberos, or for TLS and a password. With both, the login uses Kerberos.

No server uses the HTTP transport mode, because Hive 4.0.1 then listens on all addresses of this machine.
"""

from __future__ import annotations

import shutil
from pathlib import Path
from typing import Any

from bdops.components.hive.lab.releases import release_of
from bdops.components.hive.settings import METASTORE
from bdops.components.hive.snapshots import metastore_process
from bdops.lab import kdc, security
from bdops.lab.hosts import user
from bdops.lab.java import LEGACY, require
from bdops.lab.lab import Lab
from bdops.lab.security import OPERATOR

KEYSTORE = "keystore"
PROVIDER = Path(__file__).with_name("OnePassword.java")
BY_PASSWORD = {"hive.server2.authentication": "CUSTOM", "hive.server2.custom.authentication.class": PROVIDER.stem}


def name_of(lab: Lab, host: str) -> str:
    """Return the name by which Hive's servers know a host."""
    return kdc.host_name(host) if lab.kerberos else host


def site(lab: Lab, role: str, host: str, own: Path) -> dict[str, object]:
    """Return the authentication and TLS settings for a hive-site.xml in the directory `own`."""
    extra: dict[str, object] = {}
    if lab.secure:
        extra |= _tls(lab, role, own)
    if lab.kerberos:
        extra |= _kerberos(lab, role, host)
    elif lab.secure and role != METASTORE:
        extra |= BY_PASSWORD
    return extra


def _tls(lab: Lab, role: str, own: Path) -> dict[str, object]:
    store = {"path": own / "keys.p12", "password": security.password(lab, KEYSTORE), "type": "PKCS12"}
    ports = ("metastore",) if role == METASTORE else ("server2", "server2.webui")
    return {
        "hive.metastore.use.SSL": True,
        **{f"hive.metastore.truststore.{key}": value for key, value in (store | {"path": own / "ca.p12"}).items()},
        **{f"hive.{port}.keystore.{key}": value for port in ports for key, value in store.items()},
        "hive.server2.use.SSL": True,
        "hive.server2.webui.use.ssl": True,
        # A secured lab's ZooKeeper accepts only TLS, which bdops does not support for Hive's discovery.
        "hive.server2.support.dynamic.service.discovery": False,
    }


def _kerberos(lab: Lab, role: str, host: str) -> dict[str, object]:
    keytab, at = kdc.keytab(lab, host), f"{kdc.host_name(host)}@{kdc.REALM}"
    package = "thrift" if release_of(lab).before_3 else "metastore.security"
    both = {
        "hive.metastore.sasl.enabled": True,
        "hive.metastore.kerberos.keytab.file": keytab,
        "hive.metastore.kerberos.principal": f"hive/_HOST@{kdc.REALM}",
        # For doAs, each metastore must know the tokens that the other has issued.
        "hive.cluster.delegation.token.store.class": f"org.apache.hadoop.hive.{package}.DBTokenStore",
    }
    if role == METASTORE:
        return both
    if release_of(lab).before_4:
        # Tez 0.9 in local mode refuses its own client. MapReduce runs, but no reducer: that needs Hadoop's native code.
        both |= {"hive.execution.engine": "mr", "hive.stats.column.autogather": False}
    return both | {
        "hive.server2.authentication": "KERBEROS",
        "hive.server2.authentication.kerberos.keytab": keytab,
        "hive.server2.authentication.kerberos.principal": f"hive/{at}",
        "hive.server2.authentication.spnego.keytab": keytab,
        "hive.server2.authentication.spnego.principal": f"HTTP/{at}",
        "hive.server2.thrift.sasl.qop": "auth-conf",
        "hive.server2.enable.doAs": True,
        "hive.server2.webui.use.spnego": True,
        "hive.server2.webui.spnego.keytab": keytab,
        "hive.server2.webui.spnego.principal": f"HTTP/{at}",
        "hive.users.in.admin.role": OPERATOR,
        "yarn.resourcemanager.principal": f"yarn/{at}",  # Tez wants to know who would renew its tokens
    }


def prepare(lab: Lab, role: str, host: str, own: Path) -> None:
    """Write the files that `site` names."""
    if lab.kerberos:
        core = {
            "hadoop.security.authentication": "kerberos",
            "hadoop.security.authorization": True,
            "hadoop.rpc.protection": "privacy",
            # Tez requires that the server owns its directories, and here they belong to whoever runs the lab.
            "hadoop.security.auth_to_local": f"RULE:[2:$1](hive)s/.*/{user()}/\nDEFAULT",
            f"hadoop.proxyuser.{user()}.hosts": "*",
            f"hadoop.proxyuser.{user()}.users": OPERATOR,
        }
        (own / "core-site.xml").write_text(metastore_process.site_xml(core))
    if lab.secure:
        _write_stores(lab, host, own)
    if (lab.secure or lab.kerberos) and role != METASTORE and not (own / f"{PROVIDER.stem}.class").exists():
        source = shutil.copy(PROVIDER, own)
        jars = metastore_process.class_path([lab.jar_directory("hive")])
        options = ["-J-XX:TieredStopAtLevel=1", "-proc:none", "--release", str(LEGACY)]
        lab.run_java([require("javac"), *options, "-cp", jars, str(source)])


def _write_stores(lab: Lab, host: str, own: Path) -> None:
    """Write PKCS12 stores, because Hive cannot read PEM."""
    from cryptography import x509
    from cryptography.hazmat.primitives import serialization
    from cryptography.hazmat.primitives.serialization import pkcs12

    files, password = security.pem(lab, host), security.password(lab, KEYSTORE)
    key: Any = serialization.load_pem_private_key(files.key.read_bytes(), None)
    certificate = x509.load_pem_x509_certificate(files.certificate.read_bytes())
    locked = serialization.BestAvailableEncryption(password.encode())
    security.write_secret(
        own / "keys.p12", pkcs12.serialize_key_and_certificates(b"own", key, certificate, None, locked)
    )
    if not (own / "ca.p12").exists():
        keytool = [str(Path(require()).resolve().with_name("keytool")), "-importcert", "-noprompt"]
        stores = ["-file", str(security.ca_file(lab)), "-keystore", str(own / "ca.p12")]
        lab.run_java([*keytool, *stores, "-storepass:file", str(security.password_file(lab, KEYSTORE))])


def java_options(lab: Lab) -> list[str]:
    if not (lab.secure or lab.kerberos):
        return []
    password = [f"-Dlab.user={OPERATOR}", f"-Dlab.password.file={security.password_file(lab, OPERATOR)}"]
    return [*password, f"-Djava.security.krb5.conf={kdc.config_file(lab)}"] if lab.kerberos else password


def inventory(lab: Lab) -> dict[str, Any]:
    """Return the inventory settings that all servers share."""
    extra: dict[str, Any] = {}
    if lab.secure:
        extra |= {"tls": {"ca": str(security.ca_file(lab))}, "web_tls": True, "zookeeper": []}
    if lab.kerberos:
        extra |= {"auth": "kerberos", "kerberos": kdc.inventory(lab)}
    elif lab.secure:
        extra |= {"user": OPERATOR, "password": {"file": str(security.password_file(lab, OPERATOR))}}
    return extra


def inventory_of(lab: Lab, host: str) -> dict[str, Any]:
    return {"server_name": kdc.host_name(host)} if lab.kerberos else {}
