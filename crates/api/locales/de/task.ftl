# Aufgaben, und was Kreise dafür einsetzen.

tasks-title = Aufgaben
tasks-all = Alle Aufgaben
tasks-lead = Wählen Sie eine Aufgabe, um zu sehen, was Kreise dafür einsetzen. Die Zahl gibt an, wie viele Kreise etwas eingetragen haben.
task-used = Dafür setzen Kreise ein
task-unused = Bisher hat kein Kreis eingetragen, was er dafür einsetzt.
task-reusable = Lösungen und Material zur Nachnutzung
task-services = Dienste
task-reports = Berichte
task-offers = Hilfsangebote
task-plans = Wer es plant
task-requests = Offene Fragen
task-made-by = aus { $name }
task-inhabitants = { $count } Einwohner
task-similar = ähnlicher Kreis
task-contact = Kontakt: { $contact }
task-used-by-more =
    { $count ->
        [one] genutzt von { $names } und einer weiteren Verwaltung
       *[other] genutzt von { $names } und { $count } weiteren Verwaltungen
    }
task-more-users =
    { $count ->
        [one] Eine weitere Verwaltung nutzt es für diese oder eine andere Aufgabe.
       *[other] { $count } weitere Verwaltungen nutzen es für diese oder eine andere Aufgabe.
    }
task-more-used =
    { $count ->
        [one] Eine weitere Lösung ist im Einsatz.
       *[other] { $count } weitere Lösungen sind im Einsatz.
    }
task-named = Aufgabe: { $task }
web-task-named = Aufgabe: { $value }
web-task-more = Alle Lösungen, Preise und Kontakte zu dieser Aufgabe
task-users-caption = Wer { $value } nutzt
task-column-counties = Kreise
task-ask = Andere Kreise fragen
task-record-use = Eintragen, was wir nutzen
task-everything = Alle Einträge zu dieser Aufgabe
task-next-paper = kreisnetz vorlage { $id } -o vorlage.docx
task-next-all = kreisnetz liste { $id }
task-next-ask = kreisnetz neu Frage --task { $id } --title "…"
task-next-list = kreisnetz liste aufgaben --all
others-title = Was andere Kreise haben
others-column = Eingetragen von
others-choose = Für einen Kreis Ihrer Wahl vergleichen
others-lead = Zu diesen Aufgaben haben die genannten Kreise etwas eingetragen, { $county } bisher nicht.
others-none = Zu jeder Aufgabe, zu der sie etwas eingetragen haben, ist auch für { $county } etwas eingetragen.
others-count =
    { $value ->
        [one] Zu einer Aufgabe haben vergleichbare Kreise etwas eingetragen, wir bisher nicht
       *[other] Zu { $value } Aufgaben haben vergleichbare Kreise etwas eingetragen, wir bisher nicht
    }
error-not_found-task = Die Aufgabe „{ $task }“ gibt es nicht; alle zeigt: kreisnetz liste aufgaben --all
error-not_found-paper_task = Zur Aufgabe „{ $task }“ hat noch kein Kreis eingetragen, was er einsetzt; eine Vorlage lässt sich deshalb nicht erstellen
error-usage-list_filter = „liste { $value }“ kennt nur die Optionen --all, --limit und --offset
web-start-tasks = Was Kreise für ihre Aufgaben haben
search-related = Vielleicht verwandt:
web-related = Vielleicht verwandt
web-search-corrected = Gesucht wurde auch nach { $value }.
record-task = Zu den Suchbegriffen passt am ehesten die Aufgabe „{ $task }“. Dafür sind im gesamten Netz im Einsatz:
record-task-unused = Zu den Suchbegriffen passt am ehesten die Aufgabe „{ $task }“. Bisher hat kein Kreis eingetragen, was er dafür einsetzt.
paper-title-task = Auswahl einer Lösung für die Aufgabe „{ $task }“
paper-facts = Sachverhalt
paper-alternatives = Alternativen
paper-finances = Finanzielle Auswirkungen
paper-law = Vergabe
paper-alternatives-text = [Weitere Alternativen einschließlich des Verzichts, und warum sie nicht vorgeschlagen werden.]
paper-law-text = Für entgeltliche Leistungen gilt das Vergaberecht. Die Entscheidung anderer Kreise ersetzt weder die Markterkundung noch das Vergabeverfahren.
edit-title-answer = Antworten
edit-label-answer-description = Unsere Antwort
edit-answer-we-use = Wir nutzen { $names }.
notice-answer = { $name } hat geantwortet: { $text }
notice-request = { $name } fragt: { $text }
web-news-tidy = Nachrichten als erledigt markieren
web-news-done = Erledigt
inbox-what-contract_ending = Vertrag endet
web-news-label-contract_ending = Erinnerung
ours-column-contract = Vertrag bis
notice-contract_ending = Unser Vertrag über { $entry } endet am { $day }.
notice-contract-price = Andere Kreise zahlen { $list }.
notice-contract-alternatives = Für die Aufgabe sind außerdem im Einsatz: { $list }.
notice-contract-others = Um dieselbe Zeit laufen auch anderswo Verträge darüber aus: { $list }.
task-offered = Zur Aufgabe eingetragen: { $names }.
web-nothing-else = Darüber hinaus gibt es keinen Treffer zu „{ $value }“
task-mirrors = In Verzeichnissen genannt, ungeprüft
