"""Implements the operations of a playbook's job: call a command, run checks, ask for approval, write an archive."""

from __future__ import annotations

import getpass
import io
import json
import re
import select
import sys
import tarfile
import time
from collections import Counter
from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager
from pathlib import Path
from typing import TYPE_CHECKING, Any

from bdops.checks.model import Severity
from bdops.cli.site import open_site
from bdops.commands import operations
from bdops.core.playbook_step import PlaybookArguments, Wait
from bdops.core.redaction import redact, redact_config, redact_data
from bdops.errors import BdopsError, ExitCode, OperationFailed
from bdops.jobs.launch import Listener, Site
from bdops.jobs.planning import Planned
from bdops.jobs.playbook import OperationResult, PlaybookDriver
from bdops.playbooks.planning import readable, ready
from bdops.render.jobs import Indented, JobProgress
from bdops.storage.atomic import atomic_replace

if TYPE_CHECKING:
    from bdops.cli.session import Session
    from bdops.core.model import Cluster
    from bdops.core.plan import Plan

INPUT_POLL_S = 0.3


def playbook_driver(session: Session, cluster: Cluster) -> PlaybookDriver:
    """Return the driver for a playbook's job on a cluster."""
    session.cluster = cluster.name
    return PlaybookDriver(cluster.name, Commands(session))


def playbook_site(session: Session, plan: Plan) -> AbstractContextManager[Site]:
    """Open the site for any stored job, including a playbook's. Raises the errors of `open_site`."""
    return open_site(session, plan.cluster, plan.components, {"playbook": playbook_driver})


class Commands:
    """The implementation of `jobs.playbook.Operations`."""

    def __init__(self, session: Session) -> None:
        self._session = session
        self.answered: list[str] = []
        """The questions that were approved before the job began. Each counts once, and a resume asks again."""

    def ready(self, args: PlaybookArguments, results: Mapping[str, Any]) -> PlaybookArguments | None:
        return ready(args, results)

    def call(
        self, args: PlaybookArguments, reason: str | None, take: Callable[[Planned, Site], None] | None
    ) -> OperationResult:
        operation = operations.require_operation(args.do or "")
        component, _, verb = operation.name.rpartition(" ")
        if verb == "check":
            result = operations.run_checks(self._session, component or None, args.given.get("selector") or None)
            severity, data = operations.check_data(result)
            return OperationResult(
                exit_code=severity.exit_code, data=redact_data(data), summary=operations.summarize_checks(data)
            )
        self._session.reason = self._session.reason or reason
        session = operations.call(self._session, operation, args.given, take, operations.stderr_line)
        summary, data = operations.collected_data(session)
        if failed := [h for h in data.get("hosts", ()) if isinstance(h, dict) and h.get("outcome") != "ok"]:
            summary += "; " + "; ".join(_host_failure(h) for h in failed[:3])
        return OperationResult(exit_code=int(session.exit_code), data=redact_data(data), summary=redact(summary))

    def site(self, plan: Plan) -> AbstractContextManager[Site]:
        return open_site(self._session, plan.cluster, plan.components)

    def listener(self, plan: Plan, waiting: Callable[[str], None]) -> Listener:
        progress = JobProgress(plan, (), Indented(), verbose=self._session.verbose, show_reason=False)
        return Listener(
            event=progress.event,
            waiting=lambda step, what: waiting(f"{step.name}: {what}"),
            say=operations.stderr_line,
        )

    def check(self, wait: Wait) -> tuple[str | None, Mapping[str, Any]]:
        result = operations.run_checks(self._session, None, wait.selector or None)
        severity, data = operations.check_data(result, wait.codes)
        if wait.at_least:
            severities = [Severity(c["severity"]) for c in data["checks"]]
            least = Severity(wait.at_least).rank
            noticed = any(s is not Severity.UNKNOWN and s.rank >= least for s in severities)
            return None if noticed else f"{', '.join(wait.codes) or 'the checks'} to report a problem", redact_data(
                data
            )
        if severity.rank <= Severity(wait.at_most).rank:
            return None, redact_data(data)
        bad = [c for c in data["checks"] if Severity(c["severity"]).rank > Severity(wait.at_most).rank]
        words = "; ".join(f"{c['code']} of {c['subject']}: {c['summary']}" for c in bad[:3])
        return words or "no check with this code has a result", redact_data(data)

    def approve(self, question: str, stop_requested: Callable[[], bool]) -> str:
        who, question = getpass.getuser(), readable(question)
        if self._session.yes:
            return f"{who} (--yes)"
        if question in self.answered:
            self.answered.remove(question)
            return f"{who} (before the job began)"
        if not sys.stdin.isatty():
            raise _not_approved("this step needs approval, and there is no terminal: " + question)
        print(f"{question} [y/N] ", end="", file=sys.stderr, flush=True)
        while not stop_requested():
            if select.select([sys.stdin], [], [], INPUT_POLL_S)[0]:
                if sys.stdin.readline().strip().lower() in ("y", "yes"):
                    return who
                raise _not_approved(f"not approved: {question}")
        raise _not_approved(f"paused on request while asking: {question}")

    def archive(self, path: str, name: str, results: Mapping[str, Any]) -> str:
        folder = Path(path).expanduser()
        target = folder / f"{name}.tar.gz"
        try:
            folder.mkdir(mode=0o700, parents=True, exist_ok=True)
            with atomic_replace(target) as file, tarfile.open(fileobj=file, mode="w:gz") as tar:
                for member, text in _files(results):
                    _add(tar, f"{name}/{member}", text)
        except OSError as e:
            raise OperationFailed(f"the archive cannot be written: {e.strerror}", where=str(target)) from None
        return f"{target}: the results of {len(results)} steps, with recognizable secrets redacted"


def _host_failure(row: Mapping[str, Any]) -> str:
    """Summarize a host's failure, as in `node1: exits 1: no such file`."""
    lines = (row.get("stderr") or row.get("stdout") or "").strip().splitlines()
    error = row.get("error")
    why = error["message"] if error else f"exits {row.get('exit_status')}" + (f": {lines[-1]}" if lines else "")
    return f"{row.get('host')}: {why}"


def _not_approved(message: str) -> BdopsError:
    error = BdopsError(message, hint="Resume the job at a terminal, or with --yes.", code="NOT_APPROVED")
    error.exit_code = ExitCode.PAUSED
    return error


def _files(results: Mapping[str, Any]) -> list[tuple[str, str]]:
    """Return the archive's files: each result as JSON, and host output and collected texts as text files."""
    files = []
    for name, value in results.items():
        base, rest = _file_name(name), dict(value)
        for key in ("hosts", "instances"):
            if rows := [r for r in value.get(key, ()) if isinstance(r, Mapping)]:
                rest[key] = [{k: v for k, v in r.items() if k not in ("stdout", "stderr", "texts")} for r in rows]
            for row in rows:
                prefix = f"{base}/{_file_name(str(row.get('host') or row.get('instance')))}"
                output = (row.get("stdout") or "") + (row.get("stderr") or "")
                texts = (*(row.get("texts") or {}).items(), (".txt", output))
                files += [(f"{prefix}{_file_name(n, '/')}", redact_config(text)) for n, text in texts if text]
        # Redact before encoding, because a pattern could remove the quotes and break the JSON.
        files.append((f"{base}.json", json.dumps(redact_data(rest), indent=1, ensure_ascii=False) + "\n"))
    return _numbered(files)


def _numbered(files: list[tuple[str, str]]) -> list[tuple[str, str]]:
    """Give a repeated name a number, as the later file would replace the earlier one when the archive is unpacked."""
    uses: Counter[str] = Counter()
    numbered = []
    for name, text in files:
        uses[name] += 1
        numbered.append((name if uses[name] == 1 else f"{name}~{uses[name]}", text))
    return numbered


def _file_name(text: str, before: str = "") -> str:
    """Convert text to a safe file name, and prefix it with `before` unless it is only a suffix."""
    plain = re.sub(r"[^A-Za-z0-9._-]+", "-", text).strip("-") or "x"
    return plain if plain.startswith(".") else f"{before}{plain}"


def _add(tar: tarfile.TarFile, name: str, text: str) -> None:
    data = text.encode()
    info = tarfile.TarInfo(name)
    info.size, info.mode, info.mtime = len(data), 0o600, int(time.time())
    tar.addfile(info, io.BytesIO(data))
