"""Templates in playbook values: sandboxed Jinja expressions that cannot read files, call functions or loop.

Playbooks are untrusted. Jinja's sandbox protects Python's internals, but does not limit time or memory. So only
expressions are allowed, without calls, `*` or `**`, and with filters that do not enlarge their input.

Jinja's native environment is not used, because it reads names such as "1e3" or "0x10" as numbers. A value that is a
single expression (`"{{ parallel }}"`) keeps its type.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from typing import Any

from jinja2 import StrictUndefined, TemplateError, Undefined, UndefinedError, nodes
from jinja2.sandbox import ImmutableSandboxedEnvironment

MAX_TEMPLATE_CHARS = 2_000
MAX_TEXT_CHARS = 64_000
"""The size limit of a rendered template."""
MAX_DEPTH = 60

_FILTERS = (
    "abs", "bool", "default", "d", "dictsort", "first", "float", "int", "items", "join", "last", "length", "count",
    "list", "lower", "map", "max", "min", "reject", "rejectattr", "round", "select", "selectattr", "sort", "string",
    "sum", "trim", "unique", "upper",
)  # fmt: skip
_NODES = (
    nodes.Template, nodes.Output, nodes.TemplateData, nodes.Name, nodes.Const, nodes.Getattr, nodes.Getitem,
    nodes.Compare, nodes.Operand, nodes.And, nodes.Or, nodes.Not, nodes.CondExpr, nodes.Filter, nodes.Test,
    nodes.Concat, nodes.Add, nodes.Sub, nodes.Neg, nodes.Pos, nodes.List, nodes.Tuple, nodes.Dict, nodes.Pair,
    nodes.Keyword, nodes.Slice,
)  # fmt: skip


@cache
def _environment() -> ImmutableSandboxedEnvironment:
    environment = ImmutableSandboxedEnvironment(undefined=StrictUndefined, autoescape=False, keep_trailing_newline=True)
    environment.globals.clear()
    environment.filters = {name: f for name, f in environment.filters.items() if name in _FILTERS}
    environment.filters["join"] = _join
    return environment


def _join(values: Iterable[Any], between: str = "") -> str:
    """Replace Jinja's `join` with a bounded one, since it is the only allowed filter that enlarges its input."""
    texts = [str(v) for v in values]
    if sum(map(len, texts)) + len(between) * len(texts) > MAX_TEXT_CHARS:
        raise ValueError(f"join makes more than {MAX_TEXT_CHARS} characters")
    return between.join(texts)


def names_in(value: Any) -> frozenset[str]:
    """Return the variables that the templates in a value use.

    Raises ValueError for an invalid or forbidden template.
    """
    if isinstance(value, str):
        return _names(_parsed(value)) if is_template(value) else frozenset()
    if isinstance(value, Mapping):
        return frozenset().union(*(names_in(v) for v in value.values()))
    if isinstance(value, Sequence):
        return frozenset().union(*(names_in(v) for v in value))
    return frozenset()


def names_in_condition(expression: str) -> frozenset[str]:
    """Return the variables that a condition uses. Raises ValueError."""
    return _names(_parsed_condition(expression))


def is_template(value: Any) -> bool:
    return isinstance(value, str) and any(mark in value for mark in ("{{", "{%", "{#"))


def render(value: Any, context: Mapping[str, Any]) -> Any:
    """Render the templates in a value. Raises ValueError."""
    if isinstance(value, str):
        return _render(value, context) if is_template(value) else value
    if isinstance(value, Mapping):
        return {key: render(inner, context) for key, inner in value.items()}
    if isinstance(value, Sequence):
        return [render(inner, context) for inner in value]
    return value


def holds(expression: str, context: Mapping[str, Any]) -> bool:
    """Evaluate a condition. Raises ValueError, also if the result is not a boolean."""
    _parsed_condition(expression)
    result = _evaluate(expression, context)
    if not isinstance(result, bool):
        raise ValueError(f"`{_short(expression)}` is neither true nor false: it is {_short(repr(result))}")
    return result


def _parsed(source: str) -> nodes.Template:
    if len(source) > MAX_TEMPLATE_CHARS:
        raise ValueError(f"the template has {len(source)} characters, and the limit is {MAX_TEMPLATE_CHARS}")
    try:
        tree = _environment().parse(source)
    except TemplateError as e:
        raise ValueError(f"`{_short(source)}` is not a valid template: {e}") from None
    except RecursionError:
        raise ValueError("the template is nested too deep") from None
    _require_allowed(tree, source, 0)
    return tree


def _parsed_condition(expression: str) -> nodes.Template:
    tree = _parsed("{{ (" + expression + ") }}")
    # A condition that closes the braces itself would produce several expressions.
    if len(tree.body) != 1 or not isinstance(tree.body[0], nodes.Output) or len(tree.body[0].nodes) != 1:
        raise ValueError(f"`{_short(expression)}` is not one condition")
    return tree


def _require_allowed(node: nodes.Node, source: str, depth: int) -> None:
    if depth > MAX_DEPTH:
        raise ValueError("the template is nested too deep")
    if not isinstance(node, _NODES):
        what = type(node).__name__.lower()
        raise ValueError(f"`{_short(source)}`: a template must be an expression, and allows no {what}")
    if isinstance(node, nodes.Filter) and node.name not in _FILTERS:
        raise ValueError(f"`{_short(source)}`: there is no filter {node.name} here")
    if isinstance(node, nodes.Test) and node.name not in _environment().tests:
        raise ValueError(f"`{_short(source)}`: there is no test {node.name} here")
    if isinstance(node, nodes.Getattr) and node.attr.startswith("_"):
        raise ValueError(f"`{_short(source)}`: {node.attr} is not accessible")
    for child in node.iter_child_nodes():
        _require_allowed(child, source, depth + 1)


def _names(tree: nodes.Template) -> frozenset[str]:
    return frozenset(name.name for name in tree.find_all(nodes.Name))


def _render(source: str, context: Mapping[str, Any]) -> Any:
    body = _parsed(source).body
    if len(body) == 1 and isinstance(body[0], nodes.Output) and len(body[0].nodes) == 1:
        # `{{- x -}}` trims what is around it; `{{ -x }}` is a number.
        inner = source.strip()[2:-2]
        return _evaluate(inner.removeprefix("-" if inner[:1] == "-" else "+").removesuffix("-"), context)
    try:
        text = _environment().from_string(source).render(context)
    except Exception as e:
        raise _failed(source, e) from None
    return _bounded(text, source)


def _evaluate(expression: str, context: Mapping[str, Any]) -> Any:
    try:
        result = _environment().compile_expression(expression, undefined_to_none=False)(**context)
        return _bounded(_plain(result), expression)
    except ValueError:
        raise
    except Exception as e:
        raise _failed(expression, e) from None


def _plain(value: Any) -> Any:
    """Convert the generators that filters return to lists. Raises UndefinedError for an undefined name."""
    if value is None or isinstance(value, str | int | float):
        return value
    if isinstance(value, Mapping):
        return {str(key): _plain(inner) for key, inner in value.items()}
    if isinstance(value, Undefined):
        raise UndefinedError(value._undefined_message)
    return [_plain(inner) for inner in value]


def _failed(source: str, error: Exception) -> ValueError:
    """Wrap any exception from an expression, such as a type error or an undefined name."""
    return ValueError(f"`{_short(source)}`: {_short(str(error) or type(error).__name__)}")


def _bounded(value: Any, source: str) -> Any:
    if isinstance(value, str) and len(value) > MAX_TEXT_CHARS:
        raise ValueError(f"`{_short(source)}` expands to {len(value)} characters, and the limit is {MAX_TEXT_CHARS}")
    return value


def _short(text: str) -> str:
    return text if len(text) <= 80 else f"{text[:77]}..."
