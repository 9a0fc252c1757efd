"""How bdops reaches hosts and servers: SSH, HTTP, TLS, Kerberos and the protocols that systems share."""
