"""Statements as text and as trees. Pure.

A statement is changed only by replacing pieces of its text. sqlglot's own way of writing a tree is never used: it
spells some functions otherwise, and Hive would then compute something else.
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

from bdops.components.hive.tables.facts import Table
from bdops.errors import UsageError

logging.getLogger("sqlglot").setLevel(logging.CRITICAL)

VARIABLE = re.compile(r"\$\{([^}$ ]+)}")
"""What Hive takes for one."""
_IN_COMMENT = r"(?!/\*|\*/)[\s\S]"
COMMENT = rf"--[^\r\n]*+|/\*(?!/)(?>{_IN_COMMENT}|/\*(?!/)(?>{_IN_COMMENT})*+\*/(?!\*))*+\*/(?!\*)"
"""Hive nests them. Not one with `/*/` or `*/*`: Hive and sqlglot may end that in different places."""
QUOTED = r"""'(?>\\[\s\S]|[^'\\])*+'|"(?>\\[\s\S]|[^"\\])*+"|`[^`]*+`"""
_FRACTION = r"(?i:[0-9]+(?:\.[0-9]*(?:e[+-]?[0-9]+)?|e[+-][0-9]+)(?:bd|d|f)?)"
"""A keyword may follow it without a blank."""
STRING = re.compile(r"""'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*["]""")
WORD = re.compile(rf"{COMMENT}|({QUOTED}|/\*|{_FRACTION}|\w+|\S)")
_WORDS_AROUND = 6
"""No piece that is looked for has more words before its first name or value, or after its last."""
TOTALS = (exp.Rollup, exp.Cube, exp.GroupingSets)


@dataclass(frozen=True, slots=True)
class Edit:
    """`text` in place of the characters from `start` to before `end`."""

    start: int
    end: int
    text: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Statement:
    """One statement of a script, with the database and the settings that the script has chosen before it.

    `made`: the CREATE statement of each table and view that the script makes before it, by its bare name.
    `changed`: the bare names of the tables that the script may write or alter before it.
    `variables`: those whose values were put into `text`.
    `functions`: those that the script makes before it; None where its session may have others.
    `withheld`: the names of its other settings of Hive and Tez that Hive does not get.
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

    Where it is a part of the statement, the rest is blanks in `text`, so an Edit fits both. Else `stands_for` says
    how it differs. `tree` is empty where sqlglot cannot parse it. `head` is what says where the rows are written,
    without its comments.
    `unsure`: why it must not run. `inlined`: the CREATE statements whose SELECT stands in for their table.
    `must_scan`: statistics would answer it, and not its statement.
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
        """Hive answers no such statement from statistics, though it would its SELECT (`StatsOptimizer`)."""
        return self.written and not re.match(_NO_TABLE, self.head)

    @property
    def written(self) -> bool:
        """Whether the statement puts the result into a table or a folder."""
        return bool(self.head)

    @property
    def writes_ungathered(self) -> bool:
        """Whether it writes, and no last step would bring the branches of a UNION ALL together before that."""
        return self.written and not self.tree.args.get("group")


@dataclass(frozen=True, slots=True)
class Origin:
    """The table that a column is of, and the name that the table has in the query."""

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
        raise UsageError("this SQL cannot be read", where=where, hint="is a quote or a comment left open?") from None


_tokens_kept = lru_cache(maxsize=1)(tokens_of)
"""A generated query has hundreds of conditions, and each is looked for in the same text."""


def words_of(text: str, where: str | None = None) -> list[str]:
    """Its words and signs as Hive reads them, in lower case and with their quotes. Raises UsageError.

    What is safe to send is told by these: sqlglot takes some code for a comment or a string.
    """
    words = [word.lower() for word in WORD.findall(text) if word]
    if "/*" in words:
        raise UsageError("bdops cannot tell where a comment ends", where=where, hint="write it with --")
    return words


def placed(error: str, text: str, shift: int) -> str:
    """Hive's error with its places counted in `text`, which was sent with `shift` characters before it.

    The words at the first place are added, as `text` may be only the SELECT of a statement.
    """
    lines = text.split("\n")
    starts: list[str] = []

    def place(found: re.Match[str]) -> str:
        line = int(found[2])
        column = int(found[3]) - shift * (line == 1)
        if not 0 < line <= len(lines) or column < 0:
            return found[0]
        # Java counts an emoji as two characters.
        column = len(lines[line - 1].encode("utf-16-le")[: 2 * column].decode("utf-16-le", "ignore"))
        starts.append(lines[line - 1][column : column + 40].strip())
        return f"{found[1]} {line}:{column}"

    said = re.sub(r"\b([Ll]ine) (\d+):(\d+)", place, error)
    return f"{said} [at: {starts[0]}]" if starts and starts[0] else said


def unplaced(error: str) -> str:
    """A `placed` error without its lines and columns, for a text that the user has not written. The words stay."""
    return re.sub(r"\b[Ll]ine \d+:\d+ ?", "", error)


def without_comments(text: str) -> str:
    return WORD.sub(lambda found: found[1] or " ", text)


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
    for node in reversed(list(tree.find_all(exp.Anonymous, exp.Not))):  # The inner ones first.
        if (other := _in_one_form(node)) is not node:
            node.replace(other)
            tree = other if node is tree else tree
    return tree


def edited(text: str, edits: Iterable[Edit]) -> str:
    """The text with these edits, of which no two overlap."""
    for edit in sorted(edits, key=lambda one: -one.start):
        text = _apart(_apart(text[: edit.start], edit.text), text[edit.end :])
    return text


def _apart(before: str, after: str) -> str:
    """A quote or a bracket needs no blank beside a word. What takes its place may."""
    return f"{before} {after}" if re.fullmatch(r"\w\w", before[-1:] + after[:1]) else before + after


def span(query: Query, node: exp.Expr) -> tuple[int, int] | None:
    """Where a condition or a subquery stands in the text: the shortest piece that parses to it. None: not found."""
    marks = [(one.meta["start"], one.meta["end"]) for one in node.walk() if "start" in one.meta]
    if not marks:
        return None
    tokens = _tokens_kept(query.text)
    first = max(0, bisect_right(tokens, min(marks)[0], key=lambda token: token.start) - _WORDS_AROUND)
    tokens = tokens[first : bisect_left(tokens, max(marks)[1], key=lambda token: token.end) + _WORDS_AROUND]
    starts = [token.start for token in tokens if token.start <= min(marks)[0]]
    ends = [token.end + 1 for token in tokens if token.end >= max(marks)[1]]
    pieces = sorted(((start, end) for start in starts for end in ends), key=lambda piece: piece[1] - piece[0])
    signs = {TokenType.L_PAREN: 1, TokenType.R_PAREN: -1}
    # sqlglot forgives a missing bracket.
    whole = (p for p in pieces if not sum(signs.get(t.token_type, 0) for t in tokens if p[0] <= t.start < p[1]))
    return next((piece for piece in whole if tree_of(query.text[slice(*piece)]) == node), None)


def scopes(query: Query) -> list[Scope]:
    """Each SELECT of a query with the tables that it names; none where sqlglot cannot tell them."""
    try:
        return [scope for scope in traverse_scope(query.tree) if isinstance(scope.expression, exp.Select)]
    except SqlglotError:
        return []


def conditions(clause: exp.Expr | None) -> Iterator[exp.Expr]:
    """What AND joins in a WHERE or an ON: each must be true for a row to stay."""
    if isinstance(clause, exp.Where | exp.Paren):
        yield from conditions(clause.this)
    elif isinstance(clause, exp.And):
        yield from (condition for side in clause.flatten(unnest=False) for condition in conditions(side))
    elif clause is not None:
        yield clause


def fixed_columns(clause: exp.Expr | None) -> Iterator[exp.Column]:
    """Those that a WHERE or an ON holds to one value."""
    for one in (condition for condition in conditions(clause) if isinstance(condition, exp.EQ | exp.In)):
        sides = list(one.iter_expressions())
        for column, value in permutations(sides) if len(sides) == 2 else ():
            if isinstance(column, exp.Column) and not value.find(exp.Column, exp.Select, exp.Rand, exp.Uuid):
                yield column


def choices(node: exp.Expr) -> Iterator[exp.Expr]:
    """The values that a coalesce, an IF or a CASE can give; else the node itself."""
    node = node.unnest()
    if isinstance(node, exp.Coalesce | exp.If | exp.Case):
        values = (
            expression
            for expression in node.iter_expressions()
            if isinstance(node, exp.Coalesce) or expression is not node.this
        )
        yield from (choice for one in values for choice in choices(one))
    else:
        yield node


def kept_side(join: exp.Join) -> str:
    """LEFT, RIGHT or FULL where rows without a match stay; else "". A LEFT SEMI JOIN drops them."""
    return "" if join.kind == "SEMI" else join.side


def table_named(query: Query, node: object, tables: Mapping[str, Table]) -> Table | None:
    """The table that a source of a scope is; None for a subquery, and for a table that is not among `tables`."""
    if not isinstance(node, exp.Table):
        return None
    return tables.get(f"{node.db or query.statement.database}.{node.name}")


def is_of_both_sides(select: exp.Expr, column: exp.Column) -> bool:
    """Whether it is the column of a USING."""
    joins = select.args.get("joins") or ()
    return not column.table and any(one.name == column.name for join in joins for one in join.args.get("using") or ())


def origin(query: Query, scope: Scope, node: exp.Expr, tables: Mapping[str, Table]) -> Origin | None:
    """Of a plain column of a table of this very SELECT; else None."""
    if not isinstance(node, exp.Column) or node.db or is_of_both_sides(scope.expression, node):
        return None
    # The right side of a semi join is not seen in the WHERE.
    found = [
        Origin(table, alias, node.name)
        for alias, source in scope.sources.items()
        if (node.table == alias or not (node.table or alias in scope.semi_or_anti_join_tables))
        and (table := table_named(query, source, tables))
        and (node.name in table.columns or node.name in table.keys)
    ]
    return found[0] if len(found) == 1 else None


def calls(text: str) -> set[str]:
    """The names that stand before a bracket, in lower case and without a database; `transform` for a script."""
    pairs = list(pairwise(words_of(text)))
    names = {one.strip('`"').rpartition(".")[2] for one, then in pairs if then == "("}
    script = any(one == "using" and then != "(" for one, then in pairs)
    return names | {"transform"} if script else names


def is_null_in_totals(group: exp.Expr, key: Hashable, keys_in: Callable[[exp.Expr], Iterable[Hashable]]) -> bool:
    """Whether ROLLUP, CUBE or GROUPING SETS leave a key out of some rows. `keys_in` gives those below a node."""
    sets = [expression for sets in group.find_all(exp.GroupingSets) for expression in sets.expressions]
    return (
        bool(group.find(*TOTALS)) and key in keys_in(group) and not (sets and all(key in keys_in(one) for one in sets))
    )


def only_limits(tree: exp.Expr) -> bool:
    """Whether it gives the first rows of one source, one for each that it reads, up to its own LIMIT."""
    others = (exp.Subquery, exp.With, exp.Offset, exp.Lateral, exp.Explode, exp.TableSample, exp.Join, exp.Order)
    merging = (exp.Group, exp.Distinct, exp.AggFunc, exp.Anonymous)
    limit = tree.args.get("limit")
    is_plain = isinstance(tree, exp.Select) and not tree.find(*others, *merging)
    return is_plain and limit is not None and not limit.args.get("offset")
