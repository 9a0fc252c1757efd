"""The SSH client: connection pool, authentication, host keys, commands and SFTP."""
