# What went wrong, by slug; a wording with a suffix wants the values it names.

error-internal = something in the program went wrong
error-internal-what = something in the program went wrong: { $what }

error-not_ready = the node cannot do its work

error-usage = the command was not understood
error-usage-unknown_flag = unknown flag "{ $flag }"
error-usage-extra = unexpected argument "{ $value }"
error-usage-value = "{ $value }" is not a valid value for { $flag }
error-usage-values = "{ $value }" is not a valid value for { $flag }; allowed: { $allowed }
error-usage-missing =
    { $missing ->
        [COMMAND] a command
       *[other] { $missing }
    } is missing
error-usage-no_value = { $flag } needs a value
error-usage-conflict = { $flag } and { $other } cannot be used together
error-usage-repeated = { $flag } was given twice
error-usage-query = the query string is malformed
error-usage-query_value = "{ $value }" is not a valid value for { $field }
error-usage-query_bytes = the query has { $number } bytes; the limit is { $limit }
error-usage-query_words = the query has { $number } words; the limit is { $limit }
error-usage-query_filters = the filters have { $number } values in total; the limit is { $limit }
error-usage-query_offset = cannot skip { $number } hits; the limit is { $limit }
error-usage-dash = "-" means standard output; this needs the name of a file
error-usage-terminal = a file is not written to a terminal; redirect it, or name a file with -o
error-usage-offered = files are offered for version { $offered } only, not for { $version }; add --update to adopt that version
error-usage-personal_note = "{ $value }" in { $flag } looks like a name or a telephone number; the text is public, so name the office instead
error-usage-row = there is no row { $row } in the last list
error-usage-row_pipe = row numbers are for terminals; give the reference
error-usage-reference = "{ $ref }" does not name an entry; write county/name in lower case
error-usage-reason = { $reason }
error-usage-contact = "{ $value }" is not a valid address of a shared mailbox. The address becomes public and must name no person; use digital@…, it@… or poststelle@…
error-usage-wrong_proxy = --proxy { $value } is not an address of a proxy
error-usage-flag = "{ $value }" is not a valid value for { $flag }
error-usage-address =
    "{ $address }" cannot be dialled: { $why ->
        [not_allowed] a private address, which network.private_ranges does not allow
        [ourselves] the address leads to this node itself
        [own_limit] this node has as many connections as it may have
        [no_address] no address is known
       *[other] { $why }
    }
error-usage-doctor_target = "{ $value }" is neither a file nor an address such as https://kreisnetz.landkreis-x.de or 203.0.113.10:4480
error-usage-stage = { TERM($stage, of: "stage") } does not follow { TERM($before, of: "stage") }
error-usage-slug = "{ $value }" is not a valid name; use a to z, digits and hyphens, such as rufbus-app
error-usage-own_entry = { $ref } is your own; you can only adopt entries of others
error-usage-compare_number = 2 to 6 entries can be compared, not { $number }
error-usage-table_ending = Tables are written as .xlsx, which LibreOffice opens too
error-usage-compare_kinds = these cannot be compared with each other: { TERM($kinds, of: "kind") }
error-usage-not_adoptable = { $ref } is of the kind { TERM($kind, of: "kind") }, which cannot be adopted
error-usage-body = the body of the request is not accepted: { $what }

error-unknown_command = there is no such command
error-unknown_command-command = unknown command "{ $command }"

error-unknown_field = there is no such field
error-unknown_field-field = unknown field "{ $field }"; known: { $known }

error-missing_input = a value is missing
error-missing_input-flag = { $flag } is missing

error-ambiguous = the name is ambiguous
error-ambiguous-candidates = "{ $name }" stands for { $candidates }
error-ambiguous-county = "{ $county }" stands for { $slugs }

error-partial = only partly completed

error-degraded = the node works, with warnings

error-files_incomplete = not all files are here; nothing was signed
error-files_incomplete-not_held = this node does not have the complete file
error-files_incomplete-held_bytes = { $held_bytes } of { $total_bytes } bytes are here and are kept; nothing was signed

error-not_found = nothing was found by this name
error-not_found-ref = there is no entry { $ref }
error-not_found-county = there is no county or publisher "{ $county }"
error-not_found-no_catalog = there is no catalog of { $county } here yet
error-not_found-version = { $ref } has no version { $version } here
error-not_found-adoption = this county does not use { $ref }
error-not_found-adopted_version = the version of { $ref } that was adopted was never held by this node
error-not_found-message = there is no message { $message }
error-not_found-key = there is no setting "{ $key }"
error-not_found-file = there is no file { $file }
error-not_found-topic = there is no help topic "{ $topic }"
error-not_found-path = the node does not serve { $path }
error-not_found-host = this listener does not answer to { $host }; web.allowed_hosts adds names
error-not_found-route = the control API has no { $route }

error-withdrawn = the entry was withdrawn
error-withdrawn-reason = { $ref } was withdrawn by its publisher: { TERM($reason, of: "withdraw-reason") }
error-withdrawn-ref = { $ref } was withdrawn by its publisher

error-expectation_failed = the catalog has changed meanwhile
error-expectation_failed-expected = the catalog is at seq { $actual }, not { $expected }
error-expectation_failed-shown = what would be signed is no longer what was shown; nothing was signed
error-expectation_failed-alarm = the list of heads that this machine did not sign has changed; nothing was acknowledged

error-already_initialised = the home holds an identity already
error-already_initialised-home = { $home } holds the identity of { $publisher } already

error-home_in_use = another process is using this home
error-home_in_use-home = another process is using { $home }

error-address_in_use = the address is taken
error-address_in_use-address = { $address } is taken

error-exists = it exists already
error-exists-path = { $path } exists already
error-exists-ref = { $ref } exists already
error-exists-entry = the catalog has another entry { $ref } already
error-exists-file = { $file } exists already
error-exists-foreign = { $path } already exists and is not from an earlier export; nothing was overwritten
error-exists-link = { $path } is a link or not a regular file; it is not followed

error-vouch_limit = the limit of vouches is reached

error-recalled = the entry was recalled by its publisher
error-recalled-ref = { $ref } was recalled by its publisher

error-declined = declined; nothing was done

error-draft_invalid = the input has errors; nothing was published
error-draft_invalid-errors = errors in the input: { $errors }; nothing was published
error-draft_invalid-reason = { $reason }; nothing was written
error-draft_invalid-file = { $path }: { $why }; nothing was signed

error-import_invalid = the file cannot be imported
error-import_invalid-line = { $file }:{ $line }:{ $column }: { $reason }
error-import_invalid-file = { $file } cannot be imported
error-import_invalid-not_a_file = { $file } is not an ordinary file
error-import_invalid-not_text = { $file }, line { $line }: not valid UTF-8

error-too_large = it is over its limit
error-too_large-file = { $file } has more than { $limit } bytes
error-too_large-limit = it is larger than { $limit } bytes
error-too_large-response = the node's response is larger than { $mib } MiB
error-too_large-entry = { $slug } has { $actual } bytes, more than an entry may have
error-too_large-catalog = the catalog would have more than { $limit } entries or { $kib } KiB; withdraw entries that are no longer needed

error-not_initialised = kreisnetz is not set up here yet
error-not_initialised-home = kreisnetz is not set up in { $home } yet

error-node_not_running-broken_off = the connection to the node was lost before it had answered
error-node_not_running = the node is not running
error-node_not_running-socket = the node is not running (no socket at { $socket })

error-node_starting = the node is starting or stopping
error-node_starting-stopping = the node is stopping

error-node_busy = the node is too busy
error-node_busy-index = the search index cannot be used; the node rebuilds it

error-config_invalid-counties = { $path } is not a list of counties: { $why }
error-config_invalid = a setting is not accepted
error-config_invalid-reason = { $reason }
error-config_invalid-faults = settings that are not accepted: { $faults }
error-config_invalid-file = { $file } cannot be read
error-config_invalid-proxy = { $key } names no proxy that the node can use
error-config_invalid-proxy_password = { $path }: the first line must be name:password
error-config_invalid-policy_file = the local policy { $path } is not accepted: { $why }
error-config_invalid-key_file = { $file } is not a key of this node: { $why }
error-config_invalid-key_log = { $key } is set: the secrets of connections would be written to a file
error-config_invalid-no_socket = { $key }: something else exists at { $path }; it was not touched
error-config_invalid-socket = { $key }: cannot create a socket at { $path }
error-config_invalid-value = { $key } cannot be { $value }
error-config_invalid-listen = the node cannot listen: { $why }
error-config_invalid-why = { $why }

error-config_unknown_key = there is no such setting
error-config_unknown_key-key = unknown key "{ $key }"
error-config_unknown_key-faults = settings that are not known or not accepted: { $faults }

error-network_mismatch = the home belongs to another network
error-network_mismatch-found = the charter has the id { $found }, the home belongs to { $expected }
error-network_mismatch-file = { $file } is the file of another network
error-network_mismatch-event = the event belongs to the network { $found }, the home to { $expected }

error-permission_denied = not permitted
error-permission_denied-mode = others can read { $path } (mode { $mode })
error-permission_denied-path = not permitted: { $path }
error-permission_denied-socket = not permitted: { $socket }
error-permission_denied-key_file = the key { $file } may not be read
error-permission_denied-owner = { $home } belongs to { $owner }; { $user } must not run its node

error-signature_invalid = a signature is not its publisher's
error-signature_invalid-publisher = a signature is not that of { $publisher }

error-hash_mismatch = the bytes are not those that were signed
error-hash_mismatch-path = { $path }: the bytes are not those that were signed
error-hash_mismatch-checksum = the publisher's list of files has an incorrect SHA-256; the files are refused

error-encoding_invalid = the bytes are not in the permitted encoding
error-encoding_invalid-manifest = the list of files breaks a rule: { $why } ({ $reason })
error-encoding_invalid-entry_files = { $ref } breaks the rules for entries; its files are neither fetched nor served

error-not_admitted = the publisher is not admitted
error-not_admitted-publisher = { $publisher } is not admitted

error-blocked = the entry or its publisher is blocked
error-seq_exhausted = the catalog has reached the highest possible number; the signing key was stolen and can sign nothing more
error-moved = the county has moved to another machine; this one signs nothing
error-moved-epoch = the county has moved to another machine (epoch { $epoch }); this one signs nothing
error-blocked-entry = { $ref } was blocked by the trustees of the network and is no longer shown
error-blocked-charter = { $publisher } was blocked by the trustees of the network
error-blocked-publisher = { $publisher } is blocked here

error-key_missing = a key is missing
error-key_missing-path = the key { $path } is missing or cannot be read
error-key_missing-file = the key { $file } is missing

error-no_holder = no connected node holds the file

error-timeout = the answer did not come in time
error-timeout-seconds = no answer within { $seconds } s
error-timeout-stuck = the node has stopped making progress
error-timeout-held_by = it is published: the head is signed and kept; { $held_by } of { $wait } nodes hold it so far
error-outcome_unknown = the connection to the node was lost; it is unknown whether the request was carried out
error-outcome_unknown-stuck = the node has stopped making progress; it is unknown whether the request was carried out, or still will be
error-outcome_unknown-seconds = no response within { $seconds } s; it is unknown whether the request was carried out, or still will be

error-disk_full = the disk is full
error-disk_full-others = there is not enough disk space for catalogs of other counties
error-disk_full-path = the disk is full: { $path }

error-quota = the quota is used up
error-quota-publisher = a node keeps at most { $limit } bytes of the files of one publisher
error-quota-total = the copies for others have reached { $limit } bytes (assets.total)

error-store_damaged = the store is damaged
error-store_damaged-path = the store { $path } is damaged
error-store_damaged-ref = the store does not hold { $ref } as it was signed
error-store_damaged-why = the store is damaged: { $why }
error-store_damaged-lost = { $path } was removed or replaced; anything signed now would be lost at the next start
error-store_damaged-missing = the store { $path } is missing, though there is an identity here

error-store_incompatible = the store was written by another version of the program
error-store_incompatible-found = the store { $path } has format { $found }, but this version reads only format { $known }

error-interrupted = Interrupted. What was already done is kept.

error-terminated = ended by the system
error-usage-new_kind = this kind of entry is not written with new
hint-usage-new_kind = use kreisnetz edit county, kreisnetz edit node, kreisnetz vouch or kreisnetz recall
error-usage-one_input = only one table or software directory can be published at a time
error-usage-temporary_file = this is a hidden or temporary file; please choose the document itself
error-import_invalid-no_drafts = { $file } contains neither documents nor a .toml file
hint-import_invalid-no_drafts = to mirror a folder of publiccode.yml files, add --source NAME
error-not_found-undo = there is nothing to undo; only the last publication can be undone
warning-recover_files = the recovery is complete, but the files were not taken from the backup: { $where }
error-config_invalid-file_system = { $home } is on a { $name } file system, which is unsuitable for the data folder ({ $why })
hint-config_invalid-file_system = use a local Linux file system such as ext4, which has permissions, locks and sockets; in WSL, not a folder below /mnt/c
