hint-config_invalid-socket_folder = den Ordner mit Schreibrecht für den Knoten anlegen; unter systemd in ReadWritePaths= eintragen
