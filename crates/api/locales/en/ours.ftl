### The page "Our entries" and its report.

ours-action = Edit
ours-change = Change
ours-column-finding = Report
ours-column-says = Experience and note
ours-confirm = Confirm
ours-confirmed-on = confirmed on { $day }
ours-count-offers =
    { $count ->
        [one] Solution or material that we offer
       *[other] Solutions and materials that we offer
    }
ours-count-preparing =
    { $count ->
        [one] Other that is interested or preparing
       *[other] Others that are interested or preparing
    }
ours-count-products =
    { $count ->
        [one] Product in use
       *[other] Products in use
    }
ours-count-reused =
    { $count ->
        [one] Solution of others that we operate
       *[other] Solutions of others that we operate
    }
ours-count-running =
    { $count ->
        [one] Other county that operates any of them
       *[other] Other counties that operate any of them
    }
ours-count-unconfirmed =
    { $count ->
        [one] Other whose confirmation is over a year old
       *[other] Others whose confirmation is over a year old
    }
ours-empty-adopters = No other county has reported an adoption so far.
ours-empty-findings = Nobody else has published a report so far.
ours-empty-offers = We have not published a solution yet.
ours-empty-old = No confirmation is due.
ours-empty-others = There are no other entries.
ours-empty-waiting = Nothing is waiting.
ours-lead = What we share, who adopts our solutions, and what there is to do.
ours-list-adopters = Who has adopted it
ours-list-findings = What others report on it
ours-list-offers = What we offer
ours-list-old = To be confirmed
ours-list-others = Other entries
ours-list-waiting = Waiting
ours-not-right = No longer correct
ours-old-expired = Its deadline has passed
ours-old-unchanged = Neither changed nor confirmed since { $value }
ours-old-use = Operation must be confirmed by { $value }
ours-old-use-overdue = Operation had to be confirmed by { $value }
ours-print = Print as a report
ours-request = Open question
ours-request-text = Please close it once it is answered.
ours-show-all = Show all { $value }
ours-still-right = Still correct
ours-task = No task
ours-task-text = Other counties will find the product more easily if we say what we use it for.
ours-title = Our entries
ours-version = version { $version }
