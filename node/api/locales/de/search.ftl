search-found =
    { $hits } Treffer, { $catalogs ->
        [one] 1 Katalog
       *[other] { $catalogs } Kataloge
    }, { $ms } ms
search-found-words =
    { $hits } Treffer, { $catalogs ->
        [one] 1 Katalog
       *[other] { $catalogs } Kataloge
    }, { $ms } ms (gesucht: { $words })
search-hidden = { $found }. { $count } abgelaufene: --all
search-hidden-only = Abgelaufene Einträge sind ausgeblendet ({ $count }); anzeigen mit --all
search-in-document = im Dokument: { $words }
search-more = { $shown } von { $total } angezeigt; weiter mit --offset { $offset }
search-narrow = Eingrenzen, in Klammern die Treffer:
search-next = Weiter: kreisnetz zeige { $ref }
search-next-none = Weiter: einen Filter weglassen, oder --all für abgelaufene Einträge
search-next-request =
    So fragen Sie alle Kreise:
      kreisnetz neu Frage --title "{ $words }"
search-only-weak = Kein eindeutiger Treffer für „{ $words }“.
search-past-end = --offset überspringt alle Treffer. Wählen Sie eine kleinere Zahl oder lassen Sie es weg.
search-related = --- Passt vielleicht weniger gut ---
search-word = „{ $word }“
