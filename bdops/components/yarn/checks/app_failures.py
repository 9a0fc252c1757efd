"""What an application failed of, and the next step. Pure.

`families.yaml` has the errors that name their cause, and `parts.yaml` tells all others.
"""

from __future__ import annotations

import re

from bdops.components.yarn.checks.app_running import NOBODY, STRANGER
from bdops.components.yarn.log_lines import LOG_RULES
from bdops.components.yarn.state import App
from bdops.core.shell import quote
from bdops.logs.matcher import interpret_unknown_error, match_job_error
from bdops.logs.rules import LogRule

LOGS = "`yarn logs -applicationId ID`"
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
    # Below it is the same without the host.
    r"Call From \S+ to \S+ failed on [\w ]+ exception: [\w.]+: [A-Z][a-z ]+[a-z]\b",
    # A last cause without a text says less than what wraps it.
    rf"(?<=Caused by: )(?!.*Caused by: )(?![\w.$]*(?:Timeout|Interrupted)Exception{_END}).+?{_END}",
    # Python has the cause at the end of its traceback.
    rf"(?<=, line )(?!.*, line \d).*? (?P<said>{_THROWN}: .+?){_END}",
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
"""What nearly every container writes to stderr, and what wraps each exit code."""


def failure_of(app: App) -> str:
    """What an application failed of, in words that others with the same cause share."""
    said = _NOISE.sub("", " ".join(app.diagnostics.split()))
    found = (m.groupdict().get("said") or m[0] for cause in _CAUSES if (m := re.search(cause, said)))
    text = next((one for one in found if not one.startswith(("log4j:", "SLF4J:"))), said)
    text = re.sub(r"^Diagnostics: |\[\d{4}-[^\]]*\] ?| (?:Shell output:|Stack trace:|Last \d+ bytes)$", "", text)
    text = re.sub(r"\b(application|appattempt|container|job|task|attempt)_\w+", r"\1_*", text)
    return _cut(text) or "no diagnostics"


def _cut(text: str) -> str:
    """A wrapper repeats what it wraps, and a message ends with its reason: the middle goes."""
    if len(text) <= QUOTE_CHARS:
        return text
    inner = [m.start() for m in re.finditer(rf"(?<![\w.$]){_THROWN}: ", text)]
    text = text[inner[-1] :] if inner else text
    half = QUOTE_CHARS // 2
    return text if len(text) <= QUOTE_CHARS else f"{text[:half]} ... {text[-half:]}"


_NO_LOGS = {
    "DISABLED": "Logs are not collected here (yarn.log-aggregation-enable)",
    "FAILED": "Its logs could not be collected",
    "TIME_OUT": "Its logs were not collected in time",
}


def advice_for(app: App) -> str:
    """The next step for an application that failed or was killed."""
    known = match_job_error(app.diagnostics, LOG_RULES)
    advice = known.full_advice if known and not known.is_wrapper else _by_evidence(app, known)
    if app.user == NOBODY:
        advice = f"{STRANGER}\nIf it is yours: {advice}"
    if "yarn logs" in advice and (lack := _NO_LOGS.get(app.logs or "")):
        advice += f"\n{lack}: look in yarn.nodemanager.log-dirs on {app.node or 'its nodes'}, before they are deleted"
    return advice.replace(" ID`", f" {quote(app.id)}`")


def _by_evidence(app: App, wrapper: LogRule | None) -> str:
    if not app.diagnostics:
        return f"YARN was told no reason. {LOGS} has what its master wrote"
    read = interpret_unknown_error(_NOISE.sub("", app.diagnostics), LOG_RULES.system)
    if wrapper:
        return "\n".join((wrapper.full_advice, *read.advice))
    if read.has_lead:
        return "\n".join(read.advice).replace(". ", ".\n", 1)
    rest = f"{LOGS} has what its master wrote. If it never had one, look for its id in the ResourceManager's log"
    if "submitted by user" in app.diagnostics:
        rest = "It was refused, and has no log: look for its id in the ResourceManager's"
    if re.search(r"exitCode: -1\b", app.diagnostics):
        rest = (
            f"Its master never ran, and has no log: the NodeManager's on {app.node or 'its node'} has the whole error"
        )
    return "\n".join(("bdops does not know this error", *read.advice, rest))
