"""HDFS support through Hadoop RPC and HTTP, without a JVM."""
