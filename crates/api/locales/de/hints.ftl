# Was hilft, nach Kennung: eine bis drei Zeilen, je ein Befehl oder eine Handlung.
hint-internal = kreisnetz status
hint-not_ready = kreisnetz status
hint-usage = kreisnetz hilfe
hint-usage-nearest = meinten Sie „{ $nearest }“?
hint-usage-command = kreisnetz hilfe { $command }
hint-usage-row = suchen Sie erneut (die Nummern gelten zehn Minuten), oder nennen Sie den Eintrag als kreis/name
hint-usage-wrong_proxy = zum Beispiel --proxy http://proxy.intern:3128; möglich sind auch env und none
hint-unknown_command = kreisnetz hilfe
hint-unknown_command-nearest = meinten Sie „{ $nearest }“?
hint-unknown_field = wählen Sie aus den genannten Feldern
hint-missing_input = geben Sie den Wert mit seiner Option an
hint-missing_input-flag = geben Sie { $flag } an
hint-missing_input-digits = die Prüfziffern { $digits } telefonisch mit einem Treuhänder abgleichen, dann --yes angeben
hint-ambiguous = nehmen Sie einen der genannten Namen oder die Kennung
hint-partial = noch einmal ausführen; Erledigtes bleibt erhalten
hint-degraded = kreisnetz status
hint-files_incomplete =
    später wiederholen, wenn mehr Knoten erreichbar sind
    kreisnetz nachnutzen EINTRAG --no-files
hint-files_incomplete-not_held = abrufen mit: kreisnetz zeige EINTRAG --file PFAD -o DATEI
hint-not_found = kreisnetz suche WORT
hint-not_found-file = den Pfad prüfen; Ordner, die es nicht gibt, werden nicht angelegt
hint-not_found-county = geben Sie Kurznamen, AGS oder amtlichen Namen an: uelzen, 03360, Uelzen
hint-not_found-no_catalog = der Kreis nimmt noch nicht teil, oder sein Katalog wurde noch nicht übertragen: kreisnetz peers
hint-not_found-key = kreisnetz config show
hint-not_found-topic = kreisnetz hilfe
hint-not_found-nearest = meinten Sie „{ $nearest }“?
hint-withdrawn = kreisnetz suche WORT
hint-expectation_failed = kreisnetz veröffentlichen --dry-run
hint-expectation_failed-shown = rufen Sie den Befehl noch einmal auf und sehen Sie sich die Änderungen an
hint-already_initialised =
    kreisnetz status
    für eine andere: --home ORDNER
hint-home_in_use =
    kreisnetz status
    beenden Sie den anderen zuerst
hint-address_in_use-socket = das andere Programm beenden oder mit { $key } einen anderen Pfad wählen
hint-address_in_use-listener = das andere Programm beenden oder einen anderen Port wählen: kreisnetz config set { $key } ADRESSE
hint-address_in_use = das andere Programm beenden oder einen anderen Port wählen, etwa: kreisnetz config set network.listen /ip4/0.0.0.0/tcp/4481
hint-exists = anderen Namen wählen oder das Vorhandene bearbeiten
hint-vouch_limit =
    bitten Sie einen anderen Kreis zu bürgen, oder nehmen Sie eine Bürgschaft
    zurück: kreisnetz bürgen KREIS --withdraw
hint-recalled =
    fragen Sie den Herausgeber; der Kontakt steht in der Anzeige
    trotzdem nachnutzen: --despite-recall
hint-declined = den Befehl wiederholen und mit „ja“ bestätigen, oder --yes angeben
hint-draft_invalid = korrigieren Sie die Angaben und wiederholen Sie den Befehl
hint-import_invalid = korrigieren Sie die Datei an der genannten Stelle
hint-import_invalid-not_a_file = aus Pipes, Geräten und Ordnern wird nicht gelesen; speichern Sie den Inhalt als Datei
hint-import_invalid-not_text = speichern Sie die Datei als UTF-8
hint-too_large-file = prüfen Sie, ob es die richtige Datei ist
hint-too_large-response = fragen Sie weniger Einträge auf einmal ab
hint-too_large = kürzen; große Texte gehören in eine Datei einer Lösung
hint-not_initialised =
    zum Suchen und Lesen: kreisnetz verbinden EINLADUNG
    zum Veröffentlichen: kreisnetz init
    nach Verlust des Datenordners nicht init, sondern: kreisnetz hilfe recovery
hint-node_not_running-broken_off = kreisnetz status
hint-node_not_running =
    sudo systemctl start kreisnetz
    kreisnetz run
hint-node_starting = kreisnetz status --wait
hint-node_busy = in einigen Sekunden wiederholen
hint-config_invalid =
    kreisnetz config check
    kreisnetz config show --origin
hint-config_invalid-no_socket = die Datei verschieben oder mit { $key } einen anderen Pfad wählen
hint-config_invalid-proxy = kreisnetz config set proxy.url http://proxy.intern:3128; aus einer wpad.dat- oder PAC-Datei übernehmen Sie Host und Port hinter PROXY
hint-config_invalid-proxy_password = die Datei so schreiben, wie der Proxy Name und Kennwort verlangt
hint-config_invalid-signing_key = { hint-key_missing }
hint-config_invalid-key_log = unset { $key }
hint-config_unknown_key = kreisnetz config show
hint-config_unknown_key-nearest = meinten Sie „{ $nearest }“?
hint-network_mismatch = die bisherige Satzung wiederherstellen oder mit --home einen anderen Datenordner wählen
hint-permission_denied = als Nutzer des Knotens ausführen: sudo -u kreisnetz kreisnetz …
hint-permission_denied-mode = chmod 600 { $path }
hint-permission_denied-owner =
    sudo systemctl start kreisnetz
    sudo -u { $owner } kreisnetz run
hint-permission_denied-system = die Einstellungen des Rechners gehören root: sudo kreisnetz config set --system …
hint-permission_denied-runs_as = dieser Befehl läuft als { $runs_as }, dem Eigentümer der Daten des Knotens, auch wenn root ihn aufruft: { $runs_as } braucht Zugriff auf die Datei oder den Ordner (chown { $runs_as }, bei einem FAT-Stick mount -o uid={ $runs_as }); /root ist dafür ungeeignet
hint-signature_invalid = aus anderer Quelle noch einmal holen
hint-hash_mismatch = später wiederholen, wenn mehr Knoten erreichbar sind
hint-hash_mismatch-checksum = den Herausgeber bitten, die Dateien neu zu veröffentlichen
hint-encoding_invalid = aus anderer Quelle noch einmal holen
hint-encoding_invalid-entry_files = die Gründe nennt: kreisnetz zeige { $ref }
hint-not_admitted = kreisnetz hilfe admission
hint-blocked = kreisnetz satzung nennt die Sperren der Treuhänder; erfragen Sie den Grund bei einem von ihnen
hint-blocked-policy = diese lokale Sperre aufheben: kreisnetz trust { $publisher } --forget
hint-seq_exhausted = den Knoten anhalten, dann auf einem sauberen Rechner: kreisnetz recover
hint-moved = auf dem anderen Rechner veröffentlichen; soll der Kreis hierher zurück, den Knoten anhalten, dann: kreisnetz recover
hint-key_missing = bei angehaltenem Knoten, mit dem Wiederherstellungsblatt: kreisnetz recover
hint-no_holder = später wiederholen, wenn mehr Knoten erreichbar sind
hint-timeout =
    mehr Zeit geben: --timeout 2min
    kreisnetz status
hint-timeout-stuck = Datenträger und Protokoll prüfen; notfalls den Knoten neu starten
hint-timeout-held_by = kreisnetz peers
hint-outcome_unknown = kreisnetz status
hint-outcome_unknown-check =
    zuerst prüfen: { $check }
    fehlt die Änderung, wiederholen Sie den Befehl; es entsteht nichts doppelt
hint-disk_full = Platz schaffen, dann wiederholen
hint-quota = kreisnetz config show
hint-store_damaged =
    den Knoten anhalten und die neueste Sicherung prüfen: kreisnetz backup verify
    sie einspielen; die beschädigten Daten bleiben erhalten: kreisnetz backup restore --replace DATEI
    ohne Sicherung: kreisnetz hilfe backup
hint-store_damaged-why = den Datenträger und das Protokoll des Knotens prüfen und es erneut versuchen; bleibt der Fehler: kreisnetz backup restore --replace DATEI
hint-store_damaged-export = { hint-store_damaged-why }
hint-store_damaged-lost = die Datei wiederherstellen und den Knoten neu starten; ist sie verloren: kreisnetz backup restore --replace DATEI
hint-store_damaged-missing = die Datei zurücklegen; falls sie verloren ist: kreisnetz recover
hint-store_incompatible =
    die bisherige Programmversion wieder installieren
    oder store.redb aus dem Datenordner entfernen und den Katalog neu laden: kreisnetz recover
hint-interrupted = noch einmal ausführen; Erledigtes bleibt erhalten
hint-terminated = noch einmal ausführen; Erledigtes bleibt erhalten
