"""HDFS's own balancer: what it has to do, and its run on a host of the cluster."""
