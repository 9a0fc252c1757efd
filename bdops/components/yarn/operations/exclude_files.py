"""The ResourceManagers' exclude and include files, over SSH. Each has its own, and goes by them once it is active."""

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


def files_of(deployment: Deployment, state: YarnState) -> Iterator[tuple[Instance, str]]:
    """Each ResourceManager that has an exclude file, with its path."""
    paths = exclude_paths(state)
    return ((i, paths[i.name]) for i in deployment.instances if paths.get(i.name))


def names_in(text: str) -> tuple[str, ...]:
    """Of a plain file, or one in XML (HostsFileReader). Pure."""
    if not text.lstrip().startswith("<"):
        return tuple(parse_exclusions(text, 0))
    lists = re.findall(r"<name>(.*?)</name>", re.sub(r"<!--.*?-->", "", text, flags=re.DOTALL), re.DOTALL)
    return tuple(name.strip().lower() for names in lists for name in names.split(","))


def included_in(text: str) -> tuple[str, ...]:
    """An include file is always plain, and YARN minds its capitals. Pure."""
    lines = (takewhile(lambda word: not word.startswith("#"), line.split()) for line in text.splitlines())
    return tuple(word for words in lines for word in words)


def with_excluded(pool: SshPool, deployment: Deployment, state: YarnState, *, timeout_s: float) -> YarnState:
    """The state with what the files say; never raises. YARN also takes an address there for the node that has it."""
    until = time.monotonic() + timeout_s
    out = {i.name: path for i, path in files_of(deployment, state)}
    let_in = {name: path for name, path in include_paths(state).items() if path}
    tasks = {
        f"{kind} {i.name}": partial(read_text, pool, i, paths[i.name], timeout_s=CALL_S)
        for kind, paths in (("out", out), ("in", let_in))
        for i in deployment.instances
        if i.name in paths
    }
    found = read_all(tasks, timeout_s=timeout_s)
    texts: Mapping[str, str] = found.values
    excluded = tuple(
        ExcludeFile(instance=name, names=names_in(texts.get(f"out {name}", "")), error=found.unread.get(f"out {name}"))
        for name in out
    )
    included = tuple(
        IncludeFile(instance=name, names=included_in(texts.get(f"in {name}", "")), error=found.unread.get(f"in {name}"))
        for name in let_in
    )
    state = replace(state, excluded=excluded, included=included)
    names = [name for file in excluded for name in file.names] + [name for file in included for name in file.names]
    if not state.nodes or not any(map(is_ip, names)):
        return state
    lookups = {node.host: partial(resolve_addresses, node.host) for node in state.nodes}
    at = read_all(lookups, timeout_s=max(0.0, until - time.monotonic()), at_once=LOOKUPS_AT_ONCE).values
    nodes = tuple(replace(node, addresses=tuple(sorted(at.get(node.host, ())))) for node in state.nodes)
    return replace(state, nodes=nodes)


def of_others(pool: SshPool, manager: Instance, path: str, kept: Sequence[AccessFile]) -> dict[str, str]:
    """The fields of an ExcludeFile that say whether another system goes by it too. Never raises."""
    doubt = None
    for file in kept:
        name = file.server.name
        if file.server.host.address != manager.host.address:
            if file.path == path:
                doubt = f"{name} has {path} too, on its own host: if that is shared or copied, a drain hits both"
        elif file.path is None:
            doubt = f"it is not known whether {name} goes by {path} too: {file.error}"
        else:
            try:
                if file.path == path or is_one_file(pool, manager, path, file.path, timeout_s=CALL_S):
                    return {"shared": name}
            except BdopsError as e:
                doubt = f"it is not known whether {name} goes by {path} too: {e.message}"
    return {"doubt": doubt} if doubt else {}
