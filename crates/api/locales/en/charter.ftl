# The charter and the command `charter`.

charter-name = Network
charter-version = Version
charter-digits = Digits
charter-trustees = Trustees
charter-former = Further members without vouches
charter-blocked = Blocked publishers
charter-blocked-entries = Blocked entries
charter-changes = Compared with version { $version } ({ $digits })
charter-changes-held = Compared with the charter of this node
charter-signatures = Signatures of its trustees: { $have }, needed: { $need }
charter-signers = Signed: { $signed }
charter-not-signed = Not signed: { $unsigned }
charter-change-name = + name: { $value }
charter-change-trustee_added = + trustee: { $party }
charter-change-trustee_removed = - trustee: { $party }
charter-change-address_added = + address of { $party }: { $value }
charter-change-address_removed = - address of { $party }: { $value }
charter-change-start_added = + member without vouches: { $party }
charter-change-start_dropped = - member without vouches: { $party }
charter-change-blocked = + block: { $party }
charter-change-unblocked = - block: { $party }
charter-change-entry_blocked = + permanent block of the entry { $value } of { $party }
charter-change-entry_unblocked = - block of the entry { $value } of { $party }
charter-unfounded = The network is not founded yet. Next: kreisnetz help charter
charter-unreachable = No trustee has an address, so a new node finds no other through this charter.
charter-other-identity = Another identity with your AGS is a trustee. Unless it is a former one of yours, do not use this file.
charter-fork = This version competes with the charter of this node. Nodes that hold one of the two do not move to the other.
charter-held = Nothing to do: this node already has version { $version }, or a later one.
charter-written = Written: { $file }
charter-signed = Your signature was added to { $file }.
charter-taken = Version { $version } is in force on this node.
charter-next-found = Next, every founder compares the digits and runs: kreisnetz charter take { $file }
charter-next-sign = Next, pass the file to the trustees in turn: kreisnetz charter sign { $file }
charter-next-take = It has enough signatures. Next, on one node: kreisnetz charter take { $file }
charter-sign-go-on = Sign these changes with your recovery key? [y/N]
charter-take-go-on = The trustees of this node's charter have not approved this one, or it lacks signatures, or it is your first. Call one of its trustees on the number from their official website. Are the digits of the charter equal? [y/N]
warning-charter_no_node = there is no node of this network here, so the file was not compared with the charter in force, and members that would lapse are not listed
warning-bundle_charter = the bundle brought a new version of the charter: kreisnetz charter show
warning-charter_two_trustees = two counties as trustees must always agree, and are stuck when one falls silent. Three are advised
hint-already_initialised-address = to change the address: kreisnetz config set network.external /dns/HOSTNAME/tcp/4480
    an internal IP address must also be in network.private_ranges
warning-charter_no_address = no address is known for the new trustee { $where }, so joining nodes cannot dial it. If it accepts connections, propose again with --address { $where }=ADDRESS
status-charter = Charter
status-charter-version = version { $version }, trustees: { $trustees }
status-charter-advice =
    { $charter }; { $count ->
        [3] three are advised, so that none decides alone and none is indispensable
       *[other] five trustees of three Länder are advised
    }
status-sole-trustee = Admission
status-sole-trustee-decides = { $name } alone can admit members, and expel those that only it vouches for

check-charter_rival = trustees also signed a competing version { $version } of the charter ({ $digits }); nodes that hold it may see other members
check-charter_rival-hint = tell the trustees; their next version names both: kreisnetz help charter_rival
help-check-charter_rival = Two versions of the charter succeed the same one, and each has a majority. Every node keeps the one that it got first. A trustee resolves this with kreisnetz charter propose -o FILE, which names both. It keeps the entries that either blocks; --unblock drops one that only the other blocks, which is safe only if no node took that version. The trustees of both sign it. If those of the other version do not, take it with --without-majority.
check-entry_blocked = the charter blocks your entries: { $names }
check-entry_blocked-hint = kreisnetz withdraw { $first } --reason legal
help-check-entry_blocked = A majority of the trustees has blocked these entries, and all nodes have deleted them. The block is permanent. Ask a trustee for the reason, and withdraw the entries. A corrected one needs another slug.

error-import_invalid-charter = { $file } is not a charter file: { $why }
hint-import_invalid-charter = a member writes one with: kreisnetz charter show -o FILE
error-config_invalid-charter = the charter { $path } cannot be read: { $why }
hint-config_invalid-charter = copy charter.cbor there from a backup or from a member
hint-network_mismatch-charter = an identity belongs to one network for good; for another one, use a new home: kreisnetz init --network FILE --home DIR
error-expectation_failed-charter_changed = the charter of this node has changed meanwhile
error-signatures_missing = too few trustees have signed
hint-signatures_missing = kreisnetz charter show FILE
help-slug-signatures_missing = A new version of the charter needs the signatures of more than half of the trustees. The signatures that it has stay valid; pass the file on to the other trustees.
error-signatures_missing-charter_majority = this proposal lacks signatures of the trustees of version { $version } of { $name }: it has { $have } and needs { $need }
hint-signatures_missing-charter_majority =
    see whose signatures are missing: kreisnetz charter show FILE
    if those trustees will never sign: --without-majority; nodes that hold their version must then take it by hand too
error-signatures_missing-charter_proposal = { $file } is a proposal that lacks signatures
hint-signatures_missing-charter_proposal = ask a member for the charter in force: kreisnetz charter show -o FILE
error-signature_invalid-charter_sheet = this recovery key is not a trustee's
hint-signature_invalid-charter_sheet = only the trustees of the previous version sign: kreisnetz charter show FILE
error-usage-charter_first = the first version of a charter is not signed
hint-usage-charter_first = compare its check digits, then: kreisnetz charter take FILE
error-import_invalid-charter_incomplete = the file lacks a version that it succeeds, so not all of its changes can be shown
hint-import_invalid-charter_incomplete = do not sign it; ask for a new proposal
error-import_invalid-charter_irregular = the proposal has content that cannot be shown or is not allowed
hint-import_invalid-charter_irregular = do not sign it; update kreisnetz or ask for a new proposal
error-expectation_failed-charter_outdated = this proposal succeeds an earlier version than the one in force, and would split the network
hint-expectation_failed-charter_outdated = make it again: kreisnetz charter propose
error-usage-charter_unfounded = a charter without trustees cannot be taken or merged
hint-usage-charter_unfounded = found a network first: kreisnetz help charter
error-usage-charter_same = these are versions of one charter, so there is nothing to merge
hint-usage-charter_same = if the file is newer: kreisnetz charter take FILE
error-usage-charter_unchanged = the proposal changes nothing
hint-usage-charter_unchanged = kreisnetz help charter
error-usage-charter_invalid = the proposal is invalid: { $why }
hint-usage-charter_invalid = a name has 1 to 100 bytes; the limits are 32 trustees, and 8 addresses for each
error-usage-charter_permanent = the block of an entry is permanent
hint-usage-charter_permanent = its publisher can publish it under another slug
error-usage-charter_not_blocked = the charter does not block { $name }
hint-usage-charter_not_blocked = kreisnetz charter show --json lists the ids of blocked publishers
error-usage-charter_no_start = { $name } is not a member
hint-usage-charter_no_start = kreisnetz list counties
error-usage-charter_no_trustee = { $name } is not a trustee
hint-usage-charter_no_trustee = kreisnetz charter show
error-usage-charter_no_member = { $name } is not a member
hint-usage-charter_no_member = ask for identity.cbor from its data folder, and give --trustee FILE
error-usage-charter_identity = an identity cannot be a trustee of this network: { $why }
hint-usage-charter_identity = the county needs an identity of this network: kreisnetz init --network FILE
error-usage-charter_blocked = a blocked publisher cannot be a trustee
hint-usage-charter_blocked = add --unblock { $id }
error-usage-charter_address = "{ $value }" is not the address of a trustee's node
hint-usage-charter_address = for example --address uelzen=kreisnetz.example.de; if no address of its node is known yet, with the peer id: --address uelzen=/ip4/198.51.100.7/tcp/4480/p2p/12D3KooW…
error-usage-charter_twice = two trustees would have the AGS { $ags }: { $first } and { $second }
hint-usage-charter_twice = leave one out, or remove it with --drop ID
error-usage-charter_few = at least one trustee must be a county, so that it can admit others
hint-usage-charter_few = add one with --trustee COUNTY, or --trustee FILE for its identity.cbor

# Founding.
found-address = Host name at which others reach this node (empty if they cannot):
warning-founder_private = { $where } is a private address. Counties outside your own network cannot reach it
error-usage-host = "{ $value }" is not an address of a node
hint-usage-host = give HOST, HOST:PORT (443, or 1024 and above), or https://HOST/kreisnetz with a public name; nodes use no other path
error-not_found-unresolved = the host name in "{ $value }" cannot be resolved: { $why }
hint-not_found-unresolved = check the name, or give the public IP address
error-usage-found_connected = this home already belongs to the network "{ $name }"
hint-usage-found_connected = to join it, leave out --found; to found another one, use a new home: --home DIR
