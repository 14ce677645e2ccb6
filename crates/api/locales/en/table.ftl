table-column = Column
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
table-field = { $field ->
        [name] name
        [url] website
        [repository] repository
        [vendor] vendor
        [summary] summary
        [description] description
        [note] note
        [tasks] task or keywords
        [stage] status
        [operating-model] operating model
        [provider] provider
        [procurement] procurement
        [contract-until] contract until
        [own] own development
        [public] publish
        [confidential] confidential
        [once] once
       *[yearly] a year
    }
table-go-on = Sign and publish? [y/N, or a decision such as C=vendor]
table-heading = Heading
table-how = To decide: --map C=vendor, --map D=yearly,thousands,net, --map 17=no, --map C17=TEXT. More: kreisnetz help publish
table-listed = If this is { $known }, leave the row out and run: kreisnetz adopt { $ref }
table-open = please decide
table-read-as = Read as
table-row = Row
table-same = Do you mean { $known }? Then: --map { $row }={ $ref }
table-sample = Sample
table-totals = Rows: { $new } new, { $changed } changed, { $unchanged } unchanged, { $left } left out; { $warned } with a warning
table-unread = not read
