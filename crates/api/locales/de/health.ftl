# Was dem Knoten fehlt, und der nächste Schritt; die Tabelle der Prüfungen ist crates/api/src/health.rs. Beide Texte bekommen dieselben Werte.
check-fine = kein Fehler gefunden
check-stopped = der Knoten läuft nicht
check-stopped-hint = kreisnetz run, oder als Dienst: sudo systemctl start kreisnetz
check-part_failed = diese Teile des Knotens arbeiten im Moment nicht und werden neu gestartet: { $parts }
check-part_failed-hint = wenn es so bleibt, steht der Grund im Protokoll: journalctl -u kreisnetz -p warning
check-disk_full = der Datenträger ist voll; Sie können weder veröffentlichen noch zurückziehen
check-disk_full-hint = Platz auf dem Datenträger schaffen; der Knoten arbeitet dann von selbst weiter
check-key_missing = { $left ->
        [1] Ihr Kreis ist ausgetreten, die Schlüssel sind vernichtet; für die Rückkehr benötigen Sie das Wiederherstellungsblatt
       *[0] auf diesem Rechner liegt kein Signierschlüssel; der nächste Start des Knotens wird scheitern
    }
check-key_missing-hint = kreisnetz recover
check-moved = der Kreis ist auf einen anderen Rechner umgezogen (Epoche { $epoch }); dieser signiert nichts mehr
check-moved-hint = diesen Knoten abschalten; soll der Kreis hierher zurück, den Knoten anhalten, dann: kreisnetz recover
check-foreign_head =
    { $count ->
        [one] 1 Stand wurde
       *[other] { $count } Stände wurden
    } mit dem Schlüssel dieses Kreises signiert, aber nicht auf diesem Rechner. Hat niemand diesen Rechner zurückgesetzt oder kopiert, ist der Schlüssel gestohlen: den Knoten anhalten und kreisnetz recover --stolen ausführen
check-foreign_head-hint = andernfalls: kreisnetz acknowledge
check-silent = der eigene Katalog wurde zuletzt am { $day } signiert; bei den anderen gilt dieser Kreis als inaktiv
check-silent-hint = der Knoten signiert ihn neu, sobald er einen anderen Knoten erreicht hat: kreisnetz peers
check-clock_off = die Uhr dieses Rechners zeigt { $own }, bei den anderen Kreisen ist es { $others }
check-clock_off-hint = die Uhr nach einem Zeitserver stellen: sudo timedatectl set-ntp true
check-no_peers =
    kein anderer Knoten ist verbunden{ $tried ->
        [0] {""}
       *[other] ; letzte Versuche: { $tries }
    }{ $proxy ->
        [none] {""}
       *[other] ; die Verbindung läuft über den Proxy { $proxy }
    }
check-no_peers-hint =
    { $cause ->
        [proxy_unreachable] das Rechenzentrum nach der Adresse des Proxys fragen, dann: kreisnetz config set proxy.url ADRESSE
        [proxy_password] Name und Kennwort für den Proxy als eine Zeile name:kennwort in die Datei proxy.txt im Datenordner schreiben, dann: kreisnetz config set proxy.password_file proxy.txt
        [proxy_refused] das Rechenzentrum bitten, am Proxy HTTPS von diesem Rechner freizugeben; die Zieladressen nennt: kreisnetz doctor
        [certificate] das Zertifikat des Proxys vom Rechenzentrum holen, nach /usr/local/share/ca-certificates legen, sudo update-ca-certificates aufrufen und den Knoten neu starten
       *[unknown] die Verbindungswege prüfen: kreisnetz doctor
    }
check-lag =
    { $ago ->
        [never] seit dem Start wurden die Kataloge mit keinem anderen Knoten abgeglichen
       *[other] die Kataloge wurden zuletzt { $ago } mit einem anderen Knoten abgeglichen
    }
check-lag-hint = kreisnetz peers
check-disk_low = auf dem Datenträger sind nur noch { $free } frei, { $wanted } sind vorgesehen
check-disk_low-hint = Platz auf dem Datenträger schaffen
check-erasure_overdue = gesperrte oder zu löschende Einträge konnten noch nicht vom Datenträger entfernt werden
check-erasure_overdue-hint = so viel Platz schaffen, wie store.redb belegt; der Knoten arbeitet dann von selbst weiter
check-disk_scarce = der Datenträger ist fast voll; der Knoten nimmt keine Kataloge anderer Kreise mehr an, veröffentlichen und zurückziehen können Sie noch
check-disk_scarce-hint = Platz auf dem Datenträger schaffen; der Knoten arbeitet dann von selbst weiter
check-index_rebuilding = der Suchindex wird neu angelegt; manche Einträge werden noch nicht gefunden
check-index_rebuilding-hint = bitte abwarten; den Stand zeigt: kreisnetz status
check-settings_refused = die geänderten Einstellungen enthalten einen Fehler; der Knoten arbeitet mit den bisherigen weiter und würde mit den neuen nicht starten
check-settings_refused-hint = kreisnetz config check
check-reload_needed = diese geänderten Einstellungen hat der Knoten noch nicht gelesen: { $keys }
check-reload_needed-hint = sudo systemctl reload kreisnetz
check-restart_needed = diese geänderten Einstellungen gelten erst nach einem Neustart: { $keys }
check-restart_needed-hint = sudo systemctl restart kreisnetz
check-not_admitted =
    { $cause ->
        [charter] die Satzung sperrt diesen Herausgeber
        [unfounded] das Netz ist noch nicht gegründet
        [rival] Mitglied mit diesem AGS ist eine andere Identität
        [stopped] nach dem hier gespeicherten Stand ist dieser Herausgeber kein Mitglied, weil Bürgschaften fehlen
       *[vouches] dieser Herausgeber ist kein Mitglied, weil Bürgschaften fehlen
    }; andere sehen den Katalog nicht
check-not_admitted-hint =
    { $cause ->
        [charter] wenden Sie sich an die Treuhänder: kreisnetz charter show
        [unfounded] die Satzung der Gründer übernehmen: kreisnetz charter take DATEI
        [rival] deren Bürgen anrufen: kreisnetz zeige { $rival }/
        [stopped] neue Bürgschaften abrufen: kreisnetz sync; was dann noch fehlt, zeigt kreisnetz pending
       *[vouches] Kreise um eine Bürgschaft bitten; was fehlt, zeigt kreisnetz pending
    }
check-recalled = vom Herausgeber zurückgerufen und bei Ihnen im Einsatz oder vorgesehen: { $names }
check-recalled-hint = kreisnetz zeige { $first }
check-upgrade_needed = diese Version von kreisnetz kann nicht alles lesen, was Mitglieder veröffentlichen; ausgelassene Einträge: { $entries ->
        [0] 0
       *[other] { $entries } (von { $names })
    }, ausgelassene Kataloge oder Satzungen: { $statements }
check-upgrade_needed-hint = eine neuere Version von kreisnetz installieren
check-files_to_delete = nachgenutzte Dateien sind ausgeblendet und sollten gelöscht werden, weil ihr Eintrag gelöscht oder gesperrt wurde: { $names }
check-files_to_delete-hint = zum Löschen: kreisnetz adopt { $first } --stage ended
check-memory_short = der Arbeitsspeicher ist knapp, Gäste werden abgewiesen; die größten Kataloge sind { $names }
check-memory_short-hint = missbraucht einer davon das Netz, melden Sie es einem Treuhänder oder sperren Sie ihn hier: kreisnetz trust KREIS --block
check-store_full = die Kataloge haben die Höchstgröße des Bestands erreicht; am größten sind { $names }
check-store_full-hint = sprechen Sie diese oder einen Treuhänder an, oder sperren Sie einen Herausgeber hier: kreisnetz trust KREIS --block
check-copies_full = der Platz für die Dateien anderer ist belegt, vor allem durch { $names }
check-copies_full-hint = andere Kreise springen ein; wenn Sie mehr verwahren möchten, erhöhen Sie assets.total
check-undelivered = ein neuerer Katalog wurde angekündigt, ließ sich aber nicht abrufen: { $names }
check-undelivered-hint = der Knoten versucht es weiter; bleibt es dabei, geben Sie dem Herausgeber Bescheid
check-few_copies = weniger als drei bestätigte Kopien der Dateien von { $names } (Einträge insgesamt: { $count })
check-few_copies-hint = diesen Knoten laufen lassen und sichern; kreisnetz doctor zeigt, ob er andere erreicht, kreisnetz zeige { $first } die Kopien

# Teile des Knotens, wie ein ausgefallener genannt wird.
part-storage = die Datenbank
part-index = der Suchindex
part-control = die Steuerschnittstelle
part-admission = die Aufnahme ins Netz
part-addresses = die Adressen anderer Knoten
part-own_addresses = die veröffentlichten Adressen dieses Knotens
part-files = die Dateien von Lösungen
part-renewal = die Erneuerung des eigenen Katalogs
part-peer_memory = das Verzeichnis bekannter Knoten
part-disk = der Speicherplatz
part-settings = die Einstellungen
part-log = das Protokoll
check-files_lost = der Knoten läuft, aber diese Dateien liegen nicht mehr an ihrem Platz oder wurden ausgetauscht: { $files }; er arbeitet nur noch zum Teil, und der nächste Start scheitert
check-files_lost-hint = die Dateien wiederherstellen und den Knoten neu starten; wenn es sie nicht mehr gibt: kreisnetz hilfe backup
check-disputed = zwei Mitglieder beanspruchen den AGS von { $names }
check-disputed-hint = die echte Identität am Telefon klären: kreisnetz zeige { $first }/
check-address_stale = andere Mitglieder erreichen diesen Knoten nicht unter { $addresses }
check-address_stale-hint = nach einem Umzug den DNS-Eintrag oder network.external berichtigen; sonst: kreisnetz doctor
check-site_outdated = die zuletzt exportierte Website enthält Einträge, die inzwischen gelöscht, gesperrt oder zurückgerufen wurden: { $names }
check-site_outdated-hint = erneut exportieren und hochladen: kreisnetz exportieren site ORDNER
