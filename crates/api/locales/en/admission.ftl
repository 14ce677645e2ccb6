# Who belongs to the network: vouches, who is pending, what this node alone decides.

vouch-go-on = Were both rows of digits compared, and are they equal? Vouch for it? [y/N]
vouch-plan = You publicly confirm that this identity is genuine: { $name }
vouch-theirs = Their digits
vouch-ours = Your digits
vouch-entry = Entry
vouch-compare = Call the county on a number from its official website, never on one from this network. Let them read their digits to you, and read yours to them.
vouch-would = Would sign it with catalog seq { $seq }. Nothing was written.
vouch-done = Vouched for { $name }; catalog seq { $seq }. The vouch holds until you withdraw it.
vouch-unchanged = You already vouch for { $name }; nothing was signed.
pending-stopped = note: the node is not running; to fetch new requests and vouches, run: kreisnetz sync
vouch-next = Next: kreisnetz show { $name }/
column-counts = Counts
column-vouches = Vouches
counts-yes = yes
counts-unknown = not yet: identity not known here
counts-mismatch = no: the identity has another key

pending-none = No county is waiting for admission. To invite one: kreisnetz invite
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
lack-trustees =
    or instead { $missing ->
        [one] the vouch of 1 trustee
       *[other] the vouches of { $missing } trustees
    } (has { $have }, needs { $need })
lack-own_county = the vouch of its own county, which is enough

publisher-admitted = the charter names it as a member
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
    use the command from its e-mail, which contains the identity
    its node makes itself known once it is connected: kreisnetz pending

vouch-withdraw = You will publicly withdraw your confirmation that the identity of { $name } is genuine. If too few others vouch for it, it disappears from all searches.
vouch-withdraw-go-on = Take the vouch back? [y/N]
pending-hidden =
    { $count ->
        [one] 1 more was
       *[other] { $count } more were
    } ignored: kreisnetz pending --all
trust-request = Request
trust-ignored = is not shown any more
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
paper-origin-mirror = source: { $source }
error-usage-vouch_municipality = only its own county can vouch for { $name }
hint-usage-vouch_municipality = refer the municipality to its county; that one vouch is enough
error-vouch_limit-counties = a county can vouch for at most { $limit } counties and partners
error-vouch_limit-municipalities = a county can vouch for at most { $limit } municipalities
hint-ambiguous-identities = ask for the id by telephone; kreisnetz pending shows ids and check digits
provider-not_admitted = no longer a member

# Joining.
error-missing_input-network = this machine is not connected to a network yet
hint-missing_input-network =
    to join one, ask a member for an invitation and run first: kreisnetz connect INVITATION
    with a charter file instead: kreisnetz init --network FILE
    to found a new network: kreisnetz init --found
join-ask =
    { $count ->
        [0] No member can vouch for you at present. A municipality needs the vouch of its own county, which must join first.
        [one] Ask this member for a vouch:
       *[other] Ask these members for a vouch. You need three from two Länder, or more than half of the trustees; more are better:
    }
join-no-mailbox = mailbox: see its website
join-notified = its node has your request
join-not-notified = its node was not reached; the e-mail is enough
join-send = Send this e-mail. It is also in { $file }
warning-application = the identity was created, but the e-mail to the members could not be written ({ $where }). Run the same kreisnetz init again
join-mail-to = To: { $addresses }
join-mail-request =
    Subject: Request for a vouch in the network "{ $network }": { $name }

    Dear colleagues,

    we would like to join the network "{ $network }" and ask for your vouch.
    With it you only confirm that this identity is really ours:

    Name: { $name }
    Check digits of our identity: { $digits }
    Check digits of the charter: { $charter }

    Anybody can forge an e-mail. Please call us on the number from our official
    website and compare the check digits with us. The following command shows
    them and asks before it signs. Copy all of its lines; with the Debian
    package, put sudo before it.
join-mail-closing =
    Yours faithfully
    { $name }
    { $contact }
error-import_invalid-application = the request for a vouch is incomplete, altered, or meant for another network
hint-import_invalid-application = copy the whole command from the e-mail, with both quotation marks
inbox-what-vouch_request = asks for a vouch
inbox-vouch-request = An identity with the name { $name } asks for your vouch. Anybody can claim a name: call the number on its official website and compare the check digits { $digits }
warning-inbox_requests = further requests for a vouch: { $where }. kreisnetz pending lists all of them
