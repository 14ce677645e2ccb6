show-also-county = "{ $name }" is also a publisher: <cmd>{ $kreisnetz } show { QUOTE($county) }/</cmd>
show-also-entry = "{ $name }" is also an entry: <cmd>{ $kreisnetz } show { QUOTE($ref) }</cmd>
show-altered = invisible characters were removed from its texts; --json has them
show-basis-charter = the charter names it
show-basis-none = not admitted
show-basis-trustee = the charter names it as a trustee
show-basis-vouches = enough members vouch for it
show-charter-value = version { $version }, check digits { $digits }
show-diff =
    Changed since your version: { $count ->
        [one] 1 field
       *[other] { $count } fields
    }
show-diff-none = The version is the same as yours. Texts are not compared, because earlier ones are not kept.
show-expired = expired: its deadline or last day has passed
show-files = Files
show-files-known =
    { $count ->
        [one] 1 file
       *[other] { $count } files
    }, { $size }
show-files-not-listed = The list of files is not available here. A running node fetches it once it reaches a node that has a copy.
show-key = Signing key
show-key-value = { $key }…, authorised by the identity with the check digits { $digits }
show-member = Member
show-no-files = This entry has no files.
show-release-date = { $day }
show-release-ours = recorded for your county
show-release-preliminary = pre-release
show-signature = { $name }, catalog revision { $seq } of { $day }
show-signed = Signed
show-silent = publisher silent since { $day }: no sign of life has arrived since. The entry may be out of date.
show-version-aside = set aside
show-version-blocked = blocked
show-version-earlier = earlier version
show-version-offered = on offer
show-version-recalled = RECALLED
show-version-unlisted = no longer listed
show-versions-note = The entry lists no releases.
show-vouchers = Vouched for by
