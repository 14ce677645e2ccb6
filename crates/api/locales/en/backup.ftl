# Backups of a home.

backup-done =
    Backup written: { $file }, { $size }: catalog seq { $seq } with { $entries ->
        [one] 1 entry
       *[other] { $entries } entries
    }, { $members ->
        [one] 1 file
       *[other] { $members } files
    }
backup-would = Would write { $file }.
backup-without = It holds no key; other counties' catalogs come back from the network.
warning-backup_during_alarm = heads that were signed elsewhere are not acknowledged, so this backup holds the catalog as it was before them; no older backup was removed. See: kreisnetz status
backup-review = Only the catalog is signed. Anybody who had access to this backup could have changed its proposals and the following. Check them before the node runs.
backup-charter = Charter: check digits { $digits }
backup-go-on = Restore this backup? [y/N]
backup-digits = Check digits
backup-outside = Outside the home, and not in it: { $paths }
backup-lacking-files = The node does not have the files of these entries, so the backup lacks them: { $slugs }
backup-removed = Removed, beyond backup.keep: { $file }
backup-next = Next: copy it to another building · kreisnetz backup verify { $file }
backup-holds =
    { $file } is whole: { $county }, { $day }, catalog seq { $seq } with { $entries ->
        [one] 1 entry
       *[other] { $entries } entries
    }, { $members ->
        [one] 1 file
       *[other] { $members } files
    }
backup-would-restore =
    Would restore { $county }, { $day }, catalog seq { $seq } with { $entries ->
        [one] 1 entry
       *[other] { $entries } entries
    }, into { $home }.
backup-restored =
    Restored into { $home }: { $county }, { $day }, catalog seq { $seq } with { $entries ->
        [one] 1 entry
       *[other] { $entries } entries
    }
backup-replaced = Before
backup-restored-next = Next: kreisnetz recover, with the recovery sheet. It creates the keys and fetches your newest catalog.
backup-none = There are no backups.

error-import_invalid-backup = { $file } is not a backup: { $why }
error-import_invalid-identity = { $file } is not an identity: { $why }
error-hash_mismatch-backup = { $path }: { $why }
error-hash_mismatch-absent_entry = the catalog in { $file } lists the entry { $slug }, but its content is missing
error-hash_mismatch-catalog = the catalog in { $file } fails verification
error-already_initialised-restore = { $home } is not empty

hint-import_invalid-identity = init writes identity.cbor into the home
hint-import_invalid-backup = kreisnetz backup create DIR makes one
hint-hash_mismatch-backup = take another copy of it, or an older one: kreisnetz backup list DIR
hint-already_initialised-replace = --replace moves what is there aside; --home DIR restores elsewhere
hint-missing_input-backup_dir = name a folder, or set a default: kreisnetz config set backup.dir DIR
