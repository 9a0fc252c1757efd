"""Clients for a ZooKeeper server's AdminServer, four-letter commands and sessions."""
