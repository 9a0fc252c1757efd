"""Changes of broker settings without a restart."""
