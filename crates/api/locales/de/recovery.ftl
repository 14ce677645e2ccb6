# Das Wiederherstellungsblatt und `recover`.

sheet-title =
    kreisnetz-Wiederherstellungsblatt{ $count ->
        [one] {""}
       *[other] {" "}{ $number } von { $count } (benötigt werden { $needed })
    }
sheet-facts =
    { $name }
    Prüfziffern: { $digits }
    Kennung: { $id }
    Netz: { $network }
    Erstellt am: { $day }
sheet-screen =
    Dies ist Ihr Wiederherstellungsschlüssel. Schreiben Sie diese Seite ab und
    legen Sie sie in den Tresor. Der Schlüssel wird nicht gespeichert und nie
    wieder angezeigt. Nach Verlust des Rechners oder einem Einbruch benötigen Sie
    ihn und die Satzung für: kreisnetz recover

    Für ein gedrucktes Blatt samt Satzung drücken Sie Strg+C und ergänzen
    den Befehl um --sheet DATEI.html
sheet-purpose =
    Dies ist Ihr Wiederherstellungsschlüssel. Wer ihn besitzt, kann in Ihrem Namen
    veröffentlichen. Drucken Sie dieses Blatt, legen Sie es in den Tresor und
    löschen Sie die Datei. Der Schlüssel ist nirgends sonst gespeichert und gilt
    unbefristet. Bei Verlust oder Diebstahl benötigen Sie eine neue Identität.
sheet-purpose-shared =
    Dies ist einer von { $count } Wiederherstellungsschlüsseln. Wer { $needed } davon besitzt, kann in
    Ihrem Namen veröffentlichen. Drucken Sie dieses Blatt, verwahren Sie es getrennt
    von den anderen und löschen Sie die Datei. Der Schlüssel ist nirgends sonst
    gespeichert und gilt unbefristet. Eine neue Identität benötigen Sie, wenn weniger
    als { $needed } Blätter übrig sind oder { $needed } in fremde Hände geraten.
sheet-use =
    Nach Verlust des Rechners, nach einem Einbruch oder wenn ein Datenträger oder
    Abbild das Haus verlassen hat: Installieren Sie kreisnetz auf einem sauberen
    Rechner und starten Sie „kreisnetz recover“. Geben Sie den Schlüssel ein
    (Groß- oder Kleinschreibung). Prüfen Sie Name, Prüfziffern und Einträge,
    bestätigen Sie und starten Sie den Knoten. Hilfe: kreisnetz hilfe recovery
sheet-no-charter =
    Die folgenden Daten sind öffentlich. „kreisnetz recover --sheet DATEI“ liest
    sie ein. Zusätzlich benötigen Sie die Satzung Ihres Netzes: Spielen Sie eine
    Sicherung zurück, oder führen Sie zuerst „kreisnetz connect EINLADUNG“ aus.
    Eine Einladung erhalten Sie von jedem Mitglied.
sheet-data =
    Die folgenden Daten sind öffentlich. „kreisnetz recover --sheet DATEI“ liest
    sie ein. Wenn Sie nur den Ausdruck und keine Sicherung haben, führen Sie zuerst
    „kreisnetz connect EINLADUNG“ aus. Eine Einladung erhalten Sie von jedem Mitglied.

recover-key =
    { $number ->
        [one] Wiederherstellungsschlüssel (8 Gruppen):
       *[other] Schlüssel eines weiteren Blatts (8 Gruppen):
    }
recover-title = Wiederherstellung für { $name }
leave-title = { $name } tritt aus dem Netz aus; Einträge und Bürgschaften bleiben erhalten
recover-network = Satzung
recover-digits = Prüfziffern { $digits }
recover-source = Katalog
recover-source-home = von diesem Rechner, signiert am { $day }
recover-source-trusted = von diesem Rechner, ohne die anderswo signierten Änderungen
recover-source-file = aus der Datei, signiert am { $day }
recover-source-network = von anderen Knoten, signiert am { $day }
recover-source-none = nicht gefunden; er beginnt leer
recover-peers = Andere Knoten
recover-answered = Antworten: { $answered } von { $asked }
recover-entries =
    { $count ->
        [one] 1 Eintrag wird veröffentlicht:
       *[other] { $count } Einträge werden veröffentlicht:
    }
recover-dropped = Weggelassen: { $slugs }
recover-more = und { $count } weitere; --dry-run --json nennt alle
recover-ignored = Ein neuerer Katalog enthält diese Änderungen. Sie werden rückgängig gemacht, sofern Sie sie nicht mit --keep NAME übernehmen:
recover-added = hinzugefügt
recover-changed = geändert
recover-removed = entfernt
recover-withdrawn = zurückgezogen ({ $reason })
recover-check = Nach einem Diebstahl des Schlüssels kann diese Liste fremde Änderungen enthalten. Lassen Sie Einträge mit --drop NAME weg oder verwenden Sie mit --from DATEI eine Sicherung von vor dem Diebstahl.
hint-timeout-leave = Führen Sie kreisnetz leave erneut aus, wenn andere Mitglieder erreichbar sind
error-timeout-leave = Kein anderes Mitglied hat bestätigt, dass ihm Ihr letzter Katalog samt Dateien vorliegt. Die Schlüssel wurden deshalb nicht vernichtet
hint-usage-leave_trustee = Geben Sie das Amt zuerst durch eine Änderung der Satzung ab: kreisnetz help charter
error-usage-leave_trustee = Ein Treuhänder kann nicht austreten
leave-done = Sie sind ausgetreten, die Schlüssel sind vernichtet. Schalten Sie den Dienst ab und bewahren Sie das Wiederherstellungsblatt auf: Mit kreisnetz recover machen Sie den Austritt rückgängig.
leave-go-on = Dies ist Ihre letzte Veröffentlichung. Ihre Einträge und Bürgschaften bleiben im Netz. Sobald sie bei anderen Mitgliedern vorliegen, werden die Schlüssel auf diesem Rechner vernichtet. Austreten? [j/N]
recover-stolen = Im Netz stehen unter Ihrem Namen Änderungen, die nicht von diesem Rechner stammen. Wurde der Signaturschlüssel entwendet? Dann werden sie verworfen und ihre Dateien zurückgerufen. [j/N]
recover-go-on = Dieser Katalog wird mit einem neuen Schlüssel signiert; alle bisherigen Schlüssel werden ungültig. Signieren? [j/N]
recover-done = Mit neuen Schlüsseln signiert, Epoche { $epoch } (der Zeitpunkt der Wiederherstellung in Unix-Sekunden). Andere Kreise erfahren davon, sobald der Knoten läuft.
recover-peer-id = Peer-ID
recover-next = Weiter: { $command } · das Blatt zurück in den Tresor legen

warning-recover_offline = Kein anderer Knoten hat geantwortet; im Netz kann es einen neueren Katalog geben
warning-recover_missed_newer = Ein anderer Knoten hat einen neueren Katalog, der nicht heruntergeladen werden konnte. Mit dem Signieren dieses Katalogs gehen die neueren Änderungen verloren
warning-recover_no_charter = Es wurde keine Satzung mit Treuhändern gefunden. Fordern Sie charter.cbor bei einem Mitglied an, dann: kreisnetz satzung übernehmen DATEI
warning-recover_catalog_only = Aus der Sicherung werden nur der Katalog und seine Dateien übernommen. Für Einstellungen und Vorschläge führen Sie zuerst aus: kreisnetz backup restore DATEI
warning-recover_recalls = Die Fassungen mit Dateien des Diebes werden anhand ihrer Versionsnummer zurückgerufen. Hat er eine Ihrer Nummern beibehalten, trifft der Rückruf auch Ihre Fassung: Veröffentlichen Sie diese unter einer neuen Nummer
warning-recover_store = Die Datenbank war beschädigt und wurde ersetzt; die alte liegt unter { $where }
warning-recover_trustee = Die Satzung nennt die alte Peer-ID dieses Treuhänders. Mitglieder erfahren die neue automatisch. Schlagen Sie für neue Mitglieder Adressen vor, die auf /p2p/{ $where } enden: kreisnetz satzung vorschlagen --address

error-usage-sheet_in_home = { $file } liegt im Datenordner; dort ginge das Blatt mit dem Rechner verloren oder würde mit ihm gestohlen
hint-usage-sheet_in_home = einen anderen Speicherort angeben, etwa einen USB-Stick
hint-missing_input-sheet = die Datei des Wiederherstellungsblatts mit --sheet DATEI angeben oder den Befehl im Terminal ausführen
hint-missing_input-charter = charter.cbor bei einem Mitglied anfordern und mit --network DATEI angeben, oder die Datei des Blatts mit --sheet DATEI
error-import_invalid-group = Gruppe { $group } des Wiederherstellungsschlüssels enthält einen Tippfehler
error-import_invalid-groups = Der Wiederherstellungsschlüssel hat 8 Gruppen, nicht { $groups }
hint-import_invalid-mistyped = mit dem Blatt vergleichen; jede Gruppe hat fünf Zeichen
error-import_invalid-no_sheet = { $file } ist kein Wiederherstellungsblatt
hint-import_invalid-no_sheet = die von kreisnetz init geschriebene Datei angeben oder --sheet weglassen und den Schlüssel eintippen
error-import_invalid-sheet_data = Die Daten am Ende von { $file } sind beschädigt: { $why }
hint-import_invalid-sheet_data = --sheet weglassen, den Schlüssel eintippen und --network DATEI angeben
error-import_invalid-source_file = { $file } ist nicht lesbar: { $why }
error-signature_invalid-sheet = Dies ist kein Wiederherstellungsschlüssel für { $name } (Prüfziffern { $digits })
hint-signature_invalid-sheet = das Blatt mit diesen Prüfziffern verwenden
error-already_initialised-other_sheet = Das Blatt gehört zu { $sheet_name } (Prüfziffern { $sheet_digits }), der Datenordner { $home } aber zu { $name } (Prüfziffern { $digits })
hint-already_initialised-other_sheet = das passende Blatt verwenden oder mit --home ORDNER einen anderen Datenordner
error-key_missing-sheets = Benötigt werden { $needed } verschiedene Wiederherstellungsblätter, nicht { $found }
hint-key_missing-sheets = --sheet DATEI für jedes Blatt einmal angeben
error-key_missing-undelegated = Der Signierschlüssel { $key } passt nicht zu { $path }: { $why }
error-timeout-unreachable = Kein anderer Knoten hat geantwortet ({ $asked } angefragt), daher ist Ihr neuester Katalog unbekannt; nichts wurde geändert
hint-timeout-unreachable =
    hinter einem Proxy dem Befehl voranstellen: KREISNETZ_PROXY__URL=http://proxy.intern:3128
    die Verbindung mit kreisnetz doctor --pre charter.cbor prüfen oder mit --network DATEI eine neuere angeben
    den Katalog aus einer Sicherung oder einem Bündel nehmen: --from DATEI
hint-timeout-held_catalog =
    die Verbindung mit kreisnetz doctor prüfen oder mit --network DATEI eine neuere Satzung angeben
    mit dem Katalog dieses Rechners fortfahren, der veraltet sein kann: --offline
error-timeout-private = Kein anderer Knoten hat geantwortet. Private Adressen wie { $address } werden nur angewählt, wenn network.private_ranges sie erlaubt; nichts wurde geändert
hint-timeout-private =
    dem Befehl Ihren Adressbereich voranstellen, etwa: KREISNETZ_NETWORK__PRIVATE_RANGES=10.0.0.0/8
    nach der Wiederherstellung dauerhaft eintragen: kreisnetz config set network.private_ranges '["10.0.0.0/8"]'
error-not_found-no_addresses = Hier liegt kein Katalog vor, und es ist keine Adresse eines anderen Knotens bekannt
hint-not_found-no_addresses =
    die Satzung Ihres Netzes angeben: --network DATEI
    den Katalog aus einer Sicherung oder einem Bündel nehmen: --from DATEI
    mit einem leeren Katalog beginnen: --offline
error-not_found-own_catalog = Weder dieser Rechner noch die erreichten Knoten haben Ihren Katalog
hint-not_found-own_catalog =
    später erneut versuchen oder ihn aus einer Sicherung oder einem Bündel nehmen: --from DATEI
    mit einem leeren Katalog beginnen: --offline
error-not_found-key_identity = Es wurde kein Mitglied mit diesem Wiederherstellungsschlüssel gefunden
hint-not_found-key_identity = die Datei des Blatts (--sheet DATEI), eine Sicherung (--from DATEI) oder eine neuere Satzung (--network DATEI) angeben
error-import_invalid-absent_entries = Der Katalog nennt Einträge, deren Inhalt fehlt und die die Satzung nicht sperrt ({ $missing }): { $slugs }
hint-import_invalid-absent_entries = mit --from eine andere Sicherung oder ein anderes Bündel angeben, oder mit --network eine neuere Satzung; um einen Eintrag aufzugeben, ihn mit --drop nennen
error-not_found-not_in_file = { $file } enthält keinen Katalog für { $name }
hint-not_found-not_in_file = eine eigene Sicherung verwenden oder ein Mitglied um ein Bündel bitten: kreisnetz export bundle -o DATEI
error-not_found-pattern = Kein Eintrag passt zu „{ $pattern }“
hint-not_found-pattern = kreisnetz recover --dry-run listet die Einträge auf
error-expectation_failed-recover = Der neue Katalog wurde nicht signiert: { $why }
hint-expectation_failed-recover = ist keine höhere Epoche möglich, besitzt jemand anderes Ihren Wiederherstellungsschlüssel: kreisnetz hilfe recovery
