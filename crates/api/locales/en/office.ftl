# Files for word processors and spreadsheets, and the page "Our entries" with its report.

office-page = Page
office-page-of = of
office-style-note = Small print
office-recalled = { $name } (recalled)
office-recalled-version = { $name } (version { $version } recalled)
office-recall = Recall
office-recall-affected = version recalled
office-recall-possible = possibly affected by the recall
office-sheet-hits = Hits
office-sheet-comparison = Comparison

ours-title = Our entries
ours-lead = What we offer and use, who has adopted our solutions, and what needs doing.
ours-export = Report for a funder:
ours-export-docx = for Word or LibreOffice
ours-export-xlsx = as a spreadsheet
ours-file = report
ours-show-all = Show all { $value }

ours-count-offers = Solutions and materials that we offer
ours-count-running = Other counties that operate any of them
ours-count-unconfirmed = Others whose confirmation is over a year old
ours-count-preparing = Others that are interested or preparing
ours-count-reused = Solutions of others that we operate
ours-count-products = Other products that we operate

ours-list-waiting = Waiting
ours-list-old = To be confirmed
ours-list-offers = What we offer
ours-list-adopters = Who has adopted it
ours-list-findings = What others report on it
ours-list-uses = What we use or consider
ours-reuse = Reuse
ours-list-others = Other entries
ours-empty-waiting = Nothing is waiting.
ours-empty-old = No confirmation is due.
ours-empty-offers = We have not published a solution yet.
ours-empty-adopters = No other county has reported an adoption so far.
ours-empty-findings = Nobody else has published a report so far.
ours-empty-uses = We have not published a use yet.
ours-empty-others = There are no other entries.

ours-proposal = Proposal
ours-proposal-text = Submitted on { $value } and waiting for approval.
ours-request = Open question
ours-task-text = Other counties will find the product more easily if we say what we use it for.
ours-task = No task
ours-same = Same product?
ours-request-text = Please close it once it is answered.
ours-old-unchanged = Neither changed nor confirmed since { $value }
ours-old-expired = Its deadline has passed
ours-old-use = Operation must be confirmed by { $value }
ours-old-use-overdue = Operation had to be confirmed by { $value }
ours-still-right = Still correct
ours-not-right = No longer correct
ours-confirmed-on = confirmed on { $day }
ours-confirm = Confirm
ours-change = Change
ours-action = Edit

ours-column-says = Experience and note
ours-column-finding = Report
ours-column-year = Costs per year
ours-column-author = Author
ours-column-running = Counties operating it, confirmed
ours-column-unconfirmed = Counties operating it, unconfirmed
ours-column-preparing = Counties interested or preparing
ours-column-ended = Counties that stopped
ours-column-statement = Item

ours-report-title = Report on digital solutions offered and adopted
ours-report-letterhead = { $county } · [Grant number] · as of { $day }
ours-report-summary = Summary
ours-report-author = Reported by
ours-report-catalogs = Catalogs evaluated
ours-report-members = Members of the network
ours-report-compared = Last synchronised with the network
ours-report-limits = Limitations
ours-report-basis = Catalogs of the members of kreisnetz on which this report is based: { $held } of { $all }.
ours-report-basis-day = They were last synchronised on { $day }.
ours-report-limits-text = All statements are signed by their authors and have not been checked. Withdrawn entries are missing, and so is any use that nobody reported. In the summary, each other county counts once, together with its municipalities, and as operating a solution only if it confirmed this within the last twelve months. Recalled, discontinued and expired entries do not count as offered.
