### The market overview. What people have to add stands in square brackets.

paper-as-file = As a file for Word and LibreOffice: the same command with -o annex.docx
paper-conditions = Type and terms
paper-county-blank = [County]
paper-letterhead = { $county } · [Office] · Annex [no.] to paper [no.] · { $day }
paper-limits = It does not cover the whole market, recommends nothing, and replaces neither a market survey nor a tender.
paper-more-ended =
    { $count ->
        [one] One more county has
       *[other] { $count } more counties have
    } stopped considering or using it.
paper-more-solutions = It lists only some of the reported solutions.
paper-more-users =
    The table omits { $count ->
        [one] one more user
       *[other] { $count } more users
    }.
paper-occasion = Occasion
paper-once = { $amount } one-off
paper-per-inhabitant = { $amount } per inhabitant
paper-publisher = Publisher
paper-recalls = Recalls
paper-related = { $kind } for { $name }: { $text }
paper-report-only = report
paper-retrieved = The data was retrieved on { $day } from kreisnetz, the shared catalog of the counties. It is what its authors state, and has not been checked.
paper-selection = This overview lists what counties state about selected solutions for [task].
paper-source-period = statements { $period }
paper-sources = Sources
paper-task = This overview lists the solutions that counties share or use for the task “{ $task }”.
paper-title = Market overview
paper-used = What counties use
paper-version = version { $version }
paper-written = Open it in Word or LibreOffice and fill in what stands in square brackets.
paper-year = { $amount } a year
