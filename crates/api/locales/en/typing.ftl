# Help with incomplete and mistyped input.

error-usage-choice = "{ $value }" is not a valid value for { $flag }; choose from: { TERM($allowed, $vocabulary) }
error-usage-task = { $flag }: there is no task “{ $value }”
hint-usage-task = The tasks: kreisnetz help tasks
hint-missing_input-choice = choose from: { TERM($allowed, $vocabulary) }
hint-unknown_command-actions = kreisnetz help { $parent }
hint-unknown_command-search =
    to search for it: kreisnetz search { $command }
    all commands: kreisnetz help
problem-toml_unquoted = put the value in quotes: "{ $actual }"
failure-suggestions =
    { $count ->
        [one] did you mean { $refs }?
       *[other] did you mean one of these? { $refs }
    }
error-not_found-bare = your catalog has no entry "{ $typed }"; entries of other counties are written county/name
hint-not_found-words = to search for it: kreisnetz search { $words }
hint-usage-words = to search for it: kreisnetz search { $words }
problem-ref_nearest = there is no entry "{ $actual }"; did you mean "{ $nearest }"?
greeting =
    Welcome to kreisnetz, where German counties share their digital solutions.

    Get the catalogs, with an invitation from any member:
      kreisnetz connect INVITATION

    See what there is:
      kreisnetz list

    Find a solution, in your own words:
      kreisnetz search volunteers

    See what the first hit costs and who uses it:
      kreisnetz show 1

    Offer a solution of your own:
      kreisnetz new asset

    More commands: kreisnetz help
    Auf Deutsch: kreisnetz --lang de
error-usage-compare_same = the same entry is named each time: { $ref }
hint-usage-compare_same = name different entries, after a search for example: kreisnetz compare 1 2
hint-usage-compare_drop = leave out { $odd }: kreisnetz compare { $refs }
hint-usage-compare_replace = replace { $odd } with an entry of the kind { TERM($kind, of: "kind") }
hint-usage-table_ending = use -o table.xlsx, or --json for programs; Excel and LibreOffice can save the table as PDF
error-usage-show_output = here -o saves the list of users as .xlsx, or a file that comes with the entry, named by --file
error-not_found-no_folder = there is no folder { $parent }
search-past-end = --offset skips all hits. Choose a smaller number or leave it out.
hint-usage-show_output =
    a sheet about a solution: kreisnetz paper { $ref } -o paper.docx
    the files that come with it: kreisnetz show { $ref } --files

error-not_found-unqualified = "{ $typed }" is published by { $publishers }; name the publisher too
failure-example = for example: { $line }
hint-node_not_running-peers =
    to see who takes part: kreisnetz list counties
    to see connections, start the node: kreisnetz run
    or as a service: sudo systemctl start kreisnetz
hint-not_found-compare_counties =
    to see what a county offers: kreisnetz show COUNTY
    to see who takes part: kreisnetz list counties
    to compare entries: kreisnetz compare uelzen/heidehelfer coesfeld/raumkauz
hint-usage-compare_number =
    for example: kreisnetz compare uelzen/heidehelfer coesfeld/raumkauz
    to see one entry or county: kreisnetz show NAME
hint-missing_input-init =
    for example: kreisnetz { $start } --county Uelzen --contact digital@kreis.example --sheet /media/usb/sheet.html
    in a terminal, init asks for these values
publisher-reader =
    This machine is a reader of the network "{ $network }" and has no identity.
    To take part with your county: kreisnetz init
