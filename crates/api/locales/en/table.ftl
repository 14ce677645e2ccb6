table-answer-below-no = No, leave out
table-answer-below-yes = Yes, read on
table-answer-conflict-keep = As published
table-answer-conflict-table = As in the list
table-answer-missing-ended = Ended
table-answer-missing-keep = Keep
table-answer-missing-withdraw = Withdraw
table-answer-private-keep = Keep public
table-answer-private-withdraw = Withdraw for good
table-answer-status-ended = Not in use
table-answer-status-interest = Planned
table-answer-status-introduction = Introduction
table-answer-status-operation = Operation
table-answer-use-new = Another product
table-as-written = Recognised from "{ $what }". If that is wrong: --map { $choice }
table-ask = Your answer:
table-ask-optional = Your answer [later]:
table-column = Column
table-common = This applies to { $count } rows.
table-cost-field = { $period ->
        [once] cost once
        [monthly] cost a month
       *[yearly] cost a year
    }, { $thousands ->
        [true] thousand euros
       *[false] euros
    } { $net ->
        [true] net (+19 %)
       *[false] gross
    }
table-count-changed = changed
table-count-confirmed = confirmed
table-count-left = left out
table-count-merged = combined
table-count-missing = { $value ->
        [one] use has
       *[other] uses have
    } no row
table-count-new = new
table-count-open = open { $value ->
        [one] question
       *[other] questions
    }
table-count-unchanged = unchanged
table-count-warned = with a warning
table-count-withdrawn = withdrawn
table-field = { $field ->
        [name] name
        [url] website
        [repository] repository
        [vendor] vendor
        [summary] summary
        [description] description
        [note] note
        [tasks] task
        [keywords] keywords
        [covers] price covers
        [stage] status
        [operating-model] operating model
        [provider] provider
        [procurement] procurement
        [contract-until] contract until
        [own] own development
        [public] publish
        [confidential] confidential
        [once] cost once
       *[yearly] cost a year
    }
table-for-all = For all { $count } open questions of this kind: { $answer }
table-go-on = Sign and publish? [y/N, or a decision such as C=vendor]
table-heading = Heading
table-how = To decide: --map C=vendor, --map D=yearly,thousands,net, --map 17=yes, --map 17=no, --map C17=TEXT. More: kreisnetz help publish
table-how-missing = For a use without a row, answer keep, ended, withdraw, or the number of its new row. One answer for all the rest: --map missing:all=keep
table-listed = If this is { $what }, leave the row out and run: kreisnetz adopt { $choice }
table-no-task = No task
table-no-value = none
table-now-row = Now row { $row }, { $name }
table-open = please decide
table-or-row = Or the number of its new row: { $rows }
table-overruled = { $field }: "{ $published }" stays (the list has: { $table }).
table-question-below = Does "{ $subject }" still belong to the list?
table-question-conflict = { $subject }, { $detail }: which value holds?
table-question-missing = { $subject } is not in the list
table-question-private = Is { $subject } confidential?
table-question-status = { $subject ->
        [empty] What does an empty status mean?
        [struck] What does a row mean that is struck through?
       *[other] Which status does "{ $subject }" mean?
    }
table-question-task = Which task does "{ $subject }" mean?
table-question-use = Which use does "{ $subject }" mean?
table-read-as = Read as
table-row = Row
table-rows = { $count ->
        [one] Row
       *[other] Rows
    } { $list }
table-same = Do you mean { $what }? Then: --map { $choice }
table-sample = Sample
table-task = Is the task "{ $what }"? Then: --map { $choice }
table-totals = { $count ->
        [0] No rows
        [one] 1 row:
       *[other] { $count } rows:
    } { $list }
table-type-letter = Please type the letter of your answer.
table-unread = not read
table-why-below = { $rows }: an empty row stands above. Without an answer, the list ends there.
table-why-conflict = { $rows }: the value was changed by hand, and the list now has another one.
table-why-missing = If the row was renamed, name the new row, so that no second use is made. If that row is confidential, the use is withdrawn.
table-why-private = { $rows } says "{ $detail }". A withdrawal cannot be undone.
table-why-status = { $rows }. Your answer also holds for later lists.
table-why-task = { $rows }: there is no task of that name.
table-why-use = { $rows }: the name alone is ambiguous.
table-withdrawal = The use is withdrawn, and that is final. Its address, which contains the name, stays visible. What somebody has saved cannot be taken back.
