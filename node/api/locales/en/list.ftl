list-and = { $first } and { $last }
list-count = { $shown } of { $total }.
list-count-more = { $shown } of { $total } (more: --offset { $offset }).
list-more = { $count } more
list-neighbours = Members nearest to { $county }, from centre to centre
list-no-members = No members.
list-none = No entries.
list-past-end = 0 of { $total }. Choose a smaller --offset, or leave it out.
