list-and = { $first } and { $last }
list-column-distance = km
list-column-land = Land
list-column-name = Name
list-column-topic = Topic
list-counties-note = Entries from public lists count for no county.
list-more = { $count } more
list-most-used = Most used
list-neighbours = Members nearest to { $county }, from centre to centre
list-newest = Newest
list-next-all = kreisnetz show { $name } --all
list-next-profile = kreisnetz show { $name }/county
list-next-show = kreisnetz show { $name }
list-next-topic = kreisnetz list { $name }
list-next-views = kreisnetz list all (or tasks, others, counties, newest, most-used)
list-no-members = No members.
list-none = No entries.
list-offers = Offers ({ $count })
list-shown = { $shown } of { $total } shown; more with --limit N or --offset N
list-shown-county = { $shown } of { $total } shown; kreisnetz list with --publisher or --adopted-by has the rest
list-summary =
    { $entries ->
        [one] { $entries } entry
       *[other] { $entries } entries
    } in { $catalogs ->
        [one] { $catalogs } catalog
       *[other] { $catalogs } catalogs
    }, not counting adoptions and expired entries
list-topics = Topics
list-uses = Uses or plans to use ({ $count })
