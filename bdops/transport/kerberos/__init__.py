"""Kerberos logins through the system's GSSAPI library."""
