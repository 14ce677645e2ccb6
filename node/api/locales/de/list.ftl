list-and = { $first } und { $last }
list-count = { $shown } von { $total }.
list-count-more = { $shown } von { $total } (weitere: --offset { $offset }).
list-more = { $count } weitere
list-neighbours = { $county }: nächstgelegene Mitglieder, von Mitte zu Mitte
list-no-members = Keine Mitglieder.
list-none = Keine Einträge.
list-past-end = 0 von { $total }. Wählen Sie für --offset eine kleinere Zahl.
