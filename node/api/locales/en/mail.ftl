mail-command = IT can update our adoption with this command: { $command }
mail-contact = For questions: { $contact }
mail-footer = This message was sent automatically by kreisnetz. Lines with a vertical bar may contain text from other publishers. Your IT department sets the recipients and the frequency.
mail-greeting = Hello,
mail-heading-adoption = { $county } has news about one of our solutions
mail-heading-all_clear = { $county } has lifted a warning
mail-heading-answer = { $county } has answered
mail-heading-blocked = A solution that we use or consider has been blocked
mail-heading-charter = The charter of the network has changed
mail-heading-discontinued = { $county } has discontinued a solution that we use or consider
mail-heading-earlier_version = { $county } offers an earlier version again
mail-heading-maintenance_ended = A solution that we use or consider is no longer maintained
mail-heading-maintenance_ending = Maintenance of a solution that we use or consider ends soon
mail-heading-new_identity = { $county } has joined the network anew
mail-heading-new_version = { $county } has published a new version
mail-heading-offer = { $county } offers help
mail-heading-publisher_returned = { $county } is active again after a long pause
mail-heading-publisher_silent = { $county } has not been active for some time
mail-heading-questions = Other counties have questions
mail-heading-recall = { $county } warns of a solution that we use or consider
mail-heading-recall_other = { $county } warns of other versions of a solution that we use or consider
mail-heading-refused = One of our entries has errors
mail-heading-report = { $county } has published a report
mail-heading-request = { $county } has a question
mail-heading-revised = { $county } has revised an entry
mail-heading-superseded = { $county } has named the successor of a solution that we use or consider
mail-heading-unavailable = A solution that we use or consider is no longer available
mail-heading-unlisted = { $county } no longer lists a version that we have saved
mail-heading-variant = { $county } has published a variant of a solution
mail-heading-withdrawn = { $county } has withdrawn a solution that we use or consider
mail-hint = Next step: { $value }
mail-lost = The file mail.json in the data folder was unreadable and has been replaced. Please check the disk and read the inbox: <cmd>{ $kreisnetz } inbox</cmd>
mail-more-items = More messages that are not listed here: { $count }
mail-outdated = This message was delayed and is now out of date. Please look at the current state.
mail-partner = A partner of the network
mail-subject-alarm = Urgent: another machine has signed with our key
mail-subject-alert =
    { $first }{ $more ->
        [0] {""}
        [one] {" "}and one more message
       *[other] {" "}and { $more } more messages
    }
mail-subject-digest = Digest: news for our county
mail-subject-health = The node reports a problem: { $checks }
mail-subject-lost = Messages may have been lost
mail-subject-test = Test message
mail-test = This message was sent by "<cmd>{ $kreisnetz } doctor</cmd>". No action is needed.
mail-test-sent = the mail server accepted a test message; please look in these mailboxes: { $mailboxes }
mail-to-do-recall = Please have IT check whether we run an affected version.
mail-to-do-request = If you can help, please answer on the page of the question.
mail-version = Version { $after } is on offer.
mail-versions = Version { $after } is on offer; our record says version { $before }.
