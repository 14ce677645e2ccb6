publisher-admitted = the charter names it as a member
publisher-conflict = { $name } signed two catalogs with the number { $seq }. Its machine was restored or cloned, or its key was stolen. The higher head counts.
publisher-conflict-higher = Higher head
publisher-conflict-lower = Lower head
publisher-digits = Digits
publisher-disputed = Two members claim this AGS, and the program cannot tell which is genuine. Compare the check digits by telephone before you rely on their entries.
publisher-heads = Heads
publisher-heads-more = { $count } older: --json
publisher-id = Id
publisher-missing = Missing
publisher-path = Admitted
publisher-reader =
    This machine is a reader of the network "{ $network }" and has no identity.
    To take part with your county: <cmd>{ $kreisnetz } init</cmd>
publisher-rival = Rival
publisher-vouched = admitted because members vouch for it
publisher-voucher = Voucher
