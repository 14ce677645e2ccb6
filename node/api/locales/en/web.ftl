### The pages. In a page of text, each line is a paragraph, and "# " starts a heading.

web-action-all-clear = Give the all-clear
web-action-all-users = See all counties that use it
web-action-answer = Answer
web-action-change = Change
web-action-close = Close the question
web-action-compare = Compare
web-action-download = Download
web-action-files = Files
web-action-follow = Move our use to the successor
web-action-recall = Warn of a defect (recall)
web-action-release = Release a version
web-action-take-part = Report interest in joining
web-action-update = Update or end our use
web-action-use = Report interest or use
web-action-withdraw = Withdraw from the catalog

web-actions = Actions for this entry
web-adopters = Who uses it
web-adopters-caption = The counties state this themselves.
web-all-values = All { $value }
web-alone = No other county takes part yet. Ask IT for an invitation that you can send to a neighbouring county.
web-archive-only = only in the ZIP archive
web-ask = Whom to ask
web-by = Published by
web-by-topic = By field of work
web-card-from = From { $value }
web-card-mirror = From a public list, unverified
web-card-released = Released
web-card-use = In use
web-changes = What has changed
web-check-digits = Check digits
web-check-digits-use = to compare by telephone, at the number on the official website
web-command-adopt = <cmd>{ $kreisnetz } adopt { QUOTE($value) }</cmd>
web-command-update = <cmd>{ $kreisnetz } adopt { QUOTE($value) } --update</cmd>

web-compare = Comparison
web-compare-add = Add an entry
web-compare-caption = Properties in rows, entries in columns
web-compare-common = The same for all:
web-compare-group-costs = Reported costs
web-compare-group-operation = Operation and law
web-compare-group-proof = Use and reports
web-compare-group-purpose = At a glance
web-compare-most = the most
web-compare-picked = Compare the selection
web-compare-property = Property
web-compare-source = { $ref }, signed by { $name } on { $day }
web-compare-sources = Where the data come from

web-contribute = Contribute
web-costs = What it costs
web-counties = Counties

web-county = County
web-county-also-ours = we use it too
web-county-compared = In comparison
web-county-edit = Change entries
web-county-edit-lead = To release a version, withdraw an entry or change our use of a solution, open its page.
web-county-from-others = Software in use
web-county-key = Official key
web-county-no-field = No task named
web-county-offers = More entries from { $value }
web-county-planned = What { $value } plans to use
web-county-shares = What { $value } shares
web-county-similar = Similar counties
web-county-similar-caption = By population, density and Land; the most similar first.
web-county-uses = What { $value } uses
web-county-uses-lead = By field of work, as reported. The list may be incomplete.
web-county-vouchers = vouched for by { $value }

web-density = per km²
web-details = Details

web-download-all = Show all files
web-download-archive = Download all files as a zip archive
web-download-asked = Asked: { $value }
web-download-back = Back to the entry
web-download-text-empty = The entry may name a website or somebody to ask.
web-download-text-list = Files that are not here yet are fetched from other counties, which can take a moment. They arrive as they were published; they are not scanned for viruses.
web-download-text-recalled = They cannot be downloaded here. The entry gives the reason. If you need them all the same, please ask IT.
web-download-text-refused = The entry or its files failed verification. Please contact the publisher.
web-download-text-slow = Please reload this page. The transfer resumes where it stopped.
web-download-text-space = They need more space than this page may use at the moment. Please ask IT to fetch them.
web-download-text-unreachable = No county that holds them answers at the moment. Please try again later.
web-download-title-empty = { $value } has no files
web-download-title-list = Files of { $value }
web-download-title-recalled = There is a warning against the files of { $value }
web-download-title-refused = The files of { $value } are not available
web-download-title-slow = The files of { $value } take longer
web-download-title-space = There is not enough space for the files of { $value }
web-download-title-unreachable = The files of { $value } are out of reach


web-error-erase = Other counties may still have copies. If the entry holds personal data or must go for legal reasons, withdraw it again with that reason.
web-error-erase-link = Have the entry erased
web-error-meant = You may be looking for
web-error-text-address = The address contains an unknown value. Please search again.
web-error-text-blocked = The search may find a replacement.
web-error-text-compare = Please select two to six entries of the same kind. Your selection is kept when you search again.
web-error-text-failed = Please try again in a minute. If it stays that way, ask IT.
web-error-text-missing = The address may be incomplete or out of date. Try a search.
web-error-text-query = Please keep to the most important words.
web-error-text-withdrawn = A search may find a replacement.
web-error-title-address = There is no such selection
web-error-title-blocked = This entry was blocked
web-error-title-compare = What would you like to compare?
web-error-title-failed = The page cannot be shown at the moment
web-error-title-missing = There is no such page
web-error-title-query = The query is too long
web-error-title-withdrawn = This entry was withdrawn

web-everything = Everything
web-example-data = Example data: no county has published this. Solutions with prices or reports are invented.
web-exported = This copy was made on { $value }. Later changes and recalls are not included.

web-facet-audience = Audience
web-facet-availability = For other counties
web-facet-kind = Kind of entry
web-facet-land = Land
web-facet-model = Operation
web-facet-proven = Use
web-facet-publisher = County
web-facet-region = Smarte.Land.Regionen
web-facet-task = Task
web-facet-topic = Field of work

web-facet-type = Type
web-figure-amount = at most for each project
web-figure-answer-by = last day for answers
web-figure-answers = { $value ->
        [0] No answer yet
        [one] 1 answer
       *[other] { $value } answers
    }
web-figure-counties =
    { $value ->
        [0] No county
        [one] 1 county
       *[other] { $value } counties
    }
web-figure-deadline = deadline for applications
web-figure-deadline-past = deadline, passed
web-figure-entries = { $value ->
        [one] 1 entry
       *[other] { $value } entries
    }
web-figure-funded = from this programme
web-figure-judged = from practice
web-figure-once = once · { $value }
web-figure-planned = planned or being introduced
web-figure-prices = { $value } prices
web-figure-products = { $value ->
        [one] 1 product
       *[other] { $value } products
    }
web-figure-reported = reported as in use
web-figure-reports =
    { $value ->
        [one] 1 report
       *[other] { $value } reports
    }
web-figure-reusable = to reuse
web-figure-reuse =
    { $value ->
        [one] reuses it
       *[other] reuse it
    }
web-figure-so-far = so far
web-figure-take-part =
    { $value ->
        [one] takes part
       *[other] take part
    }
web-figure-use =
    { $value ->
        [0] has
        [one] has
       *[other] have
    } it in operation

web-figure-used = in use
web-figure-yearly = a year · { $value }
web-figure-yearly-product = a year per product · { $value }
web-findings = What counties have found
web-first-step = Nothing has been published yet. A concept, a guide or a template that saves other counties work is enough to begin.
web-first-step-link = Share a document
web-foot =
    As of { $when }: { $catalogs ->
        [one] 1 catalog
       *[other] { $catalogs } catalogs
    }, stored on our own premises. No account, no cookies.

web-health-address_stale = Other counties cannot reach us at our address.
web-health-address_untested = Our address has not been tested yet.
web-health-backup_old = There is no recent backup.
web-health-behind = Some catalogs are out of date.
web-health-charter_rival = There are two rival versions of the charter.
web-health-clock_off = The machine's clock is wrong.
web-health-copies_full = The space for the files of other counties is full.
web-health-copies_refused = There is no room for files that other counties rely on this one to keep.
web-health-disk_full = The disk is full.
web-health-disk_low = Disk space is running low.
web-health-disputed = Two members claim the same official key.
web-health-entry_blocked = An entry of our county was blocked.
web-health-erasure_overdue = An erasure is overdue.
web-health-files_damaged = Some stored files are damaged.
web-health-files_lost = Files of the node are missing.
web-health-files_to_delete = Files that we adopted should be deleted.
web-health-foreign_head = Our catalog was signed on another machine.
web-health-index_rebuilding = The search index is being rebuilt.
web-health-key_missing = The signing key is missing.
web-health-lag = The sync with other counties is overdue.
web-health-local_releases_damaged = Warnings about downloaded solutions may be missing.
web-health-mail = Mail cannot be delivered.
web-health-memory_short = The node is short of memory.
web-health-moved = Our county publishes from another machine.
web-health-no_copy = Some files of other counties cannot be had.
web-health-no_keeper = No other member has confirmed a copy of some of our files.
web-health-no_mail = Recalls are not sent by e-mail, because no mail server is set up.
web-health-no_peers = Too few other counties are connected.
web-health-not_admitted = Our county is not a member of the network.
web-health-part_failed = A part of the program has failed.
web-health-pictures = Pictures cannot be stored or deleted.
web-health-proposal_damaged = A proposal cannot be read.
web-health-provider_behind = News about a solution that we use has not arrived.
web-health-recalled = A solution that we have saved or use was recalled, erased or blocked.
web-health-settings_changed = Changed settings are not in effect yet.
web-health-silent = Our catalog has not been signed for a long time.
web-health-site_outdated = Our exported website still shows entries that were withdrawn, erased or recalled.
web-health-slots_full = More members want to connect than this server can take.
web-health-stopped = The node is not running.
web-health-store_full = The node takes no new publishers, because it is full.
web-health-support_ending = An adopted solution may lose its maintenance.
web-health-upgrade_needed = A newer version of the program is required.

web-hits =
    { $value ->
        [one] 1 hit
       *[other] { $value } hits
    }
web-hits-word = found

web-index = A to Z
web-index-lead = All solutions, products and tasks. To search this list, press Ctrl+F.
web-index-title = Everything from A to Z

web-info-text-about =
    Many counties face the same tasks. Here you see what others have already solved, who uses it, what it costs there and whom you can ask.
    # What you find here
    An asset is something that our county can take over: software, a guide, a model contract. A service is something that a county runs locally. Pilots and evaluations report how it went.
    # Where the data come from
    Each county keeps its own catalog and signs it electronically. The counties exchange their catalogs; there is no central operator. A county that uses a solution, or has stopped using it, says so itself.
    A signature proves who made a statement. Whether it is true is best learned from a county that uses the solution.
    # How costs are worked out
    Each county states what it pays once and each year, gross and without staff costs. We show the range, and each amount with the name of its county.
    # What is stored about you
    kreisnetz does not store what you search for or read, and sets no cookies. Your search does not leave our premises.
    # Questions and suggestions
    Ask the office that looks after kreisnetz here.
web-info-text-accessibility =
    These pages are meant to be usable by all staff. The standard is EN 301 549 (WCAG 2.1, level AA).
    # Compliance
    The pages can be operated by keyboard and enlarged to 400 per cent. What maps and bars show is also given in tables.
    This statement of December 2026 rests on a self-assessment with automatic checks. A BITV test and a test with screen readers have not been done yet.
    # Content that is not accessible
    Texts and files of other counties are shown unchanged and may contain barriers. There are no explanations in sign language.
    # Reporting barriers
    Please tell us what you cannot use. If the answer does not satisfy you, you can turn to the representative of disabled staff or to the arbitration body of the Land.
web-info-text-contribute =
    To share a document, report a use or ask a question here yourself, you need access to editing.
    # If you look after the entries
    Ask your IT department for access. It gives you a link, or sets up a login for you (manual, “Editing in the browser”).
    # If you only have a suggestion
    Write to the office that looks after kreisnetz here: what it is, what it costs and who answers questions.
web-info-text-easy =
    This site is called kreisnetz.
    Many counties have good ideas.
    For example: a bus for small villages.
    The counties show their ideas here.
    Our county can use the ideas too.
    # How to search
    Click on Search at the top.
    Write a word in the field.
    Press the button next to it.
    Then you see a list.
    Click on a heading.
    There you read: Who uses the idea? And what does it cost?
    # What is at the top of the page
    New for us: here are messages.
    Counties: here is a map.
    Contribute: here you can suggest an idea.
    # Do you need help?
    Is there something you cannot read or use?
    Then write us an email.
web-info-title-about = How kreisnetz works
web-info-title-accessibility = Accessibility
web-info-title-contribute = Pass something on
web-info-title-easy = Easy language

web-inhabitants = Inhabitants
web-is-picked = Selected

web-join = Take part
web-join-ask = Write to us for the package and the manual.
web-join-bundle = All signed catalogs in one file
web-join-connect = This command copies all catalogs and verifies their signatures. Afterwards the program can also fetch the files of all members.
web-join-contact = Whom to write to
web-join-it = For your IT
web-join-program = The program runs on Linux; everybody else needs only a browser.
web-join-site = <cmd>{ $kreisnetz } connect ADDRESS-OF-THIS-PAGE</cmd>
web-join-text =
    Counties buy and build the same software, mostly without knowing of each other. kreisnetz is their shared catalog. It has no central operator: each county is responsible for its own entries.
    # What your county gains
    Before a purchase, you see what comparable counties use, what they pay and whom you can ask.
    You can reuse the software, concepts and model contracts of others. Your own results remain available when a funding period ends.
    # What it costs
    The program is free software. There are no licence or membership fees.
    Your IT needs a small Linux machine. One office keeps your entries up to date.
    # What you decide
    You decide what your county publishes. Whatever it publishes is public, including prices. Personal data does not belong in it.
    Members that already take part confirm that your request comes from your county. You can leave at any time.
web-join-title = Your county can take part

web-json = All data as JSON
web-key-data = Key data
web-kind = Kind of entry
web-kind-asset = Solution to reuse
web-kinds-other = Other
web-language = English

web-licence-copyleft = free to use, naming its authors; changes are passed on under the same licence
web-licence-not-open = ask the publisher for the terms
web-licence-open-data = free to use, with attribution
web-licence-permissive = free to use and to change; keep the notice of the licence
web-licence-public-domain = free, without conditions

web-licence-unknown = a free licence; its text has the conditions
web-licences = Sources and licences of font, map and thesaurus
web-like-button = Show
web-like-label = County or independent city
web-links = Links
web-logo = Logo of { $value }

web-map-all = All counties in the network
web-map-caption = The nearest counties come first
web-map-ended = Ended
web-map-germany = All of Germany
web-map-member = In the network
web-map-model-regions = Model regions
web-map-model-regions-title = Model regions of Smarte.Land.Regionen that take part
web-map-nobody = No county here takes part yet.
web-map-other-topic = Choose another field of work
web-map-own = Our county
web-map-preparing = In preparation
web-map-provider = Publisher
web-map-reusable = Solutions and documents to reuse
web-map-running = In operation
web-map-same = The table has the same data.
web-map-shows = What the map shows
web-map-topic = Who has solutions for “{ $value }”?
web-map-unused = no use reported
web-map-we = We
web-map-who = Who uses { $value }?
web-map-with-entries = With entries
web-map-zoom = Another area:

web-menu = Main menu
web-menu-button = Menu
web-messages =
    { $value ->
        [one] message
       *[other] messages
    }
web-narrow = Narrow down
web-narrow-further = More filters
web-need-all = All questions
web-need-lead = What counties ask each other.
web-need-open = Open questions
web-needs = What a county needs for it
web-needs-unstated = The publisher has not stated what it takes to run this software.
web-newer = Another version is on offer than the one that we adopted.
web-newer-version = We use version { $before }. Version { $after } is available.

web-news = New for us
web-news-all = All messages
web-news-command = Command for IT
web-news-done = Done
web-news-feed = Subscribe to the feed
web-news-label-adoption = Adoption
web-news-label-all_clear = All-clear
web-news-label-answer = Answer
web-news-label-blocked = Blocked
web-news-label-charter = Charter changed
web-news-label-discontinued = Discontinued
web-news-label-earlier_version = Earlier version
web-news-label-maintenance_ended = Maintenance ended
web-news-label-maintenance_ending = Maintenance ending
web-news-label-new_identity = New identity
web-news-label-new_version = New version
web-news-label-offer = Offer of help
web-news-label-publisher_returned = Publisher back after a long silence
web-news-label-publisher_silent = Publisher silent
web-news-label-questions = From other counties
web-news-label-recall = Recall
web-news-label-recall_other = Other versions recalled
web-news-label-refused = Faulty
web-news-label-report = Report
web-news-label-request = Question
web-news-label-revised = Revised
web-news-label-superseded = Handed over
web-news-label-unavailable = No longer available
web-news-label-unlisted = Version withdrawn
web-news-label-variant = Variant
web-news-label-vouch_request = Asks for a vouch
web-news-label-withdrawn = Withdrawn
web-news-lead = What has happened to the things that our county uses, offers or looks for.
web-news-none = There is nothing to decide at present.
web-news-open = Only your IT can end this warning.
web-news-other = Good to know
web-news-privacy = This page does not remember who has read what. Messages stay for 90 days, open decisions until they are made.
web-news-text-adoption-ended = { $name } has stopped considering or using “{ $about }”.
web-news-text-adoption-interest = { $name } is interested in “{ $about }”.
web-news-text-adoption-introduction = { $name } is introducing “{ $about }”.
web-news-text-adoption-operation = { $name } now uses “{ $about }”.
web-news-text-answer = { $name } has answered our question "{ $about }".
web-news-text-new_version = { $name } offers a new version of something that we have adopted or downloaded.
web-news-text-offer = { $name } offers help that concerns “{ $about }”: { $title }
web-news-text-refused = This entry of ours has errors, so searches do not find it.
web-news-text-report = { $name } reports on “{ $about }”: { $title }
web-news-text-request = { $name } asks: { $title } – We have “{ $about }” for that task.
web-news-text-revised = { $name } has changed an entry that we adopted.
web-news-text-variant = { $name } has published a variant of “{ $about }”: { $title }
web-news-text-withdrawn = { $name } no longer offers something that we adopted.
web-news-tidy = Mark messages as done
web-news-tidy-command = Your IT department can mark messages as done, with the command "<cmd>{ $kreisnetz } inbox clear</cmd>".
web-news-urgent = Please decide

web-next = Next page

web-no-value = not stated
web-nothing = The search for “{ $value }” found nothing
web-nothing-ask = Ask other counties
web-nothing-chosen = There are no hits for this selection
web-nothing-draft = Draft a request
web-nothing-fits = Nothing suitable?
web-nothing-funded = No county has listed a result of this programme yet.

web-nothing-request = Your question is public, and the other counties are told.
web-omitted = More that are not listed here: { $value }
web-on-map = On the map
web-once = { $value } once
web-only-from = All entries from { $value }

web-order-adopters = most used
web-order-fresh = newest
web-order-relevance = best match
web-order-similar = used in similar counties

web-our-county = Our county
web-our-entry = Our entry:
web-outdated =
    Not compared with other counties for { $days ->
        [one] a day
       *[other] { $days } days
    }. The data is as of { $day }.
web-page-number = Page { $value }

web-pick = Compare
web-pick-more = Keep and search on
web-picked = Selected for comparison
web-pictures-skipped = Not shown as a picture: { $value }. Please use PNG or JPEG files of up to 1920 × 1080 pixels.
web-pin-preparing = in preparation
web-previous = Previous page
web-price-of-joining = Cost of joining: { $value }
web-price-on-request = Ask for the costs
web-print-how = Press Ctrl+P to print this page or to save it as a PDF.
web-proven-by =
    Used by at least { $value ->
        [one] one county
       *[other] { $value } counties
    }
web-public-data = Every search is also available as JSON and as a feed:
web-public-feed = New entries
web-public-files = The files arrive as they were published; they are not scanned for viruses.
web-public-files-at = Get the files from { $value }
web-public-files-elsewhere = How to get the files
web-public-invitation = Invitation as text
web-public-lead = Here counties show which software they use, what it costs and what others can reuse.
web-public-legal = Legal notice
web-public-operator = This page is run by: { $value }.
web-public-privacy = Privacy
web-public-text-about =
    Many counties face the same tasks. Here you see what they have already solved, who uses it, what it costs there and whom you can ask.
    # What you find here
    An asset is something that an administration can adopt: software, a guide, a model contract. A service is something that a county runs locally. Pilots and evaluations report how it went.
    # Where the data come from
    Each member keeps its own catalog, signs it electronically and is responsible for its content. We show the catalogs unchanged. A signature proves who made a statement, not that it is true.
    # How costs are worked out
    Each county states what it pays once and each year, gross and without staff costs. We show the range, and each amount with the name of its county.
    # What is stored about you
    kreisnetz does not store what you search for or read, and sets no cookies. Our privacy statement applies to our web server.
    # Questions and comments
    Our address is in the legal notice.
web-public-text-accessibility =
    These pages are meant to be usable by everybody. The standard is EN 301 549 (WCAG 2.1, level AA).
    # Compliance
    The pages can be operated by keyboard and enlarged to 400 per cent. What maps and bars show is also given in tables.
    This statement of December 2026 rests on a self-assessment. A BITV test and a test with screen readers have not been done yet.
    # Content that is not accessible
    Members' texts and files are shown unchanged and may contain barriers. There are no explanations in sign language.
    # Reporting barriers
    Please tell us what you cannot use. Our address is in the legal notice. If the answer does not satisfy you, you can turn to the arbitration body of the Land.
web-public-text-easy =
    This site is called kreisnetz.
    Many counties have good ideas.
    For example: a bus for small villages.
    The counties show their ideas here.
    # How to search
    Click on Search at the top.
    Write a word in the field.
    Press the button next to it.
    Then you see a list.
    Click on a heading.
    There you can read: Who uses the idea? And what does it cost?
    # Do you need help?
    Then write to us.
    Our address is at the bottom, under: Legal notice.

web-read = Read in the browser
web-read-cut = This is only the beginning of the file. Please download it for the full text.
web-read-download = Download the file
web-read-origin = File { $path } of the entry “{ $title }”, published by { $name }
web-read-picture = Picture
web-read-unreadable = This file is too large or is not text, so it cannot be shown here. You can download it.

web-recalled = Recalled by its publisher. Please ask there before you go on using it.

web-refused-address = This page is only available on the intranet. For the IT department: web.allowed_clients adds address ranges; for the internet, use web.public.
web-refused-forwarding = This page is only available on the intranet. For the IT department: the web server must set the browser's address in the X-Forwarded-For header.
web-refused-host = kreisnetz is not available at this address. Please use the link on the intranet. For IT: the web server must pass on the Host header, and the name must be in web.allowed_hosts.
web-refused-method = Nothing can be saved at this address. Please go back in your browser. For IT: the web server must forward /edit/ to the socket web.proposals.
web-refused-request = The address is invalid or out of date. Please go back in your browser, or open the start page.
web-refused-title = This page cannot be shown
web-refused-unavailable = The service is busy or has a fault. Please try again in a minute.

web-related = These may fit less well
web-releases = Versions
web-remove = remove
web-reusable = To reuse
web-reusable-lead = Made by counties, open source, or offered by public bodies.
web-runs-on = Costs and files for adopting it are with the asset that this service runs on:
web-screenshot = Screenshot { $number } of { $title }
web-screenshots = Screenshots
web-screenshots-pending = The screenshots have not arrived here yet. Please reload the page later.

web-search = Search
web-search-corrected = The search also covered { $value }.
web-search-expired =
    Also show { $value ->
        [one] one expired entry
       *[other] { $value } expired entries
    }
web-search-label = What are you looking for?
web-search-map = { $value } on the map
web-search-place = You are looking for a place:
web-search-placeholder = Task or product
web-search-profile = Profile of { $value }

web-shelf-evaluation = Evaluations
web-shelf-joinable = Services to join
web-shelf-model_region = From the model regions
web-shelf-offer = Offers of help and answers
web-shelf-participation = Participation
web-shelf-platform = Common platform
web-shelf-programme = Funding programmes and their results
web-shelf-strategy = Strategies
web-shelf-training_material = Courses and training material
web-shelf-trial = Trials
web-signature = { $name } signed this entry electronically. The signature has been verified. It proves the origin, not that the statements are right.
web-skip = Skip to content
web-solutions = Solutions and documents
web-sorted = Sort by:
web-stage = Stage

web-start = What one county has built, others can use
web-start-all = See all
web-start-empty = No solution has arrived here yet.
web-start-examples = For example:
web-start-first = { $value } is the first county in this network
web-start-invite = Invite a county
web-start-lead = Find the solutions of other counties, read their experience, and adopt what fits.
web-start-members =
    { $value ->
        [one] 1 member
       *[other] { $value } members
    } in the network
web-start-shelves = Learn from others
web-start-steps = How to begin
web-start-tasks = By field of work

web-start-uses = What we use
web-starting =
    This node is just getting to know the network. { $held } of { $all } catalogs { $held ->
        [one] has
       *[other] have
    } arrived so far.

web-status = State of the node
web-status-checks = Findings (details for IT: “<cmd>{ $kreisnetz } status</cmd>”)
web-status-compared = comparison with others
web-status-entries =
    { $value ->
        [one] Entry
       *[other] Entries
    }
web-status-foreign = Our catalog was signed on another machine. For IT: if nobody restored or cloned this machine, the key is stolen; run “<cmd>{ $kreisnetz } recover --stolen</cmd>”. Otherwise run “<cmd>{ $kreisnetz } acknowledge</cmd>”.
web-status-members =
    { $value ->
        [one] Member of the network
       *[other] Members of the network
    }
web-status-moved = Our county now publishes from another machine. This one signs nothing.
web-status-network = Network
web-status-never = pending
web-status-peers =
    { $value ->
        [one] Connection to another node
       *[other] Connections to other nodes
    }
web-status-signed = Our catalog was last signed on
web-status-verdict =
    The node is the program that serves this page on our premises. { $value ->
        [0] All its checks are fine.
        [one] One check needs the attention of IT.
       *[other] { $value } checks need the attention of IT.
    }
web-status-version = Version of the program

web-step-adopter = { $value } can speak from experience:
web-step-author = { $value } can tell you more:
web-step-closest = Of its users, { $value } is most like us by size and location:
web-step-command = Command for IT
web-step-install-text = IT checks the requirements and sets up a trial. Involve data protection before real data is entered.
web-step-install-title = Have it installed for a trial
web-step-join-text = Counties in the network hear of new versions and recalls.
web-step-join-title = Take part
web-step-package = The ready package is { $value }.
web-step-read-text = Check with the department that it is up to date and fits your county. The licence says what you may change.
web-step-read-title = Read and adapt
web-step-report-text = You then hear news about it, and other counties find you.
web-step-report-title = Report your use
web-step-report_reuse-text = You then hear of a revised version, and its authors learn that it has helped.
web-step-report_reuse-title = Report your reuse
web-step-take_part-text = The operating county is notified. This is public, and commits you to nothing.
web-step-take_part-title = Report your interest
web-step-talk = Ask

web-step-terms-text = You install nothing. Agree on the price, the contract and data protection with the operator.
web-step-terms-title = Look at it and agree on terms
web-step-try-text = Pass the files to the department and to IT.
web-step-try-title = Check and try
web-step-update-text = Our county is already listed. Please report when something changes.
web-step-update-title = Keep our details current
web-step-visit-text = A page outside kreisnetz has the details.
web-step-visit-title = Look and check
web-steps = How to adopt it
web-steps-take-part = How to join this service
web-task-all = Everything for the task “{ $value }”
web-task-named = Task: { $value }
web-tasks = Tasks and related entries
web-use-source = The signed entry
web-users-all = Show all { $value } administrations
web-verdict-adapt = With changes
web-verdict-rollout = Recommended
web-verdict-stop = Advised against
web-verdicts-adapt = { $value } { $value ->
        [one] recommends
       *[other] recommend
    } it with changes
web-verdicts-rollout = { $value } in favour
web-verdicts-stop = { $value } against
web-verify = Check the origin
web-version = Version { $value }
web-what = Description
web-what-programme = The programme
web-what-report = The report
web-what-request = The question
web-withheld-all_aside = No version is on offer at present.
web-withheld-objection = No version is on offer at present. The reason is at the top of this page.
web-withheld-open_warning = These files cannot be downloaded while our county’s warning about them is open. Only your IT can end the warning.
web-write-to = Write to { $value }
