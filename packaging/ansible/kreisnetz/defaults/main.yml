# kreisnetz_deb, the package on the control machine, has no default.

# TOML for all nodes of the machine.
kreisnetz_settings: ""

# One instance of kreisnetz@.service for each item: a name, or `name` with optional `port` and `settings`.
kreisnetz_counties: []
