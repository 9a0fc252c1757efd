"""What all of Hadoop's servers have in common: RPC, the web port, Kerberos, and the texts of their files."""
