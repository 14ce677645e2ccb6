# What is said about an entry: use, costs, findings, next steps.

list-and = { $first } and { $last }
list-more = { $count } more
quotation = “{ $text }”
period-between = from { $from } to { $until }
period-from = from { $from }
period-until = until { $until }
origin-by = { $kind } by { $name }
according-to = { $text } (according to { $name })
finding-by-maker = { $kind } by { $name }, which offers it
origin-listed = { $kind }, listed by { $name }
origin-updated = as of { $day }
change-files = The files have changed.
change-added = { $label } added: { $value }
change-removed = { $label } removed: { $value }

heading-procurement = Procurement
heading-papers = Papers
heading-services = Services
heading-offers = Offers of help
heading-answers = Answers
heading-funded = Results
heading-purpose = Purpose
heading-address = Website
heading-directory = Directory
heading-last-activity = Last change
heading-quoted-users = Reported users
heading-task = Task
heading-task-solutions = Also used for it
heading-task-planned = Planned by
heading-same-vendor = Same vendor
sourcing-paid = paid
sourcing-free = free of charge
heading-notes = Notes
sourcing-provider = provider: { $name }
sourcing-until = contract until { $day }
sourcing-more = and { $count } more
column-contract-until = Contract until
column-product = Product
licence-proprietary = proprietary
paper-sourcing = Procurement and operation
heading-use = In use
heading-costs = Costs
heading-results = Findings
heading-contact = Contact
heading-fields-of-use = Fields of use
heading-similar = Similar
heading-size = Compared to us
heading-adopter = Use in { $name }

money = €{ $amount }
cost-plain = { $amount }
cost-year = { $amount } a year
cost-once = { $amount } one-off
cost-free = free of charge (free licence)
cost-by-publisher = { $name } expects { $costs }
cost-median =
    { $amount } (median of { $count } counties{ $estimates ->
        [0] {""}
       *[other] , { $estimates } of them estimated
    })
cost-estimated = estimated
cost-estimated-by = { $text } (estimated by { $name })
cost-covers = Covers
cost-days =
    { $count } { $count ->
        [one] person-day
       *[other] person-days
    }
cost-basis = gross, without own staff
cost-unknown = not stated in the network
cost-see-asset = not stated for the service; see the asset that it runs on
cost-compared = Amounts are gross and exclude own staff. A county and its municipalities count once; from three counties on, the median is given.

use-none = no use reported by other counties
use-nobody = none reported
use-running =
    { $count ->
        [one] 1 county uses it
       *[other] { $count } counties use it
    }
use-unconfirmed = { $count } of them unconfirmed for over a year
use-on-the-way =
    { $count ->
        [one] 1 county is
       *[other] { $count } counties are
    } on the way
use-ended =
    { $count ->
        [one] 1 county has
       *[other] { $count } counties have
    } stopped
course-on = { $stage } on { $day }
course-running = in { $stage } since { $day }
course-since = { $stage } since { $day }
ask-closest = { $name } (adopter most like us): { $office }
ask-adopter = { $name } (user): { $office }
ask-publisher = { $name }: { $office }
ask-maker = its maker, through { $url }
ask-office = { $office }

finding-limits = Limits: { $text }
finding-participants = { $count } people took part.
finding-period = Covers the time { $period }.
finding-more =
    { $count ->
        [one] One more report from { $name } is
       *[other] { $count } more reports from { $name } are
    } not listed here.

similar-uses = uses { $refs }
ratio-population-less = { $percent }% of the population
ratio-population-same = almost the same population
ratio-population-more = { $times } times the population
ratio-density-less = { $percent }% of the density
ratio-density-same = almost the same density
ratio-density-more = { $times } times the density

next-heading = Next:
next-all = kreisnetz show { $ref } --all
next-files = kreisnetz show { $ref } --files
next-diff = kreisnetz show { $ref } --diff
next-subject = kreisnetz show { $other }
next-compare = kreisnetz compare { $ref } { $other }
next-paper = kreisnetz paper { $ref } -o paper.docx
next-adopt = kreisnetz adopt { $ref }

compared-common = The same everywhere: { $facts }.
compared-counties =
    { $count ->
        [0] no county
        [one] 1 county
       *[other] { $count } counties
    }
compared-shortened = Shortened; --all shows every row.
compare-title = Solution
compare-publisher = County
compare-in_use = In use
compare-used_by = Used by
compare-like_mine = Users like us
compare-five_years = Over five years
compare-once = Once
compare-year = Costs a year
compare-outliers = Outliers
compare-unit_prices = Price by unit
compare-free = Free of charge
compare-five_years_range = In five years
compare-once_range = One-off
compare-year_range = Cost a year
compare-effort_days_range = Introduction
compare-contact = Contact
compare-tasks = Tasks
compare-publisher_costs = Publisher's estimate

sheet-year = Cost a year (€)
sheet-year-median = Cost a year, median (€)
sheet-once-median = Once, median (€)
sheet-once = One-off (€)
sheet-costs = Costs in detail
sheet-days = Person days
sheet-users = Counties using it
sheet-latest = Latest version
