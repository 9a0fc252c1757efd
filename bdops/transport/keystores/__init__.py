"""Readers for the PKCS12 and JKS stores that Java servers use."""
