"""supervisord as the lab runs it: `python -m bdops.lab.supervisord -c FILE`, with a workaround for a bug in 4.3.

supervisord goes on polling the descriptor of a closed connection. If a program's standard input gets that number, and
the program closes it (Elasticsearch does), poll() answers POLLERR for ever, and supervisord burns a whole processor.
"""

from __future__ import annotations

import select

from supervisor import poller, supervisord


class Poller(poller.PollPoller):
    """Ignores a descriptor that reports only an error. supervisord registers the ones it needs in each round."""

    def _ignore_invalid(self, fd: int, eventmask: int) -> bool:
        return bool(super()._ignore_invalid(fd, select.POLLNVAL if eventmask == select.POLLERR else eventmask))


if __name__ == "__main__":
    poller.Poller = Poller
    supervisord.main()
