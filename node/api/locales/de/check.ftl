### The checks of `status`, from `node/api/src/health.rs`. Both texts of a check get the same values.

check-address_stale = andere Mitglieder erreichen diesen Knoten nicht unter { $addresses }
check-address_stale-hint = nach einem Umzug den DNS-Eintrag oder network.external berichtigen; sonst: <cmd>{ $kreisnetz } config check</cmd>, dann <cmd>{ $kreisnetz } doctor</cmd>
check-address_stale-web = dieser Knoten kann seine eigene Webadresse nicht abrufen, und kein Mitglied hat ihn dort erreicht: { $tries }
check-address_untested = { $addresses } ist noch nicht geprüft; ob andere Kreise durchkommen, ist offen
check-address_untested-hint = der Knoten prüft die Adresse innerhalb von zwei Minuten nach seinem Start; sehen Sie danach noch einmal nach
check-backup_old = die neueste Sicherung in { $folder } ist vom { $day }
check-backup_old-hint = jetzt sichern: <cmd>{ $kreisnetz } backup create</cmd>; den Timer prüfen: <cmd>systemctl status { $backup_unit }.timer { $backup_unit }.service</cmd>
check-backup_old-never = in { $folder } liegt keine Sicherung, oder der Knoten kann den Ordner nicht lesen
check-behind =
    { $count ->
        [one] 1 Katalog ist
       *[other] { $count } Kataloge sind
    } seit { $since } nicht auf dem neuesten Stand: { $names }
check-behind-hint = der Knoten ruft den neuen Stand ab, sobald ein anderer Knoten ihn liefert; bleibt es dabei, geben Sie dem Herausgeber Bescheid
check-charter_rival = { $names } folgt einer anderen Satzung, vermutlich der konkurrierenden Fassung { $version } ({ $digits }), und sieht womöglich andere Mitglieder
check-charter_rival-hint = fragen Sie einen Treuhänder, welche Satzung gilt; wer der falschen folgt, führt aus: <cmd>{ $kreisnetz } verbinden EINLADUNG</cmd>
check-clock_off = die Uhr dieses Rechners zeigt { $own }, bei den anderen Kreisen ist es { $others }
check-clock_off-hint = die Uhr nach einem Zeitserver stellen: <cmd>sudo timedatectl set-ntp true</cmd>
check-copies_full =
    kein Platz für { $count ->
        [one] 1 Kopie
       *[other] { $count } Kopien
    } fremder Dateien{ $kept ->
        [0] {""}
       *[other] ; am meisten belegen { $names }
    }
check-copies_full-hint = um mehr aufzubewahren, erhöhen Sie assets.total oder schaffen Sie Platz auf der Platte; ein Herausgeber erhält ein Viertel des Platzes ({ $quota }), und an einem Tag wird für ihn höchstens doppelt so viel geholt
check-copies_refused = kein Platz für Dateien, für die dieser Knoten an erster Stelle zuständig ist: { $names }
check-copies_refused-hint = ein Herausgeber erhält ein Viertel des Platzes und kann am Tag das Doppelte davon senden: zuerst Platz auf dem Datenträger schaffen, dann bei Bedarf assets.total erhöhen
check-disk_full = der Datenträger ist voll; Sie können weder veröffentlichen noch zurückziehen
check-disk_full-hint = Platz auf dem Datenträger schaffen; der Knoten arbeitet dann von selbst weiter
check-disk_low = auf dem Datenträger sind nur noch { $free } frei, { $wanted } sind vorgesehen
check-disk_low-hint = Platz auf dem Datenträger schaffen oder assets.total senken und den Knoten neu starten; er löscht dann Kopien fremder Dateien; wie viel frei bleiben soll, legt assets.free_min fest
check-disk_low-paused = der Datenträger ist fast voll; der Knoten nimmt keine Kataloge anderer Kreise und keine Dateien mehr an, auch keine Rückrufe; selbst zurückrufen und zurückziehen können Sie noch
check-disputed = zwei Mitglieder beanspruchen den AGS von { $names }
check-disputed-hint = die echte Identität am Telefon klären (<cmd>{ $kreisnetz } zeige { QUOTE($first) }/</cmd>) und die andere sperren: <cmd>{ $kreisnetz } charter propose --block KENNUNG -o DATEI</cmd>
check-disputed-own-hint = die Treuhänder bitten, die andere Identität zu sperren; ist es Ihre frühere, zuvor deren Einträge übernehmen: <cmd>{ $kreisnetz } veröffentlichen --from self</cmd>
check-entry_blocked = Die Satzung sperrt Ihre Einträge: { $names }
check-entry_blocked-hint = fragen Sie einen Treuhänder nach dem Grund. Ist die Sperre berechtigt: <cmd>{ $kreisnetz } zurückziehen { QUOTE($first) } --reason legal</cmd>
check-erasure_overdue = gesperrte oder zu löschende Einträge konnten noch nicht vom Datenträger entfernt werden
check-erasure_overdue-hint = so viel Platz schaffen, wie store.redb belegt; der Knoten arbeitet dann von selbst weiter
check-failed = Die Prüfung { $name } ist fehlgeschlagen.
check-files_damaged = Dateien auf dieser Platte sind beschädigt oder fehlen, und noch kein anderer Knoten hat Ersatz geliefert: { $names }
check-files_damaged-hint = prüfen Sie die Platte; bleibt es dabei, halten Sie den Knoten an und führen Sie <cmd>{ $kreisnetz } backup restore DATEI --files-only</cmd> aus
check-files_lost = der Knoten läuft, aber diese Dateien liegen nicht mehr an ihrem Platz oder wurden ausgetauscht: { $files }; er arbeitet nur noch zum Teil, und der nächste Start scheitert
check-files_lost-hint = die Dateien wiederherstellen und den Knoten neu starten; wenn es sie nicht mehr gibt: <cmd>kreisnetz hilfe backup</cmd>
check-files_to_delete = nachgenutzte Dateien sind ausgeblendet, weil diese Version des Eintrags gelöscht oder gesperrt wurde: { $names }
check-files_to_delete-hint = ist der Eintrag wieder verfügbar, die aktuelle Version herunterladen, einspielen und die Warnung erledigen; sonst die Dateien löschen: <cmd>{ $kreisnetz } adopt { QUOTE($first) } --stage ended</cmd>
check-fine = kein Fehler gefunden
check-foreign_head =
    { $count ->
        [one] 1 Stand wurde
       *[other] { $count } Stände wurden
    } mit dem Schlüssel dieses Kreises signiert, aber nicht auf diesem Rechner. Hat niemand diesen Rechner zurückgesetzt oder kopiert, ist der Schlüssel gestohlen: den Knoten anhalten und <cmd>{ $kreisnetz } recover --stolen</cmd> ausführen, nach einem Einbruch auf einem neuen Rechner
check-foreign_head-hint = andernfalls: <cmd>{ $kreisnetz } acknowledge</cmd>
check-index_rebuilding = der Suchindex wird neu angelegt; manche Einträge werden noch nicht gefunden
check-index_rebuilding-hint = bitte abwarten; den Stand zeigt: <cmd>{ $kreisnetz } status</cmd>
check-item = { $name } ({ $detail })
check-key_missing = mit diesen Schlüsseldateien kann der Knoten nicht starten: { $why }
check-key_missing-left = Ihr Kreis ist ausgetreten, die Schlüssel sind vernichtet; für die Rückkehr benötigen Sie das Wiederherstellungsblatt
check-lag = die Kataloge wurden zuletzt { $ago } mit einem anderen Knoten abgeglichen
check-lag-hint = <cmd>{ $kreisnetz } peers</cmd>
check-lag-never = seit dem Start wurden die Kataloge mit keinem anderen Knoten abgeglichen
check-local_releases_damaged = das Verzeichnis der gespeicherten Versionen war beschädigt; Warnungen dazu können fehlen
check-local_releases_damaged-hint = den Knoten anhalten, local-releases.cbor aus einer Sicherung kopieren, falls vorhanden, und { $path } löschen
check-mail =
    { $problem }{ $waiting ->
        [0] {""}
        [one] ; 1 Nachricht wartet
       *[other] ; { $waiting } Nachrichten warten
    }
check-mail-certificate = dieser Rechner erkennt das Zertifikat des Mailservers nicht an ({ $detail })
check-mail-certificate-hint = ein selbst signiertes oder internes Zertifikat als PEM-Datei speichern und festlegen: <cmd>{ $kreisnetz } config set mail.certificate DATEI</cmd>; sonst in mail.relay den Namen aus dem Zertifikat eintragen
check-mail-certificate_file = die Datei { $detail } ist nicht lesbar oder enthält kein Zertifikat
check-mail-certificate_file-hint = das Zertifikat im PEM-Format speichern und die Datei für den Benutzer des Knotens lesbar machen
check-mail-cleartext = ohne Verschlüsselung sendet der Knoten kein Kennwort an den Mailserver
check-mail-cleartext-hint = <cmd>{ $kreisnetz } config set mail.tls true</cmd>
check-mail-login = die Anmeldung am Mailserver ist gescheitert ({ $detail })
check-mail-login-hint = Name und Kennwort in der Datei aus mail.password_file (auch ein Leerzeichen am Zeilenende zählt) berichtigen und den Knoten neu starten; als Dienst: <cmd>sudo systemctl restart { $service_unit }</cmd>
check-mail-login_method = der Mailserver bietet keine Anmeldung mit Kennwort (PLAIN oder LOGIN) an, sondern nur NTLM, Kerberos oder gar keine
check-mail-login_method-hint = vom Betreiber des Mailservers die Standardauthentifizierung über TLS erlauben lassen, oder diesen Rechner nach seiner Adresse zulassen und mail.password_file leeren
check-mail-no_starttls = der Mailserver bietet keine Verschlüsselung (STARTTLS) an
check-mail-no_starttls-hint = einen Port mit STARTTLS eintragen, oder in einem vertrauenswürdigen Netz: <cmd>{ $kreisnetz } config set mail.tls false</cmd>
check-mail-other_certificate = der Mailserver zeigt ein anderes Zertifikat als das in mail.certificate
check-mail-other_certificate-hint = den Betreiber des Mailservers fragen, ob es erneuert wurde, dann die Datei ersetzen
check-mail-password_file = die Datei { $detail } ist nicht lesbar oder beginnt nicht mit Name:Kennwort
check-mail-password_file-hint = eine Zeile Name:Kennwort hineinschreiben und die Datei für den Benutzer des Knotens lesbar machen
check-mail-refused = eine E-Mail wurde nicht angenommen ({ $detail })
check-mail-refused-hint = mail.to, mail.admins und mail.from prüfen oder den Betreiber des Mailservers fragen: <cmd>kreisnetz hilfe mail</cmd>
check-mail-settings = für E-Mails fehlt eine gültige Einstellung { $detail }
check-mail-settings-hint = <cmd>{ $kreisnetz } config set { QUOTE($detail) } ADRESSE</cmd>
check-mail-storage = der Versand von E-Mails kann seine Daten nicht lesen oder speichern ({ $detail })
check-mail-storage-hint = den freien Platz und die Rechte im Datenordner prüfen
check-mail-timeout = der Mailserver antwortet nicht rechtzeitig
check-mail-timeout-hint = den Betreiber des Mailservers fragen
check-mail-tls = die verschlüsselte Verbindung zum Mailserver ist gescheitert ({ $detail })
check-mail-tls-hint = den Port in mail.relay prüfen: 465 nutzt TLS von Anfang an, alle anderen STARTTLS
check-mail-unconfirmed = der Mailserver hat eine Nachricht nicht bestätigt, sie aber möglicherweise zugestellt ({ $detail })
check-mail-unreachable = der Mailserver ist nicht erreichbar ({ $detail })
check-mail-unreachable-hint = mail.relay und die Firewall prüfen
check-memory_short = der Arbeitsspeicher ist knapp, Gäste werden abgewiesen; die größten Kataloge sind { $names }
check-memory_short-hint = missbraucht einer davon das Netz, melden Sie es einem Treuhänder oder sperren Sie ihn hier: <cmd>{ $kreisnetz } trust KREIS --block</cmd>
check-moved = der Kreis ist auf einen anderen Rechner umgezogen; dieser signiert nichts mehr
check-moved-hint = diesen Knoten abschalten; soll der Kreis hierher zurück oder haben Sie seitdem hier etwas geändert, den Knoten anhalten, dann: <cmd>{ $kreisnetz } recover</cmd>
check-no_copy = niemand liefert die Dateien von { $names }
check-no_copy-hint = benachrichtigen Sie den Herausgeber oder einen Kreis, der sie nutzt: <cmd>{ $kreisnetz } show { QUOTE($first) }</cmd>
check-no_keeper = kein anderes Mitglied hat eine Kopie der Dateien von { $names } bestätigt
check-no_keeper-hint = lassen Sie diesen Knoten laufen oder führen Sie <cmd>{ $kreisnetz } abgleichen</cmd> aus; bleibt es dabei, bitten Sie ein Mitglied mit erreichbarem Knoten, assets.keep_copies einzuschalten
check-no_mail = es ist kein E-Mail-Versand eingerichtet; ein Rückruf gespeicherter oder nachgenutzter Lösungen fällt daher erst auf, wenn jemand nachsieht
check-no_mail-hint = den Mailserver angeben (oder none, wenn Sie Rückrufe anders überwachen) und den Knoten neu starten: <cmd>{ $kreisnetz } config set mail.relay HOST:PORT</cmd>
check-no_peers =
    kein anderes Mitglied ist verbunden{ $tried ->
        [0] {""}
       *[other] ; letzte Versuche: { $tries }
    }
check-no_peers-hint = die Verbindungswege prüfen: <cmd>{ $kreisnetz } doctor</cmd>
check-no_peers-inbound-hint = dieser Knoten kennt keine Adresse eines anderen Mitglieds, die anderen müssen also ihn erreichen; network.external prüfen und seinen Port von außen öffnen lassen: <cmd>kreisnetz hilfe reachability</cmd>
check-no_peers-proxied = { check-no_peers }; die Verbindung läuft über den Proxy { $proxy }
check-no_peers-proxy_password-hint = Name und Kennwort für den Proxy als eine Zeile name:kennwort (ohne Leerzeichen am Ende) in die Datei proxy.txt im Datenordner schreiben, dann: <cmd>{ $kreisnetz } config set proxy.password_file proxy.txt</cmd>
check-no_peers-proxy_refused-hint = das Rechenzentrum bitten, am Proxy HTTPS von diesem Rechner freizugeben; die Zieladressen nennt: <cmd>{ $kreisnetz } peers</cmd>
check-no_peers-proxy_unreachable-hint = das Rechenzentrum nach der Adresse des Proxys fragen, dann: <cmd>{ $kreisnetz } config set proxy.url ADRESSE</cmd>
check-not_admitted-charter = die Satzung sperrt diesen Herausgeber; andere sehen den Katalog nicht
check-not_admitted-charter-hint = wenden Sie sich an die Treuhänder: <cmd>{ $kreisnetz } charter show</cmd>
check-not_admitted-rival = Mitglied mit diesem AGS ist eine andere Identität; andere sehen den Katalog nicht
check-not_admitted-rival-hint = deren Bürgen anrufen: <cmd>{ $kreisnetz } trust { QUOTE($rival) }</cmd>
check-not_admitted-stopped = nach dem hier gespeicherten Stand ist dieser Herausgeber kein Mitglied, weil Bürgschaften fehlen; andere sehen den Katalog nicht
check-not_admitted-stopped-hint = neue Bürgschaften abrufen: <cmd>{ $kreisnetz } sync</cmd>; was dann noch fehlt, zeigt <cmd>{ $kreisnetz } pending</cmd>
check-not_admitted-unfounded = das Netz ist noch nicht gegründet; andere sehen den Katalog nicht
check-not_admitted-unfounded-hint = die Satzung der Gründer übernehmen: <cmd>{ $kreisnetz } charter take DATEI</cmd>
check-not_admitted-vouches = dieser Herausgeber ist kein Mitglied, weil Bürgschaften fehlen; andere sehen den Katalog nicht
check-not_admitted-vouches-hint = Kreise um eine Bürgschaft bitten; was fehlt, zeigt <cmd>{ $kreisnetz } pending</cmd>
check-part_failed = diese Teile des Knotens arbeiten im Moment nicht und werden neu gestartet: { $parts }
check-part_failed-hint = wenn es so bleibt, steht der Grund im Protokoll: <cmd>journalctl -u { $service_unit } -p warning</cmd>
check-pictures = Logos und Bildschirmfotos lassen sich nicht speichern oder löschen: { $why }
check-pictures-hint = freien Platz, Eigentümer und Rechte des Ordners blobs/pictures prüfen; der Knoten versucht es von selbst erneut
check-proposal_damaged = diese Vorschläge sind nicht lesbar und fehlen in den Listen: { $files }
check-proposal_damaged-hint = Eigentümer und Rechte prüfen; sonst die Datei aus einer Sicherung wiederherstellen oder samt dem gleichnamigen Ordner löschen
check-provider_behind = Sie nutzen Einträge von { $names }; der neueste Katalog fehlt seit über zehn Minuten und könnte einen Rückruf enthalten
check-provider_behind-hint = führen Sie <cmd>{ $kreisnetz } sync</cmd> aus; hilft das nicht, bitten Sie dort um eine Datei aus <cmd>kreisnetz export</cmd> und lesen Sie diese ein
check-recalled = bei Ihnen ist eine Version gespeichert oder im Einsatz, die zurückgerufen, zurückgezogen oder gesperrt wurde oder deren Herausgeber kein Mitglied mehr ist: { $names }
check-recalled-cause = { $ref } ({ $versions }: { $cause })
check-recalled-hint = Lesen Sie den Posteingang (<cmd>{ $kreisnetz } posteingang</cmd>). Sobald die Version entfernt ist: <cmd>{ $kreisnetz } erledigen { QUOTE($first) } --gone</cmd>
check-recalled-reason = { $ref } ({ $versions }: „{ $reason }“)
check-settings_changed = diese geänderten Einstellungen gelten erst nach einem Neustart: { $keys }
check-settings_changed-hint = den Knoten neu starten; als Dienst: <cmd>sudo systemctl restart { $service_unit }</cmd>
check-settings_changed-invalid = die geänderten Einstellungen enthalten einen Fehler; der Knoten arbeitet mit den bisherigen weiter und würde mit den neuen nicht starten
check-settings_changed-invalid-hint = <cmd>{ $kreisnetz } config check</cmd>
check-silent = der eigene Katalog wurde zuletzt am { $day } signiert; bei den anderen gilt dieser Kreis als inaktiv
check-silent-hint = der Knoten signiert ihn neu, sobald er einen anderen Knoten erreicht hat: <cmd>{ $kreisnetz } peers</cmd>
check-site_outdated = eine exportierte Website enthält Einträge, die inzwischen zurückgezogen, gelöscht, gesperrt oder zurückgerufen wurden: { $names }
check-site_outdated-hint = erneut nach { $folders } exportieren und hochgeladene Kopien ersetzen; ergänzen Sie --forget, falls es eine Website nicht mehr gibt: <cmd>{ $kreisnetz } export site { QUOTE($folder) }</cmd>
check-site_outdated-unnamed-hint = erneut in denselben Ordner exportieren und hochgeladene Kopien ersetzen; geben Sie --forget anstelle von ORDNER an, falls es die Website nicht mehr gibt: <cmd>{ $kreisnetz } export site ORDNER</cmd>
check-slots_full = in der letzten Stunde wurden Mitglieder abgewiesen oder getrennt, weil kein Platz frei war ({ $count } seit dem Start)
check-slots_full-hint = bitten Sie die Treuhänder um weitere erreichbare Knoten; wer verbunden ist, zeigt: <cmd>{ $kreisnetz } peers</cmd>
check-stopped = der Knoten läuft nicht
check-stopped-hint = <cmd>{ $kreisnetz } run</cmd>, oder als Dienst: <cmd>sudo systemctl start { $service_unit }</cmd>
check-store_full = die Kataloge haben die Höchstgröße des Bestands erreicht; am größten sind { $names }
check-store_full-hint = sprechen Sie diese oder einen Treuhänder an, oder sperren Sie einen Herausgeber hier: <cmd>{ $kreisnetz } trust KREIS --block</cmd>
check-support_ending = von Ihnen nachgenutzt, aber die Wartung ist nicht mehr gesichert: { $names }
check-support_ending-hint = <cmd>{ $kreisnetz } posteingang</cmd> nennt die weiteren Nachnutzer; die Warnung endet, wenn die Nachricht als gelesen markiert ist
check-upgrade_needed = diese Version von kreisnetz kann nicht alles lesen, was Mitglieder veröffentlichen; ausgelassene Einträge: { $entries ->
        [0] 0
       *[other] { $entries } (von { $names })
    }, ausgelassene Kataloge oder Satzungen: { $statements }
check-upgrade_needed-hint = eine neuere Version von kreisnetz installieren
