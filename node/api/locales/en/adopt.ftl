adopt-ahead = You keep { $version }. On offer is { $offered }, which is not newer.
adopt-earlier = Still recorded as present: { $version }
adopt-earlier-warned = The warning about { $version } stays open
adopt-files =
    { $count ->
        [one] 1 file
       *[other] { $count } files
    }, { $size } verified and stored on this machine
adopt-go-on = This adoption will be published on behalf of your county. Sign it? [y/n]
adopt-is-gone = You also had { $version }. Have you already removed it everywhere? [y/N]
adopt-licence = Licence
adopt-needs = Needs
adopt-next = Next: <cmd>{ $kreisnetz } adoptions</cmd>
adopt-not-saved = No folder was written. To get one: <cmd>{ $kreisnetz } download { QUOTE($ref) }</cmd>
adopt-published = Your catalog now lists { $name }: { $stage }
adopt-record-go-on = Record this version on this machine? [y/n]
adopt-recorded = Recorded on this machine: { $version }. Nothing was published
adopt-resolve = Once you no longer have that version: <cmd>{ $kreisnetz } resolve { QUOTE($release) } --gone</cmd>
adopt-saved = Saved in { $to }
adopt-unchanged = Your catalog already lists { $name }: { $stage }. Nothing was published
adopt-version = Version
adopt-version-dated = of { $day }
adopt-version-private = stays on this machine and in its backups
adopt-would-fetch =
    { $count ->
        [one] 1 file
       *[other] { $count } files
    }, { $size }: would fetch at most { $missing }, from: { $holders }
adopt-would-held =
    { $count ->
        [one] 1 file
       *[other] { $count } files
    }, { $size }: here already.
