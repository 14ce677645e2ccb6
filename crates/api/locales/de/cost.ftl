cost-basis = brutto, ohne eigenes Personal
cost-by-publisher = { $name } rechnet mit { $costs }
cost-compared = Die Beträge sind brutto und ohne eigenes Personal. Ein Kreis zählt mit seinen Gemeinden einmal; ab drei Kreisen ist der Median angegeben.
cost-covers = Darin enthalten
cost-days =
    { $count } { $count ->
        [one] Personentag
       *[other] Personentage
    }
cost-estimated = geschätzt
cost-estimated-by = { $text } (geschätzt von { $name })
cost-free = kostenlos (freie Lizenz)
cost-median =
    { $amount } (Median aus { $count } Kreisen{ $estimates ->
        [0] {""}
       *[other] , { $estimates } davon geschätzt
    })
cost-once = { $amount } einmalig
cost-plain = { $amount }
cost-see-asset = für den Dienst nicht beziffert; siehe die Lösung dazu
cost-unknown = im Netz nicht beziffert
cost-year = { $amount } im Jahr
