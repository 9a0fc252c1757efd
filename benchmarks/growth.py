"""CPU time and peak memory of every read-only command, in every output format, on saved states of two sizes.

    python -m benchmarks.growth
    python -m benchmarks.growth kafka --only 'status|can-stop' -o json --shape all
    python -m benchmarks.growth es --only '^rebalance' -o table --scales 1 --profile

Each command runs in a fork of this process, so the columns of CPU time exclude Python's start and the imports.
That cost is measured once per system. `growth` includes it, as a user sees it; `net` does not.
States and outputs stay in the directory of `--dir`.
"""

from __future__ import annotations

import argparse
import cProfile
import gc
import os
import pstats
import re
import shlex
import sys
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

import typer

from bdops.__main__ import main as bdops_main
from bdops.cli.application import ReadOnlyCommand
from bdops.cli.options import common_params
from bdops.cli.session import OUTPUTS, SINKS
from bdops.collect.state_file import save_state, state_schema
from bdops.commands.root import root_command
from bdops.errors import ExitCode
from bdops.registry import component
from benchmarks import states
from benchmarks.forked import Usage, run_forked
from benchmarks.timing import BDOPS, cpu_s

ALLOWED_EXCESS = 1.2
"""At ten times the size, a command may take twelve times as long."""
YAML_TO_JSON = 2.0
FORMATS = (*SINKS, "html")
SKIPPED_FLAGS = ("--record", "--only-changes")
"""They use the history of earlier runs."""
GENERATION_LIMIT_S = 1800
BROKEN = (ExitCode.USAGE, ExitCode.CONFIG, ExitCode.BUG)
"""With an error message, they mean that nothing was measured. A refused plan is a result."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SavedState:
    """A generated state, and the instance that `can-stop` is asked about."""

    path: Path
    instance: str


def command_lines(system: str) -> list[str]:
    """Return each command that can read a saved state, alone and with each of its flags."""
    root = root_command()
    context = typer.Context(root)
    commands = _reading_commands(root.get_command(context, system), context, "")
    lines = ["can-stop INSTANCE" if line == "can-stop" else line for line in commands]
    return [*lines, *getattr(states.generator(system), "COMMANDS", ()), "bdops why", "bdops watch --count 1"]


def _reading_commands(group: Any, context: typer.Context, prefix: str) -> Iterator[str]:
    common = {param.name for param in common_params()}
    for name in group.list_commands(context):
        command = group.get_command(context, name)
        line = prefix.strip() if name == group.name else prefix + name
        own = [param for param in command.params if param.name not in common]
        if hasattr(command, "list_commands"):
            yield from _reading_commands(command, context, f"{line} ")
        elif isinstance(command, ReadOnlyCommand) and _needs_only_a_state(own):
            flags = [param.opts[0] for param in own if getattr(param, "is_flag", False)]
            yield from (line, *(f"{line} {flag}" for flag in flags if flag not in SKIPPED_FLAGS))


def _needs_only_a_state(params: Sequence[Any]) -> bool:
    return any("--state" in param.opts for param in params) and not any(param.required for param in params)


def formats_for(line: str) -> tuple[str, ...]:
    """Return the output formats that a command line supports."""
    if line.startswith("bdops watch"):
        return ("table",)
    return FORMATS if line == "check" else OUTPUTS


def saved_state(system: str, scale: float, shape: str, options: argparse.Namespace) -> SavedState:
    """Generate the state unless it is cached. A child does that, or each later fork would start as large."""
    options.dir.mkdir(parents=True, exist_ok=True)
    path = states.state_path(options.dir, system, scale, options.seed, shape)
    instance, errors = path.with_suffix(".instance"), path.with_suffix(".err")

    def generate() -> None:
        state = states.with_settings(states.generator(system).generate(scale, options.seed, shape))
        gate = component(system).gate
        print(max(gate(state).names) if gate else "")
        save_state(state, path)

    if (
        not path.exists()
        and run_forked(generate, stdout=instance, stderr=errors, cpu_limit_s=GENERATION_LIMIT_S).exit_code
    ):
        raise SystemExit(f"Could not generate {path.name}:\n{errors.read_text()}")
    return SavedState(path=path, instance=instance.read_text().strip())


def measure(system: str, line: str, output: str, state: SavedState, options: argparse.Namespace) -> Usage:
    """Run one command line on one state. Exits if bdops reports an error instead of a result."""
    words = [state.instance if word == "INSTANCE" else word for word in shlex.split(line)]
    stem = state.path.with_suffix("") / re.sub(r"\W+", "-", line)
    stem.parent.mkdir(exist_ok=True)
    argv = [*(words[1:] if words[0] == "bdops" else [system, *words]), "--state", str(state.path)]
    argv += ["--html", f"{stem}.page.html"] if output == "html" else ["-o", output]
    profile, errors = stem.with_suffix(".profile") if options.profile else None, stem.with_suffix(".err")
    stdout = stem.with_suffix(f".{output}")
    usage = run_forked(partial(_run_bdops, argv, profile), stdout=stdout, stderr=errors, cpu_limit_s=options.limit)
    if usage.exit_code in BROKEN and re.search(r"^(bdops: |Traceback)", errors.read_text(), re.MULTILINE):
        raise SystemExit(f"bdops {shlex.join(argv)} failed:\n{errors.read_text()}")
    if profile and not usage.timed_out:
        pstats.Stats(str(profile)).strip_dirs().sort_stats("cumulative").print_stats(options.profile)
    return usage


def _run_bdops(argv: Sequence[str], profile: Path | None) -> None:
    sys.argv = ["bdops", *argv]
    if profile:
        cProfile.runctx("bdops_main()", globals(), {}, str(profile))
    else:
        bdops_main()


def start_up_s(system: str, state: SavedState, options: argparse.Namespace) -> float:
    """Return how much more CPU time a check takes in a new process than in a fork."""
    cold = cpu_s([BDOPS, system, "check", "--state", str(state.path)], ok=range(4))
    return max(0.0, cold - measure(system, "check", "table", state, options).cpu_s)


def compare(system: str, shape: str, options: argparse.Namespace) -> list[str]:
    """Print a row for each command line and format, and return those that miss their target."""
    saved = [saved_state(system, scale, shape, options) for scale in options.scales]
    start_up = 0.0 if options.profile else start_up_s(system, saved[0], options)
    target = ALLOWED_EXCESS * options.scales[-1] / options.scales[0]
    sizes = " and ".join(f"{state.path.stat().st_size / 1e6:.1f} MB" for state in saved)
    print(f"\n{system}, shape {shape}: {sizes}; start-up {start_up:.2f} s; target: growth at most {target:g}")
    print(f"{'':48}" + "".join(f"{f'x{scale:g} CPU':>10}{'MiB':>6}" for scale in options.scales) + "  growth     net")
    missed = []
    for line in filter(options.only.search, command_lines(system)):
        total_s: dict[str, float] = {}
        for output in (name for name in formats_for(line) if name in (options.output or FORMATS)):
            usages = [measure(system, line, output, state, options) for state in saved]
            total_s[output] = usages[-1].cpu_s + start_up
            growth = total_s[output] / (usages[0].cpu_s + start_up)
            problems = {
                "no result within the limit": any(usage.exit_code < 0 for usage in usages),
                "grows too fast": growth > target,
                "slower than twice JSON": output == "yaml"
                and total_s[output] > YAML_TO_JSON * total_s.get("json", total_s[output]),
            }
            notes = [text for text, applies in problems.items() if applies]
            cells = "".join(f"{usage.cpu_s:10.2f}{usage.peak_mib:6.0f}" for usage in usages)
            net = usages[-1].cpu_s / usages[0].cpu_s
            print(f"{f'{line} -o {output}':48}{cells}{growth:8.1f}{net:8.1f}  {', '.join(notes)}".rstrip(), flush=True)
            missed += [f"{system} ({shape}) {line} -o {output}: {note}" for note in notes]
    return missed


def _warm_up(system: str) -> None:
    """Import what most commands of the system import."""
    import rich.console  # noqa: F401
    import yaml  # noqa: F401

    state_schema(component(system).state)
    gc.freeze()  # Otherwise a child's garbage collector copies all pages of its parent.


def add_state_options(parser: argparse.ArgumentParser) -> None:
    """Add the options that `saved_state` and `measure` read."""
    parser.add_argument("systems", nargs="*", default=states.systems(), metavar="SYSTEM")
    parser.add_argument("--scales", type=float, nargs="+", default=[1, 10], metavar="SCALE")
    parser.add_argument("--shape", help="a shape of the generator (default: its first)")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--limit", type=int, default=120, metavar="SECONDS", help="CPU time of each command")
    parser.add_argument("--dir", type=Path, default=Path("build/bench"), help="for states and outputs")
    parser.set_defaults(profile=None)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    add_state_options(parser)
    parser.add_argument("--only", type=re.compile, default="", metavar="REGEX", help="only these command lines")
    parser.add_argument("-o", "--output", action="append", choices=FORMATS, help="only this format; may be repeated")
    parser.add_argument("--profile", type=int, nargs="?", const=40, metavar="LINES", help="print a profile of each run")
    options = parser.parse_args()
    os.environ["BDOPS_STATE_DIR"] = str(options.dir / "state")
    missed = []
    for system in options.systems:
        _warm_up(system)
        shapes = states.generator(system).SHAPES
        for shape in shapes if options.shape == "all" else [options.shape or shapes[0]]:
            missed += compare(system, shape, options)
    print("\n".join(["", *missed, f"{len(missed)} targets missed"]))
    return 1 if missed else 0


if __name__ == "__main__":
    sys.exit(main())
