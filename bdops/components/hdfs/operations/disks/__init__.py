"""Balance, add and remove the volumes of a running DataNode."""
