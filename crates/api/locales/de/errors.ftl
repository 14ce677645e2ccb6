# Was schiefging, nach Kennung; eine Fassung mit Zusatz braucht die Werte, die sie nennt.

error-internal = Ein interner Fehler ist aufgetreten
error-internal-what = Ein interner Fehler ist aufgetreten: { $what }

error-not_ready = Der Knoten ist nicht betriebsbereit

error-usage = Der Befehl wurde nicht verstanden
error-usage-unknown_flag = Unbekannte Option „{ $flag }“
error-usage-extra = Unerwartete Angabe „{ $value }“
error-usage-value = „{ $value }“ ist kein gültiger Wert für { $flag }
error-usage-values =
    „{ $value }“ ist kein gültiger Wert für { $flag ->
        [SLUG] den Namen
       *[other] { $flag }
    }; erlaubt: { $allowed }
error-usage-missing =
    { $missing ->
        [COMMAND] Ein Befehl
        [REF] Der Eintrag (etwa uelzen/heidehelfer)
        [COUNTY] Der Kreis
        [FILE] Die Datei
        [KEY] Der Name der Einstellung
        [KIND] Die Art des Eintrags (etwa Lösung)
        [SLUG] Der Name
        [NAME] Der Name
        [ID] Die Kennung
        [SHELL] Die Shell (bash, zsh oder fish)
        [VALUE] Der Wert
        [WORD] Der Suchbegriff
        [ADDR] Die Adresse
        [IDENTITY] Die Identitätsdatei
       *[other] { $missing }
    } fehlt
error-usage-no_value = { $flag } verlangt einen Wert
error-usage-conflict = { $flag } und { $other } schließen sich aus
error-usage-repeated = { $flag } ist doppelt angegeben
error-usage-query = Die Anfrage ist fehlerhaft
error-usage-query_value = „{ $value }“ ist kein gültiger Wert für { $field }
error-usage-query_bytes = Die Anfrage hat { $number } Bytes; gesucht wird mit höchstens { $limit }
error-usage-query_words = Die Anfrage hat { $number } Wörter; gesucht wird mit höchstens { $limit }
error-usage-query_filters = Die Filter haben zusammen { $number } Werte; höchstens { $limit } sind möglich
error-usage-query_offset = { $number } Treffer lassen sich nicht überspringen; höchstens { $limit }
error-usage-dash = „-“ ist die Standardausgabe; hier ist der Name einer Datei nötig
error-usage-terminal = Eine Datei wird nicht ans Terminal ausgegeben; leiten Sie sie weiter, oder nennen Sie mit -o eine Datei
error-usage-offered = Dateien gibt es nur noch zu Version { $offered }, nicht zu { $version }; wechseln Sie mit --update zu dieser Version
error-usage-personal_note = „{ $value }“ in { $flag } sieht nach einem Namen oder einer Telefonnummer aus. Die Angabe ist öffentlich; nennen Sie stattdessen die Stelle
error-usage-row = Eine Zeile { $row } gibt es in der letzten Liste nicht
error-usage-row_pipe = Zeilennummern gibt es nur am Terminal; nennen Sie den Eintrag
error-usage-reference = „{ $ref }“ bezeichnet keinen Eintrag; erwartet wird kreis/name, klein geschrieben
error-usage-reason = { $reason }
error-usage-contact = „{ $value }“ ist keine gültige Adresse eines Funktionspostfachs. Die Adresse wird öffentlich und darf keine Person nennen; geeignet sind digital@…, it@… oder poststelle@…
error-usage-wrong_proxy = --proxy { $value } ist keine Adresse eines Proxys
error-usage-flag = „{ $value }“ ist kein gültiger Wert für { $flag }
error-usage-address =
    „{ $address }“ lässt sich nicht anwählen: { $why ->
        [not_allowed] eine private Adresse, die network.private_ranges nicht erlaubt
        [ourselves] die Adresse führt zu diesem Knoten selbst
        [own_limit] dieser Knoten hat so viele Verbindungen, wie er haben darf
        [no_address] es ist keine Adresse bekannt
       *[other] { $why }
    }
error-usage-doctor_target = „{ $value }“ ist weder eine Datei noch eine Adresse wie https://kreisnetz.landkreis-x.de oder 203.0.113.10:4480
error-usage-stage = Ein Wechsel von „{ TERM($before, of: "stage") }“ zu „{ TERM($stage, of: "stage") }“ ist nicht möglich
error-usage-slug = „{ $value }“ ist als Name nicht zulässig; erlaubt sind a bis z, Ziffern und Bindestriche, etwa rufbus-app
error-usage-own_entry = { $ref } ist Ihr eigener Eintrag; nachnutzen können Sie nur Einträge anderer Herausgeber
error-usage-compare_number = Vergleichen lassen sich 2 bis 6 Einträge, nicht { $number }
error-usage-table_ending = Tabellen werden als .xlsx geschrieben, das auch LibreOffice öffnet
error-usage-compare_kinds = Einträge dieser Arten lassen sich nicht miteinander vergleichen: { TERM($kinds, of: "kind") }
error-usage-not_adoptable = { $ref } ist ein Eintrag der Art { TERM($kind, of: "kind") } und lässt sich nicht nachnutzen
error-usage-body = Der Inhalt der Anfrage ist ungültig: { $what }

error-unknown_command = Diesen Befehl gibt es nicht
error-unknown_command-command = Unbekannter Befehl „{ $command }“

error-unknown_field = Dieses Feld gibt es nicht
error-unknown_field-field = unbekanntes Feld „{ $field }“; bekannt: { $known }

error-missing_input = Eine Angabe fehlt
error-missing_input-flag = { $flag } fehlt

error-ambiguous = Der Name ist nicht eindeutig
error-ambiguous-candidates = „{ $name }“ ist nicht eindeutig; infrage kommen { $candidates }
error-ambiguous-county = „{ $county }“ ist nicht eindeutig; infrage kommen { $slugs }

error-partial = Nur ein Teil wurde erledigt

error-degraded = Der Knoten läuft, meldet aber Warnungen

error-files_incomplete = Die Dateien sind noch nicht vollständig geladen; es wurde nichts signiert
error-files_incomplete-not_held = Die Datei ist auf diesem Knoten nicht oder nicht vollständig gespeichert
error-files_incomplete-held_bytes = Erst { $held_bytes } von { $total_bytes } Bytes sind geladen; sie bleiben gespeichert. Es wurde nichts signiert

error-not_found = Unter diesem Namen wurde nichts gefunden
error-not_found-ref = Einen Eintrag { $ref } gibt es nicht
error-not_found-county = Einen Kreis oder Herausgeber „{ $county }“ gibt es nicht
error-not_found-no_catalog = Von { $county } liegt hier noch kein Katalog vor
error-not_found-version = { $ref } gibt es hier nicht in der Version { $version }
error-not_found-adoption = Dieser Kreis nutzt { $ref } nicht
error-not_found-adopted_version = Die übernommene Version von { $ref } lag diesem Knoten nie vor
error-not_found-message = Eine Nachricht { $message } gibt es nicht
error-not_found-key = Eine Einstellung „{ $key }“ gibt es nicht
error-not_found-file = Eine Datei { $file } gibt es nicht
error-not_found-topic = Ein Hilfethema „{ $topic }“ gibt es nicht
error-not_found-path = Der Knoten kennt { $path } nicht
error-not_found-host = Der Hostname { $host } ist nicht freigegeben; tragen Sie ihn in web.allowed_hosts ein
error-not_found-route = Die Steuerschnittstelle kennt { $route } nicht

error-withdrawn = Der Eintrag wurde zurückgezogen
error-withdrawn-reason = { $ref } wurde vom Herausgeber zurückgezogen: { TERM($reason, of: "withdraw-reason") }
error-withdrawn-ref = { $ref } wurde vom Herausgeber zurückgezogen

error-expectation_failed = Der Katalog hat sich inzwischen geändert
error-expectation_failed-expected = Der Katalog steht bei Nr. { $actual }, nicht { $expected }
error-expectation_failed-shown = Der Inhalt hat sich seit der Vorschau geändert; es wurde nichts signiert
error-expectation_failed-alarm = Die Liste der Stände, die dieser Rechner nicht signiert hat, hat sich geändert; es wurde nichts bestätigt

error-already_initialised = Der Ordner enthält bereits eine Identität
error-already_initialised-home = { $home } enthält bereits die Identität von { $publisher }

error-home_in_use = Ein anderer Prozess arbeitet mit diesem Ordner
error-home_in_use-home = Ein anderer Prozess arbeitet mit { $home }

error-address_in_use = Die Adresse ist belegt
error-address_in_use-address = { $address } ist belegt

error-exists = Der Name ist bereits vergeben
error-exists-path = { $path } gibt es schon
error-exists-ref = { $ref } gibt es schon
error-exists-entry = Der Katalog hat schon einen anderen Eintrag { $ref }
error-exists-file = { $file } gibt es schon
error-exists-foreign = { $path } ist bereits vorhanden und stammt nicht aus einem früheren Abruf; es wurde nichts überschrieben
error-exists-link = { $path } ist eine Verknüpfung oder keine gewöhnliche Datei und wird nicht verwendet

error-vouch_limit = Die Höchstzahl an Bürgschaften ist erreicht

error-recalled = Der Eintrag wurde vom Herausgeber zurückgerufen
error-recalled-ref = { $ref } wurde vom Herausgeber zurückgerufen

error-declined = Abgebrochen; es wurde nichts geändert

error-draft_invalid = Die Angaben enthalten Fehler; es wurde nichts veröffentlicht
error-draft_invalid-errors = { $errors } Fehler in den Angaben; es wurde nichts veröffentlicht
error-draft_invalid-reason = { $reason }; es wurde nichts gespeichert
error-draft_invalid-file = { $path }: { $why }; nichts wurde signiert

error-import_invalid = Die Datei lässt sich nicht übernehmen
error-import_invalid-line = { $file }:{ $line }:{ $column }: { $reason }
error-import_invalid-file = { $file } lässt sich nicht übernehmen
error-import_invalid-not_a_file = { $file } ist keine gewöhnliche Datei
error-import_invalid-not_text = { $file }, Zeile { $line }: kein Text in UTF-8

error-too_large = Die zulässige Größe ist überschritten
error-too_large-file = { $file } hat mehr als { $limit } Bytes
error-too_large-limit = Das sind mehr als { $limit } Bytes
error-too_large-response = Die Antwort des Knotens ist größer als { $mib } MiB
error-too_large-entry = { $slug } hat { $actual } Bytes, mehr als ein Eintrag haben darf
error-too_large-catalog = Der Katalog hätte mehr als { $limit } Einträge oder { $kib } KiB. Ziehen Sie Einträge zurück, die Sie nicht mehr brauchen

error-not_initialised = kreisnetz ist hier noch nicht eingerichtet
error-not_initialised-home = In { $home } ist noch kein Knoten eingerichtet

error-node_not_running-broken_off = Die Verbindung zum Knoten ist abgebrochen
error-node_not_running = Der Knoten läuft nicht
error-node_not_running-socket = Der Knoten läuft nicht (kein Socket unter { $socket })

error-node_starting = Der Knoten wird gerade gestartet oder beendet
error-node_starting-stopping = Der Knoten wird gerade beendet

error-node_busy = Der Knoten ist ausgelastet
error-node_busy-index = Der Suchindex ist nicht benutzbar; der Knoten legt ihn neu an

error-config_invalid-counties = { $path } ist keine Liste der Landkreise: { $why }
error-config_invalid = Eine Einstellung ist ungültig
error-config_invalid-reason = { $reason }
error-config_invalid-faults = Ungültige Einstellungen: { $faults }
error-config_invalid-file = { $file } lässt sich nicht lesen
error-config_invalid-proxy = { $key } nennt keinen Proxy, den der Knoten benutzen kann
error-config_invalid-proxy_password = { $path }: Die erste Zeile muss Name:Kennwort lauten
error-config_invalid-policy_file = Die lokale Regeldatei { $path } ist ungültig: { $why }
error-config_invalid-key_file = { $file } ist kein Schlüssel dieses Knotens: { $why }
error-config_invalid-key_log = { $key } ist gesetzt; damit würden die Sitzungsschlüssel in eine Datei geschrieben
error-config_invalid-no_socket = { $key }: Unter { $path } liegt bereits eine andere Datei; sie wurde nicht verändert
error-config_invalid-socket = { $key }: Unter { $path } lässt sich kein Socket anlegen
error-config_invalid-value = { $key } kann nicht { $value } sein
error-config_invalid-listen = Der Knoten kann keine Verbindungen annehmen: { $why }
error-config_invalid-why = { $why }

error-config_unknown_key = Diese Einstellung gibt es nicht
error-config_unknown_key-key = unbekannter Name „{ $key }“
error-config_unknown_key-faults = Unbekannte oder ungültige Einstellungen: { $faults }

error-network_mismatch = Der Ordner gehört zu einem anderen Netz
error-network_mismatch-found = Die Satzung hat die Kennung { $found }, der Ordner gehört zu { $expected }
error-network_mismatch-file = { $file } ist die Datei eines anderen Netzes
error-network_mismatch-event = Das Ereignis gehört zum Netz { $found }, der Ordner zu { $expected }

error-permission_denied = Keine Berechtigung
error-permission_denied-mode = Andere können { $path } lesen (Modus { $mode })
error-permission_denied-path = Keine Berechtigung: { $path }
error-permission_denied-socket = Keine Berechtigung: { $socket }
error-permission_denied-key_file = Der Schlüssel { $file } darf nicht gelesen werden
error-permission_denied-owner = { $home } gehört { $owner }; { $user } darf den Knoten darin nicht starten

error-signature_invalid = Eine Signatur stammt nicht vom Herausgeber
error-signature_invalid-publisher = Eine Signatur stammt nicht von { $publisher }

error-hash_mismatch = Der Inhalt weicht vom signierten ab
error-hash_mismatch-path = { $path }: Der Inhalt weicht vom signierten ab
error-hash_mismatch-checksum = Die Dateiliste des Herausgebers nennt eine falsche Prüfsumme (SHA-256); die Dateien werden nicht herausgegeben

error-encoding_invalid = Die Daten haben ein ungültiges Format
error-encoding_invalid-manifest = Die Dateiliste verletzt eine Regel: { $why } ({ $reason })
error-encoding_invalid-entry_files = { $ref } verletzt die Regeln für Einträge; die Dateien werden weder abgerufen noch herausgegeben

error-not_admitted = Der Herausgeber ist nicht aufgenommen
error-not_admitted-publisher = { $publisher } ist nicht aufgenommen

error-blocked = Der Eintrag oder sein Herausgeber ist gesperrt
error-seq_exhausted = der Katalog hat die höchstmögliche Nummer erreicht; der Signierschlüssel wurde entwendet und ist nicht mehr verwendbar
error-moved = der Kreis ist auf einen anderen Rechner umgezogen; dieser signiert nichts mehr
error-moved-epoch = der Kreis ist auf einen anderen Rechner umgezogen (Epoche { $epoch }); dieser signiert nichts mehr
error-blocked-entry = { $ref } wurde von den Treuhändern des Netzes gesperrt und wird nicht mehr angezeigt
error-blocked-charter = { $publisher } wurde von den Treuhändern des Netzes gesperrt
error-blocked-publisher = { $publisher } ist hier gesperrt

error-key_missing = Ein Schlüssel fehlt
error-key_missing-path = Der Schlüssel { $path } fehlt oder ist nicht lesbar
error-key_missing-file = Der Schlüssel { $file } fehlt

error-no_holder = Kein verbundener Knoten hat die Datei

error-timeout = Die Antwort kam nicht rechtzeitig
error-timeout-seconds = Keine Antwort nach { $seconds } s
error-timeout-stuck = Der Knoten kommt nicht mehr voran
error-timeout-held_by = Der Stand ist signiert und gespeichert; bisher haben ihn { $held_by } von { $wait } Knoten
error-outcome_unknown = Die Verbindung zum Knoten ist abgebrochen. Ob er den Auftrag ausgeführt hat, ist unbekannt
error-outcome_unknown-stuck = Der Knoten kommt nicht mehr voran. Ob er den Auftrag ausgeführt hat oder noch ausführt, ist unbekannt
error-outcome_unknown-seconds = Der Knoten hat nach { $seconds } s nicht geantwortet. Ob er den Auftrag ausgeführt hat oder noch ausführt, ist unbekannt

error-disk_full = Der Datenträger ist voll
error-disk_full-others = Auf dem Datenträger ist zu wenig Platz für Kataloge anderer Kreise
error-disk_full-path = Der Datenträger ist voll: { $path }

error-quota = Das Kontingent ist erschöpft
error-quota-publisher = Von den Dateien eines Herausgebers verwahrt ein Knoten höchstens { $limit } Bytes
error-quota-total = Die für andere verwahrten Dateien belegen bereits { $limit } Bytes (assets.total)

error-store_damaged = Die Datenbank ist beschädigt
error-store_damaged-path = Die Datenbank { $path } ist beschädigt
error-store_damaged-ref = { $ref } weicht in der Datenbank vom signierten Inhalt ab
error-store_damaged-why = Die Datenbank ist beschädigt: { $why }
error-store_damaged-lost = { $path } liegt nicht mehr an seinem Platz oder wurde ausgetauscht; was jetzt signiert würde, wäre nach dem nächsten Start verloren
error-store_damaged-missing = Die Datenbank { $path } fehlt, obwohl es hier eine Identität gibt

error-store_incompatible = Die Datenbank stammt von einer anderen Programmversion
error-store_incompatible-found = Die Datenbank { $path } hat Format { $found }; diese Programmversion liest nur Format { $known }

error-interrupted = Abgebrochen. Was bereits erledigt war, bleibt erhalten.

error-terminated = Vom System beendet
error-usage-new_kind = Diese Art von Eintrag wird nicht mit „neu“ angelegt
hint-usage-new_kind = verwenden Sie kreisnetz bearbeiten county, kreisnetz bearbeiten node, kreisnetz bürgen oder kreisnetz rückruf
error-usage-one_input = Es lässt sich nur eine Tabelle oder Quelle auf einmal veröffentlichen
error-usage-temporary_file = Dies ist eine versteckte oder temporäre Datei; bitte wählen Sie das Dokument selbst
error-import_invalid-no_drafts = { $file } enthält weder Dokumente noch eine Datei mit der Endung .toml
hint-import_invalid-no_drafts = um einen Ordner mit publiccode.yml-Dateien zu spiegeln, ergänzen Sie --source QUELLE
error-not_found-undo = Es gibt nichts rückgängig zu machen; möglich ist das nur für die letzte Veröffentlichung
warning-recover_files = Die Wiederherstellung ist abgeschlossen, aber die Dateien wurden nicht aus der Sicherung übernommen: { $where }
error-config_invalid-file_system = { $home } liegt auf einem Dateisystem der Art { $name }, das sich nicht für den Datenordner eignet ({ $why })
hint-config_invalid-file_system = ein lokales Linux-Dateisystem wie ext4 verwenden, das Rechte, Sperren und Sockets kennt; in WSL keinen Ordner unter /mnt/c
