"""The safety checks that decide whether HDFS servers may stop now."""
