### What went wrong: `error-<slug>`, and `error-<slug>-<variant>` for a more specific case.

error-address_in_use = Die Adresse ist belegt
error-address_in_use-address = { $address } ist belegt

error-already_initialised = Der Ordner enthält bereits eine Identität
error-already_initialised-differs = { $home } enthält bereits die Identität von { $publisher }; { $difference }
error-already_initialised-identity = Dieser Datenordner enthält die Identität von { $name } (Prüfziffern { $digits }); es wurde nichts geändert
error-already_initialised-member = { $name } ist bereits Mitglied dieses Netzes
error-already_initialised-other_address = ihr Knoten hat eine andere Adresse
error-already_initialised-other_contact = sie hat eine andere Kontaktadresse
error-already_initialised-other_county = sie gehört einer anderen Organisation
error-already_initialised-other_network = sie gehört zu einem anderen Netz
error-already_initialised-other_sheet = Das Blatt gehört zu { $sheet_name } (Prüfziffern { $sheet_digits }), der Datenordner { $home } aber zu { $name } (Prüfziffern { $digits })
error-already_initialised-restore = { $home } ist nicht leer

error-ambiguous = Der Name ist nicht eindeutig
error-ambiguous-candidates = „{ $name }“ ist nicht eindeutig; infrage kommen { $candidates }

error-ambiguous-erasure = Eine Löschung ist endgültig, und auch eine bereits zurückgezogene Version kann die Nummer { $version } getragen haben
error-blocked = Der Eintrag oder sein Herausgeber ist gesperrt
error-blocked-charter = { $publisher } wurde von den Treuhändern des Netzes gesperrt
error-blocked-copy = { $ref } oder sein Herausgeber ist gesperrt
error-blocked-entry = { $ref } wurde von den Treuhändern des Netzes gesperrt und wird nicht mehr angezeigt
error-blocked-erasure = Es wurde nichts gelöscht, denn dieselben Daten könnten wieder erscheinen, sobald die Treuhänder die Sperre von { $names } aufheben
error-blocked-hidden = { $ref } ist hier ausgeblendet
error-blocked-later = Es wurde nichts geändert, denn die Treuhänder haben eine spätere Version gesperrt, die nach der Sperre wieder angeboten würde: { $name }
error-blocked-publisher = { $publisher } ist hier gesperrt

error-config_invalid = Eine Einstellung ist ungültig
error-config_invalid-charter = Die Satzung { $path } ist nicht lesbar: { $why }
error-config_invalid-counties = { $path } ist keine Liste der Landkreise: { $why }
error-config_invalid-faults = Ungültige Einstellungen: { $faults }
error-config_invalid-file = { $file } lässt sich nicht lesen
error-config_invalid-file_system = { $home } liegt auf einem Dateisystem der Art { $name }, das sich nicht für den Datenordner eignet ({ $why })
error-config_invalid-key_log = { $key } ist gesetzt; damit würden die Sitzungsschlüssel in eine Datei geschrieben
error-config_invalid-listen = Der Knoten kann unter { $address } keine Verbindungen annehmen: { $why }
error-config_invalid-no_socket = { $key }: Unter { $path } liegt bereits eine andere Datei; sie wurde nicht verändert
error-config_invalid-not_saved = Der Wert ist ungültig; es wurde nichts gespeichert
error-config_invalid-policy_file = Die lokale Regeldatei { $path } ist ungültig: { $why }
error-config_invalid-proxy = { $key } nennt keinen Proxy, den der Knoten benutzen kann
error-config_invalid-proxy_password = { $path }: Die erste Zeile muss Name:Kennwort lauten
error-config_invalid-public_links = Für die öffentliche Seite (web.public) fehlt die Einstellung { $key }
error-config_invalid-reason = { $reason }
error-config_invalid-section = In den Einstellungen hat { $section } einen Wert, muss aber ein Abschnitt sein: [{ $section }]
error-config_invalid-socket = { $key }: Unter { $path } lässt sich kein Socket anlegen
error-config_invalid-socket_length = { $key }: Unter { $path } lässt sich kein Socket anlegen: Der Pfad hat { $length } Bytes, erlaubt sind { $limit }
error-config_invalid-unparsable = { $key } kann nicht { $value } sein: { $why }
error-config_invalid-value = { $key } kann nicht { $value } sein
error-config_invalid-web_off = Die Seite ist ausgeschaltet

error-config_unknown_key = Diese Einstellung gibt es nicht
error-config_unknown_key-faults = Unbekannte oder ungültige Einstellungen: { $faults }

error-declined = Abgebrochen; es wurde nichts geändert

error-degraded = Der Knoten läuft, meldet aber Warnungen

error-disk_full = Der Datenträger ist voll
error-disk_full-files = Der Datenträger ist voll, abgesehen von dem Platz, den assets.free_min freihält
error-disk_full-not_saved = In { $folder } wurde nichts gespeichert: { $why }
error-disk_full-others = Auf dem Datenträger ist zu wenig Platz für Kataloge anderer Kreise
error-disk_full-path = Der Datenträger ist voll: { $path }

error-draft_invalid = Die Angaben enthalten Fehler; es wurde nichts veröffentlicht
error-draft_invalid-errors = { $errors } Fehler in den Angaben; es wurde nichts veröffentlicht
error-draft_invalid-file = { $path }: { $why }; nichts wurde signiert

error-encoding_invalid = Die Daten haben ein ungültiges Format
error-encoding_invalid-entry_files = { $ref } verletzt die Regeln für Einträge; die Dateien werden weder abgerufen noch herausgegeben
error-encoding_invalid-manifest = Die Dateiliste verletzt eine Regel: { $why } ({ $reason })

error-encoding_invalid-node_file = Der Knoten hat etwas geliefert, das sich nicht gefahrlos speichern lässt: { $name }
error-encoding_invalid-node_manifest = Die Dateiliste des Knotens ist ungültig: { $why }
error-encoding_invalid-outward_link = Diese Dateien werden nicht gespeichert: Die Verknüpfung { $path } kann aus dem Ordner hinausführen
error-encoding_invalid-repository = Diese Dateien werden nicht gespeichert: Wegen { $path } würde git sie für ein Repository halten und Befehle des Herausgebers ausführen
error-exists = Der Name ist bereits vergeben
error-exists-busy = Ein anderer Befehl schreibt gerade in { $folder }
error-exists-conflict = { $folder } wurde nicht aktualisiert, weil eigene Änderungen verloren gingen: { $paths }
error-exists-entry = Der Katalog hat schon einen anderen Eintrag { $ref }
error-exists-occupied = { $path } enthält bereits etwas anderes; es wurde nichts verändert
error-exists-path = { $path } gibt es schon

error-expectation_failed = Der Katalog hat sich inzwischen geändert
error-expectation_failed-alarm = Die Liste der Stände, die dieser Rechner nicht signiert hat, hat sich geändert; es wurde nichts bestätigt
error-expectation_failed-charter_changed = Die Satzung dieses Knotens wurde inzwischen geändert
error-expectation_failed-charter_outdated = Der Vorschlag beruht auf einer überholten Fassung und würde das Netz spalten
error-expectation_failed-charter_unrelated = Diese Datei gehört zu einem anderen Netz und würde die Sperren Ihres Netzes aufheben
error-expectation_failed-download = { $ref } wurde während des Herunterladens geändert oder zurückgezogen

error-expectation_failed-expected = Der Katalog hat den Stand { $actual }, nicht { $expected }
error-expectation_failed-preview = Der Vorschlag oder der Eintrag hat sich seit Ihrer Vorschau geändert. Es wurde nichts veröffentlicht. Bitte prüfen Sie die neue Vorschau.
error-expectation_failed-recover = Der neue Katalog wurde nicht signiert: { $why }
error-expectation_failed-shown = Der Inhalt hat sich seit der Vorschau geändert; es wurde nichts signiert
error-files_incomplete = Die Dateien sind noch nicht vollständig geladen
error-files_incomplete-adoption = { $why }. Es wurde nichts signiert
error-files_incomplete-held = Erst { $held } von { $total } sind geladen; sie bleiben gespeichert
error-files_incomplete-not_held = Eine Datei fehlt auf diesem Knoten oder ist beschädigt

error-hash_mismatch = Der Inhalt weicht vom signierten ab
error-hash_mismatch-absent_entry = Der Katalog in { $file } nennt den Eintrag { $slug }, aber dessen Inhalt fehlt
error-hash_mismatch-backup = Die Sicherung { $path } ist beschädigt oder unvollständig: { $why }
error-hash_mismatch-catalog = Die Echtheit des Katalogs in { $file } lässt sich nicht bestätigen
error-hash_mismatch-checksum = Die Dateiliste des Herausgebers nennt eine falsche Prüfsumme (SHA-256); die Dateien werden nicht herausgegeben
error-hash_mismatch-connect_bundle = { $file } enthält keinen gültigen Katalog; nichts wurde gespeichert
error-hash_mismatch-invitation = Die erreichten Knoten haben nicht die Satzung, die in der Einladung genannt ist; nichts wurde gespeichert
error-hash_mismatch-path = { $path }: Der Inhalt weicht vom signierten ab
error-hash_mismatch-site = Die Kataloge unter { $url } sind beschädigt oder wurden nach dem Signieren verändert; nichts wurde gespeichert

error-home_in_use = Ein anderer Prozess arbeitet mit diesem Ordner
error-home_in_use-connect = Der laufende Knoten darf die interne Adresse { $ranges } nicht anwählen; nichts wurde geändert
error-home_in_use-home = Ein anderer Prozess arbeitet mit { $home }

error-home_in_use-pid = Ein anderer Prozess arbeitet mit { $home } (PID { $pid })
error-home_in_use-version = Der laufende Knoten hat eine andere Version als dieser Befehl
error-import_invalid = Die Datei lässt sich nicht übernehmen
error-import_invalid-absent_entries = Der Katalog nennt Einträge, deren Inhalt fehlt und die die Satzung nicht sperrt ({ $missing }): { $slugs }
error-import_invalid-application = Die Bitte um Bürgschaft ist unvollständig, verändert oder für ein anderes Netz bestimmt
error-import_invalid-backup = { $file } ist keine Sicherung: { $why }
error-import_invalid-backup_version = Die Sicherung stammt von einer anderen Programmversion, deren Format diese Version nicht lesen kann
error-import_invalid-bare = { $file } gehört zu einem Git-Repository ohne Arbeitsverzeichnis; die gesamte Versionsgeschichte würde öffentlich
error-import_invalid-bundle = Die Datei ist kein Bündel
error-import_invalid-bundle_charter = { $file } enthält keine Satzung, die diese Version lesen kann
error-import_invalid-bundle_version = Das Bündel stammt von einer anderen Programmversion, deren Format diese Version nicht lesen kann
error-import_invalid-changing = { $file } wurde während des Kopierens geändert; es wurde nichts veröffentlicht
error-import_invalid-charter = { $file } ist keine Satzungsdatei: { $why }
error-import_invalid-charter_incomplete = In der Datei fehlt eine der abgelösten Fassungen; die Änderungen lassen sich nicht vollständig anzeigen
error-import_invalid-charter_irregular = Der Vorschlag enthält Angaben, die sich nicht anzeigen lassen oder nicht zulässig sind
error-import_invalid-document_link = { $file } ist eine Verknüpfung
error-import_invalid-document_unreadable = { $file } lässt sich nicht lesen ({ $why })
error-import_invalid-download = { $url } lässt sich nicht laden: { $why }
error-import_invalid-empty = { $file } ist leer
error-import_invalid-export_ignored = nichts zu veröffentlichen: export-ignore schließt alle Dateien in { $file } aus
error-import_invalid-git = { $file } liegt in einem Git-Arbeitsverzeichnis, das git nicht lesen kann: { $why }
error-import_invalid-group = Gruppe { $group } des Wiederherstellungsschlüssels enthält einen Tippfehler
error-import_invalid-groups = Der Wiederherstellungsschlüssel hat 8 Gruppen, nicht { $groups }
error-import_invalid-identity = { $file } ist keine Identität: { $why }
error-import_invalid-invitation_download = { $url } lässt sich nicht abrufen: { $why }
error-import_invalid-invitation_html = { $url } liefert eine Webseite statt einer Einladung
error-import_invalid-invitation_page = Unter { $url } steht keine Einladung
error-import_invalid-login = Die Adresse darf weder Benutzername noch Passwort enthalten
error-import_invalid-no_commit = { $file } ist ein Git-Arbeitsverzeichnis ohne eingecheckte Dateien
error-import_invalid-no_history = { $file } ist ein flacher Klon oder kein Git-Arbeitsverzeichnis; die Commits sind daher nicht bekannt
error-import_invalid-no_publiccode = { $file } ist leer oder keine publiccode.yml
error-import_invalid-no_sheet = { $file } ist kein Wiederherstellungsblatt
error-import_invalid-not_a_file = { $file } ist keine gewöhnliche Datei
error-import_invalid-not_text = { $file }, Zeile { $line }: kein Text in UTF-8
error-import_invalid-other_backup = Diese Sicherung gehört einem anderen Herausgeber: { $county }
error-import_invalid-package_name = Die Version enthält bereits eine Datei oder einen Ordner namens { $name }
error-import_invalid-packages = Der Eintrag hat mehrere Hauptdateien, die mit dieser Version entfallen würden: { $names }
error-import_invalid-proposal = Der Vorschlag { $file } ist beschädigt
error-import_invalid-sheet_data = Die Daten am Ende von { $file } sind beschädigt: { $why }
error-import_invalid-sheet_key = { $file }: { $why }
error-import_invalid-source_file = { $file } ist nicht lesbar: { $why }
error-import_invalid-tree = { $file } lässt sich nicht als Ordner veröffentlichen: { $why }
error-import_invalid-yaml = { $file } lässt sich nicht als YAML lesen: { $why }
error-import_invalid-yaml_limits = { $file } enthält zu viele Werte oder Verweise oder ist zu tief verschachtelt
error-internal = Ein interner Fehler ist aufgetreten
error-internal-what = Ein interner Fehler ist aufgetreten: { $what }

error-interrupted = Abgebrochen. Was bereits erledigt war, bleibt erhalten.
error-interrupted-connect = Abgebrochen. Es wurde nichts gespeichert.

error-key_missing = Ein Schlüssel fehlt
error-key_missing-credential = Der Signierschlüssel ist ein Credential von systemd, das dieser Prozess nicht erhalten hat
error-key_missing-path = Der Schlüssel { $path } fehlt oder ist nicht lesbar
error-key_missing-sheets = Benötigt werden { $needed } verschiedene Wiederherstellungsblätter, nicht { $found }
error-key_missing-undelegated = Der Signierschlüssel { $key } passt nicht zu { $path }: { $why }

error-missing_input = Eine Angabe fehlt
error-missing_input-answers = Es fehlen Angaben, die nur Sie machen können; es wurde nichts veröffentlicht
error-missing_input-backup_settings = Diese Sicherung legt fest, wer veröffentlichen darf oder was gesperrt ist ({ $names }). Diese Angaben sind nicht signiert, und --yes bestätigt sie nicht
error-missing_input-changes =
    { $count ->
        [one] Diese Änderung kann
       *[other] Diese { $count } Änderungen können
    } von Ihnen oder von einem Dieb stammen. Bitte entscheiden Sie selbst
error-missing_input-edit_files = Diese Dateien würden aus diesem Ordner übernommen, und dafür genügt --yes nicht; es wurde nichts veröffentlicht
error-missing_input-editor = Der Editor benötigt ein Terminal
error-missing_input-flag = { $flag } fehlt
error-missing_input-incomplete = Andere erhielten eine unvollständige Kopie, und dafür genügt --yes nicht; es wurde nichts veröffentlicht
error-missing_input-lapsing =
    { $count ->
        [one] Mit dieser Sperre würde auch ein anderer Herausgeber die Mitgliedschaft verlieren
       *[other] Mit dieser Sperre würden auch { $count } andere Herausgeber die Mitgliedschaft verlieren
    }
error-missing_input-like = Dieser Datenordner gehört zu keinem Kreis; für „andere“ fehlt daher der Kreis
error-missing_input-neighbours = Dieser Datenordner gehört zu keinem Kreis; für „nachbarn“ fehlt daher der Kreis
error-missing_input-network = Dieser Rechner ist noch mit keinem Netz verbunden

error-missing_input-predecessor = { $file } kann eine neue Version Ihres Eintrags { $slug } („{ $title }“) sein oder etwas anderes; es wurde nichts veröffentlicht
error-missing_input-put_back = Bitte geben Sie an, ob dieser Rechner auf einen früheren Stand zurückgesetzt wurde. Ihm würden dann Ihre späteren Entscheidungen fehlen
error-missing_input-recall_versions = Bitte geben Sie an, welche Versionen betroffen sind
error-missing_input-stolen = Diese Änderungen wurden in Ihrem Namen signiert, aber nicht auf diesem Rechner. Bitte geben Sie an, ob der Schlüssel entwendet wurde
error-missing_input-take_lapsing = Mit dieser Fassung würde die Mitgliedschaft von { $names } enden; es wurde nichts geändert
error-missing_input-vouches = Diese Bürgschaften können von Ihnen oder von einem Angreifer stammen; Sie müssen über jede entscheiden
error-moved = der Kreis ist auf einen anderen Rechner umgezogen; dieser signiert nichts mehr

error-network_mismatch = Der Ordner gehört zu einem anderen Netz
error-network_mismatch-bundle = Das Bündel gehört zum Netz { $bundle }, dieser Knoten zu { $expected }
error-network_mismatch-connect = { $home } gehört nicht zum Netz „{ $name }“; nichts wurde geändert
error-network_mismatch-found = Die Satzung hat die Kennung { $found }, der Ordner gehört zu { $expected }

error-no_holder = Von hier aus ist kein Mitglied erreichbar, das die Dateien hat
error-no_holder-past = Diese alte Version bewahrt nur { $publisher } auf, und von dort wurden die Dateien nicht geliefert
error-no_holder-undelivered = Die Dateien wurden nicht geliefert
error-node_busy = Der Knoten ist ausgelastet
error-node_busy-holders = Die Knoten, die die Dateien haben könnten, sind ausgelastet: { $names }
error-node_busy-index = Der Suchindex ist nicht benutzbar; der Knoten legt ihn neu an

error-node_not_running = Der Knoten läuft nicht
error-node_not_running-broken_off = Die Verbindung zum Knoten ist abgebrochen
error-node_not_running-socket = Der Knoten läuft nicht (kein Socket unter { $socket })
error-node_not_running-stream = Der Knoten wurde beendet, bevor er alles gesendet hatte
error-node_not_running-web = Der Knoten stellt die Seite unter { $address } noch nicht bereit

error-node_starting = Der Knoten wird gerade gestartet oder beendet
error-node_starting-stopping = Der Knoten wird gerade beendet

error-not_admitted = Der Herausgeber ist nicht aufgenommen
error-not_admitted-copy = Der Herausgeber von { $ref } ist kein Mitglied mehr; ein Rückruf dieser Dateien würde Sie nicht erreichen
error-not_admitted-publisher = { $publisher } ist nicht aufgenommen

error-not_found = Unter diesem Namen wurde nichts gefunden
error-not_found-adopted_files = { $ref } hat keine Dateien, oder auf diesem Rechner ist nicht vermerkt, welche Sie einsetzen; lassen Sie --to weg oder ergänzen Sie --update
error-not_found-adopted_version = Ihre Version von { $ref } liegt diesem Knoten nicht vor
error-not_found-after = Die Liste lässt sich nicht fortsetzen, weil { $ref } nicht mehr darin steht
error-not_found-bare = Ihr Katalog hat keinen Eintrag „{ $typed }“; Einträge anderer Kreise geben Sie als kreis/name an
error-not_found-catalogs = Es gibt noch keinen Katalog, der sich exportieren ließe
error-not_found-county = Einen Kreis oder Herausgeber „{ $county }“ gibt es nicht
error-not_found-diff = Es gibt nichts zu vergleichen, weil { $ref } hier weder heruntergeladen noch nachgenutzt wurde
error-not_found-file = Eine Datei { $file } gibt es nicht
error-not_found-held_version = { $ref } ist hier nicht als gespeichert oder eingesetzt vermerkt
error-not_found-host = Der Hostname { $host } ist nicht freigegeben; tragen Sie ihn in web.allowed_hosts ein
error-not_found-identity = Unter dem Namen „{ $county }“ ist hier keine Identität bekannt
error-not_found-instance = auf diesem Rechner gibt es keine Instanz „{ $name }“
error-not_found-invitation = Für eine Einladung ist keine Adresse eines Mitglieds bekannt
error-not_found-key = Eine Einstellung „{ $key }“ gibt es nicht
error-not_found-key_identity = Es wurde kein Mitglied mit diesem Wiederherstellungsschlüssel gefunden
error-not_found-local_release = Von { $ref } ist hier keine Version als gespeichert oder eingesetzt vermerkt
error-not_found-message = Eine Nachricht { $message } gibt es nicht
error-not_found-mirror = Aus { $source } ist kein gespiegelter Eintrag veröffentlicht
error-not_found-no_addresses = Hier liegt kein Katalog vor, und es ist keine Adresse eines anderen Knotens bekannt
error-not_found-no_backup = In { $folder } liegt keine Sicherung
error-not_found-no_catalog = Von { $county } liegt hier noch kein Katalog vor
error-not_found-no_files = Zu { $ref } gibt es keine Dateien
error-not_found-no_folder = Den Ordner { $parent } gibt es nicht
error-not_found-no_readme = Zu { $ref } gibt es keine README, die sich anzeigen lässt
error-not_found-nobody_to_ask = Kein anderes Mitglied konnte nach Ihrem neuesten Katalog gefragt werden. Spätere Löschungen, Rückrufe und Bürgschaften würden daher rückgängig gemacht; es wurde nichts geändert
error-not_found-not_in_file = { $file } enthält keinen Katalog für { $name }
error-not_found-offer = Von { $ref } wird keine Version angeboten; nennen Sie eine als { $ref }@VERSION
error-not_found-old_catalog = Dieser Knoten hat keinen Katalog einer früheren Identität von { $name }
error-not_found-open_recall = Zu { $ref } gibt es keinen solchen Rückruf; die geltenden zeigt: <cmd>{ $kreisnetz } zeige { QUOTE($ref) } --versions</cmd>
    .form = Zu { $ref } gibt es keinen solchen Rückruf.
error-not_found-own_asset = Sie haben keinen Eintrag { $value } veröffentlicht
error-not_found-own_catalog = Weder dieser Rechner noch die erreichten Knoten haben Ihren Katalog
error-not_found-pattern = Kein Eintrag passt zu „{ $pattern }“
error-not_found-proposal = Diesen Vorschlag gibt es nicht mehr. Er wurde veröffentlicht oder verworfen.
error-not_found-ref = Einen Eintrag { $ref } gibt es nicht
error-not_found-restore_first = Hier liegt kein Katalog vor, wohl aber eine Sicherung
error-not_found-restored_folder = { $folder } enthielt zum Zeitpunkt der eingespielten Sicherung { $release } und kann seither aktualisiert worden sein
error-not_found-route = Die Steuerschnittstelle kennt { $route } nicht
error-not_found-saved_folder = Auf diesem Rechner ist nicht vermerkt, was { $folder } enthält
error-not_found-site_record = ein Export nach { $folder } ist nicht verzeichnet
error-not_found-task = Die Aufgabe „{ $task }“ gibt es nicht; alle zeigt: <cmd>{ $kreisnetz } liste aufgaben --all</cmd>
    .form = Die Aufgabe „{ $task }“ gibt es nicht.
error-not_found-task_words = Zu „{ $words }“ passt keine Aufgabe
error-not_found-topic = Ein Hilfethema „{ $topic }“ gibt es nicht
error-not_found-undo = Es gibt nichts rückgängig zu machen; möglich ist das nur einmal und nur für die letzte Veröffentlichung
error-not_found-undo_damaged = Ihre letzte Veröffentlichung lässt sich nicht rückgängig machen, weil die Aufzeichnung dazu beschädigt ist
error-not_found-undo_recall = Ihre letzte Veröffentlichung betraf einen Rückruf und lässt sich nicht rückgängig machen
error-not_found-unknown_version = Auf diesem Rechner ist nicht vermerkt, welche Version von { $ref } Sie einsetzen. Vermerken: <cmd>{ $kreisnetz } nachnutzen { QUOTE($ref) }@VERSION</cmd>
    .form = Auf diesem Rechner ist nicht vermerkt, welche Version von { $ref } Sie einsetzen.
error-not_found-unpublished = Es gibt noch keinen Katalog, der gesichert werden könnte
error-not_found-unqualified = „{ $typed }“ gibt es bei { $publishers }; nennen Sie auch den Herausgeber
error-not_found-unresolved = Der Hostname in „{ $value }“ lässt sich nicht auflösen: { $why }
error-not_found-version = { $ref } gibt es hier nicht in der Version { $version }
error-not_found-vouch = Sie bürgen nicht für { $county }

error-not_initialised = kreisnetz ist hier noch nicht eingerichtet
error-not_initialised-home = In { $home } ist noch kein Knoten eingerichtet
error-not_initialised-reader = Dafür ist eine eigene Identität nötig; dieser Rechner hat nur einen Lesezugang

error-not_initialised-restore = Das Einspielen einer Sicherung in { $home } wurde unterbrochen
error-not_ready = Der Knoten ist nicht betriebsbereit

error-not_ready-systemctl = „<cmd>systemctl { $verb } { $unit }</cmd>“ ist fehlgeschlagen: { $why }
error-outcome_unknown = Die Verbindung zum Knoten ist abgebrochen. Ob er den Auftrag ausgeführt hat, ist unbekannt
error-outcome_unknown-seconds = Der Knoten hat nach { $seconds } s nicht geantwortet. Ob er den Auftrag ausgeführt hat oder noch ausführt, ist unbekannt
error-outcome_unknown-stuck = Der Knoten kommt nicht mehr voran. Ob er den Auftrag ausgeführt hat oder noch ausführt, ist unbekannt

error-partial = Nur ein Teil wurde erledigt

error-permission_denied = Keine Berechtigung
error-permission_denied-approver = Dafür ist die Berechtigung zur Freigabe nötig.
error-permission_denied-author = Diesen Vorschlag kann nur ändern, wer ihn erstellt hat.
error-permission_denied-file_name = Die Datei { $path } lässt sich in { $folder } nicht anlegen; nichts wurde gespeichert: { $why }
error-permission_denied-four_eyes = Sie haben diesen Vorschlag erstellt. Nach dem Vier-Augen-Prinzip muss ihn eine andere Person freigeben.
error-permission_denied-mode = Andere können { $path } lesen (Modus { $mode })
error-permission_denied-no_links = In { $folder } wurde nichts gespeichert, weil sich die symbolische Verknüpfung { $path } dort nicht anlegen lässt: { $why }
error-permission_denied-not_saved = In { $folder } wurde nichts gespeichert: { $why }
error-permission_denied-owner = { $home } gehört { $owner }; { $user } darf den Knoten darin nicht starten
error-permission_denied-path = Keine Berechtigung: { $path }
error-permission_denied-proposal = Diesen Vorschlag kann nur öffnen, wer ihn erstellt hat oder zur Freigabe berechtigt ist.
error-permission_denied-socket = Keine Berechtigung: { $socket }

error-permission_denied-update = { $path } in { $folder } lässt sich nicht ersetzen: { $why }
error-permission_denied-update_folder = { $folder } lässt sich nicht aktualisieren: { $why }
error-quota = Das Kontingent ist erschöpft
error-quota-daily = Für einen Herausgeber holt ein Knoten täglich höchstens { $limit } Bytes

error-quota-publisher = Von den Dateien eines Herausgebers verwahrt ein Knoten höchstens { $limit } Bytes
error-quota-total = Für die Dateien anderer stehen nur { $limit } Bytes zur Verfügung (assets.total und assets.free_min)
error-recalled = Der Eintrag wurde vom Herausgeber zurückgerufen
error-recalled-proposal = Der Herausgeber hat diesen Eintrag zurückgerufen. Bitte lesen Sie den Rückruf und bestätigen Sie im Formular, dass Sie dennoch bei der Nutzung bleiben.

error-recalled-ref = Diese Version von { $ref } wurde vom Herausgeber zurückgerufen
error-recalled-unresolved = Diese Dateien von { $ref } waren zurückgerufen, zurückgezogen oder gesperrt, und die Warnung ist hier noch offen
error-seq_exhausted = der Katalog hat die höchstmögliche Nummer erreicht; der Signierschlüssel wurde entwendet und ist nicht mehr verwendbar

error-signature_invalid = Eine Signatur stammt nicht vom Herausgeber
error-signature_invalid-charter_sheet = Dieser Wiederherstellungsschlüssel gehört keinem Treuhänder
error-signature_invalid-sheet = Dies ist kein Wiederherstellungsschlüssel für { $name } (Prüfziffern { $digits })

error-signatures_missing = Es fehlen Unterschriften von Treuhändern
error-signatures_missing-charter_majority = Dem Vorschlag fehlen Unterschriften der Treuhänder von Fassung { $version } des Netzes { $name }; vorhanden: { $have }, erforderlich: { $need }
error-signatures_missing-charter_proposal = { $file } ist ein Vorschlag, dem Unterschriften fehlen

error-store_damaged = Die Datenbank ist beschädigt
error-store_damaged-at = { $path }: { $what }
error-store_damaged-lost = { $path } liegt nicht mehr an seinem Platz oder wurde ausgetauscht; was jetzt signiert würde, wäre nach dem nächsten Start verloren
error-store_damaged-missing = Die Datenbank { $path } fehlt, obwohl es hier eine Identität gibt
error-store_damaged-open = Die Datenbank { $path } ist beschädigt: { $why }
error-store_damaged-ref = { $ref } weicht in der Datenbank vom signierten Inhalt ab
error-store_damaged-why = Die Datenbank ist beschädigt: { $why }

error-store_incompatible = Die Datenbank stammt von einer anderen Programmversion

error-store_incompatible-found = Die Datenbank { $path } stammt von einer anderen Programmversion: Sie hat Format { $found }, diese Version verwendet Format { $known }
error-store_incompatible-home = Der Datenordner { $home } stammt von einer anderen Programmversion, deren Format diese Version nicht lesen kann
error-store_incompatible-path = Die Datenbank { $path } stammt von einer anderen Programmversion
error-terminated = Vom System beendet

error-timeout = Die Antwort kam nicht rechtzeitig
error-timeout-download = Das Herunterladen war nach { $seconds } s nicht abgeschlossen; { $held } von { $total } sind angekommen und bleiben erhalten

error-timeout-held_by = Der Stand ist signiert und gespeichert; bisher haben ihn { $held_by } von { $wait } Knoten
error-timeout-invitation = Kein Knoten aus der Einladung war erreichbar; nichts wurde gespeichert
error-timeout-leave = Kein anderes Mitglied hat bestätigt, dass ihm Ihr letzter Katalog samt Dateien vorliegt. Die Schlüssel wurden deshalb nicht vernichtet
error-timeout-missed_newer = Ein anderer Knoten hat einen neueren Stand Ihres Katalogs, aber der Abruf ist fehlgeschlagen; es wurde nichts geändert
error-timeout-private = Kein anderer Knoten hat geantwortet. Private Adressen wie { $address } werden nur angewählt, wenn network.private_ranges sie erlaubt; nichts wurde geändert
error-timeout-saving = Die Dateien sind angekommen, aber das Speichern war nach { $seconds } s nicht abgeschlossen
error-timeout-seconds = Keine Antwort nach { $seconds } s
error-timeout-stuck = Der Knoten kommt nicht mehr voran
error-timeout-sync = Kein anderer Knoten war erreichbar
error-timeout-sync_incomplete = Andere Knoten haben neuere Daten angekündigt, aber nicht vollständig geliefert (fehlende Kataloge: { $missing })
error-timeout-unreachable = Kein anderer Knoten hat geantwortet ({ $asked } angefragt), daher ist Ihr neuester Katalog unbekannt; nichts wurde geändert
error-timeout-vouch = Die Bürgschaft bleibt bestehen, da der Kreis inzwischen aufgenommen worden sein könnte: { $why }
error-too_large = Die zulässige Größe ist überschritten
error-too_large-catalog = Der Katalog hätte mehr als { $limit } Einträge oder { $kib } KiB. Ziehen Sie Einträge zurück, die Sie nicht mehr brauchen
error-too_large-entry = { $slug } hat { $actual } Bytes, mehr als ein Eintrag haben darf ({ $limit })
error-too_large-file = { $file } hat mehr als { $limit } Bytes
error-too_large-files = Die Dateien haben { $actual } Bytes; eine Version darf höchstens { $limit } haben
error-too_large-git = git nennt für { $file } mehr als { $mib } MiB an Dateinamen, Tags oder Commits
error-too_large-limit = Das sind mehr als { $limit } Bytes
error-too_large-proposal = Der Vorschlag ist zu lang. Bitte kürzen Sie die Texte.
error-too_large-proposals = Es sind bereits { $limit } Vorschläge offen. Bitte schließen Sie einige ab oder verwerfen Sie sie, und speichern Sie dann erneut.
error-too_large-response = Die Antwort des Knotens ist größer als { $mib } MiB
error-too_large-upload = Sie können höchstens { $files } Dateien mit zusammen { $limit } MB auf einmal hochladen. Bitte wählen Sie weniger Dateien aus oder geben Sie größere an die IT.
error-too_large-uploads = Für weitere Dateien fehlt der Speicherplatz. Bitte schließen Sie offene Vorschläge ab oder wenden Sie sich an die IT.

error-unknown_command = Diesen Befehl gibt es nicht
error-unknown_command-command = Unbekannter Befehl „{ $command }“

error-unknown_field = Dieses Feld gibt es nicht
error-unknown_field-field = unbekanntes Feld „{ $field }“; bekannt: { $known }

error-usage = Der Befehl wurde nicht verstanden
error-usage-address =
    „{ $address }“ lässt sich nicht anwählen: { $why ->
        [not_allowed] eine private Adresse außerhalb von network.private_ranges oder ein reservierter Port
        [ourselves] die Adresse führt zu diesem Knoten selbst
        [own_limit] dieser Knoten hat so viele Verbindungen, wie er haben darf
        [no_address] es ist keine nutzbare Adresse bekannt
       *[other] { $why }
    }
error-usage-allow = --allow { $value } nennt nicht Art und Pfad
error-usage-answer_encoding = Ihr Terminal hat die Antwort nicht in UTF-8 gesendet
error-usage-argument_encoding = „{ $value }“ ist nicht in UTF-8 kodiert
error-usage-body = Der Inhalt der Anfrage ist ungültig: { $what }
error-usage-charter_address = „{ $value }“ ist keine Knotenadresse eines Treuhänders
error-usage-charter_blocked = Ein gesperrter Herausgeber kann nicht Treuhänder werden
error-usage-charter_few = Mindestens ein Treuhänder muss ein Kreis sein, damit weitere Mitglieder aufgenommen werden können
error-usage-charter_first = Die erste Fassung einer Satzung wird nicht unterzeichnet
error-usage-charter_identity = Eine Identität kann in diesem Netz nicht Treuhänder werden: { $why }
error-usage-charter_invalid = Der Vorschlag ist ungültig: { $why }
error-usage-charter_no_member = { $name } ist kein Mitglied
error-usage-charter_no_start = { $name } ist kein Mitglied
error-usage-charter_no_trustee = { $name } ist kein Treuhänder
error-usage-charter_not_blocked = { $name } ist durch die Satzung nicht gesperrt
error-usage-charter_twice = Zwei Treuhänder hätten den AGS { $ags }: { $first } und { $second }
error-usage-charter_unchanged = Der Vorschlag enthält keine Änderung
error-usage-charter_unfounded = eine Satzung ohne Treuhänder kann nicht übernommen werden
error-usage-choice =
    „{ $value }“ ist kein gültiger Wert für { $flag ->
        [KIND] die Art des Eintrags
       *[other] { $flag }
    }. Zur Auswahl stehen: { TERM($allowed, $vocabulary) }
error-usage-choice_number = Bitte geben Sie eine der Nummern ein
error-usage-compare_kinds = Einträge dieser Arten lassen sich nicht miteinander vergleichen: { TERM($kinds, of: "kind") }
error-usage-compare_number = Vergleichen lassen sich 2 bis 6 Einträge, nicht { $number }
error-usage-compare_same = Sie haben nur einen Eintrag genannt, diesen aber mehrmals: { $ref }
error-usage-conflict = { $flag } und { $other } schließen sich aus
error-usage-connect_source = „{ $source }“ ist weder eine Einladung noch eine https://-Adresse noch eine vorhandene Datei
error-usage-contact = „{ $value }“ ist keine gültige E-Mail-Adresse; geben Sie eine Adresse wie digital@kreis.example an
error-usage-contact_umlaut = Eine veröffentlichte Adresse darf keine Umlaute enthalten. Verwenden Sie Ihre Domain ohne Umlaute oder diese Schreibweise derselben Adresse: { $ascii }
error-usage-dash = „-“ ist die Standardausgabe; hier ist der Name einer Datei nötig
error-usage-doctor_target = „{ $value }“ ist weder eine Datei noch eine Adresse wie https://kreisnetz.landkreis-x.de oder 203.0.113.10:4480
error-usage-document_date = { $value } ist kein vollständiges Datum oder liegt in der Zukunft
error-usage-document_flags = Ein Entwurf enthält Titel, Art, Aufgabe, Lizenz und Version selbst, und --title und --replace gelten nur für eine einzelne Datei oder einen Ordner
error-usage-draft_copy = { $file } ist eine Kopie des Eintrags { $slug }, heißt aber anders
error-usage-editor = Der Editor wurde mit einem Fehler beendet oder ist nicht installiert
error-usage-estimate = Die Angabe „geschätzt“ gilt für beide Beträge und würde sich auch für den anderen ändern
error-usage-extra = Unerwartete Angabe „{ $value }“
error-usage-foreign_entry = { $ref } gehört einem anderen Herausgeber; ändern können Sie nur eigene Einträge
error-usage-found_connected = Dieser Datenordner gehört bereits zum Netz „{ $name }“
error-usage-from_other = { $folder } entspricht eher { $closer } als { $release }
error-usage-from_unrelated = { $folder } enthält anscheinend nicht { $release }. Dateien: { $equal } gleich, { $count } geändert oder nicht vorhanden. Sind einige gleich und stimmt die Version, bestätigen Sie das im Terminal, ohne --yes
error-usage-from_version = --from erwartet die Version, die der Ordner enthält: { $ref }@VERSION
error-usage-hide_own = Einen eigenen Eintrag können Sie nicht ausblenden, sondern nur zurückziehen
error-usage-host = „{ $value }“ ist keine Adresse eines Knotens
error-usage-ignore_entry = Für einen einzelnen Eintrag sind nur --block und --forget möglich
error-usage-invalid_answer = Diese Antwort ist nicht möglich: { $why }
error-usage-invitation = Die Einladung ist unvollständig oder beschädigt
error-usage-keep_path = --keep erwartet einen Pfad innerhalb von { $folder }; { $path } ist keiner
error-usage-latest_version = --latest verlangt eine Version, etwa { $slug }@1.0
error-usage-leave_trustee = Ein Treuhänder kann nicht austreten
error-usage-licence = „{ $value }“ ist keine bekannte Lizenz
error-usage-list = Eine Liste „{ $value }“ gibt es nicht
error-usage-list_filter = „liste { $value }“ kennt nur die Optionen --all, --limit und --offset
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
error-usage-name_alike = „{ $name }“ könnte für { $county } gehalten werden
error-usage-name_invalid = „{ $value }“ ist kein gültiger Name für --partner
error-usage-new_kind = Diese Art von Eintrag wird nicht mit „neu“ angelegt
error-usage-no_value = { $flag } verlangt einen Wert
error-usage-not_adoptable = { $ref } ist ein Eintrag der Art { TERM($kind, of: "kind") } und lässt sich nicht nachnutzen
error-usage-not_editable = Dieser Eintrag lässt sich auf diese Weise nicht bearbeiten.
error-usage-other_county = --from gilt nur für eine frühere Identität Ihres Kreises, nicht für { $name }
    .form = { $name } ist keine frühere Identität Ihres Kreises.
error-usage-own_entry = { $ref } ist Ihr eigener Eintrag; nachnutzen können Sie nur Einträge anderer Herausgeber
error-usage-page_url = Diese Adresse ist nicht die Seite eines Eintrags: { $value }
error-usage-pictures = --pictures verlangt den Grund „rechtlich“ oder „Personenbezug“ und eine gelöschte Version dieses Eintrags; löschen Sie sonst den ganzen Eintrag
error-usage-product_version = Zu einer Lösung von außerhalb gibt es im Netz weder Versionen noch Dateien; lassen Sie { $flag } weg
error-usage-proxy_password = --proxy darf kein Kennwort enthalten; es gehört in proxy.password_file
error-usage-query = Die Anfrage ist fehlerhaft
error-usage-query_bytes = Die Anfrage hat { $number } Bytes; gesucht wird mit höchstens { $limit }
error-usage-query_filters = Die Filter haben zusammen { $number } Werte; höchstens { $limit } sind möglich
error-usage-query_value = „{ $value }“ ist kein gültiger Wert für { $field }
error-usage-query_words = Die Anfrage hat { $number } Wörter; gesucht wird mit höchstens { $limit }
error-usage-read_only = Hier sind nur GET und HEAD erlaubt
error-usage-reason = { $reason }
error-usage-recall_all = Geben Sie entweder einzelne Versionen oder --all an
    .form = Wählen Sie entweder einzelne oder alle Versionen.
error-usage-recall_entries = Ein Rückruf betrifft genau einen Eintrag; schreiben Sie jede Version als NAME@VERSION
error-usage-recall_kind = { $ref } lässt sich nicht nachnutzen und daher nicht zurückrufen; ziehen Sie den Eintrag zurück: <cmd>{ $kreisnetz } zurückziehen NAME</cmd>
    .form = { $ref } lässt sich nicht nachnutzen und daher nicht zurückrufen; ziehen Sie den Eintrag zurück.
error-usage-recall_text = Geben Sie entweder den Grund an (--reason TEXT) oder die Entwarnung (--all-clear TEXT)
    .form = Geben Sie entweder den Grund an oder die Entwarnung.
error-usage-recall_versions = { $ref } führt keine Versionen auf und wird als Ganzes zurückgerufen; lassen Sie die Version weg
error-usage-reference = „{ $ref }“ bezeichnet keinen Eintrag; erwartet wird kreis/name, klein geschrieben
error-usage-repeated = { $flag } ist doppelt angegeben
error-usage-resolution = Geben Sie an, ob Sie die betroffene Version entfernt haben (--gone) oder weiter einsetzen (--keep)
    .form = Geben Sie an, ob Sie die betroffene Version entfernt haben oder weiter einsetzen.
error-usage-row = Eine Zeile { $row } gibt es in der letzten Liste nicht
error-usage-row_pipe = Zeilennummern gibt es nur am Terminal; nennen Sie den Eintrag
error-usage-sheet_in_home = { $file } liegt im Datenordner; dort ginge das Blatt mit dem Rechner verloren oder würde mit ihm gestohlen
error-usage-slug = „{ $value }“ ist als Name nicht zulässig; erlaubt sind a bis z, Ziffern und Bindestriche, etwa rufbus-app
error-usage-sync_dry_run = Für den Abgleich gibt es keine Vorschau
error-usage-task = { $flag }: Eine Aufgabe „{ $value }“ gibt es nicht
error-usage-temporary_file = Dies ist eine versteckte oder temporäre Datei; bitte wählen Sie das Dokument selbst
error-usage-terminal = Eine Datei wird nicht ans Terminal ausgegeben; leiten Sie sie weiter, oder nennen Sie mit -o eine Datei
error-usage-unknown_flag = Unbekannte Option „{ $flag }“
error-usage-value = „{ $value }“ ist kein gültiger Wert für { $flag }
error-usage-values =
    „{ $value }“ ist kein gültiger Wert für { $flag ->
        [SLUG] den Namen
       *[other] { $flag }
    }; erlaubt: { $allowed }
error-usage-vouch_class = Nur Kreise können bürgen, Partner nicht
error-usage-vouch_member = { $name } ist durch Bürgschaften Mitglied, und eine Mitgliedschaft können nur die Treuhänder beenden
error-usage-vouch_self = Für sich selbst oder den eigenen AGS können Sie weder bürgen noch eine Regel eintragen
error-usage-withdraw_vouch = { $slug } ist eine Bürgschaft, auf der eine Mitgliedschaft beruhen kann
error-usage-wrong_proxy = --proxy { $value } ist keine Adresse eines Proxys

error-vouch_limit = Die Höchstzahl an Bürgschaften ist erreicht
error-vouch_limit-counties = Ein Kreis kann höchstens { $limit } Bürgschaften abgeben
error-withdrawn = Der Eintrag wurde zurückgezogen
error-withdrawn-copy = Diese Dateien von { $ref } wurden vom Herausgeber aus Rechts- oder Datenschutzgründen zurückgezogen; löschen Sie Ihre Kopien
error-withdrawn-proposal = Der Eintrag wurde zurückgezogen und lässt sich nicht mehr ändern. Sie können einen neuen anlegen.
error-withdrawn-reason = { $ref } wurde vom Herausgeber zurückgezogen: { TERM($reason, of: "withdraw-reason") }
error-withdrawn-recall = { $ref } wurde zurückgezogen. Außerdem liegt ein Rückruf für den Eintrag oder eine seiner Versionen vor: { $text }
error-withdrawn-release = Der Herausgeber führt diese Version von { $ref } nicht mehr auf
error-withdrawn-unblocked = { $ref } war von den Treuhändern gesperrt. Die Sperre ist aufgehoben, der Eintrag liegt hier aber noch nicht wieder vor
