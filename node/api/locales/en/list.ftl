list-and = { $first } and { $last }
list-column-number = NO
list-column-title = TITLE AND PURPOSE
list-column-type = TYPE
list-column-users = USERS
list-count = { $shown } of { $total }.
list-count-more = { $shown } of { $total } (more: --offset { $offset }).
list-legend = Entries with { $mark } have files. Details: <cmd>{ $kreisnetz } show NO</cmd>
list-more = { $count } more
list-neighbours = Members nearest to { $county }, from centre to centre
list-no-members = No members.
list-none = No entries.
list-past-end = 0 of { $total }. Choose a smaller --offset, or leave it out.
list-total = { $total ->
        [one] 1 entry
       *[other] { $total } entries
    }, { $files } with files ({ $mark }). Details: <cmd>{ $kreisnetz } show NO</cmd>
list-total-cut = { $total } entries, { $shown } of them here. To narrow the list: <cmd>{ $kreisnetz } list topics</cmd>
