# Was Antworten umgibt, und Fragen.

failure-first = Fehler: { $text }
failure-more = {"        "}{ $text }
failure-hint = Tipp:  { $text }
failure-help = Hilfe: kreisnetz hilfe { $topic }
failure-code = [{ $slug }, Code { $exit }]
mark-error = Fehler
mark-warning = Warnung
mark-note = Hinweis

note-row = Nr. { $row } aus „{ $list }“: { $ref }
note-store = Hinweis: Der Knoten läuft nicht; Stand der Daten: { $as_of }
note-line = Hinweis: { $text }
instant-today = heute, { $time }
instant-yesterday = gestern, { $time }
instant-day = { $day }, { $time }
ago-seconds = vor { $count } s
ago-minutes = vor { $count } min
ago-hours = vor { $count } h
ago-days =
    { $count ->
        [one] vor { $count } Tag
       *[other] vor { $count } Tagen
    }
ago-weeks =
    { $count ->
        [one] vor { $count } Woche
       *[other] vor { $count } Wochen
    }
ago-months =
    { $count ->
        [one] vor { $count } Monat
       *[other] vor { $count } Monaten
    }
ago-years =
    { $count ->
        [one] vor { $count } Jahr
       *[other] vor { $count } Jahren
    }

prompt = ? { $text }
init-begin = Die Einrichtung dauert etwa 2 Minuten. Gespeichert wird erst nach Ihrer letzten Antwort.
init-county = Kreis (Name oder AGS):
init-name = Name der Gemeinde:
init-contact = Funktionspostfach:
init-proxy = Proxy für den Internetzugang, etwa http://proxy.intern:3128 (leer: Systemeinstellung, none: ohne Proxy):
init-officer = Speicherort für den Wurzelschlüssel von Person { $officer } von { $officers } (eigener USB-Stick):
init-officer-second = Speicherort für den Wurzelschlüssel von Person { $officer } von { $officers } (leer: zum Ausprobieren alle im ersten Ordner):
init-next_dir = Speicherort für die Folgeschlüssel, den Ersatz bei Verlust oder Diebstahl (in einem anderen Gebäude aufbewahren):
init-for = Für: { $name }, { $land }, AGS { $ags }
init-plan = Angelegt werden config.toml sowie Signier-, Transport-, Wurzel- und Folgeschlüssel. Fortfahren? [J/n]
officer-turn = Person { $officer } von { $officers }: Drücken Sie die Eingabetaste, wenn nur Sie den Bildschirm sehen.
officer-passphrase = Dieses Kennwort öffnet { $files }. Schreiben Sie es auf und bewahren Sie es getrennt davon auf; es lässt sich nicht noch einmal anzeigen.
officer-open_file = Hinweis: Andere auf diesem Rechner können das Kennwort in { $file } lesen; damit es Ihres bleibt: chmod 600 { $file }
officer-noted = Notiert? Mit der Eingabetaste verschwindet es.
init-unchanged = Hinweis: Diese Identität gibt es schon; nichts wurde geändert

config-ok = Die Einstellungen sind in Ordnung.
config-set = { $key } ist jetzt { $value }. Rückgängig: kreisnetz config set { $key } { $before }
config-set-reload = Damit der laufende Knoten die Änderung übernimmt: sudo systemctl reload kreisnetz
config-set-restart = Ein laufender Knoten übernimmt das erst nach einem Neustart: sudo systemctl restart kreisnetz
config-set-but = Hinweis: Mit diesen Einstellungen startet der Knoten nicht: { $why }
config-would-set = Vorschau: { $key } wird auf { $value } gesetzt (bisher { $before }). Es wurde nichts gespeichert.

publish-go-on = Diese Angaben werden im Namen Ihres Kreises signiert und veröffentlicht. Kopien bei anderen lassen sich nicht zurückholen. Signieren? [j/N]
withdraw-go-on = Ein Vermerk mit Grund bleibt für alle sichtbar; Kopien bei anderen bleiben bestehen. Signieren? [j/N]
adopt-go-on = Diese Angaben zur Nachnutzung werden im Namen Ihres Kreises veröffentlicht. Signieren? [j/N]

publish-last-head =
    Sie erklären, dass für diesen Kreis nie etwas Neueres signiert wurde: auf keinem anderen Rechner und auch nicht nach der Sicherung, die zurückgespielt wurde.
    Stimmt das nicht, frieren alle anderen den Katalog ein, bis die Wurzelschlüssel eine neue Epoche eröffnen. Erklären? [j/N]
