### What helps after the error of the same name: one to three lines, each a command or an act.

hint-address_in_use = stop the other program, or choose another port, such as: { $kreisnetz } config set network.listen /ip4/0.0.0.0/tcp/4481
hint-address_in_use-listener = stop the other program, or choose another port: { $kreisnetz } config set { QUOTE($key) } ADDRESS
hint-address_in_use-socket = stop the other program, or name another path with { $key }

hint-already_initialised =
    { $kreisnetz } status
    to begin another one: --home DIR
hint-already_initialised-address = to change the address: { $kreisnetz } config set network.external HOST:4480
    an internal IP address must also be in network.private_ranges
hint-already_initialised-identity = only if its recovery sheet is lost or stolen, give it up by adding: --replace { $id }
hint-already_initialised-member =
    to replace a lost machine: { $kreisnetz } recover --sheet FILE
    only if the recovery sheet is lost too: { $kreisnetz } init --new-identity
hint-already_initialised-other_sheet = use this home's sheet, or another home with --home DIR
hint-already_initialised-replace = --replace moves what is there aside; --home DIR restores elsewhere

hint-ambiguous = use one of these names, or the id
hint-ambiguous-erasure = name the release by its ID. The listed one is { $listed }; the last one that you withdrew is { $last }
hint-ambiguous-identities = ask for the id by telephone; { $kreisnetz } pending shows ids and check digits

hint-blocked = { $kreisnetz } charter lists what the trustees have blocked; ask one of them for the reason
hint-blocked-copy = to use the copy that your county adopted all the same: --despite-recall
hint-blocked-hidden = to show it again: { $kreisnetz } trust { QUOTE($ref) } --forget
hint-blocked-policy = to end this local block: { $kreisnetz } trust { QUOTE($publisher) } --forget

hint-config_invalid =
    { $kreisnetz } config check
    { $kreisnetz } config show --origin
hint-config_invalid-charter = copy charter.cbor there from a backup or from a member
hint-config_invalid-file_system = use a local Linux file system such as ext4, which has permissions, locks and sockets; in WSL, not a folder below /mnt/c
hint-config_invalid-key_log = unset { $key }
hint-config_invalid-no_socket = move the file away, or name another path with { $key }
hint-config_invalid-not_saved = to see the value that still applies: { $kreisnetz } config get { QUOTE($key) }
hint-config_invalid-proxy = { $kreisnetz } config set proxy.url http://proxy.intern:3128; from a wpad.dat or .pac file, take the host and port after PROXY
hint-config_invalid-proxy_password = write the name and the password that the proxy wants into the file
hint-config_invalid-public_links = Enter the addresses of your legal notice and privacy statement: { $kreisnetz } config set { QUOTE($key) } URL
hint-config_invalid-signing_key = { hint-key_missing }
hint-config_invalid-socket_folder = create its folder and let the node write there; under systemd, add it to ReadWritePaths=
hint-config_invalid-syntax = the file is not valid TOML. Correct it in an editor; { $kreisnetz } config check names the line
hint-config_invalid-web_off =
    { $kreisnetz } config set web.enabled true
    then restart the node; as a service: sudo systemctl restart { $service_unit }

hint-config_unknown_key = correct the name, or remove the setting: { $kreisnetz } config unset KEY
hint-config_unknown_key-nearest = did you mean "{ $nearest }"?

hint-declined = to go ahead, run it again and answer yes

hint-declined-unchanged = the text is unchanged; if your editor is still open, make it wait: EDITOR="code --wait"
hint-degraded = { $kreisnetz } status

hint-disk_full = free some space, then run it again

hint-disk_full-files = free some space, or lower assets.total or assets.free_min and restart the node; then run it again
hint-disk_full-not_saved = choose a place where you may write and that has room: --to DIR
hint-draft_invalid = correct them and run the command again

hint-draft_invalid-findings = remove what is private; if all of it may become public, add: { $flags }
hint-draft_invalid-licence = correct the licence or its file; if both are right, add: { $flags }
hint-draft_invalid-repeat = if that is intended, add: --allow-repeat
hint-draft_invalid-secrets = remove real secrets, and change them; for each harmless file or folder, add: --allow-secret PATH
hint-encoding_invalid = fetch it again from another source
hint-encoding_invalid-entry_files = for the reasons: { $kreisnetz } show { QUOTE($ref) }

hint-encoding_invalid-hazard = ask the publisher to publish them without it
hint-encoding_invalid-node_file = restart the node; if this happens again, somebody may have taken over its user account
hint-exists = choose another name, or edit what is there
hint-exists-busy = wait until it has ended, and run this command again
hint-exists-conflict = carry the release's change over to your file, and add --keep { QUOTE($path) }. To take the release's file instead, move yours away
hint-exists-occupied = each version needs a new or empty folder: --to DIR
hint-exists-site = no earlier export wrote this file; move it away, or name another folder
hint-exists-site_link = the export follows no symbolic link; remove the link, or choose another folder
hint-exists-yes = replace it with --yes

hint-expectation_failed = { $kreisnetz } publish --dry-run
hint-expectation_failed-charter_outdated = make it again: { $kreisnetz } charter propose
hint-expectation_failed-charter_unrelated = to change networks, ask for an invitation, and see which blocks end: { $kreisnetz } connect INVITATION --dry-run
hint-expectation_failed-download = see what is on offer now, and then repeat the command: { $kreisnetz } show { QUOTE($ref) }

hint-expectation_failed-recover = if this happens again, somebody else may have your recovery key: kreisnetz help recovery
hint-expectation_failed-shown = run the command again and look at the changes
hint-files_incomplete = run it again when more nodes are online
hint-files_incomplete-adoption =
    run it again when more nodes are online
    { $kreisnetz } adopt { QUOTE($ref) } --no-files
hint-files_incomplete-not_held = run the command again; it then fetches what is missing

hint-hash_mismatch = run it again when more nodes are online
hint-hash_mismatch-backup = take another copy of it, or an older one: { $kreisnetz } backup list DIR
hint-hash_mismatch-checksum = ask the publisher to publish the files again
hint-hash_mismatch-connect_bundle = ask a member for a new bundle or an invitation
hint-hash_mismatch-invitation = check that the invitation was copied correctly, or ask for a new one
hint-hash_mismatch-site = tell the operator of the site, or ask a member for an invitation

hint-home_in_use =
    { $kreisnetz } status
    stop the other one first

hint-home_in_use-connect = stop the node, run this command again, and start the node
hint-home_in_use-version = restart the node; as a service: sudo systemctl restart { $service_unit }
hint-import_invalid = correct the file at the reported position
hint-import_invalid-absent_entries = take another backup or bundle with --from, or a newer charter with --network; to give an entry up, name it with --drop
hint-import_invalid-application = copy the whole command from the e-mail, with both quotation marks
hint-import_invalid-backup = { $kreisnetz } backup create DIR makes one
hint-import_invalid-backup_version = choose another backup, or install the version that wrote this one; no data was changed
hint-import_invalid-bare = make a checkout with git clone, and publish that
hint-import_invalid-bundle =
    kreisnetz export bundle -o FILE makes one, at another county
    to describe your own software: { $kreisnetz } new service
    to import a publiccode.yml: { $kreisnetz } publish FILE
hint-import_invalid-bundle_charter = ask a member for a new bundle or an invitation
hint-import_invalid-bundle_version = install the same version of kreisnetz on both machines, and export the bundle again
hint-import_invalid-changing = wait until the file is complete, and run the command again
hint-import_invalid-charter = a member writes one with: kreisnetz charter show -o FILE
hint-import_invalid-charter_incomplete = do not sign it; ask for a new proposal
hint-import_invalid-charter_irregular = do not sign it; update kreisnetz or ask for a new proposal
hint-import_invalid-document_link = name the file itself
hint-import_invalid-document_unreadable = check its name, its size and its permissions
hint-import_invalid-download = fetch the file with a browser, then: { $kreisnetz } import FILE
hint-import_invalid-empty = name a file or a folder with content
hint-import_invalid-export_ignored = if they may be public, remove the rule from .gitattributes and commit that, or publish a copy of the folder
hint-import_invalid-git = git must be installed, the checkout must belong to you, and a partial clone must have all files of its commit
hint-import_invalid-identity = init writes identity.cbor into the home
hint-import_invalid-invitation_download =
    open the start page of the public catalog in a browser, and copy the invitation from there
    behind a proxy, first run: { $kreisnetz } config set proxy.url http://proxy.intern:3128
hint-import_invalid-invitation_html = open the address in a browser: it may be wrong, or a proxy may ask you to log in
hint-import_invalid-invitation_page = give the address of the public catalog's start page, or copy the invitation from that page
hint-import_invalid-login = fetch the file with a browser, then: { $kreisnetz } import FILE
hint-import_invalid-mistyped = compare it with the sheet; each group has five characters
hint-import_invalid-no_commit = only what is committed is published: git commit
hint-import_invalid-no_history = get the history with git fetch --unshallow, or give the notes with --notes FILE
hint-import_invalid-no_publiccode = check that it is the right file
hint-import_invalid-no_sheet = name the file that { $kreisnetz } init wrote, or leave out --sheet and type the key in
hint-import_invalid-not_a_file = pipes, devices and folders are not read; save the content as a file
hint-import_invalid-not_text = save the file as UTF-8
hint-import_invalid-other_backup = choose one of your own: { $kreisnetz } backup list
hint-import_invalid-package_name = rename the package, which is published at the top of the folder
hint-import_invalid-packages = list the new files and their version in the entry, or first remove those that you no longer offer: { $kreisnetz } edit SLUG
hint-import_invalid-proposal = restore the file from a backup, or delete it
hint-import_invalid-sheet_data = leave out --sheet, type the key in, and give --network FILE
hint-import_invalid-tree = publish it as an archive, made with tar or with: git archive -o NAME-1.0.tar.gz HEAD
hint-internal = { $kreisnetz } status

hint-interrupted = run it again; completed work is kept

hint-key_missing = with the node stopped and your recovery sheet at hand: { $kreisnetz } recover
hint-key_missing-credential = the unit { $service_unit } needs LoadCredentialEncrypted=; see docs/manual.md, "Encrypting the signing key"
hint-key_missing-renew = renew the credential: sudo systemd-creds encrypt --name=signing.key { $where } { $settings_folder }/signing.key.cred && sudo systemctl restart { $service_unit } && sudo shred -u { $where }
hint-key_missing-sheets = give --sheet FILE once for each sheet

hint-missing_input = give the value with its flag
hint-missing_input-answers = add them, or run the command in a terminal. If a published entry was not recognised, name it with --replace SLUG
hint-missing_input-backup_dir = name a folder, or set a default: { $kreisnetz } config set backup.dir DIR
hint-missing_input-backup_settings = read them with --dry-run; if they are yours, add: --accept-settings
hint-missing_input-changes =
    name yours with --keep SLUG, and the others with --revert SLUG; '*' stands for all that you have not named
    --revert publishes your earlier copy; if you have erased text in it since, give --drop SLUG
    at a terminal and without --yes, you are asked
hint-missing_input-charter = get charter.cbor from any member and give --network FILE, or give the file of the sheet with --sheet FILE
hint-missing_input-choice = choose from: { TERM($allowed, $vocabulary) }
hint-missing_input-digits = compare the check digits { $digits } with a trustee by telephone, then give --yes
hint-missing_input-edit_files = confirm in a terminal, or run the command in an empty folder to keep the published files
hint-missing_input-editor = leave out --yes, save the output as NAME.toml, fill it in and publish it
hint-missing_input-flag = give { $flag }
hint-missing_input-incomplete = publish an archive of a fresh, complete clone (tar --exclude-vcs), or confirm in a terminal
hint-missing_input-init =
    for example: { $kreisnetz } { $start } --county Uelzen --contact digital@kreis.example --sheet /media/usb/sheet.html
    in a terminal, init asks for these values
hint-missing_input-lapsing =
    if all members are genuine, list them in the charter: --keep-members
    for each that may be a thief's fake, add: --drop COUNTY
hint-missing_input-like = name the county, for example: { $kreisnetz } list others uelzen
hint-missing_input-neighbours = name the county, for example: { $kreisnetz } list neighbours uelzen
hint-missing_input-network =
    to join one, ask a member for an invitation and run: { $kreisnetz } init INVITATION
    with a charter file instead: { $kreisnetz } init --network FILE
    to found a new network: { $kreisnetz } init --found
hint-missing_input-predecessor = for a new version, add --replace { $slug }; for a new entry, add --title with a title of its own
hint-missing_input-put_back =
    add --put-back after a snapshot or a copy was restored, and otherwise --put-back=false
    at a terminal and without --yes, you are asked
hint-missing_input-question = for a question, give --title and --task
hint-missing_input-recall_versions = give { $ref }@VERSION, --before VERSION or --all; for a list: { $kreisnetz } show { QUOTE($ref) } --versions
    .form = Tick at least one.
hint-missing_input-sheet = name the file of the recovery sheet with --sheet FILE, or run the command in a terminal

hint-missing_input-stolen =
    add --stolen=false if your county made all of them, and otherwise --stolen
    at a terminal and without --yes, you are asked
hint-missing_input-take_lapsing =
    to keep a member that has joined since the proposal, make it again: { $kreisnetz } charter propose
    if the trustees mean to end these memberships, add: --drop { $names }
hint-missing_input-vouches =
    name yours with --keep SLUG, or members may be expelled; name the others with --drop SLUG
    at a terminal and without --yes, you are asked
hint-moved = publish on the other machine; to move the county back here, stop the node and run: { $kreisnetz } recover

hint-network_mismatch = put the charter back, or use another --home
hint-network_mismatch-bundle = ask for a bundle of your own network
hint-network_mismatch-charter = a test network and a real one never mix; use a new home: kreisnetz init --network FILE --home DIR
hint-network_mismatch-connect = to read both networks, choose another folder with --home

hint-network_mismatch-invitation =
    to change to that network, ask one of its members for an invitation, then: { $kreisnetz } connect INVITATION
    to read both networks, choose another folder with --home
hint-no_holder = run it again when more nodes are online
hint-no_holder-adoption = to report the use without the files, repeat the command with --no-files
hint-no_holder-no_room = there is no room for these files at { $names }; ask the administrators there to raise assets.total (one publisher gets a quarter of it, and can send twice that much in a day), or to free disk space
hint-no_holder-past = ask { $publisher } for this version, or take the current one: { $kreisnetz } download { QUOTE($ref) }
hint-no_holder-site = try again later, or get the files from the entry's page: { $url }
hint-node_busy = try again in a few seconds

hint-node_not_running =
    sudo systemctl start { $service_unit }
    { $kreisnetz } run
hint-node_not_running-broken_off = { $kreisnetz } status
hint-node_not_running-peers =
    to see who takes part: { $kreisnetz } list counties
    to see connections, start the node: { $kreisnetz } run
    or as a service: sudo systemctl start { $service_unit }
hint-node_not_running-web = restart it to apply the settings; as a service: sudo systemctl restart { $service_unit }

hint-node_starting = { $kreisnetz } status --wait

hint-not_admitted = kreisnetz help admission

hint-not_found = { $kreisnetz } search WORD
hint-not_found-after = ask for the list again
hint-not_found-compare_counties =
    to see what a county offers: { $kreisnetz } show COUNTY
    to see who takes part: { $kreisnetz } list counties
    to compare entries: { $kreisnetz } compare uelzen/heidehelfer coesfeld/raumkauz
hint-not_found-county = a county has a slug, an AGS or an official name: uelzen, 03360, Uelzen
hint-not_found-file = check the path; missing folders are not created
hint-not_found-held_version = recorded versions: { $versions }
hint-not_found-identity =
    use the command from its e-mail, which contains the identity
    its node makes itself known once it is connected: { $kreisnetz } pending
hint-not_found-instance =
    to list the instances: ls /etc/kreisnetz/instances
    to create it: sudo kreisnetz-instance add { $name }
hint-not_found-invitation =
    name the public address of this node: { $kreisnetz } config set network.external HOST:4480
    an internal IP address must also be in network.private_ranges
    then restart the node; it publishes the address within seconds
    without a connection, pass on a file: { $kreisnetz } export bundle -o FILE
hint-not_found-key = { $kreisnetz } config show
hint-not_found-key_identity = give the file of the sheet with --sheet FILE, a backup with --from FILE, or a newer charter with --network FILE
hint-not_found-local_release = give COUNTY/SLUG or a county; to list the open warnings: { $kreisnetz } inbox
hint-not_found-mirror = each mirrored entry names its source: { $kreisnetz } show NAME
hint-not_found-nearest = did you mean "{ $nearest }"?
hint-not_found-no_addresses =
    give the charter of your network: --network FILE
    take the catalog from a member's bundle: --from FILE
    start with an empty catalog: --offline
hint-not_found-no_backup = make one: { $kreisnetz } backup create
hint-not_found-no_catalog = it may not have joined yet, or its catalog is on the way: { $kreisnetz } peers
hint-not_found-no_files = its links and contacts: { $kreisnetz } show { QUOTE($ref) }
hint-not_found-no_readme = list its files: { $kreisnetz } show { QUOTE($ref) } --files
hint-not_found-nobody_to_ask =
    ask a member to run "export bundle -o FILE", and add: --from FILE
    if your network has no other member, or this copy is the newest, add: --offline
hint-not_found-not_in_file = take a backup of your own, or ask a member for a bundle: kreisnetz export bundle -o FILE
hint-not_found-old_catalog = If that identity is still a member, wait until { $kreisnetz } status reports no lag. Otherwise import a bundle or a backup that has its catalog.
hint-not_found-own_asset = { $kreisnetz } list mine
hint-not_found-own_catalog =
    try again later, or take it from a backup or bundle: --from FILE
    start with an empty catalog: --offline
hint-not_found-pattern = { $kreisnetz } recover --dry-run lists the entries
hint-not_found-restore_first = restore it first: { $kreisnetz } backup restore --replace { QUOTE($backup) }
hint-not_found-saved_folder = say what it holds: { $kreisnetz } update { QUOTE($folder) } --from REF@VERSION
hint-not_found-site_record = the folders of outdated sites are named by: { $kreisnetz } status
hint-not_found-sync = this machine has data as of { $as_of }; to refresh it: { $kreisnetz } sync
hint-not_found-task_words = try another keyword, or choose "Other"
hint-not_found-topic = kreisnetz help
hint-not_found-undo = a withdrawal for legal reasons or for personal data is final, and so is a copy with publish --from
hint-not_found-undo_damaged = correct the entry with `{ $kreisnetz } edit`, or withdraw it
hint-not_found-undo_recall = to give the all-clear, or to recall again, see: kreisnetz help recall
hint-not_found-unlisted = a withdrawn release is named only by its ID; the last one that you withdrew is { $last }
hint-not_found-unpublished = backups begin after the first: { $kreisnetz } publish
hint-not_found-unresolved = check the name, or give the public IP address
hint-not_found-update_folder = name a folder; this lists them: { $kreisnetz } update
hint-not_found-update_offer = { $folder } keeps { $version } until there is a new offer. To take another, add --version; this lists them: { $kreisnetz } show { QUOTE($ref) } --versions
hint-not_found-version = for a list: { $kreisnetz } show { QUOTE($ref) } --versions
    .form = The entry's page lists the versions.
hint-not_found-vouch = your vouches: { $kreisnetz } vouch
hint-not_found-words = to search for it: { $kreisnetz } search { QUOTE($words) }

hint-not_initialised =
    to search and read: { $kreisnetz } connect INVITATION
    to publish: { $kreisnetz } init INVITATION
    if the home was lost, do not run init; see: kreisnetz help recovery
hint-not_initialised-reader = to take part with your county: { $kreisnetz } init

hint-not_initialised-restore = run it again: { $kreisnetz } backup restore { QUOTE($file) }
hint-not_ready = { $kreisnetz } status

hint-not_ready-systemctl = for the reason: sudo journalctl -u { $unit }
hint-outcome_unknown = { $kreisnetz } status
hint-outcome_unknown-check =
    check first: { $check }
    if the change is missing, repeat the command; nothing is done twice

hint-partial = run it again; completed work is kept

hint-permission_denied = run it with sudo: sudo kreisnetz{ $home_flag } …
hint-permission_denied-file_name = USB sticks and Windows shares forbid some characters in names. Choose a folder on a Linux file system with --to
hint-permission_denied-mode = chmod 600 { $path }
hint-permission_denied-no_links = FAT, exFAT and some network drives have no symbolic links; choose a folder on another drive: --to DIR
hint-permission_denied-not_saved = choose a place where you may write and that has room: --to DIR
hint-permission_denied-owner =
    sudo systemctl start { $service_unit }
    sudo kreisnetz{ $home_flag } run
hint-permission_denied-runs_as = this command runs as { $runs_as }, who owns the node's data, also when root calls it: let { $runs_as } use the file or folder (chown { $runs_as }, for a FAT stick mount -o uid={ $runs_as }), and keep it outside /root
hint-permission_denied-site = the site is written with your own rights, also under sudo; first run: sudo install -d -o $USER { $path }
hint-permission_denied-sudo = under sudo, the files that you name are opened with your own rights, without your supplementary groups: use your home folder. The node's own folders, and backup.dir, must be open to { $runs_as } (chown { $runs_as })
hint-permission_denied-system = only root can change the system settings: sudo kreisnetz{ $home_flag } config set --system …

hint-permission_denied-update = under sudo, the rights of your own login apply; for a folder of another user, become root with `sudo su -` first. All folders must be on one file system
hint-quota = { $kreisnetz } config show

hint-recalled = ask its publisher; `show` names the contact
hint-recalled-latest = choose another version, or give the all-clear first: { $kreisnetz } recall { QUOTE($ref) } --all-clear TEXT
hint-recalled-release =
    for the reason and a contact: { $kreisnetz } show { QUOTE($ref) }
    to take it all the same: --despite-recall
hint-recalled-unresolved = if the publisher confirms that they are safe: { $kreisnetz } resolve { QUOTE($ref) } --keep
hint-seq_exhausted = stop the node, then run on a clean machine: { $kreisnetz } recover

hint-signature_invalid = fetch it again from another source
hint-signature_invalid-charter_sheet = only the trustees of the previous version sign: { $kreisnetz } charter show FILE
hint-signature_invalid-sheet = use the sheet with these check digits

hint-signatures_missing = { $kreisnetz } charter show FILE
hint-signatures_missing-charter_majority =
    see whose signatures are missing: { $kreisnetz } charter show FILE
    if those trustees will never sign: --without-majority; nodes that hold their version must then take it by hand too
hint-signatures_missing-charter_proposal = ask a member for the charter in force: kreisnetz charter show -o FILE

hint-store_damaged =
    stop the node and check the newest backup: { $kreisnetz } backup verify
    restore it; the damaged data is moved aside: { $kreisnetz } backup restore --replace FILE
    without a backup: kreisnetz help backup
hint-store_damaged-lost = put the file back and restart the node; if it is lost: { $kreisnetz } backup restore --replace FILE
hint-store_damaged-missing = put the file back; if it is lost: { $kreisnetz } recover
hint-store_incompatible = install the version that last ran here, or move the data folder away to start afresh; no data was changed
hint-terminated = run it again; completed work is kept

hint-timeout =
    allow more time: --timeout 2min
    { $kreisnetz } status
hint-timeout-held_by = { $kreisnetz } peers
hint-timeout-held_catalog =
    check the connection with { $kreisnetz } doctor, or give a newer charter with --network FILE
    or ask a member to run "export bundle -o FILE", and add: --from FILE
    to undo whatever you did after the copy at hand, add: --offline
hint-timeout-invitation =
    behind a proxy, first run: { $kreisnetz } config set proxy.url http://proxy.intern:3128
    try again later, or ask for a new invitation
    without a connection, ask for a bundle, and name that file in place of the invitation
hint-timeout-invitation_proxy = the proxy does not let the connection through; for details: { $kreisnetz } doctor --pre { QUOTE($invitation) }
hint-timeout-leave = run { $kreisnetz } leave again when other members can be reached
hint-timeout-old_catalog = this machine may not know your latest erasures and recalls. Start the node, and try again once a member is connected. If none is left, import a recent bundle and add --offline
hint-timeout-private = allow your address range first, such as: { $kreisnetz } config set network.private_ranges '["10.0.0.0/8"]'
hint-timeout-site =
    the site has no catalogs either, tell its operator: { $url }: { $why }
    check the connection: { $kreisnetz } doctor
hint-timeout-stuck = check the disk and the log; if this lasts, restart the node
hint-timeout-sync =
    { $kreisnetz } doctor shows which outbound routes are open
    behind a proxy, first run: { $kreisnetz } config set proxy.url http://proxy.intern:3128
hint-timeout-sync_incomplete = run the command again later
hint-timeout-sync_private = private addresses are dialled only if network.private_ranges allows them, such as: { $kreisnetz } config set network.private_ranges '["10.0.0.0/8"]'
hint-timeout-sync_proxy = the proxy does not let the connection through; for details: { $kreisnetz } doctor
hint-timeout-unreachable =
    behind a proxy, first run: { $kreisnetz } config set proxy.url http://proxy.intern:3128
    check the connection with { $kreisnetz } doctor --pre charter.cbor, or give a newer one with --network FILE
    take the catalog from a backup or bundle: --from FILE

hint-timeout-web_certificate =
    send this message to the county with that address; its web server must send a valid, publicly trusted certificate with the whole chain
    if your proxy intercepts TLS, put its certificate into /usr/local/share/ca-certificates, then: sudo update-ca-certificates
hint-timeout-web_server =
    send this message to the county with that address: its node is stopped, or its web server does not pass /kreisnetz/ on to it
    if your proxy inspects TLS, it may refuse /kreisnetz/ itself; ask your data centre
hint-too_large = make it smaller; large texts belong in a file of an asset
hint-too_large-file = check that it is the right file
hint-too_large-files = leave out the largest files, and link to them instead
hint-too_large-response = request fewer entries at a time
hint-unknown_command = kreisnetz help
hint-unknown_command-actions = kreisnetz help { $parent }
hint-unknown_command-nearest = did you mean "{ $nearest }"?
hint-unknown_command-search =
    to search for it: { $kreisnetz } search { QUOTE($command) }
    all commands: kreisnetz help

hint-unknown_field = choose from the fields that are listed

hint-usage = kreisnetz help
hint-usage-allow = write KIND:PATH, such as comments:konzept.docx; the kinds are { $kinds }
hint-usage-answer_encoding = set the character encoding of your terminal program to UTF-8, and run the command again
hint-usage-argument_encoding =
    { hint-usage-answer_encoding }
    if this is the name of a file, rename the file
hint-usage-charter_address = for example --address uelzen=kreisnetz.example.de; if no address of its node is known yet, with the peer id: --address uelzen=/ip4/198.51.100.7/tcp/4480/p2p/12D3KooW…
hint-usage-charter_blocked = add --unblock { $id }
hint-usage-charter_few = add one with --trustee COUNTY, or --trustee FILE for its identity.cbor
hint-usage-charter_first = compare its check digits, then: { $kreisnetz } charter take FILE
hint-usage-charter_identity = the county needs an identity of this network: { $kreisnetz } init --network FILE
hint-usage-charter_invalid = a name has 1 to 100 bytes; the limits are 32 trustees, and 8 addresses for each
hint-usage-charter_no_member = ask for identity.cbor from its data folder, and give --trustee FILE
hint-usage-charter_no_start = { $kreisnetz } list counties
hint-usage-charter_no_trustee = { $kreisnetz } charter show
hint-usage-charter_not_blocked = { $kreisnetz } charter show --json lists the ids of blocked publishers
hint-usage-charter_twice = leave one out, or remove it with --drop ID
hint-usage-charter_unchanged = kreisnetz help charter
hint-usage-charter_unfounded = found a network first: kreisnetz help charter
hint-usage-command = kreisnetz help { $command }
hint-usage-compare_drop = leave out { $odd }: { $kreisnetz } compare { $refs }
hint-usage-compare_number =
    for example: { $kreisnetz } compare uelzen/heidehelfer coesfeld/raumkauz
    to see one entry or county: { $kreisnetz } show NAME
hint-usage-compare_replace = replace { $odd } with an entry of the kind { TERM($kind, of: "kind") }
hint-usage-compare_same = name different entries, after a search for example: { $kreisnetz } compare 1 2
hint-usage-connect_source = ask any member for an invitation; they get one with the command "invite"
hint-usage-document_date = write it like 31.01.2026. If the document names only a month or a year, give its first day
hint-usage-document_flags = to share several files as one entry, name their folder
hint-usage-draft_copy = to change that entry, name the file { $slug }.toml; for a new entry, delete the line "# kreisnetz: …"
hint-usage-edit_release = to offer that release, add --latest; to correct its details, publish its files again
hint-usage-editor = name an installed editor in VISUAL or EDITOR, such as EDITOR=nano
hint-usage-estimate = give both --cost-once and --cost-year, with --estimate if they are estimates
hint-usage-found_connected = to join it, leave out --found; to found another one, use a new home: --home DIR
hint-usage-from_other = run { $kreisnetz } update { QUOTE($folder) } --from { QUOTE($closer) }; if your version is right, confirm it at a terminal, without --yes
hint-usage-hide_own = { $kreisnetz } withdraw { QUOTE($slug) } --reason legal
hint-usage-host = give HOST, HOST:PORT (443, or 1024 and above), or https://HOST/kreisnetz with a public name; nodes use no other path
hint-usage-host_ascii = write the name as the DNS has it: { $value }
hint-usage-invalid_answer = type another one
hint-usage-invitation = copy all of it, from "kreisnetz:" to the 64 characters after the last comma; put it in quotes if it spans several lines
hint-usage-leave_trustee = hand over first, by a change of the charter: kreisnetz help charter
hint-usage-licence = give an SPDX identifier such as CC-BY-4.0 or DL-DE-BY-2.0, or "none"
hint-usage-list =
    choose topics, counties, neighbours, tasks, others, newest, most-used, all, or name a topic, a kind or a county
    to search for it: { $kreisnetz } search { QUOTE($words) }
hint-usage-name_alike = choose a name that includes your legal form: Zweckverband …, … GmbH
hint-usage-name_invalid = use 3 to 100 characters in Latin script, on one line
hint-usage-nearest = did you mean "{ $nearest }"?
hint-usage-new_kind = use { $kreisnetz } edit county, { $kreisnetz } edit node, { $kreisnetz } vouch or { $kreisnetz } recall
hint-usage-other_county =
    to take over a solution, get its files: { $kreisnetz } download { QUOTE($old) }/SLUG
    publish it as your own entry: { $kreisnetz } new asset
    then { $name } adds this with { $kreisnetz } edit SLUG: successor = "{ $own }/SLUG"
    all its users get a message with the command that follows it
hint-usage-page_url = the page of an entry ends in /entries/COUNTY/NAME; to read the catalogs of a public page: { $kreisnetz } connect URL
hint-usage-read_only = changes are made with the command line: kreisnetz help
hint-usage-recover_limit = leave entries out with --drop; to ignore what a thief has sent to other nodes, give --offline
hint-usage-row = search again (numbers are valid for ten minutes), or name the entry as county/name
hint-usage-sheet_in_home = name a file elsewhere, such as on a USB stick
hint-usage-sync_dry_run = it only fetches data; to see how old yours is: { $kreisnetz } status
hint-usage-task = The tasks: kreisnetz help tasks
hint-usage-vouch_member =
    if it is not genuine, ask the trustees for a block: { $kreisnetz } charter propose --block { QUOTE($name) } -o FILE
    once the charter lists or blocks it, you can withdraw your vouch
hint-usage-withdraw_vouch = { $kreisnetz } vouch { QUOTE($name) } --withdraw
hint-usage-wrong_proxy = such as --proxy http://proxy.intern:3128, or env or none

hint-vouch_limit =
    ask another county to vouch, or withdraw a vouch for a publisher that the charter lists or blocks:
    { $kreisnetz } vouch COUNTY --withdraw
hint-withdrawn = { $kreisnetz } search WORD
hint-withdrawn-copy = to use the copy that your county adopted all the same: --despite-recall
