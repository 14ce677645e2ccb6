search-found =
    { $hits ->
        [one] 1 hit
       *[other] { $hits } hits
    } in { $catalogs ->
        [one] 1 catalog
       *[other] { $catalogs } catalogs
    }, { $ms } ms
search-found-words =
    { $hits ->
        [one] 1 hit
       *[other] { $hits } hits
    } in { $catalogs ->
        [one] 1 catalog
       *[other] { $catalogs } catalogs
    }, { $ms } ms (searched: { $words })
search-hidden = { $found }. { $count } expired hidden: --all
search-hidden-only = { $count } expired hidden: --all
search-in-document = in the document: { $words }
search-more = { $shown } of { $total } are listed; to go on: --offset { $offset }
search-narrow = To narrow, hits in brackets:
search-next = Next: kreisnetz show { $ref }
search-next-none = Next: leave out a filter, or add --all for expired entries
search-next-request =
    To ask all counties:
      kreisnetz new request --title "{ $words }"
search-only-weak = No close hit for “{ $words }”.
search-past-end = --offset skips all hits. Choose a smaller number or leave it out.
search-related = --- These may fit less well ---
search-word = "{ $word }"
