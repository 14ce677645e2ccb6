# Befehle, die ohne laufenden Knoten auskommen.

progress-compare = Abgleich mit anderen Knoten
progress-handover = Übergeben
note-not-compared = Der Abgleich mit anderen Knoten ist nicht gelungen: { $why }. Es wird mit den gespeicherten Daten gearbeitet; sie können veraltet sein.
handover-files-held = Die Dateien von { $slug } liegen bei: { $names }
warning-not_handed_over = Auf diesem Rechner gespeichert, aber noch kein anderer Knoten hat Ihre letzte Änderung bestätigt. Übergeben Sie sie später: kreisnetz abgleichen
warning-files_not_handed_over = Noch kein anderer Knoten hat die Dateien von { $where } bestätigt; andere können sie deshalb womöglich nicht herunterladen. Übergeben Sie sie später: kreisnetz abgleichen
warning-awaits_admission = Auf diesem Rechner gespeichert. Andere Knoten übernehmen Ihren Katalog erst nach Ihrer Aufnahme. Übergeben Sie ihn dann: kreisnetz abgleichen
warning-handover_failed = Auf diesem Rechner gespeichert, aber die Übergabe ist fehlgeschlagen: { $where }. Versuchen Sie es erneut: kreisnetz abgleichen

download-done =
    { $count ->
        [one] 1 Datei
       *[other] { $count } Dateien
    }, { $size }: geprüft und in { $to } gespeichert
download-next = Wenn Sie die Lösung einsetzen, melden Sie es bitte: kreisnetz nachnutzen { $ref }
error-not_found-no_files = Zu { $ref } gibt es keine Dateien
hint-not_found-no_files = Links und Kontakt: kreisnetz zeige { $ref }

note-web-foreground = Die Seite ist auf diesem Rechner erreichbar, bis Sie Strg+C drücken.
adopt-files-local =
    { $count ->
        [one] 1 Datei
       *[other] { $count } Dateien
    }, { $size } geprüft und auf diesem Rechner gespeichert
