"""The `bdops hdfs` commands."""
