"""The operations that change a cluster, and the driver that runs their steps."""
