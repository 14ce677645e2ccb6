pending-held = Member with this AGS
pending-hidden =
    { $count ->
        [one] 1 more was
       *[other] { $count } more were
    } ignored: { $kreisnetz } pending --all
pending-lacks = Missing
pending-next = Next: { $command }
pending-none = No county is waiting for admission. To invite one: { $kreisnetz } invite
pending-rival = Another identity with this AGS is a member. A vouch for this one is right only if the county itself tells you that it is its new identity.
pending-state = State
pending-stopped = note: the node is not running; to fetch new requests and vouches, run: { $kreisnetz } sync
pending-unnamed = an identity that is not known here yet
pending-voucher = Voucher
