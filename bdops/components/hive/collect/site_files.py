"""Reads, over SSH, the hive-site.xml that each server would load at its next start."""

from __future__ import annotations

import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING

from bdops.collect.parallel import read_all
from bdops.components.hive.settings import METASTORE, USUAL_PORTS, Database
from bdops.components.hive.state import SiteFile
from bdops.core.model import Deployment, Instance
from bdops.core.timeouts import request_timeout
from bdops.errors import ConfigError
from bdops.transport.hadoop.site_xml import NotXml, has_includes, parse_site_xml
from bdops.transport.secrets import reveal

if TYPE_CHECKING:
    from bdops.transport.ssh.pool import SshPool

READ_S = 15.0
USER, PASSWORD = "javax.jdo.option.ConnectionUserName", "javax.jdo.option.ConnectionPassword"
URL = "javax.jdo.option.ConnectionURL"
CREDENTIAL_STORE = "hadoop.security.credential.provider.path"
_PLACEHOLDER = re.compile(r"\$\{|\{\{|^\**$")
_HOST = r"[\w.-]+(:\d+)?"
_URL = re.compile(
    rf"jdbc:(?P<kind>postgresql|mysql|mariadb)(:\w+)?://(?P<hosts>{_HOST}(,{_HOST})*)/(?P<name>[\w-]+)(?=\?|$)"
)
"""Matches a JDBC URL up to its options, which may contain a password."""
_OTHER_KIND = re.compile(r"jdbc:(derby|oracle|sqlserver)\b")


def read_site_files(deployment: Deployment, timeout_s: float, pool: SshPool | None) -> tuple[SiteFile, ...]:
    """Read each server's file. A failure goes into the `error` field."""
    files = {instance.name: _unread(instance) for instance in deployment.instances}
    if pool and (asked := [instance for instance in deployment.instances if files[instance.name].path]):
        limit_s = min(timeout_s, request_timeout(READ_S))
        addresses = {instance.host.name.lower(): instance.host.address.lower() for instance in deployment.instances}
        tasks = {instance.name: partial(_site_file, pool, instance, addresses, limit_s) for instance in asked}
        results = read_all(tasks, timeout_s=limit_s)
        files |= {**results.values, **{name: replace(files[name], error=why) for name, why in results.unread.items()}}
    return tuple(files.values())


def _unread(server: Instance) -> SiteFile:
    if server.settings.site_file and not server.host.ssh.none:
        return SiteFile(name=server.name, path=server.settings.site_file)
    why = "says `ssh: none`" if server.host.ssh.none else "names no `site_file`"
    return SiteFile(name=server.name, error=f"the inventory {why}")


def _site_file(pool: SshPool, server: Instance, addresses: Mapping[str, str], timeout_s: float) -> SiteFile:
    from bdops.transport.remote_text import read_text

    path, database, password = server.settings.site_file, server.settings.database, None
    text = read_text(pool, server, path, timeout_s=timeout_s)
    if database and database.password and METASTORE in server.roles:
        with suppress(ConfigError):  # HIVE_DATABASE reports this.
            password = reveal(database.password)
    own = dict.fromkeys(("localhost", "127.0.0.1"), server.host.address.lower())
    return parse_site_file(SiteFile(name=server.name, path=path), text, database, password, {**addresses, **own})


def parse_site_file(
    file: SiteFile,
    text: str,
    database: Database | None,
    password: str | None,
    addresses: Mapping[str, str] | None = None,
) -> SiteFile:
    """Fill in `file` from its text. `addresses` maps host names to addresses.

    The file's password is only compared, because logging in with it could lock the account.
    """
    try:
        values = parse_site_xml(text, trimmed=False)  # Hive takes a password with the blanks around it.
    except NotXml as e:
        return replace(file, broken=str(e))
    except ValueError as e:
        return replace(file, error=f"bdops cannot parse it ({e})")
    if not database or has_includes(text):
        return file
    file = _with_url(file, values.get(URL, "").strip(), database, addresses or {})
    return _with_login(file, values, database.user, password)


def _with_url(file: SiteFile, url: str, database: Database, addresses: Mapping[str, str]) -> SiteFile:
    if other := _OTHER_KIND.match(url):
        return replace(file, database="other database", url=other[0])
    if not (match := _URL.match(url)):
        return file
    if named := re.search(r"[?&]currentSchema=(\w+)(?:&|$)", url):
        file = replace(file, schema=named[1].lower())
    kind = "postgresql" if match["kind"] == "postgresql" else "mysql"
    is_there = any(
        database.address.lower() in (host, addresses.get(host)) and int(port or USUAL_PORTS[kind]) == database.tcp_port
        for host, _, port in (part.partition(":") for part in match["hosts"].lower().split(","))
    )
    # At another address a pooler may know the same database by another name.
    if kind != database.kind or (is_there and match["name"] != database.name):
        return replace(file, database="other database", url=match[0])
    return replace(file, database="same" if is_there else "other address", url=match[0])


def _with_login(file: SiteFile, values: Mapping[str, str], user: str, password: str | None) -> SiteFile:
    if _PLACEHOLDER.search(values.get(USER, "")):
        return file
    if values[USER].strip() != user:
        return replace(file, login="other user")
    if not password or values.get(CREDENTIAL_STORE) or _PLACEHOLDER.search(values.get(PASSWORD, "")):
        return file
    return replace(file, login="same" if values[PASSWORD] == password else "other password")
