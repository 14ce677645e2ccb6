### The record of a search, for the file.

record-also = Also considered: { $value }
record-assessment = Assessment
record-assessment-text = [What follows for the project.] [Date, signature]
record-catalogs =
    { $count ->
        [one] One catalog of a member of the network was
       *[other] { $count } catalogs of members of the network were
    } searched.
record-changed = Updated
record-expired = Expired entries are not counted ({ $count }).
record-filter =
    { $name ->
        [land] Land
        [operating_model] operating model
        [min_adopters] minimum number of users
       *[other] { $name }
    }: { $values }
record-filters = Limited to { $value }
record-first = The first { $shown } are listed.
record-hits =
    The search had { $total ->
        [one] one hit
       *[other] { $total } hits
    }.
record-letterhead = { $county } · [Department] · File [no.] · { $day }
record-limits = Limits
record-limits-text = The catalogs contain only what members have published there. Other solutions may exist under other names, at other bodies or on the market. A hit need not contain general words such as “digital” or “App”. This search does not replace a market survey.
record-missing =
    No catalog was available from { $count ->
        [one] one other member
       *[other] { $count } other members
    }.
record-no-exact-hit = The search had no exact hit in these catalogs.
record-no-filters = No filter was set.
record-no-hits = The search had no hits in these catalogs.
record-no-solution = No solution that matches all search words was found in these catalogs.
record-no-solution-listed = None of them is a solution that matches all search words.
record-no-words = Search words: none
record-occasion = [The project for which reuse of an existing solution was examined.]
record-others = Other entries ({ $count }):
record-related = Related entries, which match the search words only in part ({ $count }):
record-requests = Questions of other counties ({ $count }):
record-result = Result
record-scope = Scope of the search
record-signed = Date of the catalogs: between { $oldest } and { $newest }
record-signed-on = Date of the catalogs: { $newest }
record-solutions = Solutions ({ $count }):
record-source = Source
record-task = The closest task is "{ $task }". Across the whole network, counties use the following for it:
record-task-named = The closest task is "{ $task }".
record-title = Record of a search in kreisnetz on { $day }
record-words = Search words: “{ $value }”
