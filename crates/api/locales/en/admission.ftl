# Who belongs to the network: vouches, who is pending, what this node alone decides.

vouch-go-on = Were both rows of digits compared, and are they equal? Vouch for it? [y/N]
vouch-plan = You publicly confirm that this identity is genuine: { $name }
vouch-theirs = Their digits
vouch-ours = Your digits
vouch-compared = Compared by
vouch-entry = Entry
vouch-compare = Call the county on a number from its official website, never on one from this network. Let them read their digits to you, and read yours to them.
vouch-would = Would sign it with catalog seq { $seq }. Nothing was written.
vouch-done = Vouched for { $name }; catalog seq { $seq }. The vouch holds until you withdraw it.
vouch-unchanged = You already vouch for { $name }; nothing was signed.
vouch-next = Next: kreisnetz publisher show { $id }
column-counts = Counts
column-vouches = Vouches
counts-yes = yes
counts-unknown = not yet: identity not known here
counts-mismatch = no: the identity has another key

pending-none = No county is waiting for admission.
pending-unnamed = an identity that is not known here yet
pending-state = State
pending-lacks = Missing
pending-voucher = Voucher
pending-next = Next: { $command }
pending-rival = Another identity with this AGS is a member. A vouch for this one is right only if the county itself tells you that it is its new identity.
standing-pending = not admitted
standing-lapsed = no longer a member; its catalog is hidden, and stored for up to a year
standing-replaced = no longer a member; another identity has taken its place
standing-blocked = blocked here by the local policy
standing-unknown = vouched for; its identity is being requested
lack-counties =
    { $missing ->
        [one] the vouch of 1 county
       *[other] the vouches of { $missing } counties
    } (has { $have }, needs { $need })
lack-laender =
    { $missing ->
        [one] a vouch from another Land
       *[other] vouches from { $missing } different Länder
    } (Länder so far: { $have }, needs { $need })
lack-own_county = the vouch of its own county, which is enough

publisher-admitted = the charter names it as a trustee or former trustee
publisher-allowed = admitted by this node alone: the local policy allows it
publisher-vouched = admitted because members vouch for it
publisher-missing = Missing
publisher-voucher = Voucher

trust-regard = Here
trust-local = Local policy
trust-local-none = none; the rules of the network apply
trust-local-allowed = admitted without vouches
trust-local-blocked = blocked
trust-how = Call the county on a number from its official website, never on one from this network, and compare both rows. The node cannot do this for you.
trust-written = Written to { $file }; other nodes do not learn of it.
trust-would = Would write it to { $file }. Nothing was written.

error-usage-vouch_self = you cannot vouch or set a rule for yourself or your own AGS
error-usage-vouch_class = only counties can vouch, municipalities and partners cannot
error-not_found-identity = no identity is known here by the name "{ $county }"
hint-not_found-identity =
    its node makes itself known once it is connected: kreisnetz pending
    to connect to it: kreisnetz peers dial ADDRESS

vouch-withdraw = You will publicly withdraw your confirmation that the identity of { $name } is genuine. If too few others vouch for it, it disappears from all searches.
vouch-withdraw-go-on = Take the vouch back? [y/N]
pending-hidden =
    { $count ->
        [one] 1 more was
       *[other] { $count } more were
    } postponed or ignored: kreisnetz pending --all
trust-go-on = Were both rows of digits compared, and are they equal? Note it? [y/N]
trust-digits = Compared
trust-compared = yes, by a person at this node
trust-not_compared = not by anybody at this node: kreisnetz trust COUNTY --confirm
trust-request = Request
trust-ignored = is not shown any more
trust-later = is not shown before { $day }
error-not_found-vouch = you do not vouch for { $county }
hint-not_found-vouch = your vouches: kreisnetz vouch


vouch-replaces = This ends your vouch for the previous identity of this AGS: { $id }
lapsing =
    { $count ->
        [one] This ends the membership of 1 publisher, whose
       *[other] This ends the membership of { $count } publishers, whose
    } entries then leave every search:
lapsing-unknown = Who lapses as a result cannot be computed without the other catalogs. Check with kreisnetz pending once the node runs.
recover-vouches = Your vouches for these publishers end: { $names }
trust-lapse-go-on = Write the rule anyway? It applies to this node only. [y/N]
counts-duplicate = no: another has this AGS
counts-over_limit = no: over the limit
counts-not_eligible = no: not yours to give
pending-held = Member with this AGS
standing-blocked_by_charter = blocked by the charter
lack-capacity = a free place: the network has its maximum number of members
publisher-disputed = Two members claim this AGS, and the program cannot tell which is genuine. Compare the check digits by telephone before you rely on their entries.
status-vouches = Vouchers
status-vouches-few = { $count }; { $advised } are advised: ask more counties to vouch
status-supports = Depends
status-supports-names = on each of these members; the loss of one ends your membership: { $names }
status-lapsed = Lapsed
status-lapsed-names = too few vouches, entries hidden: { $names }
paper-origin-mirror = directory "{ $source }", mirrored by { $name }
error-usage-vouch_municipality = only its own county can vouch for { $name }
hint-usage-vouch_municipality = refer the municipality to its county; that one vouch is enough
error-vouch_limit-counties = a county can vouch for at most { $limit } counties and partners
error-vouch_limit-municipalities = a county can vouch for at most { $limit } municipalities
hint-ambiguous-identities = ask for the id by telephone; kreisnetz pending shows ids and check digits
provider-not_admitted = no longer a member
