"""Extracts what a statement reads, as SELECTs.

Even EXPLAIN of a writing statement leaves traces, such as a write ID, so Hive gets only these SELECTs. They are cut out
by tokens rather than from a syntax tree, because sqlglot does not parse all of HiveQL.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from itertools import pairwise

from sqlglot import exp
from sqlglot.tokens import TokenType

from bdops.components.hive.advisor import sql
from bdops.components.hive.advisor.keywords import FOREIGN_FUNCTIONS
from bdops.components.hive.advisor.sql import Query, Statement
from bdops.components.hive.advisor.tables.note import Note
from bdops.errors import UsageError

_BEGINS = ("select", "with", "from", "(")
_AFTER_COLUMNS = ("where", "group", "having", "window", "qualify", "order", "cluster", "distribute", "sort", "limit")
_WRITES = {"insert", "update", "delete", "into", ";"}
_MATCHED = re.compile(r"(?:not\s+)?matched\b", re.IGNORECASE)
_NO_TABLE = re.compile(r"Table not found '(?:\w+\.)?(\w+)'")
_MADE = re.compile(
    r"create\s+(?P<hides>temporary\s)?[\w\s]*?(?:table|view)\s+(?P<kept>if\s+not\s+exists\s+)?(?:(?P<database>\w+)\.)?"
)
_NO_FUNCTION = re.compile(r"Invalid function '?([\w.]+)")
_NO_ROWS_FUNCTION = "AS clause has an invalid number of aliases"
_LATERAL = re.compile(
    r"lateral\s+view\s+(?:outer\s+)?(?!(?:explode|posexplode|inline|stack|json_tuple|parse_url_tuple)\b)"
    r"([\w.]+)\s*\(.*?\)\s*\w+\s+as\s+(\w+(?:\s*,\s*\w+)*)",
    re.IGNORECASE | re.DOTALL,
)
_STAND_INS = ("hex(hash({}))", "max(hex(hash({})))")
"""Substitutes for a scalar and an aggregate function. Each accepts any arguments and returns a string."""


@dataclass(frozen=True, slots=True)
class _Words:
    """A text with its top-level words, by offset. A parenthesized SELECT appears as the word `(`."""

    text: str
    words: dict[int, str]

    def at(self, *wanted: str, after: int = -1) -> int:
        """Return the offset of the first of these words, or the end of the text if there is none."""
        return next((n for n, word in self.words.items() if n > after and word in wanted), len(self.text))

    def past(self, start: int) -> int:
        return start + len(self.words.get(start, ""))


def _words(text: str) -> _Words:
    words, depth = {}, 0
    tokens = sql.tokens_of(text)
    for token, then in zip(tokens, [*tokens[1:], *tokens[-1:]], strict=True):
        # Use the original spelling, so that a string or a quoted name is not taken for a keyword.
        word, following = text[token.start : token.end + 1].lower().strip(), text[then.start : then.end + 1].lower()
        word = word.split()[0] if word else word  # GROUP BY is one token.
        odd = following in ("serdeproperties", ".") or text.endswith(".", 0, token.start)
        if not depth and not odd and (word != "(" or following in _BEGINS):
            words[token.start] = word
        depth += (word == "(") - (word == ")")
    return _Words(text, words)


def queries_of(statement: Statement) -> list[Query]:
    """Return one query per INSERT, or none if the statement reads no table.

    Raises UsageError for a variable without a value, and if the reading part cannot be identified with certainty.
    """
    text = statement.text
    changes = re.match(r"(update|delete|merge)\s+(?!jar|file|archive)", text, re.IGNORECASE)
    reads = re.search(r"\b(select|from)\b", text, re.IGNORECASE) or sql.VARIABLE.match(text)
    if not (changes or reads) or re.match(
        r"(explain|show|add|dfs|load|import|revoke|grant|source|!run)\b", text, re.IGNORECASE
    ):
        return []
    if not (changes or sql.VARIABLE.match(text) or {"select", "from"} & set(sql.words_of(text, statement.name))):
        return []
    if names := dict.fromkeys(part.rpartition(":")[2] for part in sql.VARIABLE.findall(statement.database + text)):
        options = " ".join(f"--hivevar {name}=VALUE" for name in names)
        raise UsageError(f"a variable has no value: give {options}", where=statement.name)
    if re.search(r"[\ud800-\udfff]", statement.database + text):
        raise UsageError(
            "it is not UTF-8", where=statement.name, hint="Convert the file to UTF-8, for example with iconv."
        )
    message = _words(text)
    if changes:
        return [_changed(statement, message)]
    if message.at("from") < min(
        message.at("select"), message.at("insert", "create", "delete"), message.at("map", "reduce")
    ):
        return list(_from_first(statement, message))
    head = message.at("insert", "create", "alter")
    if head == len(text):
        return [_query(statement, text)]
    body = message.at(*_BEGINS, after=head)
    if body == len(text):
        return []
    return [_query(statement, text[:head] + " " * (body - head) + text[body:], head=text[head:body])]


def _changed(statement: Statement, message: _Words) -> Query:
    """Return a SELECT of the rows that an UPDATE, DELETE or MERGE reads."""
    text, verb = message.text, message.words[0]
    if verb == "merge":
        using, matched = message.at("using"), message.at("matched")
        # Take the last WHEN before the first MATCHED, because the condition may contain a CASE.
        when = max((n for n, word in message.words.items() if word == "when" and n < matched), default=matched)
        join = "RIGHT JOIN" if re.search(r"when\s+not\s+matched", text, re.IGNORECASE) else "JOIN"
        select = (
            f"SELECT * FROM{text[message.past(message.at('into')) : using]}{join}{text[message.past(using) : when]}"
        )
        # With only this clause, Hive runs a plain INSERT, whose condition prunes partitions.
        clause = [n for n in message.words if n >= when]
        words = [message.words[n] for n in clause]
        if words[:4] == ["when", "not", "matched", "and"] and words.count("matched") == 1 and "insert" in words:
            select += f"\nWHERE{text[message.past(clause[3]) : clause[words.index('insert') - 1]]}"
    elif verb == "update":
        select = f"SELECT * FROM{text[message.past(0) : message.at('set')]}{text[message.at('where') :]}"
    else:
        select = f"SELECT 1 {text[message.at('from') :]}"
    how = Note("analyzed_as_select", verb=verb.upper())
    return _query(statement, select.strip(), head=verb, stands_for=(how,))


def with_values(query: Query, text: str) -> str:
    """Change `text`, a form of the query, to select the values that an UPDATE or MERGE writes. Raises UsageError."""
    if query.head not in ("update", "merge"):
        return text
    message, values = _words(query.statement.text), []
    clauses = {
        n for n, then in pairwise(message.words) if message.words[n] == "when" and _MATCHED.match(message.text, then)
    }
    ends = sorted({*clauses, message.at("where"), len(message.text)})
    for start in (n for n, word in message.words.items() if word in ("set", "values")):
        end = next(n for n in ends if n > start)
        if message.words[start] == "values":
            values.append(f"struct{message.text[message.past(start) : end]}")
            continue
        commas = (n for n, word in message.words.items() if word == "," and start < n < end)
        values += (message.text[message.at("=", after=a) + 1 : b] for a, b in pairwise((start, *commas, end)))
    star = _words(text).at("*")
    return _query(query.statement, "\n".join((text[:star], "\n,".join(values) or "1", text[star + 1 :]))).text


def _from_first(statement: Statement, message: _Words) -> Iterator[Query]:
    """Split `FROM source [INSERT ...] SELECT ... [INSERT ... SELECT ...]` into plain SELECTs."""
    text, source = message.text, message.at("from")
    starts = [n for n, word in message.words.items() if word == "insert"] or [message.at("select")]
    how = (Note("inserts_analyzed_separately", count=len(starts)),)
    for start, end in pairwise([*starts, len(text)]):
        select = min(message.at("select", "map", "reduce", after=start - 1), end)
        rest = min(message.at(*_AFTER_COLUMNS, "lateral", after=select), end)
        if message.words.get(select) == "select":
            pieces = (text[:source], text[select:rest], text[source : starts[0]], text[rest:end])
        else:
            pieces = (text[: starts[0]], text[select:end], "", "")
        turned = "\n".join(piece.strip() for piece in pieces if piece.strip())
        stands_for = how if len(starts) > 1 else (Note("from_first_analyzed_as_select"),)
        yield _query(statement, turned, head=text[start:select], stands_for=stands_for)


def shared_source(statement: Statement) -> Query:
    """Return the FROM of a multi-table INSERT, without the INSERTs' conditions. Raises UsageError."""
    text, message = statement.text, _words(statement.text)
    source = message.at("from")
    return _query(statement, f"{text[:source]}\nSELECT 1 {text[source : message.at('insert')]}".strip())


def _query(statement: Statement, text: str, *, head: str = "", stands_for: tuple[str, ...] = ()) -> Query:
    """Create a Query after verifying that its text only reads. No other code creates one from user input."""
    words, head = sql.words_of(text, statement.name), sql.without_comments(head)
    if not words or words[0] not in _BEGINS or _WRITES & set(words) or sql.VARIABLE.search(text):
        raise UsageError(
            "bdops cannot identify the part of the statement that only reads",
            where=statement.name,
            hint="Check that Hive accepts the statement, and pass its SELECT alone.",
        )
    tree = sql.tree_of(text)
    if isinstance(tree, exp.Query) and not tree.find(exp.DML, exp.DDL, exp.Into, exp.Command, exp.Lock):
        return Query(statement=statement, text=text, tree=tree, head=head, stands_for=stands_for)
    return Query(
        statement=statement,
        text=text,
        tree=exp.Select(),
        head=head,
        stands_for=(*stands_for, Note("not_parsed")),
        unsure="bdops cannot parse it, and so cannot be sure that it only reads",
    )


def made_by_script(query: Query, error: str) -> str | None:
    """Return the table that Hive cannot find, if an earlier statement of the script creates it."""
    name = table[1].lower() if (table := _NO_TABLE.search(error)) else None
    return name if name in query.statement.made else None


def with_recreated_tables(query: Query, tables: Iterable[str]) -> Query:
    """Mark the query if the script recreates or shadows one of these tables, whose columns may then differ."""
    for name in tables:
        database, _, short = name.partition(".")
        made = _MADE.match(query.statement.made.get(short, "").lower().replace("`", ""))
        if made and (made["database"] or query.statement.database) == database and (made["hides"] or not made["kept"]):
            how = Note("table_recreated_by_script", name=name)
            query = replace(query, stands_for=(*query.stands_for, how), unsure=f"the script recreates {name}")
    return query


def foreign_function(statement: Statement, error: str) -> str | None:
    """Return the function that Hive misses, if it belongs to another database and the script does not create it."""
    name = match[1].lower() if (match := _NO_FUNCTION.search(error)) else ""
    is_missing = statement.functions is not None and name not in statement.functions
    return name if name in FOREIGN_FUNCTIONS and is_missing else None


def stand_ins(query: Query, error: str) -> Iterator[Query]:
    """Yield substitutes for a query that Hive rejected because bdops' session lacks a table or function."""
    inlined = query.inlined
    if name := made_by_script(query, error):
        inlined += (query.statement.made[name],)
        how = Note("table_substituted", name=name)
        texts = _with_table(query, name)
    elif function := _LATERAL.search(query.text) if _NO_ROWS_FUNCTION in error else _NO_FUNCTION.search(error):
        name = function[1].lower()
        in_select = re.search(rf"(?is)\bselect\s+{re.escape(name)}\s*\(.*?\)\s*as\s*\(([\w\s,`]+)\)", query.text)
        aliases = in_select.groups() if in_select else function.groups()[1:]
        # json_tuple produces as many columns as it gets names.
        of_rows = ["json_tuple(hex(hash({}))" + ", 'a'" * len(alias.split(",")) + ")" for alias in aliases]
        how = Note("function_substituted", name=name)
        texts = (_with_function(query.text, name, form) for form in of_rows or _STAND_INS)
    else:
        return
    for text in (text for text in texts if text != query.text):
        other = _query(query.statement, text, head=query.head, stands_for=(*query.stands_for, how))
        yield replace(other, unsure=f"bdops's session does not have {name}", inlined=inlined)


def _with_table(query: Query, name: str) -> Iterator[str]:
    for maker in queries_of(replace(query.statement, text=query.statement.made[name])):
        # Hive does not accept a WITH inside a WITH.
        (inner_withs, inner), (withs, rest) = _withs_apart(maker.text), _withs_apart(query.text)
        joined = "\n, ".join(filter(None, (inner_withs, f"`{name}` AS ({inner}\n)", withs)))
        yield re.sub(rf"(?i)(\bfrom|\bjoin)\s+[\w`]+\.(?=`?{name}\b)", r"\1 ", f"WITH {joined}\n{rest}")


def _withs_apart(text: str) -> tuple[str, str]:
    message = _words(text.strip())
    if message.words.get(0) != "with":
        return "", message.text
    body = message.at("select", "from")
    return message.text[message.past(0) : body], message.text[body:]


def _with_function(text: str, name: str, form: str) -> str:
    before, _, after = form.partition("{}")
    tokens = sql.tokens_of(text)
    edits: list[sql.Edit] = []
    opened: list[bool] = []
    for previous, token in pairwise(tokens):
        if token.token_type == TokenType.L_PAREN:
            opened.append(
                previous.text.lower() == name.rpartition(".")[2] and text[: previous.end + 1].lower().endswith(name)
            )
            if opened[-1]:
                edits.append(sql.Edit(previous.end + 1 - len(name), token.end + 1, before))
        elif token.token_type == TokenType.R_PAREN and opened and opened.pop():
            edits.append(sql.Edit(token.start, token.end + 1, after))
    return sql.edited(text, edits)


def partition_clause(query: Query) -> dict[str, bool]:
    """Map each key in an INSERT's PARTITION clause to whether it has a value there."""
    head = sql.STRING.sub(" ", query.head).lower().replace("`", "")
    # Drop function calls, which have commas of their own.
    head = re.sub(r"=\s*\w*\((?:[^()]|\([^()]*\))*\)", "=", head)
    clause = re.search(r"\bpartition\s*\(([^)]*)", head)
    keys = (part.partition("=") for part in clause[1].split(",")) if clause else ()
    return {key.strip(): bool(equals) for key, equals, _ in keys}


def static_keys(query: Query) -> set[str]:
    """Return the partition keys that have a value in an INSERT's PARTITION clause."""
    return {key for key, has_value in partition_clause(query).items() if has_value}


def target_of(query: Query) -> str | None:
    """Return the table that an INSERT fills, as `database.table`."""
    head = re.match(r"insert\s+(?:overwrite\s+table|into(?:\s+table)?)\s+([\w.]+)", query.head.lower().replace("`", ""))
    if not head:
        return None
    return head[1] if "." in head[1] else f"{query.statement.database}.{head[1]}"
