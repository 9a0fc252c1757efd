"""bdops in a process that kills itself right before or after it asks Flink for something, between two events.

python -m tests.support.flink.killer before|after END_OF_THE_PAGE bdops-argument...
"""

from __future__ import annotations

import os
import signal
import sys
from typing import Any

from bdops.__main__ import run
from bdops.components.flink.client.rest import Rest


def main() -> None:
    when, page, argv = sys.argv[1], sys.argv[2], sys.argv[3:]
    call = Rest.call

    def call_and_die(self: Rest, method: str, target: str, *body: Any) -> Any:
        here = method == "POST" and target.endswith(page)
        answer = None if here and when == "before" else call(self, method, target, *body)
        if here:
            os.kill(os.getpid(), signal.SIGKILL)
        return answer

    Rest.call = call_and_die  # type: ignore[method-assign,assignment]
    sys.exit(run(argv))


if __name__ == "__main__":
    main()
