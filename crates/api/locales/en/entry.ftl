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

heading-use = In use
heading-costs = Costs
heading-results = Findings
heading-contact = Contact
heading-topics = Field of action
heading-measures = Measures
heading-matches = Matches
heading-similar = Similar
heading-size = Compared to us
heading-adopter = Adoption in { $name }

money = €{ $amount }
sureness-settled = settled
sureness-offer = by offer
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
cost-days =
    { $amount } { $count ->
        [one] person day
       *[other] person days
    }
cost-basis = gross, without own staff
cost-basis-for = gross, without own staff, for { $count } inhabitants
cost-unknown = not stated by anybody yet
cost-see-asset = not stated for the service; see the asset that it runs on
cost-compared = Costs are { $basis }. Ranges cover the figures of the publisher and all adopters.

use-none = not adopted by any other county
use-nobody = no other county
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

finding-independent = independent evaluation by { $name }
finding-dependent = evaluation by { $name }, not independent
finding-pilot = pilot in { $name }
finding-feedback = feedback from { $name }
finding-limits = Limits: { $text }
finding-responses = Based on { $count } answers ({ $audience }).
finding-period = Covers the time { $period }.
finding-score = { $name } { $score } out of 5
finding-none = no report of a pilot or evaluation yet
finding-unproven = So far only its publisher says that it works.

match-no-offer = no support offer yet
match-no-request = no support request yet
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
next-adopters = kreisnetz adopters { $ref }
next-ended = kreisnetz adopters { $ref } --all
next-compare = kreisnetz compare { $ref } { $other }
next-paper = kreisnetz paper { $ref } -o paper.html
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
compare-like_mine = Users similar to us
compare-five_years = In five years (publisher)
compare-once = One-off (publisher)
compare-year = Cost a year (publisher)
compare-unit_prices = Price by unit
compare-five_years_range = In five years
compare-once_range = One-off
compare-year_range = Cost a year
compare-effort_days_range = Introduction
compare-contact = Contact

sheet-year = Cost a year (€)
sheet-year-min = Cost a year, from (€)
sheet-year-max = Cost a year, up to (€)
sheet-once = One-off (€)
sheet-five-years = In five years (€)
sheet-five-years-min = In five years, from (€)
sheet-five-years-max = In five years, up to (€)
sheet-costs = Costs in detail
sheet-sureness = The amount is
sheet-days = Person days
sheet-users = Counties using it
sheet-latest = Latest version
