task-advised-against = { $value } rät ab
task-closest = Der Größe nach am nächsten
task-closest-text = { $name } hat { $inhabitants } Einwohner und zahlt für { $product } { $amount } im Jahr, das sind { $share } je Einwohner.
task-everything = Alle Einträge zu dieser Aufgabe
task-inhabitants = { $count } Einwohner
task-made-by = aus { $name }
task-more-users = { $count ->
        [one] Eine weitere Verwaltung nutzt es für diese oder eine andere Aufgabe.
       *[other] { $count } weitere Verwaltungen nutzen es für diese oder eine andere Aufgabe.
    }
task-named-none = ohne Angabe einer Aufgabe
task-offers = Hilfsangebote
task-plans = Wer es plant
task-plot = Preis im Jahr nach Größe des Kreises
task-plot-caveat = Die Verträge umfassen Verschiedenes. Den eigenen Preis zeigt erst ein Angebot.
task-plot-label = Punktdiagramm: { $value } Jahrespreise nach Einwohnerzahl. Alle Werte stehen in der Tabelle.
task-plot-lead = Jeder Punkt ist ein Preis aus der Tabelle.
task-plot-omitted =
    { $value ->
        [one] Der Preis eines deutlich größeren Kreises steht nur in der Tabelle.
       *[other] { $value } Preise deutlich größerer Kreise stehen nur in der Tabelle.
    }
task-products = Produkte im Einsatz
task-products-lead = Kreise, die uns ähnlich sind, stehen jeweils oben.
task-reports = Berichte
task-requests = Offene Fragen
task-reusable = Zum Nachnutzen und Mitnutzen
task-selection = Diese Seite und ihre Zahlen umfassen nur eine Auswahl.
task-services = Eigene Dienste einzelner Kreise
task-step-ask-button = Frage stellen
task-step-ask-text = Ihre Frage erscheint bei allen Kreisen im Netz.
task-step-ask-title = Andere Kreise fragen
task-step-print-button = Druckansicht öffnen
task-step-print-text = Alle Einträge und Preise, mit Datum und Quellen.
task-step-print-title = Für die Akte drucken
task-step-use-button = Eintragen, was wir nutzen
task-step-use-text = Wählen Sie den Eintrag aus oder beschreiben Sie Ihren eigenen Dienst. Preis und Erfahrung sind freiwillig.
task-step-use-title = Sie setzen schon etwas ein?
task-steps = Wie es weitergeht
task-unused = Bisher hat kein Kreis eingetragen, was er dafür einsetzt.
task-unused-products = Produkte ohne gemeldeten Einsatz
task-used = In den Kreisen im Einsatz
