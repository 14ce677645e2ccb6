publish-add = new
publish-addresses =
    { $count ->
        [one] The name of the entry stays public even if you erase the entry:
       *[other] The names of the entries stay public even if you erase the entries:
    } { $refs }
publish-change = changed
publish-commit-files = Public files: { $count } with { $size }, from the commit { $commit }
publish-contact-details = These mail addresses and telephone numbers become public, so they should belong to an office and not to a person: { $details }
publish-correct-which = Which answers do you want to correct?
publish-done = Published in the catalog of { $name }:
publish-done-first = Published the catalog of { $name } for the first time:
publish-entries = { $count } entries
publish-file = Public file: { $path }, { $size }
publish-files = The entry { $slug } includes { $count } public files:
publish-files-folder =
    { $folder }  { $count ->
        [one] 1 file
       *[other] { $count } files
    }, { $size }
publish-files-held =
    { $count ->
        [0] The files of { $slug } have no copy yet. Leave this node running until others have fetched them.
        [one] 1 other node has the files of { $slug }, too.
       *[other] { $count } other nodes have the files of { $slug }, too.
    }
publish-files-more = … and { $count } more, all of them with: --dry-run --json
publish-findings = These files have content that is probably private:
publish-findings-go-on = Have you checked each one, and may all of this become public? [y/n]
publish-go-on = This will be signed and published on behalf of your county. You can change it later, but others may keep the copies they have made. Sign it? [y/n]
publish-go-on-or-correct =
    This will be signed and published on behalf of your county. You can change it later, but others may keep the copies they have made.
    Sign it? [y/n, or c to correct]
publish-held =
    { $count ->
        [one] 1 other node has
       *[other] { $count } other nodes have
    } the catalog: { $names }
publish-incomplete-go-on = Others would get an incomplete copy. It is better to publish an archive that has everything. Go on anyway? [y/n]
publish-latest-instead = Make it the latest instead? [y/N]
publish-licence = Other counties would find two different licences:
publish-licence-go-on = Is the licence of the entry right all the same? [y/n]
publish-mirrors = { $count } entries from public lists, each with its source
publish-new-entry = { $count ->
        [one] This makes a new entry.
       *[other] This makes { $count } new entries.
    } For a new version of one of your entries, use --replace SLUG.
publish-next-alone = Next: <cmd>{ $kreisnetz } web</cmd> · <cmd>{ $kreisnetz } export site FOLDER</cmd> · <cmd>{ $kreisnetz } invite</cmd>
publish-not-held = No other node is known to hold this yet. Keep the node running; it passes the change on.
publish-nothing = Nothing to publish; the catalog of { $name } stays as it is.
publish-nothing-ever = Nothing to publish; the catalog of { $name } has no entries yet.
publish-profile-contact = Public contact (from your profile): { $contact }
publish-reason = Reason: { $reason }
publish-repeat-go-on = Publish it all the same? [y/n]
publish-secret-key = seems to hold a private key
publish-secret-login = seems to hold an address with a password in it
publish-secret-name = has a name that is usual for files with passwords or keys
publish-secret-password = seems to set a password
publish-secret-token = seems to hold an access token
publish-secrets = These files look as if they hold passwords, keys or access tokens:
publish-secrets-go-on = Have you checked each one, and may all of them become public? [y/n]
publish-shared = For each of these assets:
publish-warnings-above = { $count ->
        [one] Please also read the warning above.
       *[other] Please also read the warnings above.
    }
publish-what = Name what to publish, such as: <cmd>{ $kreisnetz } publish konzept.pdf</cmd>. To write an entry: <cmd>{ $kreisnetz } new KIND</cmd>
publish-whole-folder = the whole folder
publish-withdraw = withdrawn
publish-would = Would change the catalog of { $name }:
publish-would-first = Would publish the catalog of { $name } for the first time:
publish-yes-no-or-correct = Please answer y, n or c.
