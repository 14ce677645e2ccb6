# Fehlerausgabe, Hinweise, Zeitangaben und Rückfragen.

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
init-sheet-option = Am Ende schreiben Sie einen Wiederherstellungsschlüssel vom Bildschirm ab. Wenn Sie ihn lieber drucken, brechen Sie jetzt mit Strg+C ab und ergänzen Sie den Befehl um --sheet DATEI.html
init-county = Kreis (Name oder AGS):
init-name = Name der Gemeinde:
init-contact = Funktionspostfach:
init-proxy = Proxy für den Internetzugang, etwa http://proxy.intern:3128 (leer: Systemeinstellung, none: ohne Proxy):
init-for = Für: { $name }, { $land }, AGS { $ags }
init-plan = Angelegt werden config.toml, die Schlüssel des Knotens und Ihr Wiederherstellungsblatt. Fortfahren? [J/n]
init-copied = Abgeschrieben? Mit der Eingabetaste wird der Schlüssel ausgeblendet.
init-group = Gruppe { $group } des Schlüssels:
init-group-wrong = Die Eingabe stimmt nicht überein. Mit der Eingabetaste sehen Sie den Schlüssel noch einmal.
init-unchanged = Hinweis: Diese Identität besteht bereits; es wurde nichts geändert

config-ok = Die Einstellungen sind in Ordnung.
config-set = { $key } ist jetzt { $value }. Rückgängig: kreisnetz config set { $key } { $before }
config-set-reload = Damit der laufende Knoten die Änderung übernimmt: sudo systemctl reload kreisnetz
config-set-restart = Ein laufender Knoten übernimmt das erst nach einem Neustart: sudo systemctl restart kreisnetz
config-set-but = Hinweis: Mit diesen Einstellungen startet der Knoten nicht: { $why }
config-would-set = Vorschau: { $key } wird auf { $value } gesetzt (bisher { $before }). Es wurde nichts gespeichert.

publish-go-on = Diese Angaben werden im Namen Ihres Kreises signiert und veröffentlicht. Kopien bei anderen lassen sich nicht zurückholen. Signieren? [j/N]
withdraw-go-on = Ein Vermerk mit Grund bleibt für alle sichtbar; Kopien bei anderen bleiben bestehen. Signieren? [j/N]
adopt-go-on = Diese Angaben zur Nachnutzung werden im Namen Ihres Kreises veröffentlicht. Signieren? [j/N]
acknowledge-go-on = Bestätigen? [j/N]

error-usage-name_invalid = „{ $value }“ ist kein gültiger Name für { $flag }
error-usage-name_alike = „{ $name }“ könnte für { $county } gehalten werden
error-usage-name_needless = Der Name eines Kreises ergibt sich aus dem amtlichen Verzeichnis; --name gilt nur für Gemeinden
hint-usage-name_invalid = 3 bis 100 Zeichen in lateinischer Schrift, in einer Zeile
hint-usage-name_alike = wählen Sie einen Namen mit Rechtsform: Stadt …, Zweckverband …, … GmbH
