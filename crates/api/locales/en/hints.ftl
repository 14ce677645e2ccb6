# What helps, by slug: one to three lines, each a command or an act.
hint-internal = kreisnetz status
hint-not_ready = kreisnetz status
hint-usage = kreisnetz help
hint-usage-nearest = did you mean "{ $nearest }"?
hint-usage-command = kreisnetz help { $command }
hint-usage-row = search again (numbers are valid for ten minutes), or name the entry as county/name
hint-usage-wrong_proxy = such as --proxy http://proxy.intern:3128, or env or none
hint-unknown_command = kreisnetz help
hint-unknown_command-nearest = did you mean "{ $nearest }"?
hint-unknown_field = choose from the fields that are listed
hint-missing_input = give the value with its flag
hint-missing_input-flag = give { $flag }
hint-missing_input-digits = compare the check digits { $digits } with a trustee by telephone, then give --yes
hint-ambiguous = use one of these names, or the id
hint-partial = run it again; completed work is kept
hint-degraded = kreisnetz status
hint-files_incomplete =
    run it again when more nodes are online
    kreisnetz adopt REF --no-files
hint-files_incomplete-not_held = fetch it: kreisnetz show REF --file PATH -o FILE
hint-not_found = kreisnetz search WORD
hint-not_found-file = check the path; missing folders are not created
hint-not_found-county = a county has a slug, an AGS or an official name: uelzen, 03360, Uelzen
hint-not_found-no_catalog = it may not have joined yet, or its catalog is on the way: kreisnetz peers
hint-not_found-key = kreisnetz config show
hint-not_found-topic = kreisnetz help
hint-not_found-nearest = did you mean "{ $nearest }"?
hint-withdrawn = kreisnetz search WORD
hint-expectation_failed = kreisnetz publish --dry-run
hint-expectation_failed-shown = run the command again and look at the changes
hint-already_initialised =
    kreisnetz status
    to begin another one: --home DIR
hint-home_in_use =
    kreisnetz status
    stop the other one first
hint-address_in_use-socket = stop the other program, or name another path with { $key }
hint-address_in_use-listener = stop the other program, or choose another port: kreisnetz config set { $key } ADDRESS
hint-address_in_use = stop the other program, or choose another port, such as: kreisnetz config set network.listen /ip4/0.0.0.0/tcp/4481
hint-exists = choose another name, or edit what is there
hint-vouch_limit =
    ask another county to vouch, or withdraw one of your vouches:
    kreisnetz vouch COUNTY --withdraw
hint-recalled =
    ask its publisher; `show` names the contact
    to adopt it all the same: --despite-recall
hint-declined = run it again and answer yes, or use --yes
hint-draft_invalid = correct them and run the command again
hint-import_invalid = correct the file at the reported position
hint-import_invalid-not_a_file = pipes, devices and folders are not read; save the content as a file
hint-import_invalid-not_text = save the file as UTF-8
hint-too_large-file = check that it is the right file
hint-too_large-response = request fewer entries at a time
hint-too_large = make it smaller; large texts belong in a file of an asset
hint-not_initialised =
    to search and read: kreisnetz connect INVITATION
    to publish: kreisnetz init
    if the home was lost, do not run init; see: kreisnetz help recovery
hint-node_not_running-broken_off = kreisnetz status
hint-node_not_running =
    sudo systemctl start kreisnetz
    kreisnetz run
hint-node_starting = kreisnetz status --wait
hint-node_busy = try again in a few seconds
hint-config_invalid =
    kreisnetz config check
    kreisnetz config show --origin
hint-config_invalid-no_socket = move the file away, or name another path with { $key }
hint-config_invalid-proxy = kreisnetz config set proxy.url http://proxy.intern:3128; from a wpad.dat or .pac file, take the host and port after PROXY
hint-config_invalid-proxy_password = write the name and the password that the proxy wants into the file
hint-config_invalid-signing_key = { hint-key_missing }
hint-config_invalid-key_log = unset { $key }
hint-config_unknown_key = kreisnetz config show
hint-config_unknown_key-nearest = did you mean "{ $nearest }"?
hint-network_mismatch = put the charter back, or use another --home
hint-permission_denied = run it as the user of the node: sudo -u kreisnetz kreisnetz …
hint-permission_denied-mode = chmod 600 { $path }
hint-permission_denied-owner =
    sudo systemctl start kreisnetz
    sudo -u { $owner } kreisnetz run
hint-permission_denied-system = only root can change the system settings: sudo kreisnetz config set --system …
hint-permission_denied-runs_as = this command runs as { $runs_as }, who owns the node's data, also when root calls it: let { $runs_as } use the file or folder (chown { $runs_as }, for a FAT stick mount -o uid={ $runs_as }), and keep it outside /root
hint-signature_invalid = fetch it again from another source
hint-hash_mismatch = run it again when more nodes are online
hint-hash_mismatch-checksum = ask the publisher to publish the files again
hint-encoding_invalid = fetch it again from another source
hint-encoding_invalid-entry_files = for the reasons: kreisnetz show { $ref }
hint-not_admitted = kreisnetz help admission
hint-blocked = kreisnetz charter lists what the trustees have blocked; ask one of them for the reason
hint-blocked-policy = to end this local block: kreisnetz trust { $publisher } --forget
hint-seq_exhausted = stop the node, then run on a clean machine: kreisnetz recover
hint-moved = publish on the other machine; to move the county back here, stop the node and run: kreisnetz recover
hint-key_missing = with the node stopped and your recovery sheet at hand: kreisnetz recover
hint-no_holder = run it again when more nodes are online
hint-timeout =
    allow more time: --timeout 2min
    kreisnetz status
hint-timeout-stuck = check the disk and the log; if this lasts, restart the node
hint-timeout-held_by = kreisnetz peers
hint-outcome_unknown = kreisnetz status
hint-outcome_unknown-check =
    check first: { $check }
    if the change is missing, repeat the command; nothing is done twice
hint-disk_full = free some space, then run it again
hint-quota = kreisnetz config show
hint-store_damaged =
    stop the node and check the newest backup: kreisnetz backup verify
    restore it; the damaged data is moved aside: kreisnetz backup restore --replace FILE
    without a backup: kreisnetz help backup
hint-store_damaged-why = check the disk and the node's log, then try again; if it persists: kreisnetz backup restore --replace FILE
hint-store_damaged-export = { hint-store_damaged-why }
hint-store_damaged-lost = put the file back and restart the node; if it is lost: kreisnetz backup restore --replace FILE
hint-store_damaged-missing = put the file back; if it is lost: kreisnetz recover
hint-store_incompatible =
    install the version that wrote it
    or move store.redb out of the data folder and fetch your catalog again: kreisnetz recover
hint-interrupted = run it again; completed work is kept
hint-terminated = run it again; completed work is kept
