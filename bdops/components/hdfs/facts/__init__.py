"""Facts derived from an HDFS state, shared by checks, gates, views and plans."""
