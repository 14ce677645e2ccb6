### What went wrong: `error-<slug>`, and `error-<slug>-<variant>` for a more specific case.

error-address_in_use = the address is taken
error-address_in_use-address = { $address } is taken

error-already_initialised = the home holds an identity already
error-already_initialised-differs = { $home } holds the identity of { $publisher } already; { $difference }
error-already_initialised-identity = this data folder has the identity of { $name } (check digits { $digits }); nothing was changed
error-already_initialised-member = { $name } is already a member of this network
error-already_initialised-other_address = its node has another address
error-already_initialised-other_contact = it has another contact address
error-already_initialised-other_county = it belongs to another organisation
error-already_initialised-other_network = it belongs to another network
error-already_initialised-other_sheet = the sheet belongs to { $sheet_name } (check digits { $sheet_digits }), but { $home } belongs to { $name } (check digits { $digits })
error-already_initialised-restore = { $home } is not empty

error-ambiguous = the name is ambiguous
error-ambiguous-candidates = "{ $name }" stands for { $candidates }

error-ambiguous-erasure = an erasure is final, and a release that you have withdrawn may also have been version { $version }
error-blocked = the entry or its publisher is blocked
error-blocked-charter = { $publisher } was blocked by the trustees of the network
error-blocked-copy = { $ref } or its publisher is blocked
error-blocked-entry = { $ref } was blocked by the trustees of the network and is no longer shown
error-blocked-erasure = nothing was erased, because the same data could return when the trustees end their block of { $names }
error-blocked-hidden = { $ref } is hidden here
error-blocked-later = nothing was changed, because the trustees have blocked a later release, which would be on offer again when the block ends: { $name }
error-blocked-publisher = { $publisher } is blocked here

error-config_invalid = a setting is not accepted
error-config_invalid-charter = the charter { $path } cannot be read: { $why }
error-config_invalid-counties = { $path } is not a list of counties: { $why }
error-config_invalid-faults = settings that are not accepted: { $faults }
error-config_invalid-file = { $file } cannot be read
error-config_invalid-file_system = { $home } is on a { $name } file system, which is unsuitable for the data folder ({ $why })
error-config_invalid-key_log = { $key } is set: the secrets of connections would be written to a file
error-config_invalid-listen = the node cannot listen on { $address }: { $why }
error-config_invalid-no_socket = { $key }: something else exists at { $path }; it was not touched
error-config_invalid-not_saved = the value is not accepted; nothing was written
error-config_invalid-policy_file = the local policy { $path } is not accepted: { $why }
error-config_invalid-proxy = { $key } names no proxy that the node can use
error-config_invalid-proxy_password = { $path }: the first line must be name:password
error-config_invalid-public_links = the public page (web.public) needs the setting { $key }
error-config_invalid-reason = { $reason }
error-config_invalid-section = the settings file gives { $section } a value, but it must be a section: [{ $section }]
error-config_invalid-socket = { $key }: cannot create a socket at { $path }
error-config_invalid-socket_length = { $key }: cannot create a socket at { $path }: the path has { $length } bytes, and the limit is { $limit }
error-config_invalid-unparsable = { $key } cannot be { $value }: { $why }
error-config_invalid-value = { $key } cannot be { $value }
error-config_invalid-web_off = the page is switched off

error-config_unknown_key = there is no such setting
error-config_unknown_key-faults = settings that are not known or not accepted: { $faults }

error-declined = declined; nothing was done

error-degraded = the node works, with warnings

error-disk_full = the disk is full
error-disk_full-files = the disk is full, apart from the space that assets.free_min keeps free
error-disk_full-not_saved = nothing was saved in { $folder }: { $why }
error-disk_full-others = there is not enough disk space for catalogs of other counties
error-disk_full-path = the disk is full: { $path }

error-draft_invalid = the input has errors; nothing was published
error-draft_invalid-errors = errors in the input: { $errors }; nothing was published
error-draft_invalid-file = { $path }: { $why }; nothing was signed

error-encoding_invalid = the bytes are not in the permitted encoding
error-encoding_invalid-entry_files = { $ref } breaks the rules for entries; its files are neither fetched nor served
error-encoding_invalid-manifest = the list of files breaks a rule: { $why } ({ $reason })

error-encoding_invalid-node_file = the node has sent something that is not safe to save: { $name }
error-encoding_invalid-node_manifest = the list of files from the node is invalid: { $why }
error-encoding_invalid-outward_link = these files are not saved: the link { $path } may lead out of their folder
error-encoding_invalid-repository = these files are not saved: with { $path }, git would take them for a repository, and run the publisher's commands
error-exists = it exists already
error-exists-busy = another command is writing to { $folder }
error-exists-conflict = { $folder } was not updated, because your own changes would be lost: { $paths }
error-exists-entry = the catalog has another entry { $ref } already
error-exists-occupied = { $path } already holds something else; nothing was changed
error-exists-path = { $path } exists already

error-expectation_failed = the catalog has changed meanwhile
error-expectation_failed-alarm = the list of heads that this machine did not sign has changed; nothing was acknowledged
error-expectation_failed-charter_changed = the charter of this node has changed meanwhile
error-expectation_failed-charter_outdated = this proposal succeeds an earlier version than the one in force, and would split the network
error-expectation_failed-charter_unrelated = this file belongs to another network, and would lift the blocks of yours
error-expectation_failed-download = { $ref } was changed or withdrawn during the download

error-expectation_failed-expected = the catalog is at revision { $actual }, not { $expected }
error-expectation_failed-preview = The proposal or the entry has changed since your preview. Nothing was published. Please check the new preview.
error-expectation_failed-recover = the new catalog was not signed: { $why }
error-expectation_failed-shown = what would be signed is no longer what was shown; nothing was signed
error-files_incomplete = not all files are here
error-files_incomplete-adoption = { $why }; nothing was signed
error-files_incomplete-held = { $held } of { $total } are here and are kept
error-files_incomplete-not_held = a file is missing or damaged on this node

error-hash_mismatch = the bytes are not those that were signed
error-hash_mismatch-absent_entry = the catalog in { $file } lists the entry { $slug }, but its content is missing
error-hash_mismatch-backup = the backup { $path } is damaged or incomplete: { $why }
error-hash_mismatch-catalog = the catalog in { $file } fails verification
error-hash_mismatch-checksum = the publisher's list of files has an incorrect SHA-256; the files are refused
error-hash_mismatch-connect_bundle = { $file } contains no valid catalog; nothing was stored
error-hash_mismatch-invitation = the nodes that answered do not have the charter that the invitation names; nothing was stored
error-hash_mismatch-path = { $path }: the bytes are not those that were signed
error-hash_mismatch-site = the catalogs at { $url } are damaged or were changed after they were signed; nothing was stored

error-home_in_use = another process is using this home
error-home_in_use-connect = the running node may not connect to the internal address { $ranges }; nothing was changed
error-home_in_use-home = another process is using { $home }

error-home_in_use-pid = another process is using { $home } (PID { $pid })
error-home_in_use-version = the running node has another version than this command
error-import_invalid = the file cannot be imported
error-import_invalid-absent_entries = the catalog lists entries whose content is missing and that the charter does not block ({ $missing }): { $slugs }
error-import_invalid-application = the request for a vouch is incomplete, altered, or meant for another network
error-import_invalid-backup = { $file } is not a backup: { $why }
error-import_invalid-backup_version = the backup was written by another version of kreisnetz, whose format this version cannot read
error-import_invalid-bare = { $file } belongs to a bare git repository, whose whole history would become public
error-import_invalid-bundle = the file is not a bundle
error-import_invalid-bundle_charter = { $file } contains no charter that this version can read
error-import_invalid-bundle_version = the bundle was written by another version of kreisnetz, whose format this version cannot read
error-import_invalid-changing = { $file } has changed while it was copied; nothing was published
error-import_invalid-charter = { $file } is not a charter file: { $why }
error-import_invalid-charter_incomplete = the file lacks a version that it succeeds, so not all of its changes can be shown
error-import_invalid-charter_irregular = the proposal has content that cannot be shown or is not allowed
error-import_invalid-document_link = { $file } is a symbolic link
error-import_invalid-document_unreadable = { $file } cannot be read ({ $why })
error-import_invalid-download = { $url } cannot be fetched: { $why }
error-import_invalid-empty = { $file } is empty
error-import_invalid-export_ignored = nothing to publish: export-ignore leaves out all files of { $file }
error-import_invalid-git = { $file } is in a git checkout that git cannot read: { $why }
error-import_invalid-group = group { $group } of the recovery key is mistyped
error-import_invalid-groups = the recovery key has 8 groups, not { $groups }
error-import_invalid-identity = { $file } is not an identity: { $why }
error-import_invalid-invitation_download = { $url } cannot be fetched: { $why }
error-import_invalid-invitation_html = { $url } answers with a web page instead of an invitation
error-import_invalid-invitation_page = there is no invitation at { $url }
error-import_invalid-login = an address cannot contain a user name or a password
error-import_invalid-no_commit = { $file } is a git checkout without committed files
error-import_invalid-no_history = { $file } is a shallow clone or no git checkout, so its commits are not known
error-import_invalid-no_publiccode = { $file } is empty or not a publiccode.yml
error-import_invalid-no_sheet = { $file } is not a recovery sheet
error-import_invalid-not_a_file = { $file } is not an ordinary file
error-import_invalid-not_text = { $file }, line { $line }: not valid UTF-8
error-import_invalid-other_backup = this backup belongs to another publisher: { $county }
error-import_invalid-package_name = the release already has a file or folder called { $name }
error-import_invalid-packages = the entry has several main files, which this release would drop: { $names }
error-import_invalid-proposal = the proposal { $file } is damaged
error-import_invalid-sheet_data = the data at the end of { $file } is damaged: { $why }
error-import_invalid-sheet_key = { $file }: { $why }
error-import_invalid-source_file = { $file } cannot be read: { $why }
error-import_invalid-tree = { $file } cannot be shared as a folder: { $why }
error-import_invalid-yaml = { $file } cannot be read as YAML: { $why }
error-import_invalid-yaml_limits = { $file } has too many values or aliases, or is nested too deeply
error-internal = something in the program went wrong
error-internal-what = something in the program went wrong: { $what }

error-interrupted = Interrupted. What was already done is kept.
error-interrupted-connect = Interrupted. Nothing was stored.

error-key_missing = a key is missing
error-key_missing-credential = the signing key is a credential of systemd, and this process was not given it
error-key_missing-path = the key { $path } is missing or cannot be read
error-key_missing-sheets = { $needed } different recovery sheets are needed, not { $found }
error-key_missing-undelegated = the signing key { $key } does not match { $path }: { $why }

error-missing_input = a value is missing
error-missing_input-answers = some details can only come from you; nothing was published
error-missing_input-backup_settings = this backup says who may publish or what is blocked ({ $names }); that is not signed, and --yes does not confirm it
error-missing_input-changes =
    { $count ->
        [one] this change
       *[other] each of these { $count } changes
    } may be your own or a thief's, so you have to decide
error-missing_input-edit_files = these files would be taken from this folder, and --yes does not confirm that; nothing was published
error-missing_input-editor = the editor needs a terminal
error-missing_input-flag = { $flag } is missing
error-missing_input-incomplete = others would get an incomplete copy, and --yes does not confirm that; nothing was published
error-missing_input-lapsing =
    { $count ->
        [one] this block would also end the membership of another publisher
       *[other] this block would also end the membership of { $count } other publishers
    }
error-missing_input-like = this data folder belongs to no county, so "others" needs one
error-missing_input-neighbours = this data folder belongs to no county, so "neighbours" needs one
error-missing_input-network = this machine is not connected to a network yet

error-missing_input-predecessor = { $file } may be a new version of your entry { $slug } ("{ $title }"), or something else; nothing was published
error-missing_input-put_back = please say whether this machine was put back to an earlier state; it would then lack your later decisions
error-missing_input-recall_versions = please say which versions are affected
error-missing_input-stolen = these changes were signed in your name, but not on this machine; please say whether the key was stolen
error-missing_input-take_lapsing = this version would end the membership of { $names }; nothing was changed
error-missing_input-vouches = these vouches may be your own or a thief's, so you have to decide about each
error-moved = the county has moved to another machine; this one signs nothing

error-network_mismatch = the home belongs to another network
error-network_mismatch-bundle = the bundle is of the network { $bundle }, this node of { $expected }
error-network_mismatch-connect = { $home } does not belong to the network "{ $name }"; nothing was changed
error-network_mismatch-found = the charter has the id { $found }, the home belongs to { $expected }

error-no_holder = no holder of the files can be reached from here
error-no_holder-past = only { $publisher } keeps this old version, and its node has not delivered the files
error-no_holder-undelivered = the files were not delivered
error-node_busy = the node is too busy
error-node_busy-holders = the nodes that may have the files are too busy to send them: { $names }
error-node_busy-index = the search index cannot be used; the node rebuilds it

error-node_not_running = the node is not running
error-node_not_running-broken_off = the connection to the node was lost before it had answered
error-node_not_running-socket = the node is not running (no socket at { $socket })
error-node_not_running-stream = the node stopped before it had sent everything
error-node_not_running-web = the node does not serve the page at { $address } yet

error-node_starting = the node is starting or stopping
error-node_starting-stopping = the node is stopping

error-not_admitted = the publisher is not admitted
error-not_admitted-copy = the publisher of { $ref } is no longer a member, so a recall of these files would not reach you
error-not_admitted-publisher = { $publisher } is not admitted

error-not_found = nothing was found by this name
error-not_found-adopted_files = { $ref } has no files, or this machine has no record of those that you use; leave out --to, or add --update
error-not_found-adopted_version = your version of { $ref } is not stored on this node
error-not_found-after = the list cannot be continued, because { $ref } is no longer in it
error-not_found-bare = your catalog has no entry "{ $typed }"; entries of other counties are written county/name
error-not_found-catalogs = there is no catalog to export yet
error-not_found-county = there is no county or publisher "{ $county }"
error-not_found-diff = there is nothing to compare with, because { $ref } was neither downloaded nor adopted here
error-not_found-file = there is no file { $file }
error-not_found-held_version = { $ref } is not recorded as saved or used here
error-not_found-host = this listener does not answer to { $host }; web.allowed_hosts adds names
error-not_found-identity = no identity is known here by the name "{ $county }"
error-not_found-instance = this machine has no instance "{ $name }"
error-not_found-invitation = no address of a member is known, so there is nothing to invite to
error-not_found-key = there is no setting "{ $key }"
error-not_found-key_identity = no member with this recovery key was found
error-not_found-local_release = no version of { $ref } is recorded as saved or used here
error-not_found-message = there is no message { $message }
error-not_found-mirror = no published entry is mirrored from { $source }
error-not_found-no_addresses = there is no catalog here, and no address of another node is known
error-not_found-no_backup = there is no backup in { $folder }
error-not_found-no_catalog = there is no catalog of { $county } here yet
error-not_found-no_files = { $ref } has no files
error-not_found-no_folder = there is no folder { $parent }
error-not_found-no_readme = { $ref } has no README that can be shown
error-not_found-nobody_to_ask = no other member could be asked for your newest catalog, so your later erasures, recalls and vouches would be undone; nothing was changed
error-not_found-not_in_file = { $file } has no catalog of { $name }
error-not_found-offer = no version of { $ref } is on offer; name one as { $ref }@VERSION
error-not_found-old_catalog = this node holds no catalog of an earlier identity of { $name }
error-not_found-open_recall = { $ref } has no such recall; to see those in force: <cmd>{ $kreisnetz } show { QUOTE($ref) } --versions</cmd>
    .form = { $ref } has no such recall.
error-not_found-own_asset = you have no asset { $value }
error-not_found-own_catalog = neither this machine nor the nodes that answered have your catalog
error-not_found-pattern = no entry matches "{ $pattern }"
error-not_found-proposal = This proposal no longer exists. It has been published or discarded.
error-not_found-ref = there is no entry { $ref }
error-not_found-restore_first = there is no catalog here to recover, but there is a backup
error-not_found-restored_folder = { $folder } held { $release } when the restored backup was made, and may have been updated since
error-not_found-route = the control API has no { $route }
error-not_found-saved_folder = this machine has no record of what { $folder } holds
error-not_found-site_record = no export to { $folder } is on record
error-not_found-task = there is no task "{ $task }"; <cmd>{ $kreisnetz } list tasks --all</cmd> shows them
    .form = There is no task "{ $task }".
error-not_found-task_words = no task fits "{ $words }"
error-not_found-topic = there is no help topic "{ $topic }"
error-not_found-undo = There is nothing to undo; only the last publication can be undone, and only once
error-not_found-undo_damaged = Your last publication cannot be undone, because the record of it is damaged
error-not_found-undo_recall = Your last publication concerned a recall, and cannot be undone
error-not_found-unknown_version = this machine has no record of the version of { $ref } that you use; to record it: <cmd>{ $kreisnetz } adopt { QUOTE($ref) }@VERSION</cmd>
    .form = This machine has no record of the version of { $ref } that you use.
error-not_found-unpublished = there is no catalog to back up yet
error-not_found-unqualified = "{ $typed }" is published by { $publishers }; name the publisher too
error-not_found-unresolved = the host name in "{ $value }" cannot be resolved: { $why }
error-not_found-version = { $ref } has no version { $version } here
error-not_found-vouch = you do not vouch for { $county }

error-not_initialised = kreisnetz is not set up here yet
error-not_initialised-home = kreisnetz is not set up in { $home } yet
error-not_initialised-reader = this needs an identity, and this machine only reads the catalogs

error-not_initialised-restore = the restore of a backup into { $home } was interrupted
error-not_ready = the node cannot do its work

error-not_ready-systemctl = "<cmd>systemctl { $verb } { $unit }</cmd>" failed: { $why }
error-outcome_unknown = the connection to the node was lost; it is unknown whether the request was carried out
error-outcome_unknown-seconds = no response within { $seconds } s; it is unknown whether the request was carried out, or still will be
error-outcome_unknown-stuck = the node has stopped making progress; it is unknown whether the request was carried out, or still will be

error-partial = only partly completed

error-permission_denied = not permitted
error-permission_denied-approver = Only approvers may do this.
error-permission_denied-author = Only the person who wrote this proposal may change it.
error-permission_denied-file_name = the file { $path } cannot be created in { $folder }, so nothing was saved: { $why }
error-permission_denied-four_eyes = You wrote this proposal, so another person must approve it.
error-permission_denied-mode = others can read { $path } (mode { $mode })
error-permission_denied-no_links = nothing was saved in { $folder }, because the symbolic link { $path } cannot be created there: { $why }
error-permission_denied-not_saved = nothing was saved in { $folder }: { $why }
error-permission_denied-owner = { $home } belongs to { $owner }; { $user } must not run its node
error-permission_denied-path = not permitted: { $path }
error-permission_denied-proposal = This proposal is open only to its author and to approvers.
error-permission_denied-socket = not permitted: { $socket }

error-permission_denied-update = cannot replace { $path } in { $folder }: { $why }
error-permission_denied-update_folder = cannot update { $folder }: { $why }
error-quota = the quota is used up
error-quota-daily = a node fetches at most { $limit } bytes a day for one publisher

error-quota-publisher = a node keeps at most { $limit } bytes of the files of one publisher
error-quota-total = the room for copies is limited to { $limit } bytes (assets.total and assets.free_min)
error-recalled = the entry was recalled by its publisher
error-recalled-proposal = The publisher has recalled this solution. Please read the recall, and confirm in the form that you use it nevertheless.

error-recalled-ref = this version of { $ref } was recalled by its publisher
error-recalled-unresolved = these files of { $ref } were recalled, withdrawn or blocked earlier, and the warning is still open here
error-seq_exhausted = the catalog has reached the highest possible number; the signing key was stolen and can sign nothing more

error-signature_invalid = a signature is not its publisher's
error-signature_invalid-charter_sheet = this recovery key is not a trustee's
error-signature_invalid-sheet = this is not a recovery key of { $name } (check digits { $digits })

error-signatures_missing = too few trustees have signed
error-signatures_missing-charter_majority = this proposal lacks signatures of the trustees of version { $version } of { $name }: it has { $have } and needs { $need }
error-signatures_missing-charter_proposal = { $file } is a proposal that lacks signatures

error-store_damaged = the store is damaged
error-store_damaged-at = { $path }: { $what }
error-store_damaged-lost = { $path } was removed or replaced; anything signed now would be lost at the next start
error-store_damaged-missing = the store { $path } is missing, though there is an identity here
error-store_damaged-open = the store { $path } is damaged: { $why }
error-store_damaged-ref = the store does not hold { $ref } as it was signed
error-store_damaged-why = the store is damaged: { $why }

error-store_incompatible = the store was written by another version of the program

error-store_incompatible-found = the store { $path } was written by another version of the program: it has format { $found }, and this version uses { $known }
error-store_incompatible-home = the data folder { $home } was written by another version of kreisnetz, whose format this version cannot read
error-store_incompatible-path = the store { $path } was written by another version of the program
error-terminated = ended by the system

error-timeout = the answer did not come in time
error-timeout-download = the download did not finish within { $seconds } s; { $held } of { $total } are here and are kept

error-timeout-held_by = the change is signed and stored here, but only { $held_by } of { $wait } other nodes have it so far
error-timeout-invitation = no node of the invitation was reached; nothing was stored
error-timeout-leave = no other member has confirmed that it holds your last catalog and its files, so the keys were kept
error-timeout-missed_newer = another node has a newer catalog of yours, but its download failed; nothing was changed
error-timeout-private = no other node answered, and private addresses such as { $address } are dialled only if network.private_ranges allows them; nothing was changed
error-timeout-saving = the files have arrived, but saving them did not finish within { $seconds } s
error-timeout-seconds = no answer within { $seconds } s
error-timeout-stuck = the node has stopped making progress
error-timeout-sync = no other node could be reached
error-timeout-sync_incomplete = other nodes announced newer data but did not deliver all of it (catalogs missing: { $missing })
error-timeout-unreachable = no other node answered ({ $asked } tried), so your newest catalog is unknown; nothing was changed
error-timeout-vouch = the vouch stays, because this node may not know that the county was admitted meanwhile: { $why }
error-too_large = it is over its limit
error-too_large-catalog = the catalog would have more than { $limit } entries or { $kib } KiB; withdraw entries that are no longer needed
error-too_large-entry = { $slug } has { $actual } bytes, more than an entry may have ({ $limit })
error-too_large-file = { $file } has more than { $limit } bytes
error-too_large-files = the files have { $actual } bytes; a release may have { $limit }
error-too_large-git = git lists more than { $mib } MiB of files, tags or commits for { $file }
error-too_large-limit = it is larger than { $limit } bytes
error-too_large-proposal = The proposal is too long. Please shorten the texts.
error-too_large-proposals = { $limit } proposals are already open. Please finish or discard some of them, then save again.
error-too_large-response = the node's response is larger than { $mib } MiB
error-too_large-upload = At most { $files } files with { $limit } MB in total can be uploaded at once. Please upload fewer files, or give larger ones to the IT department.
error-too_large-uploads = There is no room for more files. Please finish or discard open proposals, or tell the IT department.

error-unknown_command = there is no such command
error-unknown_command-command = unknown command "{ $command }"

error-unknown_field = there is no such field
error-unknown_field-field = unknown field "{ $field }"; known: { $known }

error-usage = the command was not understood
error-usage-address =
    "{ $address }" cannot be dialled: { $why ->
        [not_allowed] a private address outside network.private_ranges, or a reserved port
        [ourselves] the address leads to this node itself
        [own_limit] this node has as many connections as it may have
        [no_address] no usable address is known
       *[other] { $why }
    }
error-usage-allow = --allow { $value } does not name a kind and a path
error-usage-answer_encoding = your terminal did not send the answer as UTF-8
error-usage-argument_encoding = "{ $value }" is not valid UTF-8
error-usage-body = the body of the request is not accepted: { $what }
error-usage-charter_address = "{ $value }" is not the address of a trustee's node
error-usage-charter_blocked = a blocked publisher cannot be a trustee
error-usage-charter_few = at least one trustee must be a county, so that it can admit others
error-usage-charter_first = the first version of a charter is not signed
error-usage-charter_identity = an identity cannot be a trustee of this network: { $why }
error-usage-charter_invalid = the proposal is invalid: { $why }
error-usage-charter_no_member = { $name } is not a member
error-usage-charter_no_start = { $name } is not a member
error-usage-charter_no_trustee = { $name } is not a trustee
error-usage-charter_not_blocked = the charter does not block { $name }
error-usage-charter_twice = two trustees would have the AGS { $ags }: { $first } and { $second }
error-usage-charter_unchanged = the proposal changes nothing
error-usage-charter_unfounded = a charter without trustees cannot be taken
error-usage-choice = "{ $value }" is not a valid value for { $flag }; choose from: { TERM($allowed, $vocabulary) }
error-usage-choice_number = please type one of the numbers
error-usage-compare_kinds = these cannot be compared with each other: { TERM($kinds, of: "kind") }
error-usage-compare_number = 2 to 6 entries can be compared, not { $number }
error-usage-compare_same = the same entry is named each time: { $ref }
error-usage-conflict = { $flag } and { $other } cannot be used together
error-usage-connect_source = "{ $source }" is not an invitation, an https:// address or an existing file
error-usage-contact = "{ $value }" is not a valid mail address; enter one such as digital@kreis.example
error-usage-contact_umlaut = a published address cannot contain umlauts. Use your domain without them, or this spelling of the same address: { $ascii }
error-usage-dash = "-" means standard output; this needs the name of a file
error-usage-doctor_target = "{ $value }" is neither a file nor an address such as https://kreisnetz.landkreis-x.de or 203.0.113.10:4480
error-usage-document_date = { $value } is not a complete date, or lies in the future
error-usage-document_flags = a draft has its own title, type, task, licence and version, and --title and --replace apply only to a single file or folder
error-usage-draft_copy = { $file } is a copy of the entry { $slug }, but has another name
error-usage-editor = the editor failed or is not installed
error-usage-estimate = the mark "estimated" applies to both amounts, and would also change for the other one
error-usage-extra = unexpected argument "{ $value }"
error-usage-foreign_entry = { $ref } is another publisher's entry; you can change only your own
error-usage-found_connected = this home already belongs to the network "{ $name }"
error-usage-from_other = { $folder } is closer to { $closer } than to { $release }
error-usage-from_unrelated = { $folder } does not seem to hold { $release }. Files: { $equal } equal, { $count } changed or missing. If some are equal and the version is right, confirm it at a terminal, without --yes
error-usage-from_version = --from needs the version that the folder holds: { $ref }@VERSION
error-usage-hide_own = your own entry cannot be hidden, only withdrawn
error-usage-host = "{ $value }" is not an address of a node
error-usage-ignore_entry = for a single entry, there are only --block and --forget
error-usage-invalid_answer = this answer cannot be used: { $why }
error-usage-invitation = the invitation is incomplete or damaged
error-usage-keep_path = --keep needs a path inside { $folder }, and { $path } is none
error-usage-latest_version = --latest needs a release, such as { $slug }@1.0
error-usage-leave_trustee = a trustee cannot leave
error-usage-licence = "{ $value }" is not a known licence
error-usage-list = there is no list "{ $value }"
error-usage-list_filter = "list { $value }" takes only --all, --limit and --offset
error-usage-missing =
    { $missing ->
        [COMMAND] a command
       *[other] { $missing }
    } is missing
error-usage-name_alike = "{ $name }" could be mistaken for { $county }
error-usage-name_invalid = "{ $value }" is not a valid name for --partner
error-usage-new_kind = this kind of entry is not written with new
error-usage-no_value = { $flag } needs a value
error-usage-not_adoptable = { $ref } is of the kind { TERM($kind, of: "kind") }, which cannot be adopted
error-usage-not_editable = This entry cannot be edited in this way.
error-usage-other_county = --from is only for an earlier identity of your county, and { $name } is not one
    .form = { $name } is not an earlier identity of your county.
error-usage-own_entry = { $ref } is your own; you can only adopt entries of others
error-usage-page_url = this URL is not the page of an entry: { $value }
error-usage-pictures = --pictures needs the reason legal or personal-data, and an erased release of that entry; otherwise, erase the whole entry
error-usage-product_version = the network has neither versions nor files of a solution from outside; leave out { $flag }
error-usage-proxy_password = --proxy must not have a password in it; that belongs in proxy.password_file
error-usage-query = the query string is malformed
error-usage-query_bytes = the query has { $number } bytes; the limit is { $limit }
error-usage-query_filters = the filters have { $number } values in total; the limit is { $limit }
error-usage-query_value = "{ $value }" is not a valid value for { $field }
error-usage-query_words = the query has { $number } words; the limit is { $limit }
error-usage-read_only = only GET and HEAD are allowed here
error-usage-reason = { $reason }
error-usage-recall_all = give either single versions or --all
    .form = Choose either single versions or all.
error-usage-recall_entries = a recall concerns one entry; write each of its versions as SLUG@VERSION
error-usage-recall_kind = { $ref } cannot be adopted, so it cannot be recalled; withdraw it: <cmd>{ $kreisnetz } withdraw SLUG</cmd>
    .form = { $ref } cannot be adopted, so it cannot be recalled; withdraw it.
error-usage-recall_text = give either the reason (--reason TEXT) or the all-clear (--all-clear TEXT)
    .form = Give either the reason or the all-clear.
error-usage-recall_versions = { $ref } lists no releases and is recalled as a whole; leave out the version
error-usage-reference = "{ $ref }" does not name an entry; write county/name in lower case
error-usage-repeated = { $flag } was given twice
error-usage-resolution = say whether you have removed the affected version (--gone) or go on using it (--keep)
    .form = Say whether you have removed the affected version or go on using it.
error-usage-row = there is no row { $row } in the last list
error-usage-row_pipe = row numbers are for terminals; give the reference
error-usage-sheet_in_home = { $file } is inside the home, where the sheet would be lost or stolen with the machine
error-usage-slug = "{ $value }" is not a valid name; use a to z, digits and hyphens, such as rufbus-app
error-usage-sync_dry_run = sync has no dry run
error-usage-task = { $flag }: there is no task “{ $value }”
error-usage-temporary_file = this is a hidden or temporary file; please choose the document itself
error-usage-terminal = a file is not written to a terminal; redirect it, or name a file with -o
error-usage-unknown_flag = unknown flag "{ $flag }"
error-usage-value = "{ $value }" is not a valid value for { $flag }
error-usage-values = "{ $value }" is not a valid value for { $flag }; allowed: { $allowed }
error-usage-vouch_class = only counties can vouch, partners cannot
error-usage-vouch_member = { $name } is a member by its vouches, and only the trustees can end a membership
error-usage-vouch_self = you cannot vouch or set a rule for yourself or your own AGS
error-usage-withdraw_vouch = { $slug } is a vouch, on which a membership may rest
error-usage-wrong_proxy = --proxy { $value } is not an address of a proxy

error-vouch_limit = the limit of vouches is reached
error-vouch_limit-counties = a county can give at most { $limit } vouches
error-withdrawn = the entry was withdrawn
error-withdrawn-copy = these files of { $ref } were withdrawn by their publisher for legal or data protection reasons; delete your copies
error-withdrawn-proposal = The entry has been withdrawn and can no longer be changed. You can create a new one.
error-withdrawn-reason = { $ref } was withdrawn by its publisher: { TERM($reason, of: "withdraw-reason") }
error-withdrawn-recall = { $ref } was withdrawn. Its publisher has also recalled it, or a version of it: { $text }
error-withdrawn-release = the publisher no longer lists this version of { $ref }
error-withdrawn-unblocked = { $ref } was blocked by the trustees. The block has ended, but the entry has not arrived here again
