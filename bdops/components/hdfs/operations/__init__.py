"""The operations that change an HDFS cluster, and the driver that runs them in a job."""
