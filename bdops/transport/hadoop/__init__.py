"""What all Hadoop servers share: RPC, HTTP, Kerberos and configuration file formats."""
