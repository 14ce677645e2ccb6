cost-basis = brutto, ohne eigenes Personal
cost-column-once = Einmalig
cost-column-per-inhabitant = Je Einwohner
cost-column-year = Im Jahr
cost-compared = Die Beträge sind brutto und ohne eigenes Personal. Schätzungen und Angaben von 0{"\u00A0"}€ bleiben bei der Preisspanne unberücksichtigt.
cost-counties =
    laut { $count ->
        [one] einem Kreis
       *[other] { $count } Kreisen
    }
cost-days =
    { $count } { $count ->
        [one] Personentag
       *[other] Personentage
    }
cost-end = Die Angabe { $amount } stammt von { $name }.
cost-estimated = geschätzt
cost-estimated-by = { $text } (geschätzt von { $name })
cost-figure-counties = { $count ->
        [one] 1 Kreis
       *[other] { $count } Kreise
    }
cost-figure-estimate = geschätzt von { $name }
cost-figure-zero = Keine gesonderten Kosten
cost-free = kostenlos (freie Lizenz)
cost-most-similar = ähnlichster Kreis: { $name } mit { $amount }
cost-pays = { $count ->
        [one] { $name } zahlt { $text }
       *[other] { $count } Kreise zahlen { $text }
    }
cost-period-once = { $amount } einmalig
cost-period-year = { $amount } im Jahr
cost-range = { $lowest }–{ $highest }{"\u00A0"}€
cost-says = { $text } laut { $name }
cost-share = { $amount } je Einwohner im Jahr
cost-zero-implied = keine gesonderten Kosten
cost-zero-once = keine gesonderten einmaligen Kosten
cost-zero-year = keine gesonderten laufenden Kosten
