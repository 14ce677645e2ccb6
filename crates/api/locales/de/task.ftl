task-ask = Andere Kreise fragen
task-column-counties = Kreise
task-everything = Alle Einträge zu dieser Aufgabe
task-inhabitants = { $count } Einwohner
task-made-by = aus { $name }
task-mirrors = In Verzeichnissen genannt, ungeprüft
task-more-used =
    { $count ->
        [one] Eine weitere Lösung ist im Einsatz.
       *[other] { $count } weitere Lösungen sind im Einsatz.
    }
task-more-users =
    { $count ->
        [one] Eine weitere Verwaltung nutzt es für diese oder eine andere Aufgabe.
       *[other] { $count } weitere Verwaltungen nutzen es für diese oder eine andere Aufgabe.
    }
task-named = Aufgabe: { $task }
task-next-all = kreisnetz liste { $id }
task-next-ask = kreisnetz neu Frage --task { $id } --title "…"
task-next-list = kreisnetz liste aufgaben --all
task-next-paper = kreisnetz anlage { $id } -o anlage.docx
task-offered = Zur Aufgabe eingetragen: { $names }.
task-offers = Hilfsangebote
task-plans = Wer es plant
task-record-use = Eintragen, was wir nutzen
task-reports = Berichte
task-requests = Offene Fragen
task-reusable = Lösungen und Material zur Nachnutzung
task-services = Dienste
task-similar = ähnlicher Kreis
task-unused = Bisher hat kein Kreis eingetragen, was er dafür einsetzt.
task-used = Dafür setzen Kreise ein
task-used-by-more =
    { $count ->
        [one] genutzt von { $names } und einer weiteren Verwaltung
       *[other] genutzt von { $names } und { $count } weiteren Verwaltungen
    }
task-users-caption = Wer { $value } nutzt
task-without-task = Im Einsatz ohne Angabe einer Aufgabe:
