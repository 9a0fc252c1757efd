"""Extracts the cause from a failed application's diagnostics, and advises on it."""

from __future__ import annotations

import re
from dataclasses import replace

from bdops.checks.advice import Advice, Hint
from bdops.components.yarn.facts import ANONYMOUS_USER, Worker
from bdops.components.yarn.log_lines import LOG_RULES
from bdops.components.yarn.state import App, YarnState
from bdops.core.indexes import group_by, per_state
from bdops.core.shell import quote
from bdops.logs.check import rule_hint
from bdops.logs.matcher import interpret_unknown_error, match_job_error, resolve_wrapped_error

QUOTE_CHARS = 300
_THROWN = r"[\w.$]*(?:Exception|Error)"
_END = r"(?= at [\w.$/<>]+\(| ?For more detailed| \.\.\. \d+ more| \[\d{4}-\d\d-| ?\.? ?Failing th[ei]|$)"
_CAUSES = (
    r"Requested user \S+ is (?:banned|not \w+listed)",
    r"running (?:\S+ )?beyond (?:the )?\S+ memory limits?",
    r"(?<!Exception: )User \S+ not found",
    r"Unauthorized request to start container\.\s+This token is expired",
    r"(?:unknown|non-leaf) queue:? \S+",
    r"Queue \S+ (?:is STOPPED|already has \d+ applications)",
    r"Can't create directory \S+ - [A-Z][a-z ]+[a-z]\b",
    r"Permission mismatch for \S+ for caller uid: \d+, owner uid: \d+",
    r"Error checking file stats for \S+ -?\d+ [A-Z][a-z ]+[a-z]\b",
    r"Path \S+ has permission \d+ but needs permission \d+",
    # The nested exception repeats this without the host.
    r"Call From \S+ to \S+ failed on [\w ]+ exception: [\w.]+: [A-Z][a-z ]+[a-z]\b",
    # An innermost cause without a message says less than its wrapper.
    rf"(?<=Caused by: )(?!.*Caused by: )(?![\w.$]*(?:Timeout|Interrupted)Exception{_END}).+?{_END}",
    # Python has the cause at the end of its traceback.
    rf"(?<=, line )(?!.*, line \d).*? (?P<error>{_THROWN}: .+?){_END}",
    rf"(?<![\w.$]){_THROWN}: .+?{_END}",
    rf"(?<![\w.$])(?:\w+\.)+[\w$]*(?:Exception|Error)\b{_END}",
    rf"Diagnostics: (?:\[[^\]]*\] ?)?(?!Exception from container-launch|Container exited with a non-zero)\w.+?{_END}",
    rf"(?<=Exception message: )(?!Launch container failed|Stack trace:).+?(?: Stack trace:|{_END})",
    rf"(?<=Shell error output: ).+?(?: Shell output:|{_END})",
    rf"(?<=bytes of prelaunch\.err : )(?!For more|\[\d{{4}}-|Last \d+ bytes).+?(?: Last \d+ bytes|{_END})",
    rf"(?<=bytes of stderr : )(?!For more|\[\d{{4}}-).+?{_END}",
    r"exited with +exitCode: -?\d+",
    rf"(?<= due to ).+?{_END}",
)
_NOISE = re.compile(
    r"log4j:WARN (?:No appenders .*?\)\.|Please initialize .*?properly\.|See \S+ for more info\.) ?"
    r"|SLF4J: (?:Class path contains .*?bindings\.|Found binding in \S+|See \S+ for [\w ]+\.|Actual binding [^\]]*\]) ?"
    r"|org\.apache\.hadoop\.util\.Shell\$ExitCodeException: "
    r"|Picked up \w*JAVA\w*:(?: -\S+)* ?"
)
"""The lines that nearly every container writes to stderr, and the wrapper around every exit code."""


def failure_cause(app: App) -> str:
    """Return the error of an application, without the IDs that would keep equal errors apart."""
    diagnostics = _NOISE.sub("", " ".join(app.diagnostics.split()))
    candidates = (m.groupdict().get("error") or m[0] for cause in _CAUSES if (m := re.search(cause, diagnostics)))
    text = next((candidate for candidate in candidates if not candidate.startswith(("log4j:", "SLF4J:"))), diagnostics)
    text = re.sub(r"^Diagnostics: |\[\d{4}-[^\]]*\] ?| (?:Shell output:|Stack trace:|Last \d+ bytes)$", "", text)
    text = re.sub(r"\b(application|appattempt|container|job|task|attempt)_\w+", r"\1_*", text)
    return _shorten(text) or "no diagnostics"


def _shorten(text: str) -> str:
    """Shorten an error to its innermost exception, then drop the middle: the reason is usually at the end."""
    if len(text) <= QUOTE_CHARS:
        return text
    inner = [m.start() for m in re.finditer(rf"(?<![\w.$]){_THROWN}: ", text)]
    text = text[inner[-1] :] if inner else text
    half = QUOTE_CHARS // 2
    return text if len(text) <= QUOTE_CHARS else f"{text[:half]} ... {text[-half:]}"


def advise_failure(app: App) -> list[Advice | Hint]:
    """Advise on an application that failed or was killed."""
    advice: list[Advice | Hint] = [Advice("yarn.app.anonymous", app=app.id)] if app.user == ANONYMOUS_USER else []
    if rule := match_job_error(app.diagnostics, LOG_RULES):
        hint = rule_hint(resolve_wrapped_error(rule, _NOISE.sub("", app.diagnostics), LOG_RULES))
        advice.append(replace(hint, text=hint.text.replace(" ID`", f" {quote(app.id)}`")))
    else:
        advice += _advise_unknown_error(app)
    if app.logs in ("DISABLED", "FAILED", "TIME_OUT"):
        advice.append(Advice("yarn.failure.logs_not_aggregated", app=app.id, status=app.logs))
    return advice


def _advise_unknown_error(app: App) -> list[Advice | Hint]:
    if "submitted by user" in app.diagnostics:
        advice = Advice("yarn.failure.rejected", app=app.id)
    elif re.search(r"exitCode: -1\b", app.diagnostics):
        advice = Advice("yarn.failure.master_never_ran", app=app.id)
    else:
        advice = Advice("yarn.failure.unknown", app=app.id)
    inferred = interpret_unknown_error(_NOISE.sub("", app.diagnostics), "yarn") if app.diagnostics else None
    if inferred and inferred.sentences:
        return [Hint(inferred.id, " ".join(inferred.sentences).replace(" ID`", f" {quote(app.id)}`")), advice]
    return [advice]


def failed_on_node(state: YarnState, worker: Worker) -> list[App]:
    """Return the failed applications whose last master ran on this node."""
    return [app for name in sorted(worker.aliases) for app in _failed_by_host(state).get(name, ())]


@per_state
def _failed_by_host(state: YarnState) -> dict[str, list[App]]:
    failed = (app for app in (state.ended.failed if state.ended else ()) if app.node)
    return group_by(failed, lambda app: str(app.node).lower())
