list-and = { $first } und { $last }
list-column-distance = km
list-column-land = Land
list-column-name = Name
list-column-topic = Handlungsfeld
list-counties-note = Einträge aus öffentlichen Listen zählen bei keinem Kreis.
list-more = { $count } weitere
list-most-used = Am häufigsten genutzt
list-neighbours = { $county }: nächstgelegene Mitglieder, von Mitte zu Mitte
list-newest = Neueste
list-next-all = kreisnetz zeige { $name } --all
list-next-profile = kreisnetz zeige { $name }/county
list-next-show = kreisnetz zeige { $name }
list-next-topic = kreisnetz liste { $name }
list-next-views = kreisnetz liste alle (oder aufgaben, andere, kreise, neueste, meistgenutzt)
list-no-members = Keine Mitglieder.
list-none = Keine Einträge.
list-offers = Bietet an ({ $count })
list-shown = { $shown } von { $total } angezeigt; weitere mit --limit N oder --offset N
list-shown-county = { $shown } von { $total } angezeigt; die übrigen nennt kreisnetz liste mit --publisher oder --adopted-by
list-summary =
    { $entries ->
        [one] { $entries } Eintrag
       *[other] { $entries } Einträge
    } in { $catalogs ->
        [one] { $catalogs } Katalog
       *[other] { $catalogs } Katalogen
    }, ohne Nutzungsmeldungen und Abgelaufenes
list-topics = Handlungsfelder
list-uses = Nutzt oder plant die Nutzung ({ $count })
