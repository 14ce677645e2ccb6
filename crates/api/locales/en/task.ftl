task-ask = Ask other counties
task-column-counties = Counties
task-everything = All entries for this task
task-inhabitants = { $count } inhabitants
task-made-by = from { $name }
task-mirrors = Named in directories, unverified
task-more-used =
    { $count ->
        [one] One more solution is in use.
       *[other] { $count } more solutions are in use.
    }
task-more-users =
    { $count ->
        [one] One more administration uses it, for this or another task.
       *[other] { $count } more administrations use it, for this or another task.
    }
task-named = Task: { $task }
task-next-all = kreisnetz list { $id }
task-next-ask = kreisnetz new request --task { $id } --title "…"
task-next-list = kreisnetz list tasks --all
task-next-paper = kreisnetz paper { $id } -o annex.docx
task-offered = Listed for the task: { $names }.
task-offers = Offers of help
task-plans = Who plans it
task-record-use = List what we use
task-reports = Reports
task-requests = Open questions
task-reusable = Solutions and material to reuse
task-services = Services
task-similar = similar county
task-unused = No county has listed what it uses for this yet.
task-used = What counties use for it
task-used-by-more = used by { $names } and { $count } more
task-users-caption = Who uses { $value }
task-without-task = In use, with no task stated:
