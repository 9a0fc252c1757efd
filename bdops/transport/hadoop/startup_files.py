"""Check over SSH that the XML files which an HDFS or YARN server would read at its next start are valid."""

from __future__ import annotations

import posixpath
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor

from bdops.core.model import Instance
from bdops.errors import BdopsError
from bdops.plugin.driver import StartupCheck
from bdops.transport.hadoop.site_xml import NotXml, has_includes
from bdops.transport.remote_text import read_text
from bdops.transport.ssh.pool import MAX_CONNECTS, SshPool

READ_S = 20.0


def check_startup(pool: SshPool, servers: Sequence[Instance]) -> Mapping[str, StartupCheck]:
    """Check each server's `site_file` and the core-site.xml beside it. An unreachable host raises nothing."""
    with ThreadPoolExecutor(MAX_CONNECTS) as threads:
        return dict(threads.map(lambda server: (server.name, _next_start(pool, server)), servers))


def _next_start(pool: SshPool, server: Instance) -> StartupCheck:
    own, unchecked = server.settings.site_file, []
    for path in (own, posixpath.join(posixpath.dirname(own), "core-site.xml")):
        try:
            # Many sudoers files allow only systemctl, and report every other attempt.
            if has_includes(read_text(pool, server, path, timeout_s=READ_S, sudo=False)):
                unchecked.append(f"{path} includes other files, which bdops does not read")
        except NotXml as e:
            return StartupCheck(fault=f"{path}: {e}")
        except ValueError as e:
            unchecked.append(f"bdops cannot parse {path} ({e})")
        except BdopsError as e:
            if e.code != "FILE_FAILED":
                return StartupCheck(unchecked=e.message)
            unchecked.append(f"{e.message} (see `site_file` in the inventory)")
    return StartupCheck(unchecked=next(iter(unchecked), None))
