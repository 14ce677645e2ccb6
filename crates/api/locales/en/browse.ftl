# `list`, the page of a county in `show`, and hints for commands that other programs have.

list-summary =
    { $entries ->
        [one] { $entries } entry
       *[other] { $entries } entries
    } in { $catalogs ->
        [one] { $catalogs } catalog
       *[other] { $catalogs } catalogs
    }, not counting adoptions, county profiles and expired entries
list-topics = Topics
list-most-used = Most used
list-newest = Newest
list-offers = Offers ({ $count })
list-uses = Uses or plans to use ({ $count })
list-none = No entries.
list-no-members = No members.
list-shown = { $shown } of { $total } shown; more with --limit N or --offset N
list-shown-county = { $shown } of { $total } shown; kreisnetz list with --publisher or --adopted-by has the rest
list-neighbours = Members nearest to { $county }, from centre to centre
list-column-topic = Topic
list-column-name = Name
list-column-land = Land
list-column-distance = km
list-next-views = kreisnetz list all (or tasks, others, counties, newest, most-used)
list-next-topic = kreisnetz list { $name }
list-next-show = kreisnetz show { $name }
list-next-profile = kreisnetz show { $name }/county
list-next-all = kreisnetz show { $name } --all
show-also-county = "{ $name }" is also a publisher: kreisnetz show { $county }/
show-also-entry = "{ $name }" is also an entry: kreisnetz show { $ref }

error-usage-list = there is no list "{ $value }"
hint-usage-list =
    choose topics, counties, neighbours, tasks, others, newest, most-used, all, or name a topic, a kind or a county
    to search for it: kreisnetz search { $words }
error-missing_input-neighbours = this data folder belongs to no county, so "neighbours" needs one
hint-missing_input-neighbours = name the county, for example: kreisnetz list neighbours uelzen
error-usage-page_url = this URL is not the page of an entry: { $value }
hint-usage-page_url = the page of an entry ends in /entries/COUNTY/NAME; to read the catalogs of a public page: kreisnetz connect URL
error-usage-editor = the editor failed or is not installed
hint-usage-editor = set EDITOR, or open the file yourself: { $path }

hint-unknown_command-use = use: kreisnetz { $instead }
hint-unknown_command-start =
    to run the node in the foreground: kreisnetz run
    with the package: sudo systemctl start kreisnetz
    to open the catalog in a browser: kreisnetz web
hint-unknown_command-stop =
    with the package: sudo systemctl stop kreisnetz
    Ctrl-C stops a node that you started with kreisnetz run
hint-unknown_command-restart =
    with the package: sudo systemctl restart kreisnetz
    otherwise press Ctrl-C and repeat kreisnetz run
hint-unknown_command-join =
    to read the catalogs, without an account: kreisnetz connect INVITATION
    to join with your county and publish: kreisnetz init
hint-unknown_command-leave =
    there is no login; to stop the node: sudo systemctl stop kreisnetz
    to remove one of your entries: kreisnetz withdraw NAME
    to leave the network with your county: kreisnetz leave
hint-unknown_command-update =
    to refresh the catalogs: kreisnetz sync
    to move to an entry's new version: kreisnetz adopt REF --update
    to change your own entry: kreisnetz edit NAME
hint-unknown_command-upgrade =
    to list newer versions of what you use: kreisnetz adoptions --newer
    to move to one: kreisnetz adopt REF --update
    the program itself is upgraded by your package manager
hint-unknown_command-fetch =
    to get the catalogs for the first time: kreisnetz connect INVITATION
    to save the files of an entry: kreisnetz download REF
hint-unknown_command-install =
    to save the files of an entry: kreisnetz download REF
    to declare that your county uses it: kreisnetz adopt REF
hint-unknown_command-create =
    to write an entry: kreisnetz new KIND
    to change one: kreisnetz edit NAME
    to publish files or a table: kreisnetz publish FILE
hint-unknown_command-push =
    to sign and publish files or a table: kreisnetz publish FILE
    to write an entry: kreisnetz new KIND
hint-unknown_command-remove =
    to withdraw one of your entries: kreisnetz withdraw NAME
    to end an adoption: kreisnetz adopt REF --stage ended
hint-unknown_command-log =
    latest changes to the catalogs: kreisnetz list newest
    versions of an entry: kreisnetz show REF --versions
    the node's log, with the package: journalctl -u kreisnetz
hint-unknown_command-diff =
    two entries side by side: kreisnetz compare REF REF
    what a county offers and uses: kreisnetz show COUNTY
    what similar counties use: kreisnetz list others
    changes since your adoption: kreisnetz show REF --diff
    what your files would change: kreisnetz publish FILE --dry-run
hint-unknown_command-approve =
    to list who waits for admission: kreisnetz pending
    to vouch for one of them: kreisnetz vouch COUNTY
hint-unknown_command-restore =
    from a backup: kreisnetz backup restore FILE
    after a lost or stolen key: kreisnetz recover
hint-unknown_command-check =
    the node: kreisnetz doctor
    your files: kreisnetz publish FILE --dry-run
    a bundle: kreisnetz import FILE --dry-run
hint-unknown_command-follow =
    latest changes to the catalogs: kreisnetz list newest
    to get news about an entry, declare your interest: kreisnetz adopt REF
hint-unknown_command-contact = the entry names whom to ask: kreisnetz show REF
hint-unknown_command-rate = experience is published as an evaluation: kreisnetz new report

help-command-list =
    kreisnetz list [WHAT]: browse the catalogs; without WHAT, an overview

      topics               topics, with their number of entries
      counties             all members
      neighbours [COUNTY]  the members nearest to your county, or to COUNTY
      tasks                tasks, and how many counties list something
      others [COUNTY]      what similar counties list, and yours does not
      newest               entries that were added or changed last
      most-used            entries that most counties use
      all                  all entries
      TOPIC, KIND          its entries, such as mobility or services
      COUNTY               what it offers and uses

    The flags of search narrow a list:
      --kind --topic --land --licence --publisher --adopted-by --min-adopters
      --has --where --since --all --sort --limit --offset -o FILE

help-topic-all =
    All commands

    Find
      connect · sync            get the catalogs · refresh them
      list · search · show      browse · search · show an entry or a county
      compare · paper           compare entries · write a council paper
      download · web            save an entry's files · open the pages
    Reuse
      adopt                     declare that your county uses an entry
      adoptions                 list your adoptions
      inbox                     read news for your county
    Publish
      init · publish            join with your county · publish files or a table
      new · edit                write an entry · change one
      withdraw · undo           withdraw entries · revert the last publication
      recall                    warn against versions of an entry
    Members
      invite · pending · vouch  invite · list applicants · vouch for one
      trust                     show check digits and set local policy
      charter                   manage trustees and blocks
    Run a node
      run · status · doctor · peers · config · backup · recover · leave
      acknowledge · export · import · version · completions · man · help

    More: kreisnetz help COMMAND, an error code, or a topic: flags, environment,
    tasks, exit-codes, formats, accessibility, admission, reachability, recovery
man-topic-all = ALL COMMANDS
first-step = Share a first document, with the starter content: kreisnetz publish konzept.pdf --starter
