"""Plan and run the HDFS balancer."""
