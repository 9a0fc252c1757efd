"""The tables and reports that show an HDFS state."""
