hint-config_invalid-socket_folder = create its folder and let the node write there; under systemd, add it to ReadWritePaths=
