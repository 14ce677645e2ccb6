### The page "Our entries" and its report.

ours-action = Bearbeiten
ours-change = Ändern
ours-column-finding = Bericht
ours-column-says = Erfahrung und Bemerkung
ours-confirm = Bestätigen
ours-confirmed-on = bestätigt am { $day }
ours-count-offers =
    { $count ->
        [one] Lösung oder Material, das wir anbieten
       *[other] Lösungen und Materialien, die wir anbieten
    }
ours-count-preparing =
    { $count ->
        [one] Kreis mit Interesse oder in Vorbereitung
       *[other] Kreise mit Interesse oder in Vorbereitung
    }
ours-count-products =
    { $count ->
        [one] Produkt im Einsatz
       *[other] Produkte im Einsatz
    }
ours-count-reused =
    { $count ->
        [one] Lösung anderer, die wir betreiben
       *[other] Lösungen anderer, die wir betreiben
    }
ours-count-running =
    { $count ->
        [one] Kreis, der eine unserer Lösungen nachnutzt
       *[other] Kreise, die unsere Lösungen nachnutzen
    }
ours-count-unconfirmed =
    { $count ->
        [one] Kreis, dessen Nachnutzung seit über einem Jahr unbestätigt ist
       *[other] Kreise, deren Nachnutzung seit über einem Jahr unbestätigt ist
    }
ours-empty-adopters = Bisher hat kein anderer Kreis eine Nachnutzung gemeldet.
ours-empty-findings = Bisher hat keine andere Stelle einen Bericht veröffentlicht.
ours-empty-offers = Wir haben noch keine Lösung eingetragen.
ours-empty-old = Zurzeit ist keine Bestätigung fällig.
ours-empty-others = Es gibt keine weiteren Einträge.
ours-empty-waiting = Zurzeit ist nichts zu erledigen.
ours-lead = Was wir teilen, wer unsere Lösungen nachnutzt und was zu tun ist.
ours-list-adopters = Wer unsere Lösungen nachnutzt
ours-list-findings = Was andere darüber berichten
ours-list-offers = Was wir anbieten
ours-list-old = Zu bestätigen
ours-list-others = Weitere Einträge
ours-list-waiting = Zu erledigen
ours-not-right = Stimmt nicht mehr
ours-old-expired = Die Frist ist abgelaufen
ours-old-unchanged = Seit dem { $value } weder geändert noch bestätigt
ours-old-use = Der Betrieb ist bis zum { $value } zu bestätigen
ours-old-use-overdue = Der Betrieb war bis zum { $value } zu bestätigen
ours-print = Als Bericht drucken
ours-request = Offene Frage
ours-request-text = Bitte schließen Sie die Frage, sobald sie beantwortet ist.
ours-show-all = Alle { $value } anzeigen
ours-still-right = Stimmt noch
ours-task = Aufgabe fehlt
ours-task-text = Andere Kreise finden das Produkt leichter, wenn wir angeben, wofür wir es einsetzen.
ours-title = Unsere Einträge
ours-version = Version { $version }
