list-and = { $first } und { $last }
list-column-number = NR
list-column-title = TITEL UND ZWECK
list-column-type = ART
list-column-users = NUTZER
list-count = { $shown } von { $total }.
list-count-more = { $shown } von { $total } (weitere: --offset { $offset }).
list-legend = Einträge mit { $mark } haben Dateien. Details: <cmd>{ $kreisnetz } zeige NR</cmd>
list-more = { $count } weitere
list-neighbours = { $county }: nächstgelegene Mitglieder, von Mitte zu Mitte
list-no-members = Keine Mitglieder.
list-none = Keine Einträge.
list-past-end = 0 von { $total }. Wählen Sie für --offset eine kleinere Zahl.
list-total = { $total ->
        [one] 1 Eintrag
       *[other] { $total } Einträge
    }, { $files } mit Dateien ({ $mark }). Details: <cmd>{ $kreisnetz } zeige NR</cmd>
list-total-cut = { $total } Einträge, davon { $shown } hier. Eingrenzen: <cmd>{ $kreisnetz } liste themen</cmd>
