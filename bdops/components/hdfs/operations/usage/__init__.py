"""What takes the names and the room of a nameservice: quotas, trash, small files."""
