"""The foundation of all commands: the session, shared options, and the verbs that all systems have."""
