## Messages to adopters

notice-discontinued = { $name } has discontinued { $entry }.
notice-erased = Its publisher has withdrawn { $ref } for deletion ({ $reason }). The node hides the files, and deletes them when you end the adoption. Delete the copies that you saved or passed on too, such as folders written by adopt --to.
notice-blocked =
    { $source ->
        [policy] This node's local policy blocks the publisher of { $ref }.
       *[charter] The trustees of the network have blocked { $ref } or its publisher. Ask one of them for the reason.
    } No recall of it will reach you. The node hides the entry and its files. Check whether they may still be used; if not, end the adoption, and delete the copies that were saved or installed elsewhere.
notice-unavailable = { $entry } is no longer available: the identity that published it is not a member any more, and nobody has taken the entry over. No recall from it will reach you. The files that you adopted stay yours.
notice-maintenance_ended = The maintenance of { $entry } ended on { $day }.
notice-maintenance_ending = The maintenance of { $entry } ends on { $day }.
notice-publisher_silent = { $name }, the publisher of { $entry }, has been silent since { $day }. The entry stays available, but do not count on updates.
notice-publisher_returned = { $name }, the publisher of { $entry }, has signed again. Before that, its last signature known here was from { $day }. Ask there whether new versions are genuine before you use them.
notice-handed_over = { $name } has handed { $entry } over to a successor: { $successor }.
inbox-follow = To follow: { $command }
notice-continued = { $name } continues { $entry } as the legal successor. Our adoption now counts there.
notice-new_identity = { $name } now publishes { $entry } under a new identity. Our adoption now counts there.
other-users = Other users: { $mailboxes }
other-users-none = No mailbox of another user is known.

inbox-what-discontinued = discontinued
inbox-what-blocked = blocked
inbox-what-unavailable = unavailable
inbox-what-maintenance_ended = maintenance ended
inbox-what-maintenance_ending = maintenance ending
inbox-what-publisher_silent = publisher silent
inbox-what-publisher_returned = publisher back after a long silence
inbox-what-handed_over = handed over
inbox-what-continued = continued
inbox-what-new_identity = new identity
inbox-what-revised = revised
web-news-label-discontinued = Discontinued
web-news-label-blocked = Blocked
web-news-label-unavailable = No longer available
web-news-label-maintenance_ended = Maintenance ended
web-news-label-maintenance_ending = Maintenance ending
web-news-label-publisher_silent = Publisher silent
web-news-label-publisher_returned = Publisher back after a long silence
web-news-label-handed_over = Handed over
web-news-label-continued = Continued by a successor
web-news-label-new_identity = New identity
web-news-label-revised = Revised
web-news-text-revised = { $name } has changed an entry that we adopted. Its version number is the same.

warning-discontinued = its publisher has discontinued { $where }
warning-adoption_moved = the adoption moves from { $where } to its successor. After that, recalls of the old entry no longer reach you
warning-succeeded = the county that published this entry is succeeded by: { $where }
warning-continued = this entry continues { $where }; add @VERSION to that name to see the old entry

check-support_ending = adopted here, but its maintenance is no longer assured: { $names }
check-support_ending-hint = kreisnetz inbox names the other users; this warning ends when the message is marked as read
help-check-support_ending = An entry that your county adopted was blocked or discontinued, its maintenance ends within 180 days or has ended, or its publisher has been silent for 30 days or is no longer a member. `kreisnetz inbox` names the mailboxes of the other users, so that you can plan together. The warning ends with `kreisnetz inbox read ID`; `kreisnetz adoptions` keeps showing the message.

## Confirming old entries

check-entries_old = neither changed nor confirmed for a year: { $names }
check-entries_old-hint = correct or withdraw what is no longer true, then: kreisnetz publish --confirm
help-check-entries_old = Some of your entries are older than a year. They stay in every search, marked with their age. Correct or withdraw what is no longer true, and confirm the rest with `kreisnetz publish --confirm`. That changes only a date in your entry `county`, so adopters see no new version.
publish-confirms = This states that all your published entries are still accurate. It changes only the date in your entry county.

## Taking over entries

error-not_found-old_catalog = this node holds no catalog of an earlier identity of { $name }
hint-not_found-old_catalog = If that identity is still a member, wait until kreisnetz status reports no lag. Otherwise import a bundle or a backup that has its catalog.
error-usage-not_successor = { $name } and your county do not name each other as predecessor and successor, or one of them is not an undisputed member
hint-usage-not_successor = { $name } publishes successors = ["{ $own }"] in its entry county, and you publish predecessors = ["{ $old }"] in yours
error-usage-no_succession = --from is only for a legal predecessor or an earlier identity of your county, and { $name } is neither
hint-usage-no_succession =
    to take over a solution, get its files: kreisnetz download { $old }/SLUG
    publish it as your own entry: kreisnetz new asset
    then { $name } adds this with kreisnetz edit SLUG: successor = "{ $own }/SLUG"
    all its users get a message with the command that follows it
warning-not_taken_over = not taken over, because they would be invalid in your catalog or their name is taken: { $where }
warning-lineage_lost = the old identity named other predecessors or successors than you do; copy them with kreisnetz edit county, or references will not follow
warning-files_not_taken_over = published, but the files could not be fetched or saved yet: { $where }. Repeat this command later; a new identity may have to be admitted first
warning-original_remains = this does not erase { $where }, which may have the same text and files; withdraw that too, with the recovery sheet of its publisher, or ask the trustees to block it
warning-predecessor_returns = without this entry, references lead to { $where } again, and its adopters are not told; withdraw it too, with the recovery sheet of the old county

## The last head

