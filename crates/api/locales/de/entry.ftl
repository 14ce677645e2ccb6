# Was über einen Eintrag gesagt wird: Nutzung, Kosten, Erfahrungen, nächste Schritte.

list-and = { $first } und { $last }
list-more = { $count } weitere
quotation = „{ $text }“
period-between = vom { $from } bis { $until }
period-from = ab { $from }
period-until = bis { $until }
origin-by = { $kind } von { $name }
according-to = { $text } (laut { $name })
finding-by-maker = { $kind } von { $name } (Herausgeber der Lösung)
origin-listed = { $kind }, eingetragen von { $name }
origin-updated = Stand { $day }
change-files = Die Dateien haben sich geändert.
change-added = { $label } ergänzt: { $value }
change-removed = { $label } entfernt: { $value }

heading-procurement = Beschaffung
heading-papers = Unterlagen
heading-services = Dienste
heading-offers = Hilfsangebote
heading-answers = Antworten
heading-funded = Ergebnisse
heading-purpose = Zweck
heading-address = Webseite
heading-directory = Verzeichnis
heading-last-activity = Letzte Änderung
heading-quoted-users = Nutzer laut Quelle
heading-task = Aufgabe
heading-task-solutions = Dafür gibt es
heading-task-planned = Das planen auch
heading-same-vendor = Vom Hersteller
sourcing-paid = gegen Entgelt
sourcing-free = kostenfrei
heading-notes = Bemerkungen
sourcing-provider = Dienstleister: { $name }
sourcing-until = Vertrag bis { $day }
sourcing-more = und { $count } weitere
column-contract-until = Vertrag bis
column-product = Produkt
licence-proprietary = proprietär
paper-sourcing = Beschaffung und Betrieb
heading-use = Nutzung
heading-costs = Kosten
heading-results = Erfahrung
heading-contact = Kontakt
heading-fields-of-use = Einsatzgebiete
heading-similar = Ähnliche Kreise
heading-size = Im Vergleich
heading-adopter = Nutzung in { $name }

money = { $amount }{"\u00A0"}€
cost-plain = { $amount }
cost-year = { $amount } im Jahr
cost-once = { $amount } einmalig
cost-free = kostenlos (freie Lizenz)
cost-by-publisher = { $name } rechnet mit { $costs }
cost-median =
    { $amount } (Median aus { $count } Kreisen{ $estimates ->
        [0] {""}
       *[other] , { $estimates } davon geschätzt
    })
cost-estimated = geschätzt
cost-estimated-by = { $text } (geschätzt von { $name })
cost-covers = Darin enthalten
cost-days =
    { $count } { $count ->
        [one] Personentag
       *[other] Personentage
    }
cost-basis = brutto, ohne eigenes Personal
cost-unknown = im Netz nicht beziffert
cost-see-asset = für den Dienst nicht beziffert; siehe die Lösung dazu
cost-compared = Die Beträge sind brutto und ohne eigenes Personal. Ein Kreis zählt mit seinen Gemeinden einmal; ab drei Kreisen ist der Median angegeben.

use-none = keine Nutzung durch andere Kreise gemeldet
use-nobody = keine Meldung
use-running =
    { $count ->
        [one] 1 Kreis nutzt es
       *[other] { $count } Kreise nutzen es
    }
use-unconfirmed = { $count } davon seit über einem Jahr unbestätigt
use-on-the-way =
    { $count ->
        [one] 1 Kreis prüft es oder führt
       *[other] { $count } Kreise prüfen es oder führen
    } es ein
use-ended =
    { $count ->
        [one] 1 Kreis hat
       *[other] { $count } Kreise haben
    } die Nutzung beendet
course-on = { $stage } am { $day }
course-running = in { $stage } seit { $day }
course-since = { $stage } seit { $day }
ask-closest = { $name } (uns am ähnlichsten): { $office }
ask-adopter = { $name } (nutzt es): { $office }
ask-publisher = { $name }: { $office }
ask-maker = der Hersteller, über { $url }
ask-office = { $office }

finding-limits = Grenzen: { $text }
finding-participants = Teilgenommen haben { $count } Personen.
finding-period = Gilt für die Zeit { $period }.
finding-more =
    { $count ->
        [one] Ein weiterer Bericht aus { $name } ist
       *[other] { $count } weitere Berichte aus { $name } sind
    } hier nicht aufgeführt.

similar-uses = nutzt { $refs }
ratio-population-less = { $percent }{"\u00A0"}% der Einwohner
ratio-population-same = fast gleich viele Einwohner
ratio-population-more = { $times }-mal so viele Einwohner
ratio-density-less = { $percent }{"\u00A0"}% der Dichte
ratio-density-same = fast gleich dicht besiedelt
ratio-density-more = { $times }-mal so dicht besiedelt

next-heading = Weiter:
next-all = kreisnetz zeige { $ref } --all
next-files = kreisnetz zeige { $ref } --files
next-diff = kreisnetz zeige { $ref } --diff
next-subject = kreisnetz zeige { $other }
next-compare = kreisnetz vergleiche { $ref } { $other }
next-paper = kreisnetz vorlage { $ref } -o vorlage.docx
next-adopt = kreisnetz nachnutzen { $ref }

compared-common = Bei allen gleich: { $facts }.
compared-counties =
    { $count ->
        [0] kein Kreis
        [one] 1 Kreis
       *[other] { $count } Kreise
    }
compared-shortened = Gekürzt; alle Zeilen mit --all.
compare-title = Lösung
compare-publisher = Kreis
compare-in_use = Nutzung
compare-used_by = Genutzt von
compare-like_mine = Uns ähnliche Nutzer
compare-five_years = In fünf Jahren
compare-once = Einmalig
compare-year = Kosten im Jahr
compare-outliers = Ausreißer
compare-unit_prices = Preis je Einheit
compare-free = Kostenlos
compare-five_years_range = In fünf Jahren
compare-once_range = Einmalig
compare-year_range = Kosten im Jahr
compare-effort_days_range = Einführung
compare-contact = Kontakt
compare-tasks = Aufgaben
compare-publisher_costs = Laut Herausgeber

sheet-year = Kosten im Jahr (€)
sheet-year-median = Kosten im Jahr, Median (€)
sheet-once-median = Einmalig, Median (€)
sheet-once = Einmalig (€)
sheet-costs = Kosten im Einzelnen
sheet-days = Personentage
sheet-users = Nutzende Kreise
sheet-latest = Neueste Version
