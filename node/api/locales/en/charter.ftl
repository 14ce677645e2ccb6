charter-block-final = A block can be final: all other nodes delete what is blocked. If its publisher is gone, lifting the block brings nothing back.
charter-blocked = Blocked publishers
charter-blocked-entries = Blocked entries
charter-change-address_added = + address of { $party }: { $value }
charter-change-address_removed = - address of { $party }: { $value }
charter-change-blocked = + block: { $party }
charter-change-entry_blocked = + block of the entry { $value } of { $party }
charter-change-entry_unblocked = - block of the entry { $value } of { $party }
charter-change-name = + name: { $value }
charter-change-start_added = + listed member: { $party }
charter-change-start_dropped = - listed member: { $party }
charter-change-trustee_added = + trustee: { $party }
charter-change-trustee_removed = - trustee: { $party }
charter-change-unblocked = - block: { $party }
charter-change-vouched = { $change }; vouched for by { $vouchers }
charter-changes = Compared with version { $version } ({ $digits })
charter-changes-held = Compared with the charter of this node
charter-digits = Digits
charter-fork = This version competes with the charter of this node. Nodes that hold one of the two do not move to the other.
charter-former = Further members, which need no vouches
charter-held = Nothing to do: this node already has version { $version }, or a later one.
charter-name = Network
charter-next-found = Next, every founder compares the digits and runs: <cmd>{ $kreisnetz } charter take { QUOTE($file) }</cmd>
charter-next-sign = Next, pass the file to the trustees in turn: <cmd>{ $kreisnetz } charter sign { QUOTE($file) }</cmd>
charter-next-take = It has enough signatures. Next, on one node: <cmd>{ $kreisnetz } charter take { QUOTE($file) }</cmd>
charter-non-member = { $party } is no member on this node, but would become one. Find out why before you sign.
charter-not-signed = Not signed: { $unsigned }
charter-offer-moves = { $change } If that version has the same fault, block it too, or the whole entry.
charter-offer-none = With this, no version of { $ref } is on offer.
charter-other-identity = Another identity with your AGS is a trustee. Unless it is a former one of yours, do not use this file.
charter-sign-go-on = Sign these changes with your recovery key? [y/n]
charter-signatures = Signatures of its trustees: { $have }, needed: { $need }
charter-signed = Your signature was added to { $file }.
charter-signers = Signed: { $signed }
charter-still-listed =
    { $count ->
        [one] 1 further member stays listed.
       *[other] { $count } further members stay listed.
    }
charter-take-go-on = The trustees of this node's charter have not approved this one, or it lacks signatures, or it is your first. Call one of its trustees on the number from their official website. Are the digits of the charter equal? [y/n]
charter-take-lapsing = Put this version into force, and end these memberships? [y/n]
charter-taken = Version { $version } is in force on this node.
charter-trustees = Trustees
charter-unfounded = The network is not founded yet. Next: <cmd>kreisnetz help charter</cmd>
charter-unreachable = No trustee has an address, so a new node finds no other through this charter.
charter-version = Version
charter-written = Written: { $file }
