### The forms. `node/web/src/edit/wording.rs` explains the keys of the fields.

edit-add = Add: { $value }
edit-add-entry = Name another entry
edit-after = After
edit-again = Edit it again? [Y/n]
edit-allow = I have checked this file. It may become public as it is.
edit-answer-we-use = We use { $names }.

edit-approve = Approve and publish
edit-approve-own = Publish now
edit-approve-withdraw = Withdraw now

edit-back = Change the details
edit-before = Before
edit-by = Proposed by { $value }

edit-change-add = New: { $title } ({ $kind })
edit-change-change = Change: { $title } ({ $kind })
edit-change-use = Our report
edit-change-withdraw = To be withdrawn: { $title } ({ $kind })

edit-changed-meanwhile = Nothing was published, because the proposal or the entry has changed in the meantime. Please check the new state.

edit-choice-accessibility-none = No
edit-choice-adoption-operating_model-self-hosted = We do
edit-choice-asset-state-discontinued = No longer offered
edit-choice-asset-state-operation = Finished and in use
edit-choice-asset-state-planned = In preparation
edit-choice-reuse-stage-operation = We reuse the document
edit-choice-withdraw-reason-legal = Legal reasons
edit-choice-withdraw-reason-mistake = Published by mistake
edit-choice-withdraw-reason-personal-data = Contains personal data
edit-choice-withdraw-reason-replaced = Replaced by another entry

edit-choose = Please choose

edit-closed = Your closed proposals
edit-column-author = Written by
edit-column-changed = Last changed
edit-column-outcome = Outcome
edit-column-proposal = Proposal

edit-discard = Discard the proposal
edit-discard-now = Discard for good
edit-discard-text = The input and the uploaded files are deleted. Published entries do not change.

edit-discarded-by = Discarded by { $name }, { $when }
edit-disk-full = The server's disk is full. Please tell the IT department.

edit-done-created = The entry has been published.
edit-done-discarded = The proposal has been discarded.
edit-done-published = The change has been published.
edit-done-recalled = The recall has been published. All counties that reported using the solution are warned automatically.
edit-done-released = The new version has been published. The counties that use it are notified.
edit-done-reported = The report has been published.
edit-done-withdrawn = The entry or the chosen version has been withdrawn.

edit-expiry = An unpublished proposal is deleted { $value } days after it was last saved.
edit-failed = A technical error occurred. Please tell the IT department.

edit-file-add = New file ({ $value }):
edit-file-change = Replaced file ({ $value }):
edit-file-withdraw = Removed file ({ $value }):

edit-gone = This proposal is not open. It has been published or discarded, or it was deleted after 30 days or together with its entry. If you have just had to sign in again, go back in your browser and send the form once more.

edit-hint-adoption-experience = What works well, and what was difficult?
edit-hint-adoption-since = The day on which the introduction or the operation began, or on which the use ended. If you change only the stage, today is used.
edit-hint-adoption-summary = What does it do for us? One sentence is enough.
edit-hint-all-clear-versions = If left empty, the all-clear applies to all recalls of this solution.
edit-hint-asset-summary = What does it do? One sentence of up to 150 characters.
edit-hint-asset-tasks = Choose up to three tasks. Only a strategy may name more.
edit-hint-asset-version = For example 1.0 or 2026.
edit-hint-contact = An office such as “Transport department”, not a person. If left empty, the contact in our profile applies.
edit-hint-county-contact = An office such as “Digital services”, not a person.
edit-hint-description = Please name no persons.
edit-hint-files = For example the manual as a PDF and screenshots (PNG or JPEG). All files become public.
edit-hint-licence = The licence can be added later. Until then, others have to ask us.
edit-hint-recall-reason = What is the problem, and what should the counties do? Up to 500 characters.
edit-hint-recall-versions = If you recall the version on offer, no other takes its place. To offer a corrected or an earlier version, upload its file afterwards.
edit-hint-release-version = For example 2.0 or 2026. Without a number, the date is shown.
edit-hint-report-participants = Leave it out if there were fewer than five.
edit-hint-report-summary = One or two sentences. They are quoted beside the solution.
edit-hint-request-deadline = After this day, the entry no longer appears in search results.
edit-hint-request-title = A few words are enough, such as “Housing benefit online”.
edit-hint-reuse-experience = One sentence helps other counties, for example on what we had to adapt.
edit-hint-searchable = Unless you choose “No”, others also find the document by the words in it.
edit-hint-stage = Interest, or a use that has ended, helps other counties too.
edit-hint-summary = One sentence of up to 150 characters. It appears in search results.
edit-hint-tasks = Choose from the list, or type a keyword.
edit-hint-update = A warning about the earlier version stays until your IT marks it as resolved.
edit-hint-withdraw-pictures = They belong to the entry, and may show the same data.
edit-hint-withdraw-reason = Only for personal data or legal reasons do all counties delete their copies within a day. You can also request that later, on the entry's page.
edit-hint-withdraw-versions = If you choose none, the whole entry is withdrawn.

edit-hits = Please choose a hit:
edit-home = Back to the overview

edit-intro-all-clear = This lifts the recall. The counties that were warned are notified.
edit-intro-asset = Begin with the file. Title, type and task are then suggested.
edit-intro-close = The question then no longer appears among the open ones. It stays readable with its answers.
edit-intro-erase = The entry { $value } is withdrawn already. If you have it erased, all counties delete their copies within a day.
edit-intro-recall = All counties that use the solution are warned. The entry stays visible with the warning.
edit-intro-release = The counties that use it are notified. The new file takes the place of the main file, and attachments are kept. The earlier version stays available until you withdraw it.
edit-intro-reuse = The report is public. You then hear of new versions and recalls.
edit-intro-use = The report is public. Stating interest commits us to nothing.
edit-intro-withdraw = The entry disappears from the search of all counties. If something is merely no longer offered or used, change the entry instead, so that the experience is kept.

edit-item = Item
edit-item-entry = Entry
edit-item-files = File
edit-item-links = Link

edit-kept = Your text is kept. To publish it later: <cmd>{ $kreisnetz } publish { QUOTE($path) }</cmd>
edit-kept-removed = { $path } is published, and has been deleted. To change the entry: <cmd>{ $kreisnetz } edit SLUG</cmd>
edit-kinds = Create other entries

edit-label-adoption-about = Solution
edit-label-adoption-costs = Our costs
edit-label-adoption-description = Advice for other counties
edit-label-adoption-operating_model = Who operates the solution for us?
edit-label-adoption-since = Since when?
edit-label-adoption-tasks = What do we use it for?
edit-label-all_clear = Reason for the all-clear
edit-label-answer-description = Our answer
edit-label-asset-about = Which solution does it belong to?
edit-label-asset-description = Full description
edit-label-asset-state = How far along is it?
edit-label-asset-type = Type of solution
edit-label-contact-email = E-mail (role mailbox)
edit-label-costs-covers = What do the amounts cover?
edit-label-costs-estimate = The amounts are estimates
edit-label-costs-once = Euros once, gross
edit-label-costs-yearly = Euros a year, gross
edit-label-despite_recall = We know of the recall and use the solution anyway
edit-label-effort_days = Effort in person-days
edit-label-files = Files
edit-label-files-label = Label
edit-label-files-path = Name
edit-label-files-role = Type of file
edit-label-licence = What may others do with it?
edit-label-links = Links
edit-label-links-rel = Type of link
edit-label-links-url = Web address
edit-label-offer-about = For which question or solution?
edit-label-offer-description = What can we tell or offer?
edit-label-own_share = Own share in per cent
edit-label-privacy = Which data does it process?
edit-label-product = Product
edit-label-product-name = Name of the product
edit-label-programme-amount = Maximum amount for each project, in euros
edit-label-recall-reason = Reason for the recall
edit-label-release-release_notes = What is new?
edit-label-release-version = New version number
edit-label-report-about = Which solution is it about?
edit-label-report-description = The report in detail
edit-label-report-summary = What is the main finding?
edit-label-repository = Web address of the source code
edit-label-request-description = What would we like to know?
edit-label-reuse-about = Document
edit-label-reuse-experience = What do we use the document for?
edit-label-searchable = Should the text of the files be searchable?
edit-label-stage = How far are we?
edit-label-summary = Summary
edit-label-tasks = Which task is it about?
edit-label-update = We have upgraded to the latest version (internal note only)
edit-label-url = Web address
edit-label-uses = What does the service run on?
edit-label-versions = Affected versions
edit-label-withdraw-copies = Should the other versions and entries with these files be erased too?
edit-label-withdraw-pictures = Should the logo and the screenshots be removed too?
edit-label-withdraw-reason = Reason

edit-language-cs = Czech
edit-language-da = Danish
edit-language-de-simple = Easy German
edit-language-dsb = Lower Sorbian
edit-language-frr = North Frisian
edit-language-hsb = Upper Sorbian
edit-language-nds = Low German

edit-lead-approve = This proposal has not been published yet. Please check the details: they will appear in our name and will be public.
edit-lead-ask-author = The proposal cannot be published as it is. Please ask { $value } to revise it.
edit-lead-four-eyes = Your proposal is saved, but not published yet. Under the four-eyes rule, somebody else must approve it. Please check the details, then send the address of this page to another approver. Nobody is notified automatically.
edit-lead-invalid = The proposal cannot be published as it is. Please check it under “Change the details”.
edit-lead-send = Your proposal is saved, but not published yet. Please check the details, then send the address of this page to somebody who may approve it. Nobody is notified automatically.
edit-lead-unchanged = The published details are already up to date. You can discard the proposal.

edit-licence-data = Use it as open data ({ $value })
edit-licence-documents = Use texts freely, with attribution ({ $value })
edit-licence-free = Anything, without conditions ({ $value })
edit-licence-name = The short name of the licence, such as GPL-3.0-or-later, or “proprietary”.
edit-licence-none = Not decided yet
edit-licence-official = Official work, free of copyright (§ 5 UrhG)
edit-licence-other = Another licence (named in the next step)
edit-licence-other-software = Use it as free software under { $value }
edit-licence-proprietary = Use it only by agreement (no free licence)
edit-licence-share-alike = Use texts freely, adaptations stay free ({ $value })
edit-licence-software = Use it as free software, under the EU's licence for public bodies ({ $value })

edit-lines = One item per line.
edit-mailbox = Contact:
edit-main-need = Ask other counties
edit-main-need-text = We found nothing suitable in the catalog, and ask for a solution or for advice.
edit-main-report = Report on experience
edit-main-report-text = We have tried or evaluated something, and say what came of it.
edit-main-service = Present a service of ours
edit-main-service-text = We run a service that other counties can learn from.
edit-main-solution = Offer a document or software
edit-main-solution-text = We have a concept, a statute, a template, a guide or a program that other counties can reuse.
edit-main-use = Report interest or use
edit-main-use-text = We use a solution from the catalog, are interested in it, or have stopped using it.
edit-missing-release = Please upload the file of the new version.
edit-missing-task = Please choose a task. If none fits, choose “Other”.
edit-mistakes =
    { $value ->
        [one] Please check one detail
       *[other] Please check { $value } details
    }
edit-more = More details (optional)
edit-more-asset = More details (optional), such as costs and contact
edit-new = New { $value }
edit-no-hits = Nothing was found. Try another word.
edit-no-peers = No other county is connected at the moment. The others will learn of this once there is a connection.
edit-not-yet = Nothing is published before the preview.
edit-nothing = not stated
edit-offer-title = Answer to “{ $title }”
edit-only-date = The content stays the same. The entry gets today’s date.
edit-open = Open proposals
edit-optional = { $value } (optional)
edit-others = More functions
edit-ours = Change or withdraw our entries
edit-outdated = The published entry has changed since this form was filled in.
edit-outdated-row = { $value }. The entry has changed since, so its author has to open and save this again.
edit-outdated-text = What you have changed is kept, and the other fields follow the published entry. Continue to the preview: it shows everything that you would overwrite. You can also discard this proposal and start again from the current entry.
edit-owner = Administrator

edit-pointer-all_clear = A recall of this solution is already in force.
edit-pointer-all_clear-link = Give the all-clear
edit-pointer-earlier_entry = Is it a new version of something that you have shared?
edit-pointer-earlier_entry-link = Choose the entry to replace
edit-pointer-open = A proposal for this is already open.
edit-pointer-open-link = View the proposal
edit-pointer-recall = Does the solution have a serious defect?
edit-pointer-recall-link = Warn the counties that use it (recall)
edit-pointer-recall_more = Are more versions affected instead?
edit-pointer-recall_more-link = Publish another recall
edit-pointer-search = The solution may already exist.
edit-pointer-search-link = Search the catalog
edit-pointer-service = Do you have nothing to hand over, and only want to present a service, such as your dial-a-ride bus?
edit-pointer-service-link = Enter a service
edit-pointer-withdraw = Should the entry disappear altogether?
edit-pointer-withdraw-link = Withdraw from the catalog

edit-preview = Preview

edit-profile = Change our profile
edit-profile-contact = Public contact (from our profile)
edit-published-by = Published by { $name }, { $when }
edit-published-entry = View the published entry

edit-refused = Sorry, that is not possible
edit-refused-body = The form arrived incomplete. Please go back in the browser and send it again.
edit-refused-groups =
    You are signed in but may not edit entries. Please contact IT.
    For IT: the groups were ignored, because the header Remote-Groups arrived more than once or was not UTF-8. The web server must overwrite it with one header that has all groups, separated by web.group_separator.
edit-refused-host =
    Nothing can be edited at this address.
    For IT: the web server must pass on the Host header, and the name must be listed in web.allowed_hosts.
edit-refused-link =
    This link has already been used or has expired. Saved proposals are kept.
    To get a new link, run: <cmd>{ $kreisnetz } web --edit</cmd>
edit-refused-login =
    You must be signed in to edit.
    For IT: the web server must send exactly one Remote-User header with the login name.
edit-refused-method = Please use the forms under “Contribute”.
edit-refused-origin =
    The form did not evidently come from this site and was not saved. Use the browser’s Back button to return to your input.
    For IT: Origin must match Host, including the port. The web server must not set Referrer-Policy: no-referrer here.
edit-refused-role =
    You are signed in but may not edit entries. Please contact IT.
    For IT: the web server passed the name { $name } and { $count ->
        [0] no group
        [one] the group { $groups }
       *[other] the groups { $groups }
    }. The name or a group must be listed in web.editors or web.approvers. If several groups appear as one, set web.group_separator.
edit-refused-size = The input is too large. Please go back in the browser and shorten the text or choose smaller files.

edit-remove = Remove

edit-row = { $label } { $number }
edit-save = Save for later
edit-saved = Your input has been saved. You will find the proposal under “Contribute” for 30 days.
edit-search-hint = Search by title, then choose a hit.

edit-send = Ask for approval by e-mail
edit-send-address = Address of this page, for copying
edit-send-body = Please check this proposal and approve it:
edit-send-subject = Request for approval: { $value }
edit-solution = Which solution is it about?
edit-solution-hint = Search by name and choose a result.
edit-solution-missing = Is it not in the list? You can describe what you have bought as a service.
edit-solution-more = These are only the first results. Search by name to find others.

edit-solution-none = Nothing was found. You can describe what you have bought as a service.
edit-start = What would you like to contribute?

edit-strategy = Strategy

edit-symbol = In line { $line }, "{ $text }" is followed by a symbol that cannot be kept, perhaps from Wingdings. Please replace it with a word.
edit-symbol-first = The text in line { $line } begins with a symbol that cannot be kept, perhaps from Wingdings. Please replace it with a word.
edit-take-files = The entry lists these files. Take them from this folder? [y/n]
edit-task-add = Name another task
edit-task-number = Task { $value }
edit-task-suggested = Please check this suggestion:

edit-text-unchanged = The text is unchanged. If your editor is still open, make it wait: EDITOR="code --wait"
edit-title-all-clear = Give the all-clear
edit-title-answer = Answer
edit-title-asset = Offer a document or software
edit-title-change = Change an entry
edit-title-of-file = The name of the file suggests: { $value }
edit-title-offer = Answer or offer help
edit-title-recall = Recall a solution
edit-title-release = Publish a new version
edit-title-report = Publish a report
edit-title-request = Ask other counties
edit-title-reuse = Report that we reuse it
edit-title-strategy = Publish a strategy
edit-title-use = Report interest or use
edit-title-withdraw = Withdraw an entry

edit-to-preview = Continue to preview
edit-typed = What you had entered, to copy:
edit-unavailable = unavailable entry ({ $value })
edit-unsaved = Not saved yet
edit-unsaved-text = { $value } Your input is still in the form; please choose any files again.
edit-untitled = Untitled

edit-upload = Choose files
edit-upload-hint = You can choose several. They are uploaded with the preview at the latest, and replace files of the same name.
edit-upload-now = Upload
edit-upload-refused = “{ $name }” was not saved. { $why }
edit-upload-renamed = There is already a file “{ $name }”, so yours was saved as “{ $stored }”. If you need only one of them, please remove the other.

edit-upload-split = Upload, with one entry for each file
edit-user = Signed in as { $value }. Your name is not published.
edit-version = currently version { $value }
edit-version-in-use = Version noted internally (not published; your IT can note another)
edit-view = View the entry:
edit-warnings = Please note:
edit-was-closed = This proposal has already been published or discarded. Your text is saved as a new proposal; please check whether it is still needed.
edit-whole-entry = View the whole entry
edit-without-licence = none; other counties have to ask us before they use it
edit-without-version = not stated
edit-words = Show the words
edit-words-decline = Do without
