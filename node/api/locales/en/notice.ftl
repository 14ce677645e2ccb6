notice-answer = { $name } has answered: { $text }
notice-blocked = { $block } No recall of it will reach you. The node hides the entry and its files. Check whether they may still be used; if not, end the adoption, and delete the copies that were saved or installed elsewhere.
notice-blocked-charter = The trustees of the network have blocked { $ref } or its publisher. Ask one of them for the reason.
notice-blocked-policy = This node's local policy blocks the publisher of { $ref }.
notice-charter =
    Version { $version } of the charter is in force ({ $digits }), { $signers ->
        [0] without a signature
       *[other] signed by { $signed }
    }:
notice-charter-address = addresses of { $party } updated
notice-charter-advice = If you did not expect this, call a trustee.
notice-charter-more = { $count } more
notice-discontinued = { $name } has discontinued { $entry }.
notice-earlier_offer = { $entry } offers an earlier version again, because the one that you use was recalled, withdrawn or blocked.
notice-erased = Its publisher has withdrawn { $ref } for deletion ({ $reason }). The node hides the files, and deletes them when you end the adoption. Delete the copies that you saved or passed on too, such as folders written by adopt --to.
notice-maintenance_ended = The maintenance of { $entry } ended on { $day }.
notice-maintenance_ending = The maintenance of { $entry } ends on { $day }.
notice-new_identity = { $name } now publishes { $entry } under a new identity. Our adoption now counts there.
notice-publisher_returned = { $name }, the publisher of { $entry }, has signed again. Before that, its last signature known here was from { $day }. Ask there whether new versions are genuine before you use them.
notice-publisher_silent = { $name }, the publisher of { $entry }, has been silent since { $day }. The entry stays available, but do not count on updates.
notice-release = { $name } has released version { $version } of { $entry }. New: { $notes }
notice-request = { $name } asks: { $text }
notice-superseded = { $name } has handed { $entry } over to a successor: { $successor }.
notice-unavailable = { $entry } is no longer available: the identity that published it is not a member any more, and nobody has taken the entry over. No recall from it will reach you. The files that you adopted stay yours.
