inbox-about-own = Concerns “{ $title }”.
inbox-charter = Charter { $version }
inbox-charter-next = Details: <cmd>{ $kreisnetz } charter</cmd>
inbox-charter-others =
    { $change }; { $count ->
        [one] 1 other change
       *[other] { $count } other changes
    }
inbox-count = { $unread } unread.
inbox-follow = To follow: { $command }
inbox-held-back =
    { $count ->
        [one] One more message from { $name } is
       *[other] { $count } more messages from { $name } are
    } held back until these are read in the inbox.
inbox-next = Next: { $command }
inbox-none =
    Nothing new.{ $read ->
        [0] {""}
        [one] {" "}1 message was read.
       *[other] {" "}{ $read } messages were read.
    }
inbox-questions = { $count ->
        [one] 1 open question
       *[other] { $count } open questions
    }
inbox-read = Mark as read: <cmd>{ $kreisnetz } inbox read { QUOTE($id) }</cmd>
inbox-vouch-request = An identity with the name { $name } asks for your vouch. Anybody can claim a name: call the number on its official website and compare the check digits { $digits }
inbox-what-adoption = adoption
inbox-what-all_clear = all-clear
inbox-what-answer = answer
inbox-what-blocked = blocked
inbox-what-charter = charter changed
inbox-what-discontinued = discontinued
inbox-what-earlier_version = earlier version
inbox-what-maintenance_ended = maintenance ended
inbox-what-maintenance_ending = maintenance ending
inbox-what-new_identity = new identity
inbox-what-new_version = new version
inbox-what-offer = offer of help
inbox-what-publisher_returned = publisher back after a long silence
inbox-what-publisher_silent = publisher silent
inbox-what-questions = from other counties
inbox-what-recall = recall
inbox-what-recall_other = other versions recalled
inbox-what-refused = not searched
inbox-what-report = report
inbox-what-request = question
inbox-what-revised = revised
inbox-what-superseded = handed over
inbox-what-unavailable = unavailable
inbox-what-unlisted = no longer listed
inbox-what-variant = variant
inbox-what-vouch_request = asks for a vouch
inbox-what-withdrawn = withdrawn
