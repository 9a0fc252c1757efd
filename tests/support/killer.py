"""bdops in a process that kills itself with SIGKILL at one event of its journal: right before or right after it.

python -m tests.support.killer before|after|interrupted N|EVENT bdops-argument...

N counts all events; EVENT is the first of that name.
`interrupted`: ^C twice right after the event, instead of SIGKILL.
"""

from __future__ import annotations

import os
import signal
import sys
import time
from typing import Any

from bdops.__main__ import run
from bdops.jobs.journal import Journal


def main() -> None:
    when, which, *argv = sys.argv[1:]
    append = Journal.append
    seen = 0

    def append_and_die(self: Journal, event: str, **fields: Any) -> Any:
        nonlocal seen
        # Count events across all journals, since a playbook and each of its child jobs have one.
        seen += 1
        here = max(seen, len(self.events) + 1)
        is_due = here >= int(which) if which.isdigit() else event == which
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
