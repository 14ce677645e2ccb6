# Was schiefging, nach Kennung; eine Fassung mit Zusatz braucht die Werte, die sie nennt.

error-internal = Im Programm ist etwas schiefgegangen
error-internal-what = Im Programm ist etwas schiefgegangen: { $what }

error-not_ready = Der Knoten kann seine Arbeit nicht tun

error-usage = Der Befehl wurde nicht verstanden
error-usage-unknown_flag = unbekannte Option „{ $flag }“
error-usage-extra = unerwartete Angabe „{ $value }“
error-usage-value = „{ $value }“ ist kein Wert für { $flag }
error-usage-values = „{ $value }“ ist kein Wert für { $flag }; erlaubt: { $allowed }
error-usage-missing =
    { $missing ->
        [COMMAND] Ein Befehl
        [REF] EINTRAG
        [COUNTY] KREIS
        [FILE] DATEI
        [KEY] NAME
        [KIND] ART
        [VALUE] WERT
        [WORD] WORT
        [ADDR] ADRESSE
        [IDENTITY] IDENTITÄT
       *[other] { $missing }
    } fehlt
error-usage-officers = --officer steht { $found }-mal da, bei { $keys } Wurzelschlüsseln
error-usage-officers_together = { $folder } ist zweimal genannt; Wurzelschlüssel zweier Personen und die Folgeschlüssel gehören nicht zusammen
error-usage-passphrase_beside_key = Die Kennwörter in { $passphrases } lägen bei den Schlüsseln in { $keys } und schützten nichts
error-usage-no_value = { $flag } verlangt einen Wert
error-usage-conflict = { $flag } und { $other } schließen sich aus
error-usage-repeated = { $flag } steht zweimal da
error-usage-not_built = { $what } gibt es in dieser Fassung noch nicht
error-usage-query = Die Anfrage ist fehlerhaft geschrieben
error-usage-query_value = „{ $value }“ ist kein Wert für { $field }
error-usage-query_bytes = Die Anfrage hat { $number } Bytes; gesucht wird mit höchstens { $limit }
error-usage-query_words = Die Anfrage hat { $number } Wörter; gesucht wird mit höchstens { $limit }
error-usage-query_filters = Die Filter haben zusammen { $number } Werte; höchstens { $limit } sind möglich
error-usage-query_offset = { $number } Treffer lassen sich nicht überspringen; höchstens { $limit }
error-usage-dash = „-“ ist die Standardausgabe; hier ist der Name einer Datei nötig
error-usage-terminal = Eine Datei wird nicht ans Terminal ausgegeben; leiten Sie sie weiter, oder nennen Sie mit -o eine Datei
error-usage-text_file = { $file } ist keine Textdatei: { $why }
error-usage-offered = Dateien gibt es nur noch zu Version { $offered }, nicht zu { $version }; lassen Sie --to weg
error-usage-costs = Für { $year } stehen die Kosten dieser Nachnutzung einzeln im Eintrag; ändern Sie sie im Entwurf
error-usage-row = Eine Zeile { $row } gibt es in der letzten Liste nicht
error-usage-row_pipe = Zeilennummern gibt es nur am Terminal; nennen Sie den Eintrag
error-usage-reference = „{ $ref }“ bezeichnet keinen Eintrag; erwartet wird kreis/name, klein geschrieben
error-usage-reason = { $reason }
error-usage-wrong_proxy = --proxy { $value } ist keine Adresse eines Proxys
error-usage-flag = „{ $value }“ ist kein Wert für { $flag }
error-usage-guardians = 0, 5, 7 oder 9 Hüter aus mindestens drei Ländern; genannt sind { $found } aus { $lands }
error-usage-address =
    „{ $address }“ lässt sich nicht anwählen: { $why ->
        [not_allowed] eine private Adresse, die network.private_ranges nicht erlaubt
        [ourselves] die Adresse führt zu diesem Knoten selbst
        [own_limit] dieser Knoten hat so viele Verbindungen, wie er haben darf
        [no_address] es ist keine Adresse bekannt
       *[other] { $why }
    }
error-usage-doctor_target = „{ $value }“ ist weder eine Datei noch eine Adresse wie https://kreisnetz.landkreis-x.de oder 203.0.113.10:4480
error-usage-stage = { TERM($stage, of: "stage") } folgt nicht auf { TERM($before, of: "stage") }
error-usage-slug = „{ $value }“ ist kein Kurzname eines Eintrags
error-usage-own_entry = { $ref } ist Ihr eigener Eintrag; nachnutzen lässt sich, was andere gemacht haben
error-usage-compare_number = Vergleichen lassen sich 2 bis 6 Einträge, nicht { $number }
error-usage-table_ending = Tabellen werden als .xlsx geschrieben, das auch LibreOffice öffnet, oder als .csv, nicht als { $value }
error-usage-compare_kinds = Diese lassen sich nicht miteinander vergleichen: { TERM($kinds, of: "kind") }
error-usage-not_adoptable = { $ref } ist ein Eintrag der Art { TERM($kind, of: "kind") } und lässt sich nicht nachnutzen
error-usage-body = Der Inhalt der Anfrage wird nicht angenommen: { $what }
error-usage-header = Die Kopfzeile { $header } wird nicht angenommen

error-unknown_command = Diesen Befehl gibt es nicht
error-unknown_command-command = unbekannter Befehl „{ $command }“

error-unknown_field = Dieses Feld gibt es nicht
error-unknown_field-field = unbekanntes Feld „{ $field }“; bekannt: { $known }

error-missing_input = Eine Angabe fehlt
error-missing_input-flag = { $flag } fehlt
error-missing_input-terminal = Neue Kennwörter werden nur Personen an einem Terminal gezeigt, und hier ist keines
error-missing_input-passphrase = Die Kennwörter aus { $flag } öffnen den Schlüssel nicht

error-ambiguous = Der Name steht für mehrere
error-ambiguous-candidates = „{ $name }“ steht für { $candidates }
error-ambiguous-county = „{ $county }“ steht für { $slugs }

error-partial = Nur ein Teil wurde erledigt

error-degraded = Der Knoten arbeitet, mit Warnungen

error-files_incomplete = Nicht alle Dateien sind da; nichts wurde signiert
error-files_incomplete-held_bytes = { $held_bytes } von { $total_bytes } Bytes sind hier und bleiben; nichts wurde signiert

error-not_found = Nichts hat diesen Namen
error-not_found-ref = Einen Eintrag { $ref } gibt es nicht
error-not_found-county = Einen Kreis oder Anbieter „{ $county }“ gibt es nicht
error-not_found-no_catalog = Von { $county } liegt hier noch kein Katalog vor
error-not_found-version = { $ref } gibt es hier nicht in der Version { $version }
error-not_found-adoption = Dieser Kreis nutzt { $ref } nicht
error-not_found-adopted_version = Die übernommene Version von { $ref } lag diesem Knoten nie vor
error-not_found-message = Eine Nachricht { $message } gibt es nicht
error-not_found-draft = Einen Entwurf „{ $draft }“ gibt es nicht
error-not_found-key = Eine Einstellung „{ $key }“ gibt es nicht
error-not_found-own_head = Ein eigener Stand Nr. { $seq } wird nicht mehr oder noch nicht gehalten
error-not_found-signing_key = Diese Identität hatte keinen Signierschlüssel { $digits }
error-not_found-file = Eine Datei { $file } gibt es nicht
error-not_found-topic = Ein Hilfethema „{ $topic }“ gibt es nicht
error-not_found-path = Der Knoten kennt { $path } nicht
error-not_found-host = Dieser Anschluss hört nicht auf { $host }; web.allowed_hosts ergänzt Namen
error-not_found-route = Die Steuerschnittstelle kennt { $route } nicht

error-withdrawn = Der Eintrag wurde zurückgezogen
error-withdrawn-reason = { $ref } wurde vom Anbieter zurückgezogen: { TERM($reason, of: "withdraw-reason") }
error-withdrawn-ref = { $ref } wurde vom Anbieter zurückgezogen

error-no_hits = Nichts gefunden
error-no_hits-query = Nichts gefunden für „{ $query }“

error-expectation_failed = Der Katalog hat nicht die erwartete Nr.
error-expectation_failed-expected = Der Katalog steht bei Nr. { $actual }, nicht { $expected }
error-expectation_failed-shown = was unterschrieben würde, ist nicht mehr das, was gezeigt wurde; es wurde nichts unterschrieben
error-expectation_failed-voided = Wurzelschlüssel haben den neuesten eigenen Stand widerrufen: zuerst veröffentlichen, damit zurückgenommen wird, was er geändert hat
error-expectation_failed-event = Das Ereignis folgt nicht auf diese Identität: { $why }
error-expectation_failed-signed_before = Mit den Schlüsseln neben { $file } wurde ein anderes Ereignis signiert, das auf dasselbe folgt

error-already_initialised = Im Ordner ist schon eine Identität
error-already_initialised-home = In { $home } ist schon die Identität von { $publisher }

error-home_in_use = Ein anderer Prozess arbeitet mit diesem Ordner
error-home_in_use-home = Ein anderer Prozess arbeitet mit { $home }

error-address_in_use = Die Adresse ist belegt
error-address_in_use-address = { $address } ist belegt

error-exists = Das gibt es schon
error-exists-path = { $path } gibt es schon
error-exists-ref = { $ref } gibt es schon
error-exists-entry = Der Katalog hat schon einen anderen Eintrag { $ref }
error-exists-file = { $file } gibt es schon
error-exists-foreign = { $path } gibt es schon, und es stammt nicht von hier; nichts wurde überschrieben
error-exists-link = { $path } ist ein Verweis oder keine gewöhnliche Datei; ihm wird nicht gefolgt

error-vouch_limit = Die Bürgschaften dieses Jahres sind vergeben

error-recalled = Der Eintrag wurde vom Anbieter zurückgerufen
error-recalled-ref = { $ref } wurde vom Anbieter zurückgerufen

error-declined = Abgelehnt; nichts wurde getan

error-draft_invalid = Entwürfe haben Fehler; nichts wurde geschrieben
error-draft_invalid-errors = { $errors } Fehler in den Entwürfen; nichts wurde geschrieben
error-draft_invalid-reason = { $reason }; nichts wurde geschrieben
error-draft_invalid-file = { $path }: { $why }; nichts wurde signiert

error-import_invalid = Die Datei lässt sich nicht übernehmen
error-import_invalid-line = { $file }:{ $line }:{ $column }: { $reason }
error-import_invalid-file = { $file } lässt sich nicht übernehmen
error-import_invalid-not_a_file = { $file } ist keine gewöhnliche Datei
error-import_invalid-not_text = { $file }, Zeile { $line }: kein Text in UTF-8
error-import_invalid-key_event = { $file } ist keine Datei eines Schlüsselereignisses: { $why }
error-import_invalid-key_event_kind = Die Datei trägt ein anderes Ereignis, als dieser Befehl behandelt

error-too_large = Die Grenze ist überschritten
error-too_large-file = { $file } hat mehr als { $limit } Bytes
error-too_large-limit = Das sind mehr als { $limit } Bytes
error-too_large-entry = { $slug } hat { $actual } Bytes, mehr als ein Eintrag haben darf
error-too_large-why = Der Katalog käme über seine Grenze: { $why }
error-too_large-catalog = Der Katalog hätte mehr als { $limit } Einträge oder { $mib } MiB
error-too_large-identity = Die Identität hat { $limit } Ereignisse, mehr werden nicht angenommen

error-not_initialised = Hier gibt es noch keine Identität
error-not_initialised-home = In { $home } gibt es noch keine Identität

error-node_not_running-broken_off = Der Knoten hat aufgehört, bevor er fertig war; signiert wurde vielleicht, vielleicht nicht
error-node_not_running = Der Knoten läuft nicht
error-node_not_running-socket = Der Knoten läuft nicht (kein Socket unter { $socket })

error-node_starting = Der Knoten startet, wandelt um oder hält an
error-node_starting-stopping = Der Knoten hält an

error-node_busy = Der Knoten hat mehr Anfragen, als er annimmt
error-node_busy-index = Der Suchindex ist nicht benutzbar; der Knoten legt ihn neu an

error-config_invalid-counties = { $path } ist keine Liste der Landkreise: { $why }
error-config_invalid = Eine Einstellung wird nicht angenommen
error-config_invalid-reason = { $reason }
error-config_invalid-faults = Einstellungen, die nicht angenommen werden: { $faults }
error-config_invalid-file = { $file } lässt sich nicht lesen
error-config_invalid-proxy = { $key } nennt keinen Proxy, den der Knoten benutzen kann: { $why }
error-config_invalid-proxy_password = { $path }: Die erste Zeile muss Name:Kennwort lauten
error-config_invalid-network_file = Die Netzdatei { $path } wird nicht angenommen: { $why }
error-config_invalid-policy_file = Die lokale Regeldatei { $path } wird nicht angenommen: { $why }
error-config_invalid-key_file = { $file } ist kein Schlüssel dieses Knotens: { $why }
error-config_invalid-key_log = { $key } ist gesetzt: Die Geheimnisse der Verbindungen kämen in eine Datei
error-config_invalid-no_socket = { $key }: Unter { $path } liegt schon etwas anderes; es blieb unberührt
error-config_invalid-socket = { $key }: Unter { $path } lässt sich kein Socket anlegen
error-config_invalid-value = { $key } kann nicht { $value } sein
error-config_invalid-listen = Der Knoten kann nicht lauschen: { $why }
error-config_invalid-why = { $why }

error-config_unknown_key = Diese Einstellung gibt es nicht
error-config_unknown_key-key = unbekannter Name „{ $key }“
error-config_unknown_key-faults = Einstellungen, die unbekannt sind oder nicht angenommen werden: { $faults }

error-network_mismatch = Der Ordner gehört zu einem anderen Netz
error-network_mismatch-found = Die Netzdatei hat die Kennung { $found }, der Ordner gehört zu { $expected }
error-network_mismatch-file = { $file } ist die Datei eines anderen Netzes
error-network_mismatch-event = Das Ereignis gehört zum Netz { $found }, der Ordner zu { $expected }

error-permission_denied = Nicht erlaubt
error-permission_denied-mode = Andere können { $path } lesen (Modus { $mode })
error-permission_denied-path = Nicht erlaubt: { $path }
error-permission_denied-socket = Nicht erlaubt: { $socket }
error-permission_denied-key_file = Der Schlüssel { $file } darf nicht gelesen werden
error-permission_denied-key_mode = Andere können den Schlüssel { $file } lesen (Modus { $mode })
error-permission_denied-owner = { $home } gehört { $owner }; { $user } darf den Knoten darin nicht starten
error-permission_denied-passphrase = Das Kennwort öffnet { $file } nicht, oder die Datei wurde geändert

error-signature_invalid = Eine Signatur ist nicht die des Anbieters
error-signature_invalid-publisher = Eine Signatur ist nicht die von { $publisher }
error-signature_invalid-other_publisher = Das Ereignis betrifft einen anderen Kreis
error-signature_invalid-event = Eine Signatur unter dem Ereignis hält nicht
error-signature_invalid-missing = { $found } von { $needed } Wurzelschlüsseln haben signiert
error-signature_invalid-missing_new = { $found } von { $needed } bisherigen Wurzelschlüsseln und { $new } von { $keys } Schlüsseln des nächsten Satzes haben signiert

error-hash_mismatch = Die Bytes sind nicht die signierten
error-hash_mismatch-path = { $path }: Die Bytes sind nicht die signierten

error-proof_invalid = Der Nachweis stimmt nicht

error-encoding_invalid = Die Bytes haben nicht die zugelassene Form
error-encoding_invalid-manifest = Die Dateiliste verletzt eine Regel: { $why } ({ $reason })

error-not_admitted = Der Anbieter ist nicht aufgenommen
error-not_admitted-publisher = { $publisher } ist nicht aufgenommen

error-blocked = Der Anbieter ist hier gesperrt
error-blocked-publisher = { $publisher } ist hier gesperrt

error-equivocation = Es gibt zwei Stände mit derselben Nr.
error-equivocation-own = Dieser Kreis hat zwei Stände signiert, die sich widersprechen; mehr wird nicht signiert
error-equivocation-why = Es gibt zwei Stände mit derselben Nr.: { $why }

error-frozen = Der Katalog ist beim letzten gemeinsamen Stand eingefroren
error-frozen-publisher = Der Katalog von { $publisher } ist beim letzten gemeinsamen Stand eingefroren
error-frozen-cut_off = Ein Teil des Katalogs von { $publisher } ist zurückgehalten, bis feststeht, was gilt; eine Liste ohne ihn würde ihn bei Portalen löschen
error-frozen-own = Zwei Ereignisse der eigenen Identität widersprechen sich; nichts wird signiert, bevor die Wurzelschlüssel entschieden haben
error-frozen-succeeded = Andere Kreise sind an die Stelle von diesem getreten; er veröffentlicht nichts mehr

error-own_head_unconfirmed = Der eigene Stand ist noch nicht von anderen bestätigt
error-own_head_unconfirmed-waits =
    { $waits ->
        [ahead] Ein anderer Kreis hat einen neueren Stand dieses Katalogs, wie nach einer Wiederherstellung üblich; er wird geholt, und vorher wird nichts signiert
        [nobody] Seit dem Start war kein Knoten eines anderen Kreises zu erreichen, der sagen könnte, ob es einen neueren Stand dieses Katalogs gibt; vorher wird nichts signiert
        [soon] Die verbundenen Kreise werden noch gefragt, ob es einen neueren Stand dieses Katalogs gibt; das dauert wenige Sekunden, und vorher wird nichts signiert
       *[answers] Seit dem Start haben { $answered } von { $needed } Kreisen gesagt, dass es keinen neueren Stand dieses Katalogs gibt; vorher wird nichts signiert, ab { $until } genügt ein Kreis
    }
error-own_head_unconfirmed-second_process = Ein zweiter Prozess signiert für diesen Kreis; solange er zu hören ist und zehn Minuten danach wird hier nichts signiert
error-own_head_unconfirmed-set_back = Dieser Rechner hat seit seinem Start schon Nr. { $newer } signiert, die in diesem Datenordner fehlt; ohne sie wird nichts signiert

error-seq_reserved = Die nächste Nr. kann anderswo signiert worden sein
error-seq_reserved-reason = Die nächste Nr. kann anderswo signiert worden sein: { $reason }
error-seq_reserved-why = Die nächste Nr. kann anderswo signiert worden sein: { $why }
error-seq_reserved-new_epoch = Der Signierwächter fehlt oder gehört zu einer anderen Kopie dieses Knotens: Nur eine neue Epoche ist sicher

error-key_missing = Ein Schlüssel fehlt
error-key_missing-path = Der Schlüssel { $path } fehlt oder ist nicht lesbar
error-key_missing-file = Der Schlüssel { $file } fehlt
error-key_missing-delegation = Der Signierschlüssel hat keine gültige Vollmacht: { $why }
error-key_missing-other_key = Bevollmächtigt ist ein anderer Schlüssel als der unter keys/
error-key_missing-root = { $needed } Wurzelschlüssel dieser Identität sind nötig, { $found } liegen in { $folders }
error-key_missing-delegated = { $file } bevollmächtigt einen Schlüssel, den dieser Knoten nicht hat
error-key_missing-next = { $needed } Schlüssel des nächsten Satzes sind nötig, { $found } liegen in { $folders }
error-key_missing-none_delegated = Kein Signierschlüssel ist bevollmächtigt

error-key_expired = Die Vollmacht des Signierschlüssels ist abgelaufen
error-key_expired-expired = Die Vollmacht des Signierschlüssels endete am { $expired }

error-key_expired-not_begun = Der Signierschlüssel gilt erst ab { $from }, und die Uhr dieses Rechners zeigt { $now }
error-key_revoked = Der Schlüssel wurde widerrufen

error-clock_wrong = Die Uhr dieses Rechners geht falsch; es wird nichts signiert
error-clock_wrong-own = Die Uhr dieses Rechners zeigt { $own }, bei den anderen Kreisen ist es { $others }; sie würden nicht annehmen, was jetzt signiert wird, deshalb wurde nichts signiert
error-no_peers = Kein anderer Knoten ist verbunden

error-no_holder = Kein verbundener Knoten hat die Datei

error-proxy_refused = Der Proxy verweigert den Weg nach außen

error-proxy_auth = Der Proxy verlangt Name und Kennwort

error-timeout = Die Antwort kam nicht rechtzeitig
error-timeout-seconds = Keine Antwort nach { $seconds } s
error-timeout-held_by = Der Stand ist signiert und gespeichert; bisher haben ihn { $held_by } von { $wait } Knoten

error-disk_full = Die Platte ist voll
error-disk_full-others = Auf der Platte ist zu wenig Platz für Kataloge anderer Kreise
error-disk_full-path = Die Platte ist voll: { $path }

error-quota = Das Kontingent ist erschöpft
error-quota-publisher = Die Dateien dieses Anbieters hätten { $needed } Bytes, höchstens { $limit } werden gehalten ({ $key })
error-quota-total = Die Dateien anderer hätten { $needed } Bytes, höchstens { $limit } werden gehalten ({ $key })

error-store_damaged = Der Speicher enthält nicht, was er soll
error-store_damaged-path = Der Speicher { $path } enthält nicht, was er soll
error-store_damaged-ref = Der Speicher enthält { $ref } nicht, wie es signiert wurde
error-store_damaged-why = Der Speicher enthält nicht, was er soll: { $why }
error-store_damaged-lost = { $path } liegt nicht mehr an seinem Platz oder wurde ausgetauscht; was jetzt signiert würde, wäre nach dem nächsten Start verloren
error-store_damaged-missing = Der Speicher { $path } fehlt, obwohl es hier eine Identität gibt

error-store_newer = Der Speicher stammt von einer neueren Fassung
error-store_newer-found = Der Speicher hat Format { $found }; diese Fassung liest { $known }

error-migration_needed = Der Speicher stammt von einer älteren Fassung

error-scenario_failed = Ein Schritt des Szenarios hielt nicht

error-interrupted = Abgebrochen. Was bereits erledigt war, bleibt erhalten.

error-terminated = Vom System beendet
