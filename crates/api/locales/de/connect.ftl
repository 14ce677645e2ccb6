# Die Befehle `invite`, `connect` und `sync`.

invite-note = Senden Sie diese Zeile an alle, die die Kataloge des Netzes „{ $network }“ lesen möchten. Sie enthält nichts Vertrauliches und wird beim Befehl „verbinden“ angegeben.
progress-sync = Kataloge werden abgerufen
connect-counts =
    { $catalogs ->
        [one] 1 Katalog
       *[other] { $catalogs } Kataloge
    } mit { $entries ->
        [one] 1 Eintrag
       *[other] { $entries } Einträgen
    }
connect-done = Netz „{ $network }“: { $counts }, Signaturen geprüft
hint-already_initialised-member =
    Einen verlorenen Rechner ersetzen Sie mit: kreisnetz recover --sheet DATEI
    Nur wenn auch das Wiederherstellungsblatt verloren ist: kreisnetz init --new-identity
error-already_initialised-member = { $name } ist bereits Mitglied dieses Netzes
connect-replace = Ihre Identität und Ihre Einträge bleiben erhalten. Rufen Sie im Zweifel einen Treuhänder an und vergleichen Sie die Prüfziffern. Der Satzung aus der Einladung folgen? [j/N]
connect-other-charter = Dieser Ordner folgt der Satzung von „{ $own }“ (Fassung { $own_version }, Prüfziffern { $own_digits }). Die Einladung führt zu einer anderen: „{ $new }“ (Fassung { $new_version }, Prüfziffern { $new_digits }).
connect-would = Das Netz „{ $network }“ wurde gefunden; nichts wurde gespeichert
connect-digits = Prüfziffern der Satzung: { $digits }
connect-compare = Die Satzung ist nur so vertrauenswürdig wie die Seite oder Datei, aus der sie stammt. Gleichen Sie im Zweifel die Prüfziffern mit einem Mitglied ab.
connect-private = Die Einladung nennt interne Adressen, die kreisnetz sonst nicht anwählt. Verbindungen dorthin sind jetzt erlaubt: { $ranges } (Einstellung network.private_ranges)
connect-next = Weiter: kreisnetz suche WORT · kreisnetz liste · kreisnetz web
sync-done =
    { $updated ->
        [0] Keine Änderungen
        [one] 1 Katalog aktualisiert
       *[other] { $updated } Kataloge aktualisiert
    }; Bestand: { $counts }
note-old = Hinweis: Stand der Daten: { $as_of }; aktualisieren mit: kreisnetz abgleichen

error-not_found-invitation = Für eine Einladung ist keine Adresse eines Mitglieds bekannt
hint-not_found-invitation =
    die öffentliche Adresse dieses Knotens angeben: kreisnetz config set network.external /dns/HOSTNAME/tcp/4480
    eine interne IP-Adresse muss außerdem in network.private_ranges stehen
    danach den Knoten neu starten; er veröffentlicht die Adresse nach wenigen Sekunden
    ohne Verbindung eine Datei weitergeben: kreisnetz export bundle -o DATEI
error-usage-invitation = Die Einladung ist unvollständig oder beschädigt
hint-usage-invitation = kopieren Sie alles von „kreisnetz:“ bis zu den 64 Zeichen nach dem letzten Komma; setzen Sie mehrere Zeilen in Anführungszeichen
error-usage-connect_source = „{ $source }“ ist weder eine Einladung noch eine https://-Adresse noch eine vorhandene Datei
hint-usage-connect_source = bitten Sie ein Mitglied um eine Einladung; es erstellt sie mit dem Befehl „einladen“
error-usage-sync_dry_run = Für den Abgleich gibt es keine Vorschau
hint-usage-sync_dry_run = er ruft nur Daten ab; den bisherigen Stand zeigt: kreisnetz status
error-import_invalid-invitation_page = Unter { $url } steht keine Einladung
hint-import_invalid-invitation_page = geben Sie die Startseite des öffentlichen Katalogs an, oder kopieren Sie die Einladung von dort
error-import_invalid-invitation_download = { $url } lässt sich nicht abrufen: { $why }
hint-import_invalid-invitation_download =
    die Startseite des öffentlichen Katalogs im Browser öffnen und die Einladung von dort kopieren
    hinter einem Proxy dem Befehl voranstellen: HTTPS_PROXY=http://proxy.intern:3128
error-import_invalid-bundle_charter = { $file } enthält keine Satzung, die diese Version lesen kann
hint-import_invalid-bundle_charter = ein Mitglied um ein neues Bündel oder eine Einladung bitten
error-hash_mismatch-invitation = Die erreichten Knoten haben nicht die Satzung, die in der Einladung genannt ist; nichts wurde gespeichert
hint-hash_mismatch-invitation = prüfen Sie, ob die Einladung richtig kopiert wurde, oder bitten Sie um eine neue
error-hash_mismatch-connect_bundle = { $file } enthält keinen gültigen Katalog; nichts wurde gespeichert
hint-hash_mismatch-connect_bundle = ein Mitglied um ein neues Bündel oder eine Einladung bitten
error-timeout-invitation =
    Kein Knoten aus der Einladung war erreichbar ({ $reason ->
        [proxy_password] { unreached-proxy_password }
        [certificate] { unreached-certificate }
        [certificate_date] { unreached-certificate_date }
        [certificate_name] { unreached-certificate_name }
        [no_node] { unreached-no_node }
        [proxy_refused] { unreached-proxy_refused }
        [proxy_unreachable] { unreached-proxy_unreachable }
        [unknown_name] { unreached-unknown_name }
        [refused] { unreached-refused }
        [unreachable] { unreached-unreachable }
        [timed_out] { unreached-timed_out }
        [no_ipv6] { unreached-no_ipv6 }
        [not_allowed] { unreached-not_allowed }
       *[broken] { unreached-broken }
    }); nichts wurde gespeichert. Adressen: { $addresses }
hint-timeout-invitation =
    hinter einem Proxy dem Befehl voranstellen: HTTPS_PROXY=http://proxy.intern:3128
    bei einer älteren Einladung um eine neue bitten
    ohne Verbindung um ein Bündel bitten: kreisnetz verbinden DATEI
error-interrupted-connect = Abgebrochen. Es wurde nichts gespeichert.
error-network_mismatch-connect = { $home } gehört nicht zum Netz „{ $name }“; nichts wurde geändert
hint-network_mismatch-connect = um beide Netze zu lesen, mit --home einen anderen Datenordner wählen

help-command-invite =
    kreisnetz einladen: erstellt eine Einladung zum Lesen der Kataloge

    Die Zeile enthält die Adressen einiger Mitglieder und die Prüfsumme der
    Satzung. Sie ist nicht vertraulich, begründet keine Mitgliedschaft und gilt,
    solange eine der Adressen erreichbar ist. Der Empfänger gibt sie beim Befehl
    „verbinden“ an.

help-examples-invite =
    kreisnetz einladen

help-command-connect =
    kreisnetz verbinden EINLADUNG: ruft alle Kataloge zum Suchen und Lesen ab

    Prüft und speichert die Satzung und alle Kataloge. Sie brauchen dafür weder
    Identität noch Schlüssel oder Server. HTTPS_PROXY wird beachtet. Statt einer
    Einladung können Sie die Adresse der öffentlichen Seite eines Mitglieds,
    auch einer exportierten, oder eine Bündeldatei angeben. --dry-run prüft nur
    die Satzung.

    Sind Sie schon verbunden, ergänzt eine neue Einladung die Adressen.
    „abgleichen“ aktualisiert die Daten; zum Veröffentlichen dient „init“.

help-examples-connect =
    kreisnetz verbinden https://katalog.landkreis-uelzen.de
    kreisnetz verbinden kreise.bundle

help-command-sync =
    kreisnetz abgleichen: ruft die Änderungen aus dem Netz ab

    Verbindet sich mit Mitgliedern und holt neuere Kataloge. Ein laufender
    Knoten erledigt das von selbst. Ist keine bekannte Adresse mehr erreichbar,
    geben Sie beim Befehl „verbinden“ eine neue Einladung an.

help-examples-sync =
    kreisnetz abgleichen
warning-from_site = Kein Knoten hat geantwortet; die Kataloge stammen von der Website { $where } und haben den Stand ihres letzten Exports.
error-hash_mismatch-site = Die Kataloge unter { $url } sind beschädigt oder wurden nach dem Signieren verändert; nichts wurde gespeichert
hint-hash_mismatch-site = den Betreiber der Website benachrichtigen oder ein Mitglied um eine Einladung bitten
hint-no_holder-site = später wiederholen, oder die Dateien auf der Website { $url } suchen
