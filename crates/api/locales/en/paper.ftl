# The paper for the council. What people have to add stands in square brackets.

paper-letterhead = { $county } · [Office] · Council paper [no.] · { $day }
paper-title = Adoption of a solution for [purpose]
paper-title-one = Adoption of { $name }
paper-name = “{ $title }” ({ $publisher })
paper-occasion = Occasion
paper-occasion-text = [What is needed, and why a decision is due now.] The administration has examined whether an existing solution can be adopted.
paper-solutions =
    { $count ->
        [one] Solution
       *[other] Solutions
    } examined and costs
paper-by-unit = depends on use
paper-once = One-off
paper-year = A year
paper-five-years = In five years
paper-costs-note = Costs are { $basis }; fixed prices are taken as stated. Five years: one-off and five times the yearly costs, rounded. Ranges cover the figures of the publisher and all counties, former users included.
paper-experience = Experience of other counties
paper-no-experience = No other county has reported on { $names }.
paper-more-ended =
    { $count ->
        [one] One more county has
       *[other] { $count } more counties have
    } stopped using it.
paper-open = To be settled first
paper-all = All solutions
paper-decision = Proposed decision
paper-decision-text = The [county council] instructs the administration to introduce { $name } once the open points are settled. A one-off sum of up to { $once } and up to { $year } a year are provided under [budget item].
paper-budget = This is based on the highest sum reported for five years: { $sum } ({ $name }).
paper-reserve = Some of the reported amounts exceed this budget (see the table); consider a reserve.
paper-amount = [amount]
paper-sources = Sources
paper-retrieved = Signed entries in kreisnetz, retrieved on { $day }: { $sources }.
paper-version = version { $version }
paper-source = { $ref }, signed by { $name } on { $day }, digest { $digest }
paper-report = { $ref } of { $day }, digest { $digest }

open-none = The entries leave no point open.
open-recalled = Recalled by its publisher; ask there for the reason.
open-discontinued = Its publisher is not continuing it at present.
open-mirrored = The entry is mirrored from a public directory; its maker did not sign it.
open-silent = Its publisher has been silent in the network since { $day }; clarify who maintains it.
open-unchanged = The entry has not changed since { $day }; have its publisher confirm it.
open-expired = Its deadline has passed.
open-unfinished = It is not finished yet.
open-unused = No other adopter runs it at present.
open-costs-unknown = Costs are not stated; ask the publisher.
open-costs-incomplete = Not all costs are stated.
open-costs-estimated = The costs contain estimates; obtain an offer.
open-unmaintained = Nobody has promised maintenance.
open-maintenance-ends = Maintenance after { $day } has to be agreed.
open-accessibility-unknown = Nothing is stated on accessibility, which is mandatory.
open-accessibility-lacking = Full accessibility is mandatory and not reached yet.
open-special-data = Special categories of data are processed (Art. 9 GDPR); consider an impact assessment.
open-personal-data = Personal data is processed; consider a data protection impact assessment.
open-privacy-unknown = Whether personal data is processed is not stated.

paper-written = Open it in Word or LibreOffice and fill in what stands in square brackets.
paper-as-file = As a file for Word and LibreOffice: the same command with -o paper.html
error-usage-paper_number = a paper holds 1 to 4 solutions, not { $number }
error-usage-paper_kind = { $ref } ({ TERM($kind, of: "kind") }) is not a solution that can be adopted
hint-usage-paper_kind = find solutions with: kreisnetz search --kind asset,service
error-usage-paper_ending = a paper is written as .html, .doc or .md, not as { $value }
hint-usage-paper_ending = use -o paper.doc; Word and LibreOffice save it as .docx or PDF
