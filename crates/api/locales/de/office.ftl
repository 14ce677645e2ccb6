# Dateien für Textverarbeitung und Tabellenkalkulation, die Seite „Unsere Einträge“ und ihr Bericht.

office-page = Seite
office-page-of = von
office-style-note = Anmerkung
office-recalled = { $name } (zurückgerufen)
office-recalled-version = { $name } (Version { $version } zurückgerufen)
office-recall = Rückruf
office-recall-affected = Version zurückgerufen
office-recall-possible = möglicherweise vom Rückruf betroffen
office-sheet-hits = Treffer
office-sheet-comparison = Vergleich

ours-title = Unsere Einträge
ours-lead = Was wir anbieten und nutzen, wer unsere Lösungen nachnutzt und was zu tun ist.
ours-export = Bericht für Fördergeber:
ours-export-docx = für Word oder LibreOffice
ours-export-xlsx = als Tabelle
ours-file = bericht
ours-show-all = Alle { $value } anzeigen

ours-count-offers = Lösungen und Materialien, die wir anbieten
ours-count-running = Andere Kreise, die davon etwas betreiben
ours-count-unconfirmed = Weitere, deren Bestätigung über ein Jahr alt ist
ours-count-preparing = Weitere mit Interesse oder in Vorbereitung
ours-count-reused = Lösungen anderer, die wir betreiben
ours-count-products = Sonstige Produkte, die wir betreiben

ours-list-waiting = Zu erledigen
ours-list-old = Zu bestätigen
ours-list-offers = Was wir anbieten
ours-list-adopters = Wer unsere Lösungen nachnutzt
ours-list-findings = Was andere darüber berichten
ours-list-uses = Was wir nutzen oder prüfen
ours-reuse = Nachnutzung
ours-list-others = Weitere Einträge
ours-empty-waiting = Zurzeit ist nichts zu erledigen.
ours-empty-old = Zurzeit ist keine Bestätigung fällig.
ours-empty-offers = Wir haben noch keine Lösung eingetragen.
ours-empty-adopters = Bisher hat kein anderer Kreis eine Nachnutzung gemeldet.
ours-empty-findings = Bisher hat keine andere Stelle einen Bericht veröffentlicht.
ours-empty-uses = Wir haben noch keine Nutzung eingetragen.
ours-empty-others = Es gibt keine weiteren Einträge.

ours-proposal = Vorschlag
ours-proposal-text = Eingereicht am { $value }. Der Vorschlag wartet auf die Freigabe.
ours-request = Offene Frage
ours-task-text = Andere Kreise finden das Produkt leichter, wenn wir angeben, wofür wir es einsetzen.
ours-task = Aufgabe fehlt
ours-same = Dasselbe Produkt?
ours-request-text = Bitte schließen Sie die Frage, sobald sie beantwortet ist.
ours-old-unchanged = Seit dem { $value } weder geändert noch bestätigt
ours-old-expired = Die Frist ist abgelaufen
ours-old-use = Der Betrieb ist bis zum { $value } zu bestätigen
ours-old-use-overdue = Der Betrieb war bis zum { $value } zu bestätigen
ours-still-right = Stimmt noch
ours-not-right = Stimmt nicht mehr
ours-confirmed-on = bestätigt am { $day }
ours-confirm = Bestätigen
ours-change = Ändern
ours-action = Bearbeiten

ours-column-says = Erfahrung und Bemerkung
ours-column-finding = Bericht
ours-column-year = Kosten im Jahr
ours-column-author = Verfasst von
ours-column-running = Kreise mit bestätigtem Betrieb
ours-column-unconfirmed = Kreise mit unbestätigtem Betrieb
ours-column-preparing = Kreise mit Interesse oder in Vorbereitung
ours-column-ended = Kreise mit beendeter Nutzung
ours-column-statement = Angabe

ours-report-title = Bericht über Angebot und Nachnutzung digitaler Lösungen
ours-report-letterhead = { $county } · [Förderkennzeichen] · Stand { $day }
ours-report-summary = Überblick
ours-report-author = Berichtende Stelle
ours-report-catalogs = Ausgewertete Kataloge
ours-report-members = Mitglieder des Netzes
ours-report-compared = Letzter Abgleich mit dem Netz
ours-report-limits = Aussagekraft
ours-report-basis = Ausgewertete Kataloge der Mitglieder von kreisnetz: { $held } von { $all }.
ours-report-basis-day = Sie wurden zuletzt am { $day } abgeglichen.
ours-report-limits-text = Alle Angaben sind signierte Selbstauskünfte und wurden nicht geprüft. Es fehlen zurückgezogene Einträge und jede Nutzung, die niemand gemeldet hat. Im Überblick zählt jeder andere Kreis samt seinen Gemeinden einmal. Als Betrieb gilt dort bei anderen Kreisen nur, was in den letzten zwölf Monaten bestätigt wurde. Zurückgerufene, eingestellte und abgelaufene Einträge zählen nicht als Angebot.
