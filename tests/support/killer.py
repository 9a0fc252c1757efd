"""bdops in a process that kills itself with SIGKILL at one event of its journal: right before or right after it.

python -m tests.support.killer before|after|interrupted N|EVENT|new bdops-argument...

N counts all events; EVENT is the first of that name.
`new` is the first event that repeats none in the journal; with `before` it is the second, so that each run advances.
`interrupted`: ^C twice right after the event, instead of SIGKILL.
"""

from __future__ import annotations

import os
import signal
import sys
import time
from collections.abc import Mapping
from typing import Any

from bdops.__main__ import run
from bdops.jobs.journal import Journal


def _identity(event: Mapping[str, Any]) -> list[Any]:
    return [event.get(key) for key in ("event", "step", "steps", "act")]


def main() -> None:
    when, which, *argv = sys.argv[1:]
    append = Journal.append
    seen = new = 0

    def append_and_die(self: Journal, event: str, **fields: Any) -> Any:
        nonlocal seen, new
        # Count events across all journals, since a playbook and each of its child jobs have one.
        seen += 1
        here = max(seen, len(self.events) + 1)
        is_due = here >= int(which) if which.isdigit() else event == which
        if which == "new" and _identity({"event": event, **fields}) not in map(_identity, self.events):
            new += 1
            is_due = new == (2 if when == "before" else 1)
        if when == "before" and is_due:
            os.kill(os.getpid(), signal.SIGKILL)
        written = append(self, event, **fields)
        if when == "after" and is_due:
            os.kill(os.getpid(), signal.SIGKILL)
        if when == "interrupted" and which in (str(seen), event):
            os.kill(os.getpid(), signal.SIGINT)
            time.sleep(0.3)  # Two at once are one to the kernel.
            os.kill(os.getpid(), signal.SIGINT)
        return written

    Journal.append = append_and_die  # type: ignore[method-assign]
    sys.exit(run(argv))


if __name__ == "__main__":
    main()
