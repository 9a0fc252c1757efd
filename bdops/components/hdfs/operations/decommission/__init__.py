"""Taking DataNodes out for good: whether it can end, the hosts files that say it to NameNodes, and its end."""
