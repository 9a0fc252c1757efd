"""The lab's HDFS cluster: its servers, data and faults."""
