# Was über einen Eintrag gesagt wird: Nutzung, Kosten, Erfahrungen, nächste Schritte.

list-and = { $first } und { $last }
list-more = { $count } weitere
quotation = „{ $text }“
period-between = vom { $from } bis { $until }
period-from = ab { $from }
period-until = bis { $until }
origin-by = { $kind } von { $name }
origin-listed = { $kind }, eingetragen von { $name }
origin-updated = Stand { $day }
change-files = Die Dateien haben sich geändert.
change-added = { $label } ergänzt: { $value }
change-removed = { $label } entfernt: { $value }

heading-operators = Betrieb für andere
heading-procurement = Beschaffung
heading-papers = Unterlagen
heading-notes = Bemerkungen
sourcing-count =
    { $name } ({ $count ->
        [one] 1 Kreis
       *[other] { $count } Kreise
    })
sourcing-offer = Angebot von { $name }
sourcing-laender = nur für { $names }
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
heading-topics = Handlungsfeld
heading-measures = Maßnahmen
measure-budget = Budget { $amount }
heading-matches = Dazu passt
heading-fields-of-use = Einsatzgebiete
heading-similar = Ähnliche Kreise
heading-size = Im Vergleich
heading-adopter = Nachnutzung in { $name }

money = { $amount }{"\u00A0"}€
sureness-settled = abgerechnet
sureness-offer = laut Angebot
sureness-projected = hochgerechnet
sureness-partly-estimated = zum Teil geschätzt
sureness-estimated = geschätzt
cost-at-least = mindestens { $amount }
cost-incomplete = unvollständig
cost-part-once = Einmalkosten
cost-part-year = laufende Kosten
cost-part-units = mengenabhängige Kosten
cost-missing =
    { $parts } { $sources ->
        [one] fehlen
       *[other] fehlen teils
    }
cost-plain = { $amount }
cost-year = { $amount } im Jahr
cost-once = { $amount } einmalig
cost-five-years = { $amount } in fünf Jahren
cost-with-prices = { $year }, bei { $prices }
cost-free = kostenlos (freie Lizenz)
cost-by-publisher = laut Anbieter
cost-by-adopter = laut einem Kreis
cost-median = Median aus { $count } Angaben
cost-median-brief = Median
cost-without-outliers = ohne { $count } Ausreißer
cost-outliers = Ausreißer, nicht in der Spanne: { $list }
cost-disputed = Die Angaben liegen weit auseinander: { $list }
cost-unconfirmed = Nur einmal genannt, nicht eingerechnet: { $list }
cost-and-prices = { $year }; genannt sind auch { $prices }
cost-days =
    { $amount } { $count ->
        [one] Personentag
       *[other] Personentage
    }
cost-basis = brutto, ohne eigenes Personal
cost-basis-for = brutto, ohne eigenes Personal; nur Preise je Einwohner sind auf { $count } Einwohner umgerechnet
cost-unknown = im Netz nicht beziffert
cost-see-asset = für den Dienst nicht beziffert; siehe die Lösung dazu
cost-compared = Kosten { $basis }. Jeder Kreis zählt einmal; ab drei Angaben gilt der Median.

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
course-from = { $stage } ab { $day }
course-replaced = ersetzt durch { $ref }
ask-closest = { $name } (uns am ähnlichsten): { $office }
ask-adopter = { $name } (Nachnutzer): { $office }
ask-publisher = { $name }: { $office }
ask-maker = der Hersteller, über { $url }
ask-office = { $office }

finding-independent = externe Evaluation von { $name }
finding-dependent = Evaluation von { $name }, nicht unabhängig
finding-pilot = Erprobung in { $name }
finding-own-pilot = Erprobung in { $name }, nicht unabhängig
finding-feedback = Rückmeldung aus { $name }
finding-own-feedback = Rückmeldung aus { $name }, nicht unabhängig
finding-limits = Grenzen: { $text }
finding-responses = Beruht auf { $count } Antworten ({ $audience }).
finding-period = Gilt für die Zeit { $period }.
finding-score = { $name } { $score } von 5
finding-more =
    { $count ->
        [one] Ein weiterer Bericht aus { $name } ist
       *[other] { $count } weitere Berichte aus { $name } sind
    } hier nicht aufgeführt.
finding-none = kein Bericht über eine Erprobung oder Evaluation im Netz
finding-unproven = Der Einsatz ist bisher nur durch den Anbieter belegt.

match-none = bisher nichts gefunden
match-solution = Lösung „{ $title }“ ({ $name })
match-product = Produkt „{ $title }“ (gemeldet von { $name })
match-offer = Hilfsangebot „{ $title }“ ({ $name })
match-request = Hilfegesuch „{ $title }“ ({ $name })
match-measure = Maßnahme „{ $title }“ ({ $name })
need-names = Gesucht von { $names }
heading-joined = Auch gesucht von
heading-joins = Gemeinsamer Bedarf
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
next-join = kreisnetz entwurf anschließen { $ref }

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
compare-like_mine = Uns ähnliche Nachnutzer
compare-five_years = In fünf Jahren laut Anbieter
compare-once = Einmalig laut Anbieter
compare-year = Kosten im Jahr laut Anbieter
compare-outliers = Ausreißer
compare-unit_prices = Preis je Einheit
compare-free = Kostenlos
compare-five_years_range = In fünf Jahren
compare-once_range = Einmalig
compare-year_range = Kosten im Jahr
compare-effort_days_range = Einführung
compare-contact = Kontakt

sheet-year = Kosten im Jahr (€)
sheet-year-min = Kosten im Jahr, von (€)
sheet-year-max = Kosten im Jahr, bis (€)
sheet-year-median = Kosten im Jahr, Median (€)
sheet-once = Einmalig (€)
sheet-five-years = In fünf Jahren (€)
sheet-five-years-min = In fünf Jahren, von (€)
sheet-five-years-max = In fünf Jahren, bis (€)
sheet-five-years-median = In fünf Jahren, Median (€)
sheet-costs = Kosten im Einzelnen
sheet-sureness = Grundlage des Betrags
sheet-year-sureness = Grundlage des Jahresbetrags
sheet-days = Personentage
sheet-users = Nutzende Kreise
sheet-latest = Neueste Version
