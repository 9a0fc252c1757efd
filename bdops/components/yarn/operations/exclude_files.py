"""Reads the exclude and include files over SSH. Each ResourceManager applies its own when it becomes active."""

from __future__ import annotations

import re
import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from itertools import takewhile

from bdops.collect.parallel import read_all
from bdops.components.yarn.facts import exclude_paths, include_paths
from bdops.components.yarn.state import ExcludeFile, IncludeFile, YarnState
from bdops.core.model import Deployment, Instance, is_ip
from bdops.errors import BdopsError
from bdops.plugin.driver import AccessFile
from bdops.transport.dns import resolve_addresses
from bdops.transport.hadoop.hosts_file import parse_exclusions
from bdops.transport.remote_text import is_one_file, read_text
from bdops.transport.ssh.pool import SshPool

CALL_S = 20.0
LOOKUPS_AT_ONCE = 64


def exclude_file_locations(deployment: Deployment, state: YarnState) -> Iterator[tuple[Instance, str]]:
    """Yield each ResourceManager that has an exclude file, with its path."""
    paths = exclude_paths(state)
    return ((i, paths[i.name]) for i in deployment.instances if paths.get(i.name))


def parse_exclude_file(text: str) -> tuple[str, ...]:
    """Parse an exclude file in plain text or XML, as HostsFileReader does."""
    if not text.lstrip().startswith("<"):
        return tuple(parse_exclusions(text, 0))
    lists = re.findall(r"<name>(.*?)</name>", re.sub(r"<!--.*?-->", "", text, flags=re.DOTALL), re.DOTALL)
    return tuple(name.strip().lower() for names in lists for name in names.split(","))


def parse_include_file(text: str) -> tuple[str, ...]:
    """Parse an include file, which is always plain text and case-sensitive."""
    lines = (takewhile(lambda word: not word.startswith("#"), line.split()) for line in text.splitlines())
    return tuple(word for words in lines for word in words)


def with_host_files(pool: SshPool, deployment: Deployment, state: YarnState, *, timeout_s: float) -> YarnState:
    """Add the files to the state, recording errors in it. If a file lists addresses, also resolve the nodes."""
    until = time.monotonic() + timeout_s
    exclude_files = {i.name: path for i, path in exclude_file_locations(deployment, state)}
    include_files = {name: path for name, path in include_paths(state).items() if path}
    tasks = {
        f"{kind} {i.name}": partial(read_text, pool, i, paths[i.name], timeout_s=CALL_S)
        for kind, paths in (("out", exclude_files), ("in", include_files))
        for i in deployment.instances
        if i.name in paths
    }
    results = read_all(tasks, timeout_s=timeout_s)
    texts: Mapping[str, str] = results.values
    excluded = tuple(
        ExcludeFile(
            instance=name,
            names=parse_exclude_file(texts.get(f"out {name}", "")),
            error=results.unread.get(f"out {name}"),
        )
        for name in exclude_files
    )
    included = tuple(
        IncludeFile(
            instance=name, names=parse_include_file(texts.get(f"in {name}", "")), error=results.unread.get(f"in {name}")
        )
        for name in include_files
    )
    return _with_addresses(replace(state, excluded=excluded, included=included), until)


def _with_addresses(state: YarnState, until: float) -> YarnState:
    names = [name for excluded in state.excluded or () for name in excluded.names]
    names += [name for included in state.included or () for name in included.names]
    if not state.nodes or not any(map(is_ip, names)):
        return state
    lookups = {node.host: partial(resolve_addresses, node.host) for node in state.nodes}
    addresses = read_all(lookups, timeout_s=max(0.0, until - time.monotonic()), at_once=LOOKUPS_AT_ONCE).values
    nodes = tuple(replace(node, addresses=tuple(sorted(addresses.get(node.host, ())))) for node in state.nodes)
    return replace(state, nodes=nodes)


def find_sharing(pool: SshPool, manager: Instance, path: str, access_files: Sequence[AccessFile]) -> dict[str, str]:
    """Return the ExcludeFile fields that say whether another system uses the same file."""
    doubt = None
    for file in access_files:
        name = file.server.name
        if file.server.host.address != manager.host.address:
            if file.path == path:
                doubt = (
                    f"{name} also uses {path} on its own host; if the file is shared or copied, a drain affects both"
                )
        elif file.path is None:
            doubt = f"it is unknown whether {name} uses {path} too: {file.error}"
        else:
            try:
                if file.path == path or is_one_file(pool, manager, path, file.path, timeout_s=CALL_S):
                    return {"shared": name}
            except BdopsError as e:
                doubt = f"it is unknown whether {name} uses {path} too: {e.message}"
    return {"doubt": doubt} if doubt else {}
