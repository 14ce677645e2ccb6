### The page "Our entries" and its report.

ours-action = Bearbeiten
ours-change = Ändern
ours-column-author = Verfasst von
ours-column-ended = Kreise mit beendeter Prüfung oder Nutzung
ours-column-finding = Bericht
ours-column-preparing = Kreise mit Interesse oder in Vorbereitung
ours-column-running = Kreise mit bestätigtem Betrieb
ours-column-says = Erfahrung und Bemerkung
ours-column-statement = Angabe
ours-column-unconfirmed = Kreise mit unbestätigtem Betrieb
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
ours-download = Softwareliste herunterladen
ours-empty-adopters = Bisher hat kein anderer Kreis eine Nachnutzung gemeldet.
ours-empty-findings = Bisher hat keine andere Stelle einen Bericht veröffentlicht.
ours-empty-offers = Wir haben noch keine Lösung eingetragen.
ours-empty-old = Zurzeit ist keine Bestätigung fällig.
ours-empty-others = Es gibt keine weiteren Einträge.
ours-empty-waiting = Zurzeit ist nichts zu erledigen.
ours-export = Bericht für Fördergeber:
ours-export-docx = für Word oder LibreOffice
ours-export-xlsx = als Tabelle
ours-file = bericht
ours-lead = Was wir teilen, wer unsere Lösungen nachnutzt und was zu tun ist.
ours-list-adopters = Wer unsere Lösungen nachnutzt
ours-list-findings = Was andere darüber berichten
ours-list-offers = Was wir anbieten
ours-list-old = Zu bestätigen
ours-list-others = Weitere Einträge
ours-list-uses = Was wir nutzen oder prüfen
ours-list-waiting = Zu erledigen
ours-not-right = Stimmt nicht mehr
ours-old-expired = Die Frist ist abgelaufen
ours-old-unchanged = Seit dem { $value } weder geändert noch bestätigt
ours-old-use = Der Betrieb ist bis zum { $value } zu bestätigen
ours-old-use-overdue = Der Betrieb war bis zum { $value } zu bestätigen
ours-proposal = Vorschlag
ours-proposal-text = Eingereicht am { $value }. Der Vorschlag wartet auf die Freigabe.
ours-report-author = Berichtende Stelle
ours-report-basis = Ausgewertete Kataloge der Mitglieder von kreisnetz: { $held } von { $all }.
ours-report-basis-day = Sie wurden zuletzt am { $day } abgeglichen.
ours-report-catalogs = Ausgewertete Kataloge
ours-report-compared = Letzter Abgleich mit dem Netz
ours-report-letterhead = { $county } · [Förderkennzeichen] · Stand { $day }
ours-report-limits = Aussagekraft
ours-report-limits-text = Alle Angaben sind signierte Selbstauskünfte und wurden nicht geprüft. Es fehlen zurückgezogene Einträge und jede Nutzung, die niemand gemeldet hat. Im Überblick zählt jeder andere Kreis samt seinen Gemeinden einmal. Als Betrieb gilt dort bei anderen Kreisen nur, was in den letzten zwölf Monaten bestätigt wurde. Zurückgerufene, eingestellte und abgelaufene Einträge zählen nicht als Angebot.
ours-report-members = Mitglieder des Netzes
ours-report-summary = Überblick
ours-report-title = Bericht über Angebot und Nachnutzung digitaler Lösungen
ours-request = Offene Frage
ours-request-text = Bitte schließen Sie die Frage, sobald sie beantwortet ist.
ours-reuse = Nachnutzung
ours-same = Dasselbe Produkt?
ours-show-all = Alle { $value } anzeigen
ours-still-right = Stimmt noch
ours-task = Aufgabe fehlt
ours-task-text = Andere Kreise finden das Produkt leichter, wenn wir angeben, wofür wir es einsetzen.
ours-title = Unsere Einträge
