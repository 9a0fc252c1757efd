"""Files on this machine: atomic writes, the state and cache directories, and the files shipped with bdops."""
