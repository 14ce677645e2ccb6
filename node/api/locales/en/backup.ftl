backup-charter = Charter: check digits { $digits }
backup-digits = Check digits
backup-done =
    Backup written: { $file }, { $size }: catalog revision { $seq } with { $records ->
        [one] 1 record
       *[other] { $records } records
    }, { $members ->
        [one] 1 file
       *[other] { $members } files
    }
backup-files-restored = The files of the backup of { $day } are in place. Start the node again.
backup-go-on = Restore this backup? [y/n]
backup-holds =
    { $file } is whole: { $county }, { $day }, catalog revision { $seq } with { $records ->
        [one] 1 record
       *[other] { $records } records
    }, { $members ->
        [one] 1 file
       *[other] { $members } files
    }
backup-incomplete = { $file } can be restored, but is not complete: { $county }, { $day }, catalog revision { $seq }
backup-lacking-files = These files were damaged or missing at the node, so the backup lacks them: { $names }. See <cmd>kreisnetz help files_damaged</cmd>
backup-left-out = The backup had no room for the files of { $names }. It holds at most 100,000 files, and leaves space free on its disk. Save these with <cmd>{ $kreisnetz } download</cmd>.
backup-next = Next: copy it to another building · <cmd>{ $kreisnetz } backup verify { QUOTE($file) }</cmd>
backup-none = There are no backups.
backup-outside = Outside the home, and not in it: { $paths }
backup-removed = Removed, beyond backup.keep: { $file }
backup-replaced = Before
backup-restored =
    Restored into { $home }: { $county }, { $day }, catalog revision { $seq } with { $records ->
        [one] 1 record
       *[other] { $records } records
    }
backup-restored-downloads = What was downloaded after this backup is not recorded here. Download it again, or its recalls will not warn you.
backup-restored-next = Next: <cmd>{ $kreisnetz } recover</cmd>, with the recovery sheet. It creates the keys and fetches your newest catalog.
backup-review = Only the catalog is signed. Anybody who had access to this backup could have changed its proposals and the following. Check them before the node runs.
backup-without = It holds no key; other counties' catalogs come back from the network.
backup-would = Would write { $file }.
backup-would-restore =
    Would restore { $county }, { $day }, catalog revision { $seq } with { $records ->
        [one] 1 record
       *[other] { $records } records
    }, into { $home }.
