cost-basis = gross, without own staff
cost-by-publisher = { $name } expects { $costs }
cost-compared = Amounts are gross and exclude own staff. A county and its municipalities count once; from three counties on, the median is given.
cost-covers = Covers
cost-days =
    { $count } { $count ->
        [one] person-day
       *[other] person-days
    }
cost-estimated = estimated
cost-estimated-by = { $text } (estimated by { $name })
cost-free = free of charge (free licence)
cost-median =
    { $amount } (median of { $count } counties{ $estimates ->
        [0] {""}
       *[other] , { $estimates } of them estimated
    })
cost-once = { $amount } one-off
cost-plain = { $amount }
cost-see-asset = not stated for the service; see the asset that it runs on
cost-unknown = not stated in the network
cost-year = { $amount } a year
