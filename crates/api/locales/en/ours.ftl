### The page "Our entries" and its report.

ours-action = Edit
ours-change = Change
ours-column-author = Author
ours-column-ended = Counties that stopped
ours-column-finding = Report
ours-column-preparing = Counties interested or preparing
ours-column-running = Counties operating it, confirmed
ours-column-says = Experience and note
ours-column-statement = Item
ours-column-unconfirmed = Counties operating it, unconfirmed
ours-confirm = Confirm
ours-confirmed-on = confirmed on { $day }
ours-count-offers =
    { $count ->
        [one] Solution or material that we offer
       *[other] Solutions and materials that we offer
    }
ours-count-preparing =
    { $count ->
        [one] Other that is interested or preparing
       *[other] Others that are interested or preparing
    }
ours-count-products =
    { $count ->
        [one] Product in use
       *[other] Products in use
    }
ours-count-reused =
    { $count ->
        [one] Solution of others that we operate
       *[other] Solutions of others that we operate
    }
ours-count-running =
    { $count ->
        [one] Other county that operates any of them
       *[other] Other counties that operate any of them
    }
ours-count-unconfirmed =
    { $count ->
        [one] Other whose confirmation is over a year old
       *[other] Others whose confirmation is over a year old
    }
ours-download = Download the list of software
ours-empty-adopters = No other county has reported an adoption so far.
ours-empty-findings = Nobody else has published a report so far.
ours-empty-offers = We have not published a solution yet.
ours-empty-old = No confirmation is due.
ours-empty-others = There are no other entries.
ours-empty-waiting = Nothing is waiting.
ours-export = Report for a funder:
ours-export-docx = for Word or LibreOffice
ours-export-xlsx = as a spreadsheet
ours-file = report
ours-lead = What we share, who adopts our solutions, and what there is to do.
ours-list-adopters = Who has adopted it
ours-list-findings = What others report on it
ours-list-offers = What we offer
ours-list-old = To be confirmed
ours-list-others = Other entries
ours-list-uses = What we use or consider
ours-list-waiting = Waiting
ours-not-right = No longer correct
ours-old-expired = Its deadline has passed
ours-old-unchanged = Neither changed nor confirmed since { $value }
ours-old-use = Operation must be confirmed by { $value }
ours-old-use-overdue = Operation had to be confirmed by { $value }
ours-proposal = Proposal
ours-proposal-text = Submitted on { $value } and waiting for approval.
ours-report-author = Reported by
ours-report-basis = Catalogs of the members of kreisnetz on which this report is based: { $held } of { $all }.
ours-report-basis-day = They were last synchronised on { $day }.
ours-report-catalogs = Catalogs evaluated
ours-report-compared = Last synchronised with the network
ours-report-letterhead = { $county } · [Grant number] · as of { $day }
ours-report-limits = Limitations
ours-report-limits-text = All statements are signed by their authors and have not been checked. Withdrawn entries are missing, and so is any use that nobody reported. In the summary, each other county counts once, together with its municipalities, and as operating a solution only if it confirmed this within the last twelve months. Recalled, discontinued and expired entries do not count as offered.
ours-report-members = Members of the network
ours-report-summary = Summary
ours-report-title = Report on digital solutions offered and adopted
ours-request = Open question
ours-request-text = Please close it once it is answered.
ours-reuse = Reuse
ours-same = Same product?
ours-show-all = Show all { $value }
ours-still-right = Still correct
ours-task = No task
ours-task-text = Other counties will find the product more easily if we say what we use it for.
ours-title = Our entries
