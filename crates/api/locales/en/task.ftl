# Tasks, and what counties use for them.

tasks-title = Tasks
tasks-all = All tasks
tasks-lead = Choose a task to see what counties use for it. The number says how many counties have listed something.
task-used = What counties use for it
task-unused = No county has listed what it uses for this yet.
task-reusable = Solutions and material to reuse
task-services = Services
task-reports = Reports
task-offers = Offers of help
task-plans = Who plans it
task-requests = Open questions
task-made-by = from { $name }
task-inhabitants = { $count } inhabitants
task-similar = similar county
task-contact = contact: { $contact }
task-used-by-more = used by { $names } and { $count } more
task-more-users =
    { $count ->
        [one] One more administration uses it, for this or another task.
       *[other] { $count } more administrations use it, for this or another task.
    }
task-more-used =
    { $count ->
        [one] One more solution is in use.
       *[other] { $count } more solutions are in use.
    }
task-named = Task: { $task }
web-task-named = Task: { $value }
web-task-more = All solutions, prices and contacts for this task
task-users-caption = Who uses { $value }
task-column-counties = Counties
task-ask = Ask other counties
task-record-use = List what we use
task-everything = All entries for this task
task-next-paper = kreisnetz paper { $id } -o paper.docx
task-next-all = kreisnetz list { $id }
task-next-ask = kreisnetz new request --task { $id } --title "…"
task-next-list = kreisnetz list tasks --all
others-title = What others have
others-column = Listed by
others-choose = Compare for a county of your choice
others-lead = They list something for the following tasks; { $county } lists nothing.
others-none = { $county } lists something for every task for which they do.
others-count =
    { $value ->
        [one] Similar counties list something for one task for which we do not
       *[other] Similar counties list something for { $value } tasks for which we do not
    }
error-not_found-task = there is no task "{ $task }"; kreisnetz list tasks --all shows them
error-not_found-paper_task = no county has listed what it uses for "{ $task }", so there is nothing to propose
error-usage-list_filter = "list { $value }" takes only --all, --limit and --offset
web-start-tasks = What counties have for their tasks
search-related = Perhaps related:
web-related = Perhaps related
web-search-corrected = The search also covered { $value }.
record-task = The closest task is "{ $task }". Across the whole network, counties use the following for it:
record-task-unused = The closest task is "{ $task }". No county has listed what it uses for it.
paper-title-task = Choice of a solution for the task "{ $task }"
paper-facts = Facts
paper-alternatives = Alternatives
paper-finances = Financial effects
paper-law = Procurement
paper-alternatives-text = [Further alternatives, including doing nothing, and why they are not proposed.]
paper-law-text = Procurement law applies to every paid service. The choice of other counties replaces neither a market survey nor a tender.
edit-title-answer = Answer
edit-label-answer-description = Our answer
edit-answer-we-use = We use { $names }.
notice-answer = { $name } has answered: { $text }
notice-request = { $name } asks: { $text }
web-news-tidy = Mark messages as done
web-news-done = Done
inbox-what-contract_ending = contract ends
web-news-label-contract_ending = Reminder
ours-column-contract = Contract until
notice-contract_ending = Our contract for { $entry } ends on { $day }.
notice-contract-price = Other counties pay { $list }.
notice-contract-alternatives = Also in use for the task: { $list }.
notice-contract-others = These contracts for it end within a year of ours: { $list }.
task-offered = Listed for the task: { $names }.
web-nothing-else = Beyond that, there is no hit for “{ $value }”
task-mirrors = Named in directories, unverified
