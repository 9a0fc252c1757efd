"""Shell completion. It must be fast, so it does not import Typer.

Commands and options come from the generated `completion_tree.json`. Cluster, host, instance and topic names come from a
cache that other commands write. Completion never loads an inventory or queries a server.
"""

from __future__ import annotations

import json
import os
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from itertools import chain, islice, pairwise
from pathlib import Path
from typing import Any

TREE = Path(__file__).with_name("completion_tree.json")
FORMATS = ("table", "json", "yaml", "name", "nagios", "prometheus")
MAX_OFFERS = 500
"""The maximum number of candidates. More would only slow down the shell."""
MAX_TOPICS = 5000
FILES = "files"
FOLDER = "completion"
"""The subdirectory of the state directory that holds the cached names."""

Offer = tuple[str, str]
"""A candidate word and its description."""


@dataclass(frozen=True, slots=True)
class Position:
    """The cursor's context: the command, the kind of value that is expected, and the possible subcommands."""

    node: Mapping[str, Any]
    kind: str | None
    commands: Mapping[str, Any] = field(default_factory=dict)
    is_of_option: bool = False
    path: tuple[str, ...] = ()
    """The command's name, word by word."""


def complete(tree: Mapping[str, Any], words: Sequence[str], incomplete: str, names: Names) -> tuple[str, list[Offer]]:
    """Return the kind and the candidates for `incomplete`, given the preceding `words` without `bdops`.

    The kind `files` delegates to the shell, which handles directories, tildes and quoting.
    """
    option, equals, value = incomplete.partition("=")
    if equals and option.startswith("--"):
        kind, candidates = complete(tree, [*words, option], value, names)
        return kind, [(f"{option}={word}", description) for word, description in candidates]
    position = locate(tree, words)
    if position is None:
        return "words", []
    if incomplete.startswith("-") and not position.is_of_option:
        options = {**tree["common"], **position.node.get("options", {})}
        hidden = position.node.get("hidden", "").split()
        return "words", _matching(((n, about[1]) for n, about in options.items() if n not in hidden), incomplete)
    commands = ((n, s["help"]) for n, s in position.commands.items())
    if position.kind is not None:
        if position.kind == FILES:
            return FILES, []
        own = _builtin_words(tree["words"], position, incomplete)
        return "words", _matching(chain(commands, names.of(position, words, incomplete), own), incomplete)
    return "words", _matching(commands, incomplete)


def _builtin_words(known: Mapping[str, Sequence[str]], position: Position, incomplete: str) -> Iterator[Offer]:
    """Yield built-in names such as choices, faults and codes. There are many codes, so they need a first letter."""
    kind = "code" if position.kind == "target" and incomplete else position.kind or ""
    candidates = known.get(" ".join((*position.path[:1], kind)), known.get(kind, ()))
    return ((word, "") for word in (kind.split("|") if "|" in kind else candidates))


def locate(tree: Mapping[str, Any], words: Sequence[str]) -> Position | None:
    """Follow the words down the command tree. Return None for an unknown command or another program's arguments."""
    node: Mapping[str, Any] = tree
    options: dict[str, Any] = dict(tree["common"])
    wanted: str | None = None
    given = 0
    path: tuple[str, ...] = ()
    for word in words:
        if wanted is not None:
            wanted = None
        elif word == "--":
            return None
        elif word.startswith("-") and word != "-":
            name, equals, _ = word.partition("=")
            kind = options.get(name, [None])[0]
            wanted = None if equals else kind
        elif not given and word in node.get("commands", {}):
            node, path = node["commands"][word], (*path, word)
            options = {**tree["common"], **node.get("options", {})}
        elif "commands" in node and "arguments" not in node:
            return None
        else:
            given += 1
    if wanted is not None:
        return Position(node, wanted, is_of_option=True, path=path)
    arguments = node.get("arguments", [])
    commands = {} if given else node.get("commands", {})
    if not arguments:
        return Position(node, None, commands)
    kind, many = arguments[min(given, len(arguments) - 1)]
    if given >= len(arguments) and not many:
        return Position(node, None)
    return Position(node, kind, commands, path=path)


class Names:
    """The names that are available in the state directory, without an inventory or a server."""

    def __init__(self, state: Callable[[], Path]) -> None:
        self._state = state

    def of(self, position: Position, words: Sequence[str], incomplete: str) -> Iterator[Offer]:
        """Yield the names for a position. The preceding `words` may select an inventory and a cluster."""
        kind, component = position.kind or "", "".join(position.path[:1])
        sources: dict[str, Callable[[], Iterator[Offer]]] = {
            "format": lambda: ((name, "") for name in FORMATS),
            "shell": lambda: ((name, "") for name in ("bash", "zsh", "fish")),
            "job": lambda: self._folders("jobs"),
            "lab": lambda: self._folders("labs"),
            "column": lambda: _next_in_list(self._seen(words, " ".join(("columns", *position.path))), incomplete),
            "playbook": _playbooks,
            "page": _pages,
            "cluster": lambda: ((name, "cluster") for name in self._clusters(words)),
            "host": lambda: _members(self._clusters(words), "host"),
            "topic": lambda: _members(self._clusters(words), "topic"),
            "selector": lambda: _selectors(self._clusters(words), incomplete),
            "target": lambda: _selectors(self._clusters(words), incomplete),
            "instance": lambda: _instances(self._clusters(words)),
        }
        if kind in sources:
            yield from sources[kind]()
        elif kind.startswith("server"):
            yield from _servers(self._clusters(words), component, kind.partition(" ")[2])
        else:
            yield from ((name, kind) for name in self._seen(words, f"{component} {kind.removeprefix('seen ')}"))
            if kind == "partition":
                yield from ((f"{topic}-0", kind) for topic, _ in _members(self._clusters(words), "topic"))

    def _seen(self, words: Sequence[str], key: str) -> list[str]:
        from bdops.cli.completion_cache import seen_names

        return seen_names(_seen_path(self._file(words)), key)

    def _file(self, words: Sequence[str]) -> Path:
        named = _option_value(words, "-i", "--inventory") or os.environ.get("BDOPS_INVENTORY")
        return self._state() / FOLDER / file_name(named)

    def _clusters(self, words: Sequence[str]) -> Mapping[str, Any]:
        clusters = _read(self._file(words))
        only = _option_value(words, "-c", "--cluster")
        return {only: clusters[only]} if only and only in clusters else clusters

    def _folders(self, directory: str) -> Iterator[Offer]:
        try:
            names = sorted(
                (entry.name for entry in os.scandir(self._state() / directory) if entry.is_dir()), reverse=True
            )
        except OSError:
            return
        yield from ((name, "") for name in names)


def file_name(inventory: str | Path | None) -> str:
    """Return the cache file's name for an inventory. The implicit inventory uses `default.json`."""
    if inventory is None:
        return "default.json"
    from hashlib import sha1

    path = os.path.abspath(os.path.expanduser(inventory))  # noqa: PTH100, PTH111 - links must not be resolved
    return f"{sha1(path.encode(), usedforsecurity=False).hexdigest()}.json"


def remember_inventory(inventory: str | Path | None, clusters: Mapping[str, Any]) -> None:
    """Cache the names in an inventory's clusters, and keep their cached topics."""
    file, before = _cached(inventory)
    merged = {
        name: {**({"topics": before[name]["topics"]} if "topics" in before.get(name, {}) else {}), **known}
        for name, known in clusters.items()
    }
    if file and merged != before:
        _write(file, merged)


def remember_topics(inventory: str | Path | None, cluster: str, topics: Iterable[str]) -> None:
    """Cache the topics of a cluster that is already in the cache."""
    file, before = _cached(inventory)
    names = sorted(islice(topics, MAX_TOPICS))
    if file and cluster in before and before[cluster].get("topics") != names:
        _write(file, {**before, cluster: {**before[cluster], "topics": names}})


def seen_file(inventory: str | Path | None) -> Path | None:
    """Return the cache file for names that tables have shown, or None if there is no usable directory."""
    file, _ = _cached(inventory)
    return _seen_path(file) if file else None


def _seen_path(file: Path) -> Path:
    return file.with_suffix(".seen.json")


def _cached(inventory: str | Path | None) -> tuple[Path | None, dict[str, Any]]:
    """Return the cache file and its content. Without a private directory there is no file, which is harmless."""
    from bdops.errors import BdopsError
    from bdops.storage.directories import private_folder, state_dir

    try:
        file = private_folder(state_dir() / FOLDER) / file_name(inventory)
    except (OSError, BdopsError):
        return None, {}
    return file, dict(_read(file))


def _read(file: Path) -> Mapping[str, Any]:
    try:
        clusters = json.loads(file.read_text())["clusters"]
    except (OSError, ValueError, KeyError, TypeError):
        return {}
    if not isinstance(clusters, dict):
        return {}
    return {n: c for n, c in clusters.items() if isinstance(c, dict) and {"hosts", "components"} <= c.keys()}


def _write(file: Path, clusters: Mapping[str, Any]) -> None:
    from bdops.storage.atomic import atomic_replace

    with suppress(OSError), atomic_replace(file) as out:
        out.write(json.dumps({"clusters": clusters}).encode())


def answer(shell: str, argv: Sequence[str]) -> str:
    """Return the reply to a completion script: the kind on the first line, then `word TAB description` lines.

    bash passes COMP_LINE and COMP_POINT. The other shells pass the words, ending with the one to complete. bash
    replaces only the text after a `:` or `=`, so the text before it is removed from its candidates.
    """
    from bdops.storage.directories import state_dir

    if shell == "bash":
        line = os.environ.get("COMP_LINE", "")[: int(os.environ.get("COMP_POINT", "100000"))]
        words = split_line(line)[1:]
    else:
        words = [unquoted(word) for word in argv]
    *before, incomplete = words or [""]
    kind, offers = complete(json.loads(TREE.read_text()), before, incomplete, Names(state_dir))
    cut = max(incomplete.rfind(":"), incomplete.rfind("=")) + 1 if shell == "bash" else 0
    lines = [
        f"{word[cut:]}\t{description}" if description and shell != "bash" else word[cut:]
        for word, description in offers
    ]
    return "\n".join([kind, *lines]) + "\n"


def split_line(line: str) -> list[str]:
    """Split an unfinished command line. After a trailing space, the last word is empty."""
    words, word, quote, started = [], "", "", False
    characters = iter(line)
    for c in characters:
        if c == "\\" and quote != "'":
            word, started = word + next(characters, ""), True
        elif quote:
            quote, word = ("", word) if c == quote else (quote, word + c)
        elif c in "'\"":
            quote, started = c, True
        elif c.isspace():
            if started or word:
                words.append(word)
            word, started = "", False
        else:
            word += c
    return [*words, word]


def unquoted(word: str) -> str:
    """Remove the quotes from a typed word."""
    return split_line(word)[-1] if word and not word[-1].isspace() else word


def _matching(offers: Iterator[Offer], incomplete: str) -> list[Offer]:
    candidates = {word: description for word, description in offers if word.startswith(incomplete)}
    return list(candidates.items())[:MAX_OFFERS]


def _option_value(words: Sequence[str], *options: str) -> str | None:
    for before, word in pairwise(words):
        if before in options:
            return word
    return next((w.partition("=")[2] for w in words if w.startswith(tuple(f"{o}=" for o in options))), None)


def _selectors(clusters: Mapping[str, Any], incomplete: str) -> Iterator[Offer]:
    """Complete the next part of a selector's last term, as in `prod/zk,!prod/ka`."""
    start = max(incomplete.rfind(c) for c in ",!&") + 1
    lead, term = incomplete[:start], incomplete[start:]
    depth = term.count("/")
    for name, cluster in clusters.items():
        if depth == 0:
            yield f"{lead}{name}", "cluster"
            yield from ((f"{lead}{c}", "component") for c in cluster["components"])
            yield from ((f"{lead}{h}", f"host of {name}") for h in cluster["hosts"])
        for component, instances in cluster["components"].items():
            if depth == 1:
                yield f"{lead}{name}/{component}", "component"
            elif depth > 1:
                yield from ((f"{lead}{name}/{component}/{i}", "instance") for i in instances)
        if depth == 1:
            yield from ((f"{lead}{name}/{h}", "host") for h in cluster["hosts"])


def _members(clusters: Mapping[str, Any], kind: str) -> Iterator[Offer]:
    """Yield the hosts or the topics of all clusters."""
    for name, cluster in clusters.items():
        yield from ((member, f"{kind} of {name}") for member in cluster.get(f"{kind}s", ()))


def _instances(clusters: Mapping[str, Any]) -> Iterator[Offer]:
    for cluster in clusters.values():
        for component, names in cluster["components"].items():
            yield from ((f"{component}/{name}", "instance") for name in names)


def _servers(clusters: Mapping[str, Any], component: str, process: str) -> Iterator[Offer]:
    """Yield the hosts of a component's instances, optionally only those of one `process`."""
    for name, cluster in clusters.items():
        for instance in cluster["components"].get(component, ()):
            host, _, runs = instance.partition("/")
            if process in ("", runs):
                yield host, f"{process or component} of {name}"


def _next_in_list(names: Iterable[str], incomplete: str) -> Iterator[Offer]:
    """Complete the next name after `a,b,`."""
    *before, _ = incomplete.split(",")
    return ((",".join((*before, name)), "") for name in names if name not in before)


def _pages() -> Iterator[Offer]:
    from bdops.storage.resources import shipped_examples, shipped_pages

    yield from ((name, "") for name in (*shipped_pages(), *shipped_examples()))


def _playbooks() -> Iterator[Offer]:
    from bdops.storage.resources import shipped_playbooks

    yield from ((name, "shipped playbook") for name in shipped_playbooks())
    for folder in ("playbooks", "."):
        for file in sorted(Path(folder).glob("*.yaml")):
            yield str(file), "playbook" if folder == "playbooks" else ""
