hint-config_invalid-socket_folder = den Ordner mit Schreibrecht für den Knoten anlegen; unter systemd in ReadWritePaths= eintragen
problem-config_wrong_mailbox = „{ $key }“ ist { $value }; erlaubt: eine E-Mail-Adresse oder ""
error-usage-read_only = Hier sind nur GET und HEAD erlaubt
hint-usage-read_only = Änderungen erfolgen über die Kommandozeile: kreisnetz hilfe

error-config_invalid-web_off = Die Seite ist ausgeschaltet
hint-config_invalid-web_off =
    kreisnetz config set web.enabled true
    danach den Knoten neu starten: systemctl restart kreisnetz
error-node_not_running-web = Der Knoten stellt die Seite unter { $address } noch nicht bereit
hint-node_not_running-web = neu starten, damit die Einstellungen gelten: systemctl restart kreisnetz
note-web-socket = Ihr Webserver erreicht die Seite unter { $socket }; er legt die Adresse für die Beschäftigten fest.
note-web-no-browser = Es ließ sich kein Browser öffnen. Bitte geben Sie die Adresse selbst ein.

web-download-all = Alle Dateien anzeigen
web-download-back = Zurück zum Eintrag
web-download-title-list = Dateien zu { $value }
web-download-text-list = Dateien, die noch nicht im Haus sind, werden bei anderen Kreisen abgerufen. Das kann einen Moment dauern. Sie erhalten sie so, wie sie veröffentlicht wurden, ohne Virenprüfung.
web-download-title-none = Zu { $value } gibt es keine Dateien
web-download-text-none = Möglicherweise nennt der Eintrag eine Internetseite oder einen Kontakt.
web-download-title-unreachable = Die Dateien zu { $value } sind nicht erreichbar
web-download-text-unreachable = Zurzeit antwortet kein Kreis, der sie gespeichert hat. Bitte versuchen Sie es später noch einmal.
web-download-title-slow = Der Abruf der Dateien zu { $value } dauert länger
web-download-text-slow = Bitte laden Sie diese Seite neu. Die Übertragung wird dann fortgesetzt.
web-download-title-space = Für die Dateien zu { $value } fehlt Speicherplatz
web-download-text-space = Sie sind zurzeit zu groß für einen Abruf über diese Seite. Bitte wenden Sie sich an die IT.
web-download-title-refused = Die Dateien zu { $value } werden nicht herausgegeben
web-download-text-refused = Der Eintrag oder seine Dateien haben die Prüfung nicht bestanden. Bitte wenden Sie sich an den Herausgeber.

problem-config_wrong_url = „{ $key }“ ist { $value }; erlaubt: eine vollständige Internetadresse, wie https://www.kreis.example/impressum
problem-config_wrong_site = „{ $key }“ ist { $value }; erlaubt: eine Internetadresse ohne Parameter, wie https://www.kreis.example/katalog/
problem-config_wrong_origin = „{ $key }“ ist { $value }; erlaubt: Adressen ohne Pfad, wie https://intranet.kreis.example
problem-config_wrong_base_path = „{ $key }“ ist { $value }; erlaubt: ein Pfad wie /katalog
problem-config_wrong_listener = „{ $key }“ ist { $value }; erlaubt: eine IP-Adresse mit Port, wie 127.0.0.1:8482, oder der absolute Pfad eines Sockets
error-config_invalid-public_links = Für die öffentliche Seite (web.public) fehlt die Einstellung { $key }
hint-config_invalid-public_links = Tragen Sie die Adressen von Impressum und Datenschutzerklärung ein: kreisnetz config set { $key } URL
web-refused-address = Diese Seite ist nur aus dem Intranet erreichbar. Für die IT: Weitere Adressbereiche stehen in web.allowed_clients; für das Internet gibt es web.public.
web-refused-forwarding = Diese Seite ist nur aus dem Intranet erreichbar. Für die IT: Der Webserver muss den Header X-Forwarded-For selbst auf die Adresse des Browsers setzen.
web-refused-title = Diese Seite kann nicht angezeigt werden
web-refused-host = Unter dieser Adresse ist kreisnetz nicht erreichbar. Bitte verwenden Sie den Link aus dem Intranet. Für die IT: Der Webserver muss den Header Host weitergeben, und der Name muss in web.allowed_hosts stehen.
web-refused-method = Unter dieser Adresse lässt sich nichts speichern. Bitte gehen Sie im Browser zurück. Für die IT: Der Webserver muss /edit/ an den Socket web.proposals weiterleiten.
web-refused-request = Die Adresse ist ungültig oder veraltet. Bitte gehen Sie im Browser zurück oder rufen Sie die Startseite auf.
web-refused-unavailable = kreisnetz ist ausgelastet oder gestört. Bitte versuchen Sie es in einer Minute noch einmal.
