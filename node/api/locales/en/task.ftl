task-advised-against = { $value } advises against it
task-closest = Closest in size
task-closest-text = { $name } has { $inhabitants } inhabitants and pays { $amount } a year for { $product }, which is { $share } per inhabitant.
task-everything = All entries for this task
task-inhabitants = { $count } inhabitants
task-made-by = from { $name }
task-more-users = { $count ->
        [one] One more administration uses it, for this or another task.
       *[other] { $count } more administrations use it, for this or another task.
    }
task-named-none = names no task
task-offers = Offers of help
task-plans = Who plans it
task-plot = Yearly price by size of county
task-plot-caveat = The contracts cover different things. Only a quote shows your own price.
task-plot-label = Scatter plot: { $value } yearly prices by inhabitants. All values are in the table.
task-plot-lead = Each dot is a price from the table.
task-plot-omitted =
    { $value ->
        [one] One price of a much larger county is only in the table.
       *[other] { $value } prices of much larger counties are only in the table.
    }
task-products = Products in use
task-products-lead = Counties that resemble ours come first.
task-reports = Reports
task-requests = Open questions
task-reusable = To reuse or join
task-selection = This page and its figures cover only a selection.
task-services = Services of single counties
task-step-ask-button = Ask a question
task-step-ask-text = All counties in the network see your question.
task-step-ask-title = Ask other counties
task-step-print-button = Open the print view
task-step-print-text = All solutions and prices, with date and sources.
task-step-print-title = Print for the file
task-step-use-button = Enter what we use
task-step-use-text = Choose the solution, or describe your own service. Price and experience are optional.
task-step-use-title = Do you use something already?
task-steps = What next
task-unused = No county has listed what it uses for this yet.
task-unused-products = Products that no member reports using
task-used = What counties use for it
