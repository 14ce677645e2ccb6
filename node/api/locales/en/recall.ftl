recall-blocked = { $entry } or its publisher was blocked.
recall-check = Please check whether you, or a service that you use, are affected.
recall-cleared = All-clear of { $day } for the recall of { $entry } ({ $versions }): { $text }
recall-confirm = Please have the publisher confirm this, because an all-clear can also be signed with a stolen key.
recall-dated = version of { $day }
recall-delete-downloads = Please have the downloaded files deleted.
recall-dependents = { $names } { $count ->
        [one] builds
       *[other] build
    } on it, and may be affected too.
recall-disowned = { $name } has new keys and no longer lists this release of { $entry }; ask whether it was theirs. The files may have come from somebody who had stolen the old keys.
recall-erased = Its publisher withdrew { $entry }, or a release of it, for legal or data protection reasons.
recall-go-on = All members can read this, and every adopter is notified. Sign? [y/n]
recall-identified = { $name } with the ID { $id }
recall-in-browser = { $release } was downloaded in the browser on { $day }.
recall-in-browser-files = The files were downloaded in the browser on { $day }.
recall-is-higher-faulty = { $release } is higher than { $fix }, but was published before it. Does it have the fault? [y/n]
recall-is-later-faulty = { $release } is lower than { $fix }, but was published after it. Does it have the fault? [y/n]
recall-marked = { $name } (recalled)
recall-no-release = no particular version named
recall-numbered = { $name }, no. { $number }
recall-of-base = This entry of ours builds on { $entry }.
recall-offer = On offer is { $release }.
recall-other = It names no version that is recorded here. Please check that you use no other one.
recall-reversed = That has since been reversed; please find out the reason for that too.
recall-row-offered = { $version } is on offer
recall-row-saved = { $count ->
        [one] You have saved this version
       *[other] You have these versions
    }
recall-row-used = You use this version
recall-steps =
    1. Get the version on offer: <cmd>{ $kreisnetz } download { QUOTE($ref) }</cmd>
       If the publisher names another version as the fix, add @VERSION.
    2. Install it and remove the affected version.
    3. End the warning: <cmd>{ $kreisnetz } resolve { QUOTE($affected) } --gone</cmd>
    If you decide to go on using the affected version, give --keep instead.
recall-steps-no-fix =
    Once you have removed the affected version: <cmd>{ $kreisnetz } resolve { QUOTE($affected) } --gone</cmd>
    If you decide to go on using it, give --keep instead.
recall-text = RECALL of { $entry } ({ $versions }) by { $name } on { $day }: { $reason }
recall-unknown-version = an unknown version
recall-unlisted = { $name } no longer lists a release of { $entry } that you have saved; ask why.
recall-unlisted-version = a withdrawn version
recall-unresolved = Affected here: { $versions }.
recall-unresolved-unnamed = The recall does not name what you have, but may apply to it too: { $versions }.
recall-vanished = { $entry } was RECALLED. The recall has since been withdrawn or cannot be shown here, which is no all-clear.
recall-versions =
    { $count ->
        [one] version { $versions }
       *[other] versions { $versions }
    }
