### The paper for the council. What people have to add stands in square brackets.

paper-all = All solutions
paper-alternatives = Alternatives
paper-alternatives-text = [Further alternatives, including doing nothing, and why they are not proposed.]
paper-amount = [amount]
paper-as-file = As a file for Word and LibreOffice: the same command with -o paper.docx
paper-budget = [An amount is proposed only if it is the median of at least three counties. It is neither a quote nor an upper limit.]
paper-budget-own = [The amount is what our county has entered as its yearly cost.]
paper-county-blank = [County]
paper-decision = Proposed decision
paper-decision-choice = The [county council] instructs the administration to use { $name } once the open points are settled. A one-off sum of { $once } and { $year } a year are budgeted under [budget item].
paper-decision-free = The [county council] instructs the administration to introduce { $name } once the open points are settled. There are no licence fees.
paper-decision-in-use = The [county council] instructs the administration to continue using { $name } once the open points are settled. { $year } a year are budgeted under [budget item].
paper-decision-text = The [county council] instructs the administration to introduce { $name } once the open points are settled. A one-off sum of { $once } and { $year } a year are budgeted under [budget item].
paper-experience = Experience of other counties
paper-facts = Facts
paper-finances = Financial effects
paper-in-use = We already use { $names }.
paper-law = Procurement
paper-law-text = Procurement law applies to every paid service. The choice of other counties replaces neither a market survey nor a tender.
paper-letterhead = { $county } · [Office] · Council paper [no.] · { $day }
paper-more-ended =
    { $count ->
        [one] One more county has
       *[other] { $count } more counties have
    } stopped using it.
paper-more-sources =
    { $count ->
        [one] one more entry
       *[other] { $count } more entries
    } on { $name }
paper-name = “{ $title }” ({ $publisher })
paper-no-experience = The network has no reports from other counties on { $names }.
paper-occasion = Occasion
paper-occasion-product = [What is needed, and why a decision is due now.] The administration has looked up in kreisnetz what counties use for this purpose.
paper-occasion-text = [What is needed, and why a decision is due now.] The administration has examined whether an existing solution can be adopted.
paper-once = One-off
paper-open = To be settled first
paper-origin-mirror = source: { $source }
paper-report = { $ref } of { $day }
paper-retrieved = Signed entries in kreisnetz, retrieved on { $day }: { $sources }.
paper-source = { $ref }, signed by { $name } on { $day }
paper-sources = Sources
paper-sourcing = Procurement and operation
paper-title = Adoption of a solution for [purpose]
paper-title-choice = Choice of a solution for [purpose]
paper-title-in-use = Continued use of { $name }
paper-title-one = Adoption of { $name }
paper-title-product = Procurement of { $name }
paper-title-task = Choice of a solution for the task "{ $task }"
paper-vendor-open = vendor not stated
paper-version = version { $version }
paper-written = Open it in Word or LibreOffice and fill in what stands in square brackets.
paper-year = A year
