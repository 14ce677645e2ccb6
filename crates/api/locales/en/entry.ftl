# What is said about an entry: use, costs, findings, next steps.

list-and = { $first } and { $last }
list-more = { $count } more
quotation = “{ $text }”
period-between = from { $from } to { $until }
period-from = from { $from }
period-until = until { $until }
origin-by = { $kind } by { $name }
origin-listed = { $kind }, listed by { $name }
origin-updated = as of { $day }
change-files = The files have changed.
change-added = { $label } added: { $value }
change-removed = { $label } removed: { $value }

heading-operators = Run for others
heading-procurement = Procurement
heading-papers = Papers
heading-notes = Notes
sourcing-count =
    { $name } ({ $count ->
        [one] 1 county
       *[other] { $count } counties
    })
sourcing-offer = offered by { $name }
sourcing-laender = only for { $names }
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
heading-topics = Field of action
heading-measures = Measures
measure-budget = budget { $amount }
heading-matches = Matches
heading-fields-of-use = Fields of use
heading-similar = Similar
heading-size = Compared to us
heading-adopter = Adoption in { $name }

money = €{ $amount }
sureness-settled = settled
sureness-offer = by offer
sureness-projected = projected
sureness-partly-estimated = partly estimated
sureness-estimated = estimated
cost-at-least = at least { $amount }
cost-incomplete = incomplete
cost-part-once = one-off costs
cost-part-year = running costs
cost-part-units = costs by unit
cost-missing =
    { $parts } { $sources ->
        [one] missing
       *[other] partly missing
    }
cost-plain = { $amount }
cost-year = { $amount } a year
cost-once = { $amount } one-off
cost-five-years = { $amount } in five years
cost-with-prices = { $year }, at { $prices }
cost-free = free of charge (free licence)
cost-by-publisher = publisher’s figure
cost-by-adopter = one county’s figure
cost-median = median of { $count }
cost-median-brief = median
cost-without-outliers =
    without { $count ->
        [one] 1 outlier
       *[other] { $count } outliers
    }
cost-outliers = Outliers, not in the range: { $list }
cost-disputed = The figures are far apart: { $list }
cost-unconfirmed = Stated only once, not included: { $list }
cost-and-prices = { $year }; also stated: { $prices }
cost-days =
    { $amount } { $count ->
        [one] person day
       *[other] person days
    }
cost-basis = gross, without own staff
cost-basis-for = gross, without own staff; only prices per inhabitant are scaled to { $count } inhabitants
cost-unknown = not stated in the network
cost-see-asset = not stated for the service; see the asset that it runs on
cost-compared = Costs are { $basis }. Each county counts once; for three or more figures, the median is shown.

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
course-from = { $stage } from { $day }
course-replaced = replaced by { $ref }
ask-closest = { $name } (adopter most like us): { $office }
ask-adopter = { $name } (adopter): { $office }
ask-publisher = { $name }: { $office }
ask-maker = its maker, through { $url }
ask-office = { $office }

finding-independent = external evaluation by { $name }
finding-dependent = evaluation by { $name }, not independent
finding-pilot = pilot in { $name }
finding-own-pilot = pilot in { $name }, not independent
finding-feedback = feedback from { $name }
finding-own-feedback = feedback from { $name }, not independent
finding-limits = Limits: { $text }
finding-responses = Based on { $count } answers ({ $audience }).
finding-period = Covers the time { $period }.
finding-score = { $name } { $score } out of 5
finding-more =
    { $count ->
        [one] One more report from { $name } is
       *[other] { $count } more reports from { $name } are
    } not listed here.
finding-none = no report of a pilot or evaluation in the network
finding-unproven = So far only its publisher says that it is in use.

match-none = nothing found so far
match-solution = Solution “{ $title }” ({ $name })
match-product = Product “{ $title }” (reported by { $name })
match-offer = Offer “{ $title }” ({ $name })
match-request = Request “{ $title }” ({ $name })
match-measure = Measure “{ $title }” ({ $name })
need-names = Needed by { $names }
heading-joined = Also needed by
heading-joins = Joint request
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
next-join = kreisnetz draft join { $ref }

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
compare-like_mine = Users similar to us
compare-five_years = In five years (publisher)
compare-once = One-off (publisher)
compare-year = Cost a year (publisher)
compare-outliers = Outliers
compare-unit_prices = Price by unit
compare-free = Free of charge
compare-five_years_range = In five years
compare-once_range = One-off
compare-year_range = Cost a year
compare-effort_days_range = Introduction
compare-contact = Contact

sheet-year = Cost a year (€)
sheet-year-min = Cost a year, from (€)
sheet-year-max = Cost a year, up to (€)
sheet-year-median = Cost a year, median (€)
sheet-once = One-off (€)
sheet-five-years = In five years (€)
sheet-five-years-min = In five years, from (€)
sheet-five-years-max = In five years, up to (€)
sheet-five-years-median = In five years, median (€)
sheet-costs = Costs in detail
sheet-sureness = The amount is
sheet-year-sureness = The yearly amount is
sheet-days = Person days
sheet-users = Counties using it
sheet-latest = Latest version
