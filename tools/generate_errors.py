"""Generates docs/errors.md: every error code with its exit code and message, from the source, and the gate rules."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path

from bdops.core.extras import install_hint
from bdops.errors import ExitCode
from bdops.registry import COMPONENTS, component

HEAD = """# Errors

Every error has a code, which is `errors[].code` in `-o json`. The message and the next command go to stderr.
`make generate` writes this page from the source, with `...` for variable text.

The exit codes apply to commands. An error in a step pauses its job, which exits 7 (130 or 143 after a signal),
and `bdops jobs resume` continues it. To start from a symptom, see [Troubleshooting](troubleshooting.md).
"""
RULES_HEAD = """
## Rules of the gates

A safety check (gate) that refuses a change names the rule, the objects and the numbers. The rule is the error's code.
`--accept-risk RULE` overrides that rule only.
"""
CODE = re.compile(r"[A-Z][A-Z0-9]+(_([A-Z0-9]+|…))*")
MAX_SHOWN = 2
SET_ELSEWHERE = {
    "BUG": [70], "USAGE": [2], "INTERRUPTED": [130, 143], "NOT_APPROVED": [7], "PAUSED_ON_REQUEST": [7],
    "STOP_AFTER": [7], "WINDOW_ENDS": [7],
}  # fmt: skip
"""The exit codes that a job or the entry point assigns, regardless of the error's class."""


@dataclass(frozen=True)
class ErrorClass:
    """An error class: its base class, its docstring, and its defaults."""

    base: str
    about: str
    exit_code: str | None = None
    code: str | None = None


@dataclass
class CodeEntry:
    """The exit codes, messages and hints that occur with one error code."""

    exit_codes: dict[int, None] = field(default_factory=dict)
    messages: dict[str, None] = field(default_factory=dict)
    abouts: dict[str, None] = field(default_factory=dict)
    """The docstrings of the functions that raise it, used if the message is built elsewhere."""
    hints: dict[str, None] = field(default_factory=dict)


def errors_page(source: Path) -> str:
    """Return the page. Raises ValueError for an error whose code or exit code cannot be determined."""
    lines = [HEAD, "\n| code | exit | says | next |\n| --- | --- | --- | --- |\n"]
    for code, entry in sorted(errors_in(source).items()):
        exits = ", ".join(str(e) for e in sorted(entry.exit_codes))
        message = "; or: ".join([*(entry.messages or entry.abouts)][:MAX_SHOWN])
        lines.append(
            f"| {code.replace('…', '*')} | {exits} | {_cell(message)} | {_cell(next(iter(entry.hints), ''))} |\n"
        )
    lines.append(RULES_HEAD)
    for name, title in COMPONENTS.items():
        lines.append(f"\n### {title}\n\n| rule | refuses or waits because |\n| --- | --- |\n")
        lines += [f"| {rule} | {_cell(meaning)} |\n" for rule, meaning in component(name).gate_rules.items()]
    return "".join(lines)


def errors_in(source: Path) -> dict[str, CodeEntry]:
    """Return all error codes that are raised below a directory."""
    modules = {path: ast.parse(path.read_text()) for path in sorted(source.rglob("*.py")) if "proto" not in path.parts}
    kinds = dict(_kinds(modules.values()))
    constants = _Constants(modules.values())
    for module in modules.values():
        constants.visit(module)
    entries = _default_entries(kinds)
    for path, module in modules.items():
        for call, around in _calls(module, ()):
            given = {k.arg: k.value for k in call.keywords}
            classes = _classes(call, around, kinds) if "code" in given else []
            if not classes:
                continue
            # A private function is called only in its own module.
            private = bool(around) and getattr(around[-1], "name", "_").startswith("_")
            callers = [module] if private else [*modules.values()]
            for code in _codes(given["code"], around, callers):
                if not CODE.fullmatch(code):
                    raise ValueError(f"{path}:{call.lineno}: {code!r} is not a valid error code")
                entry = entries.setdefault(code, CodeEntry())
                exits = SET_ELSEWHERE.get(code) or [_exit_code(name, kinds) for name in classes]
                entry.exit_codes |= dict.fromkeys(exits)
                _add_texts(entry, call, around, callers)
    return entries


def _default_entries(kinds: dict[str, ErrorClass]) -> dict[str, CodeEntry]:
    """Return an entry for the default code of each error class."""
    entries: dict[str, CodeEntry] = {}
    for name, kind in kinds.items():
        if kind.code:
            entry = entries.setdefault(kind.code, CodeEntry())
            entry.exit_codes[_exit_code(name, kinds)] = None
            entry.messages[kind.about] = None
    return entries


def _add_texts(entry: CodeEntry, call: ast.Call, around: tuple[ast.AST, ...], callers: list[ast.Module]) -> None:
    """Add the messages and the hint of one call that builds an error."""
    messages = [text for text in _messages(call, around, callers) if re.search(r"[a-z]{3}", text)]
    entry.messages |= dict.fromkeys(messages)
    if not messages:
        about = _first_line(around[-1]) if around else ""
        entry.abouts[about or "the message of the underlying failure"] = None
    for keyword in call.keywords:
        if keyword.arg == "hint" and (hint := _text(keyword.value)).strip("…"):
            entry.hints[hint] = None


def _kinds(modules: Iterable[ast.Module]) -> Iterator[tuple[str, ErrorClass]]:
    """Yield the error classes by name, base classes first."""
    known = {"BdopsError"}
    classes = [node for module in modules for node in ast.walk(module) if isinstance(node, ast.ClassDef)]
    classes.sort(key=lambda node: node.name != "BdopsError")
    while left := [n for n in classes if n.name == "BdopsError" or any(b in known for b in _names(n.bases))]:
        classes = [n for n in classes if n not in left]
        for node in left:
            attributes = {
                t.id: s.value for s in node.body if isinstance(s, ast.Assign | ast.AnnAssign) for t in _targets(s)
            }
            base = next((b for b in _names(node.bases) if b in known), "")
            about = _first_line(node)
            exit_code, code = attributes.get("exit_code"), attributes.get("default_code")
            known.add(node.name)
            yield (
                node.name,
                ErrorClass(
                    base,
                    about,
                    exit_code.attr if isinstance(exit_code, ast.Attribute) else None,
                    code.value if isinstance(code, ast.Constant) else None,
                ),
            )


def _first_line(node: ast.AST) -> str:
    documented = isinstance(node, ast.FunctionDef | ast.ClassDef)
    return (ast.get_docstring(node) or "").split("\n")[0].rstrip(".") if documented else ""


def _targets(statement: ast.Assign | ast.AnnAssign) -> list[ast.Name]:
    targets = statement.targets if isinstance(statement, ast.Assign) else [statement.target]
    return [t for t in targets if isinstance(t, ast.Name)]


def _names(nodes: list[ast.expr]) -> list[str]:
    return [n.id for n in nodes if isinstance(n, ast.Name)]


def _exit_code(name: str, kinds: Mapping[str, ErrorClass]) -> int:
    kind = kinds[name]
    return int(ExitCode[kind.exit_code]) if kind.exit_code else _exit_code(kind.base, kinds)


class _Constants(ast.NodeTransformer):
    """Replaces names with their values, for string constants that have one value in all modules."""

    def __init__(self, modules: Iterable[ast.Module]) -> None:
        values: dict[str, set[str]] = {}
        for module in modules:
            for statement in module.body:
                match statement:
                    case ast.Assign(value=ast.Constant(value=str(text))):
                        for target in _targets(statement):
                            values.setdefault(target.id, set()).add(text)
        self._texts = {name: texts.pop() for name, texts in values.items() if name.isupper() and len(texts) == 1}

    def visit_Name(self, node: ast.Name) -> ast.expr:
        known = isinstance(node.ctx, ast.Load) and node.id in self._texts
        return ast.Constant(value=self._texts[node.id]) if known else node

    def visit_FormattedValue(self, node: ast.FormattedValue) -> ast.expr:
        self.generic_visit(node)
        return node.value if isinstance(node.value, ast.Constant) else node


def _calls(node: ast.AST, around: tuple[ast.AST, ...]) -> Iterator[tuple[ast.Call, tuple[ast.AST, ...]]]:
    """Yield every call with its enclosing functions and classes, innermost last."""
    for child in ast.iter_child_nodes(node):
        if isinstance(child, ast.Call):
            yield child, around
        inner = (*around, child) if isinstance(child, ast.FunctionDef | ast.ClassDef) else around
        yield from _calls(child, inner)


def _classes(call: ast.Call, around: tuple[ast.AST, ...], kinds: Mapping[str, ErrorClass]) -> list[str]:
    """Return the error classes that a call can construct."""
    match call.func:
        case ast.Name(id=name) if name in kinds:
            return [name]
        case ast.Name(id="Problems"):
            return ["ConfigError"]
        case ast.Name(id=name) if around and (value := _assigned(name, around[-1])):
            return [n.id for n in ast.walk(value) if isinstance(n, ast.Name) and n.id in kinds]
        case ast.Attribute(attr="__init__"):
            return [n.name for n in around if isinstance(n, ast.ClassDef) and n.name in kinds]
    return []


def _assigned(name: str, function: ast.AST) -> ast.expr | None:
    """What a local variable is set to."""
    for node in ast.walk(function):
        if isinstance(node, ast.Assign | ast.AnnAssign) and name in [t.id for t in _targets(node)]:
            return node.value
    return None


def _codes(value: ast.expr, around: tuple[ast.AST, ...], callers: Sequence[ast.Module]) -> Iterator[str]:
    """The codes that an expression can be: literal, named, or given to the function that makes the error.

    None of an error that is passed on, and of a gate's rule.
    """
    match value:
        case ast.Constant(value=str(code)):
            yield code
        case ast.JoinedStr():
            yield _text(value)
        case ast.IfExp(body=body, orelse=orelse):
            yield from _codes(body, around, callers)
            yield from _codes(orelse, around, callers)
        case ast.Name(id=name) if around and (assigned := _assigned(name, around[-1])):
            yield from _codes(assigned, around, callers)
        case ast.Name() if around and isinstance(function := around[-1], ast.FunctionDef):
            for call in _calls_of(function, callers):
                texts = [n.value for n in ast.walk(call) if isinstance(n, ast.Constant)]
                yield from (text for text in texts if isinstance(text, str) and CODE.fullmatch(text))


def _messages(call: ast.Call, around: tuple[ast.AST, ...], callers: Sequence[ast.Module]) -> Iterator[str]:
    """Yield an error's message: its first argument, or the callers' if that is a parameter."""
    match call.args:
        case [ast.Name(id=name), *_] if around and isinstance(function := around[-1], ast.FunctionDef):
            names = [a.arg for a in function.args.args]
            if name in names:
                matches = (passed.args[names.index(name) :] for passed in _calls_of(function, callers))
                yield from (_text(rest[0]) for rest in matches if rest)
        case [first, *_]:
            yield _text(first)


def _calls_of(function: ast.FunctionDef, callers: Sequence[ast.Module]) -> Iterator[ast.Call]:
    for module in callers:
        yield from _called(module).get(function.name, ())


@cache
def _called(module: ast.Module) -> dict[str, list[ast.Call]]:
    """Return a module's calls by the name of the callee."""
    matches: dict[str, list[ast.Call]] = {}
    for call, _ in _calls(module, ()):
        matches.setdefault(getattr(call.func, "attr", getattr(call.func, "id", "")), []).append(call)
    return matches


def _text(node: ast.expr) -> str:
    """Return a string expression as users see it, with `…` for variable parts."""
    match node:
        case ast.Constant(value=value):
            return str(value or "")
        case ast.JoinedStr(values=values):
            return "".join(map(_text, values))
        case ast.FormattedValue(value=ast.Call() as call):
            return _text(call)
        case ast.BinOp(left=left, op=ast.Add(), right=right):
            return _text(left) + _text(right)
        case ast.BoolOp(values=[*_, last]):
            return _text(last)
        case ast.IfExp(body=body, orelse=orelse):
            return _text(body) or _text(orelse)
        case ast.Call(func=ast.Name(id="install_hint"), args=[ast.Constant(value=str(extra))]):
            return install_hint(extra)
        case ast.Call(func=ast.Name(id="command"), args=words):
            return " ".join(map(_text, words))
    return "…"


def _cell(text: str) -> str:
    plain = " ".join(text.replace("|", "\\|").split())
    return re.sub(r"…+", "...", plain)
