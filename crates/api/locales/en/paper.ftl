# The paper for the council. What people have to add stands in square brackets.

paper-letterhead = { $county } · [Office] · Council paper [no.] · { $day }
paper-title = Adoption of a solution for [purpose]
paper-title-one = Adoption of { $name }
paper-title-product = Procurement of { $name }
paper-title-in-use = Continued use of { $name }
paper-title-choice = Choice of a solution for [purpose]
paper-name = “{ $title }” ({ $publisher })
paper-occasion = Occasion
paper-occasion-text = [What is needed, and why a decision is due now.] The administration has examined whether an existing solution can be adopted.
paper-occasion-product = [What is needed, and why a decision is due now.] The administration has looked up in kreisnetz what counties use for this purpose.
paper-once = One-off
paper-vendor-open = vendor not stated
paper-year = A year
paper-experience = Experience of other counties
paper-no-experience = The network has no reports from other counties on { $names }.
paper-more-ended =
    { $count ->
        [one] One more county has
       *[other] { $count } more counties have
    } stopped using it.
paper-open = To be settled first
paper-all = All solutions
paper-decision = Proposed decision
paper-decision-text = The [county council] instructs the administration to introduce { $name } once the open points are settled. A one-off sum of { $once } and { $year } a year are budgeted under [budget item].
paper-decision-free = The [county council] instructs the administration to introduce { $name } once the open points are settled. There are no licence fees.
paper-decision-in-use = The [county council] instructs the administration to continue using { $name } once the open points are settled. { $year } a year are budgeted under [budget item].
paper-decision-choice = The [county council] instructs the administration to use { $name } once the open points are settled. A one-off sum of { $once } and { $year } a year are budgeted under [budget item].
paper-in-use = We already use { $names }.
paper-budget = [An amount is proposed only if it is the median of at least three counties. It is neither a quote nor an upper limit.]
paper-budget-own = [The amount is what our county has entered as its yearly cost.]
paper-amount = [amount]
paper-sources = Sources
paper-retrieved = Signed entries in kreisnetz, retrieved on { $day }: { $sources }.
paper-version = version { $version }
paper-source = { $ref }, signed by { $name } on { $day }
paper-more-sources =
    { $count ->
        [one] one more entry
       *[other] { $count } more entries
    } on { $name }
paper-report = { $ref } of { $day }

open-none = The entries in the network leave no point open; their content has not been checked.
open-recalled = Before deciding, find out whether the recall affects the intended version.
open-discontinued = Its publisher is not continuing it at present.
open-mirrored = The entry is mirrored from a public directory; its maker did not sign it.
open-silent = Its publisher has been silent in the network since { $day }; clarify who maintains it.
open-unchanged = The entry has not changed since { $day }; have its publisher confirm it.
open-expired = Its deadline has passed.
open-unfinished = It is not finished yet.
open-unused = No other county reports that it operates the solution.
open-costs-unknown = Costs are not stated; ask the publisher.
open-costs-incomplete = Fewer than three counties state the one-off or the yearly costs; a quote is needed.
open-costs-estimated = The costs contain estimates; obtain an offer.
open-unmaintained = Nobody has promised maintenance.
open-maintenance-ends = Maintenance after { $day } has to be agreed.
open-accessibility-unknown = Nothing is stated on accessibility, which is mandatory.
open-accessibility-lacking = Full accessibility is mandatory and not reached yet.
open-special-data = Special categories of data are processed (Art. 9 GDPR); consider an impact assessment.
open-personal-data = Personal data is processed; consider a data protection impact assessment.
open-privacy-unknown = Whether personal data is processed is not stated.

paper-written = Open it in Word or LibreOffice and fill in what stands in square brackets.
paper-as-file = As a file for Word and LibreOffice: the same command with -o paper.docx
error-usage-paper_number = a paper holds 1 to 4 solutions, not { $number }
error-usage-paper_kind = { $ref } ({ TERM($kind, of: "kind") }) is not a solution that can be adopted
hint-usage-paper_kind = find solutions with: kreisnetz search --kind asset,service
error-usage-paper_ending = a paper is written as .docx or .md, not as { $value }
hint-usage-paper_ending = use -o paper.docx; Word and LibreOffice save it as PDF

record-letterhead = { $county } · [Department] · File [no.] · { $day }
record-title = Record of a search in kreisnetz on { $day }
record-occasion = [The project for which reuse of an existing solution was examined.]
record-scope = Scope of the search
record-words = Search words: “{ $value }”
record-no-words = Search words: none
record-also = Also considered: { $value }
record-filters = Limited to { $value }
record-no-filters = No filter was set.
record-filter =
    { $name ->
        [land] Land
        [operating_model] operating model
        [min_adopters] minimum number of users
       *[other] { $name }
    }: { $values }
record-catalogs =
    { $count ->
        [one] One catalog of a member of the network was
       *[other] { $count } catalogs of members of the network were
    } searched.
record-signed = Date of the catalogs: between { $oldest } and { $newest }
record-signed-on = Date of the catalogs: { $newest }
record-missing =
    No catalog was available from { $count ->
        [one] one other member
       *[other] { $count } other members
    }.
record-result = Result
record-no-hits = The search had no hits in these catalogs.
record-hits =
    The search had { $total ->
        [one] one hit
       *[other] { $total } hits
    }.
record-no-solution = No solution that matches all search words was found in these catalogs.
record-no-solution-listed = None of them is a solution that matches all search words.
record-solutions = Solutions ({ $count }):
record-requests = Questions of other counties ({ $count }):
record-others = Other entries ({ $count }):
record-first = The first { $shown } are listed.
record-expired = Expired entries are not counted ({ $count }).
record-source = Source
record-changed = Updated
record-limits = Limits
record-limits-text = The catalogs contain only what members have published there. Other solutions may exist under other names, at other bodies or on the market. A hit need not contain general words such as “digital” or “App”. This search does not replace a market survey.
record-assessment = Assessment
record-assessment-text = [What follows for the project.] [Date, signature]
record-no-further-hits = The search had no further hits in these catalogs.
