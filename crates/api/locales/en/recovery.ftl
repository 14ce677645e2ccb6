# The recovery sheet and `recover`.

sheet-title =
    kreisnetz recovery sheet{ $count ->
        [one] {""}
       *[other] {" "}{ $number } of { $count } (a recovery needs { $needed })
    }
sheet-facts =
    { $name }
    Check digits: { $digits }
    Id: { $id }
    Network: { $network }
    Created: { $day }
sheet-screen =
    This is your recovery key. Copy this page by hand and put it in the safe.
    It is stored nowhere and cannot be shown again. If the machine is lost or
    broken into, you need it and the charter for: kreisnetz recover

    For a printed sheet that includes the charter, press Ctrl-C and add
    --sheet FILE.html to the command
sheet-purpose =
    This is your recovery key. Whoever has it can publish in your name. Print this
    sheet, put it in the safe, and delete the file. The key is stored nowhere else
    and never expires. If it is lost or stolen, you need a new identity.
sheet-purpose-shared =
    This is one of { $count } recovery keys. Whoever has { $needed } of them can publish in your name.
    Print this sheet, keep it apart from the others, and delete the file. The key is
    stored nowhere else and never expires. You need a new identity if you have fewer
    than { $needed } left, or if somebody else gets { $needed }.
sheet-use =
    If the machine is lost or broken into, or a disk or image has left your control:
    install kreisnetz on a clean machine and run "kreisnetz recover". Type in the
    key; case does not matter. Check the name, the check digits and the list of
    entries, confirm, and start the node. Help: kreisnetz help recovery
sheet-no-charter =
    The data below is public. "kreisnetz recover --sheet FILE" reads it. You also
    need the charter of your network: restore a backup, or first run
    "kreisnetz connect INVITATION" with an invitation from any member.
sheet-data =
    The data below is public. "kreisnetz recover --sheet FILE" reads it. If you
    have only the paper and no backup, first run "kreisnetz connect INVITATION"
    with an invitation from any member.

recover-key =
    { $number ->
        [one] Recovery key (8 groups):
       *[other] Recovery key of another sheet (8 groups):
    }
recover-title = Recovery of { $name }
leave-title = { $name } leaves the network; its entries and vouches stay
recover-network = Charter
recover-digits = check digits { $digits }
recover-source = Catalog
recover-source-home = from this machine, signed { $day }
recover-source-trusted = from this machine, without the changes that it did not sign
recover-source-file = from the file, signed { $day }
recover-source-network = from other nodes, signed { $day }
recover-source-none = none was found; it starts empty
recover-peers = Other nodes
recover-answered = { $answered } of { $asked } answered
recover-entries =
    { $count ->
        [one] 1 entry to publish:
       *[other] { $count } entries to publish:
    }
recover-dropped = Left out: { $slugs }
recover-more = and { $count } more; --dry-run --json lists all
recover-ignored = A newer catalog has these changes. They are undone, unless you name them with --keep SLUG:
recover-added = added
recover-changed = changed
recover-removed = removed
recover-withdrawn = withdrawn ({ $reason })
recover-check = If your key was stolen, this list may contain the thief's work. Leave entries out with --drop SLUG, or start from a backup from before the theft with --from FILE.
hint-timeout-leave = run kreisnetz leave again when other members can be reached
error-timeout-leave = no other member has confirmed that it holds your last catalog and its files, so the keys were kept
hint-usage-leave_trustee = hand over first, by a change of the charter: kreisnetz help charter
error-usage-leave_trustee = a trustee cannot leave
leave-done = You have left, and the keys are destroyed. Disable the service, and keep the recovery sheet: kreisnetz recover undoes this.
leave-go-on = This is your last publication. Your entries and vouches stay in the network. Once other members hold them, the keys on this machine are destroyed. Leave? [y/N]
recover-stolen = The network has changes in your name that this machine did not make. Was the signing key stolen? If so, they are discarded and their files are recalled. [y/N]
recover-go-on = This catalog will be signed with a new key, and all earlier keys will stop counting. Sign it? [y/N]
recover-done = Signed with new keys, in epoch { $epoch } (the time of the recovery in Unix seconds). Other counties learn of it once the node runs.
recover-peer-id = Peer id
recover-next = Next: { $command } · put the sheet back in the safe

warning-recover_offline = no other node answered, so the network may have a newer catalog than this one
warning-recover_missed_newer = another node has a newer catalog, but its download failed; signing this catalog discards the newer changes
warning-recover_no_charter = no charter with trustees was found; get charter.cbor from a member and run: kreisnetz charter take FILE
warning-recover_catalog_only = only the catalog and its files are taken from the backup; for its settings and proposals, first run: kreisnetz backup restore FILE
warning-recover_recalls = the versions with files of the thief are recalled by their number. If the thief kept one of your numbers, your version is recalled too: publish it again under a new number
warning-recover_store = the store was damaged and has been replaced; the old one is { $where }
warning-recover_trustee = the charter names the old peer id of this trustee. Members learn the new one by themselves. For new members, propose addresses that end in /p2p/{ $where } with: kreisnetz charter propose --address

error-usage-sheet_in_home = { $file } is inside the home, where the sheet would be lost or stolen with the machine
hint-usage-sheet_in_home = name a file elsewhere, such as on a USB stick
hint-missing_input-sheet = name the file of the recovery sheet with --sheet FILE, or run the command in a terminal
hint-missing_input-charter = get charter.cbor from any member and give --network FILE, or give the file of the sheet with --sheet FILE
error-import_invalid-group = group { $group } of the recovery key is mistyped
error-import_invalid-groups = the recovery key has 8 groups, not { $groups }
hint-import_invalid-mistyped = compare it with the sheet; each group has five characters
error-import_invalid-no_sheet = { $file } is not a recovery sheet
hint-import_invalid-no_sheet = name the file that kreisnetz init wrote, or leave out --sheet and type the key in
error-import_invalid-sheet_data = the data at the end of { $file } is damaged: { $why }
hint-import_invalid-sheet_data = leave out --sheet, type the key in, and give --network FILE
error-import_invalid-source_file = { $file } cannot be read: { $why }
error-signature_invalid-sheet = this is not a recovery key of { $name } (check digits { $digits })
hint-signature_invalid-sheet = use the sheet with these check digits
error-already_initialised-other_sheet = the sheet belongs to { $sheet_name } (check digits { $sheet_digits }), but { $home } belongs to { $name } (check digits { $digits })
hint-already_initialised-other_sheet = use this home's sheet, or another home with --home DIR
error-key_missing-sheets = { $needed } different recovery sheets are needed, not { $found }
hint-key_missing-sheets = give --sheet FILE once for each sheet
error-key_missing-undelegated = the signing key { $key } does not match { $path }: { $why }
error-timeout-unreachable = no other node answered ({ $asked } tried), so your newest catalog is unknown; nothing was changed
hint-timeout-unreachable =
    behind a proxy, put this before the command: KREISNETZ_PROXY__URL=http://proxy.intern:3128
    check the connection with kreisnetz doctor --pre charter.cbor, or give a newer one with --network FILE
    take the catalog from a backup or bundle: --from FILE
hint-timeout-held_catalog =
    check the connection with kreisnetz doctor, or give a newer charter with --network FILE
    continue with the catalog on this machine, which may be old: --offline
error-timeout-private = no other node answered, and private addresses such as { $address } are dialled only if network.private_ranges allows them; nothing was changed
hint-timeout-private =
    put your address range before the command, such as: KREISNETZ_NETWORK__PRIVATE_RANGES=10.0.0.0/8
    after the recovery, make it permanent: kreisnetz config set network.private_ranges '["10.0.0.0/8"]'
error-not_found-no_addresses = there is no catalog here, and no address of another node is known
hint-not_found-no_addresses =
    give the charter of your network: --network FILE
    take the catalog from a backup or bundle: --from FILE
    start with an empty catalog: --offline
error-not_found-own_catalog = neither this machine nor the nodes that answered have your catalog
hint-not_found-own_catalog =
    try again later, or take it from a backup or bundle: --from FILE
    start with an empty catalog: --offline
error-not_found-key_identity = no member with this recovery key was found
hint-not_found-key_identity = give the file of the sheet with --sheet FILE, a backup with --from FILE, or a newer charter with --network FILE
error-import_invalid-absent_entries = the catalog lists entries whose content is missing and that the charter does not block ({ $missing }): { $slugs }
hint-import_invalid-absent_entries = take another backup or bundle with --from, or a newer charter with --network; to give an entry up, name it with --drop
error-not_found-not_in_file = { $file } has no catalog of { $name }
hint-not_found-not_in_file = take a backup of your own, or ask a member for a bundle: kreisnetz export bundle -o FILE
error-not_found-pattern = no entry matches "{ $pattern }"
hint-not_found-pattern = kreisnetz recover --dry-run lists the entries
error-expectation_failed-recover = the new catalog was not signed: { $why }
hint-expectation_failed-recover = if no higher epoch is possible, somebody else has your recovery key: kreisnetz help recovery
