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

heading-use = Nutzung
heading-costs = Kosten
heading-results = Erfahrung
heading-contact = Kontakt
heading-topics = Handlungsfeld
heading-measures = Maßnahmen
heading-matches = Dazu passt
heading-similar = Ähnlich sind
heading-size = Gegenüber uns
heading-adopter = Nachnutzung in { $name }

money = { $amount }{"\u00A0"}€
sureness-settled = abgerechnet
sureness-offer = laut Angebot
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
cost-days =
    { $amount } { $count ->
        [one] Personentag
       *[other] Personentage
    }
cost-basis = brutto, ohne eigenes Personal
cost-basis-for = brutto, ohne eigenes Personal, für { $count } Einwohner
cost-unknown = bisher von niemandem beziffert
cost-see-asset = für den Dienst nicht beziffert; siehe den Baustein dazu
cost-compared = Kosten { $basis }. Spannen umfassen die Angaben des Anbieters und aller nachnutzenden Kreise.

use-none = von keinem anderen Kreis nachgenutzt
use-nobody = keinem anderen Kreis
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
    } aufgehört
course-on = { $stage } am { $day }
course-running = in { $stage } seit { $day }
course-since = { $stage } seit { $day }
course-from = { $stage } ab { $day }
course-replaced = ersetzt durch { $ref }
ask-closest = { $name } (uns am ähnlichsten): { $office }
ask-adopter = { $name } (nutzt es nach): { $office }
ask-publisher = { $name }: { $office }
ask-maker = der Hersteller, über { $url }
ask-office = { $office }

finding-independent = unabhängige Evaluation von { $name }
finding-dependent = Evaluation von { $name }, nicht unabhängig
finding-pilot = Erprobung in { $name }
finding-feedback = Rückmeldung aus { $name }
finding-limits = Grenzen: { $text }
finding-responses = Beruht auf { $count } Antworten ({ $audience }).
finding-period = Gilt für die Zeit { $period }.
finding-score = { $name } { $score } von 5
finding-none = noch kein Bericht über eine Erprobung oder Evaluation
finding-unproven = Dass es sich bewährt, sagt bisher nur der Anbieter.

match-no-offer = noch kein Begleitangebot
match-no-request = noch kein Hilfegesuch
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
next-adopters = kreisnetz nachnutzer { $ref }
next-ended = kreisnetz nachnutzer { $ref } --all
next-compare = kreisnetz vergleiche { $ref } { $other }
next-paper = kreisnetz vorlage { $ref } -o vorlage.html
next-adopt = kreisnetz nachnutzen { $ref }

compared-common = Überall gleich: { $facts }.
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
compare-five_years = In fünf Jahren laut Anbieter
compare-once = Einmalig laut Anbieter
compare-year = Kosten im Jahr laut Anbieter
compare-unit_prices = Preis je Einheit
compare-five_years_range = In fünf Jahren
compare-once_range = Einmalig
compare-year_range = Kosten im Jahr
compare-effort_days_range = Einführung
compare-contact = Kontakt

sheet-year = Kosten im Jahr (€)
sheet-year-min = Kosten im Jahr, von (€)
sheet-year-max = Kosten im Jahr, bis (€)
sheet-once = Einmalig (€)
sheet-five-years = In fünf Jahren (€)
sheet-five-years-min = In fünf Jahren, von (€)
sheet-five-years-max = In fünf Jahren, bis (€)
sheet-costs = Kosten im Einzelnen
sheet-sureness = Der Betrag ist
sheet-days = Personentage
sheet-users = Nutzende Kreise
sheet-latest = Neueste Version
