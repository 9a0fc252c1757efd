"""`bdops docs`: the manual and the examples, for hosts without the sources or a network."""

from __future__ import annotations

import re
from collections.abc import Mapping
from pathlib import Path
from typing import Annotated

import typer

from bdops.cli.application import App
from bdops.cli.session import get_session
from bdops.core.report import Column, Report, Table
from bdops.errors import UsageError
from bdops.storage.resources import shipped_examples, shipped_pages

app = App(help="Read the manual, or print an example file.")


@app.command(reads=True)
def docs(
    ctx: typer.Context,
    topic: Annotated[
        str | None,
        typer.Argument(metavar="[PAGE]", help="A page, the code of a check or an error, or an example's file."),
    ] = None,
) -> None:
    """Read the manual, or print an example file.

    PAGE may also be the code of a check or an error. Without PAGE, all pages are listed.

    Example: bdops docs recipes
    """
    from bdops.render.doc_pages import show_page

    pages, examples = shipped_pages(), shipped_examples()
    if topic is None:
        get_session(ctx).show(_contents(pages, examples))
    elif file := examples.get(topic) or examples.get(f"docs/{topic}"):  # The pages link to a schema by its name alone.
        print(_read(file), end="")
    else:
        show_page(_text(topic, pages, examples))


def _contents(pages: Mapping[str, Path], examples: Mapping[str, Path]) -> Report:
    rows = [{"page": name, "about": _read(file).partition("\n")[0].lstrip("# ")} for name, file in pages.items()]
    rows += [{"page": name, "about": "a schema" if ".schema." in name else "an example to copy"} for name in examples]
    table = Table(name="pages", columns=(Column("page"), Column("about")), rows=rows)
    return Report(tables=(table,), summary="Begin with `bdops docs quickstart`. `bdops docs CODE` explains a code.")


def _text(topic: str, pages: Mapping[str, Path], examples: Mapping[str, Path]) -> str:
    """Return the Markdown of a page or a code. A page may also be named as `docs/security.md`."""
    name = topic.removeprefix("docs/").removesuffix(".md")
    if name in pages:
        return _read(pages[name])
    codes = _codes(
        "".join(_read(file) for page, file in pages.items() if page.startswith("checks")), _read(pages["errors"])
    )
    if topic.upper() in codes:
        return codes[topic.upper()]
    from difflib import get_close_matches

    likely = get_close_matches(topic, [*pages, *examples, *codes], n=1)
    from bdops.core.shell import quote

    hint = f"Did you mean `bdops docs {quote(likely[0])}`?" if likely else "List the pages with `bdops docs`."
    raise UsageError(f"there is no page or code {topic!r}", hint=hint)


def _codes(checks: str, errors: str) -> dict[str, str]:
    """Return the reference text by code. A check has a section, and an error or a gate rule has table rows."""
    texts = {m[1]: m[0] for m in re.finditer(r"^### ([A-Z_0-9]+)\n.*?(?=^#+ |\Z)", checks, re.MULTILINE | re.DOTALL)}
    for table in re.findall(r"(?:^\|.*\n)+", errors, re.MULTILINE):
        head, line, *rows = table.splitlines(keepends=True)
        for row in rows:
            code = row.split("|")[1].strip(" `")
            texts[code] = f"{texts.get(code, '')}\n{head}{line}{row}"
    return texts


def _read(file: Path) -> str:
    return file.read_text(encoding="utf-8")
