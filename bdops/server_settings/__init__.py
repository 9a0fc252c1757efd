"""The settings of servers: reading and comparing them, and changing them in their files or through the API."""
