pending-held = Member with this AGS
pending-hidden =
    { $count ->
        [one] 1 more was
       *[other] { $count } more were
    } ignored: <cmd>{ $kreisnetz } pending --all</cmd>
pending-lacks = Missing
pending-next = Next: { $command }
pending-none = No county is waiting for admission. To invite one: <cmd>{ $kreisnetz } invite</cmd>
pending-rival = Another identity with this AGS is a member. A vouch for this one is right only if the county itself tells you that it is its new identity.
pending-state = State
pending-stopped = note: the node is not running; to fetch new requests and vouches, run: <cmd>{ $kreisnetz } sync</cmd>
pending-unnamed = an identity that is not known here yet
pending-voucher = Voucher
