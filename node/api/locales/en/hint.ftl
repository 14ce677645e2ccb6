### What helps after the error of the same name: one to three lines, each a command or an act.

hint-address_in_use = stop the other program, or choose another port, such as: <cmd>{ $kreisnetz } config set network.listen /ip4/0.0.0.0/tcp/4481</cmd>
hint-address_in_use-listener = stop the other program, or choose another port: <cmd>{ $kreisnetz } config set { QUOTE($key) } ADDRESS</cmd>
hint-address_in_use-socket = stop the other program, or name another path with { $key }

hint-already_initialised =
    <cmd>{ $kreisnetz } status</cmd>
    to begin another one: --home DIR
hint-already_initialised-address = to change the address: <cmd>{ $kreisnetz } config set network.external HOST:4480</cmd>
    an internal IP address must also be in network.private_ranges
hint-already_initialised-identity = only if its recovery sheet is lost or stolen, give it up by adding: --replace { $id }
hint-already_initialised-member =
    to replace a lost machine: <cmd>{ $kreisnetz } recover --sheet FILE</cmd>
    only if the recovery sheet is lost too: <cmd>{ $kreisnetz } init --new-identity</cmd>
hint-already_initialised-other_sheet = use this home's sheet, or another home with --home DIR
hint-already_initialised-replace = --replace moves what is there aside; --home DIR restores elsewhere

hint-ambiguous = use one of these names, or the id
hint-ambiguous-erasure = name the release by its ID. The listed one is { $listed }; the last one that you withdrew is { $last }
hint-ambiguous-identities = ask for the id by telephone; <cmd>{ $kreisnetz } pending</cmd> shows ids and check digits

hint-blocked = <cmd>{ $kreisnetz } charter</cmd> lists what the trustees have blocked; ask one of them for the reason
hint-blocked-copy = to use the copy that your county adopted all the same: --despite-recall
hint-blocked-erasure = an entry is erased with all its releases. To erase what is blocked as well, add: { $names }
hint-blocked-hidden = to show it again: <cmd>{ $kreisnetz } trust { QUOTE($ref) } --forget</cmd>
hint-blocked-later = publish a new release, or first erase what is blocked: <cmd>{ $kreisnetz } withdraw { QUOTE($name) } --reason legal</cmd>
hint-blocked-policy = to end this local block: <cmd>{ $kreisnetz } trust { QUOTE($publisher) } --forget</cmd>

hint-config_invalid =
    <cmd>{ $kreisnetz } config check</cmd>
    <cmd>{ $kreisnetz } config show --origin</cmd>
hint-config_invalid-charter = copy charter.cbor there from a backup or from a member
hint-config_invalid-file_system = use a local Linux file system such as ext4, which has permissions, locks and sockets; in WSL, not a folder below /mnt/c
hint-config_invalid-key_log = unset { $key }
hint-config_invalid-no_socket = move the file away, or name another path with { $key }
hint-config_invalid-not_saved = to see the value that still applies: <cmd>{ $kreisnetz } config get { QUOTE($key) }</cmd>
hint-config_invalid-proxy = <cmd>{ $kreisnetz } config set proxy.url http://proxy.intern:3128</cmd>; from a wpad.dat or .pac file, take the host and port after PROXY
hint-config_invalid-proxy_password = write the name and the password that the proxy wants into the file
hint-config_invalid-public_links = Enter the addresses of your legal notice and privacy statement: <cmd>{ $kreisnetz } config set { QUOTE($key) } URL</cmd>
hint-config_invalid-signing_key = { hint-key_missing }
hint-config_invalid-socket_folder = create its folder and let the node write there; under systemd, add it to ReadWritePaths=
hint-config_invalid-syntax = the file is not valid TOML. Correct it in an editor; <cmd>{ $kreisnetz } config check</cmd> names the line
hint-config_invalid-web_off =
    <cmd>{ $kreisnetz } config set web.enabled true</cmd>
    then restart the node; as a service: <cmd>sudo systemctl restart { $service_unit }</cmd>

hint-config_unknown_key = correct the name, or remove the setting: <cmd>{ $kreisnetz } config unset KEY</cmd>
hint-config_unknown_key-nearest = did you mean "{ $nearest }"?

hint-declined = to go ahead, run it again and answer yes

hint-declined-unchanged = the text is unchanged; if your editor is still open, make it wait: EDITOR="code --wait"
hint-degraded = <cmd>{ $kreisnetz } status</cmd>

hint-disk_full = free some space, then run it again

hint-disk_full-files = free some space, or lower assets.total or assets.free_min and restart the node; then run it again
hint-disk_full-not_saved = choose a place where you may write and that has room: --to DIR
hint-draft_invalid = correct them and run the command again

hint-draft_invalid-findings = remove what is private; if all of it may become public, add: { $flags }
hint-draft_invalid-licence = correct the licence or its file; if both are right, add: { $flags }
hint-draft_invalid-repeat = if that is intended, add: --allow-repeat
hint-draft_invalid-secrets = remove real secrets, and change them; for each harmless file or folder, add: --allow-secret PATH
hint-encoding_invalid = fetch it again from another source
hint-encoding_invalid-entry_files = for the reasons: <cmd>{ $kreisnetz } show { QUOTE($ref) }</cmd>

hint-encoding_invalid-hazard = ask the publisher to publish them without it
hint-encoding_invalid-node_file = restart the node; if this happens again, somebody may have taken over its user account
hint-exists = choose another name, or edit what is there
hint-exists-busy = wait until it has ended, and run this command again
hint-exists-conflict = carry the release's change over to your file, and add --keep { QUOTE($path) }. To take the release's file instead, move yours away
hint-exists-conflict_removed = if you still need your file, add --keep { QUOTE($path) }. Otherwise delete it
hint-exists-occupied = each version needs a new or empty folder: --to DIR
hint-exists-site = no earlier export wrote this file; move it away, or name another folder
hint-exists-site_link = the export follows no symbolic link; remove the link, or choose another folder
hint-exists-yes = replace it with --yes

hint-expectation_failed = <cmd>{ $kreisnetz } publish --dry-run</cmd>
hint-expectation_failed-charter_outdated = make it again: <cmd>{ $kreisnetz } charter propose</cmd>
hint-expectation_failed-charter_unrelated = to change networks, ask for an invitation, and see which blocks end: <cmd>{ $kreisnetz } connect INVITATION --dry-run</cmd>
hint-expectation_failed-download = see what is on offer now, and then repeat the command: <cmd>{ $kreisnetz } show { QUOTE($ref) }</cmd>

hint-expectation_failed-recover = if this happens again, somebody else may have your recovery key: <cmd>kreisnetz help recovery</cmd>
hint-expectation_failed-shown = run the command again and look at the changes
hint-files_incomplete = run it again when more nodes are online
hint-files_incomplete-adoption =
    run it again when more nodes are online
    <cmd>{ $kreisnetz } adopt { QUOTE($ref) } --no-files</cmd>
hint-files_incomplete-not_held = run the command again; it then fetches what is missing

hint-hash_mismatch = run it again when more nodes are online
hint-hash_mismatch-backup = take another copy of it, or an older one: <cmd>{ $kreisnetz } backup list DIR</cmd>
hint-hash_mismatch-checksum = ask the publisher to publish the files again
hint-hash_mismatch-connect_bundle = ask a member for a new bundle or an invitation
hint-hash_mismatch-invitation = check that the invitation was copied correctly, or ask for a new one
hint-hash_mismatch-site = tell the operator of the site, or ask a member for an invitation

hint-home_in_use =
    <cmd>{ $kreisnetz } status</cmd>
    stop the other one first

hint-home_in_use-connect = stop the node, run this command again, and start the node
hint-home_in_use-version = restart the node; as a service: <cmd>sudo systemctl restart { $service_unit }</cmd>
hint-import_invalid = correct the file at the reported position
hint-import_invalid-absent_entries = take another backup or bundle with --from, or a newer charter with --network; to give an entry up, name it with --drop
hint-import_invalid-application = copy the whole command from the e-mail, with both quotation marks
hint-import_invalid-backup = <cmd>{ $kreisnetz } backup create DIR</cmd> makes one
hint-import_invalid-backup_version = choose another backup, or install the version that wrote this one; no data was changed
hint-import_invalid-bare = make a checkout with <cmd>git clone</cmd>, and publish that
hint-import_invalid-bundle =
    <cmd>kreisnetz export bundle -o FILE</cmd> makes one, at another county
    to describe your own software: <cmd>{ $kreisnetz } new service</cmd>
    to import a publiccode.yml: <cmd>{ $kreisnetz } publish FILE</cmd>
hint-import_invalid-bundle_charter = ask a member for a new bundle or an invitation
hint-import_invalid-bundle_version = install the same version of kreisnetz on both machines, and export the bundle again
hint-import_invalid-changing = wait until the file is complete, and run the command again
hint-import_invalid-charter = a member writes one with: <cmd>kreisnetz charter show -o FILE</cmd>
hint-import_invalid-charter_incomplete = do not sign it; ask for a new proposal
hint-import_invalid-charter_irregular = do not sign it; update kreisnetz or ask for a new proposal
hint-import_invalid-document_link = name the file itself
hint-import_invalid-document_unreadable = check its name, its size and its permissions
hint-import_invalid-download = fetch the file with a browser, then: <cmd>{ $kreisnetz } import FILE</cmd>
hint-import_invalid-empty = name a file or a folder with content
hint-import_invalid-export_ignored = if they may be public, remove the rule from .gitattributes and commit that, or publish a copy of the folder
hint-import_invalid-git = git must be installed, the checkout must belong to you, and a partial clone must have all files of its commit
hint-import_invalid-identity = init writes identity.cbor into the home; if your own is damaged, the node writes it again when it starts
hint-import_invalid-invitation_download =
    open the start page of the public catalog in a browser, and copy the invitation from there
    behind a proxy, first run: <cmd>{ $kreisnetz } config set proxy.url http://proxy.intern:3128</cmd>
hint-import_invalid-invitation_html = open the address in a browser: it may be wrong, or a proxy may ask you to log in
hint-import_invalid-invitation_page = give the address of the public catalog's start page, or copy the invitation from that page
hint-import_invalid-login = fetch the file with a browser, then: <cmd>{ $kreisnetz } import FILE</cmd>
hint-import_invalid-mistyped = compare it with the sheet; each group has five characters
hint-import_invalid-no_commit = only what is committed is published: <cmd>git commit</cmd>
hint-import_invalid-no_history = get the history with <cmd>git fetch --unshallow</cmd>, or give the notes with --notes FILE
hint-import_invalid-no_publiccode = check that it is the right file
hint-import_invalid-no_sheet = name the file that <cmd>{ $kreisnetz } init</cmd> wrote, or leave out --sheet and type the key in
hint-import_invalid-not_a_file = pipes, devices and folders are not read; save the content as a file
hint-import_invalid-not_text = save the file as UTF-8
hint-import_invalid-other_backup = choose one of your own: <cmd>{ $kreisnetz } backup list</cmd>
hint-import_invalid-package_name = rename the package, which is published at the top of the folder
hint-import_invalid-packages = list the new files and their version in the entry, or first remove those that you no longer offer: <cmd>{ $kreisnetz } edit SLUG</cmd>
hint-import_invalid-proposal = restore the file from a backup, or delete it
hint-import_invalid-sheet_data = leave out --sheet, type the key in, and give --network FILE
hint-import_invalid-tree = publish it as an archive, made with tar or with: <cmd>git archive -o NAME-1.0.tar.gz HEAD</cmd>
hint-internal = <cmd>{ $kreisnetz } status</cmd>

hint-interrupted = run it again; completed work is kept

hint-key_missing = with the node stopped and your recovery sheet at hand: <cmd>{ $kreisnetz } recover</cmd>
hint-key_missing-credential = the unit { $service_unit } needs LoadCredentialEncrypted=; see docs/manual.md, "Encrypting the signing key"
hint-key_missing-renew = renew the credential: <cmd>sudo systemd-creds encrypt --name=signing.key { $where } { $settings_folder }/signing.key.cred && sudo systemctl restart { $service_unit } && sudo shred -u { $where }</cmd>
hint-key_missing-sheets = give --sheet FILE once for each sheet

hint-missing_input = give the value with its flag
hint-missing_input-answers = add them, or run the command in a terminal. If a published entry was not recognised, name it with --replace SLUG
hint-missing_input-backup_dir = name a folder, or set a default: <cmd>{ $kreisnetz } config set backup.dir DIR</cmd>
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
    for example: <cmd>{ $kreisnetz } { $start } --county Uelzen --contact digital@kreis.example --sheet /media/usb/sheet.html</cmd>
    in a terminal, init asks for these values
hint-missing_input-lapsing =
    if all members are genuine, list them in the charter: --keep-members
    for each that may be a thief's fake, add: --drop COUNTY
hint-missing_input-like = name the county, for example: <cmd>{ $kreisnetz } list others uelzen</cmd>
hint-missing_input-neighbours = name the county, for example: <cmd>{ $kreisnetz } list neighbours uelzen</cmd>
hint-missing_input-network =
    to join one, ask a member for an invitation and run: <cmd>{ $kreisnetz } init INVITATION</cmd>
    with a charter file instead: <cmd>{ $kreisnetz } init --network FILE</cmd>
    to found a new network: <cmd>{ $kreisnetz } init --found</cmd>
hint-missing_input-predecessor = for a new version, add --replace { $slug }; for a new entry, add --title with a title of its own
hint-missing_input-put_back =
    add --put-back after a snapshot or a copy was restored, and otherwise --put-back=false
    at a terminal and without --yes, you are asked
hint-missing_input-question = for a question, give --title and --task
hint-missing_input-recall_versions = give { $ref }@VERSION, --before VERSION or --all; for a list: <cmd>{ $kreisnetz } show { QUOTE($ref) } --versions</cmd>
    .form = Tick at least one.
hint-missing_input-sheet = name the file of the recovery sheet with --sheet FILE, or run the command in a terminal

hint-missing_input-stolen =
    add --stolen=false if your county made all of them, and otherwise --stolen
    at a terminal and without --yes, you are asked
hint-missing_input-take_lapsing =
    to keep a member that has joined since the proposal, make it again: <cmd>{ $kreisnetz } charter propose</cmd>
    if the trustees mean to end these memberships, add: --drop { $names }
hint-missing_input-vouches =
    name yours with --keep SLUG, or members may be expelled; name the others with --drop SLUG
    at a terminal and without --yes, you are asked
hint-moved = publish on the other machine; to move the county back here, stop the node and run: <cmd>{ $kreisnetz } recover</cmd>

hint-network_mismatch = put the charter back, or use another --home
hint-network_mismatch-bundle = ask for a bundle of your own network
hint-network_mismatch-charter = a test network and a real one never mix; use a new home: <cmd>kreisnetz init --network FILE --home DIR</cmd>
hint-network_mismatch-connect = to read both networks, choose another folder with --home

hint-network_mismatch-invitation =
    to change to that network, ask one of its members for an invitation, then: <cmd>{ $kreisnetz } connect INVITATION</cmd>
    to read both networks, choose another folder with --home
hint-no_holder = run it again when more nodes are online
hint-no_holder-adoption = to report the use without the files, repeat the command with --no-files
hint-no_holder-no_room = there is no room for these files at { $names }; ask the administrators there to raise assets.total (one publisher gets a quarter of it, and can send twice that much in a day), or to free disk space
hint-no_holder-past = ask { $publisher } for this version, or take the current one: <cmd>{ $kreisnetz } download { QUOTE($ref) }</cmd>
hint-no_holder-site = try again later, or get the files from the entry's page: { $url }
hint-node_busy = try again in a few seconds

hint-node_not_running =
    <cmd>sudo systemctl start { $service_unit }</cmd>
    <cmd>{ $kreisnetz } run</cmd>
hint-node_not_running-broken_off = <cmd>{ $kreisnetz } status</cmd>
hint-node_not_running-peers =
    to see who takes part: <cmd>{ $kreisnetz } list counties</cmd>
    to see connections, start the node: <cmd>{ $kreisnetz } run</cmd>
    or as a service: <cmd>sudo systemctl start { $service_unit }</cmd>
hint-node_not_running-web = restart it to apply the settings; as a service: <cmd>sudo systemctl restart { $service_unit }</cmd>

hint-node_starting = <cmd>{ $kreisnetz } status --wait</cmd>

hint-not_admitted = <cmd>kreisnetz help admission</cmd>

hint-not_found = <cmd>{ $kreisnetz } search WORD</cmd>
hint-not_found-after = ask for the list again
hint-not_found-compare_counties =
    to see what a county offers: <cmd>{ $kreisnetz } show COUNTY</cmd>
    to see who takes part: <cmd>{ $kreisnetz } list counties</cmd>
    to compare entries: <cmd>{ $kreisnetz } compare uelzen/heidehelfer coesfeld/raumkauz</cmd>
hint-not_found-county = a county has a slug, an AGS or an official name: uelzen, 03360, Uelzen
hint-not_found-file = check the path; missing folders are not created
hint-not_found-held_version = recorded versions: { $versions }
hint-not_found-identity =
    use the command from its e-mail, which contains the identity
    its node makes itself known once it is connected: <cmd>{ $kreisnetz } pending</cmd>
hint-not_found-instance =
    to list the instances: ls /etc/kreisnetz/instances
    to create it: <cmd>sudo kreisnetz-instance add { $name }</cmd>
hint-not_found-invitation =
    name the public address of this node: <cmd>{ $kreisnetz } config set network.external HOST:4480</cmd>
    an internal IP address must also be in network.private_ranges
    then restart the node; it publishes the address within seconds
    without a connection, pass on a file: <cmd>{ $kreisnetz } export bundle -o FILE</cmd>
hint-not_found-key = <cmd>{ $kreisnetz } config show</cmd>
hint-not_found-key_identity = give the file of the sheet with --sheet FILE, a backup with --from FILE, or a newer charter with --network FILE
hint-not_found-local_release = give COUNTY/SLUG or a county; to list the open warnings: <cmd>{ $kreisnetz } inbox</cmd>
hint-not_found-mirror = each mirrored entry names its source: <cmd>{ $kreisnetz } show NAME</cmd>
hint-not_found-nearest = did you mean "{ $nearest }"?
hint-not_found-no_addresses =
    give the charter of your network: --network FILE
    take the catalog from a member's bundle: --from FILE
    start with an empty catalog: --offline
hint-not_found-no_backup = make one: <cmd>{ $kreisnetz } backup create</cmd>
hint-not_found-no_catalog = it may not have joined yet, or its catalog is on the way: <cmd>{ $kreisnetz } peers</cmd>
hint-not_found-no_files = its links and contacts: <cmd>{ $kreisnetz } show { QUOTE($ref) }</cmd>
hint-not_found-no_readme = list its files: <cmd>{ $kreisnetz } show { QUOTE($ref) } --files</cmd>
hint-not_found-nobody_to_ask =
    ask a member to run "export bundle -o FILE", and add: --from FILE
    if your network has no other member, or this copy is the newest, add: --offline
hint-not_found-not_in_file = take a backup of your own, or ask a member for a bundle: <cmd>kreisnetz export bundle -o FILE</cmd>
hint-not_found-old_catalog = If that identity is still a member, wait until <cmd>{ $kreisnetz } status</cmd> reports no lag. Otherwise import a bundle or a backup that has its catalog.
hint-not_found-own_asset = <cmd>{ $kreisnetz } list mine</cmd>
hint-not_found-own_catalog =
    try again later, or take it from a backup or bundle: --from FILE
    start with an empty catalog: --offline
hint-not_found-pattern = <cmd>{ $kreisnetz } recover --dry-run</cmd> lists the entries
hint-not_found-restore_first = restore it first: <cmd>{ $kreisnetz } backup restore --replace { QUOTE($backup) }</cmd>
hint-not_found-saved_folder = say what it holds: <cmd>{ $kreisnetz } update { QUOTE($folder) } --from REF@VERSION</cmd>
hint-not_found-site_record = the folders of outdated sites are named by: <cmd>{ $kreisnetz } status</cmd>
hint-not_found-sync = this machine has data as of { $as_of }; to refresh it: <cmd>{ $kreisnetz } sync</cmd>
hint-not_found-task_words = try another keyword, or choose "Other"
hint-not_found-topic = <cmd>kreisnetz help</cmd>
hint-not_found-undo = a withdrawal for legal reasons or for personal data is final, and so is a copy with publish --from
hint-not_found-undo_damaged = correct the entry with `<cmd>{ $kreisnetz } edit</cmd>`, or withdraw it
hint-not_found-undo_recall = to give the all-clear, or to recall again, see: <cmd>kreisnetz help recall</cmd>
hint-not_found-unlisted = a withdrawn release is named only by its ID; the last one that you withdrew is { $last }
hint-not_found-unpublished = backups begin after the first: <cmd>{ $kreisnetz } publish</cmd>
hint-not_found-unresolved = check the name, or give the public IP address
hint-not_found-update_folder = name a folder; this lists them: <cmd>{ $kreisnetz } update</cmd>
hint-not_found-update_offer = { $folder } keeps { $version } until there is a new offer. To take another, add --version; this lists them: <cmd>{ $kreisnetz } show { QUOTE($ref) } --versions</cmd>
hint-not_found-version = for a list: <cmd>{ $kreisnetz } show { QUOTE($ref) } --versions</cmd>
    .form = The entry's page lists the versions.
hint-not_found-vouch = your vouches: <cmd>{ $kreisnetz } vouch</cmd>
hint-not_found-words = to search for it: <cmd>{ $kreisnetz } search { QUOTE($words) }</cmd>

hint-not_initialised =
    to search and read: <cmd>{ $kreisnetz } connect INVITATION</cmd>
    to publish: <cmd>{ $kreisnetz } init INVITATION</cmd>
    if the home was lost, do not run init; see: <cmd>kreisnetz help recovery</cmd>
hint-not_initialised-reader = to take part with your county: <cmd>{ $kreisnetz } init</cmd>

hint-not_initialised-restore = run it again: <cmd>{ $kreisnetz } backup restore { QUOTE($file) }</cmd>
hint-not_ready = <cmd>{ $kreisnetz } status</cmd>

hint-not_ready-systemctl = for the reason: <cmd>sudo journalctl -u { $unit }</cmd>
hint-outcome_unknown = <cmd>{ $kreisnetz } status</cmd>
hint-outcome_unknown-check =
    check first: { $check }
    if the change is missing, repeat the command; nothing is done twice

hint-partial = run it again; completed work is kept

hint-permission_denied = run it with sudo: <cmd>sudo kreisnetz{ $home_flag } …</cmd>
hint-permission_denied-file_name = USB sticks and Windows shares forbid some characters in names. Choose a folder on a Linux file system with --to
hint-permission_denied-mode = <cmd>chmod 600 { $path }</cmd>
hint-permission_denied-no_links = FAT, exFAT and some network drives have no symbolic links; choose a folder on another drive: --to DIR
hint-permission_denied-not_saved = choose a place where you may write and that has room: --to DIR
hint-permission_denied-owner =
    <cmd>sudo systemctl start { $service_unit }</cmd>
    <cmd>sudo kreisnetz{ $home_flag } run</cmd>
hint-permission_denied-runs_as = this command runs as { $runs_as }, who owns the node's data, also when root calls it: let { $runs_as } use the file or folder (chown { $runs_as }, for a FAT stick mount -o uid={ $runs_as }), and keep it outside /root
hint-permission_denied-site = the site is written with your own rights, also under sudo; first run: <cmd>sudo install -d -o $USER { $path }</cmd>
hint-permission_denied-sudo = under sudo, the files that you name are opened with your own rights, without your supplementary groups: use your home folder. The node's own folders, and backup.dir, must be open to { $runs_as } (chown { $runs_as })
hint-permission_denied-system = only root can change the system settings: <cmd>sudo kreisnetz{ $home_flag } config set --system …</cmd>

hint-permission_denied-update = under sudo, the rights of your own login apply; for a folder of another user, become root with `<cmd>sudo su -</cmd>` first. All folders must be on one file system
hint-quota = <cmd>{ $kreisnetz } config show</cmd>

hint-recalled = ask its publisher; `show` names the contact
hint-recalled-latest = choose another version, or give the all-clear first: <cmd>{ $kreisnetz } recall { QUOTE($ref) } --all-clear TEXT</cmd>
hint-recalled-release =
    for the reason and a contact: <cmd>{ $kreisnetz } show { QUOTE($ref) }</cmd>
    to take it all the same: --despite-recall
hint-recalled-unresolved = if the publisher confirms that they are safe: <cmd>{ $kreisnetz } resolve { QUOTE($ref) } --keep</cmd>
hint-seq_exhausted = stop the node, then run on a clean machine: <cmd>{ $kreisnetz } recover</cmd>

hint-signature_invalid = fetch it again from another source
hint-signature_invalid-charter_sheet = only the trustees of the previous version sign: <cmd>{ $kreisnetz } charter show FILE</cmd>
hint-signature_invalid-sheet = use the sheet with these check digits

hint-signatures_missing = <cmd>{ $kreisnetz } charter show FILE</cmd>
hint-signatures_missing-charter_majority =
    see whose signatures are missing: <cmd>{ $kreisnetz } charter show FILE</cmd>
    if those trustees will never sign: --without-majority; nodes that hold their version must then take it by hand too
hint-signatures_missing-charter_proposal = ask a member for the charter in force: <cmd>kreisnetz charter show -o FILE</cmd>

hint-store_damaged =
    stop the node and check the newest backup: <cmd>{ $kreisnetz } backup verify</cmd>
    restore it; the damaged data is moved aside: <cmd>{ $kreisnetz } backup restore --replace FILE</cmd>
    without a backup: <cmd>kreisnetz help backup</cmd>
hint-store_damaged-lost = put the file back and restart the node; if it is lost: <cmd>{ $kreisnetz } backup restore --replace FILE</cmd>
hint-store_damaged-missing = put the file back; if it is lost: <cmd>{ $kreisnetz } recover</cmd>
hint-store_incompatible = install the version that last ran here, or move the data folder away to start afresh; no data was changed
hint-terminated = run it again; completed work is kept

hint-timeout =
    allow more time: --timeout 2min
    <cmd>{ $kreisnetz } status</cmd>
hint-timeout-held_by = <cmd>{ $kreisnetz } peers</cmd>
hint-timeout-held_catalog =
    check the connection with <cmd>{ $kreisnetz } doctor</cmd>, or give a newer charter with --network FILE
    or ask a member to run "export bundle -o FILE", and add: --from FILE
    to undo whatever you did after the copy at hand, add: --offline
hint-timeout-invitation =
    behind a proxy, first run: <cmd>{ $kreisnetz } config set proxy.url http://proxy.intern:3128</cmd>
    try again later, or ask for a new invitation
    without a connection, ask for a bundle, and name that file in place of the invitation
hint-timeout-invitation_proxy = the proxy does not let the connection through; for details: <cmd>{ $kreisnetz } doctor --pre { QUOTE($invitation) }</cmd>
hint-timeout-leave = run <cmd>{ $kreisnetz } leave</cmd> again when other members can be reached
hint-timeout-old_catalog = this machine may not know your latest erasures and recalls. Start the node, and try again once a member is connected. If none is left, import a recent bundle and add --offline
hint-timeout-private = allow your address range first, such as: <cmd>{ $kreisnetz } config set network.private_ranges '["10.0.0.0/8"]'</cmd>
hint-timeout-site =
    the site has no catalogs either, tell its operator: { $url }: { $why }
    check the connection: <cmd>{ $kreisnetz } doctor</cmd>
hint-timeout-stuck = check the disk and the log; if this lasts, restart the node
hint-timeout-sync =
    <cmd>{ $kreisnetz } doctor</cmd> shows which outbound routes are open
    behind a proxy, first run: <cmd>{ $kreisnetz } config set proxy.url http://proxy.intern:3128</cmd>
hint-timeout-sync_incomplete = run the command again later
hint-timeout-sync_private = private addresses are dialled only if network.private_ranges allows them, such as: <cmd>{ $kreisnetz } config set network.private_ranges '["10.0.0.0/8"]'</cmd>
hint-timeout-sync_proxy = the proxy does not let the connection through; for details: <cmd>{ $kreisnetz } doctor</cmd>
hint-timeout-unreachable =
    behind a proxy, first run: <cmd>{ $kreisnetz } config set proxy.url http://proxy.intern:3128</cmd>
    check the connection with <cmd>{ $kreisnetz } doctor --pre charter.cbor</cmd>, or give a newer one with --network FILE
    take the catalog from a backup or bundle: --from FILE

hint-timeout-web_certificate =
    send this message to the county with that address; its web server must send a valid, publicly trusted certificate with the whole chain
    if your proxy intercepts TLS, put its certificate into /usr/local/share/ca-certificates, then: <cmd>sudo update-ca-certificates</cmd>
hint-timeout-web_server =
    send this message to the county with that address: its node is stopped, or its web server does not pass /kreisnetz/ on to it
    if your proxy inspects TLS, it may refuse /kreisnetz/ itself; ask your data centre
hint-too_large = make it smaller; large texts belong in a file of an asset
hint-too_large-file = check that it is the right file
hint-too_large-files = leave out the largest files, and link to them instead
hint-too_large-response = request fewer entries at a time
hint-unknown_command = <cmd>kreisnetz help</cmd>
hint-unknown_command-actions = <cmd>kreisnetz help { $parent }</cmd>
hint-unknown_command-nearest = did you mean "{ $nearest }"?
hint-unknown_command-search =
    to search for it: <cmd>{ $kreisnetz } search { QUOTE($command) }</cmd>
    all commands: <cmd>kreisnetz help</cmd>

hint-unknown_field = choose from the fields that are listed

hint-usage = <cmd>kreisnetz help</cmd>
hint-usage-allow = write KIND:PATH, such as comments:konzept.docx; the kinds are { $kinds }
hint-usage-answer_encoding = set the character encoding of your terminal program to UTF-8, and run the command again
hint-usage-argument_encoding =
    { hint-usage-answer_encoding }
    if this is the name of a file, rename the file
hint-usage-charter_address = for example --address uelzen=kreisnetz.example.de; if no address of its node is known yet, with the peer id: --address uelzen=/ip4/198.51.100.7/tcp/4480/p2p/12D3KooW…
hint-usage-charter_blocked = add --unblock { $id }
hint-usage-charter_few = add one with --trustee COUNTY, or --trustee FILE for its identity.cbor
hint-usage-charter_first = compare its check digits, then: <cmd>{ $kreisnetz } charter take FILE</cmd>
hint-usage-charter_identity = the county needs an identity of this network: <cmd>{ $kreisnetz } init --network FILE</cmd>
hint-usage-charter_invalid = a name has 1 to 100 bytes; the limits are 32 trustees, and 8 addresses for each
hint-usage-charter_no_member = ask for identity.cbor from its data folder, and give --trustee FILE
hint-usage-charter_no_start = <cmd>{ $kreisnetz } list counties</cmd>
hint-usage-charter_no_trustee = <cmd>{ $kreisnetz } charter show</cmd>
hint-usage-charter_not_blocked = name an entry as COUNTY/SLUG; <cmd>{ $kreisnetz } charter show --json</cmd> lists the blocked entries, and the ids of blocked publishers
hint-usage-charter_twice = leave one out, or remove it with --drop ID
hint-usage-charter_unchanged = <cmd>kreisnetz help charter</cmd>
hint-usage-charter_unfounded = found a network first: <cmd>kreisnetz help charter</cmd>
hint-usage-command = <cmd>kreisnetz help { $command }</cmd>
hint-usage-compare_drop = leave out { $odd }: <cmd>{ $kreisnetz } compare { $refs }</cmd>
hint-usage-compare_number =
    for example: <cmd>{ $kreisnetz } compare uelzen/heidehelfer coesfeld/raumkauz</cmd>
    to see one entry or county: <cmd>{ $kreisnetz } show NAME</cmd>
hint-usage-compare_replace = replace { $odd } with an entry of the kind { TERM($kind, of: "kind") }
hint-usage-compare_same = name different entries, after a search for example: <cmd>{ $kreisnetz } compare 1 2</cmd>
hint-usage-connect_source = ask any member for an invitation; they get one with the command "invite"
hint-usage-document_date = write it like 31.01.2026. If the document names only a month or a year, give its first day
hint-usage-document_flags = to share several files as one entry, name their folder
hint-usage-draft_copy = to change that entry, name the file { $slug }.toml; for a new entry, delete the line "# kreisnetz: …"
hint-usage-edit_release = to offer that release, add --latest; to correct its details, publish its files again
hint-usage-editor = name an installed editor in VISUAL or EDITOR, such as EDITOR=nano
hint-usage-estimate = give both --cost-once and --cost-year, with --estimate if they are estimates
hint-usage-found_connected = to join it, leave out --found; to found another one, use a new home: --home DIR
hint-usage-from_other = run <cmd>{ $kreisnetz } update { QUOTE($folder) } --from { QUOTE($closer) }</cmd>; if your version is right, confirm it at a terminal, without --yes
hint-usage-hide_own = <cmd>{ $kreisnetz } withdraw { QUOTE($slug) } --reason legal</cmd>
hint-usage-host = give HOST, HOST:PORT (443, or 1024 and above), or https://HOST/kreisnetz with a public name; nodes use no other path
hint-usage-host_ascii = write the name as the DNS has it: { $value }
hint-usage-invalid_answer = type another one
hint-usage-invitation = copy all of it, from "kreisnetz:" to the 64 characters after the last comma; put it in quotes if it spans several lines
hint-usage-leave_trustee = hand over first, by a change of the charter: <cmd>kreisnetz help charter</cmd>
hint-usage-licence = give an SPDX identifier such as CC-BY-4.0 or DL-DE-BY-2.0, or "none"
hint-usage-list =
    choose topics, counties, neighbours, tasks, others, newest, most-used, all, or name a topic, a kind or a county
    to search for it: <cmd>{ $kreisnetz } search { QUOTE($words) }</cmd>
hint-usage-name_alike = choose a name that includes your legal form: Zweckverband …, … GmbH
hint-usage-name_invalid = use 3 to 100 characters in Latin script, on one line
hint-usage-nearest = did you mean "{ $nearest }"?
hint-usage-new_kind = use <cmd>{ $kreisnetz } edit county</cmd>, <cmd>{ $kreisnetz } edit node</cmd>, <cmd>{ $kreisnetz } vouch</cmd> or <cmd>{ $kreisnetz } recall</cmd>
hint-usage-other_county =
    to take over a solution, get its files: <cmd>{ $kreisnetz } download { QUOTE($old) }/SLUG</cmd>
    publish it as your own entry: <cmd>{ $kreisnetz } new asset</cmd>
    then { $name } adds this with <cmd>{ $kreisnetz } edit SLUG</cmd>: successor = "{ $own }/SLUG"
    all its users get a message with the command that follows it
hint-usage-page_url = the page of an entry ends in /entries/COUNTY/NAME; to read the catalogs of a public page: <cmd>{ $kreisnetz } connect URL</cmd>
hint-usage-read_only = changes are made with the command line: <cmd>kreisnetz help</cmd>
hint-usage-recover_limit = leave entries out with --drop; to ignore what a thief has sent to other nodes, give --offline
hint-usage-row = search again (numbers are valid for ten minutes), or name the entry as county/name
hint-usage-sheet_in_home = name a file elsewhere, such as on a USB stick
hint-usage-sync_dry_run = it only fetches data; to see how old yours is: <cmd>{ $kreisnetz } status</cmd>
hint-usage-task = The tasks: <cmd>kreisnetz help tasks</cmd>
hint-usage-vouch_member =
    if it is not genuine, ask the trustees for a block: <cmd>{ $kreisnetz } charter propose --block { QUOTE($name) } -o FILE</cmd>
    once the charter lists or blocks it, you can withdraw your vouch
hint-usage-withdraw_vouch = <cmd>{ $kreisnetz } vouch { QUOTE($name) } --withdraw</cmd>
hint-usage-wrong_proxy = such as --proxy http://proxy.intern:3128, or env or none

hint-vouch_limit =
    ask another county to vouch, or withdraw a vouch for a publisher that the charter lists or blocks:
    <cmd>{ $kreisnetz } vouch COUNTY --withdraw</cmd>
hint-withdrawn = <cmd>{ $kreisnetz } search WORD</cmd>
hint-withdrawn-back = to bring it back, publish a draft that is named { $slug }.toml; if the withdrawal was your last change: <cmd>{ $kreisnetz } undo</cmd>
hint-withdrawn-copy = to use the copy that your county adopted all the same: --despite-recall
