cost-basis = gross, without own staff
cost-column-once = One-off
cost-column-per-inhabitant = Per inhabitant
cost-column-year = A year
cost-compared = Amounts are gross and exclude own staff. Estimates and amounts of €0 are left out of a range.
cost-counties =
    according to { $count ->
        [one] one county
       *[other] { $count } counties
    }
cost-days =
    { $count } { $count ->
        [one] person-day
       *[other] person-days
    }
cost-end = { $name } states { $amount }.
cost-estimated = estimated
cost-estimated-by = { $text } (estimated by { $name })
cost-figure-counties = { $count ->
        [one] 1 county
       *[other] { $count } counties
    }
cost-figure-estimate = estimated by { $name }
cost-figure-zero = No separate cost
cost-free = free of charge (free licence)
cost-most-similar = most similar county: { $name } with { $amount }
cost-pays = { $count ->
        [one] { $name } pays { $text }
       *[other] { $count } counties pay { $text }
    }
cost-period-once = { $amount } one-off
cost-period-year = { $amount } a year
cost-range = €{ $lowest }–{ $highest }
cost-says = { $text }, says { $name }
cost-share = { $amount } a year for each
cost-zero-implied = no separate charge
cost-zero-once = no separate one-off charge
cost-zero-year = no separate yearly charge
