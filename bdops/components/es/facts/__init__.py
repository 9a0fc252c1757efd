"""Facts derived from a state, shared by views, checks, gates and plans. No module here does I/O."""
