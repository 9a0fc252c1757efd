"""Clients for the RPC and HTTP interfaces of HDFS servers."""
