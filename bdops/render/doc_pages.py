"""Displays a page of the manual."""

from __future__ import annotations

import sys

MAX_WIDTH = 120


def show_page(markdown: str) -> None:
    """Print Markdown unchanged to a pipe, or formatted on a terminal, through $PAGER if it is long."""
    if not sys.stdout.isatty():
        sys.stdout.write(markdown)
        return
    from rich.console import Console
    from rich.markdown import Markdown

    console = Console(highlight=False)
    console.width = min(console.width, MAX_WIDTH)
    page = Markdown(markdown, code_theme="ansi_dark")
    if len(console.render_lines(page)) < console.height:
        console.print(page)
        return
    with console.pager():
        console.print(page)
