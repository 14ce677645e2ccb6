## Importing an inventory

table-unread = not read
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
table-totals = Rows: { $new } new, { $changed } changed, { $unchanged } unchanged, { $left } left out; { $warned } with a warning

problem-table_shifted = left out: the row has too many separators or quotation marks
problem-table_formula = the cell contains an error or a formula without a result; enter the value
problem-table_url = "{ $actual }" is not an address; write, for example, www.example.org/product
problem-table_amount = "{ $actual }" is not a plain amount in euros and is left out; write 4800 or ca. 5000
problem-table_shared_amount = the amount spans several cells and is left out
problem-table_date = "{ $actual }" is not a date; write, for example, 2027-12-31
problem-table_choice = "{ $actual }" is unknown; use one of: { TERM($allowed, $vocabulary) }
problem-table_duplicate = left out: row { $actual } has the same product
problem-table_ended = left out: the product is no longer in use
problem-table_private = left out: not cleared for publication, according to "{ $actual }"
problem-table_withdrawn = left out: this use was withdrawn earlier ({ $actual })

error-import_invalid-table_format = { $file } is not a readable table
hint-import_invalid-table_format = open the file in Excel or LibreOffice and save it as .xlsx, .ods or .csv, without a password
error-too_large-table = { $file } is too large; the limits are { $rows } products and { $megabytes } MB
hint-too_large-table = save only the list of products as a file of its own
error-usage-table_map = "{ $value }" does not fit the table
hint-usage-table_map =
    a column: C=FIELD or "HEADING=FIELD", with name, vendor, url, repository, summary, description, note, tasks, stage, provider, operating-model, procurement, contract-until, own, public, confidential, or - for none
    an amount: C=yearly, once or monthly, optionally followed by ,thousands and ,net
    a row: 17=yes or 17=no; a cell: C17=TEXT; the file: sheet=NAME, headings=3, encoding=cp850, suggest=tasks
problem-table_cost_heading = it is open whether these are gross euros, and whether they are paid once or every year; please decide
problem-table_hidden_column = the column is hidden, and is read only if you say so
problem-table_group = "{ $actual }" stands above this heading; please decide what the column is
problem-table_rivals = several columns could mean the same ({ $actual }); please decide. Amounts of the same kind are added up
problem-table_unit = "{ $actual }" may change the unit of these amounts; please decide
problem-table_title = the text "{ $actual }" above the headings is not published
problem-table_sheet = the sheet "{ $actual }" is not read
problem-table_encoding = the file's encoding is unclear, so rows with umlauts are left out; please choose windows-1252, cp850, macintosh or utf-8
problem-table_no_name = no row is read until you say which column has the product's name
problem-table_no_stage = no column is read as the status, so new products count as in operation
problem-table_stage = the status "{ $actual }" is unknown, so a new product counts as in operation; known are interest, introduction, operation and ended
problem-table_remark = the amount is left out, because the row says "{ $actual }"; enter it as gross euros
problem-table_suspect = "{ $actual }" looks like a person, a contact, an internal address or a version, and is left out
problem-table_secret_text = "{ $actual }" speaks of something confidential; check whether it may become public
problem-table_struck_cell = "{ $actual }" is struck through and is left out
problem-table_only_name = the row has only a name; leave it out if it is a subheading
problem-table_text = left out: "{ $actual }" looks like a subheading, a total or a remark
problem-table_declined = left out, as you decided
problem-table_hidden_row = left out: the row is hidden or filtered
problem-table_struck_row = left out: the row is struck through
problem-table_not_in_use = left out: "{ $actual }" suggests that the product is not in operation
problem-table_person = left out: "{ $actual }" looks like a person
problem-table_garbled = left out: the umlauts in "{ $actual }" may be garbled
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
table-row = Row
table-column = Column
table-heading = Heading
table-read-as = Read as
table-sample = Sample
table-open = please decide
table-same = Do you mean { $known }? Then: --map { $row }={ $ref }
table-listed = If this is { $known }, leave the row out and run: kreisnetz adopt { $ref }
table-how = To decide: --map C=vendor, --map D=yearly,thousands,net, --map 17=no, --map C17=TEXT. More: kreisnetz help publish
table-go-on = Sign and publish? [y/N, or a decision such as C=vendor]
edit-table-columns = What the columns contain
edit-table-questions = Some things are still open. Until you decide, they are left out.
edit-table-sample = For example: { $value }
edit-table-headings = Row with the headings
edit-table-sheet = Sheet
edit-table-encoding = Encoding
edit-table-apply = Apply
edit-table-rows = What becomes public
edit-table-product = Product
edit-table-stage = Status
edit-table-costs = Costs
edit-table-more = Other details
edit-table-before = Before: { $value }
edit-table-left-out = left out
edit-table-unchanged = unchanged
edit-table-new = new
edit-table-changed = changed
edit-table-take = Include
edit-table-leave = Leave out
edit-table-correct = Correct
problem-table_colours = colours are not read, as in row { $actual }; if they stand for a status or for confidential rows, correct or leave out those rows
problem-table_other_headings = left out: row { $actual } has other headings; import these rows on their own, with that row as the headings
problem-table_continued = "{ $actual }" is left out, because the next row adds an amount without a name; enter the total
problem-table_no_task = some products name no task of the list, so they appear on no task's page. To see suggestions in this preview: --map suggest=tasks
