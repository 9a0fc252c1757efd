"""The volumes of DataNodes: evened out by the disk balancer in each, added and removed while it runs."""
