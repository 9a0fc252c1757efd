"""SQL statements as text and as syntax trees.

A statement is changed only by replacing pieces of its text. It is never regenerated from the tree, because sqlglot
spells some functions differently, and Hive would then compute something else.
"""

from __future__ import annotations

import logging
import re
from bisect import bisect_left, bisect_right
from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import lru_cache
from itertools import pairwise, permutations

import sqlglot
from sqlglot import exp
from sqlglot.errors import SqlglotError
from sqlglot.optimizer.normalize_identifiers import normalize_identifiers
from sqlglot.optimizer.scope import Scope, traverse_scope
from sqlglot.tokens import Token, TokenType

from bdops.components.hive.advisor.tables.facts import Table
from bdops.errors import UsageError

logging.getLogger("sqlglot").setLevel(logging.CRITICAL)

VARIABLE = re.compile(r"\$\{([^}$ ]+)}")
_IN_COMMENT = r"(?!/\*|\*/)[\s\S]"
COMMENT = rf"--[^\r\n]*+|/\*(?!/)(?>{_IN_COMMENT}|/\*(?!/)(?>{_IN_COMMENT})*+\*/(?!\*))*+\*/(?!\*)"
"""Hive nests comments. `/*/` and `*/*` are excluded, because Hive and sqlglot may end those at different places."""
QUOTED = r"""'(?>\\[\s\S]|[^'\\])*+'|"(?>\\[\s\S]|[^"\\])*+"|`[^`]*+`"""
_FRACTION = r"(?i:[0-9]+(?:\.[0-9]*(?:e[+-]?[0-9]+)?|e[+-][0-9]+)(?:bd|d|f)?)"
"""Matches a fraction, which a keyword may follow without a space."""
STRING = re.compile(r"""'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*["]""")
WORD = re.compile(rf"{COMMENT}|({QUOTED}|/\*|{_FRACTION}|\w+|\S)")
_WORDS_AROUND = 6
"""No condition that `span` looks for has more words before its first name or value, or after its last."""
TOTALS = (exp.Rollup, exp.Cube, exp.GroupingSets)


@dataclass(frozen=True, slots=True)
class Edit:
    """Replaces the characters from `start` up to, but excluding, `end` with `text`."""

    start: int
    end: int
    text: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Statement:
    """One statement of a script, with the context that the earlier statements have set up.

    `made` maps the name of each table and view created so far to its CREATE statement. `changed` has the names of the
    tables that may have been written or altered. `variables` are those that were substituted into `text`. `functions`
    are those created so far, or None if the session may have others. `withheld` names the Hive and Tez settings that
    bdops does not pass to Hive.
    """

    name: str
    text: str
    database: str
    settings: Mapping[str, str] = field(default_factory=dict)
    made: Mapping[str, str] = field(default_factory=dict)
    changed: frozenset[str] = frozenset()
    variables: tuple[str, ...] = ()
    functions: frozenset[str] | None = None
    withheld: frozenset[str] = frozenset()


_NO_TABLE = r"(?i)insert\s+overwrite\s+(?:local\s+)?directory|(?:create|alter)\s+(?:or\s+replace\s+)?view"


@dataclass(frozen=True, slots=True, kw_only=True)
class Query:
    """A SELECT that reads what a statement reads.

    If the SELECT is part of the statement, the rest is spaces in `text`, so an Edit applies to both. Otherwise
    `stands_for` has notes on the difference. `tree` is empty if sqlglot cannot parse it. `head` is the clause that says
    where rows are written, without comments. `unsure` is why the query must not run. `inlined` has the CREATE
    statements whose SELECT replaces their table. `must_scan` means that statistics would answer the SELECT but not the
    statement.
    """

    statement: Statement
    text: str
    tree: exp.Query
    head: str = ""
    stands_for: tuple[str, ...] = ()
    unsure: str | None = None
    inlined: tuple[str, ...] = ()
    must_scan: bool = False

    @property
    def fills_a_table(self) -> bool:
        """Hive never answers such a statement from statistics, although it would its SELECT (`StatsOptimizer`)."""
        return self.written and not re.match(_NO_TABLE, self.head)

    @property
    def written(self) -> bool:
        """Whether the statement writes its result to a table or directory."""
        return bool(self.head)

    @property
    def writes_ungathered(self) -> bool:
        """Whether the statement writes, with no final step that would merge the branches of a UNION ALL."""
        return self.written and not self.tree.args.get("group")


@dataclass(frozen=True, slots=True)
class Origin:
    """The table that a column belongs to, and that table's alias in the query."""

    table: Table
    alias: str
    column: str

    @property
    def type(self) -> str:
        return self.table.keys.get(self.column) or self.table.columns[self.column]

    @property
    def is_text(self) -> bool:
        return self.type.startswith(("string", "varchar", "char"))

    @property
    def is_integer(self) -> bool:
        return self.type in ("int", "bigint")

    @property
    def is_bucket(self) -> bool:
        return self.column in self.table.bucket_columns

    @property
    def is_key(self) -> bool:
        return self.column in self.table.keys


def tokens_of(text: str, where: str | None = None) -> list[Token]:
    try:
        return sqlglot.tokenize(text, read="hive")
    except SqlglotError:
        raise UsageError(
            "this SQL cannot be read", where=where, hint="Check for an unclosed quote or comment."
        ) from None


_tokens_kept = lru_cache(maxsize=1)(tokens_of)
"""Caches the tokens, because a generated query has hundreds of conditions that are all located in the same text."""


def words_of(text: str, where: str | None = None) -> list[str]:
    """Return the tokens as Hive reads them, in lower case and with their quotes. Raises UsageError.

    These tokens decide what is safe to send, because sqlglot takes some code for a comment or a string.
    """
    words = [word.lower() for word in WORD.findall(text) if word]
    if "/*" in words:
        raise UsageError("bdops cannot determine where a comment ends", where=where, hint="Write the comment with --.")
    return words


def placed(error: str, text: str, shift: int) -> str:
    """Adjust the positions in Hive's error to `text`, which was sent with `shift` characters before it.

    The words at the first position are appended, because `text` may be only the SELECT of a statement.
    """
    lines = text.split("\n")
    starts: list[str] = []

    def place(match: re.Match[str]) -> str:
        line = int(match[2])
        column = int(match[3]) - shift * (line == 1)
        if not 0 < line <= len(lines) or column < 0:
            return match[0]
        # Java counts an emoji as two characters.
        column = len(lines[line - 1].encode("utf-16-le")[: 2 * column].decode("utf-16-le", "ignore"))
        starts.append(lines[line - 1][column : column + 40].strip())
        return f"{match[1]} {line}:{column}"

    message = re.sub(r"\b([Ll]ine) (\d+):(\d+)", place, error)
    return f"{message} [at: {starts[0]}]" if starts and starts[0] else message


def unplaced(error: str) -> str:
    """Remove the line and column numbers from a `placed` error, for a text that the user did not write."""
    return re.sub(r"\b[Ll]ine \d+:\d+ ?", "", error)


def without_comments(text: str) -> str:
    return WORD.sub(lambda match: match[1] or " ", text)


def _in_one_form(node: exp.Expr) -> exp.Expr:
    """`isnull(a)` and `NOT (a IS NOT NULL)` become `a IS NULL`, and `isnotnull(a)` becomes `a IS NOT NULL`."""
    if isinstance(node, exp.Anonymous) and node.name.lower() in ("isnull", "isnotnull") and len(node.expressions) == 1:
        test = exp.Is(this=node.expressions[0], expression=exp.Null())
        return test if node.name.lower() == "isnull" else exp.Not(this=test)
    inner = node.this.unnest() if isinstance(node, exp.Not) else None
    return inner.this if isinstance(inner, exp.Not) and isinstance(inner.this, exp.Is) else node


def tree_of(text: str) -> exp.Expr | None:
    try:
        trees = sqlglot.parse(text, read="hive")
    except (SqlglotError, RecursionError):
        return None
    if len(trees) != 1 or not trees[0]:
        return None
    tree = normalize_identifiers(trees[0], dialect="hive")
    for node in reversed(list(tree.find_all(exp.Anonymous, exp.Not))):  # Replace inner nodes first.
        if (other := _in_one_form(node)) is not node:
            node.replace(other)
            tree = other if node is tree else tree
    return tree


def edited(text: str, edits: Iterable[Edit]) -> str:
    """Apply edits that do not overlap."""
    for edit in sorted(edits, key=lambda item: -item.start):
        text = _apart(_apart(text[: edit.start], edit.text), text[edit.end :])
    return text


def _apart(before: str, after: str) -> str:
    """Concatenate, adding a space if an edit has replaced a quote or parenthesis next to a word."""
    return f"{before} {after}" if re.fullmatch(r"\w\w", before[-1:] + after[:1]) else before + after


def span(query: Query, node: exp.Expr) -> tuple[int, int] | None:
    """Locate a condition or subquery in the text, as the shortest piece that parses to it."""
    marks = [(part.meta["start"], part.meta["end"]) for part in node.walk() if "start" in part.meta]
    if not marks:
        return None
    tokens = _tokens_kept(query.text)
    first = max(0, bisect_right(tokens, min(marks)[0], key=lambda token: token.start) - _WORDS_AROUND)
    tokens = tokens[first : bisect_left(tokens, max(marks)[1], key=lambda token: token.end) + _WORDS_AROUND]
    starts = [token.start for token in tokens if token.start <= min(marks)[0]]
    ends = [token.end + 1 for token in tokens if token.end >= max(marks)[1]]
    pieces = sorted(((start, end) for start in starts for end in ends), key=lambda piece: piece[1] - piece[0])
    signs = {TokenType.L_PAREN: 1, TokenType.R_PAREN: -1}
    # sqlglot tolerates a missing parenthesis.
    whole = (p for p in pieces if not sum(signs.get(t.token_type, 0) for t in tokens if p[0] <= t.start < p[1]))
    return next((piece for piece in whole if tree_of(query.text[slice(*piece)]) == node), None)


def scopes(query: Query) -> list[Scope]:
    """Return the scope of each SELECT, or none if sqlglot cannot resolve them."""
    try:
        return [scope for scope in traverse_scope(query.tree) if isinstance(scope.expression, exp.Select)]
    except SqlglotError:
        return []


def conditions(clause: exp.Expr | None) -> Iterator[exp.Expr]:
    """Yield the operands of the top-level AND in a WHERE or ON."""
    if isinstance(clause, exp.Where | exp.Paren):
        yield from conditions(clause.this)
    elif isinstance(clause, exp.And):
        yield from (condition for side in clause.flatten(unnest=False) for condition in conditions(side))
    elif clause is not None:
        yield clause


def fixed_columns(clause: exp.Expr | None) -> Iterator[exp.Column]:
    """Yield the columns that a WHERE or ON fixes to one value."""
    for term in (condition for condition in conditions(clause) if isinstance(condition, exp.EQ | exp.In)):
        sides = list(term.iter_expressions())
        for column, value in permutations(sides) if len(sides) == 2 else ():
            if isinstance(column, exp.Column) and not value.find(exp.Column, exp.Select, exp.Rand, exp.Uuid):
                yield column


def choices(node: exp.Expr) -> Iterator[exp.Expr]:
    """Yield the values that a coalesce, IF or CASE can return, or else the node itself."""
    node = node.unnest()
    if isinstance(node, exp.Coalesce | exp.If | exp.Case):
        values = (
            expression
            for expression in node.iter_expressions()
            if isinstance(node, exp.Coalesce) or expression is not node.this
        )
        yield from (choice for value in values for choice in choices(value))
    else:
        yield node


def kept_side(join: exp.Join) -> str:
    """Return LEFT, RIGHT or FULL if the join keeps unmatched rows, otherwise "". A LEFT SEMI JOIN drops them."""
    return "" if join.kind == "SEMI" else join.side


def table_named(query: Query, node: object, tables: Mapping[str, Table]) -> Table | None:
    """Return the table that a scope's source refers to, or None for a subquery or a table not in `tables`."""
    if not isinstance(node, exp.Table):
        return None
    return tables.get(f"{node.db or query.statement.database}.{node.name}")


def is_of_both_sides(select: exp.Expr, column: exp.Column) -> bool:
    """Return whether the column is named in a USING clause."""
    joins = select.args.get("joins") or ()
    return not column.table and any(
        identifier.name == column.name for join in joins for identifier in join.args.get("using") or ()
    )


def origin(query: Query, scope: Scope, node: exp.Expr, tables: Mapping[str, Table]) -> Origin | None:
    """Return the origin of a plain column of a table that this SELECT reads directly."""
    if not isinstance(node, exp.Column) or node.db or is_of_both_sides(scope.expression, node):
        return None
    # The right side of a semi join is not visible in the WHERE.
    candidates = [
        Origin(table, alias, node.name)
        for alias, source in scope.sources.items()
        if (node.table == alias or not (node.table or alias in scope.semi_or_anti_join_tables))
        and (table := table_named(query, source, tables))
        and (node.name in table.columns or node.name in table.keys)
    ]
    return candidates[0] if len(candidates) == 1 else None


def calls(text: str) -> set[str]:
    """Return the called function names, in lower case and without a database. A script counts as `transform`."""
    pairs = list(pairwise(words_of(text)))
    names = {side.strip('`"').rpartition(".")[2] for side, then in pairs if then == "("}
    script = any(side == "using" and then != "(" for side, then in pairs)
    return names | {"transform"} if script else names


def is_null_in_totals(group: exp.Expr, key: Hashable, keys_in: Callable[[exp.Expr], Iterable[Hashable]]) -> bool:
    """Return whether ROLLUP, CUBE or GROUPING SETS omit a key from some rows. `keys_in` lists a node's keys."""
    sets = [expression for sets in group.find_all(exp.GroupingSets) for expression in sets.expressions]
    return (
        bool(group.find(*TOTALS))
        and key in keys_in(group)
        and not (sets and all(key in keys_in(grouping) for grouping in sets))
    )


def only_limits(tree: exp.Expr) -> bool:
    """Return whether the query returns one row per input row of a single source, up to its own LIMIT."""
    others = (exp.Subquery, exp.With, exp.Offset, exp.Lateral, exp.Explode, exp.TableSample, exp.Join, exp.Order)
    merging = (exp.Group, exp.Distinct, exp.AggFunc, exp.Anonymous)
    limit = tree.args.get("limit")
    is_plain = isinstance(tree, exp.Select) and not tree.find(*others, *merging)
    return is_plain and limit is not None and not limit.args.get("offset")
