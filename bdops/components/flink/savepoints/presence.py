"""Whether a savepoint still exists. Flink has no request for that, so bdops looks where the savepoint was written."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from urllib.parse import urlsplit

from bdops.core.model import Deployment
from bdops.core.timeouts import request_timeout
from bdops.core.units import listed
from bdops.errors import BdopsError, OperationFailed, StateUnknown
from bdops.hosts.ssh import SshPool
from bdops.hosts.ssh_files import open_remote
from bdops.snapshots.places import has_file

METADATA = "_metadata"
"""The file that Flink writes last, and without which a savepoint cannot be restored."""
LOOK_S = 20.0


def require_present(url: str, flink: Deployment, neighbours: Sequence[Deployment]) -> None:
    """Raise OperationFailed (BACKUP_GONE) if the savepoint is not there, and another BdopsError if that is unknown."""
    place = urlsplit(url, allow_fragments=False)
    file = f"{place.path.rstrip('/')}/{METADATA}"
    hdfs = next((one for one in neighbours if one.component == "hdfs"), None)
    if place.scheme in ("", "file"):
        present = _is_on_a_host(file, flink)
    elif place.scheme == "hdfs" and hdfs:
        present = has_file(hdfs, file, request_timeout(LOOK_S))
    else:
        raise StateUnknown(f"the inventory gives bdops no access to {place.scheme}: storage", where=url)
    if not present:
        raise OperationFailed(f"{url} is gone, or has no {METADATA}", where=url, code="BACKUP_GONE")


def _is_on_a_host(file: str, flink: Deployment) -> bool:
    """Look on this machine, which may have the share mounted, and then on Flink's hosts."""
    with suppress(OSError):
        if Path(file).stat().st_size:
            return True
    hosts = {instance.host.name: instance.host for instance in flink.instances}.values()
    errors: list[BdopsError] = []
    with SshPool(hosts) as pool:
        for host in hosts:
            try:
                with open_remote(pool, host, timeout_s=request_timeout(LOOK_S)) as remote:
                    if (found := remote.status(file, follow=True)) and found.size_bytes:
                        return True
            except BdopsError as e:
                errors.append(e)
    if len(errors) == len(hosts):
        raise StateUnknown(f"no host could be searched: {listed([e.message for e in errors], 1)}", where=file)
    return False
