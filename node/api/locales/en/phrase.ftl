### The values of fields within a sentence; see `label.ftl`.

phrase-costs-estimate =
    { $raw ->
        [true] estimated
       *[false] not estimated
    }
phrase-costs-once = { $value } once
phrase-costs-yearly = { $value } a year
phrase-effort_days =
    { $value } { $raw ->
        [one] person day
       *[other] person days
    }
phrase-maintenance-by = by { $value }
phrase-nodes-addresses = reachable at { $value }
phrase-nodes-keeps_copies =
    { $raw ->
        [true] keeps copies for others
       *[other] keeps no copies for others
    }
phrase-own_share = { $value }%
phrase-participants =
    { $value } { $raw ->
        [one] person
       *[other] people
    }
phrase-product-vendor = by { $value }
